#include "engine/node/app_protocols/envelope/seen_ids.h"

#include <gtest/gtest.h>

namespace swimscope::app_protocols {
namespace {

TEST(SeenIds, DetectsDuplicates) {
    SeenIds seen;
    EXPECT_TRUE(seen.insert({1}));
    EXPECT_FALSE(seen.insert({1}));
    EXPECT_TRUE(seen.insert({2}));
}

TEST(SeenIds, EvictsOldestFirst) {
    SeenIds seen(/*capacity=*/2);
    seen.insert({1});
    seen.insert({2});
    seen.insert({3});
    EXPECT_EQ(seen.size(), 2u);
    EXPECT_FALSE(seen.insert({3}));
    EXPECT_FALSE(seen.insert({2}));
    EXPECT_TRUE(seen.insert({1}));
}

}  // namespace
}  // namespace swimscope::app_protocols
