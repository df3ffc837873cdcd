#include "engine/cli/output/text_table.h"

#include <gtest/gtest.h>

namespace swimscope::cli {
namespace {

TEST(TextTable, AlignsColumns) {
    EXPECT_EQ(alignColumns({{"NODE", "STATE"}, {"a", "alive"}, {"longer", ""}}),
              "NODE    STATE\na       alive\nlonger\n");
    EXPECT_EQ(alignColumns({}), "");
}

TEST(TextTable, MultibyteCharacterHasWidthOne) {
    EXPECT_EQ(alignColumns({{"\xc3\xa9", "x"}, {"ab", "y"}}), "\xc3\xa9   x\nab  y\n");
}

TEST(TextTable, OverlongCellDoesNotPadOtherRows) {
    const std::string endless(100'000, 'x');
    std::vector<std::vector<std::string>> rows(1000, {"a", "alive"});
    rows.push_back({endless, "alive"});
    const std::string text = alignColumns(rows);
    EXPECT_LT(text.size(), 2 * endless.size());
    EXPECT_NE(text.find(endless + "  alive\n"), std::string::npos);
}

}  // namespace
}  // namespace swimscope::cli
