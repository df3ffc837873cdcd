#include "engine/monitor/diagnosis/status/formatting.h"

#include <gtest/gtest.h>

namespace swimscope::diagnosis {
namespace {

TEST(DiagnosisFormatting, StateTextMatchesScriptNames) {
    for (const auto state :
         {wire::NodeState::Alive, wire::NodeState::Suspect, wire::NodeState::Dead,
          wire::NodeState::Left, wire::NodeState::Unknown}) {
        EXPECT_EQ(formatState(state).english(), wire::stateName(state));
    }
}

TEST(DiagnosisFormatting, FormatsLabeledNamesAndCounts) {
    EXPECT_EQ(formatLabeledNames(phrase("left"), {"a", "b"}).english(), "left: a and b");
    EXPECT_EQ(formatObserverCount(1).english(), "1 node");
}

}  // namespace
}  // namespace swimscope::diagnosis
