// Checks the consent to a join, and that the local node keeps clusters apart.

#include "engine/monitor/session/demo/demo_identity.h"
#include "engine/monitor/session/live/join/join_planner.h"
#include "engine/node/app_protocols/envelope/envelope.h"
#include "engine/node/app_protocols/serf/serf_codec.h"
#include "engine/node/app_protocols/serf/serf_state_codec.h"
#include "engine/node/app_protocols/tags.h"
#include "tests/engine/monitor/session/live/laptop.h"

namespace swimscope::session {
namespace {

TEST(JoinPlan, EveryWayOfJoiningAnUnknownProgramWaitsForConsent) {
    for (const std::string way : {"start", "mode join", "join command", "join from Observe"}) {
        SCOPED_TRACE(way);
        Program program(R"({"grpc": "a"})", "");
        Laptop laptop;
        program.start(laptop.cluster);
        const std::vector seeds{program.address.toString()};
        laptop.settings.acceptedRisks.clear();
        laptop.settings.seeds = way == "join command" ? std::vector<std::string>() : seeds;
        if (way == "mode join" || way == "join from Observe") {
            laptop.settings.mode = AccessMode::Observe;
        }
        laptop.start();
        laptop.cluster.runFor(5s);
        if (way.starts_with("join")) {
            laptop.execute(JoinCommand{seeds});
        }
        for (int repeat = 0; repeat < 2; ++repeat) {
            laptop.execute(SetModeCommand{AccessMode::Join});
            laptop.cluster.runFor(30s);
        }
        EXPECT_TRUE(program.peerNames.empty());
        ASSERT_EQ(laptop.state().plan->risks.size(), 2u) << laptop.transcript();
        EXPECT_EQ(laptop.state().plan->peerName, "program");
        EXPECT_EQ(laptop.state().plan->peerMeta, program.meta);
        EXPECT_TRUE(laptop.hasReported("no value for grpc"));
        EXPECT_TRUE(laptop.hasReported("can remain after the local node leaves"));
        EXPECT_EQ(base::asText(laptop.state().plan->meta), "{       }");
        EXPECT_TRUE(laptop.hasReported("risks are accepted") && laptop.hasReported("need no join"));

        EXPECT_FALSE(laptop.execute(AcceptJoinCommand{.meta = base::Bytes(513)}).ok);
        laptop.execute(
            AcceptJoinCommand{.meta = base::toBytes("m"), .ackPayload = base::toBytes("a")});
        // The edited metadata is not JSON, which the user has not been asked about.
        ASSERT_TRUE(laptop.awaitState(StateKind::Refused));
        EXPECT_EQ(laptop.state().plan->openRisks(), std::set{Risk::MetaFormat});
        EXPECT_TRUE(program.peerNames.empty());
        EXPECT_TRUE(laptop.execute(AcceptJoinCommand{}).ok);
        EXPECT_TRUE(laptop.awaitState(StateKind::Joined)) << laptop.transcript();
        laptop.execute(SetModeCommand{AccessMode::Observe});
        EXPECT_TRUE(laptop.awaitState(StateKind::Observing));
        laptop.execute(SetModeCommand{AccessMode::Join});
        EXPECT_TRUE(laptop.awaitState(StateKind::Joined)) << laptop.transcript();
        laptop.cluster.runFor(5s);
        EXPECT_EQ(program.receivedMeta, Texts{"m"});
        EXPECT_EQ(program.receivedAcks, Texts{"a"});
    }
}

TEST(JoinPlan, JoinIsOneRowWithoutTheAcceptedRisks) {
    Program program(R"({"grpc": "a"})", "");
    Laptop laptop;
    program.start(laptop.cluster);
    laptop.settings.acceptedRisks.clear();
    laptop.settings.seeds = {program.address.toString()};
    laptop.start();
    ASSERT_TRUE(laptop.awaitState(StateKind::Refused));
    const std::size_t earlierCount = laptop.all<events::JournalEntry>().size();
    EXPECT_TRUE(laptop.execute(AcceptJoinCommand{}).ok);
    ASSERT_TRUE(laptop.awaitState(StateKind::Joined));
    const auto entries = laptop.all<events::JournalEntry>();
    std::string rows;
    for (std::size_t i = earlierCount; i < entries.size(); ++i) {
        if (!entries[i].isRoutine) {
            rows += entries[i].text.english() + "\n";
        }
    }
    EXPECT_EQ(rows, "Joined through program (member list has 1 node)\n");
}

TEST(JoinPlan, AnnouncesOnlyTheEditedName) {
    Program program("{}", "");
    Laptop laptop;
    program.start(laptop.cluster);
    laptop.settings.seeds = {program.address.toString()};
    laptop.settings.acceptedRisks.clear();
    laptop.start();
    ASSERT_TRUE(laptop.awaitState(StateKind::Refused));
    for (const std::string name : {"program", "", "a\nb"}) {
        EXPECT_FALSE(laptop.execute(AcceptJoinCommand{.name = name}).ok) << name;
        laptop.cluster.runFor(10s);
        EXPECT_EQ(laptop.state().plan->name, "laptop");
    }
    EXPECT_TRUE(
        laptop.execute(AcceptJoinCommand{.meta = base::toBytes("{}"), .name = "edited"}).ok);
    EXPECT_TRUE(laptop.awaitState(StateKind::Joined)) << laptop.transcript();
    EXPECT_EQ(program.peerNames, Texts{"edited"});
    EXPECT_EQ(program.receivedMeta, Texts{"{}"});
}

TEST(JoinPlan, AsksAgainIfTheEditedNameBelongsToAFailedAgent) {
    Laptop laptop(serfCluster());
    ASSERT_TRUE(laptop.cluster.apply(sim::Kill{3}));
    laptop.cluster.runFor(12s);
    laptop.settings.joinConfirmation = JoinConfirmation::Always;
    laptop.start();
    ASSERT_TRUE(laptop.awaitState(StateKind::Refused));
    const std::string name = sim::defaultHostName(3);
    const events::JoinRiskKinds risks{Risk::Membership, Risk::NameReuse};
    EXPECT_TRUE(laptop.execute(AcceptJoinCommand{.risks = risks, .name = name}).ok);
    laptop.cluster.runFor(15s);
    EXPECT_EQ(laptop.state().plan->name, name) << laptop.transcript();
    EXPECT_EQ(laptop.state().plan->openRisks(), std::set{Risk::NameReuse});
    EXPECT_EQ(laptop.host.nodeConnections, 0u);
    EXPECT_TRUE(laptop.execute(AcceptJoinCommand{.name = "free"}).ok);
    EXPECT_TRUE(laptop.awaitState(StateKind::Joined)) << laptop.transcript();
}

TEST(JoinPlan, AsksAboutAReapedSerfNameWhoseOwnerIsUnknown) {
    for (const std::string name : {"laptop", "other"}) {
        Program agent("", "");
        app_protocols::SerfPushPull state;
        state.statusLTimes = {{"program", 1}, {name, 2}};
        agent.state = app_protocols::encode(state);
        Laptop laptop;
        agent.start(laptop.cluster);
        laptop.settings.seeds = {agent.address.toString()};
        laptop.start();
        laptop.cluster.runFor(20s);
        // This agent answers no query for the tags of the reaped member.
        EXPECT_EQ(laptop.state().plan->hasRisk(Risk::NameReuse), name == "laptop");
        EXPECT_EQ(laptop.host.nodeConnections == 0, name == "laptop");
    }
}

TEST(JoinPlan, ListsAllRisksAtOnceAndAcceptsOnlyTheGivenOnes) {
    Program other("", "");
    Laptop laptop;
    other.start(laptop.cluster, sim::defaultHostName(1));
    laptop.settings.seeds.push_back(other.address.toString());
    laptop.settings.acceptedRisks.clear();
    laptop.host.setUdpBlocked(true);
    laptop.start();
    ASSERT_TRUE(laptop.awaitState(StateKind::Refused));
    EXPECT_EQ(laptop.state().plan->openRisks(),
              (std::set{Risk::UnknownProgram, Risk::Merge, Risk::InboundUdp}));
    laptop.execute(AcceptJoinCommand{std::set{Risk::UnknownProgram, Risk::InboundUdp}});
    laptop.cluster.runFor(30s);
    EXPECT_EQ(laptop.state().plan->openRisks(), std::set{Risk::Merge});
    EXPECT_EQ(laptop.host.nodeConnections, 0u);
}

TEST(JoinPlan, DoesNotShowAFormerLocalNodeAsAliveBeforeTheConsent) {
    Laptop laptop;
    laptop.join();
    laptop.logOut();
    laptop.settings.acceptedRisks.clear();
    laptop.settings.mode = AccessMode::Observe;
    laptop.host.crashAndStart(2s, laptop.settings);
    laptop.cluster.runFor(7s);
    laptop.execute(SetModeCommand{AccessMode::Join});
    EXPECT_FALSE(laptop.await(
        [&] {
            const diagnosis::MemberStatus* former = laptop.host.status().find("laptop");
            return former && former->verdict() == diagnosis::Verdict::Alive;
        },
        15s));
    EXPECT_EQ(laptop.state().kind, StateKind::Refused);
}

struct PlannedPeer {
    std::string address;
    std::string meta = {};
    std::string name = "n1";
};

/// `peers` must be sorted by name.
poller::MemberViewRef makePlannedView(const std::vector<PlannedPeer>& peers) {
    auto view = std::make_shared<poller::MemberView>();
    for (const PlannedPeer& peer : peers) {
        view->rows.edit().push_back(
            {wire::Identity::create(peer.name, *base::Endpoint::parse(peer.address),
                                    base::asBytes(peer.meta), {}),
             1, wire::NodeState::Alive});
    }
    return view;
}

/// Plans a join at 10.0.0.9 of a plain memberlist cluster.
events::JoinPlan planFor(
    const std::vector<PlannedPeer>& peers, const SessionConfig& config = {},
    app_protocols::PayloadFormat ackFormat = app_protocols::PayloadFormat::Empty) {
    const poller::MemberViewRef view = makePlannedView(peers);
    const base::Endpoint address = *base::Endpoint::parse("10.0.0.9:1");
    return planJoin(config, {.view = view, .ackFormat = ackFormat, .address = address}).plan;
}

bool listsRisk(const events::JoinPlan& plan, std::string_view text) {
    return std::ranges::any_of(plan.risks, [text](const events::JoinRisk& risk) {
        return risk.text.english().find(text) != std::string::npos;
    });
}

TEST(JoinPlan, ExemptLoopbackNodeDoesNotExemptAnotherClusterOfAMerge) {
    const poller::MemberViewRef local = makePlannedView({{"127.0.0.1:1"}});
    const poller::MemberViewRef remote = makePlannedView({{"10.0.0.1:2", "", "n2"}});
    EXPECT_FALSE(planJoin({}, {.view = local}).plan.needsConsent());
    EXPECT_TRUE(planJoin({}, {.view = local, .otherViews = {remote}}).plan.needsConsent());
    EXPECT_TRUE(planJoin({}, {.view = remote, .otherViews = {local}}).plan.needsConsent());
}

TEST(JoinPlan, ExemptsOnlyASingleLoopbackNodeWithoutPayloads) {
    SessionConfig remote;
    remote.isRemote = true;
    EXPECT_FALSE(planFor({{"127.0.0.1:1"}}).needsConsent());
    EXPECT_FALSE(planFor({{"127.0.0.1:1"}, {"127.0.0.1:2", "swimscope=1", "n2"}}).needsConsent());
    EXPECT_TRUE(planFor({{"127.0.0.1:1"}, {"127.0.0.1:2", "", "n2"}}).needsConsent());
    EXPECT_TRUE(planFor({{"127.0.0.1:1"}}, remote).needsConsent());
    EXPECT_TRUE(planFor({{"127.0.0.1:1", "", "localhost:8001"}}).needsConsent());
    EXPECT_TRUE(planFor({{"127.0.0.1:1"}, {"10.0.0.1:1", "", "n2"}}).needsConsent());
    for (const std::string meta : {"{}", R"({"id": 1})", "zone=a", "\x81\xa1z\x01", "\x08\x01"}) {
        EXPECT_TRUE(planFor({{"127.0.0.1:1", meta}}).needsConsent()) << meta;
    }
    for (const auto ack :
         {app_protocols::PayloadFormat::Json, app_protocols::PayloadFormat::Unknown}) {
        EXPECT_TRUE(planFor({{"127.0.0.1:1"}}, {}, ack).needsConsent());
    }
}

TEST(JoinPlan, AsksNothingAboutSwimscopeNodesOrTheDemo) {
    EXPECT_TRUE(planFor({{"10.0.0.1:1", "swimscope=1 zone=a"}}).risks.empty());
    SessionConfig config;
    config.settings.joinConfirmation = JoinConfirmation::Products;
    for (const DemoIdentity& identity : kDemoIdentities) {
        const std::string meta(base::asText(*app_protocols::encodeTagText(identity.tags())));
        const PlannedPeer example{"127.0.0.1:2", "language=go", "zz"};
        EXPECT_TRUE(planFor({{"127.0.0.1:1", meta, identity.name}, example}, config).risks.empty());
        EXPECT_TRUE(planFor({{"127.0.0.1:1", meta + " id=1", identity.name}}).needsConsent());
        EXPECT_TRUE(planFor({{"10.0.0.1:1", meta, identity.name}}).needsConsent());
    }
}

TEST(JoinPlan, ListsOnlyTheRisksThatApply) {
    const PlannedPeer json{"10.0.0.1:1", R"({"id": 1, "net": {"port": 2}})"};
    EXPECT_EQ(planFor({{"10.0.0.1:1"}}).risks.size(), 1u);
    EXPECT_TRUE(listsRisk(planFor({json}), "no value for id and net.port."));
    EXPECT_TRUE(listsRisk(planFor({{"10.0.0.1:1", "\x81\xa1z\x01"}}), "no value for z."));
    EXPECT_FALSE(listsRisk(planFor({json}), "fail to parse"));

    SessionConfig config;
    config.settings.meta = base::toBytes(R"({"id": 7})");
    EXPECT_TRUE(listsRisk(planFor({json}, config), "no value for net.port."));
    config.settings.meta = base::toBytes("id=7 net.port=8");
    EXPECT_FALSE(listsRisk(planFor({json}, config), "no value for"));
    EXPECT_TRUE(listsRisk(planFor({json}, config), "not a valid JSON"));
    config.settings.meta = base::toBytes(R"({"id": null, "net": {"port": "8"}})");
    EXPECT_TRUE(listsRisk(planFor({json}, config), "another type for net.port."));
    config.settings.ackPayload = base::toBytes("{,}");
    EXPECT_FALSE(planFor({json}, config).hasRisk(Risk::AckFormat));
    EXPECT_TRUE(
        planFor({json}, config, app_protocols::PayloadFormat::Json).hasRisk(Risk::AckFormat));

    const PlannedPeer neighbor{"10.0.0.9:2", "", "n2"};
    EXPECT_TRUE(listsRisk(planFor({json, neighbor}), "If the program sends broadcasts"));
    EXPECT_TRUE(listsRisk(planFor({json, neighbor}), "shares the IP address 10.0.0.9 with n2."));
    EXPECT_FALSE(listsRisk(planFor({json, neighbor, {"10.0.0.9:3", "", "n3"}}), "shares the IP"));
}

TEST(JoinPlan, BindsToLoopbackOrAsksBeforeExposingALoopbackNode) {
    const struct {
        std::vector<std::string> seeds;
        std::vector<std::string> members;
        std::string bound;
        bool asks = false;
        std::string bind = {};
        std::string advertise = {};
    } cases[] = {
        {{"127.0.0.1:7000"}, {"127.0.0.1:7000", "127.0.3.9:7000"}, "127.0.0.1"},
        {{"localhost:7000"}, {"[::1]:7000"}, "::1"},
        {{"127.0.0.1:7000"}, {"10.0.0.1:7946"}, ""},
        {{"127.0.0.1:7000"}, {"127.0.0.1:7000", "10.0.0.1:7946"}, "", true},
        {{"127.0.0.1:7000", "10.0.0.1"}, {"127.0.0.1:7000"}, "", true},
        {{"127.0.0.1:7000"}, {"127.0.0.1:7000"}, "", false, "0.0.0.0"},
        {{"127.0.0.1:7000"}, {"127.0.0.1:7000"}, "127.0.0.1", false, ":7950"},
        {{"127.0.0.1:7000"}, {"127.0.0.1:7000"}, "", true, "", "10.0.0.9"},
        {{"127.0.0.1:7000"}, {"127.0.0.1:7000"}, "127.0.0.2", false, "", "127.0.0.2:7946"}};
    for (const auto& entry : cases) {
        SCOPED_TRACE(&entry - cases);
        auto view = std::make_shared<poller::MemberView>();
        view->address = *base::Endpoint::parse("127.0.0.1:7000");
        const auto add = [&view](const std::string& address, wire::NodeState state) {
            const std::string name = "n" + std::to_string(view->rows.size());
            view->rows.edit().push_back(
                {wire::Identity::create(name, *base::Endpoint::parse(address), {}, {}), 1, state});
        };
        add("10.0.0.7:7946", wire::NodeState::Left);
        for (const std::string& member : entry.members) {
            add(member, wire::NodeState::Alive);
        }
        SessionConfig config;
        config.settings.bind = entry.bind;
        config.settings.advertise = entry.advertise;
        const auto ip = selectLoopbackIp(config.settings, entry.seeds, {view});
        EXPECT_EQ(ip ? ip->toString() : "", entry.bound);
        const PlannedJoin planned = planJoin(config, {.view = view, .loopbackIp = ip});
        EXPECT_EQ(planned.plan.openRisks().contains(Risk::LoopbackExposure), entry.asks);
    }
}

TEST(JoinPlan, ListsTheMostSpecificRiskFirst) {
    const auto startsWith = [](const std::vector<PlannedPeer>& peers, std::string_view text) {
        SessionConfig config;
        config.settings.joinConfirmation = JoinConfirmation::Always;
        return planFor(peers, config).risks.at(0).text.english().starts_with(text);
    };
    for (const std::string name : {"10.0.0.1:8080", "[fd00::1]:80", "db-0.db:7000", "http://a"}) {
        const PlannedPeer peer{"10.0.0.1:1", "id=1", name};
        EXPECT_TRUE(startsWith({peer}, "The program may send requests")) << name;
        EXPECT_TRUE(startsWith({peer, {"10.0.0.2:1", "", "z"}}, "The program may read")) << name;
    }
    for (const std::string name : {"n1", "redis:7", "10.0.0.1", "fd00::100"}) {
        EXPECT_TRUE(startsWith({{"10.0.0.1:1", "", name}}, "The program may assign")) << name;
    }
}

TEST(JoinPlan, AsksIfAllSerfNodesHaveAnAddressTagThatTheLocalNodeLacks) {
    const app_protocols::Tags consul{
        {"role", "node"}, {"dc", "a"},    {"vsn", "2"}, {"vsn_min", "2"},
        {"vsn_max", "3"}, {"build", "1"}, {"id", "x"},  {"rpc_addr", "10.0.0.1:8300"}};
    const struct {
        app_protocols::Tags peers;
        bool asks;
        app_protocols::Tags own = {};
        sim::HostId untaggedHost = sim::kNoHost;
    } cases[] = {{{{"rpc_addr", "127.0.0.1:8400"}}, true},
                 {{{"raft", "db-0.db.svc:7000"}, {"zone", "a"}}, true},
                 {{{"api", "http://db-0/v1"}}, true},
                 {{{"ip", "fd00::1"}}, true},
                 {{{"advertise_addr", "db-0"}}, true},
                 {{{"rpc_addr", ":8400"}}, true, {{"zone", "a"}}},
                 {{{"rpc_addr", ":8400"}}, false, {{"rpc_addr", ":1"}}},
                 {{{"rpc_addr", ":8400"}}, false, {}, 3},
                 {{{"image", "redis:7"}, {"backup", "02:30"}, {"version", "1.2.3"}}, false},
                 {consul, false}};
    for (const auto& entry : cases) {
        SCOPED_TRACE(entry.peers.begin()->first);
        sim::ClusterOptions options = serfCluster();
        options.meta = [&entry](sim::HostId id) {
            return app_protocols::encodeTagMap(id == entry.untaggedHost ? app_protocols::Tags()
                                                                        : entry.peers);
        };
        Laptop laptop(options);
        laptop.settings.acceptedRisks.clear();
        laptop.settings.tags = entry.own;
        laptop.start();
        if (entry.asks) {
            ASSERT_TRUE(laptop.awaitState(StateKind::Refused)) << laptop.transcript();
            EXPECT_EQ(laptop.host.nodeConnections, 0u);
            EXPECT_TRUE(laptop.hasReported("lacks " + entry.peers.begin()->first + "."));
            EXPECT_FALSE(laptop.hasReported("need no join"));
            EXPECT_TRUE(laptop.execute(AcceptJoinCommand{}).ok);
        }
        EXPECT_TRUE(laptop.awaitState(StateKind::Joined)) << laptop.transcript();
    }
}

TEST(JoinPlan, ConfirmsSerfWithoutTheRisksOfAProgram) {
    Laptop laptop(serfCluster());
    laptop.settings.joinConfirmation = JoinConfirmation::Products;
    laptop.start();
    ASSERT_TRUE(laptop.awaitState(StateKind::Refused));
    EXPECT_EQ(laptop.state().plan->app, "serf");
    EXPECT_EQ(laptop.state().plan->risks.size(), 1u);
    EXPECT_TRUE(laptop.state().plan->hasRisk(Risk::Membership));
}

TEST(JoinPlan, AdoptsTheVersionsOfThePeersWithoutReportingAChange) {
    Program program("{}", "");
    program.versions = {3, 5, 3, 7, 7, 7};
    Laptop laptop;
    program.start(laptop.cluster);
    laptop.settings.seeds = {program.address.toString()};
    laptop.start();
    EXPECT_TRUE(laptop.awaitState(StateKind::Joined)) << laptop.transcript();
    EXPECT_EQ(std::ranges::count(laptop.all<events::SessionStarted>(), "plain",
                                 &events::SessionStarted::app),
              1);
    EXPECT_EQ(std::ranges::count(laptop.all<diagnosis::Change>(),
                                 diagnosis::Change::Kind::TagsChanged, &diagnosis::Change::kind),
              0);
}

/// The parameters are the number of nodes in the first cluster, and the seconds between the joins.
class SecondCluster : public testing::TestWithParam<std::tuple<int, int>> {};

TEST_P(SecondCluster, StaysApartFromTheFirstDespiteEqualNames) {
    const auto [nodes, downtime] = GetParam();
    Program second("", "");
    sim::ClusterOptions options = smallCluster();
    options.nodes = static_cast<std::uint32_t>(nodes);
    Laptop laptop(options);
    second.start(laptop.cluster, sim::defaultHostName(1));
    laptop.join();
    laptop.settings.seeds = {second.address.toString()};
    laptop.host.crashAndStart(std::chrono::seconds(downtime), laptop.settings);
    laptop.host.records.clear();
    for (int redial = 0; redial < 10; ++redial) {
        laptop.cluster.sendCommand(1, swim::Join{{"10.9.0.1"}});
        ASSERT_TRUE(laptop.cluster.apply(
            sim::SetMeta{static_cast<sim::HostId>(nodes), base::toBytes(std::to_string(redial))}));
        second.submit(laptop.cluster, swim::UpdateNode{});
        laptop.cluster.runFor(1s);
    }
    // The leave has the name of the second cluster's node.
    ASSERT_TRUE(laptop.cluster.apply(sim::LeaveGracefully{1, /*keepRunning=*/true}));
    laptop.cluster.runFor(2min);
    EXPECT_EQ(laptop.state().kind, StateKind::Joined) << laptop.transcript();
    EXPECT_EQ(second.peerNames, Texts{"laptop"});
    EXPECT_EQ(laptop.host.status().members.size(), 2u);
    EXPECT_TRUE(laptop.all<swim::NodeNameConflict>().empty());
    EXPECT_TRUE(laptop.all<swim::NodeLeft>().empty());
    EXPECT_FALSE(laptop.all<swim::PeerInputRejected>().empty());
}

TEST_P(SecondCluster, IsNotDisclosedToTheFirst) {
    const auto [nodes, downtime] = GetParam();
    Program first("", "");
    sim::ClusterOptions options = smallCluster();
    options.nodes = static_cast<std::uint32_t>(nodes);
    Laptop laptop(options);
    first.start(laptop.cluster);
    const LiveSettings second = laptop.settings;
    laptop.settings.seeds = {first.address.toString()};
    laptop.start();
    ASSERT_TRUE(laptop.awaitState(StateKind::Joined));
    laptop.host.crashAndStart(std::chrono::seconds(downtime), second);
    for (int step = 0; step < 200; ++step) {
        first.submit(laptop.cluster, swim::SendPing{"laptop"});
        first.submit(laptop.cluster, swim::Join{{"10.9.0.1"}});
        laptop.cluster.runFor(20ms);
    }
    laptop.cluster.runFor(2min);
    EXPECT_TRUE(laptop.isJoined());
    EXPECT_EQ(first.peerNames, Texts{"laptop"});
}

INSTANTIATE_TEST_SUITE_P(NodesAndDowntime, SecondCluster,
                         testing::Combine(testing::Values(1, 4), testing::Values(0, 1, 15)));

TEST(ClusterFilter, IgnoresAnotherClusterAtTheAddressOfAFormerSeed) {
    for (const std::string way : {"leave", "outage", "mode join", "replacement"}) {
        SCOPED_TRACE(way);
        Program other("", "");
        Laptop laptop;
        laptop.join();
        laptop.cluster.runFor(kJoinCrashWindow);
        other.address = laptop.cluster.addressOf(1);
        for (sim::HostId id = 1; id <= (way == "replacement" ? 4 : 1); ++id) {
            ASSERT_TRUE(laptop.cluster.apply(sim::Kill{id}));
        }
        laptop.cluster.runFor(2min);
        other.start(laptop.cluster);
        ASSERT_TRUE(laptop.await([&] { return laptop.host.status().find("program"); }, 5min));
        if (way == "leave") {
            EXPECT_EQ(laptop.logOut(), "Left the cluster.");
        } else if (way == "outage") {
            laptop.host.setCutOff(true);
            laptop.cluster.runFor(30s);
            laptop.host.setCutOff(false);
        } else if (way == "mode join") {
            laptop.execute(SetModeCommand{AccessMode::Join});
        }
        laptop.cluster.runFor(2min);
        EXPECT_TRUE(other.peerNames.empty()) << laptop.transcript();
        if (way == "replacement") {
            EXPECT_TRUE(laptop.execute(AcceptJoinCommand{}).ok);
            laptop.cluster.runFor(30s);
            EXPECT_EQ(other.peerNames, Texts{"laptop"});
        }
        EXPECT_TRUE(way == "leave" || laptop.state().kind == StateKind::Joined);
    }
}

TEST(ClusterFilter, RejoinsARestartedProgramButNotItsReplacement) {
    for (const bool isReplaced : {false, true}) {
        for (int uptime = 20; uptime < 25; ++uptime) {
            Program next("", "");
            sim::ClusterOptions options = smallCluster();
            options.nodes = 1;
            Laptop laptop(options);
            laptop.join();
            laptop.cluster.runFor(std::chrono::seconds(uptime));
            next.address = laptop.cluster.addressOf(1);
            ASSERT_TRUE(laptop.cluster.apply(sim::Kill{1}));
            next.start(laptop.cluster, isReplaced ? "other" : sim::defaultHostName(1));
            laptop.cluster.runFor(isReplaced ? 120s : 10s);
            EXPECT_EQ(next.peerNames, isReplaced ? Texts() : Texts{"laptop"})
                << laptop.transcript();
        }
    }
}

TEST(ClusterFilter, SkipsASeedThatRespondsAfterTheChecks) {
    for (const bool isCommand : {false, true}) {
        Program slow("", "");
        Laptop laptop;
        slow.start(laptop.cluster);
        ASSERT_TRUE(
            laptop.cluster.apply(sim::SetLatency{{slow.id}, sim::Latency::constant(1200ms)}));
        const std::vector seeds{laptop.settings.seeds.front(), slow.address.toString()};
        laptop.settings.seeds = isCommand ? std::vector<std::string>() : seeds;
        laptop.start();
        if (isCommand) {
            laptop.execute(JoinCommand{seeds});
        }
        laptop.cluster.runFor(2min);
        EXPECT_TRUE(laptop.isJoined()) << laptop.transcript();
        EXPECT_TRUE(slow.peerNames.empty());
    }
}

TEST(ClusterFilter, AdmitsASingleNodeUnlessItsSerfStateNamesTheLocalNode) {
    for (const std::string named : {"laptop", "other"}) {
        Program single("", "");
        app_protocols::SerfPushPull state;
        state.statusLTimes[named] = 1;
        single.state = app_protocols::encode(state);
        sim::ClusterOptions options = smallCluster();
        options.meta = [](sim::HostId) { return base::toBytes("swimscope=0.8.0"); };
        Laptop laptop(options);
        single.start(laptop.cluster);
        laptop.join();
        single.submit(laptop.cluster, swim::Join{{"10.9.0.1"}});
        laptop.cluster.runFor(60s);
        EXPECT_EQ(single.peerNames.size(), named == "laptop" ? 0u : 5u);
    }
}

TEST(ClusterFilter, AdmitsAClusterOnlyWithoutSeedsOrWithMerge) {
    for (const std::string way : {"default", "no seeds", "merge"}) {
        Program program("", "");
        Laptop laptop;
        program.start(laptop.cluster);
        laptop.settings.seeds.assign(way == "no seeds" ? 0 : 1, program.address.toString());
        laptop.settings.allowMerge = way == "merge";
        laptop.start();
        laptop.cluster.runFor(10s);
        laptop.cluster.sendCommand(1, swim::Join{{"10.9.0.1"}});
        laptop.cluster.runFor(60s);
        EXPECT_EQ(laptop.countListing(swim::State::Alive), way == "default" ? 0u : 4u) << way;
    }
}

TEST(ClusterFilter, LeavesTheHealingOfAPartitionToTheCluster) {
    Laptop laptop;
    laptop.join();
    ASSERT_TRUE(laptop.cluster.apply(sim::Partition{{{1, 2}, {3, 4}}}));
    laptop.host.separateLocalNode({3, 4});
    laptop.cluster.runFor(3min);
    ASSERT_EQ(laptop.cluster.node(3)->table().size(), 2u);
    ASSERT_TRUE(laptop.cluster.apply(sim::Heal{}));
    laptop.host.separateLocalNode({});
    laptop.cluster.sendCommand(3, swim::Join{{"10.9.0.1"}});
    laptop.cluster.runFor(2min);
    EXPECT_EQ(laptop.cluster.node(1)->liveCount(), 3u);
    EXPECT_EQ(laptop.cluster.node(3)->liveCount(), 2u);

    ASSERT_TRUE(laptop.cluster.apply(sim::JoinHosts{3, {1}}));
    EXPECT_TRUE(laptop.await([&] { return laptop.isJoined(); }, 2min));
}

TEST(ClusterFilter, LearnsTheSourceAddressOfANodeBehindNat) {
    ClusterFilter filter("laptop", ClusterFilter::Admission::NewNodes,
                         std::make_shared<KnownNodes>());
    swim::Member member;
    member.identity =
        swim::Identity::create({"n1", *base::Endpoint::parse("10.0.0.1:7946"), {}, {}});
    filter.handleNodeEvent(swim::NodeJoined{member});
    const base::Endpoint source = *base::Endpoint::parse("192.0.2.1:30000");
    const base::Bytes event = app_protocols::encode(app_protocols::SerfUserEvent{});
    filter.handlePing(source, "n1", *base::Endpoint::parse("10.0.0.2:7946"));
    EXPECT_FALSE(filter.acceptsGossipFrom(source));
    EXPECT_FALSE(filter.canDeliver(source, event));
    EXPECT_TRUE(filter.canDeliver(source, base::asBytes("hello")));
    filter.handlePing(source, "n1", member.identity->address());
    EXPECT_TRUE(filter.acceptsGossipFrom(source));
    EXPECT_TRUE(filter.canDeliver(source, event));
    filter.handleNodeEvent(swim::NodeLeft{member});
    EXPECT_FALSE(filter.acceptsGossipFrom(source));
}

/// The filter of a node whose only member is "n1".
struct FilterWithMember : testing::Test {
    FilterWithMember() {
        filter.renew({});
        filter.handleNodeEvent(swim::NodeJoined{{swim::Identity::create({"n1", member}), 1}});
    }
    /// Returns a member list with one alive node. `address` must outlive the list.
    static std::vector<wire::PushNodeState> listOf(std::string_view name,
                                                   const base::Endpoint& address) {
        return {{name, address.ip.bytes(), address.port, {}, 1, 0, {}}};
    }

