#include "engine/monitor/diagnosis/evidence/link_matrix.h"

#include <gtest/gtest.h>

#include "tests/support/analyzer_fixture.h"

namespace swimscope::diagnosis {
namespace {

using namespace std::chrono_literals;
using test::AnalyzerFixture;
using test::isBetween;
using test::makeLinkResult;
using test::memberNames;
using test::probeAllLinks;
using test::ViewBuilder;

void fail(poller::LinkProbed& probe) {
    probe.verdict = poller::LinkProbed::Verdict::Unreachable;
    probe.rtt.reset();
}

TEST(LinkMatrix, IgnoresSingleFailure) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 4);
    scenario.pollAll(all);
    probeAllLinks(scenario, all, [](poller::LinkProbed& probe) {
        if (probe.from == "a-01" && probe.to == "a-02") {
            fail(probe);
        }
    });
    EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
}

TEST(LinkMatrix, RequiresMoreFailuresIfOneWayTestPasses) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 3);
    scenario.pollAll(all);
    const auto unlucky = [](poller::LinkProbed& probe) {
        if (probe.from == "a-01" && probe.to == "a-02") {
            fail(probe);
        }
    };
    for (int i = 0; i < 3; ++i) {
        EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
        probeAllLinks(scenario, all, unlucky);
        poller::LinkProbed direction = makeLinkResult("a-01", "a-02", /*reaches=*/false);
        direction.oneWayDelivered = true;
        scenario.feed(direction);
    }
    EXPECT_EQ(scenario.text(CauseCode::LinkOneWay),
              "Asymmetric link: a-01 cannot reach a-02, but a-02 can reach a-01");
}

/// Feeds two rounds of probes that fail for the pairs that `isCut` selects.
void cutLinks(AnalyzerFixture& scenario, const std::vector<std::string>& all,
              const std::function<bool(const std::string&, const std::string&)>& isCut) {
    for (int i = 0; i < 2; ++i) {
        probeAllLinks(scenario, all, [&](poller::LinkProbed& probe) {
            if (isCut(probe.from, probe.to) || isCut(probe.to, probe.from)) {
                fail(probe);
            }
        });
    }
}

bool isAcrossGroups(const std::string& a, const std::string& b) {
    return a <= "a-04" && b > "a-04" && b != "bridge";
}

TEST(LinkMatrix, FailedBlockWithSuspicionsIsPartition) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 7);
    scenario.pollRound(all);
    cutLinks(scenario, all, isAcrossGroups);
    scenario.wait(5s).feed(test::suspectGossip("a-01", "a-05", "a-02"));
    scenario.feed(test::suspectGossip("a-06", "a-02", "a-07"));
    EXPECT_EQ(scenario.text(CauseCode::Partition), "Network partition: 2 groups (4 + 3 nodes)");
    EXPECT_TRUE(test::hasEvidence(scenario.find(CauseCode::Partition),
                                  "Group 1: a-01, a-02, a-03 and a-04"));
    EXPECT_TRUE(
        test::hasEvidence(scenario.find(CauseCode::Partition), "Group 2: a-05, a-06 and a-07"));
    EXPECT_EQ(scenario.findings().size(), 1u) << scenario.dump();
}

TEST(LinkMatrix, FailedBlockWithoutSuspicionsIsBlockedUdpAfterNextPoll) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 7);
    scenario.pollRound(all);
    cutLinks(scenario, all, isAcrossGroups);
    scenario.wait(5s).pollRound(all);
    EXPECT_EQ(scenario.status().headline.health, Health::Converging) << scenario.dump();
    scenario.wait(6s).pollRound(all);
    EXPECT_EQ(scenario.text(CauseCode::UdpBlocked), "UDP blocked between 2 groups of nodes");
    EXPECT_EQ(scenario.count(CauseCode::Partition), 0u) << scenario.dump();
}

