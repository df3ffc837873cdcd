#include "engine/cli/terminal/output_port.h"

#include <array>
#include <csignal>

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
        // Ignore SIGPIPE, as main() does.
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

class OutputPortTo : public testing::TestWithParam<bool> {};

TEST_P(OutputPortTo, BuffersWithoutLossForStuckReader) {
    const Channel ends(GetParam());
    const int flags = fcntl(ends.fds[1], F_GETFL);
    OutputPort port(ends.fds[1]);
    std::string sent;
    for (int i = 0; sent.size() < kLargeSize; ++i) {
        sent += std::to_string(i) + "\n";
    }
    port.append(sent);
    EXPECT_TRUE(port.flush());
    EXPECT_GT(port.pending(), 0u);
    std::string got;
    while (got.size() < sent.size()) {
        got += ends.take();
        ASSERT_TRUE(port.flush());
    }
    EXPECT_TRUE(got == sent);
    EXPECT_EQ(port.pending(), 0u);
    EXPECT_EQ(fcntl(ends.fds[1], F_GETFL), flags)
        << "the descriptor may be shared with other processes";
}

TEST_P(OutputPortTo, SupportsNonBlockingDescriptor) {
    const Channel ends(GetParam());
    fcntl(ends.fds[1], F_SETFL, O_NONBLOCK);
    OutputPort port(ends.fds[1]);
    port.append(std::string(kLargeSize, 'x'));
    EXPECT_TRUE(port.flush());
    EXPECT_TRUE(port.flush());
}

TEST_P(OutputPortTo, DetectsClosedReader) {
    Channel ends(GetParam());
    OutputPort port(ends.fds[1]);
    ends.closeReader();
    port.append("x");
    EXPECT_FALSE(port.flush());
    EXPECT_EQ(port.error(), 0);
}

TEST(OutputPort, ReportsFullDiskAsError) {
    const int full = ::open("/dev/full", O_WRONLY);
    ASSERT_GE(full, 0);
    OutputPort port(full);
    port.append("x");
    EXPECT_FALSE(port.flush());
    EXPECT_EQ(port.error(), ENOSPC);
    ::close(full);
}

TEST_P(OutputPortTo, FinishGivesUpAfterSignal) {
    const Channel ends(GetParam());
    const Channel signal(false);
    ASSERT_EQ(::write(signal.fds[1], "x", 1), 1);
    OutputPort port(ends.fds[1]);
    port.append(std::string(kLargeSize, 'x'));
    port.finish(signal.fds[0], /*signaled=*/false, std::chrono::milliseconds(1));
    EXPECT_GT(port.pending(), 0u);
}

INSTANTIATE_TEST_SUITE_P(Kinds, OutputPortTo, testing::Bool(),
                         [](const auto& kind) { return kind.param ? "Socket" : "Pipe"; });

}  // namespace
}  // namespace swimscope::cli
