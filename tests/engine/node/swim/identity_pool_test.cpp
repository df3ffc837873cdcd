#include "engine/node/swim/membership/identity_pool.h"

#include <string>
#include <vector>

#include <gtest/gtest.h>

namespace swimscope::swim {
namespace {

IdentityView viewNamed(std::string_view name, base::BytesView meta = {}) {
    return {name, {base::IpAddress::v4(10, 0, 0, 1), 7946}, meta, {1, 5, 2, 0, 255, 0}};
}

std::uint32_t internAndRetain(IdentityPool& pool, const IdentityView& view) {
    const std::uint32_t id = pool.intern(view);
    pool.retain(id);
    return id;
}

TEST(IdentityPool, InternsEqualIdentitiesOnce) {
    IdentityPool pool;
    const std::uint32_t first = internAndRetain(pool, viewNamed("a"));
    EXPECT_EQ(pool.intern(viewNamed("a")), first);
    EXPECT_EQ(pool.identity(first)->name(), "a");
    EXPECT_EQ(pool.findName("a"), pool.nameId(first));
    EXPECT_EQ(pool.findName("b"), IdentityPool::kNone);
}

TEST(IdentityPool, DistinguishesNamesOfAnyLength) {
    IdentityPool pool(IdentityPool::Retention::Always);
    EXPECT_EQ(pool.findName(""), IdentityPool::kNone);
    EXPECT_EQ(pool.findNameByHash(IdentityPool::hashName("a")), IdentityPool::kNone);
    std::vector<std::string> names;
    for (std::size_t length = 0; length <= 40; ++length) {
        names.push_back(std::string(length, 'n'));
        for (std::size_t position = 0; position < length; ++position) {
            names.push_back(std::string(length, 'n'));
            names.back()[position] = 'm';
        }
    }
    std::vector<std::uint32_t> numbers;
    for (const std::string& name : names) {
        EXPECT_EQ(pool.findName(name), IdentityPool::kNone) << name;
        numbers.push_back(pool.nameId(pool.intern(viewNamed(name))));
    }
    for (std::size_t i = 0; i < names.size(); ++i) {
        const std::uint32_t hash = IdentityPool::hashName(names[i]);
        pool.prefetchHash(hash);
        pool.prefetchName(pool.findNameByHash(hash));
        EXPECT_EQ(pool.findName(names[i]), numbers[i]) << names[i];
        EXPECT_EQ(pool.findName(names[i], hash), numbers[i]) << names[i];
    }
}

TEST(IdentityPool, NewIdentityKeepsNameId) {
    IdentityPool pool;
    const base::Bytes meta{1};
    const std::uint32_t before = internAndRetain(pool, viewNamed("a"));
    const std::uint32_t after = internAndRetain(pool, viewNamed("a", meta));
    EXPECT_NE(before, after);
    EXPECT_EQ(pool.nameId(before), pool.nameId(after));
    EXPECT_TRUE(pool.identity(before)->meta().empty());
    EXPECT_TRUE(base::equal(pool.identity(after)->meta(), meta));
}

TEST(IdentityPool, RemovesUnreferencedAndReusesIds) {
    IdentityPool pool;
    const std::uint32_t first = internAndRetain(pool, viewNamed("a"));
    const std::uint32_t name = pool.nameId(first);
    pool.retain(first);
    pool.release(first);
    EXPECT_EQ(pool.findName("a"), name);
    pool.release(first);
    EXPECT_EQ(pool.findName("a"), IdentityPool::kNone);
    EXPECT_EQ(pool.nameCount(), 0u);
    EXPECT_EQ(pool.nameId(internAndRetain(pool, viewNamed("b"))), name);
    EXPECT_EQ(pool.nameIdLimit(), 1u);
}

TEST(IdentityPool, KeepsNameWhileAnyIdentityExists) {
    IdentityPool pool;
    const base::Bytes meta{1};
    const std::uint32_t before = internAndRetain(pool, viewNamed("a"));
    const std::uint32_t after = internAndRetain(pool, viewNamed("a", meta));
    pool.release(after);
    EXPECT_NE(pool.findName("a"), IdentityPool::kNone);
    EXPECT_EQ(pool.identity(before)->name(), "a");
    const std::uint32_t again = internAndRetain(pool, viewNamed("a", meta));
    EXPECT_EQ(pool.nameId(again), pool.nameId(before));
}

TEST(IdentityPool, AlwaysRetentionRemovesNothing) {
    IdentityPool pool(IdentityPool::Retention::Always);
    const std::uint32_t id = internAndRetain(pool, viewNamed("a"));
    pool.release(id);
    pool.release(id);
    EXPECT_EQ(pool.identity(id)->name(), "a");
}

TEST(IdentityPool, HandlesThousandsOfNames) {
    IdentityPool pool;
    std::vector<std::uint32_t> ids;
    for (int i = 0; i < 3000; ++i) {
        ids.push_back(internAndRetain(pool, viewNamed("node-" + std::to_string(i))));
    }
    for (std::size_t i = 0; i < ids.size(); i += 3) {
        pool.release(ids[i]);
    }
    EXPECT_EQ(pool.nameCount(), 2000u);
    for (int i = 0; i < 3000; ++i) {
        EXPECT_EQ(pool.findName("node-" + std::to_string(i)) == IdentityPool::kNone, i % 3 == 0);
    }
}

}  // namespace
}  // namespace swimscope::swim
