#include "engine/simulator/sim/script/script_values.h"

#include <gtest/gtest.h>

namespace swimscope::sim {
namespace {

TEST(ScriptValues, ParsesProbabilities) {
    EXPECT_DOUBLE_EQ(*parseProbability("5%"), 0.05);
    EXPECT_DOUBLE_EQ(*parseProbability("0.25"), 0.25);
    EXPECT_DOUBLE_EQ(*parseProbability("100%"), 1);
    EXPECT_FALSE(parseProbability("101%"));
    EXPECT_FALSE(parseProbability("2"));
    EXPECT_FALSE(parseProbability("x%"));
}

TEST(ScriptValues, ParsesNumbers) {
    EXPECT_EQ(parseScriptNumber("17"), 17u);
    EXPECT_FALSE(parseScriptNumber("-1"));
    EXPECT_FALSE(parseScriptNumber("1x"));
    EXPECT_FALSE(parseScriptNumber(""));
}

}  // namespace
}  // namespace swimscope::sim
