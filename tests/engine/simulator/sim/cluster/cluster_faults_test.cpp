#include <gtest/gtest.h>

#include "engine/simulator/sim/cluster/cluster.h"

namespace swimscope::sim {
namespace {

using namespace std::chrono_literals;

/// Fixture with a converged cluster of eight nodes.
class ClusterFaults : public testing::Test {
protected:
    static ClusterOptions options() {
        ClusterOptions options;
        options.nodes = 8;
        options.node = ClusterOptions::defaultNodeOptions(swim::Timing::Local);
        options.converged = true;
        return options;
    }
    void apply(const Fault& fault) {
        const auto status = m_cluster.apply(fault);
        ASSERT_TRUE(status) << status.error();
    }
    bool runUntilConverged(base::Duration timeout) {
        return m_cluster.runUntil([this] { return m_cluster.convergence().isConverged(); },
                                  timeout);
    }
    std::optional<swim::State> reportedState(HostId observer, HostId subject) {
        for (const swim::Member& member : m_cluster.host(observer).node().members()) {
            if (member.name() == m_cluster.host(subject).name()) {
                return member.state;
            }
        }
        return std::nullopt;
    }

    Cluster m_cluster{options()};
};

TEST_F(ClusterFaults, AllNodesDetectKilledHost) {
    apply(Kill{3});
    EXPECT_FALSE(m_cluster.convergence().isConverged());
    EXPECT_TRUE(runUntilConverged(60s));
    EXPECT_EQ(m_cluster.statistics().detections().size(), 7u);
    EXPECT_EQ(m_cluster.statistics().falseDeaths(), 0u);
    EXPECT_FALSE(m_cluster.apply(Kill{3}));
}

TEST_F(ClusterFaults, RestartedHostRejoins) {
    apply(Kill{3});
    m_cluster.runFor(20s);
    apply(Restart{3, false, base::toBytes(std::string_view("new"))});
    EXPECT_TRUE(runUntilConverged(60s));
    EXPECT_EQ(m_cluster.host(3).generation(), 2u);
}

TEST_F(ClusterFaults, RestartAtNewAddressRejoinsAfterReap) {
    const base::Endpoint before = m_cluster.host(3).address();
    apply(Kill{3});
    m_cluster.runFor(10s);
    apply(Restart{3, true, std::nullopt});
    EXPECT_NE(m_cluster.host(3).address(), before);
    EXPECT_TRUE(runUntilConverged(180s));
}

TEST_F(ClusterFaults, ShortPauseCausesNoFalseDeath) {
    apply(Pause{2});
    m_cluster.runFor(800ms);
    apply(Resume{2});
    EXPECT_TRUE(runUntilConverged(30s));
    EXPECT_EQ(m_cluster.statistics().falseDeaths(), 0u);
}

TEST_F(ClusterFaults, RecoversFromFalseDeathAfterLongPause) {
    apply(Pause{2});
    m_cluster.runFor(40s);
    EXPECT_GT(m_cluster.statistics().falseDeaths(), 0u);
    apply(Resume{2});
    EXPECT_TRUE(runUntilConverged(120s));
}

TEST_F(ClusterFaults, LeavingHostIsMarkedLeft) {
    apply(LeaveGracefully{4});
    EXPECT_TRUE(runUntilConverged(30s));
    EXPECT_EQ(reportedState(1, 4), swim::State::Left);
}

TEST_F(ClusterFaults, SlowHostRefutesSuspicion) {
    apply(Slow{5, Latency::constant(1500ms)});
    m_cluster.runFor(30s);
    EXPECT_GT(m_cluster.statistics().suspicions(), 0u);
    EXPECT_GT(m_cluster.statistics().refutations(), 0u);
}

TEST_F(ClusterFaults, StutteringHostIsSuspectedAndRecovers) {
    apply(Stutter{5, 4s, 1ms});
    EXPECT_TRUE(m_cluster.host(5).isBlocked());
    m_cluster.runFor(30s);
    EXPECT_GT(m_cluster.statistics().suspicions(), 0u);
    apply(Stutter{5, 0s, 0s});
    m_cluster.runFor(5s);
    EXPECT_FALSE(m_cluster.host(5).isBlocked());
    EXPECT_TRUE(runUntilConverged(120s));
}

TEST_F(ClusterFaults, IndirectProbesBridgeCutLink) {
    apply(Cut{1, 2, false});
    m_cluster.runFor(60s);
    EXPECT_EQ(m_cluster.statistics().falseDeaths(), 0u);
    apply(RestoreLink{1, 2});
    EXPECT_TRUE(runUntilConverged(30s));
}

TEST_F(ClusterFaults, ShortPartitionHealsAutomatically) {
    apply(Partition{{{1, 2, 3, 4}, {5, 6, 7, 8}}});
    m_cluster.runFor(3s);
    apply(Heal{});
    EXPECT_TRUE(runUntilConverged(120s));
}

TEST_F(ClusterFaults, LongPartitionHealsAfterJoin) {
    apply(Partition{{{1, 2, 3, 4}, {5, 6, 7, 8}}});
    m_cluster.runFor(180s);
    apply(Heal{});
    m_cluster.runFor(60s);
    EXPECT_FALSE(m_cluster.convergence().isConverged());
    apply(JoinHosts{1, {5}});
    EXPECT_TRUE(runUntilConverged(120s));
}

TEST_F(ClusterFaults, HealRestoresLinkSettings) {
    apply(SetLatency{{1, kNoHost}, Latency::constant(50ms)});
    apply(SetLoss{{2, 3}, 0.5});
    apply(SetDuplicate{{kNoHost, kNoHost}, 0.2});
    apply(SetReorder{{kNoHost, kNoHost}, 0.2, 30ms});
    EXPECT_EQ(m_cluster.network().link(1, 4).latency, Latency::constant(50ms));
    EXPECT_EQ(m_cluster.network().link(3, 2).loss, 0.5);
    m_cluster.runFor(10s);
    EXPECT_GT(m_cluster.traffic().datagramsDuplicated, 0u);
    apply(Heal{});
    EXPECT_EQ(m_cluster.network().link(1, 4), options().link);
    EXPECT_EQ(m_cluster.network().link(3, 2), options().link);
}

TEST_F(ClusterFaults, HostSurvivesOneBlockedTransport) {
    apply(Block{{3, kNoHost}, Transport::Datagram});
    apply(Block{{4, kNoHost}, Transport::Stream});
    m_cluster.runFor(60s);
    EXPECT_EQ(reportedState(1, 3), swim::State::Alive);
    EXPECT_EQ(reportedState(1, 4), swim::State::Alive);
    apply(Block{{4, kNoHost}, Transport::Datagram});
    m_cluster.runFor(60s);
    EXPECT_NE(reportedState(1, 4), swim::State::Alive);
    apply(Heal{});
    EXPECT_TRUE(m_cluster.network().isFullyConnected());
}

TEST_F(ClusterFaults, PartlyDisabledProcessStaysAlive) {
    apply(Disable{3, Disable::Subsystem::Tcp});
    m_cluster.runFor(60s);
    EXPECT_EQ(reportedState(1, 3), swim::State::Alive);
    apply(Disable{3});
    // Host 3 had to be restored first. With TCP still disabled, its fallback ping to host 4 would
    // fail and it would suspect host 4. With gossip disabled, host 4 could not refute the
    // suspicion.
    apply(Disable{4, Disable::Subsystem::Gossip});
    m_cluster.runFor(60s);
    EXPECT_EQ(reportedState(1, 4), swim::State::Alive);
    apply(Disable{4});
    EXPECT_TRUE(runUntilConverged(60s));
}

TEST_F(ClusterFaults, RestartCanChangeNameAndAdvertiseAddress) {
    Restart restart{3};
    restart.nodeName = "web-2";
    apply(restart);
    restart = Restart{4};
    restart.advertiseAddress = base::Endpoint{base::IpAddress::v4(127, 0, 0, 1), 7946};
    apply(restart);
    m_cluster.runFor(5s);
    EXPECT_TRUE(m_cluster.host(1).node().find("web-2"));
    EXPECT_EQ(m_cluster.host(4).node().find("n-0004")->identity->address(),
              *restart.advertiseAddress);
}

TEST_F(ClusterFaults, HostCanKeepRunningAfterLeave) {
    apply(LeaveGracefully{4, /*keepRunning=*/true});
    m_cluster.runFor(5s);
    EXPECT_EQ(reportedState(1, 4), swim::State::Left);
    EXPECT_TRUE(m_cluster.host(4).isRunning());
}

TEST_F(ClusterFaults, RejectsInvalidFaults) {
    EXPECT_FALSE(m_cluster.apply(Kill{99}));
    EXPECT_FALSE(m_cluster.apply(Cut{1, 99, false}));
    EXPECT_FALSE(m_cluster.apply(Partition{{{1, 99}}}));
    EXPECT_FALSE(m_cluster.apply(SetLoss{{99, kNoHost}, 1}));
    apply(Kill{1});
    EXPECT_FALSE(m_cluster.apply(Pause{1}));
    EXPECT_FALSE(m_cluster.apply(BroadcastText{1, {}}));
}

}  // namespace
}  // namespace swimscope::sim
