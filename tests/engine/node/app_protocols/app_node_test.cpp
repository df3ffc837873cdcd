#include "engine/node/app_protocols/app_node.h"

#include <gtest/gtest.h>

#include "engine/node/app_protocols/serf/serf_codec.h"
#include "engine/node/app_protocols/serf/serf_key_codec.h"
#include "engine/node/app_protocols/serf/serf_protocol.h"
#include "tests/engine/node/app_protocols/app_network.h"
#include "tests/support/serf_messages.h"

namespace swimscope::app_protocols {
namespace {

base::Bytes text(std::string_view text) {
    return base::toBytes(text);
}

std::string statusAt(TestAppNode& testNode, std::string_view name) {
    const auto status =
        dynamic_cast<SerfProtocol&>(testNode.appNode->protocol()).members().status(name);
    return status ? serfStatusName(*status) : "unknown";
}

TEST(AppNode, AdvertisesProtocolDelegateVersion) {
    AppNetwork network;
    EXPECT_EQ(network.add("a", "plain").appNode->node().options().versions.dCur, 0);
    EXPECT_EQ(network.add("b", "serf").appNode->node().options().versions.dCur, 4);
}

TEST(AppNode, DeliversDecodedMessageOnce) {
    AppNetwork network;
    TestAppNode& a = network.add("a", "plain");
    TestAppNode& b = network.add("b", "plain");
    network.join(b, a);
    const auto bytes = b.appNode->protocol().wrapMessage(text("hi"), "text/plain", {});
    network.submit(b, swim::SendReliable{"a", *bytes});
    network.submit(b, swim::SendBestEffort{"a", *bytes});
    ASSERT_TRUE(network.runUntil([&] { return !a.eventsOfType<AppMessage>().empty(); }));
    network.run(1s);
    ASSERT_EQ(a.eventsOfType<AppMessage>().size(), 1u);
    EXPECT_EQ(a.eventsOfType<AppMessage>()[0].sender, "b");
    EXPECT_EQ(a.eventsOfType<AppMessage>()[0].bytes, text("hi"));
    EXPECT_TRUE(a.eventsOfType<swim::MessageReceived>().empty());
}

TEST(AppNode, BroadcastReachesEachPeerOnce) {
    AppNetwork network;
    TestAppNode& a = network.add("a", "plain");
    std::vector<TestAppNode*> peers;
    for (const char* name : {"b", "c", "d", "e", "f"}) {
        peers.push_back(&network.add(name, "plain"));
        network.join(*peers.back(), a);
    }
    const auto broadcast = a.appNode->protocol().wrapBroadcast(text("all"), "text/plain", {});
    const auto id = network.submit(a, *broadcast);
    ASSERT_TRUE(network.runUntil([&] {
        return a.isCompleted(id) &&
               std::all_of(peers.begin(), peers.end(), [](const TestAppNode* testNode) {
                   return !testNode->eventsOfType<AppMessage>().empty();
               });
    }));
    network.run(5s);
    EXPECT_TRUE(a.eventsOfType<AppMessage>().empty());
    for (const TestAppNode* testNode : peers) {
        EXPECT_EQ(testNode->eventsOfType<AppMessage>().size(), 1u);
        for (const auto& result : testNode->eventsOfType<swim::CommandResult>()) {
            EXPECT_NE(result.id, 0u);
        }
    }
}

TEST(AppNode, PlainLeaveIsImmediate) {
    AppNetwork network;
    TestAppNode& a = network.add("a", "plain");
    TestAppNode& b = network.add("b", "plain");
    network.join(b, a);
    const auto id = network.submit(b, swim::Leave{});
    EXPECT_TRUE(b.appNode->node().hasLeft());
    EXPECT_TRUE(network.runUntil(
        [&] { return b.isCompleted(id) && !a.eventsOfType<swim::NodeLeft>().empty(); }));
}

TEST(AppNode, SerfLeaveIsSeenAsLeft) {
    AppNetwork network;
    TestAppNode& a = network.add("a", "serf");
    TestAppNode& b = network.add("b", "serf");
    TestAppNode& c = network.add("c", "serf");
    network.join(b, a);
    network.join(c, a);
    network.run(2s);
    const auto before = network.now();
    const auto id = network.submit(b, swim::Leave{});
    EXPECT_FALSE(b.appNode->node().hasLeft());
    const auto second = network.submit(b, swim::Leave{});
    EXPECT_TRUE(b.isCompleted(second));
    ASSERT_TRUE(network.runUntil([&] { return b.isCompleted(id); }));
    EXPECT_TRUE(b.appNode->node().hasLeft());
    EXPECT_GE(network.now() - before, 1s);
    EXPECT_LE(network.now() - before, 6s);
    ASSERT_TRUE(
        network.runUntil([&] { return statusAt(a, "b") == "left" && statusAt(c, "b") == "left"; }));
}

TEST(AppNode, SerfLeaveWithoutPeersIsImmediate) {
    AppNetwork network;
    TestAppNode& a = network.add("a", "serf");
    network.submit(a, swim::Leave{});
    EXPECT_TRUE(a.appNode->node().hasLeft());
}

TEST(AppNode, SendsNoLeaveIntentDuringNameConflict) {
    AppNetwork network;
    TestAppNode& a = network.add("a", "serf");
    TestAppNode& b = network.add("b", "serf");
    network.join(b, a);
    network.run(2s);
    TestAppNode& impostor = network.add("b", "serf");
    network.submit(impostor, swim::Join{{a.address.toString()}});
    ASSERT_TRUE(
        network.runUntil([&] { return !impostor.eventsOfType<swim::NameTaken>().empty(); }));
    const auto id = network.submit(impostor, swim::Leave{});
    ASSERT_TRUE(network.runUntil([&] { return impostor.isCompleted(id); }));
    network.run(10s);
    EXPECT_EQ(statusAt(a, "b"), "alive");
}

TEST(AppNode, SilentLeaveSendsNoLeaveIntent) {
    AppNetwork network;
    TestAppNode& a = network.add("a", "serf");
    TestAppNode& b = network.add("b", "serf");
    network.join(b, a);
    network.run(2s);
    EXPECT_TRUE(b.isCompleted(network.submit(b, swim::Leave{.silent = true})));
    network.run(2s);
    EXPECT_EQ(statusAt(a, "b"), "alive");
}

TEST(AppNode, SerfJoinBroadcastsJoinIntent) {
    AppNetwork network;
    TestAppNode& a = network.add("a", "serf");
    TestAppNode& b = network.add("b", "serf");
    network.join(b, a);
    EXPECT_TRUE(network.runUntil([&] {
        return dynamic_cast<SerfProtocol&>(a.appNode->protocol()).members().statusLTime("b") > 0;
    }));
}

TEST(AppNode, UserEventReachesEachPeerOnce) {
    AppNetwork network;
    TestAppNode& a = network.add("a", "serf");
    TestAppNode& b = network.add("b", "serf");
    TestAppNode& c = network.add("c", "serf");
    network.join(b, a);
    network.join(c, a);
    const auto event = a.appNode->protocol().wrapEvent("deploy", text("v1"), false);
    ASSERT_TRUE(event);
    network.submit(a, *event);
    ASSERT_TRUE(network.runUntil([&] {
        return !b.eventsOfType<UserEvent>().empty() && !c.eventsOfType<UserEvent>().empty();
    }));
    network.run(20s);
    EXPECT_TRUE(a.eventsOfType<UserEvent>().empty());
    ASSERT_EQ(b.eventsOfType<UserEvent>().size(), 1u);
    EXPECT_EQ(b.eventsOfType<UserEvent>()[0].name, "deploy");
    EXPECT_EQ(c.eventsOfType<UserEvent>().size(), 1u);
}

TEST(AppNode, HandlesMessageFlood) {
    // The node must stay responsive when each of many messages triggers a rebroadcast.
    AppNetwork network;
    TestAppNode& a = network.add("a", "plain");
    TestAppNode& b = network.add("b", "plain");
    network.join(b, a);
    for (int i = 0; i < 200; ++i) {
        const auto broadcast = b.appNode->protocol().wrapBroadcast(text("x"), "text/plain", {});
        network.submit(b, swim::SendBestEffort{"a", broadcast->bytes});
    }
    EXPECT_TRUE(network.runUntil([&] { return a.eventsOfType<AppMessage>().size() == 200; }));
}

TEST(AppNode, AppliesKeyQuery) {
    const base::Bytes first(16, 1);
    const base::Bytes second(16, 2);
    AppNetwork network;
    TestAppNode& a = network.add("a", "serf", {first});
    TestAppNode& b = network.add("b", "serf", {first});
    network.join(b, a);
    SerfQuery query;
    query.ltime = 3;
    query.id = 77;
    query.addr = base::toBytes(a.address.ip.bytes());
    query.port = a.address.port;
    query.name = "_serf_install-key";
    query.payload = encode(SerfKeyRequest{second});
    network.submit(a, swim::SendBestEffort{"b", encode(query)});
    EXPECT_TRUE(
        network.runUntil([&] { return b.appNode->node().security().keyring.keys().size() == 2; }));
    const auto received = b.eventsOfType<QueryReceived>();
    ASSERT_EQ(received.size(), 1u);
    EXPECT_TRUE(received[0].payload.empty());
}

}  // namespace
}  // namespace swimscope::app_protocols
