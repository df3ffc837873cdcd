#include "engine/base/reuse.h"

#include <gtest/gtest.h>

namespace swimscope::base {
namespace {

TEST(Reuse, ReleasesOversizedStorage) {
    std::vector<int> elements(kMaxRetainedCapacity / 2);
    const int* storage = elements.data();
    clearForReuse(elements);
    EXPECT_TRUE(elements.empty());
    EXPECT_EQ(elements.data(), storage);
    elements.resize(100 * kMaxRetainedCapacity);
    clearForReuse(elements);
    EXPECT_TRUE(elements.empty());
    EXPECT_LE(elements.capacity(), kMaxRetainedCapacity);
}

}  // namespace
}  // namespace swimscope::base
