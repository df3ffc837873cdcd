#pragma once

#include <chrono>
#include <cstddef>
#include <string>
#include <string_view>

namespace swimscope::cli {

/// Buffered, non-blocking writer for a file descriptor whose reader may be slow, stuck or gone.
/// Callers apply backpressure by checking pending(). The descriptor's flags are not changed,
/// because other processes may share it.
class OutputPort {
public:
    explicit OutputPort(int fd);
    OutputPort(const OutputPort&) = delete;
    OutputPort& operator=(const OutputPort&) = delete;
    ~OutputPort();

    void append(std::string_view text) { m_text += text; }
    /// Writes as much as possible without blocking. Returns false if the reader is gone or a write
    /// fails.
    bool flush();
    /// Returns the errno value of a failed write. Returns 0 if none failed or the reader merely
    /// closed its end.
    int error() const { return m_error; }
    /// Blocks until all output is written. Once `signals` is readable, or if `signaled` is true, it
    /// gives up when the reader accepts nothing for `timeout`.
    void finish(int signals, bool signaled, std::chrono::milliseconds timeout);
    /// Returns the number of buffered bytes. Call flush() again when fd() reports POLLOUT.
    std::size_t pending() const { return m_text.size() - m_offset; }
    int fd() const { return m_fd; }

private:
    enum class WriteMode { Plain, Socket, Polled };

    std::size_t writableSize() const;

    int m_fd;
    bool m_ownsFd = false;
    WriteMode m_mode = WriteMode::Polled;
    int m_error = 0;
    std::string m_text;
    std::size_t m_offset = 0;
};

}  // namespace swimscope::cli
