#include "engine/monitor/poller/gossip/gossip_deduplicator.h"

#include <gtest/gtest.h>

#include "engine/monitor/poller/limits.h"

namespace swimscope::poller {
namespace {

GossipReceived suspicion(std::uint32_t incarnation, std::uint8_t sender) {
    GossipReceived gossip;
    gossip.kind = GossipKind::Suspect;
    gossip.node = "c";
    gossip.from = "a";
    gossip.incarnation = incarnation;
    gossip.senderAddress = {base::IpAddress::v4(10, 0, 0, sender), 7946};
    return gossip;
}

TEST(GossipDeduplicator, CountsDistinctSenders) {
    GossipDeduplicator deduplicator;
    GossipReceived first = suspicion(1, 1);
    deduplicator.record(first);
    EXPECT_TRUE(first.isFirst);
    EXPECT_EQ(first.senderCount, 1u);
    GossipReceived again = suspicion(1, 1);
    deduplicator.record(again);
    EXPECT_FALSE(again.isFirst);
    EXPECT_EQ(again.senderCount, 1u);
    GossipReceived other = suspicion(1, 2);
    deduplicator.record(other);
    EXPECT_EQ(other.senderCount, 2u);
    GossipReceived newer = suspicion(2, 2);
    deduplicator.record(newer);
    EXPECT_TRUE(newer.isFirst) << "a new incarnation is a new message";
}

TEST(GossipDeduplicator, HashSeparatesFields) {
    GossipDeduplicator deduplicator;
    GossipReceived first = suspicion(1, 1);
    GossipReceived second = suspicion(1, 1);
    first.node = "ab";
    first.from = "c";
    second.node = "a";
    second.from = "bc";
    deduplicator.record(first);
    deduplicator.record(second);
    EXPECT_TRUE(second.isFirst);
}

TEST(GossipDeduplicator, EvictsOldestMessage) {
    GossipDeduplicator deduplicator;
    for (std::uint32_t i = 0; i <= kMaxGossip; ++i) {
        GossipReceived gossip = suspicion(i, 1);
        deduplicator.record(gossip);
    }
    EXPECT_EQ(deduplicator.size(), kMaxGossip);
    GossipReceived oldest = suspicion(0, 1);
    deduplicator.record(oldest);
    EXPECT_TRUE(oldest.isFirst);
    GossipReceived newest = suspicion(kMaxGossip, 1);
    deduplicator.record(newest);
    EXPECT_FALSE(newest.isFirst);
}

}  // namespace
}  // namespace swimscope::poller
