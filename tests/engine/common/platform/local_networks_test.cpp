#include "engine/common/platform/local_networks.h"

#include <algorithm>

#include <gtest/gtest.h>

namespace swimscope::platform {
namespace {

TEST(LocalNetworks, ListsLoopbackWithItsNetmask) {
    const std::vector<LocalNetwork> networks = listLocalNetworks();
    const auto loopback = std::ranges::find_if(networks, [](const LocalNetwork& network) {
        return formatAddress(network.address) == "127.0.0.1";
    });
    ASSERT_NE(loopback, networks.end());
    EXPECT_EQ(formatAddress(loopback->netmask), "255.0.0.0");
    EXPECT_EQ(loopback->kind, LocalNetwork::Kind::Other);
}

}  // namespace
}  // namespace swimscope::platform
