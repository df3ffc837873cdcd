// Tests the findings that Analyzer reports for realistic cluster scenarios.
#include "engine/monitor/diagnosis/analyzer.h"

#include <map>
#include <set>

#include <gtest/gtest.h>

#include "engine/monitor/diagnosis/limits.h"
#include "engine/node/app_protocols/serf/serf_state_codec.h"
#include "engine/node/swim/membership/transition.h"
#include "tests/support/analyzer_fixture.h"
#include "tests/support/path_probes.h"
#include "tests/support/product_state.h"

namespace swimscope::diagnosis {
namespace {

using namespace std::chrono_literals;
using test::AnalyzerFixture;
using test::memberNames;
using test::ViewBuilder;

const std::vector<std::string> kLeft = {"db-1", "db-2", "db-3", "db-4"};
const std::vector<std::string> kRight = {"web-1", "web-2", "web-3"};

/// Polls a cluster that is partitioned into groups of four and three nodes. `change` is called for
/// each member view and each node of the opposite group, and sets how the view reports that node.
void partition(AnalyzerFixture& scenario,
               const std::function<void(ViewBuilder&, const std::string&)>& change) {
    for (const auto* side : {&kLeft, &kRight}) {
        const auto& peers = side == &kLeft ? kRight : kLeft;
        scenario.pollRound(*side, [&](ViewBuilder& view) {
            for (const std::string& other : peers) {
                change(view, other);
            }
        });
    }
}

TEST(Analyzer, ReportsHealthyCluster) {
    AnalyzerFixture scenario;
    scenario.pollRound(memberNames("a", 7));
    EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
    EXPECT_EQ(scenario.status().counts.alive, 7u);
    EXPECT_TRUE(scenario.status().headline.isHealthy());
    EXPECT_EQ(scenario.status().headline.text.english(), "Gossip healthy: all 7 nodes alive");
}

TEST(Analyzer, StableMemberBecomesSuspectImmediately) {
    AnalyzerFixture scenario;
    const auto verdictWhen = [&scenario](wire::NodeState state) {
        scenario.wait(5s).pollRound({"a"}, [state](ViewBuilder& view) { view.row("b", state, 1); });
        return scenario.status().find("b")->verdict();
    };
    for (int i = 0; i < 5; ++i) {
        EXPECT_EQ(verdictWhen(wire::NodeState::Alive), Verdict::Alive);
    }
    EXPECT_EQ(verdictWhen(wire::NodeState::Suspect), Verdict::Suspect);
    EXPECT_GT(scenario.status().find("b")->verdictSince(), scenario.now() - 1s);
    EXPECT_EQ(verdictWhen(wire::NodeState::Alive), Verdict::Alive);
}

TEST(Analyzer, UpdatesSingleMemberInLargeStableCluster) {
    AnalyzerFixture scenario;
    scenario.feed(LocalNodeStarted{"us"});
    const auto listAll = [](ViewBuilder& view) {
        for (const std::string& name : memberNames("m", 200)) {
            view.alive(name);
        }
    };
    const auto wait = [&] { scenario.wait(5s).pollRound({"us"}, listAll); };
    for (int i = 0; i < 3; ++i) {
        wait();
        scenario.status();
    }
    const MemberStatus stable = scenario.status().members[7];
    wait();
    EXPECT_EQ(scenario.status().members[7], stable);

    scenario.feed(test::suspectGossip("m-20", "m-50", "m-20"));
    EXPECT_EQ(scenario.status().find("m-50")->suspectedBy(), std::vector<std::string>{"m-20"});
    scenario.feed(poller::PingCompleted{"m-60", test::addressForName("m-60"), 1ms, {}});
    EXPECT_TRUE(scenario.status().find("m-60")->lastResponseTime());
    scenario.wait(5s).pollRound({"us"}, [&](ViewBuilder& view) {
        listAll(view);
        view.row("m-70", wire::NodeState::Suspect, 1).alive("new");
    });
    EXPECT_EQ(scenario.status().find("m-70")->verdict(), Verdict::Suspect);
    EXPECT_EQ(scenario.status().find("new")->verdict(), Verdict::Alive);
    EXPECT_TRUE(scenario.status().find("new")->joinedAt());
    EXPECT_EQ(scenario.status().find("m-60")->verdict(), Verdict::Alive);
    wait();
    EXPECT_EQ(scenario.status().find("m-70")->verdict(), Verdict::Alive);
}

TEST(Analyzer, HealthyHeadlineExplainsReplacedNodes) {
    for (const auto state : {wire::NodeState::Dead, wire::NodeState::Suspect}) {
        AnalyzerFixture scenario;
        scenario.pollRound(memberNames("a", 3), [state](ViewBuilder& view) {
            view.row("old", state, 1).address(test::addressForName("a-01").toString());
        });
        EXPECT_EQ(scenario.status().headline.text.english(),
                  "Gossip healthy: all 3 nodes alive (not counting old, which appears to have been "
                  "replaced)");
    }
}

TEST(Analyzer, DeadSwimscopeNodeIsCountedAndReportedAsInfo) {
    AnalyzerFixture scenario;
    scenario.pollRound(memberNames("a", 3),
                       [](ViewBuilder& view) { view.dead("watcher").tags({{"swimscope", "1"}}); });
    ASSERT_EQ(scenario.findings().size(), 1u) << scenario.dump();
    EXPECT_EQ(scenario.findings()[0].cause, CauseCode::StaleSelfEntry);
    EXPECT_EQ(scenario.findings()[0].severity, Severity::Info);
    EXPECT_TRUE(scenario.status().headline.isHealthy());
    EXPECT_EQ(scenario.status().counts.dead, 1u);
    EXPECT_EQ(scenario.status().headline.text.english(),
              "Gossip healthy: all 3 nodes alive (not counting 1 dead "
              "Swimscope node)");
}

TEST(Analyzer, UnreachableSwimscopeNodeIsNotAdvisedForRemoval) {
    const auto advisesRemoval = [](poller::FetchError error) {
        AnalyzerFixture scenario;
        scenario.feedNoResponse("watcher", error);
        scenario.pollRound(memberNames("a", 3), [](ViewBuilder& view) {
            view.alive("a-01").tags({{"role", "web"}}).dead("watcher").tags({{"swimscope", "1"}});
        });
        const Finding* finding = scenario.find(CauseCode::StaleSelfEntry);
        return finding && finding->advisesRemoval;
    };
    EXPECT_TRUE(advisesRemoval(poller::FetchError::Refused));
    EXPECT_FALSE(advisesRemoval(poller::FetchError::TimedOut));
}

TEST(Analyzer, ReportsDeathAtMaximumIncarnation) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 4);
    scenario.pollRound(all);
    for (int round = 0; round < 3; ++round) {
        scenario.wait(5s).pollRound(
            all, [](ViewBuilder& view) { view.row("a-04", wire::NodeState::Dead, 0xffffffff); });
    }
    const bool reported =
        scenario.dump().find("maximum incarnation, cannot refute") != std::string::npos;
    EXPECT_TRUE(reported) << scenario.dump();
}

TEST(Analyzer, RespondingNodeIsNeverDead) {
    AnalyzerFixture scenario;
    const auto reportAs = [](wire::NodeState state) {
        return [state](ViewBuilder& view, const std::string& other) { view.row(other, state, 1); };
    };
    const auto reap = [](ViewBuilder&, const std::string&) {};
    const std::vector<std::function<void(ViewBuilder&, const std::string&)>> stages = {
        reportAs(wire::NodeState::Suspect), reportAs(wire::NodeState::Dead), reap};
    for (const auto& stage : stages) {
        partition(scenario.wait(5s), stage);
        EXPECT_EQ(scenario.status().counts.dead, 0u);
        EXPECT_EQ(scenario.status().counts.total(), 7u);
        ASSERT_EQ(scenario.findings().size(), 1u) << scenario.dump();
        EXPECT_EQ(scenario.findings()[0].cause, CauseCode::Partition);
        EXPECT_EQ(scenario.status().partitions.size(), 2u);
        EXPECT_EQ(scenario.status().headline.text.english(),
                  "Network partition: 2 groups (4 + 3 nodes)");
        EXPECT_TRUE(test::evidenceContains(scenario.find(CauseCode::Partition),
                                           ": db-1, db-2, db-3 and db-4"));
        EXPECT_TRUE(test::evidenceContains(scenario.find(CauseCode::Partition),
                                           ": web-1, web-2 and web-3"));
    }
}

TEST(Analyzer, ReapedMemberStaysDead) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 4);
    scenario.pollRound(all);
    const std::vector<std::string> rest = memberNames("a", 3);
    for (int i = 0; i < 20; ++i) {
        scenario.wait(5s)
            .feedNoResponse("a-04", poller::FetchError::Refused)
            .pollRound(rest, [&](ViewBuilder& view) { i < 8 ? view.dead("a-04") : view; });
        ASSERT_EQ(scenario.findings().size(), 1u) << i << "\n" << scenario.dump();
        EXPECT_EQ(scenario.findings()[0].cause, CauseCode::Dead) << i;
        EXPECT_EQ(scenario.status().counts.dead, 1u) << i;
    }
    EXPECT_TRUE(scenario.status().find("a-04")->reapedSince());
}

base::Bytes serfState(const std::vector<std::string>& known) {
    app_protocols::SerfPushPull state;
    for (const std::string& name : known) {
        state.statusLTimes[name] = 3;
    }
    return app_protocols::encode(state);
}

TEST(Analyzer, SerfListAddsReapedMember) {
    AnalyzerFixture scenario;
    scenario.pollAll({"n1", "n2"},
                     [](ViewBuilder& view) { view.state(serfState({"n1", "n2", "n3"})); });
    ASSERT_NE(scenario.status().find("n3"), nullptr);
    EXPECT_EQ(scenario.status().find("n3")->verdict(), Verdict::Dead);
    EXPECT_EQ(scenario.status().find("n3")->serfStatus(), SerfStatus::Failed);
    EXPECT_EQ(scenario.count(CauseCode::Suspected), 1u) << scenario.dump();
}

TEST(Analyzer, NodesKnownOnlyToSerfAreUnverifiedFailures) {
    AnalyzerFixture scenario;
    scenario.pollRound({"n1", "n2"}, [](ViewBuilder& view) {
        view.state(serfState({"n1", "n2", "n3", "n4", "n5"}));
    });
    EXPECT_EQ(scenario.count(CauseCode::Partition), 0u) << scenario.dump();
    EXPECT_EQ(scenario.count(CauseCode::Suspected), 1u) << scenario.dump();
    EXPECT_EQ(scenario.text(CauseCode::Suspected),
              "3 nodes reported down (not verified): n3, n4 and n5");
}

TEST(Analyzer, DropsUnidentifiedViewOnceAddressIsIdentified) {
    AnalyzerFixture scenario;
    const std::string address = "10.9.9.9:7946";
    scenario.pollRound(memberNames("a", 2), [](ViewBuilder& view) { view.alive("a-03"); }).status();
    scenario.feedView(
        ViewBuilder("").polledAddress(address).alive("a-01").alive("a-02").alive("a-03"));
    EXPECT_TRUE(scenario.status().matrix.findObserver(address));
    scenario.wait(1s).feedView(
        ViewBuilder("a-03").polledAddress(address).alive("a-01").alive("a-02").alive("a-03"));
    EXPECT_FALSE(scenario.status().matrix.findObserver(address));
    EXPECT_EQ(scenario.status().matrix.observers().size(), 3u);
}

TEST(Analyzer, DroppedUnidentifiedViewNoLongerVotesForAProduct) {
    // A remaining vote would cause a tie, which one of the two products wins.
    for (const bool isSerfNow : {false, true}) {
        AnalyzerFixture scenario;
        const auto poll = [&scenario](const std::string& observer, bool isSerf) {
            ViewBuilder view(observer);
            view.polledAddress("10.9.9.9:7946").alive("a").alive("b");
            if (isSerf) {
                view.state(app_protocols::encode(app_protocols::SerfPushPull{}));
            }
            scenario.wait(1s).feedView(view).status();
        };
        poll("", !isSerfNow);
        poll("a", isSerfNow);
        poll("a", isSerfNow);
        EXPECT_EQ(scenario.analyzer().product().traits().usesSerfProtocol(), isSerfNow);
    }
}

