#include "engine/programs/options/text_wrap.h"

#include <gtest/gtest.h>

namespace swimscope::cli {
namespace {

TEST(TextWrap, BreaksAtSpacesWithAHangingIndent) {
    EXPECT_EQ(options::wrapText("one two three four five\n\n", 13),
              "one two three\n  four five\n\n");
    EXPECT_EQ(options::wrapText("one two three\n", 8), "one two\n  three\n");
    EXPECT_EQ(options::wrapText("  -> one two three\n", 13), "  -> one two\n     three\n");
    EXPECT_EQ(options::wrapText("label  one two\n", 13), "label  one\n       two\n");
    EXPECT_EQ(options::wrapText("one two three\n", 0), "one two three\n");
}

TEST(TextWrap, CountsNeitherColorsNorContinuationBytes) {
    const std::string text = "\x1b[31mcafé\x1b[0m café\n";
    EXPECT_EQ(options::wrapText(text, 9), text);
}

TEST(TextWrap, KeepsWordsAndCommandsWhole) {
    EXPECT_EQ(options::wrapText("a-very-long-node-name is down", 10),
              "a-very-long-node-name\n  is down");
    EXPECT_EQ(options::wrapText("If so, run: serf force-leave a. Then wait.", 18),
              "If so, run:\n  serf force-leave a.\n  Then wait.");
}

TEST(TextWrap, CountsTerminalColumns) {
    EXPECT_EQ(options::displayWidth("\x1b[31m北京\x1b[0m e\u0301"), 6U);
    EXPECT_EQ(options::takeColumns("北京", 3), "北");
    EXPECT_EQ(options::wrapText("北京 上海 广州", 10), "北京 上海\n  广州");
}

}  // namespace
}  // namespace swimscope::cli
