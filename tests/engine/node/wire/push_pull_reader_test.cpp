#include "engine/node/wire/push_pull_reader.h"

#include <gtest/gtest.h>

#include "engine/node/wire/limits.h"
#include "engine/node/wire/stream_codec.h"
#include "tests/support/securities.h"
#include "tests/support/vectors.h"

namespace swimscope::wire {
namespace {

using Nodes = StreamDecoder::NodeParsing;
using Role = StreamDecoder::Role;

constexpr std::size_t kNodes = 400;

base::Bytes bigPushPull() {
    static const base::Bytes kNodeAddress = {10, 0, 0, 1};
    const std::vector<PushNodeState> nodes(
        kNodes, PushNodeState{"node-001", kNodeAddress, 7946, {}, 7, 1, {}});
    return encodePushPull(/*join=*/false, nodes, base::asBytes("some state"));
}

/// Counts the complete nodes in the first `length` bytes of a stream.
std::size_t countCompleteNodes(const base::Bytes& stream, std::size_t length,
                               const Security& security = {}) {
    StreamDecoder decoder(security, Role::Dialer, Nodes::Deferred);
    decoder.feed(base::BytesView(stream).first(length));
    decoder.endOfInput();
    PushPullReader reader(decoder.partialPushPull());
    std::size_t count = 0;
    while (const auto node = reader.next()) {
        EXPECT_EQ(node->name, "node-001");
        EXPECT_EQ(node->incarnation, 7u);
        ++count;
    }
    return count;
}

TEST(PushPullReader, ReadsCompleteMessageWithAllLayers) {
    const Security none;
    const Security key = test::makeSecurity({test::testKey('A')});
    for (const Security* security : {&none, &key}) {
        for (const bool compress : {false, true}) {
            const base::Bytes stream =
                encodeStream(bigPushPull(), *security, compress, NonceGenerator());
            StreamDecoder decoder(*security, Role::Dialer, Nodes::Deferred);
            ASSERT_EQ(decoder.feed(stream), StreamDecoder::Progress::Done) << decoder.faultReason();
            EXPECT_EQ(decoder.wasCompressed(), compress);
            PushPullReader reader(decoder.partialPushPull());
            ASSERT_TRUE(reader.hasHeader());
            EXPECT_EQ(reader.header().nodes, static_cast<std::int64_t>(kNodes));
            std::size_t count = 0;
            for (; reader.next(); ++count) {
            }
            EXPECT_EQ(count, kNodes);
            EXPECT_EQ(reader.unreadNodeCount(), 0u);
            EXPECT_EQ(base::asText(reader.userState()), "some state");
            EXPECT_TRUE(reader.isUserStateComplete());
        }
    }
}

TEST(PushPullReader, InflatesTruncatedDataOnlyIfItsFieldsAreValidAndDeclareLzw) {
    const base::Bytes original = encodeStream(bigPushPull(), Security{}, /*compress=*/true, {});
    const std::size_t expected = countCompleteNodes(original, original.size() - 100);
    ASSERT_GT(expected, 0u);
    const std::string_view bytes = base::asText(original);
    const std::string buffer(bytes.substr(bytes.find("Buf") - 1));
    const struct {
        const char* fields;
        std::size_t nodes;
    } cases[] = {{"0983a4416c676f00a14e920102", expected},  // Algo: 0, N: [1, 2]
                 {"0982a4416c676f01", 0},                   // Algo: 1
                 {"0982a4416c676fa130", 0},                 // Algo: "0"
                 {"098207a14e", 0},                         // 7: "N"
                 {"0982a14edc7fff", 0}};                    // N: an array that does not end
    for (const auto& entry : cases) {
        base::Bytes stream = test::hexBytes(entry.fields);
        stream.insert(stream.end(), buffer.begin(), buffer.end());
        EXPECT_EQ(countCompleteNodes(stream, stream.size() - 100), entry.nodes) << entry.fields;
    }
}

TEST(PushPullReader, ReadsCompleteNodesOfTruncatedMessage) {
    const base::Bytes plain = bigPushPull();
    const base::Bytes compressed = encodeStream(plain, Security{}, /*compress=*/true, {});
    for (const base::Bytes* stream : {&plain, &compressed}) {
        std::size_t before = 0;
        for (std::size_t length = 0; length < stream->size(); length += 97) {
            const std::size_t now = countCompleteNodes(*stream, length);
            EXPECT_GE(now, before);
            before = now;
        }
        EXPECT_GT(before, kNodes / 2);
        EXPECT_EQ(countCompleteNodes(*stream, stream->size()), kNodes);
    }
}

TEST(PushPullReader, ReadsNothingFromTruncatedCiphertext) {
    const Security key = test::makeSecurity({test::testKey('A')});
    const base::Bytes stream =
        encodeStream(bigPushPull(), key, /*compress=*/true, NonceGenerator());
    EXPECT_EQ(countCompleteNodes(stream, stream.size() - 1, key), 0u);
    EXPECT_EQ(countCompleteNodes(stream, stream.size(), key), kNodes);
}

TEST(PushPullReader, ReadsPrefixOfDecompressionBomb) {
    base::Bytes bomb = bigPushPull();
    bomb.resize(kMaxInflated + 1);
    EXPECT_EQ(countCompleteNodes(encodeStream(bomb, Security{}, /*compress=*/true, {}),
                                 encodeStream(bomb, Security{}, /*compress=*/true, {}).size()),
              kNodes);
}

TEST(PushPullReader, StopsAtCorruptionAndDistrustsCount) {
    base::Bytes stream = encoded(PushPullHeader{1 << 20, 0, false});
    stream.push_back(0xc1);
    PushPullReader reader(base::BytesView(stream).subspan(1));
    EXPECT_FALSE(reader.next());
    EXPECT_FALSE(reader.next());
    EXPECT_EQ(reader.unreadNodeCount(), std::size_t{1} << 20);
    EXPECT_TRUE(reader.userState().empty());
    EXPECT_FALSE(reader.isUserStateComplete());
}

TEST(PushPullReader, ReportsTruncatedUserState) {
    base::Bytes stream = encodePushPull(false, {}, base::asBytes("0123456789"));
    stream.pop_back();
    PushPullReader reader(base::BytesView(stream).subspan(1));
    EXPECT_EQ(base::asText(reader.userState()), "012345678");
    EXPECT_FALSE(reader.isUserStateComplete());
}

TEST(PushPullReader, ReadsNothingWithoutHeader) {
    const base::Bytes cut = {0x83, 0xa4};
    EXPECT_FALSE(PushPullReader({}).hasHeader());
    EXPECT_FALSE(PushPullReader(cut).hasHeader());
    EXPECT_EQ(countCompleteNodes(base::Bytes{2, 0x80}, 2), 0u) << "an ack is not a push/pull";
}

}  // namespace
}  // namespace swimscope::wire
