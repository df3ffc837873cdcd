#include "engine/monitor/diagnosis/findings/incident.h"

#include <algorithm>
#include <deque>

#include <gtest/gtest.h>

#include "engine/monitor/diagnosis/rules/registry.h"

namespace swimscope::diagnosis {
namespace {

using namespace std::chrono_literals;

class Incidents : public testing::Test {
protected:
    using Texts = std::vector<std::string>;

    /// Adds a finding that fires after all earlier ones. Its ID is its index, and its title is its
    /// code.
    Finding& add(CauseCode cause, Texts nodes, base::Duration from,
                 std::optional<base::Duration> until = {}) {
        Finding& finding = m_findings.emplace_back();
        finding.id = std::to_string(m_findings.size() - 1);
        finding.firedAt = base::WallTime(1s * std::ssize(m_findings));
        finding.cause = cause;
        finding.text = base::verbatim(causeName(cause));
        finding.subject = nodes.empty() ? "" : nodes.front();
        finding.nodes = std::move(nodes);
        finding.since = base::Instant(from);
        if (until) {
            finding.state = FindingState::Resolved;
            finding.until = base::Instant(*until);
        }
        return finding;
    }
    std::vector<Incident> group() const {
        std::vector<const Finding*> findings;
        for (const Finding& finding : m_findings) {
            findings.push_back(&finding);
        }
        return groupIncidents(findings);
    }
    Texts headings() const {
        Texts texts;
        for (const Incident& incident : group()) {
            texts.push_back(incident.heading.english());
        }
        return texts;
    }

