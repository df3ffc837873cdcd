#include "engine/apps/product_port.h"

#include <gtest/gtest.h>

namespace swimscope::apps {
namespace {

TEST(ProductPort, MapsRpcPortToGossipPort) {
    const auto serf = findProductPort(7373);
    ASSERT_TRUE(serf);
    EXPECT_EQ(serf->product, "Serf");
    EXPECT_EQ(serf->use, PortService::Commands);
    EXPECT_EQ(serf->gossip, 7946);
}

TEST(ProductPort, EveryGossipPortIsListed) {
    for (std::uint32_t port = 0; port <= 65535; ++port) {
        if (const auto known = findProductPort(static_cast<std::uint16_t>(port))) {
            const auto gossip = findProductPort(known->gossip);
            ASSERT_TRUE(gossip) << port;
            EXPECT_EQ(gossip->use, PortService::Gossip) << port;
        }
    }
}

TEST(ProductPort, UnknownPortHasNoProduct) {
    EXPECT_FALSE(findProductPort(22));
}

}  // namespace
}  // namespace swimscope::apps
