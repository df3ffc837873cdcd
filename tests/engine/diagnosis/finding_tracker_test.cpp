#include "engine/diagnosis/rules/finding_tracker.h"

#include <gtest/gtest.h>

#include "engine/diagnosis/limits.h"
#include "engine/diagnosis/thresholds.h"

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
}

TEST(FindingTracker, CountsRecurrences) {
    FindingTracker tracker;
    const Finding dead = makeFinding(CauseCode::Dead, Severity::Warning, "a");
    for (std::size_t i = 0; i < 3; ++i) {
        const base::Instant start = kStart + static_cast<int>(i) * 1min;
        tracker.update(start, {dead});
        tracker.update(start + 1s, {dead});
        EXPECT_EQ(tracker.findings().at(0).occurrences, i + 1);
        EXPECT_EQ(tracker.findings().at(0).since, start);
        EXPECT_TRUE(tracker.resolvedFindings().empty());
        tracker.update(start + 2s, {});
    }
    tracker.update(kStart + 1h, {dead});
    EXPECT_EQ(tracker.findings().at(0).occurrences, 1u);
    EXPECT_EQ(tracker.resolvedFindings().at(0).occurrences, 3u);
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

Finding blameNode(CauseCode cause, Severity severity = Severity::Warning) {
    return FindingBuilder(cause, severity, "a").culprit("a").build();
}

TEST(FindingTracker, HoldsFindingForHoldTimeOfItsRule) {
    FindingTracker tracker;
    tracker.update(kStart, {blameNode(CauseCode::DuplicateName)});
    tracker.update(kStart + kIntermittentHoldTime - 1s, {});
    EXPECT_EQ(tracker.findings().at(0).since, kStart);
    EXPECT_EQ(tracker.heldFindings().size(), 1u);
    tracker.update(kStart + kIntermittentHoldTime, {});
    EXPECT_TRUE(tracker.findings().empty());
    EXPECT_EQ(tracker.resolvedFindings().size(), 1u);
}

TEST(FindingTracker, CauseResolvesSymptomAtOnce) {
    FindingTracker tracker;
    tracker.update(kStart, {blameNode(CauseCode::Suspected)});
    tracker.update(kStart + 1s, {blameNode(CauseCode::Replaced, Severity::Info)});
    ASSERT_EQ(tracker.findings().size(), 1u);
    EXPECT_EQ(tracker.findings()[0].cause, CauseCode::Replaced);
}

TEST(FindingTracker, HeldCauseSuppressesSymptom) {
    FindingTracker tracker;
    tracker.update(kStart, {blameNode(CauseCode::DuplicateName)});
    tracker.update(kStart + 1s, {blameNode(CauseCode::Suspected)});
    ASSERT_EQ(tracker.findings().size(), 1u);
    EXPECT_EQ(tracker.findings()[0].cause, CauseCode::DuplicateName);
}

TEST(FindingTracker, CauseDoesNotAlternate) {
    FindingTracker tracker;
    const auto detect = [&tracker](base::Duration at, CauseCode cause) {
        tracker.update(kStart + at, {blameNode(cause)});
        EXPECT_EQ(tracker.findings().size(), 1u);
        return tracker.findings().at(0).cause;
    };
    EXPECT_EQ(detect(0s, CauseCode::StaleMember), CauseCode::StaleMember);
    EXPECT_EQ(detect(1s, CauseCode::Dead), CauseCode::Dead);
    EXPECT_EQ(detect(2s, CauseCode::StaleMember), CauseCode::Dead);
    EXPECT_EQ(detect(3s, CauseCode::Dead), CauseCode::Dead);
    EXPECT_EQ(detect(4s, CauseCode::StaleMember), CauseCode::Dead);
    EXPECT_EQ(detect(3s + kCauseReversalDelay, CauseCode::StaleMember), CauseCode::StaleMember);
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

TEST(FindingTracker, DistinguishesSupersededFromResolved) {
    FindingTracker tracker;
    tracker.update(kStart, {blameNode(CauseCode::Suspected)});
    tracker.update(kStart + 1s, {blameNode(CauseCode::Dead, Severity::Critical)});
    EXPECT_EQ(tracker.resolvedFindings().at(0).supersededBy, CauseCode::Dead);
    EXPECT_EQ(tracker.takeChanges().back().kind, Change::Kind::FindingSuperseded);
    tracker.update(kStart + 1h,
                   {FindingBuilder(CauseCode::Dead, Severity::Critical, "b").culprit("b").build()});
    EXPECT_EQ(tracker.resolvedFindings().at(0).supersededBy, std::nullopt);
    EXPECT_EQ(tracker.takeChanges().back().kind, Change::Kind::FindingEnded);
}

TEST(FindingTracker, BriefGapDoesNotMakePartitionRecurring) {
    FindingTracker tracker;
    const Finding partition = makeFinding(CauseCode::Partition, Severity::Critical, "cluster");
    tracker.update(kStart, {partition});
    tracker.update(kStart + 1s, {});
    tracker.update(kStart + 3s, {partition});
    EXPECT_EQ(tracker.findings().at(0).text.english(), "x");
    tracker.update(kStart + 4s, {});
    EXPECT_TRUE(tracker.findings().empty());
}

}  // namespace
}  // namespace swimscope::diagnosis
