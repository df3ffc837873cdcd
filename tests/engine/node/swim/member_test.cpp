#include "engine/node/swim/member.h"

#include <string>

#include <gtest/gtest.h>

namespace swimscope::swim {
namespace {

TEST(Member, VersionsUseMemberlistByteOrder) {
    const std::array<std::uint8_t, 6> expected{1, 5, 2, 0, 255, 4};
    EXPECT_EQ((Versions{1, 5, 2, 0, 255, 4}).bytes(), expected);
}

TEST(Member, IdentityCopiesItsFields) {
    std::string name("a\0b", 3);
    base::Bytes meta{0, 255, 7};
    const base::Endpoint address{base::IpAddress::v4(10, 0, 0, 1), 7946};
    const Versions versions{1, 5, 2, 0, 255, 4};
    const IdentityRef identity = Identity::create({name, address, meta, versions});
    EXPECT_TRUE(identity->matches({name, address, meta, versions}));
    EXPECT_FALSE(identity->matches({name, address, {}, versions}));
    name[0] = 'x';
    meta.clear();
    EXPECT_EQ(identity->name(), std::string_view("a\0b", 3));
    EXPECT_EQ(base::toHex(identity->meta()), "00ff07");
    EXPECT_EQ(identity->address(), address);
    EXPECT_EQ(identity->versions(), versions);
    EXPECT_TRUE(Identity::create({})->matches({}));
}

TEST(Member, IdentityIsReferenceCounted) {
    IdentityRef one = Identity::create({"a"});
    const IdentityRef other = one;
    EXPECT_EQ(one, other);
    EXPECT_NE(one, Identity::create({"a"}));
    one = Identity::create({"b"});
    EXPECT_EQ(other->name(), "a");
    const IdentityRef moved = std::move(one);
    EXPECT_EQ(moved->name(), "b");
    EXPECT_FALSE(IdentityRef());
}

}  // namespace
}  // namespace swimscope::swim
