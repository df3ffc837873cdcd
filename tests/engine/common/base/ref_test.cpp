#include "engine/common/base/ref.h"

#include <memory>

#include <gtest/gtest.h>

namespace swimscope::base {
namespace {

TEST(Ref, WriteDoesNotAffectCopy) {
    auto original = Ref<int>::make(1);
    const Ref<int> copy = original;
    EXPECT_TRUE(copy == original);
    original.edit() = 2;
    EXPECT_EQ(*copy, 1);
    EXPECT_EQ(*original, 2);
    const int* address = &*original;
    EXPECT_EQ(&original.edit(), address) << "an unshared value is not copied";
}

TEST(Ref, DestroysValueWithLastReference) {
    const auto tracker = std::make_shared<int>();
    auto first = Ref<std::shared_ptr<int>>::make(tracker);
    auto second = first;
    first = nullptr;
    EXPECT_EQ(tracker.use_count(), 2);
    second = nullptr;
    EXPECT_EQ(tracker.use_count(), 1);
}

}  // namespace
}  // namespace swimscope::base
