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
              "a holds it dead at incarnation 3");
    EXPECT_EQ(formatReport({"a", "b"}, poller::ReportedState::Alive, 4).english(),
              "a and b hold it alive at incarnation 4");
}

TEST(DiagnosisFormatting, FormatsLabeledNamesAndCounts) {
    EXPECT_EQ(formatLabeledNames(phrase("left"), {"a", "b"}).english(), "left: a and b");
    EXPECT_EQ(formatObserverCount(1).english(), "1 observer");
}

}  // namespace
}  // namespace swimscope::diagnosis
