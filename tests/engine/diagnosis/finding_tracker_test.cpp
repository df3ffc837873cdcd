#include "engine/diagnosis/rules/finding_tracker.h"

#include <gtest/gtest.h>

#include "engine/diagnosis/limits.h"

namespace swimscope::diagnosis {
namespace {

using namespace std::chrono_literals;

constexpr base::Instant kStart = base::Instant{} + 10s;

Finding makeFinding(CauseCode kind, Severity severity, std::string subject,
                    std::string text = "x") {
    return FindingBuilder(kind, severity, std::move(subject))
        .text(base::verbatim(std::move(text)))
        .build();
}

TEST(FindingTracker, KeepsStartTimeWhileActive) {
    FindingTracker tracker;
    tracker.update(kStart, {makeFinding(CauseCode::Dead, Severity::Warning, "a", "one")});
    tracker.update(kStart + 5s, {makeFinding(CauseCode::Dead, Severity::Warning, "a", "two")});
    ASSERT_EQ(tracker.findings().size(), 1u);
    EXPECT_EQ(tracker.findings()[0].since, kStart);
    EXPECT_EQ(tracker.findings()[0].text.english(), "two");
    tracker.update(kStart + 6s, {});
    EXPECT_EQ(tracker.resolvedFindings().size(), 1u);
    tracker.update(kStart + 7s, {makeFinding(CauseCode::Dead, Severity::Warning, "a")});
    EXPECT_EQ(tracker.findings()[0].since, kStart) << "the finding is still active";
    EXPECT_TRUE(tracker.resolvedFindings().empty());
    tracker.update(kStart + 8s, {});
    tracker.update(kStart + 60s, {makeFinding(CauseCode::Dead, Severity::Warning, "a")});
    EXPECT_EQ(tracker.findings()[0].since, kStart + 60s);
}

TEST(FindingTracker, DoesNotReopenConnectionLoss) {
    FindingTracker tracker;
    tracker.update(kStart, {makeFinding(CauseCode::ConnectionLost, Severity::Critical, "")});
    tracker.update(kStart + 5s, {});
    tracker.update(kStart + 10s, {makeFinding(CauseCode::ConnectionLost, Severity::Critical, "")});
    ASSERT_EQ(tracker.findings().size(), 1u);
    EXPECT_EQ(tracker.findings()[0].since, kStart + 10s);
    EXPECT_EQ(tracker.resolvedFindings().size(), 1u);
}

TEST(FindingTracker, BeginAndEndChangesListCulprits) {
    FindingTracker tracker;
    auto slow = FindingBuilder(CauseCode::Dead, Severity::Warning, "a").culprit("a").build();
    slow.nodes.push_back("victim");
    tracker.update(kStart, {slow});
    tracker.update(kStart + 1s, {});
    const std::vector<Change> changes = tracker.takeChanges();
    ASSERT_EQ(changes.size(), 2u);
    EXPECT_EQ(changes[0].culprits, std::vector<std::string>{"a"});
    EXPECT_EQ(changes[1].culprits, std::vector<std::string>{"a"});
}

TEST(FindingTracker, IsolationSurvivesOneMissedEvaluation) {
    FindingTracker tracker;
    tracker.update(kStart, {makeFinding(CauseCode::Isolated, Severity::Critical, "a")});
    tracker.update(kStart + 1s, {});
    EXPECT_EQ(tracker.findings().size(), 1u)
        << "one evaluation without the finding must not resolve it";
    tracker.update(kStart + 2s, {});
    EXPECT_TRUE(tracker.findings().empty());
}

TEST(FindingTracker, IntermittentFindingLingers) {
    FindingTracker tracker;
    const auto lossy =
        FindingBuilder(CauseCode::PacketLoss, Severity::Warning, "a").culprit("a").build();
    tracker.update(kStart, {lossy});
    tracker.update(kStart + 29s, {});
    ASSERT_EQ(tracker.findings().size(), 1u);
    EXPECT_EQ(tracker.findings()[0].since, kStart);
    tracker.update(kStart + 30s, {});
    EXPECT_TRUE(tracker.findings().empty());
    ASSERT_EQ(tracker.resolvedFindings().size(), 1u);
}

TEST(FindingTracker, LastSuspicionRemainsAsInfo) {
    FindingTracker tracker;
    const auto suspicion = [](const char* target) {
        return FindingBuilder(CauseCode::Suspected, Severity::Warning, target)
            .text(base::verbatim("suspected"))
            .culprit(target)
            .build();
    };
    tracker.update(kStart, {suspicion("a"), suspicion("b")});
    tracker.update(kStart + 1s, {suspicion("b")});
    EXPECT_EQ(tracker.findings().size(), 1u) << "no info finding is needed while another is active";
    tracker.update(kStart + 2s, {});
    ASSERT_EQ(tracker.findings().size(), 1u) << "a brief gap must not resolve the finding";
    EXPECT_EQ(tracker.findings()[0].severity, Severity::Info);
    EXPECT_EQ(tracker.findings()[0].text.english(), "Recently cleared: suspected");
    tracker.update(kStart + 20s, {suspicion("b")});
    ASSERT_EQ(tracker.findings().size(), 1u);
    EXPECT_EQ(tracker.findings()[0].severity, Severity::Warning);
    EXPECT_EQ(tracker.findings()[0].since, kStart);
    tracker.update(kStart + 21s, {});
    tracker.update(kStart + 50s, {});
    EXPECT_TRUE(tracker.findings().empty());
    ASSERT_EQ(tracker.resolvedFindings().size(), 2u);
    EXPECT_EQ(tracker.resolvedFindings()[0].text.english(), "suspected");
    EXPECT_EQ(*tracker.resolvedFindings()[0].until, kStart + 20s)
        << "expected the time it was last active";
}

TEST(FindingTracker, NewCauseSupersedesIntermittentFinding) {
    FindingTracker tracker;
    const auto of = [](CauseCode cause) {
        return FindingBuilder(cause, Severity::Warning, "a").culprit("a").build();
    };
    tracker.update(kStart, {of(CauseCode::PacketLoss)});
    tracker.update(kStart + 1s, {of(CauseCode::Dead)});
    ASSERT_EQ(tracker.findings().size(), 1u);
    EXPECT_EQ(tracker.findings()[0].cause, CauseCode::Dead);
}

TEST(FindingTracker, PartitionSupersedesFalseSuspicions) {
    const auto suspecter =
        FindingBuilder(CauseCode::FalseSuspicions, Severity::Info, "a").culprit("a").build();
    const auto split = FindingBuilder(CauseCode::Partition, Severity::Critical, "cluster")
                           .nodes({"a", "b"})
                           .build();
    FindingTracker tracker;
    tracker.update(kStart, {suspecter});
    tracker.update(kStart + 1s, {split});
    ASSERT_EQ(tracker.findings().size(), 1u);
    EXPECT_EQ(tracker.findings()[0].cause, CauseCode::Partition);
}

TEST(FindingTracker, SortsBySeverityThenAge) {
    FindingTracker tracker;
    tracker.update(kStart, {makeFinding(CauseCode::Dead, Severity::Warning, "old")});
    tracker.update(kStart + 1s, {makeFinding(CauseCode::Dead, Severity::Warning, "new"),
                                 makeFinding(CauseCode::Restarting, Severity::Info, "mild"),
                                 makeFinding(CauseCode::Dead, Severity::Warning, "old"),
                                 makeFinding(CauseCode::Partition, Severity::Critical, "cluster")});
    std::vector<std::string> order;
    for (const Finding& finding : tracker.findings()) {
        order.push_back(finding.subject);
    }
    EXPECT_EQ(order, (std::vector<std::string>{"cluster", "old", "new", "mild"}));
}

TEST(FindingTracker, FirstDuplicateWins) {
    FindingTracker tracker;
    tracker.update(kStart, {makeFinding(CauseCode::StaleMember, Severity::Warning, "a", "first"),
                            makeFinding(CauseCode::StaleMember, Severity::Warning, "a", "second")});
    ASSERT_EQ(tracker.findings().size(), 1u);
    EXPECT_EQ(tracker.findings()[0].text.english(), "first");
}

TEST(FindingTracker, LimitsNumberOfFindings) {
    FindingTracker tracker;
    std::vector<Finding> many(kMaxFindings + 5);
    for (std::size_t i = 0; i < many.size(); ++i) {
        many[i] = makeFinding(CauseCode::Dead, Severity::Warning, std::to_string(i));
    }
    tracker.update(kStart, many);
    EXPECT_EQ(tracker.findings().size(), kMaxFindings);
}

TEST(FindingTracker, LimitsNodesPerFinding) {
    FindingBuilder builder(CauseCode::Partition, Severity::Critical, "cluster");
    for (std::size_t i = 0; i < 2 * kMaxFindingNodes; ++i) {
        builder.node(std::to_string(i)).node(std::to_string(i / 2));
    }
    const Finding finding = builder.build();
    EXPECT_EQ(finding.nodes.size(), 2 * kMaxFindingNodes)
        << "the finding must explain all of its nodes";
    FindingTracker tracker;
    tracker.update(kStart, {finding});
    EXPECT_EQ(tracker.findings()[0].nodes.size(), kMaxFindingNodes);
}

TEST(FindingBuilder, LimitsEvidenceAndDeduplicatesNodes) {
    FindingBuilder builder(CauseCode::Dead, Severity::Warning, "a");
    for (int i = 0; i < 30; ++i) {
        builder.evidence(base::verbatim("line")).node("same").node(std::to_string(i));
    }
    const Finding finding = builder.build();
    ASSERT_EQ(finding.evidence.size(), kMaxEvidenceLines);
    EXPECT_EQ(finding.evidence.back().english(), "and 19 more");
    EXPECT_EQ(finding.nodes.size(), 31u);
}

}  // namespace
}  // namespace swimscope::diagnosis
