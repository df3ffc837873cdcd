#include <deque>

#include <gtest/gtest.h>

#include "engine/node/wire/packet_codec.h"
#include "engine/node/wire/stream_codec.h"
#include "tests/support/message_equality.h"
#include "tests/support/message_fields.h"
#include "tests/support/packet_recorder.h"
#include "tests/support/securities.h"

/// Tests against traffic captured from real agents (tests/vectors/captures_*.json).
namespace swimscope::wire {
namespace {

using test::hexBytes;
using test::Json;
using Role = StreamDecoder::Role;

/// Returns the listed messages, splitting any compound message into its parts.
std::vector<base::Bytes> innerMessages(const Json& peeled) {
    std::vector<base::Bytes> out;
    const Json list = peeled.is_array() ? peeled : Json::array({peeled});
    for (const Json& item : list) {
        const base::Bytes bytes = hexBytes(item);
        if (bytes.at(0) != static_cast<std::uint8_t>(MessageType::Compound)) {
            out.push_back(bytes);
            continue;
        }
        std::vector<base::BytesView> parts;
        EXPECT_TRUE(splitCompound(base::BytesView(bytes).subspan(1), parts));
        for (const base::BytesView part : parts) {
            out.push_back(base::toBytes(part));
        }
    }
    return out;
}

bool decodes(const base::Bytes& message) {
    const base::BytesView body = base::BytesView(message).subspan(1);
    Scratch scratch;
    switch (static_cast<MessageType>(message[0])) {
        case MessageType::Ping:
            return static_cast<bool>(decodePing(body, scratch));
        case MessageType::IndirectPing:
            return static_cast<bool>(decodeIndirectPing(body, scratch));
        case MessageType::Ack:
            return static_cast<bool>(decodeAck(body, scratch));
        case MessageType::Nack:
            return static_cast<bool>(decodeNack(body, scratch));
        case MessageType::Suspect:
            return static_cast<bool>(decodeSuspect(body, scratch));
        case MessageType::Alive:
            return static_cast<bool>(decodeAlive(body, scratch));
        case MessageType::Dead:
            return static_cast<bool>(decodeDead(body, scratch));
        default:
            return message[0] == static_cast<std::uint8_t>(MessageType::User);
    }
}

void expectPacket(const Json& capture, const Security& security) {
    const auto seen = test::decodePacket(hexBytes(capture.at("hex")), security);
    EXPECT_TRUE(seen.faults.empty());
    EXPECT_EQ(seen.messages, innerMessages(capture.at("peeled_hex")));
    for (const base::Bytes& message : seen.messages) {
        EXPECT_TRUE(decodes(message)) << base::toHex(message);
    }
}

void expectSamePushPull(const base::Bytes& stream, const base::Bytes& peeled,
                        const Security& security) {
    const Security none;
    StreamDecoder whole(security, Role::Acceptor);
    StreamDecoder bare(none, Role::Acceptor);
    ASSERT_EQ(whole.feed(stream), StreamDecoder::Progress::Done) << whole.faultReason();
    ASSERT_EQ(bare.feed(peeled), StreamDecoder::Progress::Done) << bare.faultReason();
    const auto& a = std::get<PushPull>(whole.message());
    const auto& b = std::get<PushPull>(bare.message());
    EXPECT_EQ(a.header, b.header);
    EXPECT_EQ(a.nodes.all(), b.nodes.all());
    EXPECT_TRUE(base::equal(a.userState, b.userState));
    EXPECT_GT(a.nodes.size(), 0u);
}

void expectCaptures(const Json& file, const std::vector<base::Bytes>& keys) {
    const Security security = test::makeSecurity(keys);
    std::size_t packets = 0;
    std::size_t streams = 0;
    for (const Json& capture : file.at("captures")) {
        SCOPED_TRACE(capture.dump());
        if (!capture.contains("hex")) {
            // A capture without raw bytes is a query that the capture tool itself sent. Only its
            // inner message was recorded, so just check that the message decodes.
            for (const base::Bytes& message : innerMessages(capture.at("peeled_hex"))) {
                EXPECT_TRUE(decodes(message));
            }
        } else if (capture.at("transport") == "tcp") {
            const base::Bytes stream = hexBytes(capture.at("hex"));
            const Json peeled = capture.value("peeled_hex", Json(base::toHex(stream)));
            expectSamePushPull(stream, innerMessages(peeled).at(0), security);
            ++streams;
        } else {
            expectPacket(capture, security);
            ++packets;
        }
    }
    EXPECT_GE(packets, 20u);
    EXPECT_EQ(streams, 2u);
}

TEST(Captures, DecodesSerfTraffic) {
    expectCaptures(test::loadVectors("captures_serf.json"), {});
}

TEST(Captures, DecodesEncryptedSerfTraffic) {
    const Json file = test::loadVectors("captures_serf_encrypted.json");
    std::vector<base::Bytes> keys;
    for (const Json& key : file.at("keys_hex")) {
        keys.push_back(hexBytes(key));
    }
    ASSERT_EQ(keys.size(), 2u);
    expectCaptures(file, keys);
}

TEST(Captures, RoundTripsAlertmanagerState) {
    const Json file = test::loadVectors("captures_alertmanager.json");
    std::deque<test::MessageFields> fields;
    std::vector<PushNodeState> nodes;
    for (const Json& node : file.at("nodes")) {
        nodes.push_back(fields.emplace_back(node).pushNodeState());
    }
    ASSERT_EQ(nodes.size(), 3u);
    for (const Json& vector : file.at("vectors")) {
        if (!vector.contains("user_state_hex")) {
            continue;
        }
        const base::Bytes state = hexBytes(vector.at("user_state_hex"));
        const Security security;
        StreamDecoder decoder(security, Role::Dialer);
        ASSERT_EQ(decoder.feed(encodePushPull(/*join=*/false, nodes, state)),
                  StreamDecoder::Progress::Done);
        const auto& pushPull = std::get<PushPull>(decoder.message());
        EXPECT_EQ(pushPull.nodes.all(), nodes);
        EXPECT_TRUE(base::equal(pushPull.userState, state));
    }
}

}  // namespace
}  // namespace swimscope::wire
