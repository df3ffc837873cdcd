#include "engine/platform/descriptor.h"

#include <algorithm>
#include <limits>
#include <vector>

#include <poll.h>
#include <sys/eventfd.h>
#include <sys/timerfd.h>
#include <unistd.h>

namespace swimscope::platform {

Descriptor::~Descriptor() {
    if (m_fd >= 0) {
        ::close(m_fd);
    }
}

WakeupEvent::WakeupEvent() : m_descriptor(::eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK)) {}

void WakeupEvent::set() const {
    // The write fails only if the counter is full, and then the descriptor is already readable.
    ::eventfd_write(fd(), 1);
}

void WakeupEvent::clear() const {
    eventfd_t ignored = 0;
    ::eventfd_read(fd(), &ignored);
}

WakeupTimer::WakeupTimer() : m_descriptor(::timerfd_create(CLOCK_MONOTONIC, TFD_CLOEXEC)) {}

void WakeupTimer::start(std::chrono::nanoseconds delay) const {
    const auto seconds = std::chrono::floor<std::chrono::seconds>(delay);
    const itimerspec once{{}, {seconds.count(), (delay - seconds).count()}};
    ::timerfd_settime(fd(), 0, &once, nullptr);
}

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
