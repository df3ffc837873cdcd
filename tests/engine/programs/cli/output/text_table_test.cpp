#include "engine/programs/cli/output/text_table.h"

#include <gtest/gtest.h>

namespace swimscope::cli {
namespace {

TEST(TextTable, AlignsColumns) {
    EXPECT_EQ(formatTable({{"NODE", "STATE"}, {"a", "alive"}, {"longer", ""}}),
              "NODE    STATE\na       alive\nlonger\n");
    EXPECT_EQ(formatTable({}), "");
}

TEST(TextTable, MultibyteCharacterHasWidthOne) {
    EXPECT_EQ(formatTable({{"\xc3\xa9", "x"}, {"ab", "y"}}), "\xc3\xa9   x\nab  y\n");
}

TEST(TextTable, OverlongCellDoesNotPadOtherRows) {
    const std::string endless(100'000, 'x');
    std::vector<TableRow> rows(1000, {"a", "alive"});
    rows.push_back({endless, "alive"});
    const std::string text = formatTable(rows);
    EXPECT_LT(text.size(), 2 * endless.size());
    EXPECT_NE(text.find(endless + "  alive\n"), std::string::npos);
}

const std::vector<TableRow> kAgents{
    {"NODE", "STATE", "TYPE", "DC", "TAGS"},
    {"consul-1", {"dead", Color::Red}, "server", "", std::string(30, 't')}};
const std::vector<std::string> kOptional{"TAGS", "DC", "TYPE"};

TEST(TextTable, OmitsEmptyOptionalColumns) {
    EXPECT_TRUE(formatTable(kAgents, {}, kOptional).starts_with("NODE      STATE  TYPE    TAGS\n"));
}

TEST(TextTable, TruncatesAndOmitsColumnsToFit) {
    EXPECT_EQ(formatTable(kAgents, {41}, kOptional),
              "NODE      STATE  TYPE    TAGS\nconsul-1  dead   server  ttttttttttttttt…\n");
    EXPECT_EQ(formatTable(kAgents, {40}, kOptional),
              "NODE      STATE  TYPE\nconsul-1  dead   server\n");
    EXPECT_EQ(formatTable(kAgents, {13}, kOptional), "NODE    STATE\nconsu…  dead\n");
}

TEST(TextTable, ColorDoesNotAffectAlignment) {
    EXPECT_EQ(
        formatTable({{"STATE", "N"}, {TableCell("dead", Color::Red), "1"}}, {0, /*color=*/true}),
        "\x1b[1mSTATE\x1b[0m  \x1b[1mN\x1b[0m\n\x1b[31mdead\x1b[0m   1\n");
}

}  // namespace
}  // namespace swimscope::cli
