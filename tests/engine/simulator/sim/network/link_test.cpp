#include "engine/simulator/sim/network/link.h"

#include <gtest/gtest.h>

namespace swimscope::sim {
namespace {

using namespace std::chrono_literals;

TEST(Link, PerfectLinkDeliversPacketOnce) {
    Link link;
    link.latency = Latency::constant(2ms);
    base::Random random(1);
    const PacketDelivery delivery = sampleDelivery(link, random);
    EXPECT_FALSE(delivery.lost);
    EXPECT_FALSE(delivery.duplicated);
    EXPECT_EQ(delivery.delay, 2ms);
}

TEST(Link, LossAndDuplicationMatchProbabilities) {
    Link link;
    link.loss = 0.3;
    link.duplicate = 0.1;
    base::Random random(2);
    int lost = 0;
    int twice = 0;
    for (int i = 0; i < 10'000; ++i) {
        const PacketDelivery delivery = sampleDelivery(link, random);
        lost += delivery.lost ? 1 : 0;
        twice += delivery.duplicated ? 1 : 0;
    }
    EXPECT_NEAR(lost, 3000, 150);
    EXPECT_NEAR(twice, 700, 100);
}

TEST(Link, ReorderingDelaysPackets) {
    Link link;
    link.latency = Latency::constant(1ms);
    link.reorder = 1;
    link.reorderBy = 50ms;
    base::Random random(3);
    base::Duration longest{};
    for (int i = 0; i < 200; ++i) {
        longest = std::max(longest, sampleDelivery(link, random).delay);
    }
    EXPECT_GT(longest, 30ms);
    EXPECT_LE(longest, 51ms);
}

TEST(Link, HandlesProbabilitiesZeroAndOne) {
    base::Random random(4);
    EXPECT_FALSE(occursWithProbability(0, random));
    EXPECT_TRUE(occursWithProbability(1, random));
}

}  // namespace
}  // namespace swimscope::sim
