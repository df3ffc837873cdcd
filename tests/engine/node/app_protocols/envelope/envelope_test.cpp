#include "engine/node/app_protocols/envelope/envelope.h"

#include <gtest/gtest.h>

namespace swimscope::app_protocols {
namespace {

Envelope sampleEnvelope() {
    Envelope envelope;
    envelope.id = {1, 2, 3, 4};
    envelope.sender = "node-a";
    envelope.sentAt = base::WallTime(std::chrono::seconds(1'700'000'000));
    envelope.contentType = "text/plain";
    envelope.rebroadcast = true;
    envelope.bytes = base::toBytes(std::string_view("hello"));
    return envelope;
}

TEST(Envelope, RoundTrips) {
    const auto decoded = decodeEnvelope(encode(sampleEnvelope()));
    ASSERT_TRUE(decoded);
    EXPECT_EQ(decoded->id, sampleEnvelope().id);
    EXPECT_EQ(decoded->sender, "node-a");
    EXPECT_EQ(decoded->sentAt, sampleEnvelope().sentAt);
    EXPECT_EQ(decoded->contentType, "text/plain");
    EXPECT_TRUE(decoded->rebroadcast);
    EXPECT_EQ(decoded->bytes, sampleEnvelope().bytes);
}

TEST(Envelope, PreservesNonUtf8Sender) {
    Envelope envelope = sampleEnvelope();
    envelope.sender = "\xff\xfe";
    const auto decoded = decodeEnvelope(encode(envelope));
    ASSERT_TRUE(decoded);
    EXPECT_EQ(decoded->sender, "\xff\xfe");
}

TEST(Envelope, StartsWithMarker) {
    const base::Bytes bytes = encode(sampleEnvelope());
    EXPECT_TRUE(hasEnvelopeMarker(bytes));
    EXPECT_EQ(base::toHex(base::BytesView(bytes).first(5)), "0d53575343");
}

TEST(Envelope, RejectsUnrelatedMessages) {
    for (const char* text : {"", "hello", "{\"a\":1}", "\x0a\x03sil"}) {
        EXPECT_FALSE(decodeEnvelope(base::asBytes(text))) << text;
    }
}

TEST(Envelope, RejectsTruncatedInput) {
    const base::Bytes bytes = encode(sampleEnvelope());
    int refused = 0;
    for (std::size_t size = 0; size < bytes.size(); ++size) {
        refused += decodeEnvelope(base::BytesView(bytes).first(size)) ? 0 : 1;
    }
    // Truncation at a field boundary leaves a shorter valid message, so not every prefix is
    // rejected.
    EXPECT_GT(refused, 20);
}

TEST(Envelope, ClampsOutOfRangeTimestamp) {
    base::Bytes bytes;
    ASSERT_TRUE(base::fromHex("0d 53575343 21 ffffffffffffff7f", bytes));
    const auto decoded = decodeEnvelope(bytes);
    ASSERT_TRUE(decoded);
    EXPECT_GT(decoded->sentAt.time_since_epoch().count(), 0);
}

}  // namespace
}  // namespace swimscope::app_protocols
