#include "engine/node/wire/packet_codec.h"

#include <algorithm>

#include <gtest/gtest.h>

#include "engine/common/base/random.h"
#include "engine/node/wire/lzw.h"
#include "engine/node/wire/stream_codec.h"
#include "tests/support/packet_recorder.h"
#include "tests/support/securities.h"
#include "tests/support/vectors.h"

namespace swimscope::wire {
namespace {

using test::decodePacket;
using test::hexBytes;
using test::Json;
using test::testKey;
using Faults = std::vector<PacketFault>;

constexpr std::uint8_t kUser = 8;

std::vector<base::Bytes> keysFromHex(const std::string& hex) {
    return hex.empty() ? test::BytesList{} : test::BytesList{hexBytes(hex)};
}

base::Bytes makePacket(const std::vector<base::Bytes>& messages, const Security& security,
                       const PacketOptions& options) {
    const std::vector<base::BytesView> views(messages.begin(), messages.end());
    return encodePacket(views, security, options);
}

base::Bytes compressedPacket(const base::Bytes& message) {
    base::Bytes stream;
    lzwCompress(message, stream);
    return encoded(Compress{0, stream});
}

base::Bytes compound(const std::vector<base::Bytes>& parts) {
    const std::vector<base::BytesView> views(parts.begin(), parts.end());
    return makeCompound(views);
}

/// Records the sequence of prefetch announcements and delivered messages.
class PrefetchRecorder : public test::PacketRecorder {
public:
    void prefetchMessages(std::span<const base::BytesView> parts) override {
        steps.push_back("ahead " + std::to_string(parts.size()));
    }
    void onMessage(MessageType type, base::BytesView body) override {
        PacketRecorder::onMessage(type, body);
        steps.push_back("message");
    }

