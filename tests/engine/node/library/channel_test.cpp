#include "engine/node/library/channel.h"

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <set>
#include <span>
#include <sstream>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "tests/support/loopback_address.h"

namespace swimscope {
namespace {

using namespace std::chrono_literals;

/// Replicates a set of lines. The name of a line is the text before its first space.
class LineReplica {
public:
    explicit LineReplica(const std::string& name, std::vector<std::string> seeds = {}) {
        Config config;
        config.name = name;
        config.bind = test::anyPort();
        config.seeds = std::move(seeds);
        config.gossipInterval = 20ms;
        // Without a periodic push/pull, only the tested transport can carry a line.
        config.pushPullInterval = 0ms;
        Error error;
        channel = Channel::create(config, makeReplica(), error);
        EXPECT_TRUE(channel) << error.text;
        cluster().waitForJoin();
    }

    Replica makeReplica() {
        return {
            .mergeMessage =
                [this](const std::string& message) {
                    messages.push_back(message);
                    return lines.insert(message).second;
                },
            .mergeState =
                [this](const std::string& state) {
                    std::istringstream input(state);
                    for (std::string line; std::getline(input, line);) {
                        lines.insert(line);
                    }
                },
            .localState =
                [this] {
                    ++stateReads;
                    std::string state;
                    for (const std::string& line : lines) {
                        state += line + "\n";
                    }
                    return state;
                },
            .nameMessage =
                [](std::string_view line) { return std::string(line.substr(0, line.find(' '))); }};
    }
    void write(const std::string& line) {
        lines.insert(line);
        channel->publish(line);
    }
    Cluster& cluster() const { return channel->cluster(); }

    std::set<std::string> lines;
    std::vector<std::string> messages;
    int stateReads = 0;
    std::unique_ptr<Channel> channel;
};

/// Dispatches events until `isDone` returns true. Returns false after two minutes.
bool runReplicas(const std::vector<LineReplica*>& replicas, const std::function<bool()>& isDone) {
    const auto limit = std::chrono::steady_clock::now() + 2min;
    while (!isDone()) {
        if (std::chrono::steady_clock::now() > limit) {
            return false;
        }
        for (LineReplica* replica : replicas) {
            replica->cluster().dispatch(5ms);
        }
    }
    return true;
}

TEST(Channel, GossipsUpToHalfAPacketAndSendsLargerMessagesOverTcp) {
    LineReplica a("a");
    LineReplica b("b", {a.cluster().address()});
    for (const std::size_t size : {700U, 701U}) {
        const std::string line(size, 'x');
        const std::uint64_t dialed = b.cluster().metrics().tcpDialed;
        b.write(line);
        ASSERT_TRUE(runReplicas({&a, &b}, [&] { return a.lines.contains(line); }));
        EXPECT_EQ(b.cluster().metrics().tcpDialed - dialed, size == 700 ? 0U : 1U);
    }
}

TEST(Channel, PublishesAByteSpanWithAMoveOnlyCallback) {
    LineReplica a("a");
    LineReplica b("b", {a.cluster().address()});
    const std::string line("key \0\xff", 6);
    int calls = 0;
    b.channel->publish(
        std::as_bytes(std::span(line)),
        [&calls, step = std::make_unique<int>(1)](const OperationResult&) { calls += *step; });
    EXPECT_TRUE(runReplicas({&a, &b}, [&] { return a.lines.contains(line) && calls == 1; }));
}

TEST(Channel, RelaysOnlyANewSmallMessage) {
    // The node has no peers, so each relayed message stays in its queue.
    LineReplica relay("relay");
    const LineReplica stranger("stranger");
    const std::uint64_t before = relay.cluster().metrics().queuedBroadcasts;
    relay.lines.insert("second 1");
    const std::string large = "large " + std::string(700, 'x');
    for (const std::string& line : {std::string("first 1"), large, std::string("second 1")}) {
        const std::size_t count = relay.messages.size();
        stranger.cluster().sendToAddress(relay.cluster().address(), line);
        ASSERT_TRUE(runReplicas({&relay}, [&] { return relay.messages.size() > count; }));
    }
    EXPECT_EQ(relay.cluster().metrics().queuedBroadcasts, before + 1);

    stranger.cluster().sendToAddress(relay.cluster().address(), "first 2");
    ASSERT_TRUE(runReplicas({&relay}, [&] { return relay.lines.contains("first 2"); }));
    relay.write("first 3");
    EXPECT_EQ(relay.cluster().metrics().queuedBroadcasts, before + 1);

    LineReplica late("late", {relay.cluster().address()});
    ASSERT_TRUE(runReplicas({&late}, [&] { return !late.messages.empty(); }));
    EXPECT_EQ(late.messages.front(), "first 3");
}

TEST(Channel, LateNodeReceivesAStateThatWasReadOncePerBurst) {
    LineReplica a("a");
    for (int i = 0; i < 50; ++i) {
        a.write(std::to_string(i) + std::string(800, 'x'));
    }
    EXPECT_EQ(a.cluster().flush().code, ErrorCode::NoPeers);
    ASSERT_TRUE(runReplicas({&a}, [&] { return a.stateReads == 2; }));
    // The result shows that the background thread has stored the state.
    ASSERT_EQ(a.cluster().members().size(), 1U);

    LineReplica late("late", {a.cluster().address()});
    late.cluster().dispatch();
    EXPECT_EQ(late.lines, a.lines);
    EXPECT_EQ(a.stateReads, 2);
}

TEST(Channel, CreateRejectsAMissingFunctionAndAHandlerThatItWouldReplace) {
    LineReplica a("a");
    Config config;
    config.bind = test::anyPort();
    Error error;
    EXPECT_FALSE(Channel::create(config, {}, error));
    EXPECT_EQ(error.code, ErrorCode::InvalidArgument);
    config.bind = a.cluster().address();
    EXPECT_FALSE(Channel::create(config, a.makeReplica(), error));
    EXPECT_EQ(error.code, ErrorCode::AddressInUse);
    config.onMessage = [](const Message&) {};
    EXPECT_FALSE(Channel::create(config, a.makeReplica(), error));
    EXPECT_EQ(error.code, ErrorCode::InvalidArgument);
}

}  // namespace
}  // namespace swimscope
