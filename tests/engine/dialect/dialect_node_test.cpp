#include "engine/dialect/dialect_node.h"

#include <gtest/gtest.h>

#include "engine/dialect/serf.h"
#include "engine/dialect/serf_codec.h"
#include "engine/dialect/serf_key_codec.h"
#include "tests/engine/dialect/dialect_nodes.h"

namespace swimscope::dialect {
namespace {

base::Bytes text(std::string_view text) {
    return base::toBytes(text);
}

std::string statusAt(Voice& voice, std::string_view name) {
    const auto status = dynamic_cast<Serf&>(voice.dialectNode->dialect()).members().status(name);
    return status ? serfStatusName(*status) : "unknown";
}

TEST(DialectNode, AnnouncesTheDelegateVersionOfItsDialect) {
    DialectNetwork room;
    EXPECT_EQ(room.add("a", "plain").dialectNode->node().options().versions.dCur, 0);
    EXPECT_EQ(room.add("b", "serf").dialectNode->node().options().versions.dCur, 4);
}

TEST(DialectNode, AMessageArrivesOpenedAndOnce) {
    DialectNetwork room;
    Voice& a = room.add("a", "plain");
    Voice& b = room.add("b", "plain");
    room.join(b, a);
    const auto bytes = b.dialectNode->dialect().wrap(text("hi"), "text/plain", {});
    room.submit(b, swim::SendReliable{"a", *bytes});
    room.submit(b, swim::SendBestEffort{"a", *bytes});
    ASSERT_TRUE(room.runUntil([&] { return !a.heard<Message>().empty(); }));
    room.run(1s);
    ASSERT_EQ(a.heard<Message>().size(), 1u);
    EXPECT_EQ(a.heard<Message>()[0].sender, "b");
    EXPECT_EQ(a.heard<Message>()[0].bytes, text("hi"));
    EXPECT_TRUE(a.heard<swim::MessageReceived>().empty());
}

TEST(DialectNode, ABroadcastReachesEverybodyOnceAndItsRetellingIsNotTold) {
    DialectNetwork room;
    Voice& a = room.add("a", "plain");
    std::vector<Voice*> others;
    for (const char* name : {"b", "c", "d", "e", "f"}) {
        others.push_back(&room.add(name, "plain"));
        room.join(*others.back(), a);
    }
    const auto broadcast = a.dialectNode->dialect().wrapBroadcast(text("all"), "text/plain", {});
    const auto id = room.submit(a, *broadcast);
    ASSERT_TRUE(room.runUntil([&] {
        return a.answered(id) && std::all_of(others.begin(), others.end(), [](const Voice* voice) {
                   return !voice->heard<Message>().empty();
               });
    }));
    room.run(5s);
    EXPECT_TRUE(a.heard<Message>().empty());
    for (const Voice* voice : others) {
        EXPECT_EQ(voice->heard<Message>().size(), 1u);
        for (const auto& outcome : voice->heard<swim::Outcome>()) {
            EXPECT_NE(outcome.id, 0u);
        }
    }
}

TEST(DialectNode, ALeaveInPlainIsImmediate) {
    DialectNetwork room;
    Voice& a = room.add("a", "plain");
    Voice& b = room.add("b", "plain");
    room.join(b, a);
    const auto id = room.submit(b, swim::Leave{});
    EXPECT_TRUE(b.dialectNode->node().hasLeft());
    EXPECT_TRUE(room.runUntil([&] { return b.answered(id) && !a.heard<swim::Left>().empty(); }));
}

TEST(DialectNode, ALeaveInSerfIsSeenAsLeftAndNotFailed) {
    DialectNetwork room;
    Voice& a = room.add("a", "serf");
    Voice& b = room.add("b", "serf");
    Voice& c = room.add("c", "serf");
    room.join(b, a);
    room.join(c, a);
    room.run(2s);
    const auto before = room.now();
    const auto id = room.submit(b, swim::Leave{});
    EXPECT_FALSE(b.dialectNode->node().hasLeft());
    const auto second = room.submit(b, swim::Leave{});
    EXPECT_TRUE(b.answered(second));
    ASSERT_TRUE(room.runUntil([&] { return b.answered(id); }));
    EXPECT_TRUE(b.dialectNode->node().hasLeft());
    EXPECT_GE(room.now() - before, 1s);
    EXPECT_LE(room.now() - before, 6s);
    ASSERT_TRUE(
        room.runUntil([&] { return statusAt(a, "b") == "left" && statusAt(c, "b") == "left"; }));
}

TEST(DialectNode, ALeaveInSerfWithNobodyElseIsImmediate) {
    DialectNetwork room;
    Voice& a = room.add("a", "serf");
    room.submit(a, swim::Leave{});
    EXPECT_TRUE(a.dialectNode->node().hasLeft());
}

TEST(DialectNode, WhoseNameBelongsToAnotherLeavesWithoutAWord) {
    DialectNetwork room;
    Voice& a = room.add("a", "serf");
    Voice& b = room.add("b", "serf");
    room.join(b, a);
    room.run(2s);
    Voice& impostor = room.add("b", "serf");
    room.submit(impostor, swim::Join{{a.address.toString()}});
    ASSERT_TRUE(room.runUntil([&] { return !impostor.heard<swim::NameTaken>().empty(); }));
    const auto id = room.submit(impostor, swim::Leave{});
    ASSERT_TRUE(room.runUntil([&] { return impostor.answered(id); }));
    room.run(10s);
    EXPECT_EQ(statusAt(a, "b"), "alive");
}

TEST(DialectNode, ASilentLeaveSendsNoLeaveIntent) {
    DialectNetwork room;
    Voice& a = room.add("a", "serf");
    Voice& b = room.add("b", "serf");
    room.join(b, a);
    room.run(2s);
    EXPECT_TRUE(b.answered(room.submit(b, swim::Leave{.silent = true})));
    room.run(2s);
    EXPECT_EQ(statusAt(a, "b"), "alive");
}

TEST(DialectNode, JoiningSerfAnnouncesUsByAnIntent) {
    DialectNetwork room;
    Voice& a = room.add("a", "serf");
    Voice& b = room.add("b", "serf");
    room.join(b, a);
    EXPECT_TRUE(room.runUntil([&] {
        return dynamic_cast<Serf&>(a.dialectNode->dialect()).members().statusLTime("b") > 0;
    }));
}

TEST(DialectNode, UserEventsReachEverybodyOnce) {
    DialectNetwork room;
    Voice& a = room.add("a", "serf");
    Voice& b = room.add("b", "serf");
    Voice& c = room.add("c", "serf");
    room.join(b, a);
    room.join(c, a);
    const auto event = a.dialectNode->dialect().wrapEvent("deploy", text("v1"), false);
    ASSERT_TRUE(event);
    room.submit(a, *event);
    ASSERT_TRUE(room.runUntil(
        [&] { return !b.heard<UserEvent>().empty() && !c.heard<UserEvent>().empty(); }));
    room.run(20s);
    EXPECT_TRUE(a.heard<UserEvent>().empty());
    ASSERT_EQ(b.heard<UserEvent>().size(), 1u);
    EXPECT_EQ(b.heard<UserEvent>()[0].name, "deploy");
    EXPECT_EQ(c.heard<UserEvent>().size(), 1u);
}

TEST(DialectNode, NotEverythingAFloodCausesIsDoneInOneInput) {
    // A node that is told to broadcast by each of many messages still answers at once.
    DialectNetwork room;
    Voice& a = room.add("a", "plain");
    Voice& b = room.add("b", "plain");
    room.join(b, a);
    for (int i = 0; i < 200; ++i) {
        const auto spread = b.dialectNode->dialect().wrapBroadcast(text("x"), "text/plain", {});
        room.submit(b, swim::SendBestEffort{"a", spread->bytes});
    }
    EXPECT_TRUE(room.runUntil([&] { return a.heard<Message>().size() == 200; }));
}

TEST(DialectNode, FollowsAKeyQuery) {
    const base::Bytes first(16, 1);
    const base::Bytes second(16, 2);
    DialectNetwork room;
    Voice& a = room.add("a", "serf", {first});
    Voice& b = room.add("b", "serf", {first});
    room.join(b, a);
    SerfQuery query;
    query.ltime = 3;
    query.id = 77;
    query.addr = base::toBytes(a.address.ip.bytes());
    query.port = a.address.port;
    query.name = "_serf_install-key";
    query.payload = encode(SerfKeyRequest{second});
    room.submit(a, swim::SendBestEffort{"b", encode(query)});
    EXPECT_TRUE(
        room.runUntil([&] { return b.dialectNode->node().security().keyring.keys().size() == 2; }));
    const auto heard = b.heard<Query>();
    ASSERT_EQ(heard.size(), 1u);
    EXPECT_EQ(heard[0].summary, "key operation, key hidden");
}

}  // namespace
}  // namespace swimscope::dialect
