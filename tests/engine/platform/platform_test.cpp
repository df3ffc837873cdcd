#include <csignal>

#include <fcntl.h>
#include <gtest/gtest.h>
#include <sys/socket.h>

#include "engine/platform/descriptor.h"
#include "engine/platform/network.h"
#include "engine/platform/process.h"

namespace swimscope::platform {
namespace {

TEST(Descriptor, IsCloseOnExecAndClosedByItsLastOwner) {
    Descriptor first = createSocket(AF_INET, SOCK_DGRAM);
    const int fd = first.get();
    {
        const Descriptor second(std::move(first));
        EXPECT_EQ(::fcntl(second.get(), F_GETFD), FD_CLOEXEC);
    }
    EXPECT_EQ(::fcntl(fd, F_GETFD), -1);
}

TEST(WakeupEvent, IsReadableUntilCleared) {
    const WakeupEvent idle;
    const WakeupEvent event;
    EXPECT_FALSE(waitReadable({idle.fd(), event.fd()}, {}));
    event.set();
    event.set();
    EXPECT_TRUE(waitReadable({idle.fd(), event.fd()}));
    EXPECT_TRUE(waitReadable({event.fd()}, {}));
    event.clear();
    EXPECT_FALSE(waitReadable({event.fd()}, std::chrono::seconds(-1)));
}

TEST(Process, IgnoredHangupIsNotATerminationSignal) {
    const auto previous = std::signal(SIGHUP, SIG_DFL);
    EXPECT_EQ(terminationSignals(), (std::vector{SIGINT, SIGTERM, SIGHUP}));
    std::signal(SIGHUP, SIG_IGN);
    EXPECT_EQ(terminationSignals(), (std::vector{SIGINT, SIGTERM}));
    std::signal(SIGHUP, previous);
}

TEST(Process, OnlyTheStartedThreadBlocksSignals) {
    const auto isBlocked = [] {
        sigset_t mask;
        ::pthread_sigmask(SIG_SETMASK, nullptr, &mask);
        return ::sigismember(&mask, SIGUSR1) == 1;
    };
    startThreadWithoutSignals([&] { EXPECT_TRUE(isBlocked()); }).join();
    EXPECT_FALSE(isBlocked());
}

}  // namespace
}  // namespace swimscope::platform
