// Tests the rules for node names and addresses.
#include <span>

#include <gtest/gtest.h>

#include "tests/support/analyzer_fixture.h"

namespace swimscope::diagnosis {
namespace {

using namespace std::chrono_literals;
using test::AnalyzerFixture;
using test::memberNames;
using test::ViewBuilder;

poller::ReverseProbeReceived makeReverseProbe(const std::string& node, const std::string& claimed,
                                              const std::string& source) {
    poller::ReverseProbeReceived probe;
    probe.node = probe.advertisedName = node;
    probe.advertisedAddress = *base::Endpoint::parse(claimed);
    probe.source = *base::Endpoint::parse(source);
    return probe;
}

TEST(IdentityRules, NodesWithWrongAdvertiseAddressesAreNeverAPartition) {
    AnalyzerFixture scenario;
    for (int second = 0; second < 8; ++second) {
        scenario.feedView(ViewBuilder("a").polledAddress("192.0.2.1:7946").alive("a").dead("b"));
        scenario.feedView(ViewBuilder("b").polledAddress("192.0.2.2:7946").alive("b").dead("a"));
        EXPECT_EQ(scenario.count(CauseCode::Partition), 0u) << second;
        scenario.wait(1s);
    }
    EXPECT_EQ(scenario.text(CauseCode::BadAdvertiseAddress),
              "Unreachable advertise addresses on all nodes");
}

TEST(IdentityRules, ReportsLoopbackAmongRoutableAddresses) {
    AnalyzerFixture scenario;
    scenario.pollAll(memberNames("a", 3),
                     [](ViewBuilder& view) { view.alive("a-02").address("127.0.0.1:7946"); });
    EXPECT_EQ(scenario.text(CauseCode::BadAdvertiseAddress),
              "Loopback advertise address: a-02 (127.0.0.1:7946)");
}

TEST(IdentityRules, NamesTheInvalidAddressWhileTheViewsDisagree) {
    AnalyzerFixture scenario;
    scenario.pollAll({"a", "b", "c"});
    scenario.wait(2s).pollAll(
        {"a", "c"}, [](ViewBuilder& view) { view.alive("b", 2).address("127.0.0.1:7946"); });
    EXPECT_EQ(scenario.text(CauseCode::BadAdvertiseAddress),
              "Loopback advertise address: b (127.0.0.1:7946)");
    EXPECT_TRUE(test::evidenceContains(scenario.find(CauseCode::BadAdvertiseAddress),
                                       "b advertises 127.0.0.1:7946"));
}

TEST(IdentityRules, ReportsUnpolledNodeMovingToLoopback) {
    AnalyzerFixture scenario;
    std::string address = "10.0.1.1:7946";
    const auto round = [&] {
        scenario.wait(5s).pollRound({"a"}, [&](ViewBuilder& view) {
            view.row("b", wire::NodeState::Alive, address.starts_with("10.") ? 1 : 2)
                .address(address);
        });
    };
    for (int i = 0; i < 3; ++i) {
        round();
    }
    EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
    address = "127.0.0.1:7946";
    for (int i = 0; i < 3; ++i) {
        round();
        EXPECT_TRUE(scenario.text(CauseCode::BadAdvertiseAddress)
                        .starts_with("Loopback advertise address: b ("));
    }
}

TEST(IdentityRules, IgnoresClusterEntirelyOnLoopback) {
    AnalyzerFixture scenario;
    scenario.pollAll(memberNames("a", 3), [](ViewBuilder& view) {
        view.alive("a-01").address("127.0.0.1:7001");
        view.alive("a-02").address("127.0.0.1:7002");
        view.alive("a-03").address("127.0.0.1:7003");
        view.polledAddress("127.0.0.1:700" + view.build()->observer.substr(3));
    });
    EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
}

TEST(IdentityRules, LocalNodeDoesNotAffectLoopbackCluster) {
    AnalyzerFixture scenario;
    scenario.feed(LocalNodeStarted{"us"});
    scenario.pollAll(memberNames("a", 2), [](ViewBuilder& view) {
        view.alive("a-01").address("127.0.0.1:7001");
        view.alive("a-02").address("127.0.0.1:7002");
        view.alive("us").address("192.0.2.2:7946");
        view.polledAddress(view.build()->observer == "a-01" ? "127.0.0.1:7001" : "127.0.0.1:7002");
    });
    EXPECT_EQ(scenario.count(CauseCode::BadAdvertiseAddress), 0u) << scenario.dump();
}

TEST(IdentityRules, ReportsUnspecifiedAddress) {
    AnalyzerFixture scenario;
    scenario.pollAll(memberNames("a", 3),
                     [](ViewBuilder& view) { view.alive("a-02").address("0.0.0.0:7946"); });
    EXPECT_EQ(scenario.text(CauseCode::BadAdvertiseAddress),
              "Invalid advertise address: a-02 (0.0.0.0:7946)");
}

TEST(IdentityRules, ReportsNameAtTwoAddresses) {
    AnalyzerFixture scenario;
    scenario.pollAll(memberNames("a", 3), [](ViewBuilder& view) {
        const bool isOutlier = view.build()->observer == "a-02";
        view.alive("db").address(isOutlier ? "10.9.9.2:7946" : "10.9.9.1:7946");
    });
    EXPECT_EQ(scenario.text(CauseCode::DuplicateName),
              "Name conflict: db is listed at 10.9.9.1:7946 and 10.9.9.2:7946");
    EXPECT_TRUE(
        test::hasEvidence(scenario.find(CauseCode::DuplicateName), "10.9.9.1:7946: a-01 and a-03"));
    EXPECT_TRUE(test::hasEvidence(scenario.find(CauseCode::DuplicateName), "10.9.9.2:7946: a-02"));
}

TEST(IdentityRules, ReportsNameAtTwoPortsOfOneHost) {
    AnalyzerFixture scenario;
    scenario.pollAll(memberNames("a", 3), [](ViewBuilder& view) {
        const std::string self = view.build()->observer;
        const std::string third = self == "a-03" ? "127.0.0.1:7004" : "127.0.0.1:7003";
        view.alive("a-01").address("127.0.0.1:7001");
        view.alive("a-02").address("127.0.0.1:7002");
        view.alive("a-03").address(third);
        view.polledAddress(self == "a-03" ? third : "127.0.0.1:700" + self.substr(3));
    });
    EXPECT_EQ(scenario.text(CauseCode::DuplicateName),
              "Name conflict: a-03 is listed at 127.0.0.1:7003 and 127.0.0.1:7004")
        << scenario.dump();
    EXPECT_TRUE(test::hasEvidence(scenario.find(CauseCode::DuplicateName),
                                  "127.0.0.1:7003: a-01 and a-02"));
    EXPECT_TRUE(test::hasEvidence(scenario.find(CauseCode::DuplicateName), "127.0.0.1:7004: a-03"));
    EXPECT_EQ(scenario.text(CauseCode::BadAdvertiseAddress), "");
}

TEST(IdentityRules, DuplicateNameStaysConfirmedWhileOnlyOneProcessIsPolled) {
    AnalyzerFixture scenario;
    const auto pollProcess = [&scenario](const char* address) {
        ViewBuilder view("db");
        view.alive("a-01").alive("a-02").alive("db").address(address);
        view.polledAddress(address);
        scenario.feedView(view);
    };
    for (int round = 0; round < 8; ++round) {
        scenario.wait(std::chrono::seconds(5));
        if (round == 0) {
            pollProcess("10.9.9.1:7946");
        }
        pollProcess("10.9.9.2:7946");
        scenario.pollRound(memberNames("a", 2),
                           [](ViewBuilder& view) { view.alive("db").address("10.9.9.1:7946"); });
        EXPECT_EQ(scenario.text(CauseCode::DuplicateName),
                  "Duplicate node name: db at 10.9.9.1:7946 and 10.9.9.2:7946")
            << "round " << round;
    }
}

TEST(IdentityRules, DuplicateNameIsFoundIfTheListedProcessIsPolledLater) {
    AnalyzerFixture scenario;
    const auto pollProcess = [&scenario](const char* address) {
        ViewBuilder view("db");
        view.alive("a-01").alive("a-02").alive("db").address(address);
        view.polledAddress(address);
        scenario.feedView(view);
    };
    pollProcess("10.9.9.2:7946");
    scenario.wait(10ms).pollRound(
        memberNames("a", 2), [](ViewBuilder& view) { view.alive("db").address("10.9.9.1:7946"); });
    scenario.wait(2s);
    pollProcess("10.9.9.1:7946");
    EXPECT_EQ(scenario.text(CauseCode::DuplicateName),
              "Duplicate node name: db at 10.9.9.1:7946 and 10.9.9.2:7946")
        << scenario.dump();
}

TEST(IdentityRules, TreatsIpv4MappedAddressAsEqual) {
    AnalyzerFixture scenario;
    scenario.pollAll(memberNames("a", 3), [](ViewBuilder& view) {
        const bool isOutlier = view.build()->observer == "a-02";
        view.alive("db").address(isOutlier ? "[::ffff:10.9.9.1]:7946" : "10.9.9.1:7946");
    });
    EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
}

TEST(IdentityRules, ReportsTwoNamesAtOneAddress) {
    AnalyzerFixture scenario;
    const auto round = [&scenario](wire::NodeState old) {
        scenario.wait(10s).pollAll(memberNames("a", 3), [old](ViewBuilder& view) {
            view.alive("new").address("10.9.9.1:7946");
            view.row("old", old, 1).address("10.9.9.1:7946");
        });
    };
    round(wire::NodeState::Dead);
    EXPECT_EQ(scenario.status().successors.at("old"), "new");
    round(wire::NodeState::Left);
    EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
}

TEST(IdentityRules, ReportsConflictingGossipedAddress) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 3);
    scenario.pollAll(all);
    poller::GossipReceived alive = test::aliveGossip("a-02", "a-03", 5);
    alive.address = *base::Endpoint::parse("10.9.9.9:7946");
    scenario.feed(alive);
    EXPECT_TRUE(scenario.findings().empty()) << "the member lists may not be updated yet";
    scenario.wait(20s).pollAll(all);
    EXPECT_NE(scenario.text(CauseCode::DuplicateName).find("and 10.9.9.9:7946"), std::string::npos)
        << scenario.dump();
    EXPECT_TRUE(test::hasEvidence(scenario.find(CauseCode::DuplicateName),
                                  "10.9.9.9:7946: gossip from a-03"));
}

