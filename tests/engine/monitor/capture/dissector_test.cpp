#include "engine/monitor/capture/dissector.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "engine/common/base/redactor.h"
#include "engine/monitor/capture/limits.h"
#include "engine/monitor/capture/packet_description.h"
#include "engine/node/app_protocols/serf/serf_codec.h"
#include "engine/node/wire/packet_codec.h"
#include "engine/node/wire/stream_codec.h"

namespace swimscope::capture {
namespace {

using testing::HasSubstr;
using testing::StartsWith;

wire::Security makeSecurity(std::string_view key = "0123456789abcdef") {
    const std::vector<base::Bytes> keys{base::toBytes(key)};
    return {*wire::Keyring::create(keys, keys.front()), "lab"};
}

base::Bytes makeUserMessage(base::BytesView payload) {
    base::Bytes message = base::toBytes(payload);
    message.insert(message.begin(), static_cast<std::uint8_t>(wire::MessageType::User));
    return message;
}

/// Returns a labeled, encrypted and compressed packet with a ping, a suspicion and `payload`.
base::Bytes makePacket(base::BytesView payload) {
    const std::string name(100, 'a');
    const base::Bytes ping = wire::encoded(wire::Ping{812, name, {}, 0, {}});
    const base::Bytes suspect = wire::encoded(wire::Suspect{3, "db-1", name});
    const base::Bytes user = makeUserMessage(payload);
    const std::vector<base::BytesView> messages{ping, suspect, user};
    return wire::encodePacket(messages, makeSecurity(), {.compress = true, .crc = true});
}

Packet dissect(base::BytesView bytes, const wire::Security& security = makeSecurity()) {
    return {.parts = dissectDatagram(bytes, security)};
}

/// Returns text such as "UDP(Label Encryption(ping))" for the parts, with "!" after a withheld one.
std::string outline(const Field& field) {
    std::string inner;
    for (const Field& child : field.children) {
        if (child.bytes) {
            inner += (inner.empty() ? "" : " ") + outline(child);
        }
    }
    return field.name.english() + (field.isWithheld ? "!" : "") +
           (inner.empty() ? "" : "(" + inner + ")");
}

TEST(Dissector, ShowsEveryLayerOfAPacket) {
    const Packet packet = dissect(makePacket(base::asBytes(R"({"key":"color","v":"red"})")));
    EXPECT_EQ(summarize(packet).text.english(), "ping 812 + suspect db-1 + user (25 B)");
    EXPECT_EQ(summarize(packet, /*previewsPayloads=*/true).text.english(),
              R"(ping 812 + suspect db-1 + user (25 B): {"key":"color","v":"red"})");
    EXPECT_EQ(outline(describe(packet)),
              "UDP(Label Encryption(Checksum(Compression(Compound(ping suspect user(Payload))))))");
}

TEST(Dissector, ShowsTheValueOfAnEmptyContainer) {
    const Field root = describe(dissect(makePacket(base::asBytes("{   }"))));
    const Field* payload = &root;
    while (!payload->children.empty()) {
        payload = &payload->children.back();
    }
    EXPECT_EQ(payload->value.english(), "{} · JSON");
}

/// Returns the bytes in the range of the first field with this name.
std::string readFieldBytes(const Field& field, std::string_view name, base::BytesView bytes = {}) {
    if (field.range && field.name.english() == name) {
        return std::string(base::asText(bytes).substr(field.range->offset, field.range->size));
    }
    for (const Field& child : field.children) {
        std::string found =
            readFieldBytes(child, name, field.bytes ? base::BytesView(*field.bytes) : bytes);
        if (!found.empty()) {
            return found;
        }
    }
    return {};
}

TEST(Dissector, LocatesTheBytesOfAField) {
    const Field withJson =
        describe(dissect(makePacket(base::asBytes(R"({"a":"\",}","b":[{"c":1},27]})"))));
    EXPECT_EQ(readFieldBytes(withJson, "SeqNo"), "\xa5SeqNo\xcd\x03\x2c");
    EXPECT_EQ(readFieldBytes(withJson, "c"), R"("c":1)");
    EXPECT_EQ(readFieldBytes(withJson, "1"), "27");
    const Field withMsgpack = describe(
        dissect(makePacket(app_protocols::encode(app_protocols::SerfJoin{7, "web"}))), "serf");
    EXPECT_EQ(readFieldBytes(withMsgpack, "LTime"), "\xa5LTime\x07");
}

TEST(Dissector, ClassifiesAPacketByItsMostSignificantMessage) {
    EXPECT_EQ(classify(dissect(makePacket(base::asBytes("hello")))), PacketKind::Suspect);
    EXPECT_EQ(classify(dissect(makePacket(base::asBytes("hello")), {})), PacketKind::Error);
    EXPECT_EQ(classify(dissect(wire::encoded(wire::Dead{1, "a", "b"}), {})), PacketKind::Dead);
    EXPECT_EQ(classify(dissect(wire::encoded(wire::Dead{1, "a", "a"}), {})), PacketKind::Leave);
}

TEST(Dissector, NamesTheLayerThatFailed) {
    base::Bytes bytes = makePacket(base::asBytes("hello"));
    // The version byte of the encryption is also the type of an indirect ping, and a few random
    // nonces are valid as its body. No msgpack value starts with 0xc1.
    const std::size_t nonceOffset = wire::encodeLabelHeader(makeSecurity()).size() + 1;
    bytes.at(nonceOffset) = 0xc1;
    const auto describeFailure = [](const Packet& packet) {
        return summarize(packet).text.english();
    };
    EXPECT_THAT(describeFailure(dissect(bytes, {})), StartsWith("rejected (Label: "));
    wire::Security otherKey = makeSecurity("fedcba9876543210");
    for (const bool verifies : {true, false}) {
        otherKey.verifyIncoming = verifies;
        EXPECT_THAT(describeFailure(dissect(bytes, otherKey)),
                    StartsWith("rejected (Encryption: "));
    }
    EXPECT_THAT(describeFailure(dissect(base::Bytes{12, 0, 0, 0, 0, 8, 1}, {})),
                StartsWith("rejected (Checksum: "));
    EXPECT_THAT(describeFailure(dissect(base::Bytes{9, 0xc1}, {})),
                StartsWith("rejected (Compression: "));
    EXPECT_THAT(describeFailure(dissect(base::Bytes{7, 2, 0, 2, 0, 9, 8, 'x'}, {})),
                StartsWith("user (1 B) + rejected (Compound: "));
    EXPECT_THAT(describeFailure(dissect(base::Bytes{0, 0xc1}, {})),
                StartsWith("rejected (Message: "));
}

TEST(Dissector, WithholdsKeysAndEveryEnclosingLayer) {
    base::registerKeys(makeSecurity().keyring.keys());
    app_protocols::SerfQuery query;
    query.name = "_serf_install-key";
    query.payload = base::toBytes("a new secret key");
    const base::Bytes configuredKey =
        base::toBytes("key=" + base::toBase64(base::asBytes("0123456789abcdef")));
    for (const base::Bytes& payload : {app_protocols::encode(query), configuredKey}) {
        const Packet packet = dissect(makePacket(payload));
        EXPECT_EQ(
            outline(describe(packet)),
            "UDP!(Label Encryption!(Checksum!(Compression!(Compound!(ping suspect user!)))))");
        for (const Part& part : packet.parts) {
            EXPECT_EQ(part.bytes.empty(), part.isWithheld);
        }
        const base::Bytes stream =
            wire::encodeStream(wire::encodeUserStream(payload), makeSecurity(), true, {});
        base::Bytes request = wire::encodeLabelHeader(makeSecurity());
        request.insert(request.end(), stream.begin(), stream.end());
        EXPECT_EQ(outline(describe(
                      {.isTcp = true,
                       .parts = dissectStream(request, StreamSide::Dialer, makeSecurity())})),
                  "TCP!(Label Encryption!(Compression!(user!)))");
    }
}

TEST(Dissector, WithholdsADecryptedPartThatIsRejected) {
    const base::Bytes truncated{7, 1, 0, 99, 8, 'k', 'e', 'y'};
    const std::vector<base::BytesView> messages{truncated};
    EXPECT_EQ(outline(describe(dissect(wire::encodePacket(messages, makeSecurity(), {})))),
              "UDP!(Label Encryption!(Compound!(Compound!)))");
}

TEST(Dissector, ReadsAPushPullAndATruncatedOne) {
    const base::Bytes address{10, 0, 0, 1};
    const std::vector<wire::PushNodeState> nodes{
        {"db-1", address, 7946, base::asBytes("role=db"), 1, 0, {}}};
    const base::Bytes bytes = wire::encodePushPull(true, nodes, base::asBytes("[1]"));
    const Packet packet{.isTcp = true, .parts = dissectStream(bytes, StreamSide::Acceptor, {})};
    EXPECT_EQ(summarize(packet).text.english(), "push/pull (join, 1 node)");
    EXPECT_EQ(outline(describe(packet)), "TCP(push/pull(UserState))");
    const Packet cut{
        .isTcp = true,
        .parts = dissectStream(base::BytesView(bytes).first(50), StreamSide::Acceptor, {})};
    EXPECT_THAT(summarize(cut).text.english(), HasSubstr("closed before the message was complete"));
}

std::size_t countFields(const Field& field) {
    std::size_t count = 1;
    for (const Field& child : field.children) {
        count += countFields(child);
    }
    return count;
}

TEST(Dissector, MessagesShareTheLimitsOfTheTree) {
    base::Bytes array{0xdc, 0x3e, 0x80};
    array.resize(array.size() + 16'000);
    const base::Bytes user = makeUserMessage(array);
    const std::vector<base::BytesView> messages(12, user);
    const Field tree = describe(dissect(wire::encodePacket(messages, {}, {.compress = true}), {}));
    EXPECT_LT(countFields(tree), 9 * kMaxListedItems);
    const std::vector<Field>& parts = tree.children.at(0).children.at(0).children;
    EXPECT_EQ(parts.at(0).children.at(0).value.english(), "msgpack");
    EXPECT_TRUE(parts.at(5).children.at(0).children.empty());
    EXPECT_EQ(parts.at(5).children.at(0).bytes, array);
}

TEST(Dissector, PingAndAckHaveTheSameProbeId) {
    Packet ping = dissect(wire::encoded(wire::Ping{7, "n1", {}, 0, {}}), {});
    Packet ack = dissect(wire::encoded(wire::Ack{7, {}}), {});
    ping.from = ack.from = *base::Endpoint::parse("10.0.0.1:7946");
    EXPECT_NE(summarize(ping).probe, summarize(ack).probe) << "both were received";
    std::swap(ping.from, ping.to);
    EXPECT_EQ(summarize(ping).probe, summarize(ack).probe);
}

}  // namespace
}  // namespace swimscope::capture
