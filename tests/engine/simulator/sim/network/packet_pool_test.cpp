#include "engine/simulator/sim/network/packet_pool.h"

#include <gtest/gtest.h>

namespace swimscope::sim {
namespace {

TEST(PacketPool, ReusesSlotsButNotSerials) {
    PacketPool pool;
    const std::uint32_t first = pool.insert(InFlightPacket{});
    const std::uint64_t serial = pool.at(first).serial;
    EXPECT_EQ(pool.find(serial), &pool.at(first));
    pool.take(first);
    EXPECT_EQ(pool.inFlightCount(), 0u);
    EXPECT_EQ(pool.find(serial), nullptr);
    const std::uint32_t second = pool.insert(InFlightPacket{});
    EXPECT_EQ(second, first);
    EXPECT_NE(pool.at(second).serial, serial);
    EXPECT_EQ(pool.find(0), nullptr);
}

}  // namespace
}  // namespace swimscope::sim
