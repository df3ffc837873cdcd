#include <functional>

#include <gtest/gtest.h>

#include "engine/common/base/random.h"
#include "engine/node/wire/message_codec.h"
#include "tests/support/message_equality.h"
#include "tests/support/message_fields.h"

namespace swimscope::wire {
namespace {

/// Decodes a node state, which normally occurs only inside a push/pull, as a standalone message.
base::Result<PushNodeState> decodeNodeState(base::BytesView body, Scratch& scratch) {
    return takePushNodeState(body, scratch);
}

using test::hexBytes;
using test::Json;
using test::MessageFields;

template <typename T>
using Decoder = base::Result<T> (*)(base::BytesView, Scratch&);

template <typename T>
void expectDecoded(Decoder<T> decode, base::BytesView body, const T& expected) {
    Scratch scratch;
    const auto decoded = decode(body, scratch);
    ASSERT_TRUE(decoded) << decoded.error();
    EXPECT_EQ(*decoded, expected);
}

void expectFields(const std::string& type, base::BytesView body, const Json& fields) {
    const MessageFields expected(fields);
    if (type == "ping") {
        expectDecoded(decodePing, body, expected.ping());
    } else if (type == "indirectPing") {
        expectDecoded(decodeIndirectPing, body, expected.indirectPing());
    } else if (type == "ackResp") {
        expectDecoded(decodeAck, body, expected.ack());
    } else if (type == "nackResp") {
        expectDecoded(decodeNack, body, expected.nack());
    } else if (type == "suspect") {
        expectDecoded(decodeSuspect, body, expected.suspect());
    } else if (type == "dead") {
        expectDecoded(decodeDead, body, expected.dead());
    } else if (type == "alive") {
        expectDecoded(decodeAlive, body, expected.alive());
    } else if (type == "errResp") {
        expectDecoded(decodeErr, body, expected.err());
    } else if (type == "compress") {
        expectDecoded(decodeCompress, body, expected.compress());
    } else if (type == "pushNodeState") {
        expectDecoded(decodeNodeState, body, expected.pushNodeState());
    } else if (type == "pushPullHeader") {
        expectDecoded(decodePushPullHeader, body, expected.pushPullHeader());
    } else if (type == "userMsgHeader") {
        expectDecoded(decodeUserMsgHeader, body, expected.userMsgHeader());
    } else {
        ADD_FAILURE() << "no such type " << type;
    }
}

/// Returns all decoders as functions that return true on success.
const std::vector<std::function<bool(base::BytesView, Scratch&)>>& allDecoders() {
    static const std::vector<std::function<bool(base::BytesView, Scratch&)>> kAll = {
        [](base::BytesView b, Scratch& s) { return static_cast<bool>(decodePing(b, s)); },
        [](base::BytesView b, Scratch& s) { return static_cast<bool>(decodeIndirectPing(b, s)); },
        [](base::BytesView b, Scratch& s) { return static_cast<bool>(decodeAck(b, s)); },
        [](base::BytesView b, Scratch& s) { return static_cast<bool>(decodeNack(b, s)); },
        [](base::BytesView b, Scratch& s) { return static_cast<bool>(decodeErr(b, s)); },
        [](base::BytesView b, Scratch& s) { return static_cast<bool>(decodeSuspect(b, s)); },
        [](base::BytesView b, Scratch& s) { return static_cast<bool>(decodeDead(b, s)); },
        [](base::BytesView b, Scratch& s) { return static_cast<bool>(decodeAlive(b, s)); },
        [](base::BytesView b, Scratch& s) { return static_cast<bool>(decodePushPullHeader(b, s)); },
        [](base::BytesView b, Scratch& s) { return static_cast<bool>(decodeNodeState(b, s)); },
        [](base::BytesView b, Scratch& s) { return static_cast<bool>(decodeUserMsgHeader(b, s)); },
        [](base::BytesView b, Scratch& s) { return static_cast<bool>(decodeCompress(b, s)); }};
    return kAll;
}

class MessageDecodeVectors : public testing::TestWithParam<std::string> {};

TEST_P(MessageDecodeVectors, DecodesVectors) {
    for (const Json& vector : test::loadCases(GetParam() + "/messages.json")) {
        if (!vector.contains("hex")) {
            // The vector is too long to be stored as hex. The encoder test checks its hash instead.
            continue;
        }
        SCOPED_TRACE(vector.at("name").get<std::string>());
        const base::Bytes bytes = hexBytes(vector.at("hex"));
        const std::size_t typeBytes = vector.contains("type_byte") ? 1 : 0;
        expectFields(vector.at("type"), base::BytesView(bytes).subspan(typeBytes),
                     vector.at("fields"));
    }
}

TEST_P(MessageDecodeVectors, ToleranceMatchesNewerMemberlist) {
    const bool newer = GetParam() == "head";
    const std::string file = GetParam() + "/decode_tolerance.json";
    for (const Json& vector : test::loadCases(file)) {
        const auto name = vector.at("name").get<std::string>();
        SCOPED_TRACE(name);
        const base::Bytes body = hexBytes(vector.at("hex"));
        const bool isPing = name.starts_with("ping-");
        const bool isIndirect = name.starts_with("nack-");
        Scratch scratch;
        const bool accepted = isPing       ? static_cast<bool>(decodePing(body, scratch))
                              : isIndirect ? static_cast<bool>(decodeIndirectPing(body, scratch))
                                           : static_cast<bool>(decodeAck(body, scratch));
        // The decoder must match the recorded result, with one exception. It accepts strings and
        // keys encoded as msgpack binary, which older memberlist versions reject.
        const bool differs =
            !newer && name.find("bin8") != std::string::npos && name != "ack-bin8-payload";
        EXPECT_EQ(accepted, differs || vector.at("ok").get<bool>());
        if (vector.contains("decoded")) {
            expectFields(isPing       ? "ping"
                         : isIndirect ? "indirectPing"
                                      : "ackResp",
                         body, vector.at("decoded"));
        }
    }
}

TEST_P(MessageDecodeVectors, RejectsTruncatedMessages) {
    for (const Json& vector : test::loadCases(GetParam() + "/messages.json")) {
        if (!vector.contains("hex") || vector.at("type") == "pushNodeState") {
            continue;
        }
        SCOPED_TRACE(vector.at("name").get<std::string>());
        const base::Bytes bytes = hexBytes(vector.at("hex"));
        for (std::size_t length = 1; length < bytes.size(); ++length) {
            // Copy to an exact-size buffer so that the sanitizer detects overreads.
            const base::Bytes cut(bytes.begin() + 1, bytes.begin() + static_cast<long>(length));
            Scratch scratch;
            for (const auto& accepts : allDecoders()) {
                EXPECT_FALSE(accepts(cut, scratch)) << length;
            }
        }
    }
}

INSTANTIATE_TEST_SUITE_P(Generations, MessageDecodeVectors,
                         testing::ValuesIn(test::vectorVersions()), test::VectorVersionName());

bool isRejectedByAll(const base::Bytes& body) {
    Scratch scratch;
    for (const auto& accepts : allDecoders()) {
        if (accepts(body, scratch)) {
            return false;
        }
    }
    return scratch.empty();
}

TEST(MessageDecode, RejectsOversizedCountsWithoutAllocating) {
    EXPECT_TRUE(isRejectedByAll(hexBytes("dfffffffff")));
    EXPECT_TRUE(isRejectedByAll(hexBytes("deffff")));
    EXPECT_TRUE(isRejectedByAll(hexBytes("81dbffffffff61")));
    EXPECT_TRUE(isRejectedByAll(hexBytes("81a161ddffffffff00")));
    EXPECT_TRUE(isRejectedByAll(hexBytes("ddffffffff")));
}

TEST(MessageDecode, RejectsDeepNestingInUnknownKey) {
    base::Bytes body = hexBytes("81a178");
    body.insert(body.end(), 60000, 0x91);
    EXPECT_TRUE(isRejectedByAll(body));
}

TEST(MessageDecode, DecodesArrayFormInFieldOrder) {
    Scratch scratch;
    const base::Bytes body = hexBytes("9305a161a162");
    const auto suspect = decodeSuspect(body, scratch);
    ASSERT_TRUE(suspect);
    EXPECT_EQ(*suspect, (Suspect{5, "a", "b"}));
    const auto more = decodeNack(hexBytes("9307a16191c0"), scratch);
    ASSERT_TRUE(more);
    EXPECT_EQ(more->seqNo, 7u);
}

TEST(MessageDecode, TakeConsumesOneValue) {
    base::Bytes bytes;
    const base::Bytes addr = {127, 0, 0, 1};
    const PushNodeState first{"a", addr, 1, {}, 2, 3, {}};
    const PushNodeState second{"b", addr, 4, {}, 5, 9, {}};
    encode(first, bytes);
    encode(second, bytes);
    base::BytesView rest = bytes;
    Scratch scratch;
    EXPECT_EQ(*takePushNodeState(rest, scratch), first);
    EXPECT_EQ(*takePushNodeState(rest, scratch), second);
    EXPECT_TRUE(rest.empty());
    EXPECT_FALSE(takePushNodeState(rest, scratch));
}

TEST(MessageDecode, SurvivesMutatedMessages) {
    constexpr std::uint64_t kSeed = 4711;
    base::Random random(kSeed);
    std::vector<base::Bytes> bodies;
    for (const Json& vector : test::loadCases("head/messages.json")) {
        if (vector.contains("hex")) {
            const base::Bytes bytes = hexBytes(vector.at("hex"));
            bodies.emplace_back(bytes.begin() + 1, bytes.end());
        }
    }
    for (int round = 0; round < 20000; ++round) {
        SCOPED_TRACE("seed " + std::to_string(kSeed) + " round " + std::to_string(round));
        base::Bytes body = bodies[random.nextBelow(bodies.size())];
        for (std::uint64_t flips = random.nextBelow(4) + 1; flips > 0; --flips) {
            body[random.nextBelow(body.size())] = static_cast<std::uint8_t>(random.next());
        }
        Scratch scratch;
        allDecoders()[random.nextBelow(allDecoders().size())](body, scratch);
        std::size_t stored = 0;
        for (const base::Bytes& bytes : scratch) {
            stored += bytes.size();
        }
        ASSERT_LE(stored, body.size());
    }
}

}  // namespace
}  // namespace swimscope::wire