    const base::Endpoint member = *base::Endpoint::parse("10.0.0.1:7001");
    const base::Endpoint stranger = *base::Endpoint::parse("10.0.0.2:7002");
    ClusterFilter filter{"laptop", ClusterFilter::Admission::NewNodes,
                         std::make_shared<KnownNodes>()};
};

TEST_F(FilterWithMember, DeliversAnEnvelopeOfAStrangerOnlyIfItIsNotRelayed) {
    for (const bool rebroadcast : {false, true}) {
        const base::Bytes message = app_protocols::encode(app_protocols::Envelope{
            base::Bytes(16, 1), "x", {}, "text/plain", rebroadcast, base::toBytes("hello")});
        EXPECT_TRUE(filter.canDeliver(member, message));
        EXPECT_EQ(filter.canDeliver(stranger, message), !rebroadcast);
    }
}

TEST_F(FilterWithMember, AcceptsOnlyPollsAfterASuspend) {
    const auto list = listOf("n1", member);
    filter.setTime(base::Instant() + kSuspendGap);
    EXPECT_FALSE(filter.checkRequest(member.ip, list, {}));
    EXPECT_FALSE(filter.checkReply(member, list, {}));
    filter.setTime(base::Instant() + kSuspendGap + 1ms);
    EXPECT_TRUE(filter.checkRequest(member.ip, list, {}));
    EXPECT_TRUE(filter.checkRequest(member.ip, {}, base::asBytes("state")));
    EXPECT_FALSE(filter.checkRequest(member.ip, {}, {}));
    EXPECT_TRUE(filter.checkReply(member, list, {}));
    EXPECT_FALSE(filter.isAnsweringProbes());
}

TEST_F(FilterWithMember, StopsGossipingWithAMemberWhoseReplyIsForeign) {
    ASSERT_TRUE(filter.canGossipTo(member));
    EXPECT_TRUE(filter.checkReply(member, listOf("other", member), {}));
    EXPECT_FALSE(filter.canGossipTo(member));
    EXPECT_FALSE(filter.acceptsGossipFrom(member));
}

TEST_F(FilterWithMember, BoundsTheSourceAddressesOfPings) {
    filter.handlePing(stranger, "n1", member);
    ASSERT_TRUE(filter.acceptsGossipFrom(stranger));
    base::Endpoint source;
    for (std::size_t i = 0; i < kMaxKnownNodes; ++i) {
        source = {base::IpAddress::v4(192, 0, 2, static_cast<std::uint8_t>(i >> 16)),
                  static_cast<std::uint16_t>(i)};
        filter.handlePing(source, "n1", member);
    }
    EXPECT_FALSE(filter.acceptsGossipFrom(stranger));
    EXPECT_TRUE(filter.acceptsGossipFrom(source));
    EXPECT_TRUE(filter.acceptsGossipFrom(member));
}

TEST(KnownNodes, KeepsTheLatestNodesWithinItsBound) {
    const base::Endpoint address = *base::Endpoint::parse("10.0.0.1:7001");
    const std::size_t count = 2 * kMaxKnownNodes + 7;
    KnownNodes nodes;
    for (std::size_t i = 0; i < count; ++i) {
        nodes.add({std::to_string(i), address, /*isLive=*/true});
    }
    EXPECT_EQ(nodes.size(), count);
    EXPECT_FALSE(nodes.contains("0", address));
    EXPECT_TRUE(nodes.contains(std::to_string(count - kMaxKnownNodes), address));
    EXPECT_TRUE(nodes.contains(std::to_string(count - 1), address));
}

TEST(ClusterFilter, DoesNotMergeTheReplyOfASeedThatWasReplacedAfterItsPoll) {
    Program other("", "");
    Laptop laptop;
    other.address = laptop.cluster.addressOf(1);
    laptop.start();
    // The step is shorter than the latency, so the dial has not reached the seed yet.
    for (const base::Instant end = laptop.cluster.now() + 30s; !laptop.host.hasLocalNode();) {
        ASSERT_LT(laptop.cluster.now(), end);
        laptop.cluster.runFor(10us);
    }
    ASSERT_TRUE(laptop.cluster.apply(sim::Kill{1}));
    other.start(laptop.cluster);
    laptop.cluster.runFor(2min);
    // The request has only the local node's entry.
    EXPECT_EQ(other.peerNames, Texts{"laptop"});
    EXPECT_EQ(laptop.cluster.node(2)->find("program"), std::nullopt);
    EXPECT_EQ(laptop.countListing(swim::State::Alive), 3u) << laptop.transcript();
}

TEST(JoinPlan, ReplacesTheNodeOfAFailedDialIfTheProgramHasChanged) {
    for (const bool isRiskAccepted : {false, true}) {
        SCOPED_TRACE(isRiskAccepted);
        Program program("", "");
        Laptop laptop;
        program.start(laptop.cluster);
        laptop.settings.seeds = {program.address.toString()};
        if (!isRiskAccepted) {
            laptop.settings.acceptedRisks = {Risk::UnknownProgram};
        }
        laptop.host.separateLocalNode({program.id});
        laptop.start();
        ASSERT_TRUE(laptop.await([&] { return laptop.host.nodeConnections > 0; }));
        program.meta = base::toBytes(R"({"zone": "a"})");
        program.submit(laptop.cluster, swim::UpdateNode{});
        laptop.cluster.runFor(30s);
        EXPECT_EQ(laptop.host.hasLocalNode(), isRiskAccepted) << laptop.transcript();

        // A node that still ran would accept this join with its outdated metadata.
        laptop.host.separateLocalNode({});
        const base::Endpoint address = laptop.all<events::SessionStarted>().back().address;
        program.submit(laptop.cluster, swim::Join{{address.toString()}});
        laptop.cluster.runFor(30s);
        EXPECT_EQ(program.receivedMeta, isRiskAccepted ? Texts{"{       }"} : Texts());
    }
}

TEST(JoinPlan, AsksIfTheNodesUseDifferentMetadataFormats) {
    const PlannedPeer json{"10.0.0.1:1", "{}"};
    EXPECT_FALSE(planFor({json, {"10.0.0.2:2", "{}", "n2"}}).hasRisk(Risk::MetaFormat));
    EXPECT_TRUE(planFor({json, {"10.0.0.2:2", "\x81\xa1z\x01", "n2"}}).hasRisk(Risk::MetaFormat));
}

TEST(JoinPlan, NullOrEmptyFieldOfAPeerMatchesAnyType) {
    SessionConfig config;
    config.settings.meta = base::toBytes(R"({"id": "7", "disks": [1]})");
    const auto isMistyped = [&config](const std::string& meta) {
        return planFor({{"10.0.0.1:1", meta}}, config).hasRisk(Risk::FieldTypes);
    };
    EXPECT_FALSE(isMistyped(R"({"id": null, "disks": []})"));
    EXPECT_TRUE(isMistyped(R"({"id": 7, "disks": []})"));
    EXPECT_TRUE(isMistyped(R"({"id": null, "disks": ["a"]})"));
}

TEST(JoinPlan, WarnsOnceAboutTheAddress) {
    Laptop laptop(serfCluster());
    laptop.settings.advertise = "127.0.0.1";
    laptop.settings.acceptedRisks.insert(Risk::InboundUdp);
    laptop.start();
    ASSERT_TRUE(laptop.await([&] { return laptop.all<events::SessionStarted>().size() > 1; }));
    const std::string warning = "is reachable only from this host";
    const std::string transcript = laptop.transcript();
    EXPECT_TRUE(laptop.hasReported(warning)) << transcript;
    EXPECT_EQ(transcript.find(warning), transcript.rfind(warning)) << transcript;
}

}  // namespace
}  // namespace swimscope::session
