#include "engine/common/base/result.h"

#include <type_traits>

#include <gtest/gtest.h>

namespace swimscope::base {
namespace {

TEST(Result, ForwardedFailureKeepsItsCode) {
    const Result<int> parsed = Error{verbatim("too large"), ErrorCode::TooLarge};
    const Status forwarded = parsed.error();
    EXPECT_EQ(forwarded.error().code, ErrorCode::TooLarge);
    EXPECT_EQ(forwarded.error().english(), "too large");

    static_assert(!std::is_constructible_v<Error, decltype(parsed.error().text)>);
    static_assert(std::is_constructible_v<Error, decltype(parsed.error().text), ErrorCode>);
}

TEST(Result, AnErrorNeverBecomesTheValue) {
    const Error error{verbatim("failed")};
    EXPECT_FALSE(Result<std::string>(error));
    EXPECT_FALSE(Result<LocalizedText>(error));
    EXPECT_FALSE(Result<bool>(error));
    EXPECT_TRUE(Result<bool>(false));
}

TEST(Result, ReadingTheValueOfAFailureAborts) {
    const Result<int> failed = Error{verbatim("failed")};
    EXPECT_DEATH(static_cast<void>(*failed), "");
}

}  // namespace
}  // namespace swimscope::base