/// Separates a-01 to a-04 from the other nodes, in both the member views and the probes.
void feedPartition(AnalyzerFixture& scenario, const std::vector<std::string>& all) {
    for (int round = 0; round < 3; ++round) {
        scenario.wait(5s).pollRound(all, [&](test::ViewBuilder& view) {
            for (const std::string& name : all) {
                const bool isSameGroup = (view.build()->observer <= "a-04") == (name <= "a-04");
                if (isSameGroup) {
                    view.alive(name);
                } else {
                    view.dead(name);
                }
            }
        });
        cutLinks(scenario, all, isAcrossGroups);
        scenario.status();
    }
    ASSERT_EQ(scenario.count(CauseCode::Partition), 1u) << scenario.dump();
}

TEST(LinkMatrix, FailuresOfPartitionThatHealedDuringGapAreIgnored) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 7);
    feedPartition(scenario, all);
    scenario.wait(30s).feed(SystemResumed{}).pollRound(all);
    scenario.status();
    scenario.wait(10s).pollRound(all);
    EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
}

TEST(LinkMatrix, ReportsLinkAfterPartitionOnlyIfItKeepsFailing) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 7);
    feedPartition(scenario, all);
    scenario.pollRound(all);
    scenario.feed(makeLinkResult("a-01", "a-05", /*reaches=*/true));
    scenario.feed(makeLinkResult("a-05", "a-01", /*reaches=*/true));
    EXPECT_EQ(scenario.count(CauseCode::LinkBroken), 0u) << scenario.dump();
    for (int round = 0; round < 6; ++round) {
        scenario.wait(5s).pollRound(all);
        cutLinks(scenario, all,
                 [](const auto& a, const auto& b) { return a == "a-02" && b == "a-06"; });
        scenario.status();
    }
    EXPECT_EQ(scenario.count(CauseCode::LinkBroken), 1u) << scenario.dump();
}

TEST(LinkMatrix, NamesBridgeOfPartialPartition) {
    AnalyzerFixture scenario;
    std::vector<std::string> all = memberNames("a", 7);
    all.push_back("bridge");
    scenario.pollAll(all);
    cutLinks(scenario, all, isAcrossGroups);
    EXPECT_EQ(scenario.text(CauseCode::PartialPartition),
              "Partial partition: 2 groups, bridged by bridge");
    EXPECT_TRUE(test::hasEvidence(scenario.find(CauseCode::PartialPartition),
                                  "Group 2: a-05, a-06 and a-07"));
    EXPECT_EQ(scenario.findings().size(), 1u) << scenario.dump();
}

TEST(LinkMatrix, FirstRepairedNodeIsNotABridge) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 7);
    scenario.pollAll(all);
    cutLinks(scenario, all, isAcrossGroups);
    cutLinks(scenario, all,
             [](const auto& a, const auto& b) { return a != "a-01" && isAcrossGroups(a, b); });
    EXPECT_EQ(scenario.count(CauseCode::PartialPartition), 0u) << scenario.dump();
}

TEST(LinkMatrix, BriefFailuresOfOneNodeArePacketLoss) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 6);
    for (const char* peer : {"a-02", "a-03", "a-04"}) {
        scenario.wait(5s).pollRound(all);
        EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
        scenario.feed(makeLinkResult(peer, "a-01", false)).feed(makeLinkResult(peer, "a-01", true));
    }
    ASSERT_EQ(scenario.count(CauseCode::PacketLoss), 1u) << scenario.dump();
    EXPECT_EQ(scenario.find(CauseCode::PacketLoss)->subject, "a-01");
}

TEST(LinkMatrix, NoWorkingLinkIsOneFindingAboutAllNodes) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 3);
    scenario.pollAll(all);
    cutLinks(scenario, all, [](const auto&, const auto&) { return true; });
    EXPECT_EQ(scenario.text(CauseCode::UdpBlocked), "UDP blocked between all nodes");
    EXPECT_EQ(scenario.findings().size(), 1u) << scenario.dump();
}

