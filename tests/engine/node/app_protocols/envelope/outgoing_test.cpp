#include "engine/node/app_protocols/envelope/outgoing.h"

#include <gtest/gtest.h>

namespace swimscope::app_protocols {
namespace {

const auto kToday = base::WallTime(std::chrono::hours(24 * 20600));

std::size_t envelopeSize(std::size_t payload, bool rebroadcast) {
    base::Random random(1);
    app_protocols::Envelope envelope =
        makeEnvelope(random, "n1", base::Bytes(payload, 'x'), "text/plain", kToday);
    envelope.rebroadcast = rebroadcast;
    return app_protocols::encode(envelope).size();
}

TEST(Outgoing, EnvelopeIdsAreUnique) {
    base::Random random(1);
    const auto first = makeEnvelope(random, "n1", {}, "text/plain", kToday);
    const auto second = makeEnvelope(random, "n1", {}, "text/plain", kToday);
    EXPECT_EQ(first.id.size(), 8u);
    EXPECT_NE(first.id, second.id);
    EXPECT_EQ(first.sender, "n1");
    EXPECT_EQ(first.sentAt, kToday);
}

TEST(Outgoing, LimitIsLargestPayloadThatFits) {
    for (const std::size_t capacity :
         {100u, 180u, 181u, 182u, 1395u, 16'460u, 65'500u, 20u << 20}) {
        for (const bool rebroadcast : {true, false}) {
            const std::size_t payload =
                maxEnvelopePayload(capacity, "n1", "text/plain", rebroadcast);
            EXPECT_LE(envelopeSize(payload, rebroadcast), capacity);
            EXPECT_GT(envelopeSize(payload + 1, rebroadcast), capacity) << capacity;
        }
    }
}

TEST(Outgoing, LimitIsZeroIfEnvelopeDoesNotFit) {
    EXPECT_EQ(maxEnvelopePayload(0, "n1", "text/plain", true), 0u);
    EXPECT_EQ(maxEnvelopePayload(20, "n1", "text/plain", true), 0u);
}

}  // namespace
}  // namespace swimscope::app_protocols