    std::deque<Finding> m_findings;
};

TEST_F(Incidents, OneCauseGroupsWithinFifteenSecondsOfTheFirst) {
    add(CauseCode::Dead, {"a"}, 0s);
    add(CauseCode::Hung, {"x"}, 1s);
    add(CauseCode::Dead, {"b"}, 15s);
    add(CauseCode::Dead, {"c"}, 15001ms);
    EXPECT_EQ(headings(), (Texts{"dead", "hung", "2 nodes down: a and b"}));
}

TEST_F(Incidents, AdviceUnderAGroupTitleConcernsTheGroup) {
    for (const Rule& rule : builtinRules()) {
        if (!rule.groupTitle) {
            continue;
        }
        const CauseCode cause = static_cast<CauseCode::Builtin>(&rule - builtinRules().data());
        m_findings.clear();
        add(cause, {"node-1"}, 0s).advice = base::verbatim("Restart node-1");
        EXPECT_EQ(group().at(0).advice.english(), "Restart node-1");
        add(cause, {"node-2"}, 1s).advice = base::verbatim("Restart node-2");
        const std::string advice = group().at(0).advice.english();
        EXPECT_NE(advice.find("node-1 and node-2"), std::string::npos) << causeName(cause);
    }
}

TEST_F(Incidents, JointFailureIncludesItsVerifiedNodesButHidesNoOther) {
    add(CauseCode::Dead, {"earlier"}, 0s);
    add(CauseCode::Dead, {"a"}, 60s);
    add(CauseCode::Dead, {"b"}, 60s);
    add(CauseCode::Suspected, {"a", "b", "c"}, 60s).subject.clear();
    EXPECT_EQ(headings(), (Texts{"dead", "suspected"}));
    add(CauseCode::Dead, {"other"}, 61s);
    EXPECT_EQ(headings(), (Texts{"3 nodes down: a, b and other", "dead", "suspected"}));
}

TEST_F(Incidents, RackIsNamedByItsTagUntilMostNodesHaveReturned) {
    for (int i = 0; i < 40; ++i) {
        add(CauseCode::Dead, {"n" + std::to_string(i)}, i * 370ms).traits = {{"rack=r010", 40},
                                                                             {"zone=a", 900}};
    }
    EXPECT_EQ(headings(), Texts{"40 nodes down: all of rack=r010"});
    for (std::size_t i = 0; i < 38; ++i) {
        m_findings[i].state = FindingState::Resolved;
        m_findings[i].until = base::Instant(1h);
    }
    EXPECT_EQ(headings(), Texts{"2 nodes down: n38 and n39"});
    EXPECT_EQ(group().front().id, "0");
}

TEST_F(Incidents, RepetitionHasADurationOnlyIfAllPeriodsAreSimilarAndObserved) {
    for (int i = 0; i < 5; ++i) {
        add(CauseCode::Dead, {"web-1"}, i * 300s, i * 301s + 13s);
    }
    EXPECT_EQ(headings(), Texts{"web-1 stopped responding at least 5 times, about 15 s each"});
    m_findings[2].endMargin = 1min;
    EXPECT_EQ(headings(), Texts{"web-1 stopped responding at least 5 times"});
    m_findings[2].endMargin = {};
    add(CauseCode::Dead, {"web-1"}, 1300s, 1400s);
    EXPECT_EQ(headings(), Texts{"web-1 stopped responding at least 6 times"});
    add(CauseCode::Dead, {"web-1"}, 1701s);
    EXPECT_EQ(headings(), (Texts{"dead", "web-1 stopped responding at least 6 times"}));
}

TEST_F(Incidents, LaterSymptomDoesNotJoinAnEndedCause) {
    add(CauseCode::Suspected, {"a"}, 20s, 31s).explainedBy = "1";
    add(CauseCode::PacketLoss, {"a"}, 3s, 70s);
    add(CauseCode::Suspected, {"a"}, 101s, 109s);
    add(CauseCode::Unreachable, {"a"}, 140s, 160s).explainedBy = "outside the range";
    EXPECT_EQ(headings(), (Texts{"packet-loss", "unreachable", "suspected"}));
    EXPECT_EQ(group().at(0).id, "0");
}

TEST_F(Incidents, ExplanationsFormAChainButNoCycle) {
    add(CauseCode::Unreachable, {"a"}, 0s, 20s).explainedBy = "1";
    add(CauseCode::Suspected, {"a", "b"}, 0s, 90s).explainedBy = "2";
    add(CauseCode::Partition, {"a", "b"}, 0s, 99s);
    EXPECT_EQ(headings(), Texts{"partition"});
    m_findings[2].explainedBy = "0";
    EXPECT_EQ(group().size(), 3u);
}

TEST_F(Incidents, AlternatingCausesOfOneNodeKeepOneId) {
    const auto advanceTo = [this](CauseCode cause, base::Duration from, base::Duration now) {
        m_findings.back().state = FindingState::Resolved;
        m_findings.back().until = base::Instant(now);
        add(cause, {"a"}, from);
        ASSERT_EQ(group().size(), 1u);
        EXPECT_EQ(group()[0].id, "0");
        EXPECT_EQ(group()[0].lead->cause, cause);
    };
    add(CauseCode::Dead, {"a"}, 0s);
    advanceTo(CauseCode::Hung, 60s, 40s);
    advanceTo(CauseCode::Dead, 100s, 100s);
    advanceTo(CauseCode::PacketLoss, 100s, 130s);
}

TEST_F(Incidents, PartitionContinuesWhileANodeBridgesIt) {
    add(CauseCode::Partition, {"a", "b"}, 0s, 130s).subject = "cluster";
    add(CauseCode::PartialPartition, {"a", "b"}, 131s).subject = "cluster";
    ASSERT_EQ(headings(), Texts{"partial-partition"});
    EXPECT_EQ(group()[0].id, "0");
}

TEST_F(Incidents, RestartOfAHungNodeDoesNotRenameTheIncident) {
    add(CauseCode::Hung, {"a"}, 0s, 600s);
    add(CauseCode::Dead, {"a"}, 601s, 608s);
    EXPECT_EQ(headings(), Texts{"hung"});
}

TEST_F(Incidents, CrashAndLaterHangAreBothCounted) {
    add(CauseCode::Dead, {"a"}, 0s, 40s);
    Finding& hang = add(CauseCode::Hung, {"a"}, 50s);
    EXPECT_EQ(headings(), Texts{"hung"});
    hang.state = FindingState::Resolved;
    hang.until = base::Instant(70s);
    EXPECT_EQ(headings(), Texts{"a stopped responding at least 2 times"});
    hang.startMargin = 10s;
    EXPECT_EQ(headings(), Texts{"dead"}) << "no recovery was observed";
}

TEST_F(Incidents, CrashOfALossyNodeIsAnotherIncident) {
    add(CauseCode::PacketLoss, {"a"}, 0s, 300s);
    add(CauseCode::Dead, {"a"}, 300s, 340s);
    add(CauseCode::Hung, {"a"}, 400s, 440s);
    EXPECT_EQ(headings(), (Texts{"hung", "dead", "packet-loss"}));
}

TEST_F(Incidents, SeveralPeriodsNeverReadAsOne) {
    add(CauseCode::PacketLoss, {"a"}, 3s, 70s);
    add(CauseCode::PacketLoss, {"a"}, 190s, 231s);
    EXPECT_EQ(headings(), Texts{"packet-loss, reported 2 times"});
}

TEST_F(Incidents, SharedNodesDoNotConnectCauses) {
    add(CauseCode::SlowNode, {"b"}, 0s, 97s);
    add(CauseCode::Partition, {"a", "b"}, 90s, 200s).severity = Severity::Critical;
    add(CauseCode::Dead, {"b"}, 203s);
    EXPECT_EQ(headings(), (Texts{"dead", "partition", "slow-node"}));
    EXPECT_EQ(group().at(1).severity, Severity::Critical);
}

TEST_F(Incidents, RepetitionDoesNotJoinAFailureOfSeveralNodes) {
    add(CauseCode::Dead, {"a"}, 0s, 20s);
    add(CauseCode::Dead, {"a"}, 100s, 130s);
    add(CauseCode::Dead, {"b"}, 103s, 130s);
    EXPECT_EQ(headings(), (Texts{"2 nodes down: a and b", "dead"}));
}

TEST_F(Incidents, OutageOfOtherNodesIsNoRepetition) {
    add(CauseCode::Suspected, {"a", "b"}, 0s, 152s).subject = "";
    add(CauseCode::Suspected, {"c", "d"}, 201s, 260s).subject = "";
    add(CauseCode::Suspected, {"c", "d"}, 333s, 371s).subject = "";
    EXPECT_EQ(headings(), (Texts{"suspected, reported 2 times", "suspected"}));
}

TEST_F(Incidents, HeadingDoesNotCountOutagesOfAnOverlappingGroup) {
    add(CauseCode::Suspected, {"a", "b"}, 0s, 152s).subject = "";
    add(CauseCode::Suspected, {"b", "a"}, 201s, 260s).subject = "";
    EXPECT_EQ(headings(), Texts{"suspected, reported 2 times"});
    add(CauseCode::Suspected, {"b", "c"}, 333s, 371s).subject = "";
    EXPECT_EQ(headings(), Texts{"suspected (and 2 similar findings)"});
}

TEST_F(Incidents, AreAcknowledgedOnlyIfAllActiveFindingsAre) {
    add(CauseCode::Dead, {"a"}, 0s).isAcknowledged = true;
    EXPECT_TRUE(group().at(0).isAcknowledged());
    add(CauseCode::Dead, {"b"}, 9s);
    EXPECT_FALSE(group().at(0).isAcknowledged());
}

TEST_F(Incidents, FaultWithoutNodesCanRepeat) {
    add(CauseCode::ConnectionLost, {}, 0s, 20s);
    add(CauseCode::ConnectionLost, {}, 60s);
    EXPECT_EQ(headings(), Texts{"connection-lost, 2 times"});
}

}  // namespace
}  // namespace swimscope::diagnosis
