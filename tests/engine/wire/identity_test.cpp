#include "engine/wire/identity.h"

#include <gtest/gtest.h>

namespace swimscope::wire {
namespace {

TEST(Identity, KeepsAddressesAndVersionsOfAnyLengthAsTheyCame) {
    const base::Bytes meta{0, 255};
    for (std::size_t length = 0; length <= base::IpAddress::kMaxBytes; ++length) {
        const base::Endpoint at{*base::IpAddress::fromBytes(base::Bytes(length, 9)), 7946};
        const base::Bytes versions(length, 2);
        const IdentityRef kept = Identity::of("a", at, meta, versions);
        EXPECT_EQ(kept->name(), "a");
        EXPECT_EQ(kept->address(), at);
        EXPECT_EQ(base::toBytes(kept->meta()), meta);
        EXPECT_EQ(base::toBytes(kept->versionBytes()), versions);
        EXPECT_EQ(kept->versions().pCur, length == 6 ? 2 : 0);
    }
}

TEST(Identity, EndlessVersionsAreCutAndHarmNothingElse) {
    const IdentityRef kept = Identity::of("a", {}, base::asBytes("meta"), base::Bytes(70000, 1));
    EXPECT_EQ(kept->versionBytes().size(), Identity::kMaxVersionBytes);
    EXPECT_EQ(base::asText(kept->meta()), "meta");
}

TEST(Identity, ALinkLocalAddressKeepsItsLink) {
    const base::Endpoint at{base::IpAddress::parse("fe80::1")->on(7), 1};
    EXPECT_EQ(Identity::of({"a", at, base::asBytes("odd")})->address().ip.link(), 7u);
}

TEST(Identity, NormalizesAMappedAddressAndKeepsItsWireBytes) {
    const base::Endpoint mapped = *base::Endpoint::parse("[::ffff:10.0.0.1]:7946");
    const IdentityRef identity = Identity::of({"a", mapped});
    EXPECT_EQ(identity->address(), *base::Endpoint::parse("10.0.0.1:7946"));
    EXPECT_TRUE(base::equal(identity->ipBytes(), mapped.ip.bytes()));
}

}  // namespace
}  // namespace swimscope::wire
