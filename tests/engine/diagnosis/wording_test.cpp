#include "engine/diagnosis/wording.h"

#include <gtest/gtest.h>

namespace swimscope::diagnosis {
namespace {

TEST(DiagnosisFormatting, StateTextMatchesScriptNames) {
    for (const auto state :
         {watch::ReportedState::Alive, watch::ReportedState::Suspect, watch::ReportedState::Dead,
          watch::ReportedState::Left, watch::ReportedState::Unknown}) {
        EXPECT_EQ(formatReportedState(state).english(), watch::reportedStateName(state));
    }
}

TEST(DiagnosisFormatting, FormatsReportedState) {
    EXPECT_EQ(formatReport({"a"}, watch::ReportedState::Dead, 3).english(),
              "a holds it dead at incarnation 3");
    EXPECT_EQ(formatReport({"a", "b"}, watch::ReportedState::Alive, 4).english(),
              "a and b hold it alive at incarnation 4");
}

TEST(DiagnosisFormatting, FormatsLabeledNamesAndCounts) {
    EXPECT_EQ(formatLabeledNames(phrase("left"), {"a", "b"}).english(), "left: a and b");
    EXPECT_EQ(formatObserverCount(1).english(), "1 observer");
}

}  // namespace
}  // namespace swimscope::diagnosis
