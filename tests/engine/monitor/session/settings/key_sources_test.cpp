#include "engine/monitor/session/settings/key_sources.h"

#include <cstdio>
#include <fstream>

#include <gtest/gtest.h>
#include <unistd.h>

#include "engine/monitor/session/limits.h"

namespace swimscope::session {
namespace {

constexpr const char* kOne = "MDEyMzQ1Njc4OWFiY2RlZg==";
constexpr const char* kTwo = "ZmVkY2JhOTg3NjU0MzIxMA==";
constexpr const char* kThree = "AAAAAAAAAAAAAAAAAAAAAA==";

/// Temporary key file that is removed on destruction.
struct KeyFile {
    explicit KeyFile(const std::string& content) { std::ofstream(path) << content; }
    KeyFile(const KeyFile&) = delete;
    KeyFile& operator=(const KeyFile&) = delete;
    ~KeyFile() { std::remove(path.c_str()); }
    const std::string path = testing::TempDir() + "key-file-" + std::to_string(getpid());
};

std::string keyError(const KeySources& sources,
                     const std::optional<std::string>& environment = {}) {
    const auto keys = readKeySources(sources, environment);
    return keys ? std::string() : keys.error().english();
}

TEST(KeySources, ReadsCommandLineThenFileThenEnvironment) {
    const KeyFile file(std::string("[\"") + kTwo + "\"]");
    const auto keys = readKeySources({{kOne}, file.path}, std::string(kThree));
    ASSERT_TRUE(keys) << keys.error();
    ASSERT_EQ(keys->size(), 3u);
    EXPECT_EQ(base::asText((*keys)[0]), "0123456789abcdef");
    EXPECT_EQ(base::asText((*keys)[1]), "fedcba9876543210");
    EXPECT_EQ((*keys)[2], base::Bytes(16, 0));
    EXPECT_TRUE(readKeySources({}, std::nullopt)->empty());
}

TEST(KeySources, SuggestsTheKeyFileForTheNameOfAFile) {
    const KeyFile file(kOne);
    EXPECT_NE(keyError({{file.path}, {}}).find("as the key file"), std::string::npos);
    EXPECT_EQ(keyError({{file.path + "-absent"}, {}}).find("as the key file"), std::string::npos);
}

TEST(KeySources, RejectsSourceWithoutValidKey) {
    EXPECT_NE(keyError({{"secret!"}, {}}), "");
    EXPECT_EQ(keyError({{"secret!"}, {}}).find("secret"), std::string::npos);
    EXPECT_NE(keyError({{""}, {}}), "");
    EXPECT_EQ(keyError({}, ""), "Invalid SWIMSCOPE_KEYS: no gossip key found");
    for (const std::string& path : {std::string("/nonexistent/keys"), testing::TempDir(),
                                    std::string("/dev/zero"), std::string("/dev/null")}) {
        EXPECT_NE(keyError({{}, path}), "") << path;
    }
    EXPECT_NE(keyError({{}, KeyFile(std::string(kMaxKeyFile + 1, '\n')).path}), "");
}

}  // namespace
}  // namespace swimscope::session