TEST(IdentityRules, ReportsSourceAddressMismatch) {
    AnalyzerFixture scenario;
    scenario.pollAll(memberNames("a", 3));
    scenario.feed(makeReverseProbe("a-02", "172.17.0.2:7946", "10.1.1.1:7946"));
    EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
    scenario.feed(makeReverseProbe("a-02", "172.17.0.2:7946", "10.1.1.1:7946"));
    EXPECT_EQ(scenario.text(CauseCode::BehindNat), "NAT or wrong advertise address: a-02");
    EXPECT_TRUE(test::evidenceContains(
        scenario.find(CauseCode::BehindNat),
        "pings came from 10.1.1.1:7946, but the node advertises 172.17.0.2:7946"));
    EXPECT_TRUE(scenario.status().headline.isHealthy()) << "all peers reach the node";
    scenario.feed(makeReverseProbe("a-02", "10.1.1.1:7946", "[::ffff:10.1.1.1]:7946"));
    EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
}

TEST(IdentityRules, ReportsUnexpectedNameAtAddress) {
    AnalyzerFixture scenario;
    scenario.pollAll(memberNames("a", 3));
    poller::ReverseProbeReceived probe = makeReverseProbe("a-02", "10.1.1.1:7946", "10.1.1.1:7946");
    probe.advertisedName = "thief";
    scenario.feed(probe).feed(probe);
    EXPECT_EQ(scenario.text(CauseCode::Suspected), "Another node responds at the address of a-02");
    EXPECT_TRUE(test::evidenceContains(scenario.find(CauseCode::Suspected), "thief responds at"));
}

