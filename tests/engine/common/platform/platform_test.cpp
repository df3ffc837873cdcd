#include <array>
#include <csignal>
#include <filesystem>
#include <functional>

#include <dlfcn.h>
#include <fcntl.h>
#include <gtest/gtest.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

#include "engine/common/platform/child_process.h"
#include "engine/common/platform/descriptor.h"
#include "engine/common/platform/file.h"
#include "engine/common/platform/network.h"
#include "engine/common/platform/process.h"

namespace {
std::function<void(int)> onFsync;
}  // namespace

/// Replaces the function of the C library in this program.
extern "C" int fsync(int fd) {
    if (onFsync) {
        onFsync(fd);
    }
    return reinterpret_cast<int (*)(int)>(::dlsym(RTLD_NEXT, "fsync"))(fd);
}

namespace swimscope::platform {
namespace {

TEST(File, IsSyncedBeforeTheRenameAndItsFolderAfterward) {
    std::string path = testing::TempDir() + "swimscope-sync";
    ASSERT_FALSE(createTemporaryFile(path));
    std::string calls;
    onFsync = [&](int fd) {
        calls += std::filesystem::is_directory("/dev/fd/" + std::to_string(fd)) ? "folder" : "file";
        calls += std::filesystem::is_empty(path) ? " before, " : " after";
    };
    EXPECT_FALSE(writeFile(path, "new", NewFileMode::Private));
    onFsync = nullptr;
    std::filesystem::remove(path);
    EXPECT_EQ(calls, "file before, folder after");
}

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

TEST(ChildProcess, StopsDescendantsWithoutAControllingTerminal) {
    const auto stopsDescendant = [] {
        ChildProcess shell;
        char byte = 0;
        if (::setsid() < 0 || shell.start({"/bin/sh", "-c", "sleep 30 & echo; wait"}) ||
            ::read(shell.output->get(), &byte, 1) != 1) {
            return false;
        }
        shell.stop({});
        // The pipe reaches its end when the last process that inherited it has exited.
        return waitReadable({shell.output->get()}, std::chrono::seconds(20));
    };
    // EXPECT_EXIT forks, so the test program keeps its own session.
    EXPECT_EXIT(::_exit(stopsDescendant() ? 0 : 1), testing::ExitedWithCode(0), "");
}

TEST(Network, DualStackSocketExchangesPacketsOverIpv4AndIpv6) {
    const Descriptor socket = createSocket(AF_INET6, SOCK_DGRAM);
    const int off = 0;
    ::setsockopt(socket.get(), IPPROTO_IPV6, IPV6_V6ONLY, &off, sizeof off);
    sockaddr_in6 local{AF_INET6, 0, 0, {}, 0};
    socklen_t size = sizeof local;
    ASSERT_EQ(::bind(socket.get(), reinterpret_cast<sockaddr*>(&local), size), 0);
    ::getsockname(socket.get(), reinterpret_cast<sockaddr*>(&local), &size);
    std::array<std::uint8_t, 8> buffer{};
    for (const auto& [to, from] : {std::pair("127.0.0.1", "::ffff:127.0.0.1"), {"::1", "::1"}}) {
        sendPacket(socket.get(), std::span(buffer).first(3), parseAddress(to).value(),
                   ntohs(local.sin6_port));
        ASSERT_TRUE(waitReadable({socket.get()}, std::chrono::seconds(60)));
        const ReceivedPacket packet = receivePacket(socket.get(), buffer).value();
        EXPECT_EQ(packet.size, 3u);
        EXPECT_EQ(formatAddress(packet.address), from);
        EXPECT_EQ(packet.port, ntohs(local.sin6_port));
    }
    EXPECT_FALSE(receivePacket(socket.get(), buffer));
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
        return sigismember(&mask, SIGUSR1) == 1;
    };
    startThreadWithoutSignals([&] { EXPECT_TRUE(isBlocked()); }).join();
    EXPECT_FALSE(isBlocked());
}

}  // namespace
}  // namespace swimscope::platform