TEST(Analyzer, SurvivorIsNotReportedAsALoneNode) {
    AnalyzerFixture scenario;
    scenario.allowFindings({"dead b"});
    scenario.feed(NodeCountExpected{2});
    for (int round = 0; round < 10; ++round) {
        scenario.wait(5s).feedNoResponse("b", poller::FetchError::Refused);
        scenario.pollRound({"a"}, [](ViewBuilder& view) { view.dead("b"); }).status();
        EXPECT_EQ(scenario.count(CauseCode::TooFewNodes), 0u) << scenario.dump();
    }
    EXPECT_TRUE(scenario.status().headline.isAlarm()) << scenario.dump();
}

TEST(Analyzer, LocalNodeIsAloneAfterItsOnlyPeerHasLeft) {
    for (const bool hasLeft : {true, false}) {
        AnalyzerFixture scenario;
        scenario.feed(LocalNodeStarted{"local"});
        scenario.pollRound({"local", "peer"}).status();
        for (int round = 0; round < 10; ++round) {
            scenario.wait(5s).feedNoResponse("peer", poller::FetchError::Refused);
            scenario.pollRound({"local"}, [hasLeft](ViewBuilder& view) {
                view.row("peer", hasLeft ? wire::NodeState::Left : wire::NodeState::Dead, 1);
            });
            scenario.status();
        }
        EXPECT_EQ(scenario.status().connectionLostSince.has_value(), !hasLeft);
        EXPECT_EQ(scenario.status().headline.health == Health::Alone, hasLeft);
    }
}

TEST(Analyzer, ReportsConflictWithLocalName) {
    AnalyzerFixture scenario;
    scenario.feed(LocalNodeStarted{"twin"});
    scenario.pollRound({"a", "twin"});
    scenario.feed(swim::NameTaken{test::addressForName("twin")});
    EXPECT_EQ(scenario.count(CauseCode::DuplicateName), 0u)
        << "the entry may belong to an earlier run of the local node";
    scenario.feed(swim::ProbeAnswered{"twin", swim::ProbeKind::Application, {}, {}});
    EXPECT_EQ(
        scenario.text(CauseCode::DuplicateName),
        "Duplicate node name: twin is already used by " + test::addressForName("twin").toString());
    scenario.feed(swim::NameTaken{});
    EXPECT_EQ(scenario.status().counts.total(), 2u);
}

TEST(Analyzer, ListsUndecodedApplicationState) {
    AnalyzerFixture scenario;
    scenario.pollAll({"n1", "n2"}, [](ViewBuilder& view) {
        view.state(view.build()->observer == "n1" ? base::toBytes("hello") : base::Bytes());
    });
    EXPECT_EQ(scenario.status().find("n1")->evaluation()->undecodedParts,
              (std::vector<poller::UndecodedPart>{{"", 5}}));
    EXPECT_TRUE(scenario.status().find("n2")->evaluation()->undecodedParts.empty());
}

TEST(Analyzer, SeparateClustersWithDeadNodeAreNotAPartition) {
    AnalyzerFixture scenario;
    scenario.pollRound({"a1", "a2", "a3"},
                       [](ViewBuilder& view) { view.state(serfState({"a1", "a2", "a3", "a4"})); });
    scenario.pollRound({"b1", "b2"},
                       [](ViewBuilder& view) { view.state(serfState({"b1", "b2"})); });
    EXPECT_EQ(scenario.text(CauseCode::Partition),
              "Separate clusters: 2 groups with no nodes in common");
    EXPECT_EQ(scenario.count(CauseCode::Suspected), 1u) << scenario.dump();
}

TEST(Analyzer, UnpolledNodeAcrossPartitionIsNotDead) {
    AnalyzerFixture scenario;
    scenario.pollAll(kLeft, [](ViewBuilder& view) { view.dead("web-1").dead("web-2"); });
    scenario.feedView(ViewBuilder("web-1")
                          .alive("web-1")
                          .alive("web-2")
                          .dead("db-1")
                          .dead("db-2")
                          .dead("db-3")
                          .dead("db-4"));
    EXPECT_EQ(scenario.count(CauseCode::Dead), 0u) << scenario.dump();
    EXPECT_GE(scenario.count(CauseCode::Partition) + scenario.count(CauseCode::Isolated), 1u)
        << scenario.dump();
}

TEST(Analyzer, UnlistedLocalNodeDoesNotHideDeadNodes) {
    AnalyzerFixture scenario;
    scenario.feed(LocalNodeStarted{"us"});
    const std::vector<std::string> here = {"n1", "n2", "n3"};
    scenario.pollRound(
        here, [](ViewBuilder& view) { view.state(serfState({"n1", "n2", "n3", "n4", "n5"})); });
    scenario.feedView(ViewBuilder("us").alive("us"));
    EXPECT_EQ(scenario.findings().size(), 1u) << scenario.dump();
    EXPECT_EQ(scenario.count(CauseCode::Suspected), 1u) << scenario.dump();
    EXPECT_EQ(scenario.status().counts.dead, 2u);
}

TEST(Analyzer, NewMemberIsAliveBeforeAllPeersListIt) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 8);
    scenario.pollRound(all);
    scenario.status();
    scenario.wait(5s).pollRound(all, [](ViewBuilder& view) {
        if (view.build()->observer == "a-01") {
            view.alive("new");
        }
    });
    EXPECT_EQ(scenario.status().find("new")->verdict(), Verdict::Alive);
    EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
}

TEST(Analyzer, BlamesSuspecterRatherThanItsTargets) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 43);
    scenario.pollRound(all);
    scenario.wait(5s).pollRound(all, [&](ViewBuilder& view) {
        if (view.build()->observer == "a-01") {
            for (std::size_t i = 1; i < all.size(); ++i) {
                view.suspect(all[i]);
            }
        }
    });
    ASSERT_EQ(scenario.findings().size(), 1u) << scenario.dump();
    EXPECT_EQ(scenario.findings()[0].cause, CauseCode::Suspected) << "the node may be isolated";
    EXPECT_EQ(scenario.findings()[0].nodes[0], "a-01");
    EXPECT_EQ(scenario.status().counts.alive, 43u);
}

TEST(Analyzer, NoResponsesMeanConnectionLostNotDeadNodes) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 5);
    scenario.pollRound(all);
    scenario.wait(5s);
    for (int i = 0; i < 2; ++i) {
        for (const std::string& member : all) {
            scenario.feedNoResponse(member, poller::FetchError::TimedOut);
        }
    }
    EXPECT_EQ(scenario.status().counts.unknown, 5u);
    EXPECT_TRUE(scenario.status().connectionLostSince);
    ASSERT_EQ(scenario.findings().size(), 1u) << scenario.dump();
    EXPECT_EQ(scenario.findings()[0].cause, CauseCode::ConnectionLost);
    scenario.wait(5s).pollRound(all);
    EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
    EXPECT_EQ(scenario.status().counts.alive, 5u);
    EXPECT_EQ(scenario.wait(5s).pollRound(all).resolvedFindings().size(), 1u);
}

TEST(Analyzer, IgnoresNodeOnThisHostDuringNetworkOutage) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 5);
    scenario.feed(LocalAddressesFound{{test::addressForName("a-01").ip}});
    scenario.pollRound(all);
    EXPECT_EQ(scenario.status().counts.alive, 5u);
    for (int i = 0; i < 4; ++i) {
        scenario.wait(5s);
        for (const std::string& member : all) {
            if (member != "a-01") {
                scenario.feedNoResponse(member, poller::FetchError::TimedOut);
            }
        }
        scenario.pollRound({"a-01"}, [&](ViewBuilder& view) {
            for (std::size_t other = 1; other < all.size(); ++other) {
                view.dead(all[other]);
            }
        });
        scenario.status();
    }
    EXPECT_TRUE(scenario.status().connectionLostSince);
    EXPECT_EQ(scenario.status().counts.dead, 0u);
    ASSERT_EQ(scenario.findings().size(), 1u) << scenario.dump();
    EXPECT_EQ(scenario.findings()[0].cause, CauseCode::ConnectionLost);
    scenario.wait(5s).pollRound(all);
    EXPECT_EQ(scenario.status().counts.alive, 5u);
}

TEST(Analyzer, BlamesOnlyLocalFirewall) {
    AnalyzerFixture scenario;
    scenario.feedNoResponse("10.0.0.1:7946", poller::FetchError::Forbidden);
    ASSERT_EQ(scenario.findings().size(), 1u) << scenario.dump();
    EXPECT_EQ(scenario.findings()[0].cause, CauseCode::LocalFirewall);
}

TEST(Analyzer, DetectsLocalFirewallFromRejectedPing) {
    AnalyzerFixture scenario;
    scenario.pollAll({"a", "b"}, [](ViewBuilder& view) { view.alive("c"); });
    scenario.feedNoResponse("c", poller::FetchError::TimedOut);
    poller::PingCompleted pinged;
    pinged.node = "c";
    pinged.failure = io::Failure::Forbidden;
    scenario.feed(pinged);
    EXPECT_EQ(scenario.count(CauseCode::LocalFirewall), 1u) << scenario.dump();
    EXPECT_EQ(scenario.findings().size(), 1u) << scenario.dump();
}

TEST(Analyzer, IgnoresFailuresAtOldSeedAddress) {
    const std::vector<std::string> all{"a", "b", "c"};
    AnalyzerFixture scenario;
    scenario.pollRound(all);
    scenario.wait(5s).feedNoResponse("c", poller::FetchError::Refused);
    scenario.pollRound({"a", "b"}, [](ViewBuilder& view) { view.left("c"); });
    for (int i = 0; i < 20; ++i) {
        scenario.wait(3s).feed(poller::FetchFailed{test::addressForName("c"), "c",
                                                   base::verbatim("refused"),
                                                   poller::FetchError::Refused});
        scenario.pollRound(all, [](ViewBuilder& view) {
            view.alive("c", 3).address("10.9.9.9:7946");
            if (view.build()->observer == "c") {
                view.polledAddress("10.9.9.9:7946");
            }
        });
        EXPECT_EQ(scenario.count(CauseCode::CrashLoop), 0u) << scenario.dump();
        EXPECT_EQ(scenario.status().find("c")->verdict(), Verdict::Alive);
    }
    EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
}

/// An old restart must not make a later failure look like a rolling restart.
TEST(Analyzer, FailureAfterEarlierRestartIsReportedAsDead) {
    const std::vector<std::string> all = memberNames("k", 5);
    const std::vector<std::string> item{all.front()};
    AnalyzerFixture scenario;
    for (int i = 0; i < 4; ++i) {
        scenario.wait(5s).pollRound(all);
    }
    scenario.wait(2s).feedNoResponse("k-02", poller::FetchError::Refused).status();
    for (int i = 0; i < 8; ++i) {
        scenario.wait(5s).pollRound(all).status();
    }
    for (int i = 0; i < 8; ++i) {
        scenario.wait(5s);
        for (std::size_t dead = 1; dead < all.size(); ++dead) {
            scenario.feedNoResponse(all[dead], poller::FetchError::Refused);
        }
        scenario.pollRound(item, [&](ViewBuilder& view) {
            for (std::size_t dead = 1; dead < all.size(); ++dead) {
                view.dead(all[dead]);
            }
        });
        EXPECT_GT(scenario.count(CauseCode::Dead), 0u) << scenario.dump();
    }
}

/// All nodes repeatedly stop responding at the same time. This indicates a network problem on this
/// host, so no node may be blamed.
TEST(Analyzer, FlappingLocalNetworkBlamesNoNode) {
    const std::vector<std::string> all = memberNames("db", 3);
    const auto isUp = [](int second) { return second < 0 || second > 80 || second / 4 % 2 == 0; };
    AnalyzerFixture scenario;
    for (int second = 0; second < 100; ++second) {
        scenario.wait(1s);
        for (const std::string& name : all) {
            poller::PingCompleted ping{name, test::addressForName(name), {}, {}};
            if (!isUp(second - 2)) {
                scenario.feed(ping);
            }
            if (isUp(second)) {
                ping.rtt = 1ms;
                scenario.feed(ping);
            } else if (second % 5 == 0) {
                scenario.feedNoResponse(name, poller::FetchError::Unreachable);
            }
        }
        if (isUp(second) && second % 5 == 0) {
            scenario.pollRound(all);
        }
        scenario.status();
    }
    for (const diagnosis::Finding& finding : scenario.findings()) {
        EXPECT_STREQ(diagnosis::causeName(finding.cause), "connection-lost") << scenario.dump();
    }
    for (const std::string& name : all) {
        EXPECT_TRUE(scenario.status().find(name)->history()->absences.empty()) << name;
        EXPECT_EQ(scenario.status().find(name)->lossRate(), 0) << name;
    }
}

