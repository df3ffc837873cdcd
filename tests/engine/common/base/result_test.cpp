#include "engine/common/base/result.h"

#include <type_traits>

#include <gtest/gtest.h>

namespace swimscope::base {
namespace {

TEST(Result, ForwardedFailureKeepsItsCode) {
    const Result<int> parsed = Error{verbatim("too large"), ErrorCode::TooLarge};
    const Status forwarded = parsed.failure();
    EXPECT_EQ(forwarded.failure().code, ErrorCode::TooLarge);
    EXPECT_EQ(forwarded.error().text(), "too large");

    static_assert(!std::is_constructible_v<Error, decltype(parsed.error())>);
    static_assert(!std::is_constructible_v<Error, decltype(forwarded.error())>);
    static_assert(std::is_constructible_v<Error, decltype(parsed.error()), ErrorCode>);
}

}  // namespace
}  // namespace swimscope::base
