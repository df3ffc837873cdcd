#include "engine/cli/terminal/output_port.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <climits>

#include <fcntl.h>
#include <poll.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

namespace swimscope::cli {

// Selects a way to write without blocking. A pipe or terminal is reopened, so that O_NONBLOCK can
// be set on a private file description. A socket is written with MSG_DONTWAIT. A regular file does
// not block for long. If reopening fails, each write is limited to PIPE_BUF bytes, which a pipe
// accepts without blocking once poll() reports it as writable.
OutputPort::OutputPort(int fd) : m_fd(fd) {
    struct stat status {};
    if (::fstat(fd, &status) != 0) {
        return;
    }
    if (S_ISSOCK(status.st_mode)) {
        m_mode = WriteMode::Socket;
    } else if (S_ISREG(status.st_mode)) {
        m_mode = WriteMode::Plain;
    } else {
        const std::string path = "/proc/self/fd/" + std::to_string(fd);
        const int own = ::open(path.c_str(), O_WRONLY | O_NONBLOCK | O_NOCTTY | O_CLOEXEC);
        m_ownsFd = own >= 0;
        m_fd = m_ownsFd ? own : fd;
        m_mode = m_ownsFd ? WriteMode::Plain : WriteMode::Polled;
    }
}

OutputPort::~OutputPort() {
    if (m_ownsFd) {
        ::close(m_fd);
    }
}

std::size_t OutputPort::writableSize() const {
    if (m_mode != WriteMode::Polled) {
        return pending();
    }
    pollfd writable{m_fd, POLLOUT, 0};
    const bool ready = ::poll(&writable, 1, 0) > 0;
    return ready ? std::min<std::size_t>(pending(), PIPE_BUF) : 0;
}

bool OutputPort::flush() {
    while (pending() > 0) {
        const std::size_t size = writableSize();
        if (size == 0) {
            break;
        }
        const char* from = m_text.data() + m_offset;
        const ssize_t written = m_mode == WriteMode::Socket
                                    ? ::send(m_fd, from, size, MSG_DONTWAIT | MSG_NOSIGNAL)
                                    : ::write(m_fd, from, size);
        if (written < 0 && errno == EINTR) {
            continue;
        }
        if (written < 0 && errno != EAGAIN && errno != EWOULDBLOCK) {
            m_error = errno == EPIPE || errno == ECONNRESET ? 0 : errno;
            return false;
        }
        if (written < 0) {
            break;
        }
        m_offset += static_cast<std::size_t>(written);
    }
    // Compact only when at least half of the buffer is written, so that a slow reader does not
    // cause a move on every write.
    if (m_offset * 2 >= m_text.size()) {
        m_text.erase(0, m_offset);
        m_offset = 0;
    }
    return true;
}

void OutputPort::finish(int signals, bool signaled, std::chrono::milliseconds timeout) {
    while (flush() && pending() > 0) {
        std::array<pollfd, 2> fds{{{m_fd, POLLOUT, 0}, {signaled ? -1 : signals, POLLIN, 0}}};
        const int ready = ::poll(fds.data(), fds.size(), signaled ? int(timeout.count()) : -1);
        if (fds[1].revents != 0) {
            signaled = true;
        } else if (ready <= 0) {
            return;
        }
    }
}

}  // namespace swimscope::cli