TEST(Analyzer, RepeatedDowntimeIsNotPacketLoss) {
    AnalyzerFixture scenario;
    const auto pings = [&scenario](int count, bool answered) {
        for (int i = 0; i < count; ++i) {
            poller::PingCompleted ping{"c", test::addressForName("c"), {}, {}};
            if (answered) {
                ping.rtt = 1ms;
            }
            scenario.feed(ping);
        }
    };
    scenario.pollRound({"a", "b", "c"});
    pings(12, /*answered=*/true);
    pings(15, /*answered=*/false);
    pings(12, /*answered=*/true);
    pings(15, /*answered=*/false);
    pings(3, /*answered=*/true);
    scenario.pollRound({"a", "b", "c"});
    EXPECT_EQ(scenario.count(CauseCode::PacketLoss), 0u) << scenario.dump();
    EXPECT_TRUE(scenario.status().headline.isHealthy());
}

/// The local node joins under a name that is already in use and shuts down immediately. The
/// existing node with that name must stay alive and cause no finding.
TEST(Analyzer, NameConflictDoesNotAffectExistingNode) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 3);
    scenario.pollRound(all);
    scenario.feed(LocalNodeStarted{"a-01"});
    ViewBuilder local("a-01");
    scenario.feedView(local.polledAddress("10.9.9.9:7946")
                          .alive("a-01", 1)
                          .address("10.9.9.9:7946")
                          .meta("local"));
    scenario.feed(LocalNodeStopped{"10.9.9.9:7946"});
    for (int i = 0; i < 4; ++i) {
        EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
        EXPECT_EQ(scenario.status().counts.alive, 3u);
        scenario.wait(5s).pollRound(all);
    }
}

TEST(Analyzer, StoppedLocalNodeIsDeadOnlyWhilePeersListItAsDead) {
    for (const bool isListed : {false, true}) {
        AnalyzerFixture scenario;
        scenario.feed(LocalNodeStarted{"scope"}).pollRound({"a", "b", "scope"}).status();
        scenario.feed(LocalNodeStopped{test::addressForName("scope").toString()}).status();
        scenario.wait(5s).pollRound({"a", "b"}, [isListed](ViewBuilder& view) {
            if (isListed) {
                view.dead("scope", 1);
            }
        });
        EXPECT_EQ(scenario.status().counts.dead, isListed ? 1u : 0u);
        EXPECT_EQ(scenario.status().counts.left, isListed ? 0u : 1u);
    }
}

TEST(Analyzer, AdvisesJoinOnlyIfRefutationIsPossible) {
    const auto advice = [](std::uint32_t incarnation) {
        AnalyzerFixture scenario;
        for (int i = 0; i < 12; ++i) {
            scenario.wait(5s).feedView(
                ViewBuilder("y").alive("a").dead("x", incarnation).alive("y"));
            scenario.pollRound({"a", "x"}, [](ViewBuilder& view) { view.alive("y"); });
        }
        const diagnosis::Finding* finding = scenario.find(CauseCode::StaleIncarnation);
        return finding ? finding->advice.english() : scenario.dump();
    };
    EXPECT_EQ(advice(100),
              "Rejoin x through y, so that the node receives its dead entry and refutes it.");
    EXPECT_EQ(advice(swim::kMaxIncarnation).find("Restart x after its peers have reaped it"), 0u);
}

TEST(Analyzer, UdpBlockedKeepsStartTimeAfterFailedFetch) {
    AnalyzerFixture scenario;
    const auto losePings = [&scenario](int count) {
        for (int i = 0; i < count; ++i) {
            scenario.wait(1s).feed(poller::PingCompleted{"c", test::addressForName("c"), {}, {}});
        }
    };
    scenario.pollRound({"a", "b", "c"});
    losePings(8);
    scenario.pollRound({"a", "b", "c"});
    losePings(8);
    scenario.feedNoResponse("c", poller::FetchError::TimedOut);
    scenario.pollRound({"a", "b", "c"});
    scenario.feed(test::makeSilentSeries(scenario.now(), "c"));
    EXPECT_EQ(scenario.count(CauseCode::UdpBlocked), 1u) << scenario.dump();
    EXPECT_NE(scenario.find(CauseCode::UdpBlocked)->since, base::Instant{});
}

/// Scenario in which the local node has joined nodes "a", "b" and "c" and probes all three in each
/// round. `probe` is the result of probing node "c".
class JoinedScenario : public AnalyzerFixture {
public:
    JoinedScenario() {
        pollRound({"a", "b", "c"});
        feed(LocalNodeStarted{"us"});
    }
    void rounds(int count, const Input& probe) {
        const auto withLocalNode = [](ViewBuilder& view) { view.alive("us"); };
        for (int i = 0; i < count; ++i) {
            wait(5s).pollRound({"a", "b", "c"}, withLocalNode);
            feedView(ViewBuilder("us").alive("a").alive("b").alive("c").alive("us"));
            feed(makeAck("a")).feed(makeAck("b")).feed(probe);
        }
    }
    static Input makeAck(const std::string& node) {
        return swim::ProbeAnswered{node, swim::ProbeKind::Direct, 1ms, {}};
    }
    static Input makeAck(const std::string& node, swim::ProbeKind kind) {
        return swim::ProbeAnswered{node, kind, std::nullopt, {}};
    }
    std::optional<double> loss() { return status().find("c")->lossRate(); }
};

TEST(Analyzer, LocalProbesDetectBlockedUdp) {
    JoinedScenario scenario;
    scenario.rounds(40, JoinedScenario::makeAck("c"));
    EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
    EXPECT_EQ(scenario.loss(), 0.0);
    scenario.rounds(8, JoinedScenario::makeAck("c", swim::ProbeKind::Stream));
    scenario.feed(test::makeSilentSeries(scenario.now(), "c"));
    EXPECT_EQ(scenario.text(CauseCode::UdpBlocked), "UDP blocked: c (responds over TCP only)");
    EXPECT_EQ(scenario.findings().size(), 1u) << scenario.dump();
    EXPECT_EQ(scenario.loss(), 1.0);
    scenario.rounds(8, JoinedScenario::makeAck("c"));
    EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
    EXPECT_EQ(scenario.loss(), 0.0);
}

TEST(Analyzer, RestoredLocalUdpDoesNotBlameUnpingedNodes) {
    AnalyzerFixture scenario;
    const auto ping = [&scenario](const std::string& node, std::optional<base::Duration> rtt) {
        scenario.wait(1s).feed(poller::PingCompleted{node, test::addressForName(node), rtt, {}});
    };
    const std::vector<std::string> all{"a", "b", "c"};
    for (int i = 0; i < 12; ++i) {
        for (const std::string& node : all) {
            ping(node, i < 2 ? std::optional<base::Duration>(1ms) : std::nullopt);
        }
        scenario.pollRound(all);
    }
    ASSERT_EQ(scenario.count(CauseCode::UdpBlocked), 1u) << scenario.dump();
    for (const std::string& node : all) {
        ping(node, 1ms);
        scenario.pollRound(all);
        EXPECT_EQ(scenario.dump().find("responds over TCP only"), std::string::npos)
            << scenario.dump();
    }
}

/// Runs enough one-second rounds to detect blocked UDP. Each round pings and polls all `nodes`, and
/// only those in `acking` ack their pings.
void pingAndPoll(AnalyzerFixture& scenario, const std::vector<std::string>& nodes,
                 const std::set<std::string>& acking) {
    for (int i = 0; i < 10; ++i) {
        scenario.wait(1s);
        for (const std::string& node : nodes) {
            const auto rtt =
                acking.contains(node) ? std::optional<base::Duration>(1ms) : std::nullopt;
            scenario.feed(poller::PingCompleted{node, test::addressForName(node), rtt, {}});
        }
        scenario.pollRound(nodes);
    }
}

TEST(Analyzer, UdpIsAvailableWhileAnyNodeAcks) {
    AnalyzerFixture scenario;
    const std::vector<std::string> all{"a", "b", "c"};
    scenario.pollRound(all);
    EXPECT_FALSE(scenario.analyzer().isUdpUnavailable()) << "no ping was sent yet";
    pingAndPoll(scenario, all, {"c"});
    EXPECT_FALSE(scenario.analyzer().isUdpUnavailable());
    pingAndPoll(scenario, all, {});
    EXPECT_TRUE(scenario.analyzer().isUdpUnavailable());
}

TEST(Analyzer, UdpIsUnavailableIfTwoNodesRespondOnlyOverTcp) {
    AnalyzerFixture scenario;
    const std::vector<std::string> all{"a", "b"};
    scenario.pollRound(all);
    pingAndPoll(scenario, {"a"}, {});
    EXPECT_FALSE(scenario.analyzer().isUdpUnavailable()) << "b was not pinged yet";
    pingAndPoll(scenario, all, {});
    EXPECT_TRUE(scenario.analyzer().isUdpUnavailable());
    scenario.feed(poller::PingCompleted{"b", test::addressForName("b"), 1ms, {}});
    EXPECT_FALSE(scenario.analyzer().isUdpUnavailable());
}

TEST(Analyzer, UdpIsUnavailableIfOnlyRespondingNodeLosesAllPings) {
    AnalyzerFixture scenario;
    scenario.pollRound({"a"}).feedNoResponse("b", poller::FetchError::TimedOut);
    pingAndPoll(scenario, {"a"}, {});
    EXPECT_TRUE(scenario.analyzer().isUdpUnavailable());
    scenario.feed(poller::PingCompleted{"a", test::addressForName("a"), 1ms, {}});
    EXPECT_FALSE(scenario.analyzer().isUdpUnavailable());
}

TEST(Analyzer, AdvisesCheckingProcessesThatNowRefuse) {
    const auto advice = [](bool readBefore, poller::FetchError failure) {
        AnalyzerFixture scenario;
        const auto peers = [](ViewBuilder& view) { view.alive("c").alive("d"); };
        if (readBefore) {
            scenario.pollRound({"a", "b", "c", "d"});
        } else {
            scenario.pollRound({"a", "b"}, peers);
        }
        scenario.status();
        for (int i = 0; i < 6; ++i) {
            scenario.wait(5s).feedNoResponse("c", failure).feedNoResponse("d", failure);
            scenario.pollRound({"a", "b"}, peers).status();
        }
        const Finding* unreachable = scenario.find(CauseCode::Unreachable);
        return unreachable ? unreachable->advice.english() : scenario.dump();
    };
    using poller::FetchError;
    EXPECT_TRUE(advice(true, FetchError::Refused).starts_with("Check the processes of "));
    EXPECT_TRUE(
        advice(false, FetchError::Refused).starts_with("Check whether this host can reach"));
    EXPECT_TRUE(
        advice(true, FetchError::TimedOut).starts_with("Check whether this host can reach"));
}

TEST(Analyzer, AdvisesRestartForRefusingNodeThatIsStillListed) {
    AnalyzerFixture scenario;
    for (int i = 0; i < 30; ++i) {
        scenario.wait(5s).feedNoResponse("c", poller::FetchError::Refused);
        scenario.pollRound({"a", "b"},
                           [](ViewBuilder& view) { view.row("c", wire::NodeState::Dead, 1); });
        scenario.status();
    }
    scenario.wait(1s).pollRound(
        {"a"}, [](ViewBuilder& view) { view.alive("b").row("c", wire::NodeState::Alive, 2); });
    const Finding* dead = scenario.find(CauseCode::Dead);
    ASSERT_TRUE(dead) << scenario.dump();
    EXPECT_TRUE(dead->advice.english().starts_with("Restart c unless it is already starting"));
}

TEST(Analyzer, IndirectAckRulesOutBlockedUdp) {
    JoinedScenario scenario;
    scenario.rounds(20, JoinedScenario::makeAck("c", swim::ProbeKind::Indirect));
    EXPECT_EQ(scenario.count(CauseCode::UdpBlocked), 0u) << scenario.dump();
    EXPECT_EQ(scenario.loss(), 1.0);
}

