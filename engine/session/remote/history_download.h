#pragma once

#include <fstream>
#include <string>

#include "engine/session/remote/message.h"

namespace swimscope::session::remote {

/// A recording in the temporary folder, with mode 0600. The destructor deletes it.
class TemporaryRecording {
public:
    /// Creates an empty file. If that fails, path() is empty.
    TemporaryRecording();
    TemporaryRecording(const TemporaryRecording&) = delete;
    ~TemporaryRecording();

    const std::string& path() const { return m_path; }

private:
    std::string m_path;
};

/// Receives the history of a service. All methods block on I/O.
class HistoryDownload {
public:
    /// Stores a chunk. Fails if the history exceeds kMaxHistoryBytes.
    base::Status append(const HistoryChunk& chunk);
    /// Copies the rows of the received file to a new database at `path`, so that the untrusted file
    /// is never opened for writing. Leaves `path` unchanged if nothing was received.
    base::Status import(const std::string& path);
    std::uint64_t receivedBytes() const { return m_receivedBytes; }

private:
    TemporaryRecording m_file;
    std::ofstream m_stream{m_file.path(), std::ios::binary};
    std::uint64_t m_receivedBytes = 0;
};

}  // namespace swimscope::session::remote
