#include "engine/diagnosis/cause_code.h"

#include <gtest/gtest.h>

namespace swimscope::diagnosis {
namespace {

TEST(CauseCode, NamesRoundTrip) {
    for (std::size_t i = 0; i < kCauseCodeCount; ++i) {
        const auto code = static_cast<CauseCode>(i);
        EXPECT_FALSE(std::string_view(causeName(code)).empty());
        EXPECT_EQ(parseCauseCode(causeName(code)), code);
    }
}

TEST(CauseCode, RejectsUnknownName) {
    EXPECT_EQ(parseCauseCode("weather"), std::nullopt);
}

}  // namespace
}  // namespace swimscope::diagnosis
