#include "engine/simulator/sim/script/script.h"

#include <gtest/gtest.h>

namespace swimscope::sim {
namespace {

using namespace std::chrono_literals;

Script mustRead(std::string_view text, const ScriptOverrides& overrides = {}) {
    auto script = readScript(text, overrides);
    EXPECT_TRUE(script) << (script ? std::string() : script.error().english());
    return script ? std::move(*script) : Script{};
}

std::string errorOf(std::string_view text) {
    const auto script = readScript(text);
    return script ? std::string("none") : script.error().english();
}

TEST(Script, ParsesHeader) {
    const Script script = mustRead(R"(# A lesson.
protocol memberlist
nodes 8
seed 7
timing local
start converged
run 90s
option gossipNodes 4
option probeInterval 500ms for n-0002 n-0003
link latency 1ms..5ms
link loss 5%
link reorder 1% by 30ms
gossip-key 00112233445566778899aabbccddeeff
label blue
)");
    EXPECT_EQ(script.cluster.protocol, Protocol::Memberlist);
    EXPECT_EQ(script.cluster.nodes, 8u);
    EXPECT_EQ(script.cluster.seed, 7u);
    EXPECT_TRUE(script.cluster.converged);
    EXPECT_EQ(script.duration, 90s);
    EXPECT_EQ(script.cluster.node.gossipNodes, 4u);
    EXPECT_EQ(script.cluster.node.probeTimeout, 200ms);
    EXPECT_EQ(script.cluster.nodeOverrides.at(3).probeInterval, 500ms);
    EXPECT_EQ(script.cluster.nodeOverrides.at(3).gossipNodes, 4u);
    EXPECT_EQ(script.cluster.link.latency, Latency::uniform(1ms, 5ms));
    EXPECT_DOUBLE_EQ(script.cluster.link.loss, 0.05);
    EXPECT_EQ(script.cluster.link.reorderBy, 30ms);
    EXPECT_EQ(script.cluster.security.keys.size(), 1u);
    EXPECT_EQ(script.cluster.security.label, "blue");
}

TEST(Script, SortsEntriesByTime) {
    const Script script = mustRead(R"(nodes 4
at 20s kill n-0003
at 5s pause n-0002
expect at 30s n-0003 dead for all
at 5s pause n-0001
expect converged
)");
    ASSERT_EQ(script.entries.size(), 4u);
    EXPECT_TRUE(std::holds_alternative<Fault>(script.entries[0].content));
    EXPECT_EQ(script.entries[0].line, 3u);
    EXPECT_EQ(script.entries[1].at, base::Instant(5s));
    EXPECT_EQ(script.entries[2].at, base::Instant(20s));
    EXPECT_TRUE(std::holds_alternative<ScriptAssertion>(script.entries[3].content));
    EXPECT_EQ(script.finalAssertions.size(), 1u);
}

TEST(Script, ResolvesNamesOfAddedHosts) {
    const Script script = mustRead(R"(nodes 3
at 20s add later
at 10s add
at 25s kill later
at 26s kill n-0004
)");
    EXPECT_EQ(std::get<Kill>(std::get<Fault>(script.entries[2].content)).host, 5u);
    EXPECT_EQ(std::get<Kill>(std::get<Fault>(script.entries[3].content)).host, 4u);
}

TEST(Script, ParsesAllAssertionForms) {
    const Script script = mustRead(R"(nodes 5
expect converged
expect diverged
expect n-0003 dead
expect n-0003 unlisted for n-0001 n-0002
expect n-0003 was suspect
expect n-0003 never dead for n-0001
expect n-0003 meta role=db
expect false-deaths at-most 0
expect received all good morning
)");
    ASSERT_EQ(script.finalAssertions.size(), 9u);
    const auto assertion = [&](std::size_t i) {
        return std::get<ScriptAssertion>(script.finalAssertions[i].content);
    };
    EXPECT_FALSE(std::get<ConvergedAssertion>(assertion(1)).expected);
    EXPECT_EQ(std::get<StateAssertion>(assertion(3)).state, std::nullopt);
    EXPECT_EQ(std::get<StateAssertion>(assertion(3)).observers.size(), 2u);
    EXPECT_FALSE(std::get<PastStateAssertion>(assertion(5)).expected);
    EXPECT_EQ(std::get<ReceivedAssertion>(assertion(8)).text, "good morning");
}

TEST(Script, OverridesNodesAndSeed) {
    const Script script = mustRead("nodes 5\nseed 1\nat 1s kill n-0009\n", {9, 42});
    EXPECT_EQ(script.cluster.nodes, 9u);
    EXPECT_EQ(script.cluster.seed, 42u);
}

TEST(Script, ErrorsIncludeLineNumber) {
    EXPECT_EQ(errorOf("nodes 5\n\n# fine\nat 1s kill n-0009\n"), "line 4: unknown node \"n-0009\"");
    EXPECT_EQ(errorOf("nodes none"), "line 1: invalid value \"none\": expected a node count");
    EXPECT_EQ(errorOf("nodes 0"), "line 1: the node count must be between 1 and 200000");
    EXPECT_EQ(errorOf("dance"), "line 1: unknown keyword \"dance\"");
    EXPECT_EQ(errorOf("at noon heal"),
              "line 1: invalid duration \"noon\": expected a value such as 500ms, 90s or 5m");
    EXPECT_EQ(errorOf("at 1s"), "line 1: unexpected end of line: expected an action");
    EXPECT_EQ(errorOf("start warm"), "line 1: expected \"cold\" or \"converged\" after \"start\"");
    EXPECT_EQ(errorOf("protocol raft"),
              "line 1: invalid protocol: expected swim, memberlist or lifeguard");
    EXPECT_EQ(errorOf("option size 3"), "line 1: unknown option \"size\"");
    EXPECT_EQ(errorOf("\noption suspicionMult 0"),
              "line 2: the suspicion multipliers must be 1 to 100");
    EXPECT_EQ(
        errorOf("link colour red"),
        "line 1: expected \"latency\", \"loss\", \"duplicate\" or \"reorder\" after \"link\"");
    EXPECT_EQ(errorOf("expect n-0001 happy"),
              "line 1: invalid state \"happy\": expected alive, suspect, dead, left or unlisted");
    EXPECT_EQ(errorOf("expect n-0001 was unlisted"),
              "line 1: \"unlisted\" cannot be used with \"was\" or \"never\"");
}

TEST(Script, SurvivesRandomInput) {
    base::Random random(11);
    const std::string alphabet = "at expect n-0001..| kill\n\t[]%~5s#\xff";
    for (int round = 0; round < 3000; ++round) {
        std::string text;
        for (std::uint64_t i = random.nextBelow(80); i > 0; --i) {
            text += alphabet[random.nextBelow(alphabet.size())];
        }
        const auto script = readScript(text);
        if (!script) {
            EXPECT_EQ(script.error().english().rfind("line ", 0), 0u) << script.error();
        }
    }
}

}  // namespace
}  // namespace swimscope::sim