TEST(IdentityRules, ReportsMembersOfDifferentProduct) {
    AnalyzerFixture scenario;
    scenario.pollAll(memberNames("c", 3), [](ViewBuilder& view) {
        view.alive("c-01").tags({{"role", "consul"}, {"dc", "fra"}});
        view.alive("c-02").tags({{"role", "node"}, {"dc", "fra"}});
        view.alive("c-03").tags({{"role", "nomad"}, {"region", "eu"}});
        view.alive("us").tags({{"swimscope", "0.1.0"}});
    });
    EXPECT_EQ(scenario.text(CauseCode::Merged),
              "Two clusters merged: Nomad agents joined the Consul pool");
    EXPECT_EQ(scenario.find(CauseCode::Merged)->nodes, std::vector<std::string>{"c-03"});
}

/// Polls a, b and c several times. They list x as dead at `address`, where polls fail with `error`.
void loseNodeAt(AnalyzerFixture& scenario, const std::string& address, poller::FetchError error) {
    for (int i = 0; i < 3; ++i) {
        scenario.wait(5s).pollRound({"a", "b", "c"},
                                    [&](ViewBuilder& view) { view.dead("x").address(address); });
        scenario.feed(poller::FetchFailed{*base::Endpoint::parse(address), "x", {}, error})
            .status();
    }
}

