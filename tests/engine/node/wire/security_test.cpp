#include "engine/node/wire/security.h"

#include <gtest/gtest.h>

#include "engine/node/wire/limits.h"
#include "tests/support/securities.h"

namespace swimscope::wire {
namespace {

TEST(Security, ReservesNothingWithoutKeysOrLabel) {
    const Security security;
    EXPECT_FALSE(security.encryptionEnabled());
    EXPECT_EQ(security.encryptionOverhead(), 0u);
    EXPECT_EQ(security.labelOverhead(), 0u);
}

TEST(Security, ProtocolVersionSelectsBlockVersion) {
    const Security one = test::makeSecurity({test::testKey('A')}, "", 1);
    const Security two = test::makeSecurity({test::testKey('A')}, "lab", 2);
    EXPECT_EQ(one.encryptionVersion(), 0);
    EXPECT_EQ(one.encryptionOverhead(), kEncryptReserveV0);
    EXPECT_EQ(two.encryptionVersion(), 1);
    EXPECT_EQ(two.encryptionOverhead(), kEncryptReserveV1);
    EXPECT_EQ(two.labelOverhead(), 5u);
}

}  // namespace
}  // namespace swimscope::wire