TEST(LinkMatrix, SeveralBrokenLinksOfOneNodeAreOneFinding) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 7);
    scenario.pollAll(all);
    cutLinks(scenario, all, [](const auto& a, const auto& b) { return a == "a-01" && b > "a-04"; });
    EXPECT_EQ(scenario.text(CauseCode::LinkBroken),
              "Links down: a-01 cannot reach some of its peers");
    EXPECT_EQ(scenario.findings().size(), 1u) << scenario.dump();
}

TEST(LinkMatrix, IgnoresInconclusiveNacks) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 4);
    scenario.pollAll(all);
    for (int i = 0; i < 4; ++i) {
        probeAllLinks(scenario, all, [](poller::LinkProbed& probe) {
            if (probe.from == "a-02" || probe.to == "a-02") {
                fail(probe);
                probe.isInconclusive = true;
            }
        });
    }
    EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
}

TEST(LinkMatrix, ReportsDirectionOfOneWayLink) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 4);
    scenario.pollAll(all);
    for (int i = 0; i < 2; ++i) {
        probeAllLinks(scenario, all, [](poller::LinkProbed& probe) {
            if (probe.from == "a-03" && probe.to == "a-01") {
                fail(probe);
            }
        });
    }
    EXPECT_EQ(scenario.text(CauseCode::LinkOneWay),
              "Asymmetric link: a-03 cannot reach a-01, but a-01 can reach a-03");
    EXPECT_EQ(scenario.findings().size(), 1u) << scenario.dump();
    probeAllLinks(scenario, all);
    for (int round = 0; round < 7; ++round) {
        scenario.wait(5s).pollRound(all).status();
    }
    EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
}

TEST(LinkMatrix, FirewallThatAdmitsFewPeersIsOneFindingOnItsNode) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 8);
    scenario.pollAll(all);
    for (int i = 0; i < 2; ++i) {
        probeAllLinks(scenario, all, [](poller::LinkProbed& probe) {
            for (const char* peer : {"a-02", "a-03", "a-04", "a-05"}) {
                if (isBetween(probe, "a-07", peer)) {
                    fail(probe);
                    probe.oneWayDelivered = probe.from == "a-07";
                }
            }
        });
    }
    EXPECT_EQ(scenario.text(CauseCode::LinkBroken),
              "Links down: a-07 cannot reach some of its peers");
    EXPECT_EQ(scenario.findings().size(), 1u) << scenario.dump();
}

TEST(LinkMatrix, OneWayLinkWithTwoLostPingsIsNotPacketLoss) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 8);
    scenario.pollAll(all);
    probeAllLinks(scenario, all, [](poller::LinkProbed& probe) {
        if (isBetween(probe, "a-01", "a-02")) {
            fail(probe);
            probe.oneWayDelivered = probe.from == "a-01";
        } else if (probe.from == "a-01" && (probe.to == "a-03" || probe.to == "a-04")) {
            fail(probe);
        }
    });
    EXPECT_EQ(scenario.count(CauseCode::PacketLoss), 0u) << scenario.dump();
    EXPECT_EQ(scenario.count(CauseCode::LinkOneWay), 1u) << scenario.dump();
}

TEST(LinkMatrix, OneWayTestFindsFailingDirection) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 3);
    scenario.pollAll(all);
    for (int i = 0; i < 2; ++i) {
        probeAllLinks(scenario, all, [](poller::LinkProbed& probe) {
            if (isBetween(probe, "a-01", "a-02")) {
                fail(probe);
                probe.oneWayDelivered = probe.from == "a-01";
            }
        });
    }
    EXPECT_EQ(scenario.text(CauseCode::LinkOneWay),
              "One-way link: packets from a-02 to a-01 are dropped");
    EXPECT_TRUE(test::evidenceContains(scenario.find(CauseCode::LinkOneWay),
                                       "the reverse direction works"));
    EXPECT_EQ(scenario.findings().size(), 1u) << scenario.dump();
}

