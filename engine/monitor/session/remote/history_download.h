#pragma once

#include <future>
#include <memory>
#include <optional>
#include <string>
#include <system_error>

#include "engine/common/platform/descriptor.h"
#include "engine/monitor/session/remote/message.h"

namespace swimscope::session::remote {

/// A recording in the temporary folder, with mode 0600. The destructor deletes it.
class TemporaryRecording {
public:
    /// Creates an empty file. If that fails, path() is empty and error() has the reason.
    TemporaryRecording();
    TemporaryRecording(const TemporaryRecording&) = delete;
    ~TemporaryRecording();

    const std::string& path() const { return m_path; }
    std::error_code error() const { return m_error; }

private:
    std::string m_path;
    std::error_code m_error;
};

/// Receives the history of a service. All methods block on I/O.
class HistoryDownload {
public:
    HistoryDownload();

    /// Stores a chunk. Fails if the history exceeds kMaxHistoryBytes.
    base::Status append(const HistoryChunk& chunk);
    /// Copies the rows of the received file to a new database at `path`, so that the untrusted file
    /// is never opened for writing. Leaves `path` unchanged if nothing was received.
    base::Status import(const std::string& path);
    std::uint64_t receivedBytes() const { return m_receivedBytes; }

private:
    TemporaryRecording m_file;
    platform::Descriptor m_output;
    /// The first failed write, which import() reports.
    std::error_code m_writeError;
    std::uint64_t m_receivedBytes = 0;
};

/// The local copy of a service's history, which each connection replaces. The import runs on its
/// own thread, and the destructor waits for it.
class AttachedHistory {
public:
    /// Returns false if the previous download is still being imported.
    bool beginDownload();
    /// Returns null unless a download is in progress.
    HistoryDownload* download() const { return m_download.get(); }
    void cancelDownload() { m_download.reset(); }
    /// Ends the download and starts its import.
    void beginImport();
    /// Returns the result of an import once, after it has finished. path() is then the new copy,
    /// which is empty after an error.
    std::optional<base::Status> takeImportResult();
    const std::string& path() const { return m_copy->path(); }

private:
    std::unique_ptr<HistoryDownload> m_download;
    std::unique_ptr<TemporaryRecording> m_copy;
    std::unique_ptr<TemporaryRecording> m_nextCopy;
    std::future<base::Status> m_import;
};

}  // namespace swimscope::session::remote
