#include <chrono>
#include <cstddef>
#include <future>
#include <memory>
#include <set>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include <asio/io_context.hpp>
#include <asio/ip/tcp.hpp>
#include <asio/write.hpp>
#include <gtest/gtest.h>

#include "engine/common/net/asio_address.h"
#include "engine/common/net/limits.h"
#include "engine/node/library/channel.h"
#include "engine/node/library/cluster.h"
#include "engine/node/library/limits.h"
#include "engine/node/wire/limits.h"
#include "engine/node/wire/stream_codec.h"
#include "tests/support/loopback_address.h"

namespace swimscope::shutdown_test {
namespace {

using namespace std::chrono_literals;
using testing::internal::CaptureStderr;
using testing::internal::GetCapturedStderr;

/// Without probes and periodic push/pulls, a stopped peer stays listed, and only a join or a leave
/// carries state.
Config makeQuietConfig(const std::string& name, const Cluster* seed = nullptr) {
    Config config;
    config.name = name;
    config.bind = test::anyPort();
    if (seed != nullptr) {
        config.seeds = {seed->address()};
    }
    config.probeInterval = 0s;
    config.pushPullInterval = 0s;
    config.gossipInterval = 20ms;
    config.tcpTimeout = 2min;
    return config;
}

std::unique_ptr<Cluster> startCluster(const Config& config) {
    Error error;
    auto cluster = Cluster::create(config, error);
    EXPECT_EQ(cluster->waitForJoin(2min).ok, !config.seeds.empty());
    return cluster;
}

/// Dispatches events until `isDone` returns true. Returns false after two minutes.
template <typename Predicate>
bool dispatchUntilDone(Cluster& cluster, Predicate isDone) {
    const auto limit = std::chrono::steady_clock::now() + 2min;
    while (!isDone() && std::chrono::steady_clock::now() < limit) {
        cluster.dispatch(5ms);
    }
    return isDone();
}

/// A node that records the messages and the latest state of its peers.
struct Receiver {
    explicit Receiver(Config config = makeQuietConfig("receiver")) {
        config.onMessage = [this](const Message& message) { messages.insert(message.bytes); };
        config.onRemoteState = [this](const std::string& remote, bool) { state = remote; };
        cluster = startCluster(config);
    }

    std::multiset<std::string> messages;
    std::string state;
    std::unique_ptr<Cluster> cluster;
};

/// A channel whose state is the concatenation of all messages. It has no lock of its own.
struct Log {
    explicit Log(const Config& config) {
        Replica replica;
        replica.mergeMessage = [this](const std::string& message) {
            text += message;
            return true;
        };
        replica.mergeState = [](const std::string&) {};
        replica.localState = [this] { return text; };
        Error error;
        channel = Channel::create(config, replica, error);
        EXPECT_EQ(cluster().waitForJoin(2min).ok, !config.seeds.empty());
    }
    void publish(const std::string& message) {
        text += message;
        channel->publish(message);
    }
    Cluster& cluster() const { return channel->cluster(); }

