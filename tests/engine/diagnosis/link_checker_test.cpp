#include "engine/diagnosis/rules/checks/link_checker.h"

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

TEST(LinkChecker, IgnoresSingleFailure) {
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

TEST(LinkChecker, RequiresMoreFailuresIfOneWayTestPasses) {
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

TEST(LinkChecker, DetectsPartitionMissingFromMemberLists) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 7);
    const auto left = [](const std::string& name) { return name <= "a-04"; };
    scenario.pollRound(all);
    for (int i = 0; i < 2; ++i) {
        probeAllLinks(scenario, all, [&](poller::LinkProbed& probe) {
            if (left(probe.from) != left(probe.to)) {
                fail(probe);
            }
        });
    }
    EXPECT_EQ(scenario.text(CauseCode::Partition), "Network partition: 2 groups (4 + 3 nodes)");
    EXPECT_TRUE(test::hasEvidence(scenario.find(CauseCode::Partition),
                                  "Group 1: a-01, a-02, a-03 and a-04"));
    EXPECT_TRUE(
        test::hasEvidence(scenario.find(CauseCode::Partition), "Group 2: a-05, a-06 and a-07"));
    EXPECT_EQ(scenario.findings().size(), 1u) << scenario.dump();
}

TEST(LinkChecker, DetectsPartitionBridgedByOneMember) {
    AnalyzerFixture scenario;
    std::vector<std::string> all = memberNames("a", 7);
    all.push_back("monitor");
    const auto side = [](const std::string& name) {
        return name == "monitor" ? 0 : name <= "a-04" ? 1 : 2;
    };
    scenario.pollRound(all);
    for (int i = 0; i < 2; ++i) {
        probeAllLinks(scenario, all, [&](poller::LinkProbed& probe) {
            if (side(probe.from) * side(probe.to) == 2) {
                fail(probe);
            }
        });
    }
    EXPECT_EQ(scenario.text(CauseCode::Partition), "Network partition: 2 groups (4 + 3 nodes)");
    EXPECT_TRUE(test::hasEvidence(scenario.find(CauseCode::Partition),
                                  "Group 1: a-01, a-02, a-03 and a-04"));
    EXPECT_TRUE(
        test::hasEvidence(scenario.find(CauseCode::Partition), "Group 2: a-05, a-06 and a-07"));
    EXPECT_EQ(scenario.findings().size(), 1u) << scenario.dump();
}

TEST(LinkChecker, ReportsDirectionOfOneWayLink) {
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
    EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
}

TEST(LinkChecker, OneWayLinkWithTwoLostPingsIsNotPacketLoss) {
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

TEST(LinkChecker, OneWayTestFindsFailingDirection) {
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

TEST(LinkChecker, BrokenLinkIsOneFinding) {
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
    EXPECT_EQ(scenario.findings().size(), 1u) << scenario.dump();
}

TEST(LinkChecker, IgnoresOutdatedReverseResult) {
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

TEST(LinkChecker, IsolatedNodeIsOneFinding) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 5);
    scenario.pollAll(all);
    for (int i = 0; i < 2; ++i) {
        probeAllLinks(scenario, all, [](poller::LinkProbed& probe) {
            if (probe.from == "a-04" || probe.to == "a-04") {
                fail(probe);
            }
        });
    }
    EXPECT_EQ(scenario.text(CauseCode::Isolated),
              "Node isolated: a-04 (no connectivity to or from 4 nodes)");
    EXPECT_EQ(scenario.findings().size(), 1u) << scenario.dump();
}

TEST(LinkChecker, UnpingableNodeWithWorkingTcpHasBlockedUdp) {
    for (const std::size_t members : {3, 5}) {
        AnalyzerFixture scenario;
        const auto all = memberNames("a", members);
        scenario.pollAll(all);
        probeAllLinks(scenario, all, [](poller::LinkProbed& probe) {
            if (probe.from == "a-02" || probe.to == "a-02") {
                fail(probe);
            }
            // The node does not even receive the probe request.
            if (probe.from == "a-02") {
                probe.verdict = poller::LinkProbed::Verdict::HelperUnresponsive;
            }
        });
        EXPECT_EQ(scenario.text(CauseCode::UdpBlocked),
                  "UDP blocked: a-02 (responds over TCP only)");
        EXPECT_EQ(scenario.findings().size(), 1u) << scenario.dump();
    }
}

TEST(LinkChecker, IgnoresLinksToDeadNodes) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 4);
    scenario.pollAll({"a-01", "a-02", "a-03"}, [](ViewBuilder& view) { view.dead("a-04"); });
    for (int i = 0; i < 2; ++i) {
        scenario.wait(1s).feed(makeLinkResult("a-01", "a-04", false));
    }
    EXPECT_EQ(scenario.count(CauseCode::LinkBroken), 0u) << scenario.dump();
}

TEST(LinkChecker, IgnoresUnresponsiveHelper) {
    AnalyzerFixture scenario;
    scenario.pollAll(memberNames("a", 3));
    poller::LinkProbed mute = makeLinkResult("a-01", "a-02", false);
    mute.verdict = poller::LinkProbed::Verdict::HelperUnresponsive;
    scenario.feed(mute).feed(mute).feed(mute);
    EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
}

}  // namespace
}  // namespace swimscope::diagnosis
