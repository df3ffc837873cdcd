#include "engine/common/base/check.h"

#include <gtest/gtest.h>

namespace swimscope::base {
namespace {

TEST(Check, PassesWhenTrue) {
    check(true);
}

TEST(CheckDeathTest, AbortsWithLocationWhenFalse) {
    GTEST_FLAG_SET(death_test_style, "threadsafe");
    EXPECT_DEATH(check(false), "assertion failed at .*check_test.cpp:1[0-9]");
}

}  // namespace
}  // namespace swimscope::base
