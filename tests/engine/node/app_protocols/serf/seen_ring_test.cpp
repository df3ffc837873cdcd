#include "engine/node/app_protocols/serf/seen_ring.h"

#include <gtest/gtest.h>

namespace swimscope::app_protocols {
namespace {

TEST(SeenRing, DetectsDuplicatesPerLamportTime) {
    SeenRing ring;
    EXPECT_TRUE(ring.insert(/*ltime=*/5, /*now=*/6, {1}));
    EXPECT_FALSE(ring.insert(5, 6, {1}));
    EXPECT_TRUE(ring.insert(5, 6, {2}));
    EXPECT_TRUE(ring.insert(6, 7, {1}));
}

TEST(SeenRing, DropsMessagesOlderThanRing) {
    SeenRing ring;
    EXPECT_FALSE(ring.insert(/*ltime=*/10, /*now=*/10 + kSeenSlots + 1, {1}));
    EXPECT_TRUE(ring.insert(/*ltime=*/11, /*now=*/11 + kSeenSlots, {1}));
}

TEST(SeenRing, ReusesSlotForLaterTime) {
    SeenRing ring;
    EXPECT_TRUE(ring.insert(3, 4, {1}));
    EXPECT_TRUE(ring.insert(3 + kSeenSlots, 4 + kSeenSlots, {1}));
    EXPECT_FALSE(ring.insert(3 + kSeenSlots, 4 + kSeenSlots, {1}));
}

TEST(SeenRing, LimitsMessagesPerSlot) {
    SeenRing ring;
    std::size_t taken = 0;
    for (int i = 0; i < 1000; ++i) {
        const base::Bytes identity{static_cast<std::uint8_t>(i), static_cast<std::uint8_t>(i >> 8)};
        taken += ring.insert(1, 2, identity) ? 1 : 0;
    }
    EXPECT_EQ(taken, kMaxSeenPerSlot);
}

TEST(SeenRing, LimitsTotalSize) {
    SeenRing ring;
    const base::Bytes large(kMaxSeenBytes / 4, 7);
    for (std::uint64_t ltime = 1; ltime <= 4; ++ltime) {
        EXPECT_TRUE(ring.insert(ltime, 5, large));
    }
    EXPECT_FALSE(ring.insert(5, 6, large));
    EXPECT_TRUE(ring.insert(1 + kSeenSlots, 2 + kSeenSlots, large));
}

}  // namespace
}  // namespace swimscope::app_protocols
