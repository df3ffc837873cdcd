// Checks that Observe mode sends UDP to an unknown program only on request.

#include "engine/monitor/diagnosis/status/udp_testing.h"
#include "tests/engine/monitor/session/live/laptop.h"
#include "tests/support/alertmanager_state.h"

namespace swimscope::session {
namespace {

class WithheldUdp : public testing::Test {
protected:
    void observe(AccessMode mode = AccessMode::Observe) {
        laptop.settings.mode = mode;
        laptop.host.onAction = [this](const io::Action& action) {
            if (std::holds_alternative<io::SendDatagram>(action)) {
                ++packets;
            } else if (std::holds_alternative<io::OpenStream>(action)) {
                ++connections;
            }
        };
        laptop.start();
        laptop.cluster.runFor(10s);
    }
    void observeProgram() {
        program.start(laptop.cluster);
        laptop.settings.seeds = {program.address.toString()};
        observe();
    }
    /// Returns the number of UDP packets that the session sends in the next minute.
    std::size_t countPackets() {
        packets = 0;
        laptop.cluster.runFor(1min);
        return packets;
    }
    /// Returns the causes of the active warnings and critical findings.
    Texts listAlarms() const {
        Texts codes;
        for (const diagnosis::Finding& finding : laptop.host.status().findings) {
            if (finding.isAlarm()) {
                codes.insert(finding.code());
            }
        }
        return codes;
    }
    diagnosis::EndpointDiagnosis check(poller::CheckEndpoint command) {
        laptop.execute(poller::PollerCommand{std::move(command)});
        return *laptop.all<events::EndpointDiagnosed>().back().finding;
    }
    std::string headline() const { return laptop.host.status().headline.text.english(); }
    std::string firstNode() const { return std::string(laptop.host.status().members[0].name()); }

