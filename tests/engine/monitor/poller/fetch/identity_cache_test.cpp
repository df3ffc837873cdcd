#include "engine/monitor/poller/fetch/identity_cache.h"

#include <string>

#include <gtest/gtest.h>

namespace swimscope::poller {
namespace {

const base::Bytes kNodeAddress = {10, 0, 0, 1};

wire::PushNodeState node(std::string_view name, std::string_view meta = {}) {
    return {name, kNodeAddress, 7946, base::asBytes(meta), 1, 0, {}};
}

TEST(IdentityCache, SharesEqualIdentities) {
    IdentityCache identities;
    const wire::IdentityRef first = identities.intern(node("a", "x"), 7946);
    EXPECT_EQ(identities.intern(node("a", "x"), 7946), first);
    EXPECT_NE(identities.intern(node("a", "y"), 7946), first);
    EXPECT_NE(identities.intern(node("b", "x"), 7946), first);
    EXPECT_EQ(first->name(), "a");
    EXPECT_EQ(first->address().toString(), "10.0.0.1:7946");
    EXPECT_EQ(base::asText(first->meta()), "x");
}

TEST(IdentityCache, ReferencedIdentitySurvivesFlood) {
    IdentityCache identities;
    const wire::IdentityRef used = identities.intern(node("a"), 7946);
    for (int i = 0; i < 200000; ++i) {
        identities.intern(node("invented-" + std::to_string(i)), 7946);
    }
    EXPECT_EQ(identities.intern(node("a"), 7946), used);
}

TEST(IdentityCache, MissingPortUsesDefault) {
    IdentityCache identities;
    wire::PushNodeState bare = node("a");
    bare.port = 0;
    EXPECT_EQ(identities.intern(bare, 8301)->address().port, 8301);
}

TEST(IdentityCache, InvalidAddressLengthYieldsEmptyAddress) {
    IdentityCache identities;
    const base::Bytes oversized(300, 1);
    wire::PushNodeState invalid = node("a");
    invalid.addr = oversized;
    EXPECT_TRUE(identities.intern(invalid, 7946)->address().ip.empty());
}

TEST(IdentityCache, StaysCorrectBeyondCapacity) {
    IdentityCache identities;
    std::vector<wire::IdentityRef> retained;
    for (int i = 0; i < 200000; ++i) {
        const std::string name = "node-" + std::to_string(i);
        retained.push_back(identities.intern(node(name), 7946));
    }
    for (int i = 0; i < 200000; ++i) {
        ASSERT_EQ(retained[static_cast<std::size_t>(i)]->name(), "node-" + std::to_string(i));
    }
}

}  // namespace
}  // namespace swimscope::poller
