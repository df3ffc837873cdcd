#pragma once

#include <cerrno>
#include <span>
#include <system_error>

#include <poll.h>
#include <sys/eventfd.h>
#include <unistd.h>

namespace swimscope::cli {

/// Returns `result`, or throws std::system_error for errno if the system call `call` failed.
inline int checkSystemCall(int result, const char* call) {
    if (result < 0) {
        throw std::system_error(errno, std::generic_category(), call);
    }
    return result;
}

/// Calls poll(). Returns false if a signal interrupted it and throws on any other failure.
inline bool pollOrThrow(std::span<pollfd> fds, int timeoutMs) {
    const int ready = ::poll(fds.data(), fds.size(), timeoutMs);
    return !(ready < 0 && errno == EINTR) && checkSystemCall(ready, "poll") >= 0;
}

/// Owns an eventfd through which the engine thread wakes the main loop.
struct WakeUp {
    const int fd = checkSystemCall(eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK), "eventfd");
    WakeUp() = default;
    WakeUp(const WakeUp&) = delete;
    WakeUp& operator=(const WakeUp&) = delete;
    ~WakeUp() { ::close(fd); }

    void wake() const { eventfd_write(fd, 1); }
    void clear() const {
        eventfd_t ignored = 0;
        eventfd_read(fd, &ignored);
    }
};

}  // namespace swimscope::cli
