#include "engine/node/wire/identity.h"

#include <gtest/gtest.h>

namespace swimscope::wire {
namespace {

TEST(Identity, KeepsAddressesAndVersionsOfAnyLength) {
    const base::Bytes meta{0, 255};
    for (std::size_t length = 0; length <= base::IpAddress::kMaxBytes; ++length) {
        const base::Endpoint at{*base::IpAddress::fromBytes(base::Bytes(length, 9)), 7946};
        const base::Bytes versions(length, 2);
        const IdentityRef stored = Identity::create("a", at, meta, versions);
        EXPECT_EQ(stored->name(), "a");
        EXPECT_EQ(stored->address(), at);
        EXPECT_EQ(base::toBytes(stored->meta()), meta);
        EXPECT_EQ(base::toBytes(stored->versionBytes()), versions);
        EXPECT_EQ(stored->versions().pCur, length == 6 ? 2 : 0);
    }
}

TEST(Identity, TruncatesOversizedVersions) {
    const IdentityRef stored =
        Identity::create("a", {}, base::asBytes("meta"), base::Bytes(70000, 1));
    EXPECT_EQ(stored->versionBytes().size(), Identity::kMaxVersionBytes);
    EXPECT_EQ(base::asText(stored->meta()), "meta");
}

TEST(Identity, KeepsScopeIdOfLinkLocalAddress) {
    const base::Endpoint at{base::IpAddress::parse("fe80::1")->withScopeId(7), 1};
    EXPECT_EQ(Identity::create({"a", at, base::asBytes("odd")})->address().ip.scopeId(), 7u);
}

TEST(Identity, NormalizesMappedAddressAndKeepsWireBytes) {
    const base::Endpoint mapped = *base::Endpoint::parse("[::ffff:10.0.0.1]:7946");
    const IdentityRef identity = Identity::create({"a", mapped});
    EXPECT_EQ(identity->address(), *base::Endpoint::parse("10.0.0.1:7946"));
    EXPECT_TRUE(base::equal(identity->ipBytes(), mapped.ip.bytes()));
}

}  // namespace
}  // namespace swimscope::wire
