#include "engine/simulator/sim/script/script_line.h"

#include <gtest/gtest.h>

namespace swimscope::sim {
namespace {

using namespace std::chrono_literals;

class ScriptLine : public testing::Test {
protected:
    ScriptLine() : m_names(20) { m_names.add("newcomer", 21); }
    TokenReader makeReader(std::string_view line) const { return TokenReader(line, m_names); }

    HostNames m_names;
};

TEST_F(ScriptLine, ParsesHostsRangesAndAll) {
    EXPECT_EQ(makeReader("n-0007").readHost(), 7u);
    EXPECT_EQ(makeReader("newcomer").readHost(), 21u);
    EXPECT_EQ(makeReader("n-0001 n-0003..n-0005 x").readHosts(), (std::vector<HostId>{1, 3, 4, 5}));
    EXPECT_EQ(makeReader("all").readHosts().size(), 20u);
}

TEST_F(ScriptLine, RejectsUnknownHosts) {
    for (const char* wrong : {"n-0021", "n-00001", "n-7", "n-0000", "bob", "n-0005..n-0003"}) {
        TokenReader line = makeReader(wrong);
        line.readHosts();
        ASSERT_TRUE(line.error()) << wrong;
        EXPECT_NE(line.error()->english().find("unknown node"), std::string::npos);
    }
}

TEST_F(ScriptLine, ParsesAllLatencyForms) {
    EXPECT_EQ(makeReader("5ms").readLatency(), Latency::constant(5ms));
    EXPECT_EQ(makeReader("1ms..5ms").readLatency(), Latency::uniform(1ms, 5ms));
    EXPECT_EQ(makeReader("5ms~40%").readLatency(), Latency::lognormal(5ms, 40));
    TokenReader wrong = makeReader("fast");
    wrong.readLatency();
    EXPECT_TRUE(wrong.error());
}

TEST_F(ScriptLine, ReturnsRestOfLineVerbatim) {
    TokenReader line = makeReader("say  two  words \r");
    EXPECT_TRUE(line.tryConsume("say"));
    EXPECT_EQ(line.readRest(), "two  words");
    line.expectEnd();
    EXPECT_FALSE(line.error());
}

TEST_F(ScriptLine, KeepsFirstError) {
    TokenReader line = makeReader("soon 7x");
    line.readDuration();
    line.readNumber(base::verbatim("a number"));
    line.expectEnd();
    EXPECT_EQ(line.error()->english(),
              "invalid duration \"soon\": expected a value such as 500ms, 90s or 5m");
}

TEST_F(ScriptLine, RejectsTrailingTokens) {
    TokenReader line = makeReader("a b");
    line.readToken(base::verbatim("x"));
    line.expectEnd();
    EXPECT_EQ(line.error()->english(), "unexpected argument \"b\"");
}

TEST_F(ScriptLine, ParsesStatesAndKeys) {
    EXPECT_EQ(makeReader("suspect").readState(), swim::State::Suspect);
    EXPECT_EQ(makeReader("unlisted").readState(), std::nullopt);
    EXPECT_EQ(makeReader("00112233445566778899aabbccddeeff").readHex().size(), 16u);
    TokenReader shortKey = makeReader("0011");
    shortKey.readHex();
    EXPECT_TRUE(shortKey.error());
}

}  // namespace
}  // namespace swimscope::sim
