#include <gtest/gtest.h>

#include "engine/products/products.h"

namespace swimscope::products {
namespace {

TEST(ProductPort, MapsRpcPortToGossipPort) {
    const auto* serf = all().findPort(7373);
    ASSERT_TRUE(serf);
    EXPECT_EQ(serf->program, "Serf");
    EXPECT_EQ(serf->use, diagnosis::PortService::Commands);
    EXPECT_EQ(serf->gossip, 7946);
}

TEST(ProductPort, EveryGossipPortIsListed) {
    for (std::uint32_t port = 0; port <= 65535; ++port) {
        if (const auto* known = all().findPort(static_cast<std::uint16_t>(port))) {
            const auto* gossip = all().findPort(known->gossip);
            ASSERT_TRUE(gossip) << port;
            EXPECT_EQ(gossip->gossip, gossip->port) << port;
        }
    }
}

TEST(ProductPort, UnknownPortHasNoProduct) {
    EXPECT_FALSE(all().findPort(22));
}

}  // namespace
}  // namespace swimscope::products
