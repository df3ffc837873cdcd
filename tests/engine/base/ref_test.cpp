#include "engine/base/ref.h"

#include <memory>

#include <gtest/gtest.h>

namespace swimscope::base {
namespace {

TEST(Ref, AWriteDoesNotReachACopy) {
    auto one = Ref<int>::make(1);
    const Ref<int> copy = one;
    EXPECT_TRUE(copy == one);
    one.edit() = 2;
    EXPECT_EQ(*copy, 1);
    EXPECT_EQ(*one, 2);
    const int* place = &*one;
    EXPECT_EQ(&one.edit(), place) << "what nobody else holds is not copied";
}

TEST(Ref, TheValueEndsWithItsLastHolder) {
    const auto witness = std::make_shared<int>();
    auto first = Ref<std::shared_ptr<int>>::make(witness);
    auto second = first;
    first = nullptr;
    EXPECT_EQ(witness.use_count(), 2);
    second = nullptr;
    EXPECT_EQ(witness.use_count(), 1);
}

}  // namespace
}  // namespace swimscope::base