TEST(LinkMatrix, BrokenLinkIsOneFinding) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 4);
    scenario.pollAll(all);
    probeAllLinks(scenario, all);
    for (int i = 0; i < 2; ++i) {
        probeAllLinks(scenario, all, [](poller::LinkProbed& probe) {
            if (isBetween(probe, "a-01", "a-02")) {
                fail(probe);
            }
        });
    }
    EXPECT_EQ(scenario.text(CauseCode::LinkBroken),
              "Link down: a-01 and a-02 cannot reach each other");
    EXPECT_EQ(scenario.findings().at(0).links, (std::vector<BrokenLink>{{"a-01", "a-02"}}));
    EXPECT_EQ(scenario.findings().size(), 1u) << scenario.dump();
}

TEST(LinkMatrix, AcknowledgmentOfAFindingLastsUntilItHasANewCulprit) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 6);
    scenario.pollAll(all);
    const auto probeWithBrokenLinks = [&](int count) {
        for (int i = 0; i < 2; ++i) {
            probeAllLinks(scenario, all, [count](poller::LinkProbed& probe) {
                if (isBetween(probe, "a-01", "a-02") ||
                    (count > 1 && isBetween(probe, "a-03", "a-04"))) {
                    fail(probe);
                }
            });
        }
        return scenario.status().headline.isAcknowledged;
    };
    EXPECT_FALSE(probeWithBrokenLinks(1));
    const std::string id = scenario.findings().at(0).id;
    scenario.feed(Acknowledged{id});
    EXPECT_TRUE(probeWithBrokenLinks(1));
    scenario.feed(Acknowledged{id, false});
    EXPECT_FALSE(probeWithBrokenLinks(1));
    scenario.feed(Acknowledged{id});
    EXPECT_FALSE(probeWithBrokenLinks(2));
}

TEST(LinkMatrix, SeveralBrokenLinksAreOneFinding) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 6);
    scenario.pollAll(all);
    probeAllLinks(scenario, all);
    for (int i = 0; i < 2; ++i) {
        probeAllLinks(scenario, all, [](poller::LinkProbed& probe) {
            if (isBetween(probe, "a-01", "a-02") || isBetween(probe, "a-03", "a-04")) {
                fail(probe);
            }
        });
    }
    EXPECT_EQ(scenario.text(CauseCode::LinkBroken),
              "Links down: 2 pairs of nodes cannot reach each other");
    EXPECT_EQ(scenario.findings().size(), 1u) << scenario.dump();
}

TEST(LinkMatrix, BrokenLinkRequiresAPathAroundIt) {
    AnalyzerFixture scenario;
    scenario.pollRound(memberNames("a", 4));
    for (int i = 0; i < 2; ++i) {
        scenario.feed(makeLinkResult("a-01", "a-02", /*reaches=*/false));
        scenario.feed(makeLinkResult("a-02", "a-01", /*reaches=*/false));
        scenario.feed(makeLinkResult("a-01", "a-03", /*reaches=*/true));
        scenario.feed(makeLinkResult("a-02", "a-04", /*reaches=*/true));
        scenario.wait(3s);
    }
    EXPECT_EQ(scenario.count(CauseCode::LinkBroken), 0u) << scenario.dump();
    scenario.feed(makeLinkResult("a-03", "a-04", /*reaches=*/true));
    EXPECT_EQ(scenario.count(CauseCode::LinkBroken), 1u) << scenario.dump();
}

TEST(LinkMatrix, IgnoresOutdatedReverseResult) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 3);
    scenario.pollAll(all);
    probeAllLinks(scenario, all);
    scenario.wait(1s)
        .feed(makeLinkResult("a-01", "a-02", false))
        .wait(1s)
        .feed(makeLinkResult("a-01", "a-02", false));
    EXPECT_EQ(scenario.count(CauseCode::LinkOneWay), 0u);
    EXPECT_EQ(scenario.text(CauseCode::LinkBroken),
              "Link down: a-01 cannot reach a-02 (reverse not measured yet)");
}

