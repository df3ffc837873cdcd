#include "engine/node/library/cluster.h"

#include <algorithm>
#include <array>
#include <atomic>
#include <chrono>
#include <csignal>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <future>
#include <map>
#include <memory>
#include <optional>
#include <random>
#include <set>
#include <span>
#include <stdexcept>
#include <string>
#include <system_error>
#include <thread>
#include <vector>

#include <arpa/inet.h>
#include <asio/io_context.hpp>
#include <asio/ip/tcp.hpp>
#include <asio/ip/udp.hpp>
#include <asio/write.hpp>
#include <fcntl.h>
#include <gtest/gtest.h>
#include <netinet/in.h>
#include <poll.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include "engine/common/base/seed.h"
#include "engine/common/net/asio_address.h"
#include "engine/common/platform/descriptor.h"
#include "engine/node/library/limits.h"
#include "engine/node/wire/message_codec.h"
#include "engine/node/wire/stream_codec.h"
#include "tests/support/loopback_address.h"
#include "tests/support/packet_recorder.h"

namespace swimscope {
namespace {

using namespace std::chrono_literals;

/// A Cluster on loopback that records all its events.
class TestNode {
public:
    explicit TestNode(Config config, Timing timing = Timing::Local) {
        config.bind = config.bind == Config().bind ? test::anyPort() : config.bind;
        config.timing = timing;
        config.onJoin = [this](const Member& member) { joined.push_back(member); };
        config.onLeave = [this](const Member& member) { departed.push_back(member); };
        config.onUpdate = [this](const Member& member) { updated.push_back(member); };
        config.onMessage = [this](const Message& message) { messages.push_back(message); };
        config.onNotice = [this](NoticeLevel level, const std::string& notice) {
            const char* prefixes[] = {"info: ", "warning: ", "error: "};
            notices.push_back(prefixes[static_cast<int>(level)] + notice);
        };
        config.onJoinState = [this](JoinState state, const OperationResult&) {
            states.push_back(state);
        };
        Error error;
        cluster = Cluster::create(std::move(config), error);
        EXPECT_TRUE(cluster) << error.text;
    }
    explicit TestNode(const std::string& name, std::vector<std::string> seeds = {})
        : TestNode(makeConfig(name, std::move(seeds))) {}

    static Config makeConfig(const std::string& name, std::vector<std::string> seeds = {}) {
        Config config;
        config.name = name;
        config.seeds = std::move(seeds);
        return config;
    }
    bool hasNotice(const std::string& part) const {
        return std::any_of(notices.begin(), notices.end(), [&](const std::string& notice) {
            return notice.find(part) != std::string::npos;
        });
    }
    Cluster* operator->() const { return cluster.get(); }

