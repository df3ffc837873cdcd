#include "engine/node/wire/keyring.h"

#include <optional>

#include <gtest/gtest.h>

#include "tests/support/securities.h"
#include "tests/support/vectors.h"

namespace swimscope::wire {
namespace {

using test::Json;
using test::testKey;

/// Executes the operations described in keyring.json.
class Script {
public:
    base::Status run(const std::string& op) {
        if (op.starts_with("new")) {
            return create(op);
        }
        const std::string operand = op.substr(op.find(' ') + 1);
        const base::Bytes key = operand == "17 byte key" ? base::Bytes(17, 'x')
                                : operand == "unknown"   ? testKey('?')
                                                         : testKey(operand[0]);
        if (op.starts_with("empty ring")) {
            ring = Keyring();
            return ring.add(testKey('B'));
        }
        if (op.starts_with("add")) {
            return ring.add(key);
        }
        return op.starts_with("use") ? ring.use(key) : ring.remove(key);
    }

    Keyring ring;

private:
    base::Status create(const std::string& op) {
        std::vector<base::Bytes> keys;
        if (const std::size_t open = op.find('['); open != std::string::npos) {
            for (const char letter : op.substr(open + 1, op.find(']') - open - 1)) {
                if (letter != ',') {
                    keys.push_back(testKey(letter));
                }
            }
        }
        base::Bytes primary;
        if (const std::size_t at = op.find("primary="); at != std::string::npos) {
            primary = testKey(op[at + 8]);
        }
        auto made = Keyring::create(keys, primary);
        if (!made) {
            return made.error();
        }
        ring = std::move(*made);
        return {};
    }
};

class KeyringVectors : public testing::TestWithParam<std::string> {};

TEST_P(KeyringVectors, KeyOrderMatchesVectors) {
    Script script;
    for (const Json& step : test::loadCases(GetParam() + "/keyring.json")) {
        SCOPED_TRACE(step.dump());
        const base::Status status = script.run(step.at("op").get<std::string>());
        EXPECT_EQ(!status, step.contains("error"));
        if (!step.contains("keys_after")) {
            continue;
        }
        std::vector<base::Bytes> expected;
        if (!step.at("keys_after").is_null()) {
            for (const Json& key : step.at("keys_after")) {
                expected.push_back(base::toBytes(key.get<std::string>()));
            }
        }
        EXPECT_EQ(script.ring.keys(), expected);
        EXPECT_EQ(script.ring.ciphers().size(), expected.size());
    }
}

INSTANTIATE_TEST_SUITE_P(Generations, KeyringVectors, testing::ValuesIn(test::vectorVersions()),
                         test::VectorVersionName());

TEST(Keyring, CiphersFollowKeyOrder) {
    auto ring = Keyring::create(test::BytesList{testKey('B')}, testKey('A'));
    ASSERT_TRUE(ring);
    ASSERT_TRUE(ring->use(testKey('B')));
    base::Bytes block;
    ring->ciphers().front()->seal(1, NonceGenerator(), base::asBytes("text"), {}, block);
    auto other = Keyring::create({}, testKey('B'));
    ASSERT_TRUE(other);
    const auto opened = decryptWithKeyring(*other, block, {});
    ASSERT_TRUE(opened);
    EXPECT_EQ(*opened, base::toBytes("text"));
}

TEST(Keyring, ErrorDoesNotRevealKey) {
    Keyring ring;
    const base::Status status = ring.add(base::asBytes("secretsecretsecre"));
    ASSERT_FALSE(status);
    EXPECT_EQ(status.error().text.find("secret"), std::string::npos);
}

TEST(Keyring, CreateFailsIfAnyKeyHasAnInvalidLength) {
    const std::vector keys{testKey('A'), base::Bytes(17, 'x')};
    EXPECT_TRUE(Keyring::create(std::span(keys).first(1), keys[0]));
    EXPECT_FALSE(Keyring::create(std::span(keys).first(1), keys[1]));
    EXPECT_FALSE(Keyring::create(keys, keys[0]));
}

TEST(Keyring, EmptyKeyringHasNoPrimary) {
    EXPECT_TRUE(Keyring().empty());
    EXPECT_TRUE(Keyring().primary().empty());
}

}  // namespace
}  // namespace swimscope::wire
