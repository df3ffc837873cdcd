#pragma once

#include <deque>
#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include "engine/common/net/loop.h"

namespace swimscope::cli {

/// Reads or writes a standard stream without blocking the loop. The system calls run on a separate
/// thread, because Asio's descriptors would set O_NONBLOCK, which also affects the shell and every
/// other process that shares the stream. Methods and callbacks run on the loop's thread. The
/// destructor abandons a blocked call. The loop must not run after that.
class AsyncStream {
public:
    /// Duplicates `fd`. Throws std::system_error if no file descriptor is available. `onProgress`
    /// is called after each completed or failed system call.
    AsyncStream(net::Loop& loop, int fd, std::function<void()> onProgress);
    ~AsyncStream();

    /// Passes the next input to `done`, or an empty string at the end of the input. Does
    /// nothing while a read is in progress.
    void read(std::function<void(std::string)> done);
    /// While paused, a read in progress ends without consuming input and without calling `done`.
    void setPaused(bool isPaused);
    /// Queues `text`. Does nothing after a write has failed.
    void write(std::string_view text);

    /// Returns the number of bytes that are not written yet.
    std::size_t pending() const { return m_pending; }
    /// Returns the errno value of the failed write, or 0.
    int error() const { return m_error; }
    /// Returns true if the other end of the stream is closed, even if no write has failed yet.
    bool isHungUp() const;

private:
    struct Shared;

    void writeNextChunk();
    /// Runs `call` with the descriptor on a new thread, and then the function that it returns on
    /// the loop.
    void start(std::function<std::function<void()>(int fd)> call);

    const std::shared_ptr<Shared> m_shared;
    const std::function<void()> m_onProgress;
    std::deque<std::string> m_chunks;
    std::size_t m_pending = 0;
    int m_error = 0;
    bool m_busy = false;
};

}  // namespace swimscope::cli