/// Blocks the local node's port for all nodes except a, which runs on this host.
void expectBlockedLocalPort(bool isPollerPortOpen) {
    using swim::ProbeKind;
    JoinedScenario scenario;
    scenario.feed(LocalAddressesFound{{test::addressForName("a").ip}});
    scenario.rounds(10, JoinedScenario::makeAck("c"));
    for (int round = 0; round < 30; ++round) {
        // An indirect probe succeeds only if its random helpers include a.
        const ProbeKind kind = round % 3 == 0 ? ProbeKind::Stream : ProbeKind::Indirect;
        scenario.pollRound({"a", "b", "c", "us"}).feed(JoinedScenario::makeAck("a"));
        for (const std::string node : {"b", "c"}) {
            scenario.wait(2500ms).feed(JoinedScenario::makeAck(node, kind));
            if (round % 4 == 3) {
                scenario.feed(isPollerPortOpen ? test::makeAckedSeries(scenario.now(), node)
                                               : test::makeSilentSeries(scenario.now(), node));
            }
        }
        const std::string text = scenario.text(CauseCode::UdpBlocked);
        if (round >= 10) {
            ASSERT_EQ(text, "UDP blocked between Swimscope and the cluster") << "round " << round;
            ASSERT_EQ(scenario.findings().size(), 1u) << scenario.dump();
        }
    }
    // After the repair, c must not be singled out only because it is probed later.
    scenario.wait(1s).feed(JoinedScenario::makeAck("b"));
    EXPECT_EQ(scenario.dump().find("UDP blocked: c"), std::string::npos) << scenario.dump();
    scenario.rounds(8, JoinedScenario::makeAck("c"));
    EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
}

TEST(Analyzer, IndirectAcksThroughThisHostDoNotHideBlockedLocalPort) {
    expectBlockedLocalPort(/*isPollerPortOpen=*/false);
}

TEST(Analyzer, AcksAtPortOfPollerDoNotHideBlockedLocalPort) {
    expectBlockedLocalPort(/*isPollerPortOpen=*/true);
}

TEST(Analyzer, AcksAtPortOfPollerDoNotEndReportedBlockOfLocalPort) {
    JoinedScenario scenario;
    scenario.feed(LocalAddressesFound{{test::addressForName("a").ip}});
    scenario.rounds(10, JoinedScenario::makeAck("c"));
    for (int round = 0; round < 10; ++round) {
        scenario.pollRound({"a", "b", "c", "us"}).feed(JoinedScenario::makeAck("a"));
        scenario.wait(2500ms).feed(JoinedScenario::makeAck("b", swim::ProbeKind::Stream));
        scenario.wait(2500ms).feed(JoinedScenario::makeAck("c", swim::ProbeKind::Stream));
        scenario.status();
    }
    ASSERT_EQ(scenario.text(CauseCode::UdpBlocked),
              "UDP blocked between Swimscope and the cluster");

    scenario.feed(test::makeAckedSeries(scenario.now(), "b"));
    scenario.feed(test::makeAckedSeries(scenario.now(), "c"));
    for (int round = 0; round < 4; ++round) {
        scenario.wait(5s).pollRound({"a", "b", "c", "us"});
        ASSERT_EQ(scenario.findings().size(), 1u) << scenario.dump();
        ASSERT_EQ(scenario.findings()[0].state, FindingState::Active);
    }
    scenario.rounds(8, JoinedScenario::makeAck("c"));
    EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
}

TEST(Analyzer, DowntimeIsNoLinkFailureIfAnAckPrecedesTheNextPoll) {
    JoinedScenario scenario;
    scenario.rounds(10, JoinedScenario::makeAck("c"));
    scenario.wait(5s).feedNoResponse("c", poller::FetchError::Refused);
    ASSERT_TRUE(scenario.status().find("c")->history()->currentAbsence);
    const base::Instant downtime = scenario.wait(2s).now();

    scenario.wait(1s).feed(JoinedScenario::makeAck("c")).wait(1s);
    const MemberStatus member = *scenario.status().find("c");
    ASSERT_FALSE(member.history()->currentAbsence);
    EXPECT_GT(member.evaluation()->linkFailureCutoff, downtime);
}

/// The packet loss is first measured in Observe mode. After a join, the local node's probes must
/// keep updating it.
TEST(Analyzer, PacketLossKeepsUpdatingAfterJoin) {
    JoinedScenario scenario;
    for (int i = 0; i < 64; ++i) {
        const auto rtt = i % 3 == 0 ? std::nullopt : std::optional<base::Duration>(1ms);
        scenario.wait(1s).feed(poller::PingCompleted{"c", test::addressForName("c"), rtt, {}});
    }
    scenario.rounds(1, JoinedScenario::makeAck("c"));
    for (const std::string node : {"a", "b", "c"}) {
        scenario.feed(test::makeAckedSeries(scenario.now(), node, node == "c" ? 3 : 0));
    }
    EXPECT_EQ(scenario.count(CauseCode::PacketLoss), 1u) << scenario.dump();
    scenario.rounds(64, JoinedScenario::makeAck("c"));
    EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
    EXPECT_EQ(scenario.loss(), 0.0);
}

TEST(Analyzer, PacketLossExpiresWithoutPings) {
    AnalyzerFixture scenario;
    const auto pings = [&scenario](std::optional<base::Duration> rtt) {
        for (int i = 0; i < 40; ++i) {
            scenario.wait(1s).feed(poller::PingCompleted{"c", test::addressForName("c"), rtt, {}});
            scenario.pollRound({"a", "b", "c"});
        }
    };
    const auto pollWithoutPings = [&scenario] {
        for (int i = 0; i < 130; ++i) {
            scenario.wait(5s).pollRound({"a", "b", "c"});
        }
    };
    pings(1ms);
    EXPECT_EQ(scenario.status().find("c")->lossRate(), 0.0);
    pollWithoutPings();
    EXPECT_FALSE(scenario.status().find("c")->lossRate());
    pings(std::nullopt);
    scenario.feed(test::makeSilentSeries(scenario.now(), "c"));
    EXPECT_EQ(scenario.count(CauseCode::UdpBlocked), 1u) << scenario.dump();
    pollWithoutPings();
    EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
}

/// A node is not considered down while its member list can be fetched, even if all pings to it are
/// lost. The results of probes between that node and its peers must therefore not be discarded.
TEST(Analyzer, LostPingsAreNotDowntime) {
    AnalyzerFixture scenario;
    for (int i = 0; i < 10; ++i) {
        for (int ping = 0; ping < 5; ++ping) {
            scenario.wait(1s).feed(poller::PingCompleted{"c", test::addressForName("c"), {}, {}});
        }
        scenario.pollRound({"a", "b", "c"});
    }
    scenario.feed(test::makeSilentSeries(scenario.now(), "c"));
    EXPECT_EQ(scenario.count(CauseCode::UdpBlocked), 1u) << scenario.dump();
    EXPECT_FALSE(scenario.status().find("c")->evaluation()->linkFailureCutoff);
}

/// While the local node is joining, its member list briefly has no peers. That list must not count
/// as evidence that the peers are gone.
TEST(Analyzer, KeepsOnlyTheLatestOfTheMembersThatNoListContains) {
    constexpr std::size_t kMetaBytes = 4000;
    constexpr std::size_t kLimit = kMaxUnlistedBytes / (kMetaBytes + kMemberOverheadBytes);
    constexpr std::size_t kPerPoll = kLimit * 2 / 3;
    AnalyzerFixture scenario;
    for (const std::string poll : {"first-", "second-", "third-"}) {
        scenario.wait(5s).pollRound({"a"}, [&](ViewBuilder& view) {
            for (std::size_t i = 0; i < kPerPoll; ++i) {
                view.dead(poll + std::to_string(10000 + i)).meta(std::string(kMetaBytes, 'm'));
            }
        });
        scenario.status();
    }
    scenario.wait(5s).pollRound({"a"}).status();
    scenario.wait(5s).pollRound({"a"});
    EXPECT_LE(scenario.status().members.size(), 1 + kLimit);
    EXPECT_FALSE(scenario.status().find("first-10000"));
    EXPECT_TRUE(scenario.status().find("third-10000"));
}

TEST(Analyzer, EmptyLocalViewDisputesNoMember) {
    AnalyzerFixture scenario;
    scenario.pollRound({"a"});
    scenario.feed(LocalNodeStarted{"us"});
    for (int i = 0; i < 5; ++i) {
        scenario.wait(10s).pollRound({"a"});
        scenario.feedView(ViewBuilder("us").alive("us"));
        EXPECT_EQ(scenario.status().counts.disputed, 0u) << scenario.dump();
        EXPECT_EQ(scenario.status().find("a")->history()->disputes.size(), 0u);
        EXPECT_FALSE(scenario.status().find("a")->history()->disputedSince);
        scenario.feedView(ViewBuilder("us").alive("us").alive("a"));
    }
}

/// When a hung process resumes, it first answers a queued TCP ping. That single ack must not be
/// diagnosed as stalled gossip.
TEST(Analyzer, SingleTcpAckAfterHangIsNotStalledGossip) {
    AnalyzerFixture scenario;
    scenario.pollRound({"a", "b", "c"});
    const auto ackByStream = [] {
        poller::PingCompleted ping{"c", test::addressForName("c"), 1ms, {}};
        ping.viaTcp = true;
        return ping;
    };
    const auto rounds = [&scenario](int count) {
        for (int i = 0; i < count; ++i) {
            scenario.wait(5s).pollRound({"a", "b"}, [](ViewBuilder& view) { view.alive("c"); });
            scenario.feedNoResponse("c", poller::FetchError::Unresponsive);
        }
    };
    rounds(4);
    scenario.feed(test::makeSilentSeries(scenario.now(), "c"));
    EXPECT_EQ(scenario.count(CauseCode::Hung), 1u) << scenario.dump();
    scenario.feed(ackByStream());
    EXPECT_EQ(scenario.count(CauseCode::GossipStalled), 0u) << scenario.dump();
    rounds(1);
    scenario.feed(ackByStream());
    EXPECT_EQ(scenario.count(CauseCode::GossipStalled), 1u) << scenario.dump();
}

TEST(Analyzer, NodeAcceptingConnectionsIsHungNotDead) {
    AnalyzerFixture scenario;
    scenario.pollRound({"a", "b", "c"});
    for (int i = 0; i < 3; ++i) {
        scenario.wait(5s)
            .feedNoResponse("c", poller::FetchError::Unresponsive)
            .pollRound({"a", "b"}, [](ViewBuilder& view) { view.dead("c"); });
    }
    ASSERT_EQ(scenario.findings().size(), 1u) << scenario.dump();
    EXPECT_EQ(scenario.findings()[0].cause, CauseCode::Hung);
}

TEST(Analyzer, UnreachableNodeIsNotHealthy) {
    AnalyzerFixture scenario;
    scenario.pollAll({"n1", "n2"}, [](ViewBuilder& view) { view.alive("n3"); });
    scenario.feedNoResponse("n3", poller::FetchError::TimedOut);
    EXPECT_EQ(scenario.count(CauseCode::Unreachable), 1u) << scenario.dump();
    EXPECT_FALSE(scenario.status().headline.isHealthy());
    EXPECT_TRUE(scenario.status().find("n3")->nodeVerdict().indirect);
}

TEST(Analyzer, NodeThatAcksOnlyUdpIsNotDead) {
    for (const auto& [failure, cause] :
         {std::pair(poller::FetchError::Unresponsive, CauseCode::FdExhaustion),
          std::pair(poller::FetchError::TimedOut, CauseCode::TcpBlocked)}) {
        AnalyzerFixture scenario;
        scenario.pollAll({"n1", "n2"}, [](ViewBuilder& view) { view.alive("n3"); });
        scenario.feedNoResponse("n3", failure).wait(1ms);
        scenario.feed(poller::PingCompleted{"n3", test::addressForName("n3"), 1ms, {}});
        EXPECT_EQ(scenario.count(CauseCode::Unresponsive), 1u) << scenario.dump();
        scenario.wait(9s).feed(test::makeAckedSeries(scenario.now(), "n3"));
        scenario.feed(poller::PaddedPingsCompleted{"n3", test::addressForName("n3"),
                                                   poller::PaddedPingsCompleted::Result::NoLimit});
        ASSERT_EQ(scenario.findings().size(), 1u) << scenario.dump();
        EXPECT_EQ(scenario.findings()[0].cause, cause);
        EXPECT_FALSE(scenario.findings()[0].advisesRemoval);
    }
}

