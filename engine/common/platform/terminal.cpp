#include "engine/common/platform/terminal.h"

#include <cerrno>

#include <fcntl.h>
#include <poll.h>
#include <sys/ioctl.h>
#include <termios.h>
#include <unistd.h>

namespace swimscope::platform {

bool isTerminal(int fd) {
    return ::isatty(fd) == 1;
}

std::size_t terminalWidth(int fd) {
    winsize size{};
    return ::ioctl(fd, TIOCGWINSZ, &size) == 0 ? size.ws_col : 0;
}

bool isPasswordPromptOpen() {
    const Descriptor terminal(::open("/dev/tty", O_RDONLY | O_NONBLOCK | O_CLOEXEC));
    termios modes{};
    return terminal && ::tcgetattr(terminal.get(), &modes) == 0 &&
           (modes.c_lflag & (ECHO | ICANON)) == ICANON;
}

bool isHungUp(int fd) {
    pollfd request{fd, POLLOUT, 0};
    return ::poll(&request, 1, 0) > 0 && (request.revents & (POLLERR | POLLHUP)) != 0;
}

Descriptor duplicate(int fd) {
    return Descriptor(::fcntl(fd, F_DUPFD_CLOEXEC, STDERR_FILENO + 1));
}

std::string readSome(int fd) {
    std::string text(64 << 10, '\0');
    while (fd >= 0) {
        // Wait first, because a background job is stopped as soon as it reads from its terminal.
        waitReadable({fd});
        if (const ssize_t size = ::read(fd, text.data(), text.size()); size >= 0) {
            text.resize(static_cast<std::size_t>(size));
            return text;
        }
        if (errno != EINTR && errno != EAGAIN) {
            break;
        }
    }
    return {};
}

int writeAll(int fd, std::string_view text) {
    while (!text.empty()) {
        if (const ssize_t size = ::write(fd, text.data(), text.size()); size >= 0) {
            text.remove_prefix(static_cast<std::size_t>(size));
        } else if (errno == EAGAIN) {
            pollfd request{fd, POLLOUT, 0};
            ::poll(&request, 1, -1);
        } else if (errno != EINTR) {
            return errno;
        }
    }
    return 0;
}

}  // namespace swimscope::platform
