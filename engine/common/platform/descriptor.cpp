#include "engine/common/platform/descriptor.h"

#include <algorithm>
#include <array>
#include <limits>
#include <vector>

#include <fcntl.h>
#include <poll.h>
#include <unistd.h>

#ifdef __APPLE__
#include <sys/event.h>
#else
#include <sys/timerfd.h>
#endif

namespace swimscope::platform {

Descriptor::~Descriptor() {
    if (m_fd >= 0) {
        ::close(m_fd);
    }
}

Descriptor adoptCloseOnExec(int fd) {
    if (fd >= 0) {
        ::fcntl(fd, F_SETFD, FD_CLOEXEC);
    }
    return Descriptor(fd);
}

bool setNonBlocking(const Descriptor& descriptor) {
    return descriptor &&
           ::fcntl(descriptor.get(), F_SETFL, ::fcntl(descriptor.get(), F_GETFL) | O_NONBLOCK) == 0;
}

Pipe createPipe() {
    int ends[2] = {-1, -1};
#ifdef __APPLE__
    if (::pipe(ends) == 0) {
        return {adoptCloseOnExec(ends[0]), adoptCloseOnExec(ends[1])};
    }
#else
    if (::pipe2(ends, O_CLOEXEC) == 0) {
        return {Descriptor(ends[0]), Descriptor(ends[1])};
    }
#endif
    return {Descriptor(-1), Descriptor(-1)};
}

WakeupEvent::WakeupEvent() : m_pipe(createPipe()) {
    setNonBlocking(m_pipe.reader);
    setNonBlocking(m_pipe.writer);
}

void WakeupEvent::set() const {
    // The write fails only if the pipe is full, and then the descriptor is already readable.
    [[maybe_unused]] const ssize_t written = ::write(m_pipe.writer.get(), "", 1);
}

void WakeupEvent::clear() const {
    std::array<char, 4096> ignored;
    while (::read(fd(), ignored.data(), ignored.size()) == std::ssize(ignored)) {
    }
}

// POSIX has no timer that poll() can wait for.
#ifdef __APPLE__

WakeupTimer::WakeupTimer() : m_descriptor(adoptCloseOnExec(::kqueue())) {}

void WakeupTimer::start(std::chrono::nanoseconds delay) const {
    // Deleting the timer discards its pending expiry.
    struct kevent change{};
    EV_SET(&change, 0, EVFILT_TIMER, EV_DELETE, 0, 0, nullptr);
    ::kevent(fd(), &change, 1, nullptr, 0, nullptr);
    EV_SET(&change, 0, EVFILT_TIMER, EV_ADD | EV_ONESHOT, NOTE_NSECONDS, delay.count(), nullptr);
    ::kevent(fd(), &change, 1, nullptr, 0, nullptr);
}

#else

WakeupTimer::WakeupTimer() : m_descriptor(::timerfd_create(CLOCK_MONOTONIC, TFD_CLOEXEC)) {}

void WakeupTimer::start(std::chrono::nanoseconds delay) const {
    const auto seconds = std::chrono::floor<std::chrono::seconds>(delay);
    const itimerspec once{{}, {seconds.count(), (delay - seconds).count()}};
    ::timerfd_settime(fd(), 0, &once, nullptr);
}

#endif

bool waitReadable(std::initializer_list<int> fds, std::chrono::nanoseconds timeout) {
    using std::chrono::milliseconds;
    std::vector<pollfd> requests;
    for (const int fd : fds) {
        requests.push_back({fd, POLLIN, 0});
    }
    constexpr milliseconds kMaxTimeout(std::numeric_limits<int>::max());
    const auto limited =
        std::chrono::ceil<milliseconds>(std::clamp<decltype(timeout)>(timeout, {}, kMaxTimeout));
    return ::poll(requests.data(), requests.size(), static_cast<int>(limited.count())) > 0;
}

}  // namespace swimscope::platform