TEST(Analyzer, ListsUnidentifiedObserverByAddress) {
    AnalyzerFixture scenario;
    ViewBuilder view("");
    view.polledAddress("127.0.0.1:9000").alive("m1").alive("m2");
    scenario.feedView(view);
    EXPECT_EQ(scenario.status().matrix.observers(), std::vector{ObserverKey("127.0.0.1:9000")});
    EXPECT_EQ(scenario.status().counts.alive, 2u);
}

TEST(Analyzer, GracefulLeaveIsNotAFinding) {
    AnalyzerFixture scenario;
    scenario.pollRound(memberNames("a", 4));
    for (int i = 0; i < 30; ++i) {
        scenario.wait(5s).pollRound(memberNames("a", 3),
                                    [&](ViewBuilder& view) { i < 10 ? view.left("a-04") : view; });
        EXPECT_TRUE(scenario.findings().empty()) << i << "\n" << scenario.dump();
    }
    EXPECT_EQ(scenario.status().find("a-04"), nullptr);
}

TEST(Analyzer, LeftVerdictPersistsWithoutObservers) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 3);
    scenario.pollRound(all);
    scenario.wait(5s)
        .feedNoResponse("a-02", poller::FetchError::Refused)
        .feedNoResponse("a-03", poller::FetchError::Refused);
    scenario.pollRound({"a-01"}, [](ViewBuilder& view) { view.left("a-02").left("a-03"); });
    ASSERT_EQ(scenario.status().counts.left, 2u);
    for (int i = 0; i < 8; ++i) {
        for (const std::string& gone : all) {
            scenario.feedNoResponse(gone, poller::FetchError::Refused);
        }
        scenario.wait(5s).pollRound({});
        EXPECT_EQ(scenario.status().counts.left, 2u) << i;
        EXPECT_EQ(scenario.status().counts.dead, 0u) << i;
    }
}

TEST(Analyzer, CrashIsNotReportedAsHarmlessRestart) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 4);
    scenario.pollRound(all);
    scenario.wait(5s).feedNoResponse("a-04", poller::FetchError::Refused);
    scenario.pollRound(memberNames("a", 3), [](ViewBuilder& view) { view.suspect("a-04"); });
    EXPECT_EQ(scenario.status().headline.text.english(), "Converging: no response from a-04");
}

TEST(Analyzer, AdviceDoesNotAssumeSuspectedNodeRuns) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 4);
    scenario.pollRound(all).wait(1s).feed(test::suspectGossip("a-01", "a-04", "a-01"));
    const Finding* suspicion = scenario.wait(8s)
                                   .feed(test::suspectGossip("a-02", "a-04", "a-02"))
                                   .find(CauseCode::Suspected);
    ASSERT_NE(suspicion, nullptr) << scenario.dump();
    EXPECT_EQ(suspicion->advice.english().find("The node is running"), std::string::npos);
}

TEST(Analyzer, TagChangeShowsOldAndNewValue) {
    AnalyzerFixture scenario;
    const auto tagged = [](const std::string& version) {
        return [version](ViewBuilder& view) { view.alive("a-01").tags({{"version", version}}); };
    };
    scenario.pollRound(memberNames("a", 2), tagged("1.2"));
    scenario.status();
    scenario.analyzer().takeChanges();
    scenario.wait(5s).pollRound(memberNames("a", 2), tagged("1.3"));
    scenario.status();
    const std::vector<Change> changes = scenario.analyzer().takeChanges();
    ASSERT_EQ(changes.size(), 1u);
    EXPECT_EQ(changes[0].text.english(), "a-01: changed version from 1.2 to 1.3");
}

TEST(Analyzer, RestoresMembersFromEarlierRun) {
    AnalyzerFixture scenario;
    const auto now = base::WallTime(1000h);
    scenario.feed(WallClockSynced{now});
    scenario.feed(
        HistoryRestored{{{"a-02", test::addressForName("a-02"), Verdict::Alive, now - 2h},
                         {"a-03", test::addressForName("a-03"), Verdict::Alive, now - 2h}}});
    const base::Instant begun = scenario.now();
    scenario.pollRound(memberNames("a", 2));
    EXPECT_GE(scenario.status().find("a-02")->verdictSince(), begun)
        << "the node was not observed earlier";
    EXPECT_TRUE(scenario.status().find("a-02")->isStartTimeEstimated());
    ASSERT_NE(scenario.status().find("a-03"), nullptr);
    EXPECT_EQ(scenario.status().find("a-03")->verdict(), Verdict::Dead);
    EXPECT_EQ(scenario.text(CauseCode::Dead), "Gone while not observed: a-03") << scenario.dump();
}

TEST(Analyzer, RestoredDeadNodeIsNeverUnknown) {
    const auto now = base::WallTime(1000h);
    AnalyzerFixture before;
    before.feed(WallClockSynced{now}).pollRound(memberNames("a", 4)).status();
    for (int round = 0; round < 6; ++round) {
        before.wait(5s).feedNoResponse("a-04", poller::FetchError::Refused);
        before.pollRound(memberNames("a", 3)).status();
    }
    ASSERT_EQ(before.count(CauseCode::Dead), 1u) << before.dump();
    AnalyzerFixture after;
    const auto expectUnchanged = [&] {
        EXPECT_EQ(after.status().find("a-04")->verdict(), Verdict::Dead);
        ASSERT_EQ(after.findings().size(), 1u) << after.dump();
        EXPECT_EQ(after.findings().front().id, before.findings().front().id);
        EXPECT_EQ(after.text(CauseCode::Dead), before.text(CauseCode::Dead));
    };
    after.feed(WallClockSynced{now + 1min}).feed(before.saveHistory(now + 30s));
    expectUnchanged();
    after.feed(poller::PollProgress{.interval = 5s});
    after.feedView(ViewBuilder("a-01").alive("a-01").alive("a-02").alive("a-03"));
    expectUnchanged();
    after.feedNoResponse("a-04", poller::FetchError::Refused).pollRound(memberNames("a", 3));
    expectUnchanged();
}

TEST(Analyzer, LocalNodeWithoutPeersMarksNoNodeDead) {
    AnalyzerFixture scenario;
    scenario.allowFindings({"unreachable"});
    const auto now = base::WallTime(1000h);
    scenario.feed(WallClockSynced{now});
    scenario.feed(
        HistoryRestored{{{"a-01", test::addressForName("a-01"), Verdict::Alive, now - 2h},
                         {"a-02", test::addressForName("a-02"), Verdict::Alive, now - 2h}}});
    scenario.feed(LocalNodeStarted{"us"});
    for (int i = 0; i < 4; ++i) {
        scenario.wait(5s).feedView(ViewBuilder("us").alive("us"));
        scenario.feedNoResponse("a-01", poller::FetchError::KeyMismatch);
        scenario.feedNoResponse("a-02", poller::FetchError::KeyMismatch);
        EXPECT_EQ(scenario.status().counts.dead, 0u) << scenario.dump();
        EXPECT_EQ(scenario.count(CauseCode::Dead), 0u) << scenario.dump();
    }
}

TEST(Analyzer, UnpolledNodeIsNotReportedUnresponsive) {
    AnalyzerFixture scenario;
    scenario.pollAll({"a-01"}, [](ViewBuilder& view) { view.alive("a-02").alive("a-03"); });
    EXPECT_EQ(scenario.status().headline.text.english(),
              "Incomplete: 3 nodes alive, still checking member views");
}

TEST(Analyzer, InitialStateHasUnknownOnset) {
    AnalyzerFixture scenario;
    const auto rest = memberNames("a", 3);
    const auto gone = [](ViewBuilder& view) { view.dead("a-04"); };
    for (int i = 0; i < 12; ++i) {
        scenario.wait(5s).feedNoResponse("a-04", poller::FetchError::Refused).pollRound(rest, gone);
        const MemberStatus& found = *scenario.status().find("a-04");
        ASSERT_EQ(found.verdict(), Verdict::Dead) << i;
        EXPECT_TRUE(found.isStartTimeEstimated()) << i;
        EXPECT_EQ(found.verdictSince(), scenario.status().find("a-01")->verdictSince()) << i;
        EXPECT_TRUE(scenario.status().find("a-01")->isStartTimeEstimated()) << i;
        ASSERT_FALSE(scenario.findings().empty()) << i;
        EXPECT_EQ(scenario.findings()[0].startMargin, kUnboundedMargin) << i;
        EXPECT_EQ(scenario.status().headline.startMargin, kUnboundedMargin) << i;
    }
}

TEST(Analyzer, ObservedChangeHasExactOnset) {
    AnalyzerFixture scenario;
    const auto rest = memberNames("a", 3);
    scenario.pollRound(memberNames("a", 4)).status();
    scenario.wait(5s);
    const base::Instant died = scenario.now();
    for (int i = 0; i < 12; ++i) {
        scenario.feedNoResponse("a-04", poller::FetchError::Refused)
            .pollRound(rest, [](ViewBuilder& view) { view.dead("a-04"); });
        const MemberStatus& dead = *scenario.status().find("a-04");
        EXPECT_FALSE(dead.isStartTimeEstimated()) << i;
        EXPECT_LT(dead.verdictSince(), died + 1s) << i;
        EXPECT_EQ(scenario.status().headline.startMargin, 0s) << i;
        scenario.wait(5s);
    }
    scenario.pollRound(memberNames("a", 5));
    EXPECT_FALSE(scenario.status().find("a-05")->isStartTimeEstimated())
        << "the node has just joined";
    EXPECT_FALSE(scenario.status().find("a-04")->isStartTimeEstimated())
        << "the node has just recovered";
}

TEST(Analyzer, DisputeHasAnExactOnsetOnlyIfTheViewsAgreedBefore) {
    for (const bool hasAgreed : {false, true}) {
        AnalyzerFixture scenario;
        const auto all = memberNames("a", 5);
        if (hasAgreed) {
            scenario.pollRound(all).status();
        }
        for (int round = 0; round < 6; ++round) {
            scenario.wait(5s).feedView(ViewBuilder("a-05").alive("a-05").alive("a-01"));
            scenario.pollRound(memberNames("a", 4), [](ViewBuilder& view) { view.dead("a-05"); });
            scenario.status();
        }
        const MemberStatus& node = *scenario.status().find("a-05");
        ASSERT_TRUE(node.nodeVerdict().disputed) << scenario.dump();
        EXPECT_EQ(node.isStartTimeEstimated(), !hasAgreed);
        const std::vector<Change> changes = scenario.analyzer().takeChanges();
        EXPECT_EQ(std::ranges::count(changes, Change::Kind::Disputed, &Change::kind) > 0,
                  hasAgreed);
    }
}

TEST(Analyzer, DisputeInTheFirstListsOfLateObserversHasUnknownOnset) {
    AnalyzerFixture scenario;
    scenario.feed(UdpProbingChanged{true});
    scenario.pollRound(memberNames("a", 4)).status();
    for (int round = 0; round < 4; ++round) {
        scenario.wait(1s).feedView(ViewBuilder("b-01").alive("b-01").alive("b-02").dead("a-01"));
        scenario.feedView(ViewBuilder("b-02").alive("b-01").alive("b-02").dead("a-01"));
        scenario.pollRound(memberNames("a", 4)).status();
    }
    const MemberStatus& node = *scenario.status().find("b-01");
    ASSERT_TRUE(node.nodeVerdict().disputed) << scenario.dump();
    EXPECT_TRUE(node.isStartTimeEstimated());
}

