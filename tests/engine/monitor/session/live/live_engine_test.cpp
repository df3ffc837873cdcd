// Runs whole live sessions against simulated clusters.

#include "engine/monitor/session/live/live_engine.h"

#include <cstdlib>
#include <iostream>
#include <map>
#include <set>

#include <gtest/gtest.h>

#include "engine/monitor/session/limits.h"
#include "engine/node/app_protocols/member_role.h"
#include "engine/node/app_protocols/serf/serf_codec.h"
#include "engine/node/swim/membership/member_table.h"
#include "engine/node/swim/membership/transition.h"
#include "engine/node/wire/message_codec.h"
#include "engine/products/products.h"
#include "tests/engine/monitor/session/live/laptop.h"
#include "tests/support/alertmanager_state.h"
#include "tests/support/simulated_host.h"

namespace swimscope::session {
namespace {

TEST(SimulatedSession, TheFirstNodeOfAClusterIsNeverJoining) {
    Program program("", "");
    Laptop laptop;
    laptop.settings.seeds.clear();
    laptop.start();
    ASSERT_TRUE(laptop.awaitState(StateKind::Alone));
    program.start(laptop.cluster);
    const base::Endpoint address = laptop.all<events::SessionStarted>().back().address;
    program.submit(laptop.cluster, swim::Join{{address.toString()}});
    ASSERT_TRUE(laptop.await([&] { return laptop.state().listedBy == 1; }));
    for (const events::ConnectionState& state : laptop.all<events::ConnectionState>()) {
        EXPECT_NE(state.kind, StateKind::Joining) << laptop.transcript();
    }
}

TEST(SimulatedSession, RejoinsAfterSixtySecondsOfflineWithoutSpreadingSuspicions) {
    Laptop laptop;
    laptop.join();
    const auto sumIncarnations = [&laptop] {
        std::uint32_t sum = 0;
        for (sim::HostId id = 1; id <= laptop.cluster.size(); ++id) {
            const swim::Node& node = *laptop.cluster.node(id);
            sum += node.table().incarnation(node.table().find(node.options().name));
        }
        return sum;
    };
    const std::uint32_t before = sumIncarnations();
    laptop.host.setAddress(std::nullopt);
    laptop.cluster.runFor(60s);
    EXPECT_EQ(laptop.state().kind, StateKind::Offline);
    EXPECT_EQ(laptop.countListing(swim::State::Alive), 0u);
    laptop.host.setAddress(laptopIp(0));
    EXPECT_TRUE(laptop.await([&] { return laptop.isJoined(); })) << laptop.transcript();
    laptop.cluster.runFor(30s);
    EXPECT_EQ(sumIncarnations(), before) << "no peer had to refute a suspicion";
}

TEST(SimulatedSession, ReturnsAtANewAddressOnceTheOldEntryIsReaped) {
    for (const base::Duration asleep : {0s, 7s, 20s, 300s}) {
        Laptop laptop;
        laptop.join();
        laptop.host.suspend(asleep, laptopIp(1));
        EXPECT_TRUE(laptop.await([&] { return laptop.isJoined(); }, 80s)) << laptop.transcript();
        EXPECT_EQ(laptop.logOut(), "Left the cluster.");
    }
}

TEST(SimulatedSession, ReportsNoFindingAboutTheNodeOfAnEarlierAttempt) {
    for (const base::Duration asleep : {15s, 200s}) {
        for (const std::uint64_t network : {0u, 1u}) {
            Laptop laptop(serfCluster());
            laptop.join();
            laptop.cluster.runFor(20s);
            laptop.host.suspend(asleep, laptopIp(network));
            laptop.cluster.runFor(2min);
            EXPECT_TRUE(laptop.isJoined()) << laptop.transcript();
            for (const events::StatusEvaluated& update : laptop.all<events::StatusEvaluated>()) {
                for (const diagnosis::Finding& finding : update.status->findings) {
                    ASSERT_EQ(std::ranges::count(finding.nodes, "laptop"), 0) << finding.id;
                }
            }
        }
    }
}

TEST(SimulatedSession, KeepsChangesThatWereMadeBetweenAttempts) {
    Laptop laptop;
    laptop.join();
    ASSERT_TRUE(laptop.execute(SetTagsCommand{{{"a", "1"}}}).ok);
    laptop.host.setCutOff(true);
    ASSERT_TRUE(laptop.await([&] { return !laptop.host.hasLocalNode(); }));
    EXPECT_TRUE(laptop.execute(SetTagsCommand{{{"b", "2"}}}).ok);
    EXPECT_FALSE(laptop.execute(SetTagsCommand{{{"c", std::string(600, 'x')}}}).ok);
    EXPECT_FALSE(laptop.execute(BroadcastCommand{base::toBytes("lost")}).ok);
    EXPECT_FALSE(laptop.execute(HealthCommand{}).ok);
    laptop.cluster.runFor(47s);
    laptop.host.setCutOff(false);
    ASSERT_TRUE(laptop.await([&] { return laptop.isJoined(); })) << laptop.transcript();
    EXPECT_TRUE(base::asText(laptop.cluster.node(2)->find("laptop")->identity->meta())
                    .starts_with("a=1 b=2 s"));
}

TEST(SimulatedSession, StopsAnIsolatedNodeIfAThirdNodeCouldReceiveItsSuspicions) {
    for (const std::uint32_t peers : {1U, 2U, 3U, 8U}) {
        SCOPED_TRACE(peers);
        // With LAN timing, a small cluster is marked dead before the isolation timeout.
        sim::ClusterOptions options = smallCluster();
        options.nodes = peers;
        options.node = sim::ClusterOptions::defaultNodeOptions(swim::Timing::Wan);
        Laptop laptop(options);
        laptop.settings.timing = swim::Timing::Wan;
        laptop.join();
        laptop.cluster.runFor(30s);
        laptop.host.setCutOff(true);
        laptop.cluster.runFor(4 * options.node.probeInterval);
        EXPECT_EQ(laptop.hasReported("No traffic received from any peer"), peers > 1)
            << laptop.transcript();
        EXPECT_EQ(laptop.host.hasLocalNode(), peers == 1);
        laptop.host.setCutOff(false);
        EXPECT_TRUE(laptop.await([&] { return laptop.isJoined(); }, 2min)) << laptop.transcript();
    }
}

TEST(SimulatedSession, ANodeWithoutSeedsOrWithMergeOutlivesItsPeers) {
    for (const std::string way : {"default", "no seeds", "merge"}) {
        SCOPED_TRACE(way);
        Laptop laptop;
        laptop.settings.allowMerge = way == "merge";
        if (way == "no seeds") {
            laptop.settings.seeds.clear();
            laptop.start();
            laptop.cluster.sendCommand(1, swim::Join{{"10.9.0.1"}});
            ASSERT_TRUE(laptop.await([&] { return laptop.isJoined(); }));
        } else {
            laptop.join();
        }
        laptop.host.setCutOff(true);
        EXPECT_EQ(laptop.await([&] { return !laptop.host.hasLocalNode(); }, 3min),
                  way == "default");
        laptop.host.setCutOff(false);
        EXPECT_TRUE(laptop.await([&] { return laptop.isJoined(); })) << laptop.transcript();
    }
}

TEST(SimulatedSession, JoinsWhenTheNetworkAppearsAfterTheStart) {
    Laptop laptop;
    laptop.host.setAddress(std::nullopt);
    laptop.start();
    laptop.cluster.runFor(20s);
    laptop.host.setAddress(laptopIp(0));
    EXPECT_TRUE(laptop.await([&] { return laptop.isJoined(); })) << laptop.transcript();
}

TEST(SimulatedSession, LogoutLeavesGracefully) {
    Laptop laptop;
    laptop.join();
    EXPECT_EQ(laptop.logOut(), "Left the cluster.");
    EXPECT_EQ(laptop.countListing(swim::State::Left), laptop.cluster.size());
    EXPECT_TRUE(laptop.all<swim::CommandResult>().empty());
}

TEST(SimulatedSession, LogoutWithoutANetworkReportsTheLostLeave) {
    Laptop laptop;
    laptop.join();
    laptop.host.setAddress(std::nullopt);
    laptop.cluster.runFor(60s);
    EXPECT_TRUE(laptop.logOut().starts_with("Cannot send the leave message"));
}

TEST(SimulatedSession, StaysOutUntilInboundUdpWorks) {
    Laptop laptop(serfCluster());
    laptop.host.setUdpBlocked(true);
    laptop.start();
    EXPECT_TRUE(laptop.awaitState(StateKind::Refused));
    laptop.host.suspend(20s, laptopIp(1));
    laptop.cluster.runFor(30s);
    EXPECT_EQ(laptop.host.nodeConnections, 0u);
    EXPECT_FALSE(laptop.host.hasLocalNode());
    EXPECT_TRUE(laptop.hasReported("Behind NAT") && laptop.hasReported("from a cluster host"));
    laptop.host.setUdpBlocked(false);
    EXPECT_TRUE(laptop.await([&] { return laptop.isJoined(); })) << laptop.transcript();
    EXPECT_EQ(laptop.all<events::SessionStarted>().back().address.port, kDefaultPort);
}

TEST(SimulatedSession, ANodeWithoutSeedsChecksUdpBeforeItJoins) {
    Laptop laptop;
    const auto seeds = std::exchange(laptop.settings.seeds, {});
    laptop.host.setUdpBlocked(true);
    laptop.start();
    EXPECT_FALSE(laptop.execute(JoinCommand{seeds}).ok);
    EXPECT_TRUE(laptop.state().plan->hasRisk(Risk::InboundUdp));
    EXPECT_TRUE(laptop.host.hasLocalNode());
    EXPECT_EQ(laptop.host.nodeConnections, 0u);
}

TEST(SimulatedSession, DiagnosesASeedAfterAPauseHasCanceledTheCheck) {
    Laptop laptop;
    laptop.settings.seeds = {"10.8.0.1"};
    laptop.start();
    laptop.cluster.runFor(kPreJoinPollTimeout + 300ms);
    laptop.execute(SetPollingCommand{.paused = true});
    EXPECT_TRUE(laptop.await([&] { return laptop.hasReported("Join failed"); }));
}

TEST(SimulatedSession, StoppingWithoutHavingJoinedReportsNoLeave) {
    // The check of inbound UDP is still running after 3 s and has failed after 10 s.
    for (const base::Duration wait : {3s, 10s}) {
        Laptop laptop;
        laptop.host.setUdpBlocked(true);
        laptop.start();
        laptop.cluster.runFor(wait);
        EXPECT_EQ(laptop.execute(LeaveCommand{}).text,
                  "No leave message was needed because the local node had not joined.");
        EXPECT_EQ(laptop.logOut(), "Session ended without joining a cluster.");
        EXPECT_EQ(laptop.host.nodeConnections, 0u);
    }
}

sim::ClusterOptions nomadCluster() {
    sim::ClusterOptions options = smallCluster();
    options.meta = [](sim::HostId) {
        const auto serf = app_protocols::makeSerfProtocol({});
        EXPECT_TRUE(serf->setTags({{"role", "nomad"}, {"region", "global"}}));
        return serf->nodeMeta(wire::kMaxMeta);
    };
    return options;
}

TEST(SimulatedSession, StopsPollingAfterARefusedNodeHasLeft) {
    Laptop laptop(nomadCluster());
    laptop.start();
    ASSERT_TRUE(laptop.awaitState(StateKind::Refused));
    laptop.execute(LeaveCommand{});
    laptop.cluster.runFor(10s);
    laptop.host.records.clear();
    laptop.cluster.runFor(60s);
    for (const events::EventRecord& record : laptop.host.records) {
        ASSERT_FALSE(std::holds_alternative<poller::PollerEvent>(record.event));
    }
}

TEST(SimulatedSession, JoinsServerOnlyClusterOnlyWhenForced) {
    Laptop laptop(nomadCluster());
    laptop.start();
    laptop.cluster.runFor(20s);
    EXPECT_EQ(laptop.state().kind, StateKind::Refused);
    EXPECT_TRUE(laptop.hasReported("only Nomad servers can join"));
    EXPECT_EQ(laptop.host.nodeConnections, 0u);
    EXPECT_TRUE(laptop.execute(AcceptJoinCommand{}).ok);
    EXPECT_TRUE(laptop.await([&] { return laptop.isJoined(); })) << laptop.transcript();
}

TEST(SimulatedSession, CreatesTheNodeOnTheReportedPort) {
    Laptop laptop(serfCluster());
    laptop.settings.bind = "0.0.0.0:0";
    laptop.start();
    laptop.cluster.runFor(1s);
    const auto starts = laptop.all<events::SessionStarted>();
    ASSERT_EQ(starts.size(), 2u);
    EXPECT_EQ(starts[1].app, "serf");
    EXPECT_EQ(starts[1].address, starts[0].address);
}

TEST(SimulatedSession, ReportsTheFallbackFromTheDefaultPort) {
    Laptop laptop;
    const std::array taken{base::Endpoint{base::IpAddress::v4(0, 0, 0, 0), kDefaultPort}};
    const auto agent = static_cast<Environment&>(laptop.host).openTransport(taken);
    laptop.join();
    const std::uint16_t port = laptop.all<events::SessionStarted>().back().address.port;
    EXPECT_TRUE(laptop.hasReported("Port 7946 is in use, so the local node listens on port " +
                                   std::to_string(port)))
        << laptop.transcript();
    for (const events::SessionNotice& notice : laptop.all<events::SessionNotice>()) {
        EXPECT_FALSE(notice.persistent) << laptop.transcript();
    }
}

TEST(SimulatedSession, ObservesWhenAnAttemptCannotBind) {
    Laptop laptop(serfCluster());
    laptop.start();
    laptop.host.failsToBind = true;
    const swim::CommandId id = laptop.host.submit(JoinCommand{laptop.settings.seeds});
    EXPECT_TRUE(laptop.awaitState(StateKind::Observing));
    EXPECT_TRUE(laptop.hasReported("observing instead: address already in use"));
    EXPECT_FALSE(laptop.host.hasLocalNode());
    EXPECT_EQ(laptop.resultsOf(id).size(), 1u);
}

TEST(SimulatedSession, RetriesADeadSeedAndReportsItOnce) {
    Laptop laptop;
    ASSERT_TRUE(laptop.cluster.apply(sim::Kill{1}));
    laptop.start();
    laptop.cluster.runFor(20s);
    EXPECT_EQ(laptop.all<events::EndpointDiagnosed>().size(), 1u);
    ASSERT_TRUE(laptop.cluster.apply(sim::Restart{1}));
    EXPECT_TRUE(laptop.await([&] { return laptop.isJoined(); })) << laptop.transcript();
    EXPECT_TRUE(laptop.hasReported("Joined through"));
}

TEST(SimulatedSession, DiagnosesSeedsOnlyIfNoNodeResponds) {
    Laptop laptop;
    laptop.settings.mode = AccessMode::Observe;
    laptop.settings.seeds.emplace_back("10.8.0.1");
    laptop.start();
    laptop.cluster.runFor(30s);
    ASSERT_TRUE(laptop.cluster.apply(sim::Kill{1}));
    laptop.cluster.runFor(60s);
    EXPECT_EQ(laptop.all<events::StatusEvaluated>().back().status->findings.size(), 2u);
    EXPECT_TRUE(laptop.all<events::EndpointDiagnosed>().empty());
    for (const sim::Kill& kill : {sim::Kill{2}, sim::Kill{3}, sim::Kill{4}}) {
        ASSERT_TRUE(laptop.cluster.apply(kill));
    }
    laptop.cluster.runFor(90s);
    EXPECT_EQ(laptop.all<events::EndpointDiagnosed>().size(), 2u);
}

TEST(SimulatedSession, AcceptsNoPeerBeforeASeedHasBeenChecked) {
    Laptop laptop;
    laptop.settings.seeds = {"10.8.0.1"};
    laptop.start();
    laptop.cluster.runFor(kPreJoinPollTimeout + 100ms);
    laptop.cluster.sendCommand(1, swim::Join{{"10.9.0.1"}});
    laptop.cluster.runFor(60s);
    EXPECT_EQ(laptop.countListing(swim::State::Alive), 0u);
    EXPECT_EQ(laptop.state().kind, StateKind::Connecting);
}

TEST(SimulatedSession, StaysAMemberOverTcpIfUdpFailsAfterTheJoin) {
    Laptop laptop;
    laptop.join();
    laptop.cluster.runFor(20s);
    laptop.host.setUdpBlocked(true);
    EXPECT_FALSE(laptop.await([&] { return !laptop.host.hasLocalNode(); }, 1min))
        << laptop.transcript();
    EXPECT_TRUE(laptop.isJoined()) << laptop.transcript();

    laptop.host.submit(SetMetaCommand{base::toBytes("rack=7"), /*confirmed=*/true});
    laptop.cluster.runFor(2s);
    for (sim::HostId id = 1; id <= laptop.cluster.size(); ++id) {
        EXPECT_EQ(base::asText(laptop.cluster.node(id)->find("laptop")->identity->meta()),
                  "rack=7");
    }
}

TEST(SimulatedSession, ReportsASuspicionThatCannotBeRefutedAndRejoinsAfterTheReap) {
    Program program("", "");
    Laptop laptop;
    program.start(laptop.cluster);
    laptop.settings.seeds = {program.address.toString()};
    laptop.start();
    ASSERT_TRUE(laptop.awaitState(StateKind::Joined));
    laptop.cluster.runFor(20s);
    program.node->datagram(laptop.cluster.now(), laptop.cluster.addressOf(1),
                           wire::encoded(wire::Suspect{swim::kMaxIncarnation, "laptop", "x"}));
    laptop.cluster.drainActions(program.id);
    laptop.cluster.runFor(3min);
    EXPECT_TRUE(laptop.hasReported("It will rejoin after peers reap its entry"));
    EXPECT_EQ(laptop.state().kind, StateKind::Joined) << laptop.transcript();
    EXPECT_EQ(program.node->find("laptop").value().state, swim::State::Alive);
}

TEST(SimulatedSession, RefutesOverTcpWhileUdpIsBlocked) {
    Program program("", "");
    Laptop laptop;
    program.start(laptop.cluster);
    laptop.settings.seeds = {program.address.toString()};
    laptop.settings.pollInterval = 1s;
    laptop.start();
    ASSERT_TRUE(laptop.awaitState(StateKind::Joined));
    laptop.cluster.runFor(20s);
    laptop.host.setUdpBlocked(true);
    laptop.cluster.runFor(20s);
    // A periodic push/pull can refute one suspicion in time, but hardly all of them.
    for (int round = 0; round < 5; ++round) {
        const std::uint32_t incarnation = program.node->find("laptop").value().incarnation;
        program.node->datagram(laptop.cluster.now(), laptop.cluster.addressOf(1),
                               wire::encoded(wire::Suspect{incarnation, "laptop", "x"}));
        laptop.cluster.drainActions(program.id);
        const auto getState = [&] { return program.node->find("laptop").value().state; };
        ASSERT_TRUE(laptop.await([&] { return getState() != swim::State::Suspect; }));
        ASSERT_EQ(getState(), swim::State::Alive) << round << laptop.transcript();
    }
}

TEST(SimulatedSession, YieldsItsNameToAnAgentWithoutALeave) {
    Laptop laptop(serfCluster());
    laptop.join();
    laptop.cluster.runFor(20s);
    const base::Endpoint claimant = *base::Endpoint::parse("10.8.0.7:8301");
    app_protocols::SerfQuery query;
    query.ltime = 9;
    query.addr = base::toBytes(claimant.ip.bytes());
    query.port = claimant.port;
    query.sourceNode = "laptop";
    query.timeoutNs = 1'000'000'000;
    query.name = "_serf_conflict";
    query.payload = base::toBytes("laptop");
    laptop.cluster.sendCommand(1, swim::SendBestEffort{"laptop", app_protocols::encode(query)});
    // A leave would remove the agent from the cluster.
    EXPECT_FALSE(laptop.await([&] { return laptop.countListing(swim::State::Left) > 0; }));
    EXPECT_TRUE(laptop.hasReported("the agent at 10.8.0.7:8301 also uses the name laptop"));
    const std::string name = laptop.all<events::SessionStarted>().back().name;
    EXPECT_NE(name, "laptop");
    EXPECT_EQ(laptop.cluster.node(2)->find(name).value().state, swim::State::Alive);
    EXPECT_EQ(laptop.countListing(swim::State::Alive), 0u);
    EXPECT_EQ(laptop.state().kind, StateKind::Joined) << laptop.transcript();
}

TEST(SimulatedSession, ANodeWithoutSeedsDialsItsPeersAfterASuspend) {
    Laptop laptop;
    laptop.settings.seeds.clear();
    laptop.start();
    const base::Endpoint address = laptop.all<events::SessionStarted>().back().address;
    laptop.cluster.sendCommand(1, swim::Join{{address.toString()}});
    ASSERT_TRUE(laptop.await([&] { return laptop.isJoined(); }));
    laptop.cluster.runFor(20s);
    laptop.host.suspend(5min, laptopIp(0));
    ASSERT_EQ(laptop.countListing(swim::State::Alive), 0u);
    EXPECT_TRUE(laptop.await([&] { return laptop.isJoined(); }, 5s)) << laptop.transcript();
}

TEST(SimulatedSession, ANewSessionAtAnotherAddressJoinsOnceTheDeadEntryIsReaped) {
    Laptop laptop;
    laptop.join();
    laptop.host.crash();
    ASSERT_TRUE(laptop.await([&] { return laptop.countListing(swim::State::Dead) == 4; }, 1min));
    laptop.host.setAddress(laptopIp(1));
    laptop.host.crashAndStart(0s, laptop.settings);
    EXPECT_TRUE(laptop.await([&] { return laptop.isJoined(); }, 2min)) << laptop.transcript();
}

TEST(SimulatedSession, WarnsIfTheConfiguredApplicationIsPlainInASerfCluster) {
    Laptop laptop(serfCluster());
    laptop.settings.app = "plain";
    laptop.join();
    EXPECT_TRUE(laptop.hasReported(
        "The cluster uses Serf, but the local node is configured for plain memberlist"));
}

TEST(SimulatedSession, ObservesIfTheTagsAreTooLargeInTheFormatOfThePeers) {
    Program program("{}", "");
    Laptop laptop;
    program.start(laptop.cluster);
    laptop.settings.seeds = {program.address.toString()};
    for (char key = 'a'; key <= 'z'; ++key) {
        laptop.settings.tags[std::string(1, key)] = std::string(14, 'x');
    }
    laptop.start();
    EXPECT_TRUE(laptop.awaitState(StateKind::Observing));
    EXPECT_TRUE(laptop.hasReported("observing instead: Tags too large: 547 bytes (maximum 512)"))
        << laptop.transcript();
    EXPECT_TRUE(program.peerNames.empty());
}

TEST(SimulatedSession, FailsAnUnfinishedCommandWhenTheNodeStops) {
    Laptop laptop(serfCluster());
    laptop.join();
    laptop.host.setCutOff(true);
    const swim::CommandId id = laptop.host.submit(QueryCommand{{.name = "load", .timeout = 1min}});
    laptop.cluster.runFor(2min);
    ASSERT_EQ(laptop.resultsOf(id).size(), 1u);
    EXPECT_EQ(laptop.resultsOf(id)[0].text,
              "Cannot finish the command: the local node has stopped");
}

/// A node without seeds, which joins the cluster only on a command.
struct JoinCommandResult : testing::Test {
    void start() {
        seeds = std::exchange(laptop.settings.seeds, {});
        laptop.start();
    }