TEST(IdentityRules, ReportsAddressOfDockerBridge) {
    AnalyzerFixture scenario;
    loseNodeAt(scenario, "172.17.0.1:7946", poller::FetchError::TimedOut);
    EXPECT_EQ(scenario.text(CauseCode::BadAdvertiseAddress),
              "Host-local advertise address: x (172.17.0.1:7946)");
    EXPECT_EQ(scenario.findings().size(), 1u) << scenario.dump();
}

TEST(IdentityRules, ReportsIpv6NodeAmongIpv4Nodes) {
    AnalyzerFixture scenario;
    loseNodeAt(scenario, "[fd00::4]:7946", poller::FetchError::NoNetwork);
    EXPECT_EQ(scenario.text(CauseCode::AddressFamily),
              "Mixed IP versions: peers cannot reach x over IPv6")
        << scenario.dump();
    EXPECT_EQ(scenario.count(CauseCode::Dead), 0u);
}

TEST(IdentityRules, UnadvertisedAddressIsWrongOnlyIfPeersFail) {
    for (const wire::NodeState state : {wire::NodeState::Alive, wire::NodeState::Dead}) {
        AnalyzerFixture scenario;
        scenario.pollRound({"a", "b"}, [state](ViewBuilder& view) { view.row("x", state, 1); });
        scenario.feedView(
            ViewBuilder("x").polledAddress("10.9.9.9:7946").alive("a").alive("b").alive("x"));
        scenario.feedNoResponse("x", poller::FetchError::TimedOut);
        EXPECT_EQ(scenario.count(CauseCode::BadAdvertiseAddress),
                  state == wire::NodeState::Dead ? 1u : 0u)
            << scenario.dump();
    }
}

