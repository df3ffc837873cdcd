#include "engine/sim/network/packet_pool.h"

#include <gtest/gtest.h>

#include "engine/wire/message_codec.h"
#include "engine/wire/packet_codec.h"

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

base::Bytes packet(std::initializer_list<base::Bytes> messages, bool compress, bool crc) {
    std::vector<base::BytesView> views(messages.begin(), messages.end());
    wire::PacketOptions options;
    options.compress = compress;
    options.crc = crc;
    return wire::encodePacket(views, wire::Security{}, options);
}

TEST(PacketPool, ClassifiesPacketByFirstMessage) {
    wire::Ping ping;
    ping.node = "b";
    const base::Bytes pingBytes = wire::encoded(ping);
    const base::Bytes dead = wire::encoded(wire::Dead{1, "b", "a"});
    EXPECT_EQ(classifyPacket(packet({pingBytes}, false, false)), MessageKind::Ping);
    EXPECT_EQ(classifyPacket(packet({pingBytes, dead}, false, false)), MessageKind::Ping);
    EXPECT_EQ(classifyPacket(packet({dead}, false, true)), MessageKind::Dead);
    EXPECT_EQ(classifyPacket(packet({dead, dead}, false, true)), MessageKind::Gossip);
    EXPECT_EQ(classifyPacket(packet({dead, dead, dead, dead}, true, false)), MessageKind::Opaque);
    EXPECT_EQ(classifyPacket({}), MessageKind::Opaque);
    EXPECT_STREQ(messageKindName(MessageKind::IndirectPing), "indirect ping");
}

}  // namespace
}  // namespace swimscope::sim
