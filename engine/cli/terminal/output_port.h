#pragma once

#include <chrono>
#include <cstddef>
#include <string>
#include <string_view>

namespace swimscope::cli {

/// Text on its way to a descriptor that may be slow, stuck or gone. Nothing here ever blocks: what
/// the reader does not take waits in a buffer, and whoever fills it looks at pending(). The
/// descriptor itself stays as it was given, because other programs may share it.
class OutputPort {
public:
    explicit OutputPort(int fd);
    OutputPort(const OutputPort&) = delete;
    OutputPort& operator=(const OutputPort&) = delete;
    ~OutputPort();

    void append(std::string_view text) { m_text += text; }
    /// Writes what can be written now; false when nobody reads any more, or nothing can be written.
    bool flush();
    /// Why nothing can be written, as errno says it; 0 while it can, and when only the reader went.
    int error() const { return m_error; }
    /// The end: waits until a slow reader has taken everything, unless `signals` becomes readable,
    /// or `told` says that it was; then a reader that takes nothing for `patience` gets no more.
    void finish(int signals, bool signaled, std::chrono::milliseconds timeout);
    /// Bytes that wait; POLLOUT on fd() says when to flush again.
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
