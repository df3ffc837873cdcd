#include "engine/simulator/sim/script/script_player.h"

#include <gtest/gtest.h>

namespace swimscope::sim {
namespace {

/// Runs a script to its end and returns its failures.
std::vector<std::string> runScript(std::string_view text) {
    auto script = readScript(text);
    EXPECT_TRUE(script) << (script ? std::string() : script.error().english());
    Cluster cluster(script->cluster);
    ScriptPlayer player(cluster, *script);
    cluster.runFor(script->duration);
    player.finish();
    return base::english(player.failures());
}

TEST(ScriptPlayer, TrueAssertionsPass) {
    EXPECT_EQ(runScript(R"(nodes 6
timing local
start converged
run 40s
at 5s kill n-0003
expect at 4s n-0003 alive
expect at 20s n-0003 dead for all
expect at 20s n-0003 was suspect
expect at 20s n-0004 never dead
expect converged
)"),
              std::vector<std::string>{});
}

TEST(ScriptPlayer, ReportsFailuresWithLineNumbers) {
    const auto failures = runScript(R"(nodes 3
timing local
start converged
run 5s
expect at 2s n-0003 dead for n-0001
at 3s resume n-0002
at 3s kill n-0002
at 4s kill n-0002
)");
    ASSERT_EQ(failures.size(), 2u);
    EXPECT_EQ(failures[0], "line 5: n-0001 reports n-0003 as alive (expected: dead)");
    EXPECT_EQ(failures[1], "line 8: n-0002 is not running");
}

TEST(ScriptPlayer, ReportsAssertionAboutNodeThatIsAddedLater) {
    EXPECT_EQ(runScript("nodes 2\nrun 5s\nat 3s add late\nexpect at 1s late alive\n"
                        "expect at 1s n-0001 alive for late\n"),
              (std::vector<std::string>{"line 4: node 3 does not exist",
                                        "line 5: node 3 does not exist"}));
}

TEST(ScriptPlayer, SameScriptGivesSameHash) {
    const auto hash = [] {
        auto script = readScript("nodes 6\ntiming local\nat 3s partition n-0001 | n-0002\n");
        Cluster cluster(script->cluster);
        ScriptPlayer player(cluster, *script);
        cluster.runFor(script->duration);
        return cluster.traceHash();
    };
    EXPECT_EQ(hash(), hash());
}

}  // namespace
}  // namespace swimscope::sim
