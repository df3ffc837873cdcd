// Checks that Observe mode stops taking broadcasts from an unknown program.

#include "tests/engine/session/live/laptop.h"
#include "tests/support/alertmanager_state.h"

namespace swimscope::session {
namespace {

class StoppedPings : public testing::Test {
protected:
    void observe() {
        laptop.settings.mode = AccessMode::Observe;
        laptop.host.onAction = [this](const io::Action& action) {
            const auto* packet = std::get_if<io::SendDatagram>(&action);
            // The poller also checks the address of a local node that has left.
            if (packet && packet->to.ip != laptop.host.address()) {
                ++packets;
            }
        };
        laptop.start();
        laptop.cluster.runFor(10s);
    }
    /// Observes a single node, whose broadcast only the session can take.
    void sampleProgram() {
        program.start(laptop.cluster);
        laptop.settings.seeds = {program.address.toString()};
        observe();
        program.submit(laptop.cluster, swim::Broadcast{base::toBytes("write")});
        laptop.cluster.runFor(15s);
        ASSERT_FALSE(laptop.all<events::MessageRecord>().empty());
    }
    /// Queues a backlog that lasts until an ack carries a part of it.
    void broadcast() {
        for (int i = 0; i < 100; ++i) {
            ASSERT_TRUE(laptop.cluster.apply(sim::BroadcastText{1, base::Bytes(800, 'x')}));
        }
        laptop.cluster.runFor(30s);
    }
    /// Returns the number of UDP packets that the session sends in the next minute.
    std::size_t countPackets() {
        packets = 0;
        laptop.cluster.runFor(1min);
        return packets;
    }
    std::ptrdiff_t countNotices() const {
        return std::ranges::count_if(laptop.all<events::SessionNotice>(), [](const auto& notice) {
            return notice.text.phrase().english().starts_with(
                "Swimscope stopped its routine pings");
        });
    }
    std::string headline() const { return laptop.host.status().headline.text.english(); }
    void expectFindingToLastAsLongAs(sim::Block block) {
        observe();
        ASSERT_TRUE(laptop.cluster.apply(block));
        laptop.cluster.runFor(2min);
        ASSERT_TRUE(laptop.host.status().headline.isAlarm());
        const std::string alarm = headline();
        broadcast();
        ASSERT_EQ(countNotices(), 1);
        ASSERT_FALSE(laptop.await([&] { return headline() != alarm; }, 15min)) << headline();
        block.enabled = false;
        ASSERT_TRUE(laptop.cluster.apply(block));
        laptop.cluster.runFor(5min);
        EXPECT_TRUE(laptop.host.status().headline.isHealthy()) << headline();
        EXPECT_EQ(countPackets(), 0u);
    }