TEST(Analyzer, ChangeDuringConnectionLossHasUnknownOnset) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 4);
    scenario.pollRound(all).status();
    for (int i = 0; i < 10; ++i) {
        for (const std::string& name : all) {
            scenario.feedNoResponse(name, poller::FetchError::TimedOut);
        }
        scenario.wait(5s).pollRound({});
        scenario.status();
    }
    ASSERT_TRUE(scenario.status().connectionLostSince);
    scenario.feedNoResponse("a-04", poller::FetchError::Refused)
        .pollRound(memberNames("a", 3), [](ViewBuilder& v) { v.dead("a-04"); });
    ASSERT_EQ(scenario.status().find("a-04")->verdict(), Verdict::Dead);
    EXPECT_TRUE(scenario.status().find("a-04")->isStartTimeEstimated());
    scenario.wait(10s).pollRound(memberNames("a", 3), [](ViewBuilder& v) { v.dead("a-04"); });
    EXPECT_FALSE(scenario.findings().empty());
    EXPECT_EQ(std::chrono::floor<std::chrono::seconds>(scenario.status().headline.startMargin),
              50s);
}

TEST(Analyzer, RestoresOnsetFromEarlierRun) {
    for (const bool before : {false, true}) {
        AnalyzerFixture scenario;
        const base::WallTime now(1'700'000'000s);
        scenario.feed(WallClockSynced{now});
        scenario.feed(HistoryRestored{
            {{"a-03", test::addressForName("a-03"), Verdict::Dead, now - 2h, before}}});
        const base::Instant died = scenario.now() - 2h;
        scenario.pollRound(memberNames("a", 2), [](ViewBuilder& view) { view.dead("a-03"); });
        EXPECT_EQ(scenario.status().find("a-03")->verdictSince(), died);
        EXPECT_EQ(scenario.status().find("a-03")->isStartTimeEstimated(), before);
        EXPECT_EQ(scenario.status().headline.since, died);
        EXPECT_EQ(scenario.status().headline.startMargin == kUnboundedMargin, before);
        EXPECT_EQ(scenario.saveHistory().members.back().isStartTimeEstimated, before);
    }
}

TEST(Analyzer, RollingRestartIsNotAFinding) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 20);
    scenario.pollRound(all);
    for (const std::string& down : all) {
        std::vector<std::string> rest = all;
        std::erase(rest, down);
        scenario.wait(5s)
            .feedNoResponse(down, poller::FetchError::Refused)
            .pollRound(rest, [&](ViewBuilder& view) { view.suspect(down); });
        EXPECT_EQ(scenario.status().headline.health, Health::Converging) << scenario.dump();
        scenario.wait(5s).pollRound(all);
        EXPECT_TRUE(scenario.status().findings.empty()) << scenario.dump();
    }
}

TEST(Analyzer, RestartedNodeThatRespondsBeforeItRefutesItsLeaveIsNotFlapping) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 6);
    const std::vector<std::string> peers(all.begin() + 1, all.end());
    const auto listFirstAs = [&](wire::NodeState state, std::uint32_t incarnation) {
        return [&, state, incarnation](ViewBuilder& view) {
            view.row(all[0], state, incarnation);
            for (const std::string& name : peers) {
                view.alive(name);
            }
        };
    };
    EXPECT_EQ(scenario.pollRound(all).status().counts.alive, all.size());
    for (std::uint32_t incarnation = 1; incarnation <= 4; ++incarnation) {
        const auto left = listFirstAs(wire::NodeState::Left, incarnation);
        scenario.wait(5s)
            .feedNoResponse(all[0], poller::FetchError::Refused)
            .pollRound(peers, left);
        EXPECT_EQ(scenario.status().counts.left, 1u);
        scenario.wait(10s).pollRound(peers, left);
        scenario.pollRound({all[0]}, listFirstAs(wire::NodeState::Alive, 1));
        EXPECT_EQ(scenario.status().counts.left, 0u);
        scenario.wait(1s).pollRound(all, listFirstAs(wire::NodeState::Alive, incarnation + 1));
        EXPECT_TRUE(scenario.status().findings.empty()) << scenario.dump();
    }
    const std::vector<Change> changes = scenario.analyzer().takeChanges();
    EXPECT_EQ(std::ranges::count(changes, Change::Kind::Restarted, &Change::kind), 4);
}

TEST(Analyzer, RestartThatPeersReportBeforeTheNextPollCountsOnce) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 6);
    const std::vector<std::string> peers(all.begin() + 1, all.end());
    const auto poll = [&](const std::vector<std::string>& observers, wire::NodeState state,
                          std::uint32_t incarnation) {
        scenario.wait(1s).pollRound(observers, [&](ViewBuilder& view) {
            view.row(all[0], state, incarnation);
            for (const std::string& name : peers) {
                view.alive(name);
            }
        });
        return scenario.status().counts.left;
    };
    EXPECT_EQ(poll(all, wire::NodeState::Alive, 1), 0u);
    for (std::uint32_t incarnation = 1; incarnation <= 2; ++incarnation) {
        for (int round = 0; round < 3; ++round) {
            scenario.wait(5s).feedNoResponse(all[0], poller::FetchError::Refused);
            EXPECT_EQ(poll(peers, wire::NodeState::Left, incarnation), 1u);
        }
        for (const auto& observers : {peers, peers, all}) {
            EXPECT_EQ(poll(observers, wire::NodeState::Alive, incarnation + 1), 0u);
        }
    }
    const std::vector<Change> changes = scenario.analyzer().takeChanges();
    EXPECT_EQ(std::ranges::count(changes, Change::Kind::Restarted, &Change::kind), 2);
}

TEST(Analyzer, RefutedLeavesBetweenTwoPollsAreNotFlapping) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 6);
    scenario.pollRound(all);
    for (std::uint32_t incarnation = 1; incarnation <= 4; ++incarnation) {
        const auto listFirstAs = [&](wire::NodeState state, std::uint32_t number) {
            return [&, state, number](ViewBuilder& view) {
                for (const std::string& name : all) {
                    view.row(name, name == all[0] ? state : wire::NodeState::Alive,
                             name == all[0] ? number : 1);
                }
            };
        };
        scenario.wait(5s).pollRound(all, listFirstAs(wire::NodeState::Alive, incarnation));
        scenario.wait(5s).pollRound({all[1], all[2]},
                                    listFirstAs(wire::NodeState::Left, incarnation));
        EXPECT_EQ(scenario.status().counts.left, 0u);
        scenario.wait(5s).pollRound(all, listFirstAs(wire::NodeState::Alive, incarnation + 1));
        EXPECT_TRUE(scenario.status().findings.empty()) << scenario.dump();
    }
}

TEST(Analyzer, GracefulRollingRestartIsNotAFinding) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 6);
    scenario.pollRound(all);
    std::map<std::string, std::uint32_t> incarnations;
    for (const std::string& item : all) {
        const auto peers = [&](ViewBuilder& view) {
            for (const std::string& name : all) {
                view.row(name, name == item ? wire::NodeState::Left : wire::NodeState::Alive,
                         1 + incarnations[name]);
            }
        };
        std::vector<std::string> rest = all;
        std::erase(rest, item);
        scenario.wait(5s).feedNoResponse(item, poller::FetchError::Refused).pollRound(rest, peers);
        EXPECT_EQ(scenario.status().counts.left, 1u) << item;
        ++incarnations[item];
        scenario.wait(5s).pollRound(all, [&](ViewBuilder& view) {
            for (const std::string& name : all) {
                view.alive(name, 1 + incarnations[name]);
            }
        });
        EXPECT_TRUE(scenario.status().findings.empty()) << item << "\n" << scenario.dump();
        EXPECT_EQ(scenario.analyzer().takeChanges().back().text.english(), item + ": restarted");
    }
}

/// Makes the `down` nodes refuse connections for `rounds` rounds of five seconds, while their peers
/// report them dead.
void takeDown(AnalyzerFixture& scenario, const std::vector<std::string>& all,
              const std::vector<std::string>& down, int rounds) {
    std::vector<std::string> rest = all;
    std::erase_if(rest, [&](const std::string& item) {
        return std::find(down.begin(), down.end(), item) != down.end();
    });
    for (int i = 0; i < rounds; ++i) {
        scenario.wait(5s);
        for (const std::string& item : down) {
            scenario.feedNoResponse(item, poller::FetchError::Refused);
        }
        scenario.pollRound(rest, [&](ViewBuilder& view) {
            for (const std::string& item : down) {
                view.dead(item);
            }
        });
        scenario.status();
    }
}

TEST(Analyzer, SimultaneousOutageIsNotRollingRestart) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 5);
    scenario.pollRound(all);
    takeDown(scenario, all, {"a-03", "a-04"}, 8);
    scenario.wait(5s).pollRound(all).wait(5s).pollRound(all).status();
    takeDown(scenario, all, {"a-02"}, 5);
    ASSERT_FALSE(scenario.findings().empty());
    EXPECT_EQ(scenario.findings()[0].cause, CauseCode::Dead) << scenario.dump();
    EXPECT_EQ(scenario.findings()[0].nodes[0], "a-02");
}

TEST(Analyzer, DeadNodesSupersedeFlapping) {
    AnalyzerFixture scenario;
    scenario.allowFindings(
        {"dead a-02", "dead a-03", "dead a-04", "dead a-05", "dead whole cluster"});
    const auto all = memberNames("a", 5);
    scenario.pollRound(all);
    for (std::uint32_t i = 1; i < 18; ++i) {
        scenario.wait(5s).pollRound(all, [&](ViewBuilder& view) {
            if (i % 2 == 1) {
                view.suspect("a-05", i);
            } else {
                view.alive("a-05", i);
            }
        });
        scenario.status();
    }
    ASSERT_EQ(scenario.count(CauseCode::Flapping), 1u) << scenario.dump();
    takeDown(scenario, all, {"a-02", "a-03", "a-04", "a-05"}, 8);
    EXPECT_EQ(scenario.status().headline.text.english().rfind("4 nodes down", 0), 0u)
        << scenario.dump();
    EXPECT_EQ(scenario.count(CauseCode::Flapping), 0u) << scenario.dump();
    // The node has restarted, so its earlier flapping no longer counts.
    for (int i = 0; i < 3; ++i) {
        scenario.wait(5s).pollRound(all, [](ViewBuilder& view) { view.alive("a-05", 20); });
        EXPECT_EQ(scenario.count(CauseCode::Flapping), 0u) << scenario.dump();
    }
}

/// Alertmanager takes a new name on every start. A new name at a dead node's address must therefore
/// be reported as a replacement of that node.
TEST(Analyzer, NewNameAtDeadNodesAddressIsSuccessor) {
    AnalyzerFixture scenario;
    const auto peers = memberNames("a", 3);
    const std::string address = "10.9.0.7:9094";
    const auto round = [&](const std::function<void(ViewBuilder&)>& change) {
        scenario.wait(5s).pollRound(peers, change);
    };
    scenario.feedView(
        ViewBuilder("z-old").polledAddress(address).alive("z-old").address(address).alive("a-01"));
    round([&](ViewBuilder& view) { view.alive("z-old").address(address); });
    scenario.feed(poller::FetchFailed{*base::Endpoint::parse(address), "z-old",
                                      base::verbatim("refused"), poller::FetchError::Refused});
    round([&](ViewBuilder& view) { view.dead("z-old").address(address); });
    round([&](ViewBuilder& view) {
        view.dead("z-old").address(address).alive("b-new").address(address);
    });
    EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
    EXPECT_EQ(scenario.status().successors.at("z-old"), "b-new");
}

// Seen with Serf: a dead seed was no longer reported after another cluster took its address.
TEST(Analyzer, NodeOfAnotherClusterIsNoSuccessorUntilItJoins) {
    AnalyzerFixture scenario;
    const auto peers = memberNames("a", 3);
    const std::string address = test::addressForName("seed").toString();
    scenario.pollRound({"a-01", "a-02", "a-03", "seed"});
    for (int round = 0; round < 8; ++round) {
        scenario.wait(5s).feedNoResponse("seed", poller::FetchError::Refused);
        scenario.pollRound(peers, [](ViewBuilder& view) { view.dead("seed"); }).status();
    }
    const auto pollStranger = [&](ViewBuilder view) {
        scenario.feedView(view.polledAddress(address).alive("x-01").address(address).alive("x-02"));
    };
    for (int round = 0; round < 4; ++round) {
        scenario.wait(5s);
        pollStranger(ViewBuilder("x-01"));
        scenario.pollRound(peers);
        EXPECT_TRUE(scenario.status().successors.empty());
        const auto namesSeed = [](const Finding& finding) {
            return finding.isAlarm() && finding.nodes == std::vector<std::string>{"seed"};
        };
        EXPECT_TRUE(std::ranges::any_of(scenario.findings(), namesSeed)) << scenario.dump();
    }

    scenario.wait(5s);
    pollStranger(ViewBuilder("x-01").alive("a-01").alive("a-02").alive("a-03"));
    scenario.pollRound(
        peers, [&](ViewBuilder& view) { view.alive("x-01").address(address).alive("x-02"); });
    EXPECT_EQ(scenario.status().successors.at("seed"), "x-01");
}

