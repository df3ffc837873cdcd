#include "engine/sim/timeline/run_text.h"

#include <gtest/gtest.h>

#include "tests/support/lab_scripts.h"

namespace swimscope::sim {
namespace {

SavedRun killedRun() {
    Execution run(parseLabScript(), {});
    run.advance({atSecond(3.25)}, kNoLimit);
    EXPECT_TRUE(run.applyAction(Fault{Kill{3}}));
    run.advance({atSecond(20)}, kNoLimit);
    return makeSavedRun(run, "a kill", std::string(kSmallLab), {});
}

std::string runErrorOf(std::string_view text) {
    const auto run = readRun(text);
    return run ? std::string() : run.error().text();
}

TEST(RunText, ReplaysToSameHash) {
    const SavedRun saved = killedRun();
    const auto opened = readRun(writeRun(saved));
    ASSERT_TRUE(opened) << opened.error();
    EXPECT_EQ(writeRun(*opened), writeRun(saved));
    const auto script = parseSavedScript(*opened);
    ASSERT_TRUE(script) << script.error();
    Execution again(*script, opened->actions);
    again.advance(RunGoal::fromPosition(opened->end), kNoLimit);
    EXPECT_EQ(again.cluster().traceHash(), opened->hash);
    EXPECT_EQ(again.position(), opened->end);
}

TEST(RunText, WritesReadableText) {
    const std::string text = writeRun(killedRun());
    EXPECT_TRUE(text.starts_with("swimscope run 1\nname a kill\naction ")) << text;
    EXPECT_NE(text.find(" 3.25s kill n-0003\nend "), std::string::npos) << text;
    EXPECT_TRUE(text.ends_with("script\n" + std::string(kSmallLab))) << text;
}

TEST(RunText, PreservesOverrides) {
    SavedRun saved;
    saved.overrides = {12, 99};
    saved.script = kSmallLab;
    const auto opened = readRun(writeRun(saved));
    ASSERT_TRUE(opened) << opened.error();
    const auto script = parseSavedScript(*opened);
    ASSERT_TRUE(script);
    EXPECT_EQ((*script)->cluster.nodes, 12u);
    EXPECT_EQ((*script)->cluster.seed, 99u);
}

TEST(RunText, ErrorsIncludeLineNumber) {
    EXPECT_EQ(runErrorOf("nodes 5\n"),
              "line 1: not a saved run: expected \"swimscope run 1\" as the first line");
    EXPECT_TRUE(
        runErrorOf("swimscope run 1\n\nwalk\n").starts_with("line 3: unknown keyword \"walk\""));
    EXPECT_TRUE(runErrorOf("swimscope run 1\naction 1 2s sing n-0001\n")
                    .starts_with("line 2: unknown action \"sing\""));
    EXPECT_EQ(runErrorOf("swimscope run 1\nhash 12\n"),
              "line 2: invalid trace hash: expected 16 hexadecimal digits");
    EXPECT_TRUE(
        runErrorOf("swimscope run 1\nname x\n").starts_with("line 2: missing \"script\" section"));
    EXPECT_TRUE(runErrorOf("swimscope run 1\nend 1 2s\nscript\n").find("hash") !=
                std::string::npos);
    EXPECT_TRUE(
        runErrorOf("swimscope run 1\nend 0 0s\nhash 0000000000000000\nscript\nnodes 3\nnodes x\n")
            .starts_with("line 6: "));
    EXPECT_TRUE(runErrorOf("swimscope run 1\naction 5 2s heal\naction 4 2s heal\n")
                    .starts_with("line 3: "));
}

TEST(RunText, FormatsHashAsSixteenDigits) {
    EXPECT_EQ(formatHash(0xab), "00000000000000ab");
}

}  // namespace
}  // namespace swimscope::sim