    Laptop laptop{serfCluster()};
    std::vector<std::string> seeds;
};

TEST_F(JoinCommandResult, FailsIfTheNextCommandInterruptsIt) {
    start();
    const swim::CommandId first = laptop.host.submit(JoinCommand{{"10.8.0.1"}});
    EXPECT_TRUE(laptop.execute(JoinCommand{seeds}).ok);
    laptop.cluster.runFor(20s);
    ASSERT_EQ(laptop.resultsOf(first).size(), 1u);
    EXPECT_EQ(laptop.resultsOf(first)[0].text, "Cannot join: the command was interrupted");
    EXPECT_EQ(laptop.host.sessionState().seeds, seeds);
}

TEST_F(JoinCommandResult, FailsIfTheSeedStopsDuringTheChecks) {
    laptop.settings.acceptedRisks.clear();
    laptop.host.setUdpBlocked(true);
    start();
    laptop.cluster.scheduleAt(laptop.cluster.now() + kInboundCheckTimeout / 2,
                              [this] { EXPECT_TRUE(laptop.cluster.apply(sim::Kill{1})); });
    EXPECT_EQ(laptop.execute(JoinCommand{seeds}).text,
              "Cannot join through " + seeds[0] + ": the node has stopped or left");
    EXPECT_EQ(laptop.host.nodeConnections, 0u);
}

TEST_F(JoinCommandResult, FailsIfARunningNodeHasTheName) {
    laptop.settings.name = sim::defaultHostName(2);
    start();
    EXPECT_EQ(laptop.execute(JoinCommand{seeds}).text,
              "The name " + laptop.settings.name + " is in use by the node at " +
                  laptop.cluster.addressOf(2).toString() + ". Join with a different name.");
    EXPECT_EQ(laptop.host.nodeConnections, 0u);
}

TEST_F(JoinCommandResult, FailsIfTheOnlySeedIsTheLocalNode) {
    start();
    const base::Endpoint address = laptop.all<events::SessionStarted>().back().address;
    EXPECT_EQ(laptop.execute(JoinCommand{{address.toString()}}).text,
              "Cannot join any seed: no other node has returned a member list");
    EXPECT_TRUE(laptop.host.sessionState().seeds.empty());
}

std::string swimscopeVersion() {
    Laptop laptop;
    laptop.join();
    const auto meta = laptop.host.status().find("laptop")->identity()->meta();
    return products::all().describeMember(meta).version;
}

TEST(JoinChecks, SendsMetadataAndAckPayloadInTheFormatOfThePeers) {
    const std::string version = swimscopeVersion();
    const std::string text = "swimscope=" + version;
    const std::string json = "{       }";
    const std::string msgpack =
        "\x81\xa9swimscope" + std::string(1, char(0xa0 + version.size())) + version;
    const std::string peerJson = R"({"zone": 1})";
    const std::string peerMsgpack = "\x81\xa1z\x01";
    const struct {
        std::string peerMeta, peerAck, meta, ack;
    } cases[] = {{"", "", text, ""},
                 {"zone=1", "", text, ""},
                 {peerJson, peerJson, json, json},
                 {"{}", "", json, json},
                 {"", peerJson, json, json},
                 {peerMsgpack, "", msgpack, msgpack},
                 {peerJson, peerMsgpack, json, msgpack}};
    for (const auto& entry : cases) {
        SCOPED_TRACE(entry.peerMeta + " / " + entry.peerAck);
        Program program(entry.peerMeta, entry.peerAck);
        Laptop laptop;
        program.start(laptop.cluster);
        laptop.settings.seeds = {program.address.toString()};
        laptop.start();
        laptop.cluster.runFor(5s);
        EXPECT_EQ(program.receivedMeta, Texts{entry.meta});
        EXPECT_EQ(program.receivedAcks, Texts{entry.ack});
        EXPECT_TRUE(app_protocols::isSwimscope(base::asBytes(entry.meta)));
        EXPECT_FALSE(laptop.hasReported("Swimscope cannot generate"));
    }
}

TEST(JoinChecks, EveryWayOfJoiningUsesTheFormatOfThePeers) {
    for (const std::string way : {"late seed", "mode join", "join command"}) {
        SCOPED_TRACE(way);
        Program program("", "{}");
        Laptop laptop;
        laptop.settings.tags = {{"a", "b"}};
        laptop.settings.seeds = {program.address.toString()};
        if (way == "late seed") {
            laptop.start();
            laptop.cluster.runFor(30s);
            program.start(laptop.cluster);
        } else if (way == "mode join") {
            program.start(laptop.cluster);
            laptop.settings.mode = AccessMode::Observe;
            laptop.start();
            laptop.cluster.runFor(10s);
            EXPECT_TRUE(laptop.execute(SetModeCommand{AccessMode::Join}).ok);
        } else {
            program.start(laptop.cluster);
            const auto seeds = std::exchange(laptop.settings.seeds, {});
            laptop.start();
            EXPECT_TRUE(laptop.execute(JoinCommand{seeds}).ok);
        }
        laptop.cluster.runFor(20s);
        EXPECT_EQ(laptop.state().kind, StateKind::Joined) << laptop.transcript();
        ASSERT_EQ(program.receivedMeta.size(), 1u);
        EXPECT_EQ(*program.receivedMeta.begin(), R"({       "a":"b"})");
        ASSERT_EQ(program.receivedAcks.size(), 1u);
        EXPECT_EQ(*program.receivedAcks.begin(), "{       }");
    }
}

TEST(JoinChecks, NamesAnUnknownFormatAmongTheRisks) {
    for (const bool isAck : {false, true}) {
        Program program(isAck ? "" : "\x08\x01", isAck ? "\x08\x01" : "");
        Laptop laptop;
        program.start(laptop.cluster);
        laptop.settings.seeds = {program.address.toString()};
        laptop.settings.acceptedRisks.clear();
        laptop.start();
        laptop.cluster.runFor(60s);
        EXPECT_TRUE(laptop.hasReported(isAck ? "generate an ack payload" : "generate metadata"))
            << laptop.transcript();
        EXPECT_TRUE(program.peerNames.empty());
    }
}

TEST(JoinChecks, HasEmptyMetadataAmongProtobufAndGobPeers) {
    // struct{ Port int } with the value 7, as encoding/gob writes it.
    const std::string gob(
        "\x1a\x7f\x03\x01\x01\x04Meta\x01\xff\x80\x00\x01\x01\x01\x04Port\x01\x04"
        "\x00\x00\x00\x05\xff\x80\x01\x0e\x00",
        33);
    for (const std::string& meta : {std::string("\x0a\x05node1\x10\x07"), gob}) {
        Program program(meta, "");
        Laptop laptop;
        program.start(laptop.cluster);
        laptop.settings.seeds = {program.address.toString()};
        laptop.start();
        ASSERT_TRUE(laptop.awaitState(StateKind::Joined)) << laptop.transcript();
        EXPECT_EQ(program.receivedMeta, Texts{""});
        EXPECT_TRUE(laptop.hasReported("Swimscope cannot generate metadata"));
        laptop.cluster.runFor(1min);
        EXPECT_TRUE(laptop.host.status().headline.isHealthy()) << laptop.transcript();
    }
}

TEST(JoinChecks, SendsConfiguredPayloadsUnchangedAndWithoutAWarning) {
    Program program("\x08\x01", "\x08\x01");
    Laptop laptop;
    program.start(laptop.cluster);
    laptop.settings.seeds = {program.address.toString()};
    laptop.settings.meta = base::Bytes{8, 2};
    laptop.settings.ackPayload = base::Bytes{8, 3};
    laptop.start();
    laptop.cluster.runFor(5s);
    EXPECT_EQ(program.receivedMeta, Texts{"\x08\x02"});
    EXPECT_EQ(program.receivedAcks, Texts{"\x08\x03"});
    EXPECT_FALSE(laptop.hasReported("Swimscope cannot generate"));
}

TEST(JoinChecks, JoinsAlertmanagerOnlyWhenForcedAndWithANameThatSortsLast) {
    for (const bool hasOption : {false, true}) {
        Program replica("", "");
        replica.state = test::encodeFullState({{"nfl", {}}, {"sil", {}}});
        Laptop laptop;
        laptop.settings.seeds = {replica.address.toString()};
        if (hasOption) {
            laptop.settings.acceptedRisks.insert(Risk::Application);
        }
        laptop.start();
        // A request that precedes the refusal does not override it.
        EXPECT_FALSE(laptop.execute(AcceptJoinCommand{}).ok);
        laptop.cluster.runFor(10s);
        replica.start(laptop.cluster, "replica");
        laptop.cluster.runFor(20s);
        EXPECT_TRUE(laptop.hasReported("a failed peer for 6 hours")) << laptop.transcript();
        if (!hasOption) {
            EXPECT_EQ(laptop.state().kind, StateKind::Refused);
            EXPECT_TRUE(replica.peerNames.empty());
            laptop.execute(AcceptJoinCommand{});
        }
        EXPECT_TRUE(laptop.awaitState(StateKind::Joined)) << laptop.transcript();
        EXPECT_EQ(replica.peerNames, Texts{"~laptop"});
        EXPECT_EQ(laptop.host.status().find("laptop"), nullptr);
    }
}

TEST(JoinChecks, MergesASingleNodeOnlyOnRequest) {
    for (const std::string way : {"seeds", "join command", "second join"}) {
        SCOPED_TRACE(way);
        Program single("", "");
        Laptop laptop;
        single.start(laptop.cluster);
        const std::vector seeds{laptop.settings.seeds.front(), single.address.toString()};
        if (way == "seeds") {
            laptop.settings.seeds = seeds;
            laptop.settings.acceptedRisks.insert(Risk::Application);
            laptop.start();
            EXPECT_TRUE(laptop.awaitState(StateKind::Refused)) << laptop.transcript();
        } else if (way == "join command") {
            laptop.settings.seeds.clear();
            laptop.start();
            EXPECT_FALSE(laptop.execute(JoinCommand{seeds}).ok);
        } else {
            laptop.join();
            EXPECT_FALSE(laptop.execute(JoinCommand{{seeds.back()}}).ok);
        }
        laptop.cluster.runFor(20s);
        EXPECT_TRUE(single.peerNames.empty());
        EXPECT_TRUE(laptop.execute(JoinCommand{seeds, /*allowMerge=*/true}).ok);
        EXPECT_TRUE(laptop.await([&] { return single.peerNames.size() == 5; }, 120s));
    }
}

/// Applies random faults and commands to a session.
class RandomSession : public testing::TestWithParam<std::uint64_t> {
protected:
    void SetUp() override {
        std::cout << "repeat with SWIMSCOPE_SEED=" << GetParam() << "\n";
        laptop.settings.app = random.nextBelow(2) == 0 ? "auto" : "plain";
        laptop.settings.emitMetrics = random.nextBelow(2) == 0;
    }
    void TearDown() override {
        laptop.host.finish();
        EXPECT_TRUE(laptop.await([&] { return laptop.host.hasEnded(); }));
        for (const swim::CommandId id : commands) {
            EXPECT_EQ(laptop.resultsOf(id).size(), 1u) << "results of command " << id;
        }
        if (HasFailure()) {
            std::cout << laptop.transcript();
        }
    }

