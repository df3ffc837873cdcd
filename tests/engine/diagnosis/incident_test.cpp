#include "engine/diagnosis/incident.h"

#include <algorithm>
#include <deque>
#include <random>

#include <gtest/gtest.h>

#include "tests/support/product_state.h"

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

TEST_F(Incidents, OneCauseGroupsWithinFifteenSeconds) {
    add(CauseCode::Dead, {"a"}, 0s);
    add(CauseCode::Hung, {"x"}, 1s);
    add(CauseCode::Dead, {"b"}, 15s);
    add(CauseCode::Dead, {"c"}, 30001ms);
    EXPECT_EQ(headings(), (Texts{"dead", "hung", "2 nodes down: a and b"}));
}

TEST_F(Incidents, RackIsNamedByItsTagUntilMostNodesHaveReturned) {
    for (int i = 0; i < 40; ++i) {
        add(CauseCode::Dead, {"n" + std::to_string(i)}, i * 700ms).traits = {{"rack=r010", 40},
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
    EXPECT_EQ(headings(), Texts{"web-1 down 5 times, about 15 s each"});
    m_findings[2].endMargin = 1min;
    EXPECT_EQ(headings(), Texts{"web-1 down 5 times"});
    m_findings[2].endMargin = {};
    add(CauseCode::Dead, {"web-1"}, 1300s, 1400s);
    EXPECT_EQ(headings(), Texts{"web-1 down 6 times"});
    add(CauseCode::Dead, {"web-1"}, 1701s);
    EXPECT_EQ(headings(), (Texts{"dead", "web-1 down 6 times"}));
}

TEST_F(Incidents, SymptomOfAnotherPeriodIsAFaultOfItsOwn) {
    add(CauseCode::Suspected, {"a"}, 198s, 207s);
    add(CauseCode::Hung, {"a"}, 200s, 218s);
    add(CauseCode::Hung, {"a"}, 300s, 318s);
    EXPECT_EQ(headings(), Texts{"hung, 2 times, about 18 s each"});
    add(CauseCode::Suspected, {"a"}, 250s, 268s);
    EXPECT_EQ(headings(), Texts{"hung"});
    add(CauseCode::Suspected, {"a", "b", "c"}, 0s, 100s);
    EXPECT_EQ(headings(), Texts{"hung, among other faults"});
}

TEST_F(Incidents, SuccessiveCausesAreBothNamed) {
    add(CauseCode::Suspected, {"db-1"}, 0s, 9s);
    add(CauseCode::Dead, {"db-1"}, 0s, 97s);
    add(CauseCode::KeyMismatch, {"db-1"}, 103s);
    EXPECT_EQ(headings(), Texts{"db-1: down, then key mismatch"});
    EXPECT_EQ(group().front().lead->cause, CauseCode::KeyMismatch);
}

TEST_F(Incidents, FindingThatFiresLateWithAnEarlierStartKeepsTheId) {
    add(CauseCode::Suspected, {"a"}, 20s);
    add(CauseCode::PacketLoss, {"a"}, 3s);
    EXPECT_EQ(group().at(0).id, "0");
    EXPECT_EQ(headings(), Texts{"packet-loss"});
}

TEST_F(Incidents, NewFindingLeadsAnAcknowledgedIncident) {
    Finding& partition = add(CauseCode::Partition, {"a", "b"}, 0s);
    partition.severity = Severity::Critical;
    partition.isAcknowledged = true;
    EXPECT_TRUE(group().at(0).isAcknowledged());
    add(CauseCode::Dead, {"b"}, 1h);
    EXPECT_FALSE(group().at(0).isAcknowledged());
    EXPECT_EQ(group().at(0).severity, Severity::Critical);
    EXPECT_EQ(headings(), Texts{"dead, among other faults"});
}

TEST_F(Incidents, InfoDoesNotConnectFailures) {
    add(CauseCode::VersionDiffers, {"a", "b"}, 0s).severity = Severity::Info;
    add(CauseCode::Dead, {"a"}, 1h);
    add(CauseCode::Dead, {"b"}, 2h);
    EXPECT_EQ(group().size(), 3u);
}

TEST_F(Incidents, FaultWithoutNodesCanRepeat) {
    add(CauseCode::ConnectionLost, {}, 0s, 20s);
    add(CauseCode::ConnectionLost, {}, 60s);
    EXPECT_EQ(headings(), Texts{"connection-lost, 2 times"});
}

TEST_F(Incidents, AreTheTransitiveClosureOfTheTwoRules) {
    const unsigned seed = std::random_device()();
    SCOPED_TRACE(testing::Message() << "seed " << seed);
    std::mt19937 random(seed);
    const CauseCode causes[] = {CauseCode::Dead, CauseCode::Hung, test::findCause("no-quorum")};
    constexpr std::size_t kCount = 120;
    for (std::size_t i = 0; i < kCount; ++i) {
        const std::chrono::seconds from(random() % 6000);
        add(causes[random() % 3], {std::to_string(random() % 30), std::to_string(random() % 30)},
            from, from + std::chrono::seconds(random() % 400));
    }
    const auto areLinked = [](const Finding& a, const Finding& b) {
        if (a.cause == b.cause && std::chrono::abs(a.since - b.since) <= 15s) {
            return true;
        }
        return isOutage(a.cause) == isOutage(b.cause) &&
               std::ranges::find_first_of(a.nodes, b.nodes) != a.nodes.end() &&
               std::max(a.since, b.since) - std::min(*a.until, *b.until) <= 5min;
    };
    std::vector<std::size_t> first;
    for (std::size_t i = 0; i < kCount; ++i) {
        first.push_back(i);
        for (std::size_t k = 0; k < i; ++k) {
            if (areLinked(m_findings[i], m_findings[k])) {
                const auto [low, high] = std::minmax({first[i], first[k]});
                std::ranges::replace(first, high, low);
            }
        }
    }
    const std::vector<Incident> incidents = group();
    for (std::size_t i = 0; i < kCount; ++i) {
        EXPECT_EQ(findIncident(incidents, std::to_string(i))->id, std::to_string(first[i]));
    }
}

}  // namespace
}  // namespace swimscope::diagnosis