TEST(LinkMatrix, FailedRowIsBlockedUdpUntilTheNodeIsSuspected) {
    for (const std::size_t members : {3, 5}) {
        AnalyzerFixture scenario;
        const auto all = memberNames("a", members);
        scenario.pollAll(all);
        cutLinks(scenario, all, [](const auto& a, const auto&) { return a == "a-02"; });
        EXPECT_EQ(scenario.text(CauseCode::UdpBlocked), "UDP blocked between a-02 and its peers");
        EXPECT_EQ(scenario.findings().size(), 1u) << scenario.dump();
        scenario.feed(test::suspectGossip("a-01", "a-02", "a-01"));
        EXPECT_EQ(scenario.text(CauseCode::Isolated),
                  "Node isolated: a-02 (running, but cut off from its peers)");
    }
}

TEST(LinkMatrix, IgnoresLinksToDeadNodes) {
    AnalyzerFixture scenario;
    scenario.allowFindings({"suspected a-04"});
    const auto all = memberNames("a", 4);
    scenario.pollAll({"a-01", "a-02", "a-03"}, [](ViewBuilder& view) { view.dead("a-04"); });
    for (int i = 0; i < 2; ++i) {
        scenario.wait(1s).feed(makeLinkResult("a-01", "a-04", false));
    }
    EXPECT_EQ(scenario.count(CauseCode::LinkBroken), 0u) << scenario.dump();
}

TEST(LinkMatrix, IgnoresUnresponsiveHelper) {
    AnalyzerFixture scenario;
    scenario.pollAll(memberNames("a", 3));
    poller::LinkProbed mute = makeLinkResult("a-01", "a-02", false);
    mute.verdict = poller::LinkProbed::Verdict::HelperUnresponsive;
    scenario.feed(mute).feed(mute).feed(mute);
    EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
}

TEST(LinkMatrix, OneOutageBetweenGroupsIsNotPacketLoss) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 7);
    scenario.pollRound(all);
    cutLinks(scenario, all, isAcrossGroups);
    probeAllLinks(scenario.wait(10s).pollRound(all), all);
    EXPECT_EQ(scenario.count(CauseCode::PacketLoss), 0u) << scenario.dump();
}

TEST(HostLinks, FailedPollsAreBrokenLinksOfTheNodeOnThisHost) {
    using enum wire::NodeState;
    test::AnalyzerFixture scenario;
    scenario.feed(LocalAddressesFound{{test::addressForName("b").ip}});
    const auto poll = [&scenario](wire::NodeState state, std::uint32_t incarnation) {
        scenario.wait(std::chrono::seconds(6)).feedNoResponse("x", poller::FetchError::TimedOut);
        scenario.pollRound({"a", "b"}, [&](auto& view) { view.row("x", state, incarnation); });
        scenario.status();
    };
    for (int round = 0; round < 6; ++round) {
        poll(Alive, 1);
    }
    EXPECT_TRUE(scenario.find(CauseCode::Unreachable)) << scenario.dump();
    for (std::uint32_t incarnation = 1; incarnation < 6; ++incarnation) {
        poll(Alive, incarnation);
        scenario.feed(test::makeLinkResult("a", "x", /*reaches=*/true));
        poll(Suspect, incarnation);
        poll(Dead, incarnation);
        EXPECT_EQ(scenario.text(CauseCode::LinkBroken),
                  "Links down: b cannot reach some of its peers");
        EXPECT_EQ(scenario.findings().size(), 1u) << scenario.dump();
    }
    for (int round = 0; round < 15; ++round) {
        poll(Dead, 5);
    }
    EXPECT_TRUE(scenario.find(CauseCode::Dead)) << scenario.dump();
}

/// Observes for 30 s from the host of "b". Only "a" reaches "x", and all lists have "y" as dead.
void observeCutOffClients(AnalyzerFixture& scenario, const std::vector<std::string>& reachable) {
    scenario.feed(LocalAddressesFound{{test::addressForName("b").ip}});
    for (int round = 0; round < 5; ++round) {
        scenario.pollRound(reachable, [](auto& view) {
            view.row("x", wire::NodeState::Alive, 1);
            view.row("y", wire::NodeState::Dead, 4);
        });
        scenario.feed(makeLinkResult("a", "x", /*reaches=*/true)).wait(6s);
        scenario.feedNoResponse("x", poller::FetchError::TimedOut);
        scenario.feedNoResponse("y", poller::FetchError::TimedOut);
        scenario.status();
    }
}

