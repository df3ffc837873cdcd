#include <algorithm>

#include <gtest/gtest.h>

#include "tests/engine/monitor/session/live/laptop.h"

namespace swimscope::session {
namespace {

/// A joined session on a host that also runs a node of the cluster.
struct ColocatedPeer : testing::Test {
    void SetUp() override {
        neighbor.address = {laptopIp(0), 8000};
        neighbor.start(laptop.cluster, "neighbor");
        neighbor.submit(laptop.cluster, swim::Join{laptop.settings.seeds});
        laptop.cluster.runFor(5s);
        laptop.join();
        laptop.cluster.runFor(20s);
    }

    void killRemoteNodes() {
        for (sim::HostId id = 1; id <= laptop.cluster.size(); ++id) {
            ASSERT_TRUE(laptop.cluster.apply(sim::Kill{id}));
        }
        laptop.cluster.runFor(60s);
    }

    std::ptrdiff_t countPushPulls() const {
        return std::ranges::count_if(laptop.all<swim::PushPullDone>(),
                                     &swim::PushPullDone::initiated);
    }

    Program neighbor{"", ""};
    Laptop laptop;
};

TEST_F(ColocatedPeer, RejoinsBackOffIfNoOtherNodeSurvives) {
    killRemoteNodes();
    const std::ptrdiff_t before = countPushPulls();
    const std::string transcript = laptop.transcript();
    laptop.cluster.runFor(60s);
    EXPECT_EQ(laptop.state().kind, StateKind::Alone);
    EXPECT_LE(countPushPulls() - before, 20);
    EXPECT_EQ(laptop.transcript(), transcript);

    Program replacement("", "");
    replacement.start(laptop.cluster);
    replacement.submit(laptop.cluster, swim::Join{{neighbor.address.toString()}});
    EXPECT_TRUE(laptop.awaitState(StateKind::Joined)) << laptop.transcript();
}

TEST_F(ColocatedPeer, LastSurvivorKeepsTheStatusCurrent) {
    killRemoteNodes();
    const auto status = laptop.all<events::StatusEvaluated>().back().status;
    EXPECT_FALSE(status->connectionLostSince);
    EXPECT_EQ(status->counts.dead, laptop.cluster.size());
}

TEST_F(ColocatedPeer, LastSurvivorAcknowledgesTheLeave) {
    killRemoteNodes();
    EXPECT_EQ(laptop.logOut(), "Left the cluster.");
}

/// The parameter is the duration of the outage in seconds.
struct ColocatedPeerInOutage : ColocatedPeer, testing::WithParamInterface<int> {};

TEST_P(ColocatedPeerInOutage, DoesNotAcknowledgeTheLeave) {
    for (sim::HostId id = 1; id <= laptop.cluster.size(); ++id) {
        for (const auto transport : {sim::Transport::Datagram, sim::Transport::Stream}) {
            ASSERT_TRUE(laptop.cluster.apply(sim::Block{{id}, transport, true}));
        }
    }
    laptop.cluster.runFor(std::chrono::seconds(GetParam()));
    const std::string summary = laptop.logOut();
    EXPECT_TRUE(summary.starts_with("No peer acknowledged the leave")) << summary;
}

INSTANTIATE_TEST_SUITE_P(Durations, ColocatedPeerInOutage, testing::Values(0, 4, 9, 14, 23, 170));

}  // namespace
}  // namespace swimscope::session
