#include "engine/common/platform/process.h"

#include <array>
#include <csignal>
#include <ctime>
#include <utility>

#include <unistd.h>

namespace swimscope::platform {

namespace {

/// Blocks all signals while in scope. A thread created meanwhile inherits the mask.
class SignalBlocker {
public:
    SignalBlocker() {
        sigset_t all;
        sigfillset(&all);
        ::pthread_sigmask(SIG_SETMASK, &all, &m_previousMask);
    }
    ~SignalBlocker() { ::pthread_sigmask(SIG_SETMASK, &m_previousMask, nullptr); }
    SignalBlocker(const SignalBlocker&) = delete;
    SignalBlocker& operator=(const SignalBlocker&) = delete;

private:
    sigset_t m_previousMask{};
};

std::chrono::nanoseconds readClock(clockid_t clock) {
    timespec time{};
    ::clock_gettime(clock, &time);
    return std::chrono::seconds(time.tv_sec) + std::chrono::nanoseconds(time.tv_nsec);
}

}  // namespace

int processId() {
    return ::getpid();
}

int parentProcessId() {
    return ::getppid();
}

void killProcessGroup() {
    ::kill(0, SIGKILL);
}

std::string hostName() {
    std::array<char, 256> name{};
    return ::gethostname(name.data(), name.size() - 1) == 0 ? name.data() : "";
}

std::chrono::nanoseconds threadCpuTime() {
    return readClock(CLOCK_THREAD_CPUTIME_ID);
}

std::chrono::nanoseconds timeSinceBoot() {
#ifdef CLOCK_BOOTTIME
    return readClock(CLOCK_BOOTTIME);
#else
    // On macOS, this clock continues during sleep.
    return readClock(CLOCK_MONOTONIC);
#endif
}

std::vector<int> terminationSignals() {
    std::vector<int> found{SIGINT, SIGTERM};
    struct sigaction hangup{};
    if (::sigaction(SIGHUP, nullptr, &hangup) == 0 && hangup.sa_handler != SIG_IGN) {
        found.push_back(SIGHUP);
    }
    return found;
}

std::thread startThreadWithoutSignals(std::function<void()> work) {
    const SignalBlocker blocker;
    return std::thread(std::move(work));
}

}  // namespace swimscope::platform
