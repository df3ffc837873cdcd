#include "engine/simulator/sim/cluster/key_value_store.h"

#include <gtest/gtest.h>

namespace swimscope::sim {
namespace {

TEST(KeyValueStore, InvalidatesQueuesAgainAndMerges) {
    KeyValueStore origin(2);
    origin.write("color=red");
    origin.write("color=blue");
    std::vector<base::Bytes> sent;
    for (int packet = 0; packet < 3; ++packet) {
        origin.takeBroadcasts(2, 100, sent);
    }
    ASSERT_EQ(sent.size(), 2u);
    KeyValueStore relay(2);
    relay.handleMessage(base::asText(sent[0]));
    relay.handleMessage("color=red@1");
    relay.handleMessage("hello");
    ASSERT_EQ(relay.listRecords().size(), 1u);
    EXPECT_EQ(relay.listRecords()[0].encode(), "color=blue@2");
    EXPECT_EQ(relay.listRecords()[0].transmissions, 2u);
    KeyValueStore late(2);
    late.mergeState(base::asText(origin.encodeState()));
    EXPECT_TRUE(late.contains("color=blue"));
    EXPECT_FALSE(late.hasBroadcasts());
}

TEST(KeyValueStore, GossipsAndRelaysUpTo700Bytes) {
    for (const std::size_t size : {700u, 701u}) {
        const std::string pair = "silence (" + std::to_string(size) + " B)";
        KeyValueStore origin(2);
        const std::string message = origin.write(pair).encode();
        EXPECT_EQ(message.size(), size);
        EXPECT_EQ(origin.hasBroadcasts(), size == 700);
        KeyValueStore receiver(2);
        receiver.handleMessage(message);
        EXPECT_TRUE(receiver.contains(pair));
        EXPECT_EQ(receiver.hasBroadcasts(), size == 700);
    }
}

}  // namespace
}  // namespace swimscope::sim
