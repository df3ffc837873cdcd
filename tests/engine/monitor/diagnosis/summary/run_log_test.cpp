#include "engine/monitor/diagnosis/summary/run_log.h"

#include <gtest/gtest.h>

#include "tests/support/analyzer_fixture.h"

namespace swimscope::diagnosis {
namespace {

using namespace std::chrono_literals;

class RunLogTest : public ::testing::Test {
protected:
    /// Polls a, b and c, which list x in the given state.
    std::optional<Finding> poll(wire::NodeState state, std::uint32_t incarnation) {
        scenario.wait(2s).pollRound(
            {"a", "b", "c"}, [&](test::ViewBuilder& view) { view.row("x", state, incarnation); });
        log.add(scenario.status());
        for (const Change& change : scenario.analyzer().takeChanges()) {
            log.add(change);
        }
        return log.findUnexplained(scenario.status());
    }

    test::AnalyzerFixture scenario;
    RunLog log;
};

TEST_F(RunLogTest, SteadyClusterHasNoFinding) {
    EXPECT_FALSE(poll(wire::NodeState::Alive, 4));
    EXPECT_FALSE(poll(wire::NodeState::Alive, 4));
}

TEST_F(RunLogTest, IgnoresNodeThatLeftBeforeTheRun) {
    EXPECT_FALSE(poll(wire::NodeState::Left, 90));
}

TEST_F(RunLogTest, ReportsRefutedSuspicionAsInfo) {
    poll(wire::NodeState::Suspect, 1);
    const auto finding = poll(wire::NodeState::Alive, 2);
    ASSERT_TRUE(finding);
    EXPECT_EQ(finding->severity, Severity::Info);
    EXPECT_EQ(finding->text.english(), "Unexplained observations: x");
    EXPECT_TRUE(test::hasEvidence(&*finding, "x was suspected"));
}

TEST_F(RunLogTest, HighIncarnationOnlySupportsAnObservationOfTheRun) {
    EXPECT_FALSE(poll(wire::NodeState::Alive, 5));
    poll(wire::NodeState::Suspect, 5);
    const auto finding = poll(wire::NodeState::Alive, 6);
    ASSERT_TRUE(finding);
    EXPECT_TRUE(test::evidenceContains(&*finding, "x has incarnation 6, and the median is 1"));
    EXPECT_TRUE(test::evidenceContains(&*finding, "changed its tags at an unknown time"));
}

TEST_F(RunLogTest, OmitsWhatAFindingExplains) {
    poll(wire::NodeState::Suspect, 1);
    scenario.feedNoResponse("x", poller::FetchError::Refused);
    EXPECT_FALSE(poll(wire::NodeState::Dead, 1));
    EXPECT_TRUE(scenario.find(CauseCode::Dead)) << scenario.dump();
}

TEST_F(RunLogTest, LeaveDuringTheRunNeedsNoExplanation) {
    poll(wire::NodeState::Alive, 1);
    poll(wire::NodeState::Alive, 1);
    EXPECT_FALSE(poll(wire::NodeState::Left, 1));
}

}  // namespace
}  // namespace swimscope::diagnosis
