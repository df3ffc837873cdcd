#include "engine/monitor/diagnosis/state/partitions.h"

#include <algorithm>

#include <gtest/gtest.h>

#include "tests/support/analyzer_fixture.h"

namespace swimscope::diagnosis {
namespace {

using namespace std::chrono_literals;
using test::AnalyzerFixture;
using test::memberNames;
using test::ViewBuilder;

std::vector<std::string> concat(std::vector<std::string> a, const std::vector<std::string>& b) {
    a.insert(a.end(), b.begin(), b.end());
    return a;
}

/// Adds a view for each node in `group` that lists the group as alive and `otherGroup` in `state`.
void addGroupViews(AnalyzerFixture& scenario, const std::vector<std::string>& group,
                   const std::vector<std::string>& otherGroup, wire::NodeState state) {
    for (const std::string& observer : group) {
        ViewBuilder view(observer);
        for (const std::string& member : group) {
            view.alive(member);
        }
        for (const std::string& member : otherGroup) {
            view.row(member, state, 1);
        }
        scenario.feedView(view);
    }
}

TEST(Partitions, DetectsTwoGroups) {
    AnalyzerFixture scenario;
    const auto left = memberNames("a", 3);
    const auto right = memberNames("b", 2);
    addGroupViews(scenario, left, right, wire::NodeState::Dead);
    addGroupViews(scenario, right, left, wire::NodeState::Dead);
    EXPECT_EQ(scenario.text(CauseCode::Partition), "Network partition: 2 groups (3 + 2 nodes)");
    EXPECT_TRUE(test::evidenceContains(scenario.find(CauseCode::Partition), ": b-01 and b-02"));
    const Finding* finding = scenario.find(CauseCode::Partition);
    EXPECT_EQ(finding->severity, Severity::Critical);
    EXPECT_EQ(finding->nodes, right);
    EXPECT_EQ(finding->evidence[0].english(), "Group 1: a-01, a-02 and a-03");
    // Symptoms that the partition explains get no findings of their own.
    EXPECT_EQ(scenario.findings().size(), 1u) << scenario.dump();
}

// Seen with 29 Go nodes that received SIGTERM together and responded while they waited in Leave().
TEST(Partitions, NodesThatHaveLeftFormNoGroup) {
    for (const int remainingCount : {0, 1, 6}) {
        SCOPED_TRACE(remainingCount);
        AnalyzerFixture scenario;
        const auto leaving = memberNames("a", 5);
        const auto remaining = memberNames("b", remainingCount);
        addGroupViews(scenario, remaining, leaving, wire::NodeState::Left);
        for (const std::string& observer : leaving) {
            ViewBuilder view(observer);
            for (const std::string& name : leaving) {
                view.row(name, wire::NodeState::Left, 1);
            }
            scenario.feedView(view);
        }
        EXPECT_TRUE(scenario.status().partitions.empty());
        EXPECT_EQ(scenario.find(CauseCode::Partition), nullptr) << scenario.dump();
        EXPECT_EQ(scenario.find(CauseCode::Isolated), nullptr) << scenario.dump();
    }
}

TEST(Partitions, NodeThatHasLeftHidesNoPartition) {
    AnalyzerFixture scenario;
    const auto left = memberNames("a", 3);
    const auto right = memberNames("b", 2);
    addGroupViews(scenario, left, right, wire::NodeState::Dead);
    addGroupViews(scenario, right, left, wire::NodeState::Dead);
    scenario.feedView(ViewBuilder("c").row("c", wire::NodeState::Left, 1));
    ASSERT_EQ(scenario.status().partitions.size(), 2u);
    EXPECT_EQ(scenario.status().partitions[1], right);
    EXPECT_NE(scenario.find(CauseCode::Partition), nullptr) << scenario.dump();
}

// Seen in the demo: while the groups formed, the title was "role=api (5 + 2 nodes)".
TEST(Partitions, TitleNamesATagOnlyIfSeveralNodesHaveIt) {
    for (const bool hasSwimscopeNode : {false, true}) {
        AnalyzerFixture scenario;
        const auto left = memberNames("a", 3);
        const auto right = memberNames("b", 2);
        for (const std::string& observer : concat(left, right)) {
            ViewBuilder view(observer);
            for (const std::string& name : concat(left, right)) {
                const bool isInGroup = name[0] == observer[0];
                view.row(name, isInGroup ? wire::NodeState::Alive : wire::NodeState::Dead, 1);
                if (hasSwimscopeNode && name == "b-02") {
                    view.tags({{"swimscope", "1"}});
                } else {
                    view.tags({{"role", name[0] == 'a' ? "web" : "api"}});
                }
            }
            scenario.feedView(view);
        }
        EXPECT_EQ(scenario.text(CauseCode::Partition),
                  hasSwimscopeNode ? "Network partition: 2 groups (3 + 2 nodes)"
                                   : "Network partition: role=web | role=api (3 + 2 nodes)");
    }
}

TEST(Partitions, UnidentifiedNodesJoinTheGroupThatTheyReportAlive) {
    AnalyzerFixture scenario;
    scenario.feedView(ViewBuilder("").polledAddress("127.0.0.1:9000").alive("a-01").alive("x"));
    scenario.feedView(ViewBuilder("").polledAddress("127.0.0.1:9001").alive("b-01").alive("y"));
    const auto left = memberNames("a", 3);
    const auto right = memberNames("b", 2);
    addGroupViews(scenario, left, right, wire::NodeState::Dead);
    addGroupViews(scenario, right, left, wire::NodeState::Dead);
    EXPECT_EQ(scenario.text(CauseCode::Partition), "Network partition: 2 groups (4 + 3 nodes)");
}

TEST(Partitions, LargePartitionIsOneFinding) {
    AnalyzerFixture scenario;
    const auto left = memberNames("a", 300);
    const auto right = memberNames("b", 300);
    addGroupViews(scenario, left, right, wire::NodeState::Dead);
    addGroupViews(scenario, right, left, wire::NodeState::Dead);
    EXPECT_EQ(scenario.count(CauseCode::Partition), 1u);
    EXPECT_EQ(scenario.findings().size(), 1u) << scenario.dump();
}

TEST(Partitions, MutualSuspicionIsEnough) {
    AnalyzerFixture scenario;
    addGroupViews(scenario, memberNames("a", 2), memberNames("b", 2), wire::NodeState::Suspect);
    addGroupViews(scenario, memberNames("b", 2), memberNames("a", 2), wire::NodeState::Suspect);
    EXPECT_EQ(scenario.count(CauseCode::Partition), 1u);
}

TEST(Partitions, DeadMemberIsNotAGroup) {
    AnalyzerFixture scenario;
    auto all = memberNames("a", 4);
    scenario.pollAll(all);
    // Node a-04 stops responding, but its last member list still shows all peers as alive. That
    // stale list must not be counted as one side of a partition.
    const auto rest = memberNames("a", 3);
    scenario.wait(5s).feedNoResponse("a-04", poller::FetchError::TimedOut);
    scenario.pollAll(rest, [](ViewBuilder& view) { view.dead("a-04"); });
    EXPECT_EQ(scenario.count(CauseCode::Partition), 0u) << scenario.dump();
    EXPECT_EQ(scenario.count(CauseCode::Dead), 1u);
}

TEST(Partitions, SuspectedMemberIsNotAGroup) {
    AnalyzerFixture scenario;
    scenario.allowFindings({"suspected a-04"});
    const auto all = memberNames("a", 4);
    scenario.pollAll(all, [](ViewBuilder& view) {
        if (view.build()->observer != "a-04") {
            view.suspect("a-04");
        }
    });
    EXPECT_EQ(scenario.count(CauseCode::Partition), 0u) << scenario.dump();
}

TEST(Partitions, NewMemberIsNotAGroup) {
    AnalyzerFixture scenario;
    const auto all = memberNames("a", 4);
    scenario.pollAll(memberNames("a", 3));
    ViewBuilder newcomer("a-04");
    for (const std::string& member : all) {
        newcomer.alive(member);
    }
    scenario.feedView(newcomer);
    EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
}

TEST(Partitions, SingleNodeGroupIsReportedAsIsolated) {
    AnalyzerFixture scenario;
    const auto rest = memberNames("a", 3);
    addGroupViews(scenario, rest, {"z"}, wire::NodeState::Dead);
    addGroupViews(scenario, {"z"}, rest, wire::NodeState::Dead);
    EXPECT_EQ(scenario.text(CauseCode::Isolated),
              "Node isolated: z (running, but cut off from its peers)");
    EXPECT_TRUE(test::hasEvidence(
        scenario.find(CauseCode::Isolated),
        "z and its peers all respond to Swimscope but do not report each other as alive"));
}

TEST(Partitions, ReportsDisjointMemberLists) {
    AnalyzerFixture scenario;
    scenario.pollAll(memberNames("a", 2)).pollAll(memberNames("b", 2));
    EXPECT_EQ(scenario.text(CauseCode::Partition), "Disjoint member lists: 2 groups (2 + 2 nodes)");
    EXPECT_TRUE(
        scenario.find(CauseCode::Partition)->advice.english().starts_with("Check the join"));
    EXPECT_TRUE(test::evidenceContains(scenario.find(CauseCode::Partition), ": a-01 and a-02"));
    EXPECT_TRUE(test::evidenceContains(scenario.find(CauseCode::Partition), ": b-01 and b-02"));
}

/// Like addGroupViews() with dead peers, except that the first node of `otherGroup` is still listed
/// as alive.
void addLaggingGroupViews(AnalyzerFixture& scenario, const std::vector<std::string>& group,
                          const std::vector<std::string>& otherGroup) {
    for (const std::string& observer : group) {
        ViewBuilder view(observer);
        for (const std::string& member : group) {
            view.alive(member);
        }
        for (const std::string& member : otherGroup) {
            const bool late = member == otherGroup.front();
            view.row(member, late ? wire::NodeState::Alive : wire::NodeState::Dead, 1);
        }
        scenario.feedView(view);
    }
}

TEST(Partitions, FewStaleEntriesDoNotHidePartition) {
    AnalyzerFixture scenario;
    addGroupViews(scenario, memberNames("a", 5), memberNames("b", 5), wire::NodeState::Dead);
    addLaggingGroupViews(scenario, memberNames("b", 5), memberNames("a", 5));
    EXPECT_EQ(scenario.count(CauseCode::Partition), 1u) << scenario.dump();
}

TEST(Partitions, DetectsPartitionWhileOneSideLags) {
    AnalyzerFixture scenario;
    addGroupViews(scenario, memberNames("a", 4), memberNames("b", 3), wire::NodeState::Dead);
    addLaggingGroupViews(scenario, memberNames("b", 3), memberNames("a", 4));
    EXPECT_EQ(scenario.text(CauseCode::Partition), "Network partition: 2 groups (4 + 3 nodes)");
    EXPECT_TRUE(
        test::evidenceContains(scenario.find(CauseCode::Partition), ": a-01, a-02, a-03 and a-04"));
    EXPECT_TRUE(
        test::evidenceContains(scenario.find(CauseCode::Partition), ": b-01, b-02 and b-03"));
    EXPECT_EQ(scenario.findings().size(), 1u) << scenario.dump();
}

TEST(Partitions, NodesThatFailTogetherAreASymptomWithCandidates) {
    AnalyzerFixture scenario;
    const auto rest = memberNames("a", 3);
    scenario.pollRound(concat(rest, {"x", "y"}));
    for (int i = 0; i < 4; ++i) {
        scenario.wait(5s).feedNoResponse("x", poller::FetchError::TimedOut);
        scenario.feedNoResponse("y", poller::FetchError::TimedOut);
        scenario.pollRound(rest, [](ViewBuilder& view) { view.dead("x").dead("y"); }).status();
    }
    ASSERT_EQ(scenario.findings().size(), 1u) << scenario.dump();
    const Finding finding = scenario.findings().front();
    EXPECT_TRUE(isSymptom(finding.cause));
    EXPECT_EQ(finding.severity, Severity::Critical);
    for (const CauseCode cause : {CauseCode::Dead, CauseCode::Partition}) {
        EXPECT_EQ(std::ranges::count(finding.candidates, cause, &Candidate::cause), 1);
    }
}

TEST(Partitions, ResolvesWhenPartitionHeals) {
    AnalyzerFixture scenario;
    addGroupViews(scenario, memberNames("a", 2), memberNames("b", 2), wire::NodeState::Dead);
    addGroupViews(scenario, memberNames("b", 2), memberNames("a", 2), wire::NodeState::Dead);
    EXPECT_EQ(scenario.count(CauseCode::Partition), 1u);
    scenario.wait(7s).pollAll(concat(memberNames("a", 2), memberNames("b", 2)));
    EXPECT_TRUE(scenario.findings().empty()) << scenario.dump();
}

}  // namespace
}  // namespace swimscope::diagnosis
