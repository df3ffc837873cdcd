#include "engine/sim/frame/lab_keys.h"

#include <gtest/gtest.h>

namespace swimscope::sim {
namespace {

const base::Bytes kOld(16, 0xee);
const base::Bytes kNew(32, 0x11);
const base::Bytes kOther(24, 0x55);

wire::Keyring makeKeyring(std::vector<base::Bytes> keys) {
    auto ring = wire::Keyring::create(keys, keys.front());
    EXPECT_TRUE(ring);
    return *std::move(ring);
}

TEST(KeyNumbers, NumbersAreStable) {
    KeyNumbers numbers;
    EXPECT_EQ(numbers.assignNumbers(makeKeyring({kOld})), (LabKeys{1, {1}}));
    EXPECT_EQ(numbers.assignNumbers(makeKeyring({kOld, kNew})), (LabKeys{1, {1, 2}}));
    EXPECT_EQ(numbers.assignNumbers(makeKeyring({kNew, kOld})), (LabKeys{2, {1, 2}}))
        << "the first key is the primary key";
    EXPECT_EQ(numbers.assignNumbers(makeKeyring({kNew})), (LabKeys{2, {2}}));
    EXPECT_EQ(numbers.assignNumbers(makeKeyring({kOther})), (LabKeys{3, {3}}));
    EXPECT_EQ(numbers.assignNumbers(makeKeyring({kOld})), (LabKeys{1, {1}}));
}

TEST(KeyNumbers, EmptyWithoutEncryption) {
    EXPECT_EQ(KeyNumbers().assignNumbers(wire::Keyring()), LabKeys{});
}

TEST(KeyNumbers, MergePreservesOrder) {
    KeyNumbers other;
    other.assignNumbers(makeKeyring({kOld, kNew}));
    KeyNumbers numbers;
    numbers.assignNumbers(makeKeyring({kOther}));
    numbers.merge(other);
    EXPECT_EQ(numbers.assignNumbers(makeKeyring({kNew, kOld, kOther})), (LabKeys{3, {1, 2, 3}}));
}

}  // namespace
}  // namespace swimscope::sim
