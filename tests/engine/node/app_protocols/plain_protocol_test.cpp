#include "engine/node/app_protocols/plain_protocol.h"

#include <gtest/gtest.h>

#include "engine/node/app_protocols/limits.h"

namespace swimscope::app_protocols {
namespace {

const auto kWall = base::WallTime(std::chrono::seconds(1'700'000'000));

AppOptions plainOptions(const std::string& name, std::uint64_t seed = 1) {
    AppOptions options;
    options.nodeName = name;
    options.seed = seed;
    return options;
}

AppOutput deliverToPlain(PlainProtocol& plain, const base::Bytes& bytes) {
    AppOutput out;
    plain.handleEvent(
        {}, swim::Event(swim::MessageReceived{{}, swim::MessageTransport::Packet, bytes}), out);
    return out;
}

base::Bytes plainBytes(std::string_view text) {
    return base::toBytes(text);
}

TEST(PlainProtocol, MessageIncludesSender) {
    PlainProtocol a(plainOptions("a", 1));
    PlainProtocol b(plainOptions("b", 2));
    const auto bytes = a.wrapMessage(plainBytes("hi"), "text/plain", kWall);
    ASSERT_TRUE(bytes);
    const AppOutput out = deliverToPlain(b, *bytes);
    const auto& message = std::get<AppMessage>(out.events.at(0));
    EXPECT_TRUE(message.hasEnvelope);
    EXPECT_EQ(message.sender, "a");
    EXPECT_EQ(message.sentAt, kWall);
    EXPECT_EQ(message.bytes, plainBytes("hi"));
    EXPECT_TRUE(out.commands.empty());
}

TEST(PlainProtocol, MessageIdsAreUnique) {
    PlainProtocol a(plainOptions("a"));
    PlainProtocol b(plainOptions("b"));
    EXPECT_EQ(
        deliverToPlain(b, *a.wrapMessage(plainBytes("hi"), "text/plain", kWall)).events.size(), 1u);
    EXPECT_EQ(
        deliverToPlain(b, *a.wrapMessage(plainBytes("hi"), "text/plain", kWall)).events.size(), 1u);
}

TEST(PlainProtocol, BroadcastIsRelayedAndIgnoredBySender) {
    PlainProtocol a(plainOptions("a", 1));
    PlainProtocol b(plainOptions("b", 2));
    const auto broadcast = a.wrapBroadcast(plainBytes("hi"), "text/plain", kWall);
    EXPECT_EQ(broadcast->relayedBy, swim::Broadcast::RelayedBy::Swimscope);
    const AppOutput atB = deliverToPlain(b, broadcast->bytes);
    EXPECT_EQ(atB.events.size(), 1u);
    EXPECT_EQ(atB.commands.size(), 1u);
    const AppOutput atA = deliverToPlain(a, broadcast->bytes);
    EXPECT_TRUE(atA.events.empty());
    EXPECT_TRUE(atA.commands.empty());
}

TEST(PlainProtocol, EncodesTagsInMetadata) {
    AppOptions options = plainOptions("a");
    options.tags = {{"dc", "lab"}, {"role", "web"}};
    PlainProtocol plain(std::move(options));
    EXPECT_EQ(base::asText(plain.nodeMeta(512)), "dc=lab role=web");
    EXPECT_TRUE(plain.setTags({{"x", "1"}}));
    EXPECT_EQ(base::asText(plain.nodeMeta(512)), "x=1");
    EXPECT_EQ(plain.tags(), (Tags{{"x", "1"}}));
}

TEST(PlainProtocol, InvalidTagsLeaveMetadataUnchanged) {
    PlainProtocol plain(plainOptions("a"));
    ASSERT_TRUE(plain.setTags({{"x", "1"}}));
    EXPECT_FALSE(plain.setTags({{"x", std::string(kMaxMetaBytes, 'y')}}));
    EXPECT_FALSE(plain.setTags({{"a b", "1"}}));
    EXPECT_EQ(base::asText(plain.nodeMeta(512)), "x=1");
}

TEST(PlainProtocol, AcceptsRawMetadata) {
    PlainProtocol plain(plainOptions("a"));
    EXPECT_TRUE(plain.setMeta(base::Bytes{0, 1, 2}));
    EXPECT_EQ(plain.nodeMeta(512), (base::Bytes{0, 1, 2}));
    EXPECT_TRUE(plain.tags().empty());
    EXPECT_TRUE(plain.setMeta(plainBytes("a=1")));
    EXPECT_EQ(plain.tags(), (Tags{{"a", "1"}}));
    EXPECT_FALSE(plain.setMeta(base::Bytes(kMaxMetaBytes + 1, 0)));
}

TEST(PlainProtocol, UsesNoOptionalDelegateFeatures) {
    PlainProtocol plain(plainOptions("a"));
    EXPECT_EQ(plain.delegateVersion(), 0);
    EXPECT_TRUE(plain.localState(/*join=*/true).empty());
    EXPECT_FALSE(plain.ackPayload());
    EXPECT_FALSE(plain.hasBroadcasts());
    EXPECT_FALSE(plain.wrapEvent("deploy", {}, false));
    EXPECT_TRUE(plain.beginLeave({}, /*log=*/false));
    EXPECT_TRUE(plain.isReadyToLeave());
    EXPECT_FALSE(plain.deadline());
}

TEST(PlainProtocol, TagsDoNotOverwriteRawMetadata) {
    AppOptions options;
    options.meta = base::toBytes("free text");
    const auto plain = makePlainProtocol(options);
    EXPECT_FALSE(plain->setTags({{"a", "1"}}));
    EXPECT_EQ(base::asText(plain->nodeMeta(512)), "free text");
    ASSERT_TRUE(plain->setMeta({}));
    EXPECT_TRUE(plain->setTags({{"a", "1"}}));
    EXPECT_TRUE(plain->setTags({{"b", "2"}})) << "tags can replace existing tags";
}

TEST(PlainProtocol, PayloadLimitsAccountForEnvelope) {
    AppOptions options;
    options.nodeName = "n1";
    const auto plain = makePlainProtocol(options);
    const auto now = base::WallTime(std::chrono::hours(24 * 20600));
    const swim::PayloadLimits messages{1394, 65'500, 1395, 20u << 20};
    const swim::PayloadLimits capacity = plain->payloadLimit(messages, "text/plain");
    EXPECT_EQ(plain->wrapMessage(base::Bytes(capacity.bestEffort, 'x'), "text/plain", now)->size(),
              1394u);
    EXPECT_EQ(plain->wrapMessage(base::Bytes(capacity.datagram, 'x'), "text/plain", now)->size(),
              65'500u);
    EXPECT_EQ(
        plain->wrapBroadcast(base::Bytes(capacity.broadcast, 'x'), "text/plain", now)->bytes.size(),
        1395u);
    EXPECT_EQ(plain->wrapMessage(base::Bytes(capacity.reliable, 'x'), "text/plain", now)->size(),
              20u << 20);
}

}  // namespace
}  // namespace swimscope::app_protocols
