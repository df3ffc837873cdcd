#include "engine/programs/cli/output/text_wrap.h"

#include <gtest/gtest.h>

namespace swimscope::cli {
namespace {

TEST(TextWrap, BreaksAtSpacesWithAHangingIndent) {
    EXPECT_EQ(wrapText("one two three four five\n\n", 13), "one two three\n  four five\n\n");
    EXPECT_EQ(wrapText("one two three\n", 8), "one two\n  three\n");
    EXPECT_EQ(wrapText("  -> one two three\n", 13), "  -> one two\n     three\n");
    EXPECT_EQ(wrapText("label  one two\n", 13), "label  one\n       two\n");
    EXPECT_EQ(wrapText("one two three\n", 0), "one two three\n");
}

TEST(TextWrap, CountsNeitherColorsNorContinuationBytes) {
    const std::string text = "\x1b[31mcafé\x1b[0m café\n";
    EXPECT_EQ(wrapText(text, 9), text);
}

TEST(TextWrap, KeepsWordsAndCommandsWhole) {
    EXPECT_EQ(wrapText("a-very-long-node-name is down", 10), "a-very-long-node-name\n  is down");
    EXPECT_EQ(wrapText("If so, run: serf force-leave a. Then wait.", 18),
              "If so, run:\n  serf force-leave a.\n  Then wait.");
}

}  // namespace
}  // namespace swimscope::cli