    std::string text;
    std::unique_ptr<Channel> channel;
};

asio::ip::tcp::endpoint toTcpEndpoint(const Cluster& cluster) {
    const base::Endpoint address = *base::Endpoint::parse(cluster.address());
    return {*net::toAsio(address.ip), address.port};
}

/// Writes a message and closes the connection without reading, as Go's SendReliable does.
void sendLikeGo(const Cluster& to, const base::Bytes& request) {
    asio::io_context context;
    asio::ip::tcp::socket socket(context);
    socket.connect(toTcpEndpoint(to));
    asio::write(socket, asio::buffer(request));
}

void fillQueueOfMessages(const Cluster& cluster) {
    const base::Bytes request = wire::compressStream(
        wire::encodeUserStream(base::Bytes(library::kMaxQueuedBytes / 4, 'x')));
    for (int i = 0; i < 4; ++i) {
        sendLikeGo(cluster, request);
    }
    const auto idle = startCluster(makeQuietConfig("idle"));
    ASSERT_TRUE(dispatchUntilDone(*idle, [&] { return cluster.metrics().queuedEvents == 4; }));
}

TEST(Cluster, DestructorWaitsForSendsAndBroadcasts) {
    Receiver receiver;
    auto sender = startCluster(makeQuietConfig("sender", receiver.cluster.get()));
    std::set<std::string> sent{"best effort", "broadcast"};
    for (int i = 0; i < 50; ++i) {
        sender->send("receiver", *sent.insert(std::to_string(i)).first);
    }
    sender->sendBestEffort("receiver", "best effort");
    sender->broadcast("broadcast");
    CaptureStderr();
    sender.reset();
    EXPECT_EQ(GetCapturedStderr(), "");
    EXPECT_TRUE(dispatchUntilDone(*receiver.cluster, [&] {
        return std::set(receiver.messages.begin(), receiver.messages.end()) == sent;
    }));
}

TEST(Cluster, DestructorGivesUpOnASilentPeerAndReportsIt) {
    asio::io_context context;
    const asio::ip::tcp::acceptor silent(context, {asio::ip::address_v4::loopback(), 0});
    auto sender = startCluster(makeQuietConfig("sender"));
    sender->sendReliableToAddress(net::fromAsio(silent.local_endpoint()).toString(), "x");
    CaptureStderr();
    sender.reset();
    EXPECT_EQ(GetCapturedStderr(), "swimscope: Shut down with 1 message still pending\n");
}

TEST(Cluster, LostMessagesGoToStandardErrorWithoutAHandler) {
    auto node = startCluster(makeQuietConfig("node"));
    CaptureStderr();
    for (int i = 0; i < 20; ++i) {
        node->send("missing", "x");
    }
    EXPECT_FALSE(node->flush(2min).ok);
    EXPECT_EQ(GetCapturedStderr(), "swimscope: Unknown node: missing\n");

    CaptureStderr();
    node->broadcast("never sent");
    node.reset();
    EXPECT_EQ(GetCapturedStderr(),
              "swimscope: 20 more failures. Last error: Cannot broadcast: the local node is "
              "shutting down and has no peers\n");
}

TEST(Cluster, DestructorReportsOnlyWhatNoHandlerHasReceived) {
    for (const bool dispatches : {true, false}) {
        int calls = 0;
        Config config = makeQuietConfig("node");
        config.onNotice = [&calls](NoticeLevel, const std::string&) { ++calls; };
        config.onMessage = [&calls](const Message&) { ++calls; };
        auto node = startCluster(config);
        CaptureStderr();
        node->send("node", "to itself");
        node->send("first", "x");
        node->send("second", "x", [&calls](const OperationResult&) { ++calls; });
        EXPECT_FALSE(node->flush(2min).ok);
        if (dispatches) {
            node->dispatch();
        }
        node.reset();
        EXPECT_EQ(calls, dispatches ? 3 : 0);
        EXPECT_EQ(GetCapturedStderr(),
                  dispatches ? ""
                             : "swimscope: Unknown node: first\n"
                               "swimscope: Unknown node: second\n"
                               "swimscope: Shut down with 1 message received but not handled. "
                               "Call leave() and then dispatch().\n");
    }
}

TEST(Cluster, ShutdownHandlesTheMessagesThatWaitInTheNodeAndInTheKernel) {
    for (const bool usesRun : {false, true}) {
        Receiver receiver;
        fillQueueOfMessages(*receiver.cluster);
        // The last ones stay in the listen queue.
        constexpr std::size_t kWaiting = net::kMaxInboundConnections + 50;
        for (std::size_t i = 0; i < kWaiting; ++i) {
            sendLikeGo(*receiver.cluster, wire::encodeUserStream(base::Bytes(1, 'y')));
        }
        EXPECT_TRUE(receiver.cluster->leave(2min).ok);
        if (usesRun) {
            receiver.cluster->stop();
            receiver.cluster->run();
        } else {
            receiver.cluster->dispatch();
        }
        EXPECT_EQ(receiver.messages.count("y"), kWaiting);
        EXPECT_EQ(receiver.messages.size(), kWaiting + 4);
    }
}

TEST(Cluster, ShutdownHandlesAMessageThatIsStillArrivingAndRefusesLaterOnes) {
    Receiver receiver;
    const base::Bytes request = wire::encodeUserStream(base::Bytes(3, 'y'));
    asio::io_context context;
    asio::ip::tcp::socket slow(context);
    slow.connect(toTcpEndpoint(*receiver.cluster));
    asio::write(slow, asio::buffer(request.data(), request.size() - 1));
    EXPECT_TRUE(receiver.cluster->leave(2min).ok);
    // Only a dispatch that waits for the connection runs this work.
    Timer timer;
    timer = receiver.cluster->every(100ms, [&] {
        timer.cancel();
        asio::write(slow, asio::buffer(&request.back(), 1));
    });
    receiver.cluster->dispatch();
    EXPECT_EQ(receiver.messages, std::multiset<std::string>{"yyy"});

    asio::error_code error;
    asio::ip::tcp::socket(context).connect(toTcpEndpoint(*receiver.cluster), error);
    EXPECT_EQ(error, asio::error::connection_refused);
}

TEST(Cluster, LeaveAcceptsABroadcastThatWasTransmittedOnce) {
    const Receiver receiver;
    Config config = makeQuietConfig("sender", receiver.cluster.get());
    config.retransmitMult = 100;
    const auto sender = startCluster(config);
    sender->broadcast("news");
    ASSERT_TRUE(dispatchUntilDone(*receiver.cluster, [&] { return !receiver.messages.empty(); }));
    ASSERT_TRUE(receiver.cluster->leave(2min).ok);
    ASSERT_TRUE(dispatchUntilDone(*sender, [&] { return sender->memberCount() == 1; }));
    const OperationResult result = sender->leave(2min);
    EXPECT_TRUE(result.ok) << result.text;
}

TEST(Cluster, LeaveFailsIfItsOnlyPeerIsDeadAndThereIsState) {
    for (const bool hasState : {false, true}) {
        Receiver receiver;
        const auto node = startCluster(makeQuietConfig("node", receiver.cluster.get()));
        receiver.cluster.reset();
        node->setState(hasState ? "state" : "");
        EXPECT_EQ(node->leave(2min).code, hasState ? ErrorCode::Unreachable : ErrorCode::None);
    }
    const auto alone = startCluster(makeQuietConfig("alone"));
    alone->setState("state");
    EXPECT_TRUE(alone->leave(2min).ok);
}

TEST(Channel, LeaveHandsOverABurstThatGossipCannotCarry) {
    Receiver receiver;
    Log log(makeQuietConfig("log", receiver.cluster.get()));
    for (int i = 0; i < 2000; ++i) {
        log.publish(std::to_string(i) + std::string(600, 'x'));
    }
    CaptureStderr();
    const OperationResult result = log.cluster().leave(5s);
    EXPECT_TRUE(result.ok) << result.text;
    EXPECT_GT(log.cluster().metrics().queuedBroadcasts, 1000U);
    log.channel.reset();
    EXPECT_EQ(GetCapturedStderr(), "");
    EXPECT_TRUE(dispatchUntilDone(*receiver.cluster, [&] { return receiver.state == log.text; }));
}

TEST(Channel, LeaveFailsIfThePublishedStateReachesNoPeer) {
    Receiver receiver;
    Log log(makeQuietConfig("log", receiver.cluster.get()));
    receiver.cluster.reset();
    log.publish("lost");
    EXPECT_EQ(log.cluster().leave(2min).code, ErrorCode::Unreachable);
    EXPECT_EQ(log.cluster().leave(2min).code, ErrorCode::Unreachable);
}

TEST(Channel, LeaveFailsIfTheStateIsTooLarge) {
    const Receiver receiver;
    Config config = makeQuietConfig("log", receiver.cluster.get());
    config.onNotice = [](NoticeLevel, const std::string&) {};
    Log log(config);
    log.text.assign(wire::kMaxUserState, 'x');
    log.publish("too much");
    EXPECT_EQ(log.cluster().leave(2min).code, ErrorCode::TooLarge);
    log.cluster().dispatch();
}

TEST(Channel, RelayedMessagesNeverFailALeave) {
    // The relay has no peers, so it cannot transmit the message.
    Log relay(makeQuietConfig("relay"));
    const auto stranger = startCluster(makeQuietConfig("stranger"));
    stranger->sendToAddress(relay.cluster().address(), "news");
    ASSERT_TRUE(dispatchUntilDone(relay.cluster(), [&] { return relay.text == "news"; }));
    CaptureStderr();
    EXPECT_TRUE(relay.cluster().flush(0s).ok);
    EXPECT_TRUE(relay.cluster().leave(2min).ok);
    relay.channel.reset();
    EXPECT_EQ(GetCapturedStderr(), "");
}

TEST(Channel, LeaveReadsTheStateOnlyBetweenTheHandlersOfAnotherThread) {
    Receiver receiver;
    Log log(makeQuietConfig("log", receiver.cluster.get()));
    std::promise<void> entered;
    std::promise<void> released;
    Timer timer;
    timer = log.cluster().every(1ms, [&] {
        timer.cancel();
        log.publish("first half, ");
        entered.set_value();
        released.get_future().wait();
        log.publish("second half");
    });
    const std::jthread handlers([&] { log.cluster().run(); });
    entered.get_future().wait();
    auto leaving = std::async(std::launch::async, [&] { return log.cluster().leave(2min); });
    EXPECT_EQ(leaving.wait_for(500ms), std::future_status::timeout);
    released.set_value();
    EXPECT_TRUE(leaving.get().ok);
    log.cluster().stop();
    EXPECT_TRUE(dispatchUntilDone(*receiver.cluster,
                                  [&] { return receiver.state == "first half, second half"; }));
}

TEST(Channel, HandlerMayLeave) {
    Receiver receiver;
    Log log(makeQuietConfig("log", receiver.cluster.get()));
    OperationResult result;
    Timer timer;
    timer = log.cluster().every(1ms, [&] {
        timer.cancel();
        log.publish("last words");
        result = log.cluster().leave(2min);
        log.cluster().stop();
    });
    log.cluster().run();
    EXPECT_TRUE(result.ok) << result.text;
    EXPECT_TRUE(dispatchUntilDone(*receiver.cluster, [&] { return receiver.state == log.text; }));
}

}  // namespace
}  // namespace swimscope::shutdown_test