    std::size_t packets = 0;
    Program program{"", ""};
    Laptop laptop;
};

TEST_F(StoppedPings, FollowTheFirstBroadcastUntilTheUserResumes) {
    observe();
    EXPECT_GT(countPackets(), 0u);
    broadcast();
    for (int i = 0; i < 2; ++i) {
        EXPECT_EQ(countPackets(), 0u);
        EXPECT_TRUE(headline().ends_with("; UDP not checked")) << headline();
        laptop.execute(SetPollingCommand{.alwaysPing = true});
        broadcast();
        EXPECT_GT(countPackets(), 0u);
        EXPECT_EQ(headline(), "Gossip healthy: all 4 nodes alive");
        laptop.execute(SetPollingCommand{.alwaysPing = false});
    }
    EXPECT_EQ(countNotices(), 1);
}

TEST_F(StoppedPings, AlsoApplyWhileAJoinWaitsForConsent) {
    laptop.settings.acceptedRisks.clear();
    observe();
    laptop.execute(SetModeCommand{AccessMode::Join});
    ASSERT_TRUE(laptop.awaitState(StateKind::Refused));
    broadcast();
    EXPECT_EQ(countPackets(), 0u);
    laptop.execute(AcceptJoinCommand{});
    EXPECT_TRUE(laptop.awaitState(StateKind::Joined));
}

TEST_F(StoppedPings, JoinQuestionStatesThatTheProgramBroadcastsOnlyAfterABroadcast) {
    laptop.settings.acceptedRisks.clear();
    observe();
    laptop.execute(SetModeCommand{AccessMode::Join});
    ASSERT_TRUE(laptop.awaitState(StateKind::Refused));
    EXPECT_TRUE(laptop.hasReported("If the program sends broadcasts"));
    EXPECT_FALSE(laptop.hasReported("The program sends broadcasts"));

    laptop.execute(SetModeCommand{AccessMode::Observe});
    ASSERT_TRUE(laptop.awaitState(StateKind::Observing));
    broadcast();
    laptop.execute(SetModeCommand{AccessMode::Join});
    ASSERT_TRUE(laptop.awaitState(StateKind::Refused));
    EXPECT_TRUE(laptop.hasReported("The program sends broadcasts"));
}

TEST_F(StoppedPings, AreNotResumedByOtherCommands) {
    observe();
    broadcast();
    packets = 0;
    const std::string node(laptop.host.status().members[0].name());
    for (const SessionCommand& command : std::vector<SessionCommand>{
             SetPollingCommand{.paused = true}, SetPollingCommand{.paused = false},
             RefreshCommand{}, SetModeCommand{AccessMode::ObserveTcp},
             SetModeCommand{AccessMode::Observe}, WatchCommand{/*localNode=*/false, {node}},
             poller::PollerCommand{poller::SampleGossip{16}}}) {
        laptop.host.submit(command);
        laptop.cluster.runFor(10s);
        ASSERT_EQ(packets, 0u) << command.index();
    }
}

TEST_F(StoppedPings, AllowWhatTheUserRequests) {
    observe();
    broadcast();
    const std::string node(laptop.host.status().members[0].name());
    EXPECT_TRUE(laptop.execute(PingCommand{node}).ok);
    EXPECT_TRUE(
        laptop.execute(SendCommand{.node = node, .payload = base::toBytes("x"), .reliable = false})
            .ok);
    EXPECT_TRUE(laptop.execute(ConnectivityCommand{}).ok);
    EXPECT_EQ(countPackets(), 0u);
}

TEST_F(StoppedPings, EndOnlyForTheDurationOfAMembership) {
    laptop.settings.acceptedRisks.clear();
    observe();
    broadcast();
    laptop.execute(SetModeCommand{AccessMode::Join});
    ASSERT_TRUE(laptop.awaitState(StateKind::Refused));
    EXPECT_EQ(countPackets(), 0u);
    laptop.execute(AcceptJoinCommand{});
    laptop.cluster.runFor(1min);
    EXPECT_EQ(headline(), "Gossip healthy: all 5 nodes alive");
    laptop.execute(SetModeCommand{AccessMode::Observe});
    laptop.cluster.runFor(1min);
    EXPECT_EQ(countPackets(), 0u);
    EXPECT_EQ(countNotices(), 1);
}

TEST_F(StoppedPings, KeepAFindingAboutANode) {
    expectFindingToLastAsLongAs({.links = {3}});
}

TEST_F(StoppedPings, KeepAFindingAboutALink) {
    expectFindingToLastAsLongAs({.links = {2, 3}});
}

TEST_F(StoppedPings, StillDiagnoseAHungNode) {
    observe();
    broadcast();
    ASSERT_TRUE(laptop.cluster.apply(sim::Pause{3}));
    EXPECT_GT(countPackets(), 0u);
    EXPECT_EQ(std::ranges::count(laptop.host.status().findings,
                                 diagnosis::CauseCode(diagnosis::CauseCode::Hung),
                                 &diagnosis::Finding::cause),
              1)
        << headline();
    ASSERT_TRUE(laptop.cluster.apply(sim::Resume{3}));
    laptop.cluster.runFor(5min);
    EXPECT_EQ(countPackets(), 0u);
}

TEST_F(StoppedPings, ApplyToANodeThatHasRestarted) {
    observe();
    broadcast();
    for (const auto downTime : {3s, 7s, 16s, 41s, 170s}) {
        ASSERT_TRUE(laptop.cluster.apply(sim::Kill{3}));
        laptop.cluster.runFor(downTime);
        ASSERT_TRUE(laptop.cluster.apply(sim::Restart{3}));
        // A test of the failing node can still be due.
        EXPECT_LE(countPackets(), 1u) << "down for " << downTime.count() << " s";
        // More frequent restarts are a crash loop, which is a finding.
        laptop.cluster.runFor(20min);
    }
}

TEST_F(StoppedPings, IncludeAllProbesIfNoNodeHasEverAcked) {
    laptop.host.setUdpBlocked(true);
    observe();
    laptop.cluster.runFor(20s);
    EXPECT_TRUE(headline().starts_with("UDP blocked")) << headline();
    EXPECT_TRUE(laptop.hasReported("acks do not arrive")) << laptop.transcript();
    EXPECT_LT(packets, 70u);
    EXPECT_EQ(countPackets(), 0u);

    ASSERT_TRUE(laptop.cluster.apply(sim::Kill{2}));
    ASSERT_TRUE(laptop.cluster.apply(sim::Pause{3}));
    EXPECT_EQ(countPackets(), 0u);
    EXPECT_EQ(laptop.host.status().counts.dead, 2u) << headline();
    ASSERT_TRUE(laptop.cluster.apply(sim::Restart{2}));
    ASSERT_TRUE(laptop.cluster.apply(sim::Restart{3}));

    // Without probes, the finding must not claim for ever that UDP is still blocked.
    laptop.host.setUdpBlocked(false);
    laptop.cluster.runFor(15min);
    EXPECT_EQ(packets, 0u);
    EXPECT_TRUE(headline().ends_with("; UDP not checked")) << headline();
    laptop.execute(SetPollingCommand{.alwaysPing = true});
    laptop.cluster.runFor(1min);
    EXPECT_EQ(headline(), "Gossip healthy: all 4 nodes alive");
}

TEST_F(StoppedPings, StillDiagnoseASingleNodeThatNeverAcks) {
    program.start(laptop.cluster);
    laptop.settings.seeds = {program.address.toString()};
    laptop.host.setUdpBlocked(true);
    observe();
    laptop.cluster.runFor(30s);
    EXPECT_EQ(countPackets(), 0u);
    EXPECT_TRUE(headline().starts_with("UDP blocked")) << headline();
}

TEST_F(StoppedPings, LeaveTheRetriesToAService) {
    laptop.settings.alwaysPing = true;
    laptop.host.setUdpBlocked(true);
    observe();
    laptop.cluster.runFor(1min);
    EXPECT_GT(countPackets(), 0u);
    EXPECT_TRUE(headline().starts_with("UDP blocked")) << headline();
    EXPECT_EQ(laptop.state().mode, AccessMode::Observe);
    laptop.host.setUdpBlocked(false);
    laptop.cluster.runFor(2min);
    EXPECT_EQ(headline(), "Gossip healthy: all 4 nodes alive");
    EXPECT_FALSE(laptop.hasReported("TCP only")) << laptop.transcript();
}

TEST_F(StoppedPings, IncludeAllProbesIfAcksAreLostLater) {
    observe();
    laptop.host.setUdpBlocked(true);
    ASSERT_TRUE(laptop.await([&] { return laptop.hasReported("acks do not arrive"); }));
    EXPECT_EQ(countPackets(), 0u);
    EXPECT_TRUE(headline().starts_with("UDP blocked")) << headline();
}

TEST_F(StoppedPings, IncludeAllProbesIfOneNodeAcksOnlyItsPeers) {
    observe();
    laptop.host.dropUdpFrom(laptop.cluster.addressOf(3));
    ASSERT_TRUE(laptop.await([&] { return laptop.hasReported("acks do not arrive"); }));
    EXPECT_EQ(countPackets(), 0u);
    EXPECT_TRUE(headline().starts_with("UDP blocked: n-0003")) << headline();
}

TEST_F(StoppedPings, IncludeTheProbesOfAJoinThatWaitsForUdp) {
    laptop.host.setUdpBlocked(true);
    observe();
    laptop.execute(SetModeCommand{AccessMode::Join});
    ASSERT_TRUE(laptop.awaitState(StateKind::Refused));
    laptop.cluster.runFor(20s);
    EXPECT_EQ(countPackets(), 0u);
    laptop.host.setUdpBlocked(false);
    laptop.execute(SetModeCommand{AccessMode::Join});
    EXPECT_TRUE(laptop.await([&] { return laptop.isJoined(); })) << laptop.transcript();
}

TEST_F(StoppedPings, FollowABroadcastInThePlaintextOfAMigratingCluster) {
    laptop.settings.keys = {base::Bytes(16, 7)};
    observe();
    broadcast();
    EXPECT_EQ(countNotices(), 1) << laptop.transcript();
}

TEST(ProtocolVersionOne, GetsNoReverseProbeAndCanBeJoined) {
    sim::ClusterOptions options = smallCluster();
    options.node.versions.pCur = 1;
    Laptop laptop(options);
    laptop.start();
    ASSERT_TRUE(laptop.awaitState(StateKind::Joined)) << laptop.transcript();
    laptop.cluster.runFor(1min);
    EXPECT_TRUE(laptop.host.status().headline.isHealthy()) << laptop.transcript();
    EXPECT_FALSE(laptop.hasReported("cannot ping this host")) << laptop.transcript();
}

TEST(RequiredNames, DoNotAffectAnyProbe) {
    sim::ClusterOptions options = smallCluster();
    options.node.requireNodeNames = true;
    Laptop laptop(options);
    laptop.settings.mode = AccessMode::Observe;
    laptop.start();
    laptop.cluster.runFor(30s);
    EXPECT_EQ(laptop.host.status().headline.text.english(), "Gossip healthy: all 4 nodes alive");
    // A broken link adds scans and one-way tests, and the check adds padded pings.
    ASSERT_TRUE(laptop.cluster.apply(sim::Block{.links = {2, 3}}));
    laptop.execute(poller::PollerCommand{poller::CheckEndpoint{laptop.settings.seeds[0], {}}});
    laptop.cluster.runFor(1min);
    laptop.execute(SetModeCommand{AccessMode::Join});
    EXPECT_TRUE(laptop.awaitState(StateKind::Joined)) << laptop.transcript();
    for (sim::HostId id = 1; id <= laptop.cluster.size(); ++id) {
        EXPECT_EQ(laptop.cluster.node(id)->counters().rejected, 0u);
    }
}

TEST_F(StoppedPings, EndWhenAProductIsDetected) {
    sampleProgram();
    EXPECT_EQ(countPackets(), 0u);
    program.state = test::encodeFullState({{"nfl", {}}, {"sil", {}}});
    EXPECT_GT(countPackets(), 0u);
}

TEST_F(StoppedPings, DoNotApplyToAProduct) {
    program.state = test::encodeFullState({{"nfl", {}}, {"sil", {}}});
    sampleProgram();
    EXPECT_GT(countPackets(), 0u);
    EXPECT_EQ(countNotices(), 0);
}

TEST_F(StoppedPings, DoNotApplyToSwimscopeNodes) {
    program.meta = base::toBytes("swimscope=0.5.0");
    sampleProgram();
    EXPECT_GT(countPackets(), 0u);
    EXPECT_EQ(countNotices(), 0);
}

}  // namespace
}  // namespace swimscope::session