TEST(IdentityRules, AdvertiseAddressIsNotBlamedBeforeItsPoll) {
    for (const char* listener : {"127.0.0.1:8301", "10.9.9.9:8301"}) {
        AnalyzerFixture scenario;
        for (int round = 0; round < 3; ++round) {
            scenario.pollAll({"a"}).feedView(ViewBuilder("x").polledAddress(listener).alive("x"));
            scenario.wait(200ms).status();
            scenario.pollRound({"x"}).status();
            scenario.wait(2s);
        }
        for (const FindingEvent& event : scenario.analyzer().takeFindingEvents()) {
            EXPECT_NE(event.finding->cause, CauseCode::BadAdvertiseAddress) << listener;
        }
        EXPECT_TRUE(std::ranges::contains(scenario.findings(), CauseCode(CauseCode::Partition),
                                          &Finding::cause))
            << scenario.dump();
    }
}

TEST(IdentityRules, JointJoinIsMergeOnlyIfNodesHadPeersBefore) {
    for (const std::uint32_t seqNo : {3u, 500u}) {
        AnalyzerFixture scenario;
        scenario.pollRound({"a", "b"}).status();
        scenario.wait(5s).pollRound({"a", "b", "x", "y", "z"}).status();
        for (const char* name : {"x", "y", "z"}) {
            poller::ReverseProbeReceived probe;
            probe.node = name;
            probe.seqNo = seqNo;
            scenario.feed(probe);
        }
        EXPECT_EQ(scenario.count(CauseCode::Merged), seqNo == 500 ? 1u : 0u) << scenario.dump();
    }
}

TEST(IdentityRules, RequestedPingsAreNoEvidenceOfMerge) {
    AnalyzerFixture scenario;
    scenario.pollRound({"a", "b"}).status();
    scenario.wait(5s).pollRound({"a", "b", "x", "y"}).status();
    for (const char* name : {"x", "y"}) {
        poller::ReverseProbeReceived probe;
        probe.node = name;
        probe.seqNo = 43;
        probe.requestCount = 40;
        scenario.feed(probe);
    }
    EXPECT_EQ(scenario.count(CauseCode::Merged), 0u) << scenario.dump();
}

TEST(IdentityRules, LoadBalancerAddressIsNotCountedAsNode) {
    AnalyzerFixture scenario;
    scenario.pollRound({"a", "b"});
    scenario.feedView(ViewBuilder("").polledAddress("192.0.2.50:7946").alive("a").alive("b"));
    EXPECT_EQ(scenario.status().matrix.observers(),
              (std::vector{ObserverKey("a"), ObserverKey("b")}));
}

TEST(IdentityRules, UnrelatedNodesBehindLoadBalancerAreNotPartition) {
    AnalyzerFixture scenario;
    for (const char* name : {"a", "b", "c", "a", "b", "c"}) {
        scenario.wait(2s).feedView(ViewBuilder(name).polledAddress("192.0.2.50:7946").alive(name));
        scenario.pollRound({name}).status();
    }
    EXPECT_EQ(scenario.text(CauseCode::LoadBalancer),
              "Load balancer for unrelated nodes: 192.0.2.50:7946");
    EXPECT_EQ(scenario.findings().size(), 1u) << scenario.dump();
    EXPECT_EQ(scenario.status().headline.health, Health::Warning);
}

TEST(IdentityRules, LoadBalancerThatIsNotPolledAgainIsNoLongerChecked) {
    AnalyzerFixture scenario;
    for (const char* name : {"a", "b", "a", "b"}) {
        scenario.wait(2s).feedView(
            ViewBuilder(name).polledAddress("192.0.2.50:7946").alive("a").alive("b"));
        scenario.pollRound({"a", "b"}).status();
    }
    ASSERT_TRUE(scenario.find(CauseCode::LoadBalancer));
    const base::Instant lastResponse = scenario.now();
    for (int round = 0; round < 30; ++round) {
        scenario.wait(5s).pollRound({"a", "b"}).status();
    }
    const Finding ended = scenario.resolvedFindings().at(0);
    EXPECT_TRUE(ended.isNoLongerChecked());
    EXPECT_LE(ended.until, lastResponse);
}