/// One host joins and leaves repeatedly under alternating names. Only one name is running at a
/// time, so this must not be reported as a duplicate address.
TEST(Analyzer, LeftNodeDoesNotCauseDuplicateAddress) {
    const auto peers = memberNames("a", 3);
    const std::string address = "10.9.0.9:7946";
    AnalyzerFixture scenario;
    std::uint32_t incarnation = 1;
    for (const char* name : {"alice", "bob", "alice"}) {
        incarnation += 2;
        const auto list = [&](bool here) {
            return [&, here](ViewBuilder& view) {
                for (const char* item : {"alice", "bob"}) {
                    const bool isRunning = here && std::string_view(item) == name;
                    (isRunning ? view.alive(item, incarnation) : view.left(item, incarnation - 1))
                        .address(address);
                }
            };
        };
        scenario.wait(5s);
        ViewBuilder own(name);
        own.polledAddress(address).alive(name, incarnation).address(address).alive("a-01");
        scenario.feedView(own).pollRound(peers, list(true));
        EXPECT_EQ(scenario.count(CauseCode::DuplicateAddress), 0u) << scenario.dump();
        scenario.wait(5s).pollRound(peers, list(false));
    }
}

TEST(Analyzer, ReportsNewHostRejectedUnderDeadNodesName) {
    AnalyzerFixture scenario;
    for (int i = 0; i < 3; ++i) {
        scenario.wait(5s);
        for (const char* item : {"a", "b", "c"}) {
            ViewBuilder view(item);
            view.alive("a").alive("b").alive("c").dead("w").address("10.9.0.5:7946");
            scenario.feedView(view);
        }
        ViewBuilder view("w");
        view.polledAddress("10.9.0.6:7946")
            .alive("a")
            .alive("b")
            .alive("c")
            .alive("w")
            .address("10.9.0.6:7946");
        scenario.feedView(view);
    }
    EXPECT_EQ(scenario.text(CauseCode::DuplicateName),
              "Name conflict: w is rejected at its new address 10.9.0.6:7946")
        << scenario.dump();
    EXPECT_TRUE(
        test::hasEvidence(scenario.find(CauseCode::DuplicateName),
                          "Peers still list a dead node with this name at another address"));
    EXPECT_EQ(scenario.findings().size(), 1u) << scenario.dump();
}

TEST(Analyzer, NodeAtKnownAddressIsNotReplacedHost) {
    AnalyzerFixture scenario;
    for (int i = 0; i < 3; ++i) {
        scenario.wait(5s);
        for (const char* item : {"a", "b", "c"}) {
            ViewBuilder view(item);
            view.alive("a").alive("b").alive("c").dead("w").address("10.9.0.5:7946");
            scenario.feedView(view);
        }
        ViewBuilder view("w");
        view.polledAddress("10.9.0.5:7946")
            .alive("a")
            .alive("b")
            .alive("c")
            .alive("w")
            .address("192.168.0.6:7946");
        scenario.feedView(view);
    }
    EXPECT_EQ(scenario.dump().find("is rejected at its new address"), std::string::npos)
        << scenario.dump();
}

TEST(Analyzer, RefusesToAcknowledgeALiveNode) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 3);
    const auto rounds = [&](wire::NodeState state) {
        for (int i = 0; i < 6; ++i) {
            scenario.wait(5s).pollRound(all, [&](ViewBuilder& view) { view.row("x", state, 1); });
            scenario.status();
        }
    };
    rounds(wire::NodeState::Alive);
    EXPECT_FALSE(scenario.analyzer().apply(scenario.now(), Acknowledged{"x", true}));
    EXPECT_FALSE(scenario.analyzer().apply(scenario.now(), Acknowledged{"unknown", true}));
    rounds(wire::NodeState::Dead);
    EXPECT_FALSE(scenario.status().find("x")->isAcknowledged());
    EXPECT_EQ(scenario.count(CauseCode::Suspected), 1u) << scenario.dump();
}

TEST(Analyzer, FindingIsAcknowledgedOnlyWithAllItsDeadNodes) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 5);
    for (int i = 0; i < 6; ++i) {
        scenario.wait(5s).pollRound(all, [](ViewBuilder& view) { view.dead("x", 1).dead("y", 1); });
        scenario.status();
    }
    ASSERT_EQ(scenario.findings().size(), 1u) << scenario.dump();
    scenario.feed(Acknowledged{"x", true});
    EXPECT_FALSE(scenario.findings()[0].isAcknowledged);
    scenario.feed(Acknowledged{"y", true});
    EXPECT_TRUE(scenario.findings()[0].isAcknowledged);
}

TEST(Analyzer, UnacknowledgedFindingTakesTheHeadline) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 7);
    scenario.pollRound(all);
    takeDown(scenario, all, {"a-01"}, 6);
    takeDown(scenario, all, {"a-01", "a-02"}, 6);
    EXPECT_EQ(scenario.status().headline.nodes, std::vector<std::string>{"a-02"});
    scenario.feed(Acknowledged{"a-02", true});
    const Headline headline = scenario.status().headline;
    EXPECT_EQ(headline.health, Health::Warning);
    EXPECT_EQ(headline.nodes, std::vector<std::string>{"a-01"});
    EXPECT_NE(headline.text.english().find("1 more incident"), std::string::npos);
}

TEST(Analyzer, SlowRestartIsAWarningEvenAfterOtherRestarts) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 5);
    scenario.pollRound(all);
    for (const char* item : {"a-01", "a-02"}) {
        takeDown(scenario, all, {item}, 6);
        scenario.wait(5s).pollRound(all).status();
    }
    takeDown(scenario, all, {"a-03"}, 6);
    EXPECT_EQ(scenario.status().headline.health, Health::Warning) << scenario.dump();
    EXPECT_EQ(scenario.findings()[0].cause, CauseCode::Dead) << scenario.dump();
}

TEST(Analyzer, NodeThatDoesNotReturnIsDead) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 5);
    scenario.pollRound(all);
    for (int i = 0; i < 6; ++i) {
        scenario.wait(5s).feedNoResponse("a-05", poller::FetchError::Refused);
        scenario.pollRound(memberNames("a", 4), [](ViewBuilder& view) { view.dead("a-05"); });
        scenario.status();
    }
    ASSERT_EQ(scenario.findings().size(), 1u) << scenario.dump();
    EXPECT_EQ(scenario.findings()[0].cause, CauseCode::Dead);
}

TEST(Analyzer, ReportsDuplicateAddress) {
    AnalyzerFixture scenario;
    for (int i = 0; i < 4; ++i) {
        ViewBuilder view(i % 2 == 0 ? "x" : "y");
        view.polledAddress("10.0.0.7:7946").alive("p");
        view.alive("x").address("10.0.0.7:7946").alive("y").address("10.0.0.7:7946");
        scenario.wait(2s).feedView(view);
    }
    ASSERT_EQ(scenario.count(CauseCode::DuplicateAddress), 1u) << scenario.dump();
    EXPECT_FALSE(scenario.find(CauseCode::DuplicateAddress)->advisesRemoval);
}

TEST(Analyzer, ReportsSwappedAddresses) {
    AnalyzerFixture scenario;
    for (const auto& [name, polledAddress] :
         {std::pair("a", "10.0.0.2:7946"), {"b", "10.0.0.1:7946"}}) {
        ViewBuilder view(name);
        view.polledAddress(polledAddress)
            .alive("a")
            .address("10.0.0.1:7946")
            .alive("b")
            .address("10.0.0.2:7946");
        scenario.feedView(view);
    }
    EXPECT_EQ(scenario.text(CauseCode::SwappedAddresses), "Swapped advertise addresses: a and b");
}

TEST(Analyzer, WrongAddressIsNotReportedAsIsolation) {
    const std::vector<std::pair<std::string, std::string>> addresses{
        {"a", "10.0.0.2:7946"}, {"b", "10.0.0.1:7946"}, {"c", "10.0.0.3:7946"}};
    AnalyzerFixture scenario;
    for (const auto& [name, polledAddress] : addresses) {
        ViewBuilder view(name);
        view.polledAddress(polledAddress);
        for (const auto& [member, address] :
             {std::pair("a", "10.0.0.1:7946"), {"b", "10.0.0.2:7946"}, {"c", "10.0.0.3:7946"}}) {
            const bool isolated = (name == "b") != (member == std::string("b"));
            (isolated ? view.dead(member) : view.alive(member)).address(address);
        }
        scenario.feedView(view);
    }
    EXPECT_EQ(scenario.count(CauseCode::SwappedAddresses), 1u) << scenario.dump();
    EXPECT_EQ(scenario.findings().size(), 1u) << scenario.dump();
}

TEST(Analyzer, ReportsDuplicateIdAndSimilarNames) {
    AnalyzerFixture scenario;
    scenario.allowFindings({"no-quorum dc1"});
    scenario.pollAll({"web-1", "WEB-1"}, [](ViewBuilder& view) {
        for (const char* name : {"web-1", "WEB-1"}) {
            view.alive(name).tags({{"role", "node"}, {"dc", "dc1"}, {"id", "1111-2222"}});
        }
    });
    EXPECT_EQ(scenario.count(CauseCode::SimilarNames), 1u) << scenario.dump();
    EXPECT_EQ(scenario.count(CauseCode::DuplicateId), 1u) << scenario.dump();
}

TEST(Analyzer, NameComparisonIgnoresOnlyInvisibleCharacters) {
    AnalyzerFixture different;
    different.pollAll({"北京-1", "上海-1"});
    EXPECT_EQ(different.count(CauseCode::SimilarNames), 0u) << different.dump();
    AnalyzerFixture alike;
    alike.pollAll({"北京-1", "北京\u200b-1"});
    EXPECT_EQ(alike.count(CauseCode::SimilarNames), 1u) << alike.dump();
}

TEST(Analyzer, RestartsUnderNewNamesAreOneCrashLoop) {
    AnalyzerFixture scenario;
    scenario.pollRound({"a", "b"});
    for (int generation = 0; generation < 6; ++generation) {
        const std::vector<std::string> now = {"a", "b"};
        scenario.wait(5s).pollRound(now, [&](ViewBuilder& view) {
            for (int old = 0; old <= generation; ++old) {
                view.row("web-" + std::to_string(old),
                         old < generation ? wire::NodeState::Dead : wire::NodeState::Alive, 1);
                view.address("10.0.0.9:7946");
            }
        });
        scenario.status();
    }
    ASSERT_EQ(scenario.findings().size(), 1u) << scenario.dump();
    EXPECT_EQ(scenario.findings()[0].cause, CauseCode::CrashLoop);
}

/// Moves node b3 to the address of a2.
void reuseAddressOfA2(ViewBuilder& view) {
    const std::string address = test::addressForName("a2").toString();
    view.alive("b3").address(address);
    if (view.build()->observer == "b3") {
        view.polledAddress(address);
    }
}

/// Stops node a2 and then adds nodes b1 and b3. Node b3 reuses the address of a2.
void mergeAtReusedAddress(AnalyzerFixture& scenario) {
    scenario.pollRound({"a1", "a2"});
    scenario.status();
    scenario.wait(5s).feedNoResponse("a2", poller::FetchError::Refused);
    scenario.pollRound({"a1"}, [](ViewBuilder& view) { view.alive("a2"); });
    scenario.status();
    scenario.wait(5s).pollRound({"a1", "b1", "b3"}, reuseAddressOfA2);
}

TEST(Analyzer, JoinAtReusedAddressIsOnlyPossibleMerge) {
    AnalyzerFixture scenario;
    mergeAtReusedAddress(scenario);
    ASSERT_EQ(scenario.text(CauseCode::Merged), "Possible cluster merge at a reused address");
    EXPECT_TRUE(test::hasEvidence(scenario.find(CauseCode::Merged), "New nodes: b1 and b3"));
    EXPECT_EQ(scenario.find(CauseCode::Merged)->severity, Severity::Info);
}

