#include "engine/node/app_protocols/serf/serf_keys.h"

#include <gtest/gtest.h>

#include "engine/node/app_protocols/limits.h"
#include "engine/node/app_protocols/serf/serf_key_codec.h"
#include "engine/payload/gossip_keys.h"
#include "tests/support/serf_messages.h"

namespace swimscope::app_protocols {
namespace {

const base::Bytes kFirst(16, 1);
const base::Bytes kSecond(32, 2);

wire::Keyring makeKeyring(std::vector<base::Bytes> keys) {
    auto ring = wire::Keyring::create(keys, keys.front());
    EXPECT_TRUE(ring);
    return *std::move(ring);
}

KeyQueryResult runKeyQuery(const char* name, const base::Bytes& key, const wire::Keyring& ring) {
    return answerKeyQuery(name, encode(SerfKeyRequest{key}), &ring);
}

TEST(SerfKeys, InstallAddsKey) {
    const auto result = runKeyQuery("_serf_install-key", kSecond, makeKeyring({kFirst}));
    EXPECT_TRUE(result.response.result);
    ASSERT_TRUE(result.command);
    EXPECT_EQ(std::get<swim::KeyAdd>(*result.command).key, kSecond);
}

TEST(SerfKeys, RefusesToGrowAFullKeyring) {
    std::vector<base::Bytes> keys;
    for (std::uint8_t i = 1; i <= 64; ++i) {
        keys.emplace_back(16, i);
    }
    EXPECT_FALSE(runKeyQuery("_serf_install-key", kSecond, makeKeyring(keys)).command);
    EXPECT_TRUE(runKeyQuery("_serf_install-key", kFirst, makeKeyring(keys)).response.result);
}

TEST(SerfKeys, UseRequiresInstalledKey) {
    const auto good = runKeyQuery("_serf_use-key", kSecond, makeKeyring({kFirst, kSecond}));
    EXPECT_TRUE(good.response.result);
    EXPECT_TRUE(std::holds_alternative<swim::KeyUse>(*good.command));
    const auto bad = runKeyQuery("_serf_use-key", kSecond, makeKeyring({kFirst}));
    EXPECT_FALSE(bad.response.result);
    EXPECT_FALSE(bad.command);
}

TEST(SerfKeys, RefusesToRemovePrimaryKey) {
    EXPECT_FALSE(
        runKeyQuery("_serf_remove-key", kFirst, makeKeyring({kFirst, kSecond})).response.result);
    const auto result = runKeyQuery("_serf_remove-key", kSecond, makeKeyring({kFirst, kSecond}));
    EXPECT_TRUE(result.response.result);
    EXPECT_TRUE(std::holds_alternative<swim::KeyRemove>(*result.command));
}

TEST(SerfKeys, ListReturnsAllKeysAndPrimary) {
    const auto result = runKeyQuery("_serf_list-keys", {}, makeKeyring({kFirst, kSecond}));
    EXPECT_TRUE(result.response.result);
    EXPECT_FALSE(result.command);
    EXPECT_EQ(result.response.primaryKey, base::toBase64(kFirst));
    EXPECT_EQ(result.response.keys,
              (std::vector<std::string>{base::toBase64(kFirst), base::toBase64(kSecond)}));
}

TEST(SerfKeys, TruncatesListToResponseLimit) {
    std::vector<base::Bytes> keys;
    for (int i = 0; i < 60; ++i) {
        keys.emplace_back(32, static_cast<std::uint8_t>(i));
    }
    const auto result = runKeyQuery("_serf_list-keys", {}, makeKeyring(keys));
    EXPECT_LT(encode(result.response).size(), kQueryResponseLimit);
    EXPECT_LT(result.response.keys.size(), 60u);
    EXPECT_NE(result.response.message.find("of 60 keys"), std::string::npos);
}

TEST(SerfKeys, DoesNotModifyEmptyKeyring) {
    const wire::Keyring empty;
    for (const char* name : {"_serf_install-key", "_serf_use-key", "_serf_list-keys"}) {
        const auto result = runKeyQuery(name, kFirst, empty);
        EXPECT_FALSE(result.response.result);
        EXPECT_FALSE(result.command);
        EXPECT_FALSE(result.response.message.empty());
    }
    EXPECT_FALSE(answerKeyQuery("_serf_list-keys", {}, nullptr).response.result);
}

TEST(SerfKeys, RejectsInvalidRequests) {
    EXPECT_FALSE(
        runKeyQuery("_serf_install-key", base::Bytes(5, 1), makeKeyring({kFirst})).response.result);
    const auto ring = makeKeyring({kFirst});
    EXPECT_FALSE(answerKeyQuery("_serf_install-key", {}, &ring).response.result);
}

TEST(SerfKeys, RecognizesKeyQueries) {
    EXPECT_TRUE(payload::isKeyQuery("_serf_list-keys"));
    EXPECT_FALSE(payload::isKeyQuery("_serf_ping"));
    EXPECT_FALSE(payload::isKeyQuery("uptime"));
}

}  // namespace
}  // namespace swimscope::app_protocols