TEST(HostLinks, AnUnverifiedDeathIsAnEffectUnlessItPersists) {
    AnalyzerFixture scenario;
    scenario.allowFindings({"unreachable"});
    observeCutOffClients(scenario, {"a", "b"});
    ASSERT_EQ(scenario.findings().size(), 1u) << scenario.dump();
    ASSERT_TRUE(scenario.find(CauseCode::LinkBroken)) << scenario.dump();
    EXPECT_NE(scenario.dump().find("y is reported dead (not verified)"), std::string::npos)
        << scenario.dump();

    observeCutOffClients(scenario, {"a", "b"});
    observeCutOffClients(scenario, {"a", "b"});
    EXPECT_EQ(scenario.text(CauseCode::Suspected), "Node reported dead: y (not verified)")
        << scenario.dump();
}

TEST(HostLinks, AHostIsNotDownUntilTheOtherPollsHaveEnded) {
    for (const bool areLinksBroken : {false, true}) {
        AnalyzerFixture scenario;
        scenario.allowFindings({"suspected y", "unreachable"});
        scenario.feed(LocalAddressesFound{{test::addressForName("b").ip}});
        const auto listNodes = [](test::ViewBuilder& view) {
            view.row("x", wire::NodeState::Alive, 1);
            view.row("y", wire::NodeState::Dead, 4);
        };
        scenario.pollAll({"a", "b"}, listNodes).feed(makeLinkResult("a", "x", /*reaches=*/true));
        scenario.wait(1s).feedNoResponse("y", poller::FetchError::TimedOut);
        EXPECT_FALSE(scenario.find(CauseCode::Dead)) << scenario.dump();

        if (areLinksBroken) {
            scenario.wait(5s).feedNoResponse("x", poller::FetchError::TimedOut);
        } else {
            scenario.pollAll({"a", "b", "x"}, listNodes);
        }
        poller::PollProgress progress;
        progress.done = true;
        scenario.feed(progress);
        ASSERT_EQ(scenario.status().findings.size(), 1u) << scenario.dump();
        EXPECT_TRUE(scenario.find(areLinksBroken ? CauseCode::LinkBroken : CauseCode::Dead))
            << scenario.dump();
    }
}

TEST(HostLinks, OneLateIndirectAckExplainsAllSilentNodes) {
    AnalyzerFixture scenario;
    scenario.allowFindings({"suspected", "suspected y", "unreachable"});
    scenario.feed(LocalAddressesFound{{test::addressForName("b").ip}});
    for (int round = 0; round < 8; ++round) {
        scenario.pollRound({"a", "b"}, [](test::ViewBuilder& view) {
            view.alive("x").dead("y", 4).row("z", wire::NodeState::Suspect, 2);
        });
        if (round == 5) {
            scenario.feed(makeLinkResult("a", "x", /*reaches=*/true));
        }
        scenario.wait(6s);
        for (const char* name : {"y", "x", "z"}) {
            scenario.feedNoResponse(name, poller::FetchError::TimedOut);
            EXPECT_FALSE(scenario.find(CauseCode::Dead)) << scenario.dump();
        }
    }
    EXPECT_TRUE(scenario.find(CauseCode::LinkBroken)) << scenario.dump();
    EXPECT_EQ(scenario.findings().size(), 1u) << scenario.dump();
}

TEST(HostLinks, OneBrokenLinkAmongManyDoesNotExplainADeadNode) {
    AnalyzerFixture scenario;
    scenario.allowFindings({"unreachable"});
    observeCutOffClients(scenario, {"a", "b", "c", "d"});
    EXPECT_TRUE(scenario.find(CauseCode::LinkBroken)) << scenario.dump();
    EXPECT_EQ(scenario.text(CauseCode::Suspected), "Node reported dead: y (not verified)")
        << scenario.dump();
}

}  // namespace
}  // namespace swimscope::diagnosis
