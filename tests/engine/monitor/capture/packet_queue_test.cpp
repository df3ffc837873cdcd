#include "engine/monitor/capture/packet_queue.h"

#include <gtest/gtest.h>

#include "engine/monitor/capture/limits.h"

namespace swimscope::capture {
namespace {

TEST(PacketQueue, CountsWhatExceedsTheRate) {
    PacketQueue queue;
    for (std::size_t i = 0; i < kMaxPacketsPerWindow + 5; ++i) {
        if (queue.admit(base::Instant())) {
            queue.add({});
        }
    }
    ASSERT_TRUE(queue.admit(base::Instant() + kRateWindow));
    queue.add({});
    const PacketBatch batch = queue.take();
    EXPECT_EQ(batch.dropped, 5u);
    EXPECT_EQ(batch.packets.back().number, kMaxPacketsPerWindow + 6);
}

TEST(PacketQueue, StaysBoundedWithoutAConsumer) {
    PacketQueue queue;
    const Packet large{.parts = {{.bytes = base::Bytes(kMaxPartBytes)}}};
    for (int i = 0; i < 1000; ++i) {
        queue.add(large);
    }
    const PacketBatch batch = queue.take();
    EXPECT_LE(batch.packets.size(), kMaxQueuedBytes / kMaxPartBytes + 1);
    EXPECT_EQ(batch.packets.size() + batch.dropped, 1000u);
}

TEST(PacketQueue, KeepsTheNewestPacketsInTheBackground) {
    constexpr std::size_t kCount = kMaxBackgroundPackets + 500;
    for (const std::size_t size : {std::size_t{10}, kMaxPartBytes}) {
        PacketQueue queue;
        queue.setBackground(true);
        const Packet packet{.parts = {{.bytes = base::Bytes(size)}}};
        for (std::size_t i = 0; i < kCount; ++i) {
            queue.add(packet);
        }
        EXPECT_TRUE(queue.admit(base::Instant()));
        const PacketBatch batch = queue.take();
        EXPECT_EQ(batch.packets.size(),
                  std::min(kMaxBackgroundPackets, kMaxBackgroundBytes / packet.memoryUsage()));
        EXPECT_EQ(batch.packets.back().number, kCount);
        EXPECT_EQ(batch.dropped, 0u);
    }
}

}  // namespace
}  // namespace swimscope::capture