    std::vector<std::string> steps;
};

TEST(PacketCodec, AnnouncesCompoundPartsForPrefetch) {
    const base::Bytes user{kUser, 1};
    PrefetchRecorder seen;
    PacketDecoder decoder;
    decoder.decode(compound({user, compound({user}), user}), Security{}, seen);
    const std::vector<std::string> expected{"ahead 3", "message", "ahead 1", "message",
                                            "ahead 0", "message", "ahead 0"};
    EXPECT_EQ(seen.steps, expected);
    seen.steps.clear();
    decoder.decode(user, Security{}, seen);
    EXPECT_EQ(seen.steps, std::vector<std::string>{"message"});
}

class PacketVectors : public testing::TestWithParam<std::string> {};

TEST_P(PacketVectors, DecodesAndEncodesVectors) {
    for (const Json& vector : test::loadCases(GetParam() + "/packets.json")) {
        if (!vector.contains("peer_pmax")) {
            continue;
        }
        SCOPED_TRACE(vector.dump());
        const base::Bytes packet = hexBytes(vector.at("packet_hex"));
        const base::Bytes inner = hexBytes(vector.at("inner_hex"));
        const Security security =
            test::makeSecurity(keysFromHex(vector.at("key_hex")), vector.at("label"),
                               vector.at("protocol_version").get<std::uint8_t>());
        const auto seen = decodePacket(packet, security);
        EXPECT_TRUE(seen.faults.empty());
        EXPECT_EQ(seen.messages, test::BytesList{inner});

        PacketOptions options;
        options.compress = vector.at("compression");
        options.crc = vector.at("peer_pmax").get<int>() >= 5;
        if (security.encryptionEnabled()) {
            const auto nonceAt = static_cast<long>(security.labelOverhead()) + 1;
            Nonce nonce;
            std::copy_n(packet.begin() + nonceAt, nonce.size(), nonce.begin());
            options.nonces = NonceGenerator::repeatForTest(nonce);
        }
        EXPECT_EQ(makePacket({inner}, security, options), packet);
    }
}

TEST_P(PacketVectors, SendsIncompressiblePacketUncompressed) {
    const Json vectors = test::loadCases(GetParam() + "/packets.json");
    const auto found = std::find_if(vectors.begin(), vectors.end(), [](const Json& vector) {
        return vector.value("note", "").starts_with("compression enabled but no gain");
    });
    ASSERT_NE(found, vectors.end());
    const base::Bytes inner = hexBytes(found->at("inner_hex"));
    EXPECT_EQ(makePacket({inner}, Security{}, {}), hexBytes(found->at("packet_hex")));
}

TEST_P(PacketVectors, PiggybackIsCompoundOfPingAndSuspect) {
    const Json vectors = test::loadCases(GetParam() + "/packets.json");
    const auto found = std::find_if(vectors.begin(), vectors.end(), [](const Json& vector) {
        return vector.value("note", "").starts_with("ping with one queued");
    });
    ASSERT_NE(found, vectors.end());
    const base::Bytes packet = hexBytes(found->at("packet_hex"));
    const auto seen = decodePacket(packet, Security{});
    EXPECT_TRUE(seen.faults.empty());
    ASSERT_EQ(seen.messages.size(), 2u);
    EXPECT_EQ(seen.messages[0][0], 0);
    EXPECT_EQ(seen.messages[1][0], 3);
    PacketOptions plain;
    plain.compress = false;
    EXPECT_EQ(makePacket(seen.messages, Security{}, plain), packet);
}

INSTANTIATE_TEST_SUITE_P(Generations, PacketVectors, testing::ValuesIn(test::vectorVersions()),
                         test::VectorVersionName());

TEST(PacketCodec, CompressesWheneverSmaller) {
    for (std::size_t size = 1; size < 64; ++size) {
        const base::Bytes message(size, kUser);
        EXPECT_EQ(makePacket({message}, Security{}, {}).size(),
                  std::min(size, compressedPacket(message).size()));
    }
}

TEST(PacketCodec, CompressionNeverEnlargesPacket) {
    // Each repeated byte makes the message more compressible. For some lengths, the gain is smaller
    // than the header of the compress message.
    base::Bytes message{kUser};
    for (std::uint8_t byte = 100; byte < 200; ++byte) {
        message.push_back(byte);
    }
    for (int repeats = 0; repeats < 100; ++repeats) {
        message.push_back(0);
        EXPECT_LE(makePacket({message}, Security{}, {}).size(), message.size());
    }
    EXPECT_LT(makePacket({message}, Security{}, {}).size(), message.size());
}

TEST(PacketCodec, RoundTripsAllLayerCombinations) {
    const std::vector<base::Bytes> messages = {base::toBytes("\x08hello hello hello hello hello"),
                                               encoded(Nack{7}), encoded(Suspect{1, "a", "b"})};
    for (int bits = 0; bits < 32; ++bits) {
        SCOPED_TRACE(bits);
        const auto keys = bits & 1 ? test::BytesList{testKey('A')} : test::BytesList{};
        const std::uint8_t version = bits & 16 ? 1 : 2;
        const Security security = test::makeSecurity(keys, bits & 2 ? "cluster" : "", version);
        PacketOptions options;
        options.compress = (bits & 4) != 0;
        options.crc = (bits & 8) != 0;
        const auto seen = decodePacket(makePacket(messages, security, options), security);
        EXPECT_TRUE(seen.faults.empty());
        EXPECT_EQ(seen.messages, messages);
    }
}

TEST(PacketCodec, NoMessagesYieldNoPacket) {
    EXPECT_TRUE(makePacket({}, test::makeSecurity({testKey('A')}, "lab"), {}).empty());
    EXPECT_TRUE(makePacket({{}}, Security{}, {}).empty());
}

TEST(PacketCodec, LimitsPartsForOldReleases) {
    const std::vector<base::Bytes> messages(200, base::Bytes{kUser, 1});
    PacketOptions plain;
    plain.compress = false;
    EXPECT_EQ(makePacket(messages, Security{}, plain)[1], kMaxCompoundPartsSent);
}

TEST(PacketCodec, ChecksLabelFirst) {
    const base::Bytes message = {kUser, 'x'};
    const Security lab = test::makeSecurity({}, "lab");
    const Security none;
    const base::Bytes packet = makePacket({message}, lab, {});
    EXPECT_EQ(decodePacket(packet, none).faults, Faults{PacketFault::BadLabel});
    EXPECT_EQ(decodePacket(message, lab).faults, Faults{PacketFault::BadLabel});
    EXPECT_EQ(decodePacket(hexBytes("f400"), none).faults, Faults{PacketFault::BadLabel});
    EXPECT_EQ(decodePacket(hexBytes("f4036c61"), lab).faults, Faults{PacketFault::BadLabel});
    EXPECT_EQ(decodePacket(hexBytes("f4036c6162"), lab).faults, Faults{PacketFault::Empty});
    EXPECT_EQ(decodePacket({}, none).faults, Faults{PacketFault::Empty});
}

TEST(PacketCodec, AuthenticatesLabelStrippedByProxy) {
    const base::Bytes message = {kUser, 'x'};
    Security proxied = test::makeSecurity({testKey('A')}, "lab");
    const base::Bytes packet = makePacket({message}, proxied, {});
    proxied.skipInboundLabelCheck = true;
    EXPECT_EQ(decodePacket(packet, proxied).faults, Faults{PacketFault::BadLabel});
    const base::BytesView stripped = base::BytesView(packet).subspan(5);
    EXPECT_EQ(decodePacket(stripped, proxied).messages, test::BytesList{message});
}

TEST(PacketCodec, AcceptsPlaintextOnlyWithoutVerifyIncoming) {
    const base::Bytes message = {kUser, 'x'};
    Security security = test::makeSecurity({testKey('A')});
    EXPECT_EQ(decodePacket(message, security).faults, Faults{PacketFault::Undecryptable});
    security.verifyIncoming = false;
    EXPECT_EQ(decodePacket(message, security).messages, test::BytesList{message});
    security.verifyOutgoing = false;
    EXPECT_EQ(makePacket({message}, security, {}), message);
}

TEST(PacketCodec, EncryptsOnlyWithVerifyOutgoing) {
    const base::Bytes message = {kUser, 'x'};
    for (const bool verifyIncoming : {false, true}) {
        for (const bool verifyOutgoing : {false, true}) {
            Security security = test::makeSecurity({testKey('A')});
            security.verifyIncoming = verifyIncoming;
            security.verifyOutgoing = verifyOutgoing;
            EXPECT_EQ(makePacket({message}, security, {}) != message, verifyOutgoing);
        }
    }
}

TEST(PacketCodec, RejectsOnlyTheRemovedKey) {
    const base::Bytes message = {kUser, 'x'};
    for (const char removed : {'B', 'C', 'D'}) {
        Security security =
            test::makeSecurity({testKey('A'), testKey('B'), testKey('C'), testKey('D')});
        ASSERT_TRUE(security.keyring.remove(testKey(removed)));
        for (const char key : {'A', 'B', 'C', 'D'}) {
            const base::Bytes packet =
                makePacket({message}, test::makeSecurity({testKey(key)}), {});
            EXPECT_EQ(decodePacket(packet, security).messages.empty(), key == removed) << key;
        }
    }
}

TEST(PacketCodec, DecryptsWithAnyInstalledKey) {
    const base::Bytes message = {kUser, 'x'};
    const Security rotating = test::makeSecurity({testKey('A'), testKey('B')});
    const Security other = test::makeSecurity({testKey('B')});
    const Security outsider = test::makeSecurity({testKey('C')});
    EXPECT_EQ(decodePacket(makePacket({message}, other, {}), rotating).messages,
              test::BytesList{message});
    EXPECT_EQ(decodePacket(makePacket({message}, outsider, {}), rotating).faults,
              Faults{PacketFault::Undecryptable});
}

TEST(PacketCodec, RejectsNestedChecksum) {
    PacketOptions crc;
    crc.crc = true;
    crc.compress = false;
    const base::Bytes checked = makePacket({{kUser, 'x'}}, Security{}, crc);
    const base::Bytes good = {kUser, 'y'};
    const auto seen = decodePacket(compound({checked, good}), Security{});
    EXPECT_EQ(seen.faults, Faults{PacketFault::UnknownType});
    EXPECT_EQ(seen.messages, test::BytesList{good});
    EXPECT_EQ(decodePacket(hexBytes("0c0000"), Security{}).faults,
              Faults{PacketFault::UnknownType});
}

TEST(PacketCodec, DeliversOnlyPacketMessageTypes) {
    for (int type = 0; type < 256; ++type) {
        const base::Bytes message = {static_cast<std::uint8_t>(type), 0x80};
        const auto seen = decodePacket(compound({message, {kUser}}), Security{});
        const bool expected = type <= 5 || type == 8 || type == 11;
        EXPECT_EQ(seen.messages.size(), expected ? 2u : 1u) << type;
        EXPECT_EQ(seen.faults.size(), expected ? 0u : 1u) << type;
    }
}

TEST(PacketCodec, DropsEmptyPartsIndividually) {
    const auto seen = decodePacket(hexBytes("0702000000020801"), Security{});
    EXPECT_EQ(seen.faults, Faults{PacketFault::Empty});
    EXPECT_EQ(seen.messages, test::BytesList{hexBytes("0801")});
    EXPECT_EQ(decodePacket(compressedPacket({}), Security{}).faults, Faults{PacketFault::Empty});
}

TEST(PacketCodec, TruncatedCompoundDeliversCompleteParts) {
    const base::Bytes packet = compound({{kUser, 1}, {kUser, 2}, {kUser, 3}});
    const auto seen = decodePacket(base::BytesView(packet).first(packet.size() - 1), Security{});
    EXPECT_EQ(seen.messages.size(), 2u);
    EXPECT_EQ(seen.faults, Faults{PacketFault::BadCompound});
    EXPECT_EQ(decodePacket(hexBytes("07030001"), Security{}).faults,
              Faults{PacketFault::BadCompound});
}

TEST(PacketCodec, LimitsNestingDepth) {
    const base::Bytes message = {kUser, 'x'};
    base::Bytes packet = message;
    for (std::size_t depth = 0; depth < kMaxUnwrapDepth; ++depth) {
        packet = depth % 2 == 0 ? compound({packet}) : compressedPacket(packet);
    }
    EXPECT_EQ(decodePacket(packet, Security{}).messages, test::BytesList{message});
    EXPECT_EQ(decodePacket(compound({packet}), Security{}).faults, Faults{PacketFault::TooDeep});
    EXPECT_EQ(decodePacket(compressedPacket(packet), Security{}).faults,
              Faults{PacketFault::TooDeep});
}

/// Records the reason of the last fault.
struct ReasonRecorder : test::PacketRecorder {
    void onPacketFault(PacketFault, const base::LocalizedText& text, base::BytesView) override {
        lastReason = text.text();
    }
    std::string lastReason;
};

TEST(PacketCodec, IdentifiesForeignProtocols) {
    const std::pair<std::string_view, const char*> kForeignProtocols[] = {
        {"GET / HTTP/1.1\r\n", "HTTP"}, {"\x16\x03\x01\x02", "TLS"}, {"SSH-2.0-OpenSSH", "SSH"}};
    for (const auto& [bytes, name] : kForeignProtocols) {
        for (const Security& security : {Security{}, test::makeSecurity({testKey('k')}, "label")}) {
            ReasonRecorder reason;
            PacketDecoder().decode(base::asBytes(bytes), security, reason);
            EXPECT_EQ(reason.lastReason,
                      "received " + std::string(name) + " instead of memberlist traffic");
            StreamDecoder stream(security, StreamDecoder::Role::Acceptor);
            EXPECT_EQ(stream.feed(base::asBytes(bytes)), StreamDecoder::Progress::Failed);
            EXPECT_EQ(stream.faultReason(), reason.lastReason);
        }
    }
}

TEST(PacketCodec, ReportsCorruptCompression) {
    for (const base::Bytes& packet :
         {encoded(Compress{1, hexBytes("00c30404")}), encoded(Compress{0, hexBytes("00c3")}),
          hexBytes("09c4"), hexBytes("0981a44275"), hexBytes("0980")}) {
        EXPECT_EQ(decodePacket(packet, Security{}).faults, Faults{PacketFault::BadCompress})
            << base::toHex(packet);
    }
}

TEST(PacketCodec, RecoversAfterDecompressionBomb) {
    const base::Bytes bomb = compressedPacket(base::Bytes(kMaxInflatedPacket + 1, kUser));
    PacketDecoder decoder;
    test::PacketRecorder recorder;
    decoder.decode(bomb, Security{}, recorder);
    EXPECT_EQ(recorder.faults, Faults{PacketFault::BadCompress});
    EXPECT_TRUE(recorder.messages.empty());
    recorder.faults.clear();
    decoder.decode(hexBytes("0801"), Security{}, recorder);
    EXPECT_EQ(recorder.messages.size(), 1u);
}

TEST(PacketCodec, PartsShareDecompressionLimit) {
    const base::Bytes half = compressedPacket(base::Bytes(kMaxInflatedPacket / 2 + 1, kUser));
    ASSERT_LT(half.size(), 65536u);
    const auto seen = decodePacket(compound({half, half, {kUser, 'x'}}), Security{});
    EXPECT_EQ(seen.faults, Faults{PacketFault::BadCompress});
    // Once the limit is reached, the rest of the packet is skipped.
    EXPECT_EQ(seen.messages.size(), 1u);
}

TEST(PacketCodec, CorruptPartsCountAgainstLimit) {
    base::Bytes stream;
    lzwCompress(base::Bytes(kMaxInflatedPacket / 4 - 1000, kUser), stream);
    stream.pop_back();
    stream.pop_back();
    const base::Bytes damaged = encoded(Compress{0, stream});
    const auto seen = decodePacket(
        compound({damaged, damaged, damaged, damaged, damaged, damaged, {kUser, 'x'}}), Security{});
    // The first four corrupt parts almost use up the decompression limit, and the fifth exceeds it.
    // The remaining parts are skipped, so there are five faults and no message.
    EXPECT_EQ(seen.faults.size(), 5u);
    EXPECT_TRUE(seen.messages.empty());
}

TEST(PacketCodec, LimitsMessagesInNestedCompounds) {
    const base::Bytes full = compound(test::BytesList(kMaxCompoundParts, {kUser, 'x'}));
    const auto seen = decodePacket(compound(test::BytesList(9, full)), Security{});
    EXPECT_EQ(seen.messages.size(), 3 * kMaxCompoundParts);
    EXPECT_EQ(seen.faults, Faults(6, PacketFault::BadCompound));
}

TEST(PacketCodec, LimitsApplyToEachPacketSeparately) {
    constexpr std::size_t kPartSize = 100;
    const base::Bytes packet = compressedPacket(
        compound(test::BytesList(kMaxCompoundParts, base::Bytes(kPartSize, kUser))));
    PacketDecoder decoder;
    for (std::size_t i = 0; i < 2 * kMaxInflatedPacket / (kMaxCompoundParts * kPartSize); ++i) {
        test::PacketRecorder seen;
        decoder.decode(packet, Security{}, seen);
        ASSERT_EQ(seen.messages.size(), kMaxCompoundParts) << "packet " << i;
    }
}

TEST(PacketCodec, SurvivesTruncatedPackets) {
    for (const Json& vector : test::loadCases("head/packets.json")) {
        const base::Bytes packet = hexBytes(vector.at("packet_hex"));
        const Security security =
            test::makeSecurity(keysFromHex(vector.value("key_hex", "")), vector.value("label", ""));
        for (std::size_t length = 0; length < packet.size(); ++length) {
            const base::Bytes cut(packet.begin(), packet.begin() + static_cast<long>(length));
            const auto seen = decodePacket(cut, security);
            EXPECT_LE(seen.messages.size(), 1u);
            if (security.encryptionEnabled()) {
                EXPECT_TRUE(seen.messages.empty());
            }
        }
    }
}

TEST(PacketCodec, SurvivesMutatedPackets) {
    constexpr std::uint64_t kSeed = 31337;
    base::Random random(kSeed);
    std::vector<base::Bytes> packets;
    for (const Json& vector : test::loadCases("head/packets.json")) {
        packets.push_back(hexBytes(vector.at("packet_hex")));
    }
    PacketDecoder decoder;
    const Security security;
    for (int round = 0; round < 20000; ++round) {
        SCOPED_TRACE("seed " + std::to_string(kSeed) + " round " + std::to_string(round));
        base::Bytes packet = packets[random.nextBelow(packets.size())];
        for (std::uint64_t flips = random.nextBelow(4) + 1; flips > 0; --flips) {
            packet[random.nextBelow(packet.size())] = static_cast<std::uint8_t>(random.next());
        }
        test::PacketRecorder recorder;
        decoder.decode(packet, security, recorder);
        ASSERT_FALSE(recorder.messages.empty() && recorder.faults.empty());
    }
}

TEST(PacketCodec, FaultsHaveNames) {
    EXPECT_STREQ(packetFaultName(PacketFault::Empty), "empty");
    EXPECT_STREQ(packetFaultName(PacketFault::Undecodable), "undecodable");
}

}  // namespace
}  // namespace swimscope::wire