TEST(Analyzer, MergeIsNoLongerCheckedOnceItsEvidenceExpires) {
    AnalyzerFixture scenario;
    mergeAtReusedAddress(scenario);
    ASSERT_TRUE(scenario.find(CauseCode::Merged));
    for (int round = 0; round < 800 && scenario.find(CauseCode::Merged); ++round) {
        scenario.wait(5s).pollRound({"a1", "b1", "b3"}, reuseAddressOfA2);
    }
    const auto resolved = scenario.resolvedFindings();
    ASSERT_FALSE(resolved.empty());
    EXPECT_EQ(resolved.back().cause, CauseCode::Merged);
    EXPECT_TRUE(resolved.back().isNoLongerChecked());
}

TEST(Analyzer, ReportsMergeAtReusedAddress) {
    AnalyzerFixture scenario;
    mergeAtReusedAddress(scenario);
    scenario.status();
    poller::ReverseProbeReceived probe;
    probe.node = "b1";
    probe.seqNo = 500;
    scenario.feed(probe);
    ASSERT_EQ(scenario.text(CauseCode::Merged), "Two clusters merged");
    EXPECT_EQ(scenario.find(CauseCode::Merged)->severity, Severity::Critical);
}

TEST(Analyzer, RefusingNodeIsNotDeadWhilePeersReportAlive) {
    AnalyzerFixture scenario;
    const auto listed = [](ViewBuilder& view) { view.alive("c"); };
    for (int i = 0; i < 6; ++i) {
        scenario.wait(5s)
            .feedNoResponse("c", poller::FetchError::Refused)
            .pollRound({"a", "b"}, listed);
        scenario.status();
    }
    EXPECT_EQ(scenario.count(CauseCode::Dead), 0u) << scenario.dump();
    EXPECT_EQ(scenario.count(CauseCode::Unreachable), 1u) << scenario.dump();
}

TEST(Analyzer, RefusedConnectionsAreNotConnectionLoss) {
    AnalyzerFixture scenario;
    scenario.allowFindings({"dead a", "dead b", "dead c"});
    const std::vector<std::string> all = {"a", "b", "c"};
    scenario.pollRound(all);
    scenario.status();
    for (int i = 0; i < 4; ++i) {
        scenario.wait(5s);
        for (const std::string& name : all) {
            scenario.feedNoResponse(name, poller::FetchError::Refused);
        }
        scenario.pollRound({});
    }
    EXPECT_EQ(scenario.count(CauseCode::ConnectionLost), 0u) << scenario.dump();
    EXPECT_EQ(scenario.text(CauseCode::Dead), "3 nodes down: a, b and c") << scenario.dump();
}

TEST(Analyzer, ReportsRespondingNodeThatPeersListAsLeft) {
    AnalyzerFixture scenario;
    for (int i = 0; i < 4; ++i) {
        scenario.wait(5s).pollRound({"a", "b", "c"}, [](ViewBuilder& view) {
            view.row("c",
                     view.build()->observer == "c" ? wire::NodeState::Alive : wire::NodeState::Left,
                     1);
        });
    }
    EXPECT_TRUE(test::hasEvidence(scenario.find(CauseCode::Suspected),
                                  "c is responding but is marked as left by 2 of 3 nodes"));
    EXPECT_FALSE(scenario.status().headline.isHealthy());
}

TEST(Analyzer, SelfReportedLeaveOverridesPeers) {
    AnalyzerFixture scenario;
    for (int i = 0; i < 4; ++i) {
        scenario.wait(5s).pollRound({"a", "b", "c"}, [](ViewBuilder& view) {
            view.row("c",
                     view.build()->observer == "c" ? wire::NodeState::Left : wire::NodeState::Alive,
                     1);
        });
    }
    EXPECT_EQ(scenario.text(CauseCode::LeftButRunning), "Node left but is still running: c")
        << scenario.dump();
}

TEST(Analyzer, SelfReapedNodeCountsAsLeftButRunning) {
    AnalyzerFixture scenario;
    for (int i = 0; i < 4; ++i) {
        scenario.wait(5s).pollRound({"a", "b"}, [](ViewBuilder& view) { view.alive("c"); });
        scenario.feedView(ViewBuilder("c").alive("a").alive("b"));
    }
    EXPECT_EQ(scenario.text(CauseCode::LeftButRunning), "Node left but is still running: c")
        << scenario.dump();
}

TEST(Analyzer, NodeBehindLoadBalancerIsAlive) {
    AnalyzerFixture scenario;
    for (int i = 0; i < 4; ++i) {
        scenario.wait(5s);
        ViewBuilder viaBalancer("a");
        scenario.feedView(viaBalancer.polledAddress("192.0.2.50:7946").alive("a").alive("b"));
        scenario.pollRound({"b"}, [](ViewBuilder& view) { view.alive("a"); });
        scenario.feedNoResponse("a", poller::FetchError::TimedOut);
    }
    EXPECT_EQ(scenario.status().counts.alive, 2u);
    EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
}

TEST(Analyzer, DetectsDuplicateNameInSinglePoll) {
    AnalyzerFixture scenario;
    for (const char* address : {"10.0.0.1:7946", "10.0.0.2:7946"}) {
        ViewBuilder view("twin");
        scenario.feedView(view.polledAddress(address).alive("twin").address(address));
    }
    EXPECT_NE(scenario.text(CauseCode::DuplicateName).find("twin at 10.0.0.1:7946 and 10.0.0.2:"),
              std::string::npos)
        << scenario.dump();
    EXPECT_FALSE(scenario.status().headline.isHealthy());
}

TEST(Analyzer, BlamesObserverThatMissesSeveralNodes) {
    AnalyzerFixture scenario;
    for (int i = 0; i < 40; ++i) {
        scenario.wait(5s);
        for (const std::string observer : {"a", "b", "c", "d"}) {
            ViewBuilder view(observer);
            for (const std::string member : {"a", "b", "c", "d"}) {
                if (observer != "d" || member == "d" || member == "a") {
                    view.alive(member);
                }
            }
            scenario.feedView(view);
        }
        scenario.pollRound({});
    }
    ASSERT_EQ(scenario.findings().size(), 1u) << scenario.dump();
    EXPECT_EQ(scenario.findings()[0].text.english(),
              "Incomplete member list: d does not list b and c");
    EXPECT_EQ(scenario.findings()[0].nodes[0], "d");
}

TEST(Analyzer, LocalNodeIsAliveDespiteEarlierLeave) {
    AnalyzerFixture scenario;
    const auto peers = memberNames("a", 3);
    scenario.pollAll(peers, [](ViewBuilder& view) { view.left("us", 5); });
    EXPECT_EQ(scenario.status().find("us")->verdict(), Verdict::Left);
    scenario.feed(LocalNodeStarted{"us"});
    scenario.wait(5s).pollAll(peers, [](ViewBuilder& view) { view.alive("us", 2); });
    EXPECT_EQ(scenario.status().find("us")->verdict(), Verdict::Alive);
}

TEST(Analyzer, MassJoinIsOneChangeAndSharesEqualEvaluations) {
    AnalyzerFixture scenario;
    for (int i = 0; i < 3; ++i) {
        scenario.wait(5s).pollRound({"a", "b"}).status();
    }
    scenario.analyzer().takeChanges();
    scenario.wait(5s).pollRound({"a", "b"}, [](ViewBuilder& view) {
        for (int i = 100; i < 500; ++i) {
            view.alive("m-" + std::to_string(i)).address("10.9.0.1:" + std::to_string(i));
        }
        view.row("m-200", wire::NodeState::Alive, 7).address("10.9.0.1:200");
        view.row("m-300", wire::NodeState::Suspect, 1).address("10.9.0.1:300");
        view.alive("m-400").tags({{"swimscope", "1"}}).address("10.9.0.1:400");
    });
    const ClusterStatusRef status = scenario.analyzer().evaluate(scenario.now());
    EXPECT_TRUE(status->find("m-100")->evaluation() == status->find("m-199")->evaluation());
    for (int i = 100; i < 500; ++i) {
        const MemberStatus& member = *status->find("m-" + std::to_string(i));
        EXPECT_EQ(member.address().port, i);
        EXPECT_EQ(member.incarnation(), i == 200 ? 7u : 1u) << i;
        EXPECT_EQ(member.verdict(), i == 300 ? Verdict::Suspect : Verdict::Alive) << i;
        EXPECT_EQ(member.isVisitor(), i == 400) << i;
    }
    const std::vector<Change> changes = scenario.analyzer().takeChanges();
    ASSERT_FALSE(changes.empty());
    EXPECT_EQ(changes.front().newcomers.size(), 400u);
    EXPECT_EQ(scenario.count(CauseCode::Merged), 0u) << "a scale-up is not a merge";
}

TEST(Analyzer, ReportsTheSameFindingOnDay400AsOnTheFirstDay) {
    const auto all = memberNames("a", 4);
    const auto suspicionAfter = [&all](base::Duration uptime) {
        AnalyzerFixture scenario;
        scenario.pollRound(all).status();
        scenario.wait(uptime).pollRound(all).status();
        const base::Instant began = scenario.wait(5s).now();
        for (int i = 0; i < 5; ++i) {
            scenario.pollRound(all, [](ViewBuilder& view) {
                if (view.build()->observer != "a-04") {
                    view.suspect("a-04");
                }
            });
            scenario.wait(5s).status();
        }
        EXPECT_FALSE(scenario.findings().empty());
        for (const Finding& finding : scenario.findings()) {
            EXPECT_GE(finding.since, began) << scenario.dump();
        }
        return scenario.dump();
    };
    EXPECT_EQ(suspicionAfter(400 * 24h), suspicionAfter(1h));
}

TEST(Analyzer, ConsulLanAndWanNamesAreNotDuplicateId) {
    const auto duplicates = [](const std::vector<std::string>& names) {
        AnalyzerFixture scenario;
        scenario.pollAll(names, [&names](ViewBuilder& view) {
            for (const std::string& name : names) {
                view.alive(name).tags({{"role", "consul"}, {"dc", "dc1"}, {"id", "1111-2222"}});
            }
        });
        const Finding* finding = scenario.find(CauseCode::DuplicateId);
        return finding ? finding->nodes : std::vector<std::string>();
    };
    EXPECT_TRUE(duplicates({"n1", "n1.dc1"}).empty());
    EXPECT_EQ(duplicates({"n1", "n1.dc1", "n2", "n2.dc1"}), (std::vector<std::string>{"n1", "n2"}));
}

/// Polls n1 and n2, which list n3 as dead at `ip`. That IP address also belongs to this host, where
/// connections to the port of n3 are refused.
void refuseAtLocalAddress(AnalyzerFixture& scenario, const std::string& ip) {
    const base::Endpoint address = *base::Endpoint::parse(ip + ":4648");
    scenario.feed(LocalAddressesFound{{address.ip}});
    for (int i = 0; i < 6; ++i) {
        scenario.wait(5s).pollRound({"n1", "n2"}, [&](ViewBuilder& view) {
            view.dead("n3").address(address.toString());
            view.tags({{"role", "nomad"}, {"region", "global"}});
        });
        scenario.feed(poller::FetchFailed{address, "n3", base::verbatim("refused"),
                                          poller::FetchError::Refused});
        scenario.status();
    }
}

TEST(Analyzer, LocalRefusalOutsideClusterNetworkDoesNotProveDeath) {
    AnalyzerFixture scenario;
    refuseAtLocalAddress(scenario, "172.17.0.1");
    EXPECT_EQ(scenario.count(CauseCode::Dead), 0u) << scenario.dump();
    EXPECT_FALSE(scenario.findings().empty());
    for (const Finding& finding : scenario.findings()) {
        EXPECT_FALSE(finding.advisesRemoval) << scenario.dump();
    }
}

TEST(Analyzer, LocalRefusalInClusterNetworkProvesDeath) {
    AnalyzerFixture scenario;
    const std::string peer = test::addressForName("n1").ip.toString();
    refuseAtLocalAddress(scenario, peer.substr(0, peer.rfind('.')) + ".0");
    EXPECT_TRUE(scenario.text(CauseCode::Dead).ends_with("(connection refused)"))
        << scenario.dump();
}

}  // namespace
}  // namespace swimscope::diagnosis
