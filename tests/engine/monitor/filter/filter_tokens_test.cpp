#include "engine/monitor/filter/filter_tokens.h"

#include <string>
#include <utility>

#include <gtest/gtest.h>

namespace swimscope::filter {
namespace {

/// Tokenizes `text` and formats each term as field, comparison and value in angle brackets.
std::string formatTokens(const std::string& text) {
    const FilterTokens tokenized = tokenizeFilter(text);
    std::string line = tokenized.error.message.english();
    for (const FilterToken& token : tokenized.tokens) {
        switch (token.kind) {
            case FilterToken::Kind::Open:
                line += "(";
                break;
            case FilterToken::Kind::Close:
                line += ")";
                break;
            case FilterToken::Kind::Or:
                line += "|";
                break;
            case FilterToken::Kind::Not:
                line += "!";
                break;
            case FilterToken::Kind::Term:
                line += "<" + token.field + token.comparison + "'" + token.value + "'>";
                break;
        }
    }
    return line;
}

TEST(FilterTokens, Tokenizes) {
    const std::pair<std::string, std::string> cases[] = {
        {"   ", ""},
        {"state:suspect", "<state:'suspect'>"},
        {"State:Dead", "<state:'Dead'>"},
        {"rtt>=50", "<rtt>='50'>"},
        {"tag.role:db", "<tag.role:'db'>"},
        {"!(a|b) c", "!(<'a'>|<'b'>)<'c'>"},
        {R"("free text" name:"a b|c")", "<'free text'><name:'a b|c'>"},
        {"10.0.0.1:7946", "<'10.0.0.1:7946'>"},
        {"[::1]:7946", "<'[::1]:7946'>"},
        {"web-1", "<'web-1'>"},
        {"address:10.0.0.1:1", "<address:'10.0.0.1:1'>"},
        {"field.Reading.2>-5", "<field.Reading.2>'-5'>"},
        {R"("2":31)", R"(<'"2":31'>)"}};
    for (const auto& [text, tokens] : cases) {
        EXPECT_EQ(formatTokens(text), tokens);
    }
}

TEST(FilterTokens, ReportsIncompleteInput) {
    EXPECT_TRUE(formatTokens("\"open").contains("Missing closing quotation mark"));
    EXPECT_TRUE(formatTokens("name:\"").contains("Missing closing quotation mark"));
    EXPECT_TRUE(tokenizeFilter("name:").error.message.english().contains("name:"));
    EXPECT_TRUE(tokenizeFilter("rtt>= ").error.message.english().contains("rtt>="));
}

TEST(FilterTokens, TermsRoundTrip) {
    for (const std::string value :
         {"web-1", "a b", "a|b", "(x)", "=x", "!x", "10.0.0.1:1", "a:b", "a \"b\"", "\""}) {
        EXPECT_EQ(formatTokens(makeFilterTerm("name", ":", value)), "<name:'" + value + "'>");
    }
    EXPECT_EQ(makeFilterTerm("name", ":", ""), "");
}

TEST(FilterTokens, AppendsTermToFilter) {
    EXPECT_EQ(appendFilterTerm("", "b"), "b");
    EXPECT_EQ(appendFilterTerm(" b ", "b"), "b");
    EXPECT_EQ(appendFilterTerm("a", "b"), "a b");
    EXPECT_EQ(appendFilterTerm("a | c", "b"), "(a | c) b");
    EXPECT_EQ(appendFilterTerm("name:", "b"), "b");
}

}  // namespace
}  // namespace swimscope::filter
