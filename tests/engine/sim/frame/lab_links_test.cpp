#include "engine/sim/frame/lab_links.h"

#include <gtest/gtest.h>

namespace swimscope::sim {
namespace {

TEST(LabLinks, InitiallyUnchanged) {
    const Network network{Link{}};
    EXPECT_EQ(collectLinkChanges(network, Link{}, 5), LabLinks{});
}

TEST(LabLinks, ListsOneWayAndTwoWayCuts) {
    Network network{Link{}};
    network.cut(3, 1);
    network.cut(1, 3);
    network.cut(4, 2);
    const LabLinks links = collectLinkChanges(network, Link{}, 4);
    ASSERT_EQ(links.cuts.size(), 2u);
    EXPECT_EQ(links.cuts[0], (LabLinks::Cut{1, 3, false}));
    EXPECT_EQ(links.cuts[1], (LabLinks::Cut{4, 2, true}));
    network.healAll();
    EXPECT_EQ(collectLinkChanges(network, Link{}, 4), LabLinks{});
}

TEST(LabLinks, CountsCutsBeyondLimit) {
    Network network{Link{}};
    for (HostId other = 2; other <= 1000; ++other) {
        network.cut(1, other);
    }
    const LabLinks links = collectLinkChanges(network, Link{}, 1000);
    EXPECT_EQ(links.cutCount, 999u);
    EXPECT_EQ(links.cuts.size(), LabLinks::kMaxCuts);
}

TEST(LabLinks, AssignsEveryNodeToGroup) {
    Network network{Link{}};
    network.partition({{2}, {1}});
    EXPECT_EQ(collectLinkChanges(network, Link{}, 4).groups,
              (std::vector<std::uint32_t>{2, 1, 0, 0}));
}

TEST(LabLinks, ListsOnlyChangedLinks) {
    Network network{Link{}};
    Link lossy;
    lossy.loss = 0.5;
    network.setHostLink(2, lossy);
    network.setHostLink(3, Link{});
    network.setPairLink(1, 4, lossy);
    LabLinks links = collectLinkChanges(network, Link{}, 4);
    EXPECT_FALSE(links.defaultLink.has_value());
    ASSERT_NE(links.findHostLink(2), nullptr);
    EXPECT_EQ(links.findHostLink(2)->loss, 0.5);
    EXPECT_EQ(links.findHostLink(3), nullptr);
    ASSERT_EQ(links.pairLinks.size(), 1u);
    network.setDefaultLink(lossy);
    links = collectLinkChanges(network, Link{}, 4);
    ASSERT_TRUE(links.defaultLink.has_value());
    EXPECT_EQ(links.findHostLink(2), nullptr);
    EXPECT_NE(links.findHostLink(3), nullptr);
}

}  // namespace
}  // namespace swimscope::sim