TEST(IdentityRules, NodeThatNoLongerListsItselfIsNotBehindLoadBalancer) {
    AnalyzerFixture scenario;
    scenario.allowFindings({"left-but-running c"});
    scenario.pollRound({"a", "b", "c"}).status();
    for (int i = 0; i < 4; ++i) {
        scenario.wait(5s).pollRound({"a", "b"}, [](ViewBuilder& view) { view.left("c"); });
        scenario.feedView(ViewBuilder("c").alive("a").alive("b")).status();
    }
    EXPECT_EQ(scenario.count(CauseCode::LoadBalancer), 0u) << scenario.dump();
}

TEST(IdentityRules, ChangedAdvertiseAddressIsNotDuplicateName) {
    AnalyzerFixture scenario;
    const auto round = [&scenario] {
        scenario.wait(5s).pollRound({"a", "b"}, [](ViewBuilder& view) { view.alive("c"); });
        scenario.feedView(
            ViewBuilder("c").alive("a").alive("b").alive("c").address("198.51.100.7:7946"));
    };
    scenario.pollRound({"a", "b", "c"}).status();
    round();
    EXPECT_EQ(scenario.text(CauseCode::BehindNat), "NAT or wrong advertise address: c");
    EXPECT_EQ(scenario.findings().size(), 1u) << scenario.dump();
    scenario.feed(RuleDisabled{CauseCode::BehindNat});
    for (int i = 0; i < 7; ++i) {
        round();
        scenario.status();
    }
    EXPECT_EQ(scenario.text(CauseCode::Suspected), "Unexpected advertise address: c");
    EXPECT_EQ(scenario.findings().size(), 1u) << scenario.dump();
}

TEST(IdentityRules, LanAndWanPoolsOfOneServerDoNotConflict) {
    AnalyzerFixture scenario;
    for (int round = 0; round < 6; ++round) {
        for (const std::string suffix : {"", ".dc1"}) {
            const std::vector<std::string> names{"a" + suffix, "b" + suffix, "c" + suffix};
            scenario.wait(2s).pollRound(names, [&names](ViewBuilder& view) {
                for (const std::string& name : names) {
                    view.alive(name).tags(
                        {{"role", "consul"}, {"dc", "dc1"}, {"id", name.substr(0, 1)}});
                }
            });
        }
    }
    EXPECT_EQ(scenario.count(CauseCode::DuplicateId), 0u) << scenario.dump();
}

TEST(IdentityRules, DuplicateIdExplainsThatTheAgentsOmitEachOther) {
    AnalyzerFixture scenario;
    scenario.allowFindings({"no-quorum dc1"});
    for (int round = 0; round < 30; ++round) {
        scenario.wait(5s);
        for (const std::string observer : {"a", "b", "x", "y"}) {
            ViewBuilder view(observer);
            for (const std::string name : {"a", "b", "x", "y"}) {
                if (name == observer || name < "x" || observer < "x") {
                    view.alive(name).tags(
                        {{"role", "node"}, {"dc", "dc1"}, {"id", name < "x" ? name : "clone"}});
                }
            }
            scenario.feedView(view);
        }
        scenario.pollRound({}).status();
    }
    EXPECT_TRUE(test::evidenceContains(scenario.find(CauseCode::DuplicateId), "x is not listed"));
    EXPECT_EQ(scenario.count(CauseCode::Suspected), 0u) << scenario.dump();
}

