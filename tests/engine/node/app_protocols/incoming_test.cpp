#include "engine/node/app_protocols/incoming.h"

#include <gtest/gtest.h>

#include "engine/node/app_protocols/envelope/envelope.h"
#include "engine/node/app_protocols/limits.h"
#include "engine/node/app_protocols/serf/serf_codec.h"

namespace swimscope::app_protocols {
namespace {

const base::Endpoint kPeer{base::IpAddress::v4(10, 0, 0, 9), 7946};

app_protocols::Envelope makeIncomingEnvelope(bool rebroadcast) {
    app_protocols::Envelope envelope;
    envelope.id = {1, 2, 3};
    envelope.sender = "peer";
    envelope.contentType = "text/plain";
    envelope.rebroadcast = rebroadcast;
    envelope.bytes = base::toBytes(std::string_view("hello"));
    return envelope;
}

AppOutput receiveMessage(const base::Bytes& bytes, SeenIds& seen) {
    AppOutput out;
    handleUserMessage({kPeer, swim::MessageTransport::Packet, bytes}, seen, out);
    return out;
}

TEST(Incoming, DecodesEnvelope) {
    SeenIds seen;
    const AppOutput out =
        receiveMessage(app_protocols::encode(makeIncomingEnvelope(/*rebroadcast=*/false)), seen);
    ASSERT_EQ(out.events.size(), 1u);
    const auto& message = std::get<AppMessage>(out.events[0]);
    EXPECT_TRUE(message.hasEnvelope);
    EXPECT_EQ(message.from, kPeer);
    EXPECT_EQ(message.id, "010203");
    EXPECT_EQ(message.sender, "peer");
    EXPECT_EQ(message.kind, "text");
    EXPECT_EQ(base::asText(message.bytes), "hello");
    EXPECT_TRUE(out.commands.empty());
}

TEST(Incoming, DropsDuplicateEnvelope) {
    SeenIds seen;
    const base::Bytes bytes = app_protocols::encode(makeIncomingEnvelope(/*rebroadcast=*/true));
    EXPECT_EQ(receiveMessage(bytes, seen).events.size(), 1u);
    const AppOutput again = receiveMessage(bytes, seen);
    EXPECT_TRUE(again.events.empty());
    EXPECT_TRUE(again.commands.empty());
}

TEST(Incoming, RebroadcastsOnFirstReceipt) {
    SeenIds seen;
    const base::Bytes bytes = app_protocols::encode(makeIncomingEnvelope(/*rebroadcast=*/true));
    const AppOutput out = receiveMessage(bytes, seen);
    ASSERT_EQ(out.commands.size(), 1u);
    EXPECT_EQ(std::get<swim::Broadcast>(out.commands[0]).bytes, bytes);
}

TEST(Incoming, DoesNotRebroadcastOversizedMessage) {
    SeenIds seen;
    app_protocols::Envelope large = makeIncomingEnvelope(/*rebroadcast=*/true);
    large.bytes.resize(kMaxRebroadcastBytes);
    EXPECT_TRUE(receiveMessage(app_protocols::encode(large), seen).commands.empty());
}

TEST(Incoming, MessageWithoutIdIsNeverDuplicate) {
    SeenIds seen;
    app_protocols::Envelope nameless = makeIncomingEnvelope(/*rebroadcast=*/true);
    nameless.id.clear();
    for (int i = 0; i < 2; ++i) {
        const AppOutput out = receiveMessage(app_protocols::encode(nameless), seen);
        EXPECT_EQ(out.events.size(), 1u);
        EXPECT_TRUE(out.commands.empty());
    }
}

TEST(Incoming, PassesRawMessagesThrough) {
    SeenIds seen;
    const base::Bytes bytes = base::toBytes(std::string_view("hello"));
    for (int i = 0; i < 2; ++i) {
        const AppOutput out = receiveMessage(bytes, seen);
        ASSERT_EQ(out.events.size(), 1u);
        const auto& message = std::get<AppMessage>(out.events[0]);
        EXPECT_FALSE(message.hasEnvelope);
        EXPECT_EQ(message.bytes, bytes);
        EXPECT_EQ(message.kind, "text");
    }
}

TEST(Incoming, HidesGossipKeys) {
    SeenIds seen;
    SerfQuery query;
    query.name = "_serf_install-key";
    query.payload = base::Bytes(40, 7);
    const AppOutput out = receiveMessage(encode(query), seen);
    const auto& message = std::get<AppMessage>(out.events.at(0));
    EXPECT_TRUE(message.bytes.empty());
    EXPECT_EQ(message.kind, "gossip keys (redacted)");
}

TEST(Incoming, RebroadcastsLargestAllowedBroadcast) {
    // 1400 bytes minus the compound header, the part length and the type byte.
    constexpr std::size_t kMaxBroadcastSize = 1395;
    SeenIds seen;
    app_protocols::Envelope message = makeIncomingEnvelope(/*rebroadcast=*/true);
    message.bytes.resize(1000);
    message.bytes.resize(1000 + kMaxBroadcastSize - app_protocols::encode(message).size());
    const base::Bytes bytes = app_protocols::encode(message);
    ASSERT_EQ(bytes.size(), kMaxBroadcastSize);
    EXPECT_EQ(receiveMessage(bytes, seen).commands.size(), 1u);
}

TEST(Incoming, TruncatesPeerSuppliedFields) {
    SeenIds seen;
    app_protocols::Envelope message = makeIncomingEnvelope(/*rebroadcast=*/false);
    message.id.resize(10'000);
    message.sender.assign(10'000, 's');
    message.contentType.assign(10'000, 't');
    const AppOutput out = receiveMessage(app_protocols::encode(message), seen);
    ASSERT_EQ(out.events.size(), 1u);
    const auto& event = std::get<AppMessage>(out.events[0]);
    EXPECT_EQ(event.id.size(), 2 * kMaxIdBytes);
    EXPECT_LT(event.sender.size(), 300u);
    EXPECT_LT(event.contentType.size(), 300u);
}

}  // namespace
}  // namespace swimscope::app_protocols
