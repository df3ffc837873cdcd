#include "engine/watch/identity_cache.h"

#include <string>

#include <gtest/gtest.h>

namespace swimscope::watch {
namespace {

const base::Bytes kHome = {10, 0, 0, 1};

wire::PushNodeState node(std::string_view name, std::string_view meta = {}) {
    return {name, kHome, 7946, base::asBytes(meta), 1, 0, {}};
}

TEST(IdentityCache, EqualRecordsAreOne) {
    IdentityCache identities;
    const wire::IdentityRef first = identities.identityOf(node("a", "x"), 7946);
    EXPECT_EQ(identities.identityOf(node("a", "x"), 7946), first);
    EXPECT_NE(identities.identityOf(node("a", "y"), 7946), first);
    EXPECT_NE(identities.identityOf(node("b", "x"), 7946), first);
    EXPECT_EQ(first->name(), "a");
    EXPECT_EQ(first->address().toString(), "10.0.0.1:7946");
    EXPECT_EQ(base::asText(first->meta()), "x");
}

TEST(IdentityCache, WhatIsInUseOutlastsAFloodOfInventedMembers) {
    IdentityCache identities;
    const wire::IdentityRef used = identities.identityOf(node("a"), 7946);
    for (int i = 0; i < 200000; ++i) {
        identities.identityOf(node("invented-" + std::to_string(i)), 7946);
    }
    EXPECT_EQ(identities.identityOf(node("a"), 7946), used);
}

TEST(IdentityCache, ARecordWithoutAPortGetsTheDefaultOne) {
    IdentityCache identities;
    wire::PushNodeState bare = node("a");
    bare.port = 0;
    EXPECT_EQ(identities.identityOf(bare, 8301)->address().port, 8301);
}

TEST(IdentityCache, AnAddressOfAnImpossibleLengthIsNone) {
    IdentityCache identities;
    const base::Bytes endless(300, 1);
    wire::PushNodeState odd = node("a");
    odd.addr = endless;
    EXPECT_TRUE(identities.identityOf(odd, 7946)->address().ip.empty());
}

TEST(IdentityCache, MoreRecordsThanItHoldsAreStillRight) {
    IdentityCache identities;
    std::vector<wire::IdentityRef> kept;
    for (int i = 0; i < 200000; ++i) {
        const std::string name = "node-" + std::to_string(i);
        kept.push_back(identities.identityOf(node(name), 7946));
    }
    for (int i = 0; i < 200000; ++i) {
        ASSERT_EQ(kept[static_cast<std::size_t>(i)]->name(), "node-" + std::to_string(i));
    }
}

}  // namespace
}  // namespace swimscope::watch