    std::vector<Member> joined;
    std::vector<Member> departed;
    std::vector<Member> updated;
    std::vector<Message> messages;
    std::vector<std::string> notices;
    std::vector<JoinState> states;
    std::unique_ptr<Cluster> cluster;
};

/// Dispatches events on all nodes until `done` returns true. Returns false after two minutes.
bool dispatchUntil(const std::vector<TestNode*>& nodes, const std::function<bool()>& done) {
    const auto limit = std::chrono::steady_clock::now() + 2min;
    while (!done()) {
        if (std::chrono::steady_clock::now() > limit) {
            return false;
        }
        for (TestNode* node : nodes) {
            node->cluster->dispatch(5ms);
        }
    }
    return true;
}

TEST(Cluster, MembersJoinAndSeeEachOther) {
    Config config = TestNode::makeConfig("a");
    config.meta = "blue";
    config.delegateVersion = 7;
    TestNode a(config);
    TestNode b("b", {a->address()});
    ASSERT_TRUE(
        dispatchUntil({&a, &b}, [&] { return a.joined.size() == 2 && b.joined.size() == 2; }));
    // As in memberlist, the first join is the local node.
    EXPECT_EQ(b.joined[0].name, "b");
    EXPECT_EQ(b.joined[1].name, "a");
    EXPECT_EQ(b.joined[1].meta, "blue");
    EXPECT_EQ(b.joined[1].protocol.max, 5);
    EXPECT_EQ(b.joined[1].protocol.current, 2);
    EXPECT_EQ(b.joined[1].delegate.current, 7);
    EXPECT_EQ(b.joined[1].address(), a->address());
    const std::vector<Member> members = b->members();
    ASSERT_EQ(members.size(), 2u);
    EXPECT_EQ(members[0].name, "a");
    EXPECT_EQ(members[1].name, "b");
}

TEST(Cluster, DeliversMessagesUnchanged) {
    TestNode a("a");
    TestNode b("b", {a->address()});
    ASSERT_TRUE(
        dispatchUntil({&a, &b}, [&] { return a.joined.size() == 2 && b.joined.size() == 2; }));
    const std::string bytes("\0\xff by stream", 12);
    std::vector<OperationResult> results;
    const auto callback = [&results](const OperationResult& result) { results.push_back(result); };
    b->send("a", bytes, callback);
    ASSERT_TRUE(
        dispatchUntil({&a, &b}, [&] { return a.messages.size() == 1 && results.size() == 1; }));
    EXPECT_EQ(a.messages[0].bytes, bytes);
    EXPECT_TRUE(a.messages[0].reliable);
    b->sendBestEffort("a", "datagram", callback);
    b->broadcast("gossip", callback);
    ASSERT_TRUE(
        dispatchUntil({&a, &b}, [&] { return a.messages.size() >= 3 && results.size() == 3; }));
    for (const OperationResult& result : results) {
        EXPECT_TRUE(result.ok) << result.text;
    }
    EXPECT_FALSE(a.messages[1].reliable);
    EXPECT_EQ(a.messages[1].from, b->address());
}

TEST(Cluster, SendsByteRangesUnchanged) {
    TestNode a(TestNode::makeConfig("a"), Timing::Lan);
    TestNode b(TestNode::makeConfig("b", {a->address()}), Timing::Lan);
    ASSERT_TRUE(b->waitForJoin(2min).ok);
    const std::array bytes{std::byte{0}, std::byte{0xff}, std::byte{1}};
    const unsigned char array[] = {2, 0};
    const char text[8] = "text";
    b->send("a", std::span(bytes));
    b->send("a", std::vector<std::uint8_t>{0, 3});
    b->send("a", std::vector<char>{4, 0});
    b->send("a", array);
    b->send("a", text);
    b->send("a", {text, 5});
    b->setMeta(bytes);
    ASSERT_TRUE(dispatchUntil({&a, &b}, [&] { return a.messages.size() == 6; }));
    std::set<std::string> received;
    for (const Message& message : a.messages) {
        received.insert(message.bytes);
    }
    using namespace std::string_literals;
    EXPECT_EQ(received, (std::set{"\0\xff\1"s, "\0\3"s, "\4\0"s, "\2\0"s, "text"s, "text\0"s}));
    ASSERT_TRUE(dispatchUntil({&a, &b}, [&] { return !a.updated.empty(); }));
    EXPECT_EQ(a.updated[0].meta, "\0\xff\1"s);
}

TEST(Cluster, InvokesMoveOnlyCallbacks) {
    TestNode a("a");
    std::promise<ErrorCode> promise;
    std::future<ErrorCode> code = promise.get_future();
    a->send("absent", "hello", [promise = std::move(promise)](const auto& result) mutable {
        promise.set_value(result.code);
    });
    // The type traits report this lambda as copyable, although a copy does not compile.
    std::vector<std::promise<std::string>> promises(2);
    std::future<std::string> first = promises[0].get_future();
    std::future<std::string> second = promises[1].get_future();
    a->sendToMembers({"x", "y"}, "hello",
                     [promises = std::move(promises)](const std::string& member,
                                                      const OperationResult&) mutable {
                         promises.back().set_value(member);
                         promises.pop_back();
                     });
    const auto isReady = [](const auto& future) {
        return future.wait_for(0s) == std::future_status::ready;
    };
    ASSERT_TRUE(dispatchUntil({&a}, [&] { return isReady(code) && isReady(first); }));
    EXPECT_EQ(code.get(), ErrorCode::UnknownMember);
    EXPECT_EQ((std::set{first.get(), second.get()}), (std::set<std::string>{"x", "y"}));
}

TEST(Cluster, DestructorBreaksPromiseOfPendingCallback) {
    TestNode a("a");
    std::packaged_task<void(const OperationResult&)> task([](const OperationResult&) {});
    std::future<void> future = task.get_future();
    a->ping("absent", std::move(task));
    a.cluster.reset();
    ASSERT_EQ(future.wait_for(0s), std::future_status::ready);
    EXPECT_THROW(future.get(), std::future_error);
}

TEST(Cluster, ReportsFailureAsNoticeForEachKindOfEmptyCallback) {
    TestNode a("a");
    void (*const pointer)(const OperationResult&) = nullptr;
    a->send("absent", "hello", {});
    a->send("absent", "hello", nullptr);
    a->send("absent", "hello", pointer);
    a->send("absent", "hello", Cluster::Callback());
    a->send("absent", "hello", std::function<bool(OperationResult)>());
    EXPECT_TRUE(dispatchUntil({&a}, [&] { return a.notices.size() == 5; }));
}

TEST(Cluster, DeliversBurstOfSends) {
    // With the 1 s TCP timeout of Timing::Local, every send could fail on a loaded machine.
    TestNode a(TestNode::makeConfig("a"), Timing::Lan);
    TestNode b(TestNode::makeConfig("b", {a->address()}), Timing::Lan);
    ASSERT_TRUE(dispatchUntil({&a, &b}, [&] { return b.joined.size() == 2; }));
    constexpr std::size_t kBurst = 1500;
    std::size_t ended = 0;
    std::size_t delivered = 0;
    for (std::size_t i = 0; i < kBurst; ++i) {
        b->send("a", "one of many", [&](const OperationResult& result) {
            ++ended;
            delivered += result.ok ? 1 : 0;
        });
    }
    EXPECT_TRUE(
        dispatchUntil({&a, &b}, [&] { return ended == kBurst && a.messages.size() >= delivered; }))
        << a.messages.size() << " of " << delivered;
    EXPECT_EQ(delivered, kBurst);
}

TEST(Cluster, AcceptsExtremeDurationsAndEmptyWork) {
    for (const auto timeout :
         {std::chrono::nanoseconds::max(), 0ns, std::chrono::nanoseconds::min()}) {
        TestNode a("a");
        TestNode b("b", {a->address()});
        b->every(1ns, {});
        b->every(std::chrono::nanoseconds::max(), [] { ADD_FAILURE(); });
        ASSERT_TRUE(dispatchUntil({&a, &b}, [&] { return b.joined.size() == 2; }));
        EXPECT_EQ(b->leave(timeout).ok, timeout > 0ns);
        EXPECT_TRUE(dispatchUntil({&a, &b}, [&] { return a.departed.size() == 1; }));
    }
}

/// Runs `operation` with a callback, and returns the code of its result.
ErrorCode awaitCode(TestNode& node, const std::function<void(Cluster::Callback)>& operation) {
    std::optional<OperationResult> result;
    operation([&result](const OperationResult& received) { result = received; });
    EXPECT_TRUE(dispatchUntil({&node}, [&] { return result.has_value(); }));
    EXPECT_EQ(result.value().ok, result->code == ErrorCode::None);
    EXPECT_FALSE(result->text.empty());
    return result->code;
}

TEST(Cluster, InvalidRequestsFailWithCode) {
    using enum ErrorCode;
    TestNode a("a");
    const std::string huge((20u << 20) + 1, 'x');
    EXPECT_EQ(awaitCode(a, [&](auto done) { a->send("missing", "x", done); }), UnknownMember);
    EXPECT_EQ(awaitCode(a, [&](auto done) { a->sendBestEffort("missing", "x", done); }),
              UnknownMember);
    EXPECT_EQ(awaitCode(a, [&](auto done) { a->ping("missing", done); }), UnknownMember);
    EXPECT_EQ(awaitCode(a, [&](auto done) { a->send("a", huge, done); }), TooLarge);
    EXPECT_EQ(awaitCode(a, [&](auto done) { a->sendBestEffort("a", huge, done); }), TooLarge);
    EXPECT_EQ(awaitCode(a, [&](auto done) { a->broadcast(huge.substr(0, 1400), done); }), TooLarge);
    EXPECT_EQ(awaitCode(a, [&](auto done) { a->broadcastNamed(huge.substr(0, 256), "x", done); }),
              TooLarge);
    EXPECT_EQ(awaitCode(a, [&](auto done) { a->setMeta(huge.substr(0, 513), done); }), TooLarge);
    EXPECT_EQ(awaitCode(a, [&](auto done) { a->setState(huge, done); }), TooLarge);
    EXPECT_EQ(awaitCode(a, [&](auto done) { a->setAckPayload(huge.substr(0, 1025), done); }),
              TooLarge);
    EXPECT_EQ(awaitCode(a, [&](auto done) { a->sendToAddress("host", "x", done); }),
              InvalidArgument);
    EXPECT_EQ(awaitCode(a, [&](auto done) { a->addKey("8jTnC6WzYmdV6QsYsX8DqA==", done); }),
              InvalidArgument);
    EXPECT_EQ(awaitCode(a, [&](auto done) { a->setMeta("x", done); }), None);
    EXPECT_EQ(a->leave().code, UnknownMember);
    EXPECT_EQ(awaitCode(a, [&](auto done) { a->setMeta("y", done); }), HasLeft);
}

TEST(Cluster, FailedJoinHasTheCodeOfTheSeedThatGotFurthest) {
    using enum ErrorCode;
    Config config = TestNode::makeConfig("encrypted");
    config.keys = {"8jTnC6WzYmdV6QsYsX8DqA=="};
    const TestNode encrypted(config);
    TestNode a("a");
    const auto join = [&a](const std::vector<std::string>& seeds) {
        return awaitCode(a, [&](auto done) { a->join(seeds, done); });
    };
    const std::string closed = test::closedAddress(1);
    EXPECT_EQ(join({}), InvalidArgument);
    EXPECT_EQ(join({a->address()}), InvalidArgument);
    EXPECT_EQ(join({a->address(), closed, "a:b:c"}), Unreachable);
    EXPECT_EQ(join({closed, encrypted->address(), a->address()}), Rejected);
    ASSERT_TRUE(a->leave().ok);
    EXPECT_EQ(join({closed}), HasLeft);
}

TEST(Cluster, PortOfAGoProgramSendsAfterItsJoinWithoutDispatch) {
    TestNode seed(TestNode::makeConfig("seed"), Timing::Lan);
    for (const bool usesJoin : {false, true}) {
        const std::vector<std::string> seeds{test::closedAddress(1), seed->address()};
        Config config = TestNode::makeConfig(usesJoin ? "second" : "first");
        if (!usesJoin) {
            config.seeds = seeds;
        }
        TestNode writer(config, Timing::Lan);
        if (usesJoin) {
            writer->join(seeds);
        }
        ASSERT_TRUE(writer->waitForJoin(2min).ok);
        EXPECT_EQ(writer->memberCount(), 2U);
        writer->send("seed", std::string(100'003, 'x'));
        writer->broadcast(config.name);
        const OperationResult left = writer->leave(2min);
        EXPECT_TRUE(left.ok) << left.text;
        EXPECT_EQ(writer->waitForJoin().code, ErrorCode::HasLeft);
        writer.cluster.reset();
        ASSERT_TRUE(dispatchUntil({&seed}, [&] {
            return std::ranges::count(seed.messages, config.name, &Message::bytes) > 0 &&
                   std::ranges::count(seed.messages, true, &Message::reliable) == 1;
        }));
        seed.messages.clear();
    }
}

TEST(Cluster, JoinStateFollowsTheSeedAndTheLastPeer) {
    using enum JoinState;
    const std::string address = test::closedAddress(1);
    TestNode node("node", {address});
    EXPECT_EQ(node->waitForJoin(2min).code, ErrorCode::Unreachable);
    EXPECT_EQ(node->joinState(), Alone);

    Config config = TestNode::makeConfig("seed", {address});
    config.bind = address;
    TestNode seed(config);
    ASSERT_TRUE(dispatchUntil({&node}, [&] { return node.states.size() == 3; }));
    EXPECT_EQ(node.joined.size(), 2U);
    ASSERT_TRUE(seed->leave(2min).ok);
    seed.cluster.reset();
    ASSERT_TRUE(dispatchUntil({&node}, [&] { return node.states.size() == 4; }));
    EXPECT_TRUE(node->leave().ok);
    node->dispatch();
    EXPECT_EQ(node.states, (std::vector{Joining, Alone, Joined, Alone, Left}));
}

TEST(Cluster, NodeWithoutAnotherSeedIsAloneAtOnce) {
    Config config = TestNode::makeConfig("first");
    EXPECT_EQ(TestNode(config)->waitForJoin(2min).code, ErrorCode::NoPeers);
    config.bind = test::closedAddress(1);
    config.seeds = {config.bind};
    EXPECT_EQ(TestNode(config)->waitForJoin(2min).code, ErrorCode::NoPeers);
}

TEST(Cluster, WaitForJoinTimesOutWhileASeedIsSilent) {
    asio::io_context context;
    const asio::ip::tcp::acceptor silent(context, {asio::ip::make_address("127.0.0.1"), 0});
    Config config = TestNode::makeConfig(
        "node",
        {test::closedAddress(1), "127.0.0.1:" + std::to_string(silent.local_endpoint().port())});
    config.tcpTimeout = 10min;
    TestNode node(config);
    ASSERT_TRUE(dispatchUntil({&node}, [&] { return node.hasNotice("Cannot join"); }));
    EXPECT_EQ(node->waitForJoin(10ms).code, ErrorCode::Timeout);
    EXPECT_EQ(node->joinState(), JoinState::Joining);
}

TEST(Cluster, JoinThroughASilentSeedFailsWithATimeout) {
    asio::io_context context;
    const asio::ip::tcp::acceptor silent(context, {asio::ip::make_address("127.0.0.1"), 0});
    const std::vector seeds{"127.0.0.1:" + std::to_string(silent.local_endpoint().port()),
                            test::closedAddress(1)};
    Config config = TestNode::makeConfig("node");
    config.tcpTimeout = 100ms;
    TestNode node(config);
    EXPECT_EQ(awaitCode(node, [&](auto done) { node->join(seeds, done); }), ErrorCode::Timeout);
}

TEST(Cluster, RestartAtANewAddressIsRefusedUntilTheOldEntryIsReaped) {
    const auto makeConfig = [](const std::string& name, std::vector<std::string> seeds) {
        Config config = TestNode::makeConfig(name, std::move(seeds));
        config.probeInterval = 200ms;
        config.probeTimeout = 100ms;
        config.gossipToTheDeadTime = 200ms;
        config.pushPullInterval = 300ms;
        return config;
    };
    TestNode seed(makeConfig("seed", {}));
    TestNode before(makeConfig("db", {seed->address()}));
    ASSERT_TRUE(dispatchUntil({&seed}, [&] { return seed.joined.size() == 2; }));

    TestNode after(makeConfig("db", {seed->address()}));
    const OperationResult refused = after->waitForJoin(2min);
    EXPECT_EQ(refused.code, ErrorCode::NameTaken);
    EXPECT_NE(refused.text.find(before->address()), std::string::npos) << refused.text;
    EXPECT_EQ(awaitCode(after, [&](auto done) { after->join({before->address()}, done); }),
              ErrorCode::NameTaken);
    EXPECT_EQ(before->joinState(), JoinState::Joined);

    before.cluster.reset();
    ASSERT_TRUE(dispatchUntil({&after}, [&] { return after.states.back() == JoinState::Joined; }));
    EXPECT_EQ(seed->findMember("db").value().address(), after->address());
}

TEST(Cluster, LeaveOfARefusedNodeDoesNotRemoveItsNamesake) {
    TestNode seed(TestNode::makeConfig("seed"), Timing::Lan);
    TestNode owner(TestNode::makeConfig("db", {seed->address()}), Timing::Lan);
    ASSERT_TRUE(dispatchUntil({&seed}, [&] { return seed.joined.size() == 2; }));
    TestNode namesake(TestNode::makeConfig("db", {seed->address()}), Timing::Lan);
    ASSERT_EQ(namesake->waitForJoin(2min).code, ErrorCode::NameTaken);
    // The broadcast would share its packets with a leave message.
    namesake->broadcast("last words");
    ASSERT_TRUE(namesake->leave(2min).ok);
    ASSERT_TRUE(dispatchUntil({&seed}, [&] { return !seed.messages.empty(); }));
    EXPECT_TRUE(seed.departed.empty());
    EXPECT_EQ(owner->metrics().refutations, 0U);
}

TEST(Cluster, DialsTheAddressOfASeedsHostName) {
    const TestNode node("node", {"localhost:1"});
    const OperationResult result = node->waitForJoin(2min);
    EXPECT_EQ(result.code, ErrorCode::Unreachable);
    EXPECT_NE(result.text.find("127.0.0.1:1"), std::string::npos) << result.text;
}

TEST(Cluster, RejoinsARestartedSeedOnlyWithAnInterval) {
    Config seedConfig = TestNode::makeConfig("seed");
    seedConfig.bind = test::closedAddress(1);
    std::optional<TestNode> seed(std::in_place, seedConfig);
    TestNode passive("passive", {seedConfig.bind});
    ASSERT_TRUE(passive->waitForJoin(2min).ok);
    Config config = TestNode::makeConfig("active", {seedConfig.bind});
    config.rejoinInterval = 1s;
    TestNode active(config);
    ASSERT_TRUE(dispatchUntil({&passive}, [&] { return passive->memberCount() == 3; }));
    ASSERT_TRUE((*seed)->leave(2min).ok);
    ASSERT_TRUE(dispatchUntil({&active, &passive}, [&] {
        return !active.departed.empty() && !passive.departed.empty();
    }));

    // Both nodes still have a peer, so only the interval makes one of them dial the seed.
    seedConfig.name = "successor";
    seed.emplace(seedConfig);
    ASSERT_TRUE(
        dispatchUntil({&passive}, [&] { return passive->findMember("successor").has_value(); }));
    EXPECT_FALSE(passive.hasNotice("Cannot join"));

    config.rejoinInterval = 999ms;
    Error error;
    EXPECT_FALSE(Cluster::create(config, error));
    EXPECT_NE(error.text.find("rejoinInterval"), std::string::npos) << error.text;
}

TEST(Cluster, EveryLostMessageIsReportedWithoutACallback) {
    TestNode a("a");
    const std::vector<std::function<void()>> calls{
        [&] { a->send("missing", "x"); },
        [&] { a->sendToMembers({"missing"}, "x"); },
        [&] { a->send("a", ""); },
        [&] { a->setMeta(std::string(513, 'x')); },
        [&] { a->sendToPeers("x"); },
        [&] { a->sendReliableToAddress(test::closedAddress(1), "x"); },
        [&] { a->sendReliableToAddress("host", "x"); },
        [&] { a->sendBestEffort("missing", "x"); },
        [&] { a->sendToAddress("host", "x"); },
        [&] { a->broadcast(std::string(1400, 'x')); }};
    for (const auto& call : calls) {
        a.notices.clear();
        call();
        const OperationResult result = a->flush(2min);
        EXPECT_FALSE(result.ok) << &call - calls.data();
        a->dispatch();
        EXPECT_TRUE(a.hasNotice("warning: ")) << result.text;
        EXPECT_TRUE(a->flush(0s).ok);
    }
    a->broadcast("waits for a peer");
    EXPECT_EQ(a->flush(10ms).code, ErrorCode::Timeout);
    EXPECT_EQ(a->leave(2min).code, ErrorCode::HasLeft);
    EXPECT_EQ(a->leave(2min).code, ErrorCode::HasLeft);
}

TEST(Cluster, BroadcastIsNotSpentOnADeadPeer) {
    Config config = TestNode::makeConfig("a");
    config.probeInterval = 200ms;
    config.probeTimeout = 100ms;
    config.gossipInterval = 10ms;
    config.gossipToTheDeadTime = 10min;
    TestNode a(config);
    TestNode crashed("crashed", {a->address()});
    ASSERT_TRUE(dispatchUntil({&a}, [&] { return a.joined.size() == 2; }));
    crashed.cluster.reset();
    ASSERT_TRUE(dispatchUntil({&a}, [&] { return a.departed.size() == 1; }));
    a->broadcast("kept");
    EXPECT_EQ(a->flush(500ms).code, ErrorCode::Timeout);
    TestNode late("late", {a->address()});
    EXPECT_TRUE(dispatchUntil({&late}, [&] { return !late.messages.empty(); }));
}

TEST(Cluster, SendToPeersHasOneResultWithTheFirstFailure) {
    TestNode a(TestNode::makeConfig("a"), Timing::Wan);
    TestNode b(TestNode::makeConfig("b", {a->address()}), Timing::Wan);
    TestNode c(TestNode::makeConfig("c", {a->address()}), Timing::Wan);
    ASSERT_TRUE(dispatchUntil({&a}, [&] { return a.joined.size() == 3; }));
    EXPECT_EQ(awaitCode(a, [&](auto done) { a->sendToPeers("both", done); }), ErrorCode::None);
    ASSERT_TRUE(dispatchUntil({&c}, [&] { return c.messages.size() == 1; }));
    c.cluster.reset();
    EXPECT_EQ(awaitCode(a, [&](auto done) { a->sendToPeers("one", done); }),
              ErrorCode::Unreachable);
    ASSERT_TRUE(dispatchUntil({&b}, [&] { return b.messages.size() == 2; }));
    EXPECT_TRUE(a.messages.empty());
}

TEST(Cluster, SendsAndPingsToAnAddressThatIsNoMember) {
    TestNode a(TestNode::makeConfig("a"), Timing::Wan);
    TestNode b("b");
    EXPECT_EQ(awaitCode(a, [&](auto done) { a->sendReliableToAddress(b->address(), "hi", done); }),
              ErrorCode::None);
    ASSERT_TRUE(dispatchUntil({&b}, [&] { return b.messages.size() == 1; }));
    EXPECT_TRUE(b.messages[0].reliable);
    std::optional<OperationResult> ack;
    a->pingAddress(b->address(), [&ack](const OperationResult& result) { ack = result; });
    ASSERT_TRUE(dispatchUntil({&a}, [&] { return ack.has_value(); }));
    EXPECT_EQ(ack->text, "Ack from " + b->address());
    EXPECT_EQ(awaitCode(a, [&](auto done) { a->pingAddress("b", done); }),
              ErrorCode::InvalidArgument);
}

TEST(Cluster, FindsOnlyLiveMembersAndAlwaysTheLocalOne) {
    Config config = TestNode::makeConfig("a");
    config.meta = "blue";
    TestNode a(config);
    TestNode b("b", {a->address()});
    ASSERT_TRUE(b->waitForJoin(2min).ok);
    const Member peer = b->findMember("a").value();
    EXPECT_EQ(peer.ip + ":" + std::to_string(peer.port), a->address());
    EXPECT_EQ(a->localMember().meta, "blue");
    EXPECT_FALSE(b->findMember("missing"));
    ASSERT_TRUE(dispatchUntil({&a}, [&] { return a.joined.size() == 2; }));
    ASSERT_TRUE(a->leave(2min).ok);
    EXPECT_EQ(a->localMember().state, MemberState::Left);
    ASSERT_TRUE(dispatchUntil({&b}, [&] { return b.departed.size() == 1; }));
    EXPECT_FALSE(b->findMember("a"));
    EXPECT_EQ(b->memberCount(), 1U);

    Member v6;
    v6.ip = "fd00::1";
    v6.port = 7947;
    EXPECT_EQ(v6.address(), "[fd00::1]:7947");
}

TEST(Cluster, CanceledWorkIsNotCalledAgain) {
    TestNode a("a");
    int canceledCalls = 0;
    int otherCalls = 0;
    Timer timer;
    timer = a->every(1ms, [&] {
        ++canceledCalls;
        timer.cancel();
    });
    a->every(2ms, [&] { ++otherCalls; });
    ASSERT_TRUE(dispatchUntil({&a}, [&] { return otherCalls >= 10; }));
    EXPECT_EQ(canceledCalls, 1);
}

TEST(Cluster, SendsUncompressedIfCompressionIsDisabled) {
    TestNode receiver("receiver");
    for (const bool isEnabled : {true, false}) {
        Config config = TestNode::makeConfig("sender");
        config.enableCompression = isEnabled;
        TestNode sender(config, Timing::Lan);
        sender->sendReliableToAddress(receiver->address(), std::string(100'000, 'x'));
        sender->sendToAddress(receiver->address(), std::string(1000, 'x'));
        ASSERT_TRUE(sender->flush(2min).ok);
        EXPECT_EQ(sender->metrics().tcpBytesSent < 100'000, isEnabled);
        EXPECT_EQ(sender->metrics().udpBytesSent < 1000, isEnabled);
    }
}

TEST(Cluster, RejectsAJoinOutsideTheRangeOfDelegateVersions) {
    Config config = TestNode::makeConfig("seed");
    config.delegateVersion = 5;
    const TestNode seed(config);
    config = TestNode::makeConfig("old", {seed->address()});
    config.delegateVersionMin = 2;
    config.delegateVersion = 3;
    config.delegateVersionMax = 4;
    const TestNode old(config);
    EXPECT_EQ(old->waitForJoin(2min).code, ErrorCode::IncompatibleVersion);
    EXPECT_EQ(old->localMember().delegate.min, 2);
}

TEST(Cluster, CreateFailsWithCode) {
    const TestNode a("a");
    Config config = TestNode::makeConfig("b");
    config.bind = a->address();
    Error error;
    EXPECT_FALSE(Cluster::create(config, error));
    EXPECT_EQ(error.code, ErrorCode::AddressInUse) << error.text;
    config.bind = test::anyPort();
    config.retransmitMult = 0;
    EXPECT_FALSE(Cluster::create(config, error));
    EXPECT_EQ(error.code, ErrorCode::InvalidArgument) << error.text;
}

TEST(Cluster, SendsOneMessageToSeveralMembers) {
    const auto makeConfig = [](const std::string& name, std::vector<std::string> seeds) {
        Config config = TestNode::makeConfig(name, std::move(seeds));
        config.keys = {"8jTnC6WzYmdV6QsYsX8DqA=="};
        config.tcpTimeout = 1min;
        return config;
    };
    TestNode a(makeConfig("a", {}), Timing::Lan);
    TestNode b(makeConfig("b", {a->address()}), Timing::Lan);
    TestNode c(makeConfig("c", {a->address()}), Timing::Lan);
    ASSERT_TRUE(dispatchUntil({&a}, [&] { return a.joined.size() == 3; }));
    // LZW would expand these bytes beyond the limit of an encrypted message.
    std::string noise(16u << 20, 0);
    std::ranges::generate(noise, std::mt19937(1));
    for (const std::string& bytes : {std::string(100'003, 'x'), noise}) {
        std::map<std::string, ErrorCode> codes;
        a->sendToMembers({"b", "missing", "c"}, bytes,
                         [&codes](const std::string& member, const OperationResult& result) {
                             EXPECT_TRUE(codes.emplace(member, result.code).second);
                         });
        ASSERT_TRUE(dispatchUntil({&a}, [&] { return codes.size() == 3; }));
        ASSERT_EQ(codes, (decltype(codes){{"b", ErrorCode::None},
                                          {"c", ErrorCode::None},
                                          {"missing", ErrorCode::UnknownMember}}));
        for (TestNode* node : {&b, &c}) {
            ASSERT_TRUE(dispatchUntil({node}, [&] { return node->messages.size() == 1; }));
            EXPECT_TRUE(std::exchange(node->messages, {}).front().bytes == bytes);
        }
    }
}

TEST(Cluster, MeasuresPingAndPropagatesMetadata) {
    TestNode a("a");
    TestNode b("b", {a->address()});
    ASSERT_TRUE(
        dispatchUntil({&a, &b}, [&] { return a.joined.size() == 2 && b.joined.size() == 2; }));
    std::vector<OperationResult> results;
    b->ping("a", [&results](const OperationResult& result) { results.push_back(result); });
    b->setMeta("green");
    ASSERT_TRUE(dispatchUntil({&a, &b}, [&] { return !results.empty() && !a.updated.empty(); }));
    EXPECT_TRUE(results[0].ok);
    EXPECT_GT(results[0].elapsed, 0ns);
    EXPECT_EQ(a.updated[0].meta, "green");
}

TEST(Cluster, DistinguishesLeaveFromFailure) {
    TestNode a("a");
    TestNode b("b", {a->address()});
    TestNode c("c", {a->address()});
    ASSERT_TRUE(dispatchUntil({&a, &b, &c}, [&] {
        return a.joined.size() == 3 && b.joined.size() == 3 && c.joined.size() == 3;
    }));
    EXPECT_TRUE(b->leave().ok);
    ASSERT_TRUE(dispatchUntil({&a, &c}, [&] { return a.departed.size() == 1; }));
    EXPECT_EQ(a.departed[0].name, "b");
    EXPECT_EQ(a.departed[0].state, MemberState::Left);
    c.cluster.reset();
    ASSERT_TRUE(dispatchUntil({&a}, [&] { return a.departed.size() == 2; }));
    EXPECT_EQ(a.departed[1].name, "c");
    EXPECT_EQ(a.departed[1].state, MemberState::Dead);
    EXPECT_EQ(a->members().size(), 1u);
    EXPECT_TRUE(a.hasNotice("info: probe of c failed"));
    EXPECT_TRUE(a.hasNotice("info: c is suspected by"));
    EXPECT_TRUE(a.hasNotice("info: c was marked dead by"));
    EXPECT_GT(a->metrics().probesFailed, 0u);
}

TEST(Cluster, RetriesSeedThatStartsLater) {
    const std::string seed = test::closedAddress(2);
    TestNode early("early", {seed});
    ASSERT_TRUE(dispatchUntil({&early}, [&] { return !early.notices.empty(); }));
    EXPECT_NE(early.notices[0].find(seed), std::string::npos) << early.notices[0];
    Config config = TestNode::makeConfig("late");
    config.bind = seed;
    TestNode late(config);
    ASSERT_TRUE(dispatchUntil({&early, &late}, [&] { return early.joined.size() == 2; }));
    EXPECT_TRUE(dispatchUntil({&early}, [&] { return early.notices.size() == 2; }));
}

TEST(Cluster, RetriesSeedAndRepeatsErrorAfterLastPeerLeaves) {
    Config config = TestNode::makeConfig("first");
    config.bind = test::closedAddress(2);
    TestNode a(TestNode::makeConfig("a", {config.bind}), Timing::Lan);
    const auto hasError = [&] {
        return a.hasNotice("Cannot join: cannot connect to " + config.bind);
    };
    ASSERT_TRUE(dispatchUntil({&a}, hasError));
    {
        TestNode seed(config, Timing::Lan);
        ASSERT_TRUE(dispatchUntil({&a, &seed},
                                  [&] { return a.joined.size() == 2 && seed.joined.size() == 2; }));
        a.notices.clear();
        EXPECT_TRUE(seed->leave(1min).ok);
    }
    ASSERT_TRUE(dispatchUntil({&a}, hasError));
    config.name = "second";
    const TestNode seed(config, Timing::Lan);
    EXPECT_TRUE(dispatchUntil({&a}, [&] { return a.joined.back().name == "second"; }));
}

TEST(Cluster, RespondsToPingsWithoutDispatch) {
    TestNode a("a");
    TestNode b("b", {a->address()});
    ASSERT_TRUE(
        dispatchUntil({&a, &b}, [&] { return a.joined.size() == 2 && b.joined.size() == 2; }));
    // Node "b" never dispatches its events, but it must still respond to pings from node "a".
    int answered = 0;
    a->every(10ms, [&] {
        a->ping("b", [&answered](const OperationResult& result) { answered += result.ok ? 1 : 0; });
    });
    ASSERT_TRUE(dispatchUntil({&a}, [&] { return answered >= 20; }));
    EXPECT_TRUE(a.departed.empty());
}

TEST(Cluster, HandlersMayCallClusterMethods) {
    TestNode a("a");
    std::vector<Member> seen;
    std::unique_ptr<Cluster> b;
    Config config = TestNode::makeConfig("b", {a->address()});
    config.bind = test::anyPort();
    config.onJoin = [&](const Member& member) {
        seen = b->members();
        if (member.name == "a") {
            b->send("a", "hello", [&](const OperationResult&) {
                b->leave();
                b->stop();
            });
        }
    };
    Error error;
    b = Cluster::create(config, error);
    ASSERT_TRUE(b) << error.text;
    b->run();
    EXPECT_EQ(seen.size(), 2u);
    ASSERT_TRUE(dispatchUntil({&a}, [&] { return !a.messages.empty() && !a.departed.empty(); }));
    EXPECT_EQ(a.messages[0].bytes, "hello");
}

TEST(Cluster, StopWorksFromSignalHandler) {
    static Cluster* running = nullptr;
    TestNode a("a");
    running = a.cluster.get();
    const auto before = std::signal(SIGUSR1, [](int) { running->stop(); });
    a->every(1ms, [] { std::raise(SIGUSR1); });
    a->run();
    std::signal(SIGUSR1, before);
    EXPECT_FALSE(a.joined.empty());
}

TEST(Cluster, FdIsReadableWhileEventsArePending) {
    TestNode a("a");
    // The join state follows the first event. metrics() waits for the node's thread.
    ASSERT_GT(a->metrics().queuedEvents, 1u);
    pollfd waiting{a->fd(), POLLIN, 0};
    ASSERT_EQ(::poll(&waiting, 1, 60'000), 1);
    EXPECT_TRUE(a->dispatch());
    EXPECT_EQ(a.joined.size(), 1u);
    EXPECT_EQ(::poll(&waiting, 1, 0), 0);
    EXPECT_FALSE(a->dispatch());
}

TEST(Cluster, HandlerExceptionPropagatesAndKeepsQueue) {
    TestNode a("a");
    ASSERT_TRUE(dispatchUntil({&a}, [&] { return a.joined.size() == 1; }));
    int later = 0;
    a->ping("missing", [](const OperationResult&) { throw std::runtime_error("no"); });
    a->ping("missing", [&later](const OperationResult&) { ++later; });
    EXPECT_THROW(dispatchUntil({&a}, [] { return false; }), std::runtime_error);
    EXPECT_TRUE(dispatchUntil({&a}, [&] { return later == 1; }));
}

TEST(Cluster, IsThreadSafe) {
    TestNode a("a");
    std::vector<std::thread> threads;
    for (int i = 0; i < 4; ++i) {
        threads.emplace_back([&a] {
            for (int round = 0; round < 50; ++round) {
                EXPECT_EQ(a->members().size(), 1u);
                a->broadcast("x");
            }
        });
    }
    for (std::thread& thread : threads) {
        thread.join();
    }
}

TEST(Cluster, RequiresMatchingKeyAndLabel) {
    const std::string key = "8jTnC6WzYmdV6QsYsX8DqA==";
    Config config = TestNode::makeConfig("a");
    config.keys = {key};
    config.label = "blue";
    TestNode a(config);
    config.name = "b";
    config.seeds = {a->address()};
    TestNode b(config);
    TestNode outsider("stranger", {a->address()});
    ASSERT_TRUE(dispatchUntil({&a, &b, &outsider}, [&] {
        return b.joined.size() == 2 && !outsider.notices.empty() && !a.notices.empty();
    }));
    EXPECT_EQ(outsider.joined.size(), 1u);
}

/// Calls an asynchronous method of `node` and waits for its result.
template <typename Method, typename... Arguments>
OperationResult awaitResult(TestNode& node, Method method, Arguments... arguments) {
    std::vector<OperationResult> results;
    std::invoke(method, *node.cluster, arguments...,
                [&results](const OperationResult& result) { results.push_back(result); });
    EXPECT_TRUE(dispatchUntil({&node}, [&] { return !results.empty(); }));
    return results.at(0);
}

TEST(Cluster, RetriesSeedAfterAnotherPeerHasJoined) {
    Config config =
        TestNode::makeConfig("service", {test::closedAddress(1), test::closedAddress(2)});
    config.bind = config.seeds[0];
    TestNode service(config);
    TestNode peer("peer", {service->address()});
    ASSERT_TRUE(dispatchUntil({&service}, [&] { return service.joined.size() == 2; }));
    const std::uint64_t dialed = service->metrics().tcpDialed;
    ASSERT_TRUE(dispatchUntil({&service}, [&] { return service->metrics().tcpDialed > dialed; }));
    Config late = TestNode::makeConfig("seed");
    late.bind = config.seeds[1];
    TestNode seed(late);
    EXPECT_TRUE(dispatchUntil({&seed}, [&] { return seed.joined.size() == 3; }));
    EXPECT_FALSE(service.hasNotice("is the local node"));
}

TEST(Cluster, SilentSeedDoesNotDelayLiveSeed) {
    asio::io_context context;
    const asio::ip::tcp::acceptor silent(context, {asio::ip::address_v4::loopback(), 0});
    Config late = TestNode::makeConfig("late");
    late.bind = test::closedAddress(2);
    Config config =
        TestNode::makeConfig("a", {net::fromAsio(silent.local_endpoint()).toString(), late.bind});
    config.tcpTimeout = 1h;
    TestNode a(config);
    ASSERT_TRUE(dispatchUntil(
        {&a}, [&] { return a.hasNotice("warning: Cannot join: cannot connect to " + late.bind); }));
    TestNode seed(late, Timing::Lan);
    EXPECT_TRUE(dispatchUntil({&a}, [&] { return a.joined.size() == 2; }));
    EXPECT_TRUE(awaitResult(a, &Cluster::join, config.seeds).ok);
}

TEST(Cluster, DoesNotJoinItselfAtAnotherAddress) {
    Config config = TestNode::makeConfig("a");
    config.bind = test::closedAddress(1);
    config.advertise = test::closedAddress(2);
    TestNode a(config);
    EXPECT_EQ(awaitResult(a, &Cluster::join, std::vector{config.bind}).text,
              "Cannot join: " + config.bind + " is the local node");
    EXPECT_EQ(awaitResult(a, &Cluster::join, std::vector<std::string>()).text,
              "Cannot join: no seed specified");
}

TEST(Cluster, FullQueueDelaysOnlyTcpMessages) {
    Config config = TestNode::makeConfig("a");
    config.tcpTimeout = 1h;
    config.probeInterval = 1h;
    config.probeTimeout = 1min;
    TestNode a(config);
    config.name = "b";
    config.seeds = {a->address()};
    TestNode b(config);
    ASSERT_TRUE(dispatchUntil({&b}, [&] { return b.joined.size() == 2; }));
    for (int i = 0; i < 4; ++i) {
        ASSERT_TRUE(awaitResult(b, &Cluster::send, "a", std::string(17'000'000, 'x')).ok);
    }
    bool isSent = false;
    b->send("a", "waiting", [&](const OperationResult& result) { isSent = result.ok; });
    for (int i = 0; i < 20; ++i) {
        EXPECT_TRUE(awaitResult(b, &Cluster::ping, "a").ok);
    }
    EXPECT_TRUE(awaitResult(b, &Cluster::join, config.seeds).ok);
    EXPECT_FALSE(isSent);
    EXPECT_TRUE(dispatchUntil({&a, &b}, [&] { return isSent && a.messages.size() == 5; }));
}

TEST(Cluster, LimitsMessagesOfOpenConnections) {
    Config config = TestNode::makeConfig("a");
    config.tcpTimeout = 1h;
    TestNode a(config);
    const base::Endpoint address = *base::Endpoint::parse(a->address());
    asio::io_context context;
    std::vector<asio::ip::tcp::socket> sockets;
    for (int i = 0; i < 10; ++i) {
        sockets.emplace_back(context).connect({*net::toAsio(address.ip), address.port});
    }
    // Only this node is dispatched while the messages arrive.
    TestNode other("other");
    ASSERT_TRUE(dispatchUntil({&other}, [&] { return a->metrics().tcpAccepted == 10; }));
    const auto queuedBefore = a->metrics().queuedEvents;
    const base::Bytes request =
        wire::compressStream(wire::encodeUserStream(base::Bytes(17'000'000, 'x')));
    for (auto& socket : sockets) {
        asio::write(socket, asio::buffer(request));
        socket.close();
    }
    ASSERT_TRUE(dispatchUntil(
        {&other}, [&] { return a->metrics().tcpBytesReceived == 10 * request.size(); }));
    EXPECT_EQ(a->metrics().queuedEvents, queuedBefore + 4);
    ASSERT_TRUE(dispatchUntil({&a}, [&] { return a.messages.size() == 10; }));
    EXPECT_TRUE(a.messages.back().bytes == std::string(17'000'000, 'x'));
}

TEST(Cluster, DispatchResumesDeferredMessagesOfIdleNode) {
    // Without timers or further input, only dispatch() can wake the node's thread.
    Config config = TestNode::makeConfig("a");
    config.tcpTimeout = 1h;
    config.probeInterval = 0s;
    config.gossipInterval = 0s;
    config.pushPullInterval = 0s;
    TestNode a(config);
    const base::Endpoint address = *base::Endpoint::parse(a->address());
    const auto queuedBefore = a->metrics().queuedEvents;
    const base::Bytes request = wire::compressStream(
        wire::encodeUserStream(base::Bytes(library::kMaxQueuedBytes / 4, 'x')));
    asio::io_context context;
    std::vector<asio::ip::tcp::socket> sockets;
    for (int i = 0; i < 5; ++i) {
        sockets.emplace_back(context).connect({*net::toAsio(address.ip), address.port});
        asio::write(sockets.back(), asio::buffer(request));
    }
    // Only this node is dispatched while the messages arrive.
    TestNode other("other");
    ASSERT_TRUE(dispatchUntil({&other},
                              [&] { return a->metrics().tcpBytesReceived == 5 * request.size(); }));
    ASSERT_EQ(a->metrics().queuedEvents, queuedBefore + 4);
    EXPECT_TRUE(dispatchUntil({&a}, [&] { return a.messages.size() == 5; }));
}

TEST(Cluster, BacklogFailsWhenMemberDiesOrLeaves) {
    asio::io_context context;
    const asio::ip::tcp::acceptor silent(context, {asio::ip::address_v4::loopback(), 0});
    asio::ip::udp::socket socket(context, {asio::ip::address_v4::loopback(), 0});
    Config config = TestNode::makeConfig("a");
    config.tcpTimeout = 1h;
    config.probeInterval = 0s;
    TestNode a(config);
    const base::Endpoint address = *base::Endpoint::parse(a->address());
    for (const std::string name : {"dead", "left"}) {
        config.name = name;
        config.seeds = {a->address()};
        config.advertise = net::fromAsio(silent.local_endpoint()).toString();
        TestNode peer(config);
        ASSERT_TRUE(dispatchUntil({&a}, [&] { return a->members().size() == 2; }));
        peer.cluster.reset();
        std::vector<std::string> results;
        for (std::size_t i = 0; i < library::kInitialSendWindow + 30; ++i) {
            a->send(name, "x", [&](const auto& result) { results.push_back(result.text); });
        }
        ASSERT_EQ(a->metrics().queuedSends, 30u);
        // A dead message from the member itself is a leave.
        socket.send_to(asio::buffer(wire::encoded(wire::Dead{100, name, "left"})),
                       {*net::toAsio(address.ip), address.port});
        ASSERT_TRUE(dispatchUntil({&a}, [&] { return results.size() == 30; }));
        EXPECT_TRUE(results[0].ends_with(name)) << results[0];
    }
}

TEST(Cluster, DepartedMemberIsDialedUntilOneMessageFails) {
    for (const std::string name : {"dead", "left"}) {
        asio::io_context context;
        asio::ip::tcp::acceptor listener(context, {asio::ip::address_v4::loopback(), 0});
        asio::ip::udp::socket socket(context, {asio::ip::address_v4::loopback(), 0});
        Config config = TestNode::makeConfig("a");
        config.tcpTimeout = 1h;
        config.probeInterval = 0s;
        config.pushPullInterval = 0s;
        TestNode a(config);
        const base::Endpoint address = *base::Endpoint::parse(a->address());
        config.name = name;
        config.seeds = {a->address()};
        config.advertise = net::fromAsio(listener.local_endpoint()).toString();
        TestNode peer(config);
        ASSERT_TRUE(dispatchUntil({&a}, [&] { return a->members().size() == 2; }));
        peer.cluster.reset();
        socket.send_to(asio::buffer(wire::encoded(wire::Dead{100, name, "left"})),
                       {*net::toAsio(address.ip), address.port});
        ASSERT_TRUE(dispatchUntil({&a}, [&] { return !a.departed.empty(); }));

        std::vector<bool> results;
        for (int i = 0; i < 30; ++i) {
            a->send(name, "x", [&](const auto& result) { results.push_back(result.ok); });
        }
        ASSERT_EQ(a->metrics().queuedSends, 30 - library::kInitialSendWindow);
        auto succeeding = listener.accept();
        succeeding.shutdown(asio::socket_base::shutdown_send);
        ASSERT_TRUE(dispatchUntil({&a}, [&] { return !results.empty(); }));
        const auto waiting = a->metrics().queuedSends;
        EXPECT_GT(waiting, 0u);

        auto failing = listener.accept();
        asio::write(failing, asio::buffer(wire::encoded(wire::Err{"refused"})));
        ASSERT_TRUE(dispatchUntil({&a}, [&] { return results.size() == 2 + waiting; }));
        EXPECT_EQ(std::count(results.begin(), results.end(), true), 1);
    }
}

TEST(Cluster, MemberListIncludesSuspectMember) {
    // The suspicion timeout is a multiple of the probe interval.
    Config config = TestNode::makeConfig("a");
    config.probeInterval = 1h;
    TestNode a(config);
    config.name = "b";
    config.seeds = {a->address()};
    TestNode b(config);
    ASSERT_TRUE(dispatchUntil({&a}, [&] { return a.joined.size() == 2; }));
    b.cluster.reset();
    const base::Endpoint to = *base::Endpoint::parse(a->address());
    asio::io_context context;
    asio::ip::udp::socket socket(context, asio::ip::udp::v4());
    socket.send_to(asio::buffer(wire::encoded(wire::Suspect{100, "b", "c"})),
                   {*net::toAsio(to.ip), to.port});
    std::vector<Member> members;
    ASSERT_TRUE(dispatchUntil({&a}, [&] {
        members = a->members();
        return members.size() != 2 || members[1].state != MemberState::Alive;
    }));
    ASSERT_EQ(members.size(), 2u);
    EXPECT_EQ(members[1].state, MemberState::Suspect);
    EXPECT_TRUE(a.departed.empty());
}

TEST(Cluster, ReportsSuspicionOfLocalNode) {
    TestNode a("a");
    const base::Endpoint to = *base::parseIpPort(a->address(), {});
    asio::io_context context;
    asio::ip::udp::socket socket(context, asio::ip::udp::v4());
    for (const std::uint32_t incarnation : {1u, UINT32_MAX}) {
        socket.send_to(asio::buffer(wire::encoded(wire::Suspect{incarnation, "a", "b"})),
                       {*net::toAsio(to.ip), to.port});
    }
    ASSERT_TRUE(dispatchUntil({&a}, [&] { return a.notices.size() == 2; }));
    EXPECT_TRUE(a.hasNotice("warning: the local node refuted a suspicion by b"));
    EXPECT_TRUE(a.hasNotice("error: cannot refute"));
    EXPECT_EQ(a->metrics().refutations, 2u);
    EXPECT_EQ(a->metrics().udpPacketsReceived, 2u);
}

TEST(Cluster, EveryLeaveCallWaitsForTheLeave) {
    for (const bool canGossip : {false, true}) {
        Config config = TestNode::makeConfig("a");
        config.probeInterval = 0s;
        config.gossipInterval = canGossip ? 10ms : 0ms;
        TestNode a(config);
        config.name = "b";
        config.seeds = {a->address()};
        TestNode b(config);
        ASSERT_TRUE(dispatchUntil({&b}, [&] { return b.joined.size() == 2; }));
        std::vector<std::future<bool>> calls;
        for (int i = 0; i < 4; ++i) {
            calls.push_back(std::async(std::launch::async,
                                       [&] { return b->leave(canGossip ? 1min : 10ms).ok; }));
        }
        for (std::future<bool>& call : calls) {
            EXPECT_EQ(call.get(), canGossip);
        }
    }
}

TEST(Cluster, UdpBufferSizeDeterminesBroadcastLimit) {
    for (const std::size_t size : {300u, 1400u, 8973u}) {
        TestNode a("a");
        Config config = TestNode::makeConfig("b", {a->address()});
        config.udpBufferSize = size;
        config.ackPayload.assign(1024, 'x');
        TestNode b(config);
        EXPECT_EQ(b->broadcastLimit(), size - 5);
        const std::string largest(b->broadcastLimit(), 'x');
        EXPECT_FALSE(awaitResult(b, &Cluster::broadcast, largest + "x").ok);
        b->broadcast(largest);
        ASSERT_TRUE(dispatchUntil({&a}, [&] { return !a.messages.empty(); }));
        EXPECT_EQ(a.messages[0].bytes, largest);
    }
}

TEST(Cluster, SendsToAddressOfNonMember) {
    TestNode a("a");
    TestNode b("b");
    for (const char* invalid : {"", "a", ":7946", "127.0.0.1"}) {
        EXPECT_EQ(awaitResult(b, &Cluster::sendToAddress, invalid, "x").text,
                  "Invalid address: expected IP:PORT");
    }
    b->sendToAddress(a->address(), "hello");
    ASSERT_TRUE(dispatchUntil({&a}, [&] { return !a.messages.empty(); }));
    EXPECT_EQ(a.messages[0].bytes, "hello");
}

TEST(Cluster, EnablesEncryptionInSteps) {
    TestNode plain(TestNode::makeConfig("plain"), Timing::Lan);
    Config config = TestNode::makeConfig("a");
    config.keys = {"8jTnC6WzYmdV6QsYsX8DqA=="};
    config.gossipVerifyIncoming = false;
    config.gossipVerifyOutgoing = false;
    TestNode a(config, Timing::Lan);
    config.name = "b";
    TestNode b(config, Timing::Lan);
    const auto canJoin = [&](const TestNode& seed) {
        return awaitResult(a, &Cluster::join, std::vector{seed->address()}).ok;
    };
    EXPECT_TRUE(canJoin(plain));
    a->setGossipVerify(/*incoming=*/false, /*outgoing=*/true);
    EXPECT_FALSE(canJoin(plain));
    EXPECT_TRUE(canJoin(b));
    a->setGossipVerify(/*incoming=*/true, /*outgoing=*/true);
    EXPECT_FALSE(canJoin(b));
}

TEST(Cluster, ExchangesStateInJoinsAndPeriodically) {
    Config config = TestNode::makeConfig("a");
    config.state = std::string("\0first", 6);
    TestNode a(config);
    std::set<std::pair<std::string, bool>> states;
    Config receiver = TestNode::makeConfig("b", {a->address()});
    receiver.pushPullInterval = 50ms;
    receiver.onRemoteState = [&](const std::string& state, bool join) {
        states.emplace(state, join);
    };
    TestNode b(receiver);
    ASSERT_TRUE(dispatchUntil({&b}, [&] { return states.contains({config.state, true}); }));
    EXPECT_EQ(b.joined.size(), 2u);
    EXPECT_TRUE(awaitResult(a, &Cluster::setState, "second").ok);
    EXPECT_TRUE(dispatchUntil({&b}, [&] { return states.contains({"second", false}); }));
}

TEST(Cluster, BlockedHandlerDelaysNeitherAcksNorState) {
    std::set<std::string> received;
    Config config = TestNode::makeConfig("a");
    config.state = "state of a";
    config.pushPullInterval = 50ms;
    config.onRemoteState = [&](const std::string& state, bool) { received.insert(state); };
    config.onPingComplete = [&](const Member& member, auto rtt, const std::string& payload) {
        EXPECT_EQ(member.name, "b");
        EXPECT_EQ(member.state, MemberState::Alive);
        EXPECT_GT(rtt, 0ns);
        received.insert(payload);
    };
    TestNode a(config, Timing::Lan);
    const auto awaitAtPeer = [&](const std::string& bytes) {
        EXPECT_TRUE(dispatchUntil({&a}, [&] { return received.contains(bytes); })) << bytes;
    };
    Cluster* blocked = nullptr;
    config = TestNode::makeConfig("b", {a->address()});
    config.ackPayload = "first ack";
    // This handler returns only after the peer has completed two probes and a push/pull.
    config.onRemoteState = [&](const std::string&, bool) {
        awaitAtPeer("first ack");
        blocked->setAckPayload("second ack");
        blocked->setState("state of b");
        awaitAtPeer("second ack");
        awaitAtPeer("state of b");
        blocked->stop();
    };
    TestNode b(config, Timing::Lan);
    blocked = b.cluster.get();
    b->run();
    EXPECT_TRUE(a.departed.empty());
    EXPECT_EQ(b->healthScore(), 0u);
}

TEST(Cluster, NamedBroadcastReplacesOnlyItsPredecessor) {
    TestNode a("a");
    int completed = 0;
    const auto count = [&](const OperationResult& result) { completed += result.ok ? 1 : 0; };
    a->broadcast("one", count);
    a->broadcast("two", count);
    a->broadcastNamed("color", "red", count);
    a->broadcastNamed("size", "small", count);
    a->broadcastNamed("color", "blue", count);
    ASSERT_TRUE(dispatchUntil({&a}, [&] { return completed == 1; }));
    TestNode b("b", {a->address()});
    std::set<std::string> received;
    ASSERT_TRUE(dispatchUntil({&a, &b}, [&] {
        for (const Message& message : b.messages) {
            received.insert(message.bytes);
        }
        return completed == 5 && received.size() >= 4;
    }));
    EXPECT_EQ(received, (std::set<std::string>{"one", "two", "small", "blue"}));
}

TEST(Cluster, BroadcastWakesIdleNode) {
    Config config = TestNode::makeConfig("a");
    config.probeInterval = 0s;
    config.pushPullInterval = 0s;
    TestNode a(config);
    config.name = "b";
    config.seeds = {a->address()};
    TestNode b(config);
    for (const char* bytes : {"one", "two", "three"}) {
        EXPECT_TRUE(awaitResult(a, &Cluster::broadcast, bytes).ok);
    }
}

TEST(Cluster, BroadcastTransmissionsScaleWithClusterSize) {
    Config config = TestNode::makeConfig("a");
    config.probeInterval = 0s;
    config.pushPullInterval = 0s;
    config.retransmitMult = 3;
    TestNode a(config);
    // Ten peers share one socket, which therefore receives every transmission.
    asio::io_context context;
    asio::ip::udp::socket socket(context, {asio::ip::address_v4::loopback(), 0});
    const base::Endpoint peers = net::fromAsio(socket.local_endpoint());
    const base::Endpoint to = base::Endpoint::parse(a->address()).value();
    for (int i = 0; i < 10; ++i) {
        const base::Bytes alive =
            wire::encoded(wire::Alive{1, std::to_string(i), peers.ip.bytes(), peers.port, {}, {}});
        socket.send_to(asio::buffer(alive), {*net::toAsio(to.ip), to.port});
    }
    ASSERT_TRUE(dispatchUntil({&a}, [&] { return a.joined.size() == 11; }));
    ASSERT_TRUE(awaitResult(a, &Cluster::broadcast, "news").ok);
    a->sendBestEffort("0", "end");
    std::map<std::string, int> counts;
    ASSERT_TRUE(dispatchUntil({&a}, [&] {
        if (socket.available() > 0) {
            base::Bytes packet(wire::kMaxDatagram);
            packet.resize(socket.receive(asio::buffer(packet)));
            for (const base::Bytes& message : test::decodePacket(packet, {}).messages) {
                ++counts[std::string(base::asText(message).substr(1))];
            }
        }
        return counts.contains("end");
    }));
    // The limit is retransmitMult * ceil(log10(nodes + 1)).
    EXPECT_EQ(counts["news"], 6);
}

TEST(Cluster, BacklogOfBroadcastsDoesNotDelayLeave) {
    TestNode a("a");
    TestNode b("b", {a->address()});
    ASSERT_TRUE(dispatchUntil({&b}, [&] { return b.joined.size() == 2; }));
    for (int i = 0; i < 5000; ++i) {
        b->broadcast(std::string(1390, 'x'));
    }
    EXPECT_EQ(b->leave(0s).code, ErrorCode::Timeout);
    ASSERT_TRUE(dispatchUntil({&a}, [&] { return a.departed.size() == 1; }));
    EXPECT_EQ(a.departed[0].state, MemberState::Left);
    EXPECT_GT(b->metrics().queuedBroadcasts, 0U);
}

TEST(Cluster, ReportsNameConflict) {
    std::vector<std::string> conflict;
    Config config = TestNode::makeConfig("a");
    config.onConflict = [&](const Member& existing, const std::string& other) {
        conflict = {existing.name, existing.address(), other};
    };
    TestNode a(config);
    TestNode twin("a", {a->address()});
    ASSERT_TRUE(dispatchUntil({&a}, [&] { return !conflict.empty(); }));
    EXPECT_EQ(conflict, (std::vector<std::string>{"a", a->address(), twin->address()}));
}

TEST(Cluster, AliveVetoRejectsOnlySomePeers) {
    Config config = TestNode::makeConfig("a");
    config.vetoAlive = [](const Member& peer) -> Rejection {
        if (peer.name == "stranger") {
            return "not invited";
        }
        return std::nullopt;
    };
    TestNode a(config);
    TestNode stranger("stranger", {a->address()});
    TestNode b("b", {a->address()});
    ASSERT_TRUE(
        dispatchUntil({&a}, [&] { return a.hasNotice("not invited") && a.joined.size() >= 2; }));
    ASSERT_EQ(a->members().size(), 2u);
    EXPECT_EQ(a.joined[1].name, "b");
}

TEST(Cluster, VetoThatThrowsOrCallsClusterRejectsPeer) {
    const auto expectRejection = [](const std::string& reason, void (*misbehave)(Cluster&)) {
        std::atomic<Cluster*> cluster = nullptr;
        const auto veto = [&](const auto&) {
            misbehave(*cluster);
            return Rejection();
        };
        Config config = TestNode::makeConfig("a");
        config.vetoMerge = veto;
        config.vetoAlive = veto;
        config.onRemoteState = [](const std::string&, bool join) { EXPECT_FALSE(join); };
        TestNode a(config, Timing::Lan);
        cluster = a.cluster.get();
        config = TestNode::makeConfig("b");
        config.state = "rejected";
        TestNode b(config, Timing::Lan);
        const OperationResult result = awaitResult(a, &Cluster::join, std::vector{b->address()});
        EXPECT_FALSE(result.ok);
        EXPECT_NE(result.text.find(reason), std::string::npos) << result.text;
        // The peer has accepted the join, so its gossip reaches the alive veto.
        EXPECT_TRUE(dispatchUntil({&a}, [&] { return a.hasNotice("\"b\" rejected: " + reason); }));
        EXPECT_EQ(a->members().size(), 1u);
    };
    expectRejection("bad metadata", [](Cluster&) { throw std::runtime_error("bad metadata"); });
    expectRejection("the veto threw", [](Cluster&) { throw 1; });
    const std::string forbidden = "Cannot call Cluster from a veto";
    expectRejection(forbidden, [](Cluster& cluster) { cluster.members(); });
    expectRejection(forbidden, [](Cluster& cluster) { cluster.leave(); });
    expectRejection(forbidden, [](Cluster& cluster) { cluster.dispatch(); });
}

TEST(Cluster, RotatesKeyWithoutDowntime) {
    const std::string oldKey = "8jTnC6WzYmdV6QsYsX8DqA==";
    const std::string newKey = "000102030405060708090a0b0c0d0e0f";
    Config config = TestNode::makeConfig("a");
    config.keys = {oldKey};
    TestNode a(config, Timing::Lan);
    config.name = "b";
    config.seeds = {a->address()};
    TestNode b(config, Timing::Lan);
    ASSERT_TRUE(dispatchUntil({&a, &b}, [&] { return b.joined.size() == 2; }));
    EXPECT_FALSE(awaitResult(a, &Cluster::addKey, "short").ok);
    EXPECT_FALSE(awaitResult(a, &Cluster::useKey, newKey).ok);
    EXPECT_FALSE(awaitResult(a, &Cluster::removeKey, oldKey).ok);
    const OperationResult unknown = awaitResult(a, &Cluster::removeKey, newKey);
    EXPECT_TRUE(unknown.ok);
    EXPECT_EQ(unknown.text, "The key was not in the keyring");
    const auto applyToBoth = [&](auto method, const std::string& key) {
        for (TestNode* node : {&a, &b}) {
            EXPECT_TRUE(awaitResult(*node, method, key).ok);
            // A push/pull succeeds only if both directions can be decrypted.
            EXPECT_TRUE(awaitResult(b, &Cluster::join, config.seeds).ok);
        }
    };
    applyToBoth(&Cluster::addKey, newKey);
    applyToBoth(&Cluster::useKey, newKey);
    applyToBoth(&Cluster::removeKey, oldKey);
    EXPECT_TRUE(a.departed.empty());
    for (const std::string& key : {oldKey, newKey}) {
        Config late = TestNode::makeConfig("late");
        late.keys = {key};
        TestNode node(late, Timing::Lan);
        EXPECT_EQ(awaitResult(node, &Cluster::join, config.seeds).ok, key == newKey);
    }
}

/// Returns the open file descriptors that do not have FD_CLOEXEC set.
std::vector<int> inheritableFds() {
    std::vector<int> found;
    for (int fd = 0; fd < 1024; ++fd) {
        if (const int flags = ::fcntl(fd, F_GETFD); flags >= 0 && (flags & FD_CLOEXEC) == 0) {
            found.push_back(fd);
        }
    }
    return found;
}

TEST(Cluster, AllDescriptorsAreCloseOnExec) {
    const std::vector<int> before = inheritableFds();
    // Keep two TCP connections open: an outbound connection to an unresponsive seed, and an inbound
    // connection from an idle client.
    const int seed = platform::adoptCloseOnExec(::socket(AF_INET, SOCK_STREAM, 0)).release();
    sockaddr_in at{};
    at.sin_family = AF_INET;
    at.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    auto* address = reinterpret_cast<sockaddr*>(&at);
    socklen_t size = sizeof at;
    ASSERT_EQ(::bind(seed, address, size) | ::listen(seed, 1) | ::getsockname(seed, address, &size),
              0);
    TestNode a("a", {"127.0.0.1:" + std::to_string(ntohs(at.sin_port))});
    const int dialed = platform::adoptCloseOnExec(::accept(seed, nullptr, nullptr)).release();
    const int accepted = platform::adoptCloseOnExec(::socket(AF_INET, SOCK_STREAM, 0)).release();
    const std::string host = test::loopbackHost();
    at.sin_addr.s_addr = ::inet_addr(host.c_str());
    at.sin_port =
        htons(static_cast<std::uint16_t>(std::stoi(a->address().substr(host.size() + 1))));
    ASSERT_EQ(::connect(accepted, address, size), 0);
    // Connections are accepted in order. Once node "b" has joined, the idle client's connection has
    // therefore been accepted.
    TestNode b("b", {a->address()});
    ASSERT_TRUE(dispatchUntil({&a, &b}, [&] { return b.joined.size() == 2; }));
    EXPECT_EQ(inheritableFds(), before);
    for (const int fd : {seed, dialed, accepted}) {
        ::close(fd);
    }
}

TEST(Cluster, DestroyingInForkedChildDoesNotAffectParent) {
    TestNode a("a");
    ASSERT_TRUE(dispatchUntil({&a}, [&] { return a.joined.size() == 1; }));
    const pid_t child = ::fork();
    if (child == 0) {
        a.cluster.reset();
        ::_exit(0);
    }
    int status = -1;
    ASSERT_EQ(::waitpid(child, &status, 0), child);
    EXPECT_EQ(status, 0);
    TestNode b("b", {a->address()});
    EXPECT_TRUE(dispatchUntil({&a, &b}, [&] { return a.joined.size() == 2; }));
}

TEST(Cluster, NoticeEscapesControlCharacters) {
    const std::string name = "e\nvil\x1b[2J";
    TestNode a("a");
    TestNode first(name, {a->address()});
    ASSERT_TRUE(dispatchUntil({&a, &first}, [&] { return a.joined.size() == 2; }));
    EXPECT_EQ(a.joined[1].name, name);
    TestNode second(name, {a->address()});
    ASSERT_TRUE(dispatchUntil({&a, &second}, [&] { return !a.notices.empty(); }));
    EXPECT_NE(a.notices[0].find("vil"), std::string::npos) << a.notices[0];
    EXPECT_EQ(a.notices[0].find_first_of("\n\x1b"), std::string::npos) << a.notices[0];
}

/// Runs the failure path of Cluster::create() once while file descriptors are still available. The
/// sanitizer needs descriptors the first time it checks a type, so it would fail after a test has
/// exhausted them.
void warmUpSanitizer() {
    TestNode first("first");
    // Call members() twice to ensure that the background thread has completed one loop iteration.
    EXPECT_EQ(first->members().size() + first->members().size(), 2u);
    Config second = TestNode::makeConfig("second");
    second.bind = first->address();
    Error error;
    EXPECT_FALSE(Cluster::create(second, error));
    const std::system_error thrown(std::make_error_code(std::errc::too_many_files_open));
    const std::runtime_error& caught = thrown;
    error.text = caught.what();
}

TEST(Cluster, ReportsFdExhaustionWithoutThrowing) {
    warmUpSanitizer();
    rlimit original{};
    ASSERT_EQ(::getrlimit(RLIMIT_NOFILE, &original), 0);
    Config config = TestNode::makeConfig("a");
    config.bind = test::anyPort();
    std::unique_ptr<Cluster> cluster;
    for (rlimit lowered{0, original.rlim_max}; !cluster && lowered.rlim_cur < original.rlim_cur;
         ++lowered.rlim_cur) {
        Error error;
        ::setrlimit(RLIMIT_NOFILE, &lowered);
        EXPECT_NO_THROW(cluster = Cluster::create(config, error));
        ::setrlimit(RLIMIT_NOFILE, &original);
        EXPECT_TRUE(cluster || error.text.find("files") != std::string::npos) << error.text;
    }
    EXPECT_TRUE(cluster);
}

TEST(Cluster, ErrorNamesInvalidSetting) {
    const auto createError = [](const std::function<void(Config&)>& change) {
        Config config = TestNode::makeConfig("a");
        config.bind = test::anyPort();
        change(config);
        Error error;
        EXPECT_FALSE(Cluster::create(config, error));
        return error.text;
    };
    EXPECT_NE(createError([](Config& c) { c.bind = "nowhere"; }).find("nowhere"),
              std::string::npos);
    EXPECT_NE(createError([](Config& c) { c.seeds = {"a:b:c"}; }).find("a:b:c"), std::string::npos);
    EXPECT_NE(createError([](Config& c) { c.advertise = "0.0.0.0"; }).find("0.0.0.0"),
              std::string::npos);
    EXPECT_TRUE(createError([](Config& c) {
                    c.seeds = {"8jTnC6WzYmdV6QsYsX8DqA==:8301"};
                }).starts_with("Invalid seed: expected an address, not a gossip key"));
    for (const char* multicast : {"224.0.0.1", "255.255.255.255", "[ff02::1]:7946"}) {
        EXPECT_NE(createError([&](Config& c) {
                      c.advertise = multicast;
                  }).find("must not be a wildcard, multicast or broadcast address"),
                  std::string::npos);
    }
    EXPECT_NE(createError([](Config& c) { c.name.assign(256, 'n'); }).find("255"),
              std::string::npos);
    EXPECT_NE(createError([](Config& c) { c.label.assign(256, 'l'); }).find("256"),
              std::string::npos);
    EXPECT_NE(createError([](Config& c) { c.meta.assign(513, 'm'); }).find("513"),
              std::string::npos);
    EXPECT_EQ(createError([](Config& c) { c.gossipInterval = -1ms; }),
              "Invalid gossipInterval: expected 0 ms to 8760 h");
    EXPECT_EQ(createError([](Config& c) { c.tcpTimeout = 0s; }),
              "Invalid tcpTimeout: expected 1 ms to 8760 h");
    EXPECT_EQ(createError([](Config& c) { c.probeInterval = std::chrono::milliseconds::max(); }),
              "Invalid probeInterval: expected 0 ms to 1 h");
    EXPECT_EQ(createError([](Config& c) { c.probeInterval = 100ms; }),
              "Invalid probeTimeout of 500 ms: expected less than probeInterval");
    EXPECT_EQ(createError([](Config& c) { c.retransmitMult = 0; }),
              "The retransmit multiplier must be 1 to 100");
    EXPECT_EQ(createError([](Config& c) { c.ackPayload.assign(1025, 'x'); }),
              "Ack payload too large: 1025 bytes (maximum 1024)");
    EXPECT_FALSE(createError([](Config& c) { c.keys = {"short"}; }).empty());
    TestNode a("a");
    EXPECT_NE(createError([&](Config& c) { c.bind = a->address(); }).find("in use"),
              std::string::npos);
}

}  // namespace
}  // namespace swimscope
