#include "engine/common/platform/resource_usage.h"

#include <gtest/gtest.h>

namespace swimscope::platform {
namespace {

TEST(ResourceUsage, ReturnsPlausibleValues) {
    const double before = cpuSeconds();
    EXPECT_GE(cpuSeconds(), before);
    EXPECT_GT(peakMemoryBytes(), 1u << 20);
    EXPECT_LT(peakMemoryBytes(), 1ull << 40);
}

}  // namespace
}  // namespace swimscope::platform
