#include "engine/programs/cli/terminal/key_reader.h"

#include <gtest/gtest.h>

#include "engine/common/platform/terminal_control.h"

namespace swimscope::cli {
namespace {

TEST(KeyReader, KeepsEveryPastedPairOfBytes) {
    const platform::Utf8Locale locale;
    KeyReader reader;
    for (int pair = 0; pair <= 0xffff; ++pair) {
        const std::string bytes{static_cast<char>(pair >> 8), static_cast<char>(pair)};
        for (const char byte : "\033[200~" + bytes + "\033[201~\t") {
            reader.feed({&byte, 1});
        }
        std::wstring pasted;
        std::wstring typed;
        while (const auto key = reader.next()) {
            (key->isPasted ? pasted : typed) += key->text;
        }
        ASSERT_EQ(toUtf8Text(pasted), bytes);
        ASSERT_EQ(typed, L"\t");
    }
}

TEST(KeyReader, DeliversEnterAfterAnIncompleteCharacter) {
    const platform::Utf8Locale locale;
    KeyReader reader;
    reader.feed("\xf0\n");
    EXPECT_EQ(toUtf8Text(reader.next().value().text), "\xf0");
    EXPECT_EQ(reader.next().value().text, L"\n");
}

}  // namespace
}  // namespace swimscope::cli