    /// Returns up to a minute. Short times are likely, so that inputs hit transient states.
    base::Duration drawTime() {
        return std::chrono::milliseconds(
            random.nextBelow(std::uint64_t{1} << random.nextBelow(17)));
    }
    void submit(SessionCommand command) {
        commands.push_back(laptop.host.submit(std::move(command)));
    }
    void submitRandomCommand() {
        const sim::HostId peer = static_cast<sim::HostId>(1 + random.nextBelow(3));
        const std::string address = laptop.cluster.addressOf(peer).toString();
        const std::vector<SessionCommand> choices{
            SetModeCommand{AccessMode::Join},
            SetModeCommand{AccessMode::Join},
            AcceptJoinCommand{},
            SendCommand{sim::defaultHostName(peer), base::toBytes("hello")},
            SetModeCommand{AccessMode::Observe},
            SetModeCommand{AccessMode::ObserveTcp},
            JoinCommand{{address}},
            PingCommand{sim::defaultHostName(peer)},
            BroadcastCommand{base::toBytes("hello")},
            SetTagsCommand{{{"rack", address}}},
            MembersCommand{},
            poller::PollerCommand(poller::FetchMembers{address})};
        submit(choices[random.nextBelow(choices.size())]);
    }
    void applyRandomFault() {
        SimulatedHost& host = laptop.host;
        const auto network = laptopIp(random.nextBelow(3));
        switch (random.nextBelow(6)) {
            case 0:
                return host.setAddress(std::nullopt);
            case 1:
                return host.setAddress(network);
            case 2:
                return host.suspend(drawTime(), network);
            case 3:
                return host.setUdpBlocked(random.nextBelow(2) == 0);
            case 4:
                return setLoss(random.nextBelow(2) == 0 ? 0.1 : 0);
            default:
                return togglePeer();
        }
    }
    void setLoss(double loss) { EXPECT_TRUE(laptop.cluster.apply(sim::SetLoss{{}, loss})); }
    void togglePeer() {
        EXPECT_TRUE(laptop.cluster.apply(laptop.cluster.node(4) ? sim::Fault(sim::Kill{4})
                                                                : sim::Fault(sim::Restart{4})));
    }
    /// Runs random steps and then ends all faults.
    void runSteps() {
        laptop.start();
        for (int step = 0; step < 30; ++step) {
            laptop.cluster.runFor(drawTime());
            if (random.nextBelow(2) == 0) {
                submitRandomCommand();
            } else {
                applyRandomFault();
            }
        }
        laptop.host.setAddress(laptop.host.address().value_or(laptopIp(0)));
        laptop.host.setUdpBlocked(false);
        setLoss(0);
        if (laptop.cluster.node(4) == nullptr) {
            togglePeer();
        }
    }

