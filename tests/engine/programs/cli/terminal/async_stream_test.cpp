#include "engine/programs/cli/terminal/async_stream.h"

#include <array>
#include <csignal>
#include <thread>

#include <fcntl.h>
#include <gtest/gtest.h>
#include <sys/socket.h>
#include <unistd.h>

namespace swimscope::cli {
namespace {

constexpr std::size_t kLargeSize = 4u << 20;

/// Both ends of a pipe or socket pair. Index 0 reads and index 1 writes.
struct Channel {
    explicit Channel(bool socket = false) {
        EXPECT_EQ(socket ? socketpair(AF_UNIX, SOCK_STREAM, 0, fds.data()) : pipe(fds.data()), 0);
        // Ignore SIGPIPE, as EventLoop does.
        std::signal(SIGPIPE, SIG_IGN);
    }
    ~Channel() {
        closeReader();
        ::close(fds[1]);
    }
    void closeReader() {
        if (fds[0] >= 0) {
            ::close(fds[0]);
            fds[0] = -1;
        }
    }
    std::string take() const {
        std::string text(65536, '\0');
        text.resize(static_cast<std::size_t>(::read(fds[0], text.data(), text.size())));
        return text;
    }
    std::array<int, 2> fds{-1, -1};
};

/// Runs the loop until all output is written or a write has failed.
void drain(net::Loop& loop, const AsyncStream& stream) {
    loop.runUntil([&stream] { return stream.pending() == 0; }, std::chrono::minutes(1));
}

class AsyncStreamTo : public testing::TestWithParam<bool> {
protected:
    /// Writes more than the channel can buffer before anything is read.
    void checkStuckReader(int extraFlags) {
        const Channel ends(GetParam());
        fcntl(ends.fds[1], F_SETFL, extraFlags);
        const int flags = fcntl(ends.fds[1], F_GETFL);
        AsyncStream stream(loop, ends.fds[1], [] {});
        std::string sent;
        for (int i = 0; sent.size() < kLargeSize; ++i) {
            sent += std::to_string(i) + "\n";
        }
        stream.write(sent);
        EXPECT_GT(stream.pending(), 0u);
        std::string got;
        std::thread reader([&] {
            while (got.size() < sent.size()) {
                got += ends.take();
            }
        });
        drain(loop, stream);
        reader.join();
        EXPECT_TRUE(got == sent);
        EXPECT_EQ(fcntl(ends.fds[1], F_GETFL), flags)
            << "the descriptor may be shared with other processes";
    }

    net::Loop loop;
};

TEST_P(AsyncStreamTo, BuffersWithoutLossForStuckReader) {
    checkStuckReader(0);
}

TEST_P(AsyncStreamTo, SupportsNonBlockingDescriptor) {
    checkStuckReader(O_NONBLOCK);
}

TEST_P(AsyncStreamTo, DetectsClosedReader) {
    Channel ends(GetParam());
    AsyncStream stream(loop, ends.fds[1], [] {});
    ends.closeReader();
    stream.write("x");
    drain(loop, stream);
    EXPECT_EQ(stream.error(), EPIPE);
}

TEST(AsyncStream, ReportsFullDiskAsError) {
    const int full = ::open("/dev/full", O_WRONLY);
    ASSERT_GE(full, 0);
    net::Loop loop;
    AsyncStream stream(loop, full, [] {});
    stream.write("x");
    drain(loop, stream);
    EXPECT_EQ(stream.error(), ENOSPC);
    ::close(full);
}

INSTANTIATE_TEST_SUITE_P(Kinds, AsyncStreamTo, testing::Bool(),
                         [](const auto& kind) { return kind.param ? "Socket" : "Pipe"; });

}  // namespace
}  // namespace swimscope::cli