    std::size_t packets = 0;
    std::size_t connections = 0;
    Program program{"", ""};
    Laptop laptop;
};

TEST_F(WithheldUdp, HealthyClusterIsPingedOverTcpWithOneConnectionPerSecond) {
    observe();
    laptop.cluster.runFor(1min);
    connections = 0;
    laptop.host.records.clear();
    laptop.cluster.runFor(100s);

    EXPECT_EQ(packets, 0u);
    EXPECT_NEAR(static_cast<double>(connections), 100, 10);
    EXPECT_EQ(headline(), "Gossip healthy: all 4 nodes alive; UDP not checked");
    Texts measured;
    for (const poller::PingCompleted& ping : laptop.all<poller::PingCompleted>()) {
        EXPECT_TRUE(ping.viaTcp && ping.isTcpSample && ping.rtt);
        measured.insert(ping.node);
    }
    EXPECT_EQ(measured.size(), 4u);
}

TEST_F(WithheldUdp, CrashAndHangAreDiagnosedOverTcp) {
    observe();
    ASSERT_TRUE(laptop.cluster.apply(sim::Kill{2}));
    EXPECT_TRUE(laptop.await([&] { return listAlarms() == Texts{"dead"}; })) << headline();
    ASSERT_TRUE(laptop.cluster.apply(sim::Restart{2}));
    EXPECT_TRUE(laptop.await([&] { return listAlarms().empty(); }, 2min)) << headline();

    ASSERT_TRUE(laptop.cluster.apply(sim::Pause{3}));
    EXPECT_TRUE(laptop.await([&] { return listAlarms() == Texts{"hung"}; })) << headline();
    ASSERT_TRUE(laptop.cluster.apply(sim::Resume{3}));
    EXPECT_TRUE(laptop.await([&] { return listAlarms().empty(); }, 2min)) << headline();
    EXPECT_EQ(packets, 0u);
}

TEST_F(WithheldUdp, AppliesBeforeTheFirstPoll) {
    ASSERT_TRUE(laptop.cluster.apply(sim::Pause{1}));
    observe();
    laptop.cluster.runFor(1min);

    EXPECT_EQ(packets, 0u);
    const diagnosis::EndpointDiagnosis seed =
        *laptop.all<events::EndpointDiagnosed>().at(0).finding;
    // A node without free file descriptors looks the same over TCP.
    EXPECT_EQ(seed.cause, diagnosis::CauseCode::Unresponsive);
    EXPECT_TRUE(seed.advice.english().contains("Run the UDP test."));

    laptop.execute(TestUdpCommand{});
    laptop.cluster.runFor(30s);
    EXPECT_EQ(laptop.all<events::EndpointDiagnosed>().back().finding->cause,
              diagnosis::CauseCode::Hung);
}

TEST_F(WithheldUdp, FindingWithAnUntestedCauseOffersTheTest) {
    observe();
    ASSERT_TRUE(
        laptop.cluster.apply(sim::Block{.links = {3}, .transport = sim::Transport::Stream}));
    laptop.cluster.runFor(2min);

    ASSERT_EQ(listAlarms(), Texts{"unreachable"}) << headline();
    const std::string advice = laptop.host.status().findings[0].advice.english();
    EXPECT_TRUE(advice.contains("Run the UDP test. The test takes up to 35 s")) << advice;
    EXPECT_EQ(packets, 0u);

    laptop.execute(TestUdpCommand{});
    EXPECT_TRUE(
        laptop.await([&] { return listAlarms().contains("tcp-blocked"); }, diagnosis::kUdpTestTime))
        << headline();
}

TEST(WithheldUdpInAPartialPartition, NamesNoCauseBeforeTheTest) {
    sim::ClusterOptions options = smallCluster();
    options.nodes = 10;
    Laptop laptop(options);
    laptop.settings.mode = AccessMode::Observe;
    laptop.start();
    laptop.cluster.runFor(20s);
    for (const sim::HostId from : {2U, 7U, 8U}) {
        for (const sim::HostId to : {1U, 3U, 5U, 6U, 9U, 10U}) {
            ASSERT_TRUE(laptop.cluster.apply(sim::Block{{from, to}, sim::Transport::Datagram}));
            ASSERT_TRUE(laptop.cluster.apply(sim::Block{{from, to}, sim::Transport::Stream}));
        }
    }
    laptop.cluster.runFor(5min);

    Texts causes;
    for (const diagnosis::FindingEvent& event : laptop.all<diagnosis::FindingEvent>()) {
        causes.insert(event.finding->code());
    }
    EXPECT_TRUE(causes.contains("flapping"));
    EXPECT_FALSE(causes.contains("link-broken"));
}

TEST_F(WithheldUdp, TestReportsItsResultAndEnds) {
    observe();
    EXPECT_TRUE(laptop.execute(TestUdpCommand{}).ok);
    laptop.cluster.runFor(diagnosis::kUdpTestTime + 2s);

    EXPECT_GT(packets, 0u);
    EXPECT_TRUE(laptop.hasReported("The UDP test has ended. UDP: 4 of 4 nodes acked pings."))
        << laptop.transcript();
    EXPECT_EQ(countPackets(), 0u);
    EXPECT_TRUE(headline().ends_with("; UDP not checked")) << headline();
}

TEST_F(WithheldUdp, TestNamesAFaultOfUdpAndEndsAlthoughTheFaultLasts) {
    observe();
    ASSERT_TRUE(laptop.cluster.apply(sim::Block{.links = {3}}));
    laptop.cluster.runFor(1min);
    ASSERT_EQ(listAlarms(), Texts{});

    laptop.execute(TestUdpCommand{});
    laptop.cluster.runFor(diagnosis::kUdpTestTime + 2s);
    EXPECT_EQ(listAlarms(), Texts{"udp-blocked"}) << headline();
    EXPECT_EQ(countPackets(), 0u);

    // Without probes, the finding must not claim forever that UDP is still blocked.
    laptop.cluster.runFor(15min);
    EXPECT_TRUE(headline().ends_with("; UDP not checked")) << headline();
    EXPECT_EQ(packets, 0u);
}

TEST_F(WithheldUdp, PauseEndsTheTest) {
    observe();
    laptop.execute(TestUdpCommand{});
    laptop.execute(SetPollingCommand{.paused = true});
    laptop.execute(SetPollingCommand{.paused = false});
    EXPECT_EQ(countPackets(), 0u);
}

TEST_F(WithheldUdp, OnlyAlwaysPingKeepsPinging) {
    observe();
    for (const SessionCommand& command : std::vector<SessionCommand>{
             SetPollingCommand{.paused = true}, SetPollingCommand{.paused = false},
             RefreshCommand{}, SetModeCommand{AccessMode::ObserveTcp},
             SetModeCommand{AccessMode::Observe}, WatchCommand{/*localNode=*/false, {firstNode()}},
             poller::PollerCommand{poller::SampleGossip{16}}}) {
        laptop.host.submit(command);
        laptop.cluster.runFor(10s);
        ASSERT_EQ(packets, 0u) << command.index();
    }
    laptop.execute(SetPollingCommand{.alwaysPing = true});
    EXPECT_GT(countPackets(), 0u);
    EXPECT_EQ(headline(), "Gossip healthy: all 4 nodes alive");
    laptop.execute(SetPollingCommand{.alwaysPing = false});
    EXPECT_EQ(countPackets(), 0u);
}

TEST_F(WithheldUdp, RequestsEmitOnlyTheirOwnPackets) {
    observe();
    EXPECT_TRUE(laptop.execute(PingCommand{firstNode()}).ok);
    const SendCommand send{.node = firstNode(), .payload = base::toBytes("x"), .reliable = false};
    EXPECT_TRUE(laptop.execute(send).ok);
    laptop.cluster.runFor(1min);
    EXPECT_EQ(packets, 2u);

    // The failed link is measured once more, and then nothing follows.
    ASSERT_TRUE(laptop.cluster.apply(sim::Block{.links = {2, 3}}));
    EXPECT_TRUE(laptop.execute(ConnectivityCommand{}).ok);
    laptop.cluster.runFor(10s);
    EXPECT_EQ(countPackets(), 0u);
}

TEST_F(WithheldUdp, AppliesToAFailedPollInTcpOnlyMode) {
    observe(AccessMode::ObserveTcp);
    ASSERT_TRUE(laptop.cluster.apply(sim::Pause{3}));
    laptop.cluster.runFor(1min);
    EXPECT_EQ(packets, 0u);
}

TEST_F(WithheldUdp, EndpointCheckPingsOnlyAProductOrOnRequest) {
    program.state = test::encodeFullState({{"nfl", {}}, {"sil", {}}});
    observeProgram();
    laptop.execute(SetPollingCommand{.paused = true});
    poller::CheckEndpoint command{.address = laptop.cluster.addressOf(1).toString(),
                                  .name = {},
                                  .reverseProbe = true,
                                  .scope = poller::CheckScope::Node};

    // The product of the session says nothing about another address.
    packets = 0;
    const diagnosis::EndpointDiagnosis unknown = check(command);
    EXPECT_EQ(packets, 0u);
    EXPECT_TRUE(unknown.isHealthy());
    EXPECT_TRUE(unknown.text.english().ends_with("UDP was not checked."));
    EXPECT_TRUE(unknown.advice.english().contains("Run the UDP test."));

    command.allowsUdp = true;
    EXPECT_TRUE(check(command).text.english().contains("over TCP and UDP"));
    command.allowsUdp.reset();
    command.address = program.address.toString();
    EXPECT_EQ(check(command).inbound, diagnosis::InboundStatus::Open);
}

TEST_F(WithheldUdp, EndsOnlyForTheDurationOfAMembership) {
    laptop.settings.acceptedRisks.clear();
    observe();
    laptop.execute(SetModeCommand{AccessMode::Join});
    ASSERT_TRUE(laptop.awaitState(StateKind::Refused));
    EXPECT_EQ(countPackets(), 0u);
    laptop.execute(AcceptJoinCommand{});
    laptop.cluster.runFor(1min);
    EXPECT_EQ(headline(), "Gossip healthy: all 5 nodes alive");
    laptop.execute(SetModeCommand{AccessMode::Observe});
    laptop.cluster.runFor(10s);
    EXPECT_EQ(countPackets(), 0u);
}

TEST_F(WithheldUdp, AppliesToAJoinThatWaitsForUdp) {
    laptop.host.setUdpBlocked(true);
    observe();
    laptop.execute(SetModeCommand{AccessMode::Join});
    ASSERT_TRUE(laptop.awaitState(StateKind::Refused));
    EXPECT_EQ(countPackets(), 0u);
    laptop.host.setUdpBlocked(false);
    laptop.execute(SetModeCommand{AccessMode::Join});
    EXPECT_TRUE(laptop.await([&] { return laptop.isJoined(); })) << laptop.transcript();
}

TEST_F(WithheldUdp, AlwaysPingRetriesWhileNoNodeAcks) {
    laptop.settings.alwaysPing = true;
    laptop.host.setUdpBlocked(true);
    observe();
    laptop.cluster.runFor(1min);
    EXPECT_GT(countPackets(), 0u);
    EXPECT_TRUE(headline().starts_with("UDP blocked")) << headline();
    laptop.host.setUdpBlocked(false);
    laptop.cluster.runFor(2min);
    EXPECT_EQ(headline(), "Gossip healthy: all 4 nodes alive");
}

TEST_F(WithheldUdp, EndsWhenAProductIsDetected) {
    observeProgram();
    EXPECT_EQ(packets, 0u);
    program.state = test::encodeFullState({{"nfl", {}}, {"sil", {}}});
    EXPECT_GT(countPackets(), 0u);
}

TEST_F(WithheldUdp, ExemptsSwimscopeNodesUntilAnotherProgramJoins) {
    program.meta = base::toBytes("swimscope=0.5.0");
    observeProgram();
    EXPECT_GT(countPackets(), 0u);

    Program other{"", ""};
    other.address = {base::IpAddress::v4(10, 8, 0, 2), kDefaultPort};
    other.start(laptop.cluster, "other");
    other.submit(laptop.cluster, swim::Join{{program.address.toString()}});
    laptop.cluster.runFor(10s);
    EXPECT_EQ(countPackets(), 0u);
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
    laptop.settings.alwaysPing = true;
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

}  // namespace
}  // namespace swimscope::session
