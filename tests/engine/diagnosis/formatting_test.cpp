#include "engine/diagnosis/formatting.h"

#include <gtest/gtest.h>

namespace swimscope::diagnosis {
namespace {

TEST(DiagnosisFormatting, StateTextMatchesScriptNames) {
    for (const auto state :
         {poller::ReportedState::Alive, poller::ReportedState::Suspect, poller::ReportedState::Dead,
          poller::ReportedState::Left, poller::ReportedState::Unknown}) {
        EXPECT_EQ(formatReportedState(state).english(), poller::reportedStateName(state));
    }
}

TEST(DiagnosisFormatting, FormatsReportedState) {
    EXPECT_EQ(formatReport({"a"}, poller::ReportedState::Dead, 3).english(),
              "Reported as dead by a at incarnation 3");
    EXPECT_EQ(formatReport({"a", "b"}, poller::ReportedState::Alive, 4).english(),
              "Reported as alive by a and b at incarnation 4");
}

TEST(DiagnosisFormatting, FormatsLabeledNamesAndCounts) {
    EXPECT_EQ(formatLabeledNames(phrase("left"), {"a", "b"}).english(), "left: a and b");
    EXPECT_EQ(formatObserverCount(1).english(), "1 node");
}

}  // namespace
}  // namespace swimscope::diagnosis