    base::Random random{GetParam()};
    Laptop laptop{smallCluster(GetParam())};
    std::vector<swim::CommandId> commands;
};

TEST_P(RandomSession, JoinsAfterTheFaultsEndAndLeavesGracefully) {
    runSteps();
    laptop.cluster.runFor(15s);
    if (laptop.state().mode != AccessMode::Join) {
        submit(SetModeCommand{AccessMode::Join});
    }
    laptop.cluster.runFor(4min);
    ASSERT_TRUE(laptop.isJoined());
    EXPECT_TRUE(laptop.execute(SetModeCommand{AccessMode::Observe}).ok);
    laptop.cluster.runFor(5s);
    EXPECT_EQ(laptop.countListing(swim::State::Left), laptop.cluster.size());
}

TEST_P(RandomSession, ObserveModeLeavesNoMemberBehind) {
    runSteps();
    submit(SetModeCommand{AccessMode::Observe});
    laptop.cluster.runFor(15s);
    EXPECT_FALSE(laptop.host.hasLocalNode());
    EXPECT_EQ(laptop.state().kind, StateKind::Observing);
    const std::size_t connections = laptop.host.nodeConnections;
    laptop.cluster.runFor(2min);
    EXPECT_EQ(laptop.host.nodeConnections, connections);
    EXPECT_EQ(laptop.countListing(swim::State::Alive), 0u);
}

TEST_P(RandomSession, NeverAnnouncesATakenName) {
    laptop.settings.name = sim::defaultHostName(2);
    laptop.start();
    for (int step = 0; step < 30; ++step) {
        laptop.cluster.runFor(drawTime());
        if (random.nextBelow(4) == 0) {
            togglePeer();
        } else {
            submitRandomCommand();
        }
        ASSERT_EQ(laptop.host.nodeConnections, 0u);
    }
    laptop.cluster.runFor(30s);
    EXPECT_EQ(laptop.host.nodeConnections, 0u);
    EXPECT_FALSE(laptop.host.hasLocalNode());
}

/// Returns the seeds 1 to 10, or only SWIMSCOPE_SEED if it is set.
auto sessionSeeds() {
    const char* chosen = std::getenv("SWIMSCOPE_SEED");
    const std::uint64_t first = chosen ? std::strtoull(chosen, nullptr, 10) : 1;
    return testing::Range(first, first + (chosen ? 1 : 10));
}

INSTANTIATE_TEST_SUITE_P(Seeds, RandomSession, sessionSeeds());

}  // namespace
}  // namespace swimscope::session