TEST(IdentityRules, RollingRestartWithNewNamesIsNeitherMergeNorStaleEntry) {
    AnalyzerFixture scenario;
    // Lists the old nodes b and c, and the nodes x and y that take their addresses.
    const auto addRow = [](ViewBuilder& view, const std::string& name, wire::NodeState state) {
        const std::string host = name == "x" ? "b" : name == "y" ? "c" : name;
        view.row(name, state, 1).address(test::addressForName(host).toString());
    };
    scenario.pollRound({"a", "b", "c"}).status();
    for (int round = 0; round < 25; ++round) {
        scenario.wait(5s).pollRound({"a", "x", "y"}, [&](ViewBuilder& view) {
            const std::string observer = view.build()->observer;
            addRow(view, "x", wire::NodeState::Alive);
            addRow(view, "y", wire::NodeState::Alive);
            if (observer == "a") {
                addRow(view, "b", wire::NodeState::Left);
                addRow(view, "c", round == 0 ? wire::NodeState::Alive : wire::NodeState::Left);
            } else {
                view.polledAddress(test::addressForName(observer == "x" ? "b" : "c").toString());
            }
        });
        ASSERT_EQ(scenario.count(CauseCode::Merged), 0u) << scenario.dump();
    }
}

/// Stops a, b and c, and starts `names` after a pause. The first of them has the address of a.
void rerunWithNames(AnalyzerFixture& scenario, int pausedRounds,
                    const std::vector<std::string>& names) {
    const std::string seed = test::addressForName("a").toString();
    scenario.pollRound({"a", "b", "c"}).status();
    for (int round = 0; round < pausedRounds + 12; ++round) {
        scenario.wait(5s).feedNoResponse("b", poller::FetchError::Refused);
        scenario.feedNoResponse("c", poller::FetchError::Refused);
        if (round < pausedRounds) {
            scenario.feedNoResponse("a", poller::FetchError::Refused).pollRound({}).status();
            continue;
        }
        scenario.pollRound(names, [&](ViewBuilder& view) {
            view.alive(names.front()).address(seed);
            if (view.build()->observer == names.front()) {
                view.polledAddress(seed);
            }
        });
        scenario.status();
    }
}

TEST(IdentityRules, SecondRunWithNewNamesReplacesTheFirst) {
    for (const int pausedRounds : {0, 1, 100}) {
        AnalyzerFixture scenario;
        rerunWithNames(scenario, pausedRounds, {"x", "y", "z"});
        EXPECT_TRUE(scenario.findings().empty()) << pausedRounds << scenario.dump();
    }
}

TEST(IdentityRules, IncompleteSecondRunLeavesADeadNode) {
    AnalyzerFixture scenario;
    rerunWithNames(scenario, 1, {"x", "y"});
    EXPECT_EQ(scenario.count(CauseCode::Dead), 1u) << scenario.dump();
    EXPECT_EQ(scenario.count(CauseCode::Merged), 0u) << scenario.dump();
}

TEST(IdentityRules, ReportsMulticastAndBroadcastAddressesFromOneMemberList) {
    for (const std::string address : {"224.0.0.1:7946", "255.255.255.255:7946"}) {
        AnalyzerFixture scenario;
        scenario.pollAll({"a"}, [&](ViewBuilder& view) { view.alive("x").address(address); });
        EXPECT_EQ(scenario.text(CauseCode::BadAdvertiseAddress),
                  "Invalid advertise address: x (" + address + ")");
    }
}

TEST(IdentityRules, BlamesNoSingleNodeIfNoAdvertiseAddressResponds) {
    test::AnalyzerFixture scenario;
    scenario.allowFindings({"bad-advertise-address cluster"});
    for (int round = 0; round < 8; ++round) {
        scenario.wait(5s)
            .pollRound({"a", "b", "c"},
                       [](test::ViewBuilder& view) {
                           const std::string observer = view.build()->observer;
                           view.polledAddress(test::addressForName(observer).toString());
                           int host = 0;
                           for (const std::string name : {"a", "b", "c"}) {
                               const bool isCutOff = (observer == "b") != (name == "b");
                               (isCutOff ? view.dead(name) : view.alive(name))
                                   .address("172.18.0." + std::to_string(++host) + ":7946");
                           }
                       })
            .status();
    }
    EXPECT_EQ(scenario.text(CauseCode::Isolated),
              "Node isolated, or all advertise addresses wrong: b")
        << scenario.dump();
}

}  // namespace
}  // namespace swimscope::diagnosis
