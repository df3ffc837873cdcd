#include "engine/sim/script/script_values.h"

#include <gtest/gtest.h>

namespace swimscope::sim {
namespace {

using namespace std::chrono_literals;

TEST(ScriptValues, ParsesDurations) {
    EXPECT_EQ(parseScriptDuration("90s"), 90s);
    EXPECT_EQ(parseScriptDuration("1.5s"), 1500ms);
    EXPECT_EQ(parseScriptDuration("1.5m"), 90s);
    EXPECT_EQ(parseScriptDuration("0.75h"), 45min);
    EXPECT_EQ(parseScriptDuration("500ms"), 500ms);
    EXPECT_EQ(parseScriptDuration("20us"), 20us);
    EXPECT_EQ(parseScriptDuration("0.1ms"), 100us);
    EXPECT_EQ(parseScriptDuration("5m"), 5min);
    EXPECT_EQ(parseScriptDuration("2h"), 2h);
    EXPECT_EQ(parseScriptDuration("0"), 0s);
    for (const char* wrong : {"", "s", "5", "-1s", "1 s", "1.2.3s", "9999999h", "abc", "1e3s"}) {
        EXPECT_FALSE(parseScriptDuration(wrong)) << wrong;
    }
}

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
