#include "engine/programs/cli/terminal/console_tokenizer.h"

#include <gtest/gtest.h>

namespace swimscope::cli {
namespace {

ConsoleArguments makeArguments(std::string_view line) {
    auto tokens = tokenize(line);
    EXPECT_TRUE(tokens);
    return ConsoleArguments(line, *std::move(tokens));
}

TEST(ConsoleTokenizer, SplitsAtWhitespaceAndGroupsQuotes) {
    const auto tokens = tokenize("  a \"b  c\"d\t\"\" ");
    ASSERT_TRUE(tokens);
    ASSERT_EQ(tokens->size(), 3u);
    EXPECT_EQ((*tokens)[1].text, "b  cd");
    EXPECT_EQ((*tokens)[1].begin, 4u);
    EXPECT_EQ((*tokens)[2].text, "");
    EXPECT_FALSE(tokenize("a \"b"));
}

TEST(ConsoleTokenizer, ScansUnclosedQuote) {
    const auto [tokens, closed] = scanTokens("ping \"web 1");
    EXPECT_FALSE(closed);
    ASSERT_EQ(tokens.size(), 2u);
    EXPECT_EQ(tokens[1].text, "web 1");
    EXPECT_EQ(tokens[1].begin, 5u);
    EXPECT_EQ(tokens[1].end, 11u);
    EXPECT_TRUE(scanTokens("ping \"web 1\" ").second);
}

TEST(ConsoleTokenizer, QuotedTokensRoundTrip) {
    for (const std::string word : {"", "a b", "say \"hi\"", "back\\", "a\\\"b", "tab\t"}) {
        const auto tokens = tokenize(quoteToken(word));
        ASSERT_TRUE(tokens && tokens->size() == 1) << word;
        EXPECT_EQ(tokens->front().text, word);
    }
    EXPECT_TRUE(needsQuotes("") && needsQuotes("a b") && needsQuotes("\""));
    EXPECT_FALSE(needsQuotes("web-1") || needsQuotes("back\\slash"));
}

TEST(ConsoleTokenizer, ArgumentsAreConsumedInOrder) {
    ConsoleArguments arguments = makeArguments("cmd --flag x y  z ");
    EXPECT_EQ(arguments.remaining(), 4u);
    EXPECT_FALSE(arguments.takeIf("x"));
    EXPECT_TRUE(arguments.takeIf("--flag"));
    EXPECT_EQ(arguments.takeNext(), "x");
    EXPECT_EQ(arguments.takeRestOfLine(), "y  z");
    EXPECT_TRUE(arguments.empty());
    EXPECT_FALSE(arguments.takeIf("x"));
    EXPECT_EQ(makeArguments("cmd a b").takeAll(), (std::vector<std::string>{"a", "b"}));
}

}  // namespace
}  // namespace swimscope::cli
