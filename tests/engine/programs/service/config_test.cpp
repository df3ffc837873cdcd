#include "engine/programs/service/config.h"

#include <cstdio>
#include <fstream>
#include <iostream>
#include <random>

#include <gtest/gtest.h>
#include <unistd.h>

namespace swimscope::service {
namespace {

using namespace std::chrono_literals;

const std::string kMinimalCluster = "[[cluster]]\nname = 'prod'\nseeds = ['10.0.0.5:8301']\n";
const std::string kFullConfig = R"(listen = "[::1]:1234"
socket = ""
[history]
folder = "data"
max_age_days = 90
max_size_mb = 5000
[[cluster]]
name = "a.b_c-1"
seeds = ["10.0.0.5:8301", "consul.example"]
label = "blue"
app = "serf"
bind = "10.0.0.9:7000"
advertise = "10.0.0.10:7000"
dns_config = "/etc/other.conf"
interval = "10s"
rate_limit = "64k"
tcp_only = true
any_subnet = true
)";
const std::string kGossipKey = "Zmlyc3QtZ29zc2lwLWtleQ==";

base::Result<Config> parse(const std::string& text) {
    return parseConfig(text, "/etc/s.toml", {"/state", "/run/s.sock"});
}

std::string errorOf(const std::string& text) {
    const auto config = parse(text);
    return config ? "no error" : config.error().english();
}

TEST(Config, DefaultsToLoopbackAndARecordedObserveSession) {
    const auto config = parse(kMinimalCluster);
    ASSERT_TRUE(config) << config.error();
    EXPECT_EQ(config->listen.toString(), "127.0.0.1:9946");
    EXPECT_EQ(config->socket, "/run/s.sock");
    const session::LiveSettings settings = config->clusters.at(0).settings;
    EXPECT_EQ(settings.mode, session::AccessMode::Observe);
    EXPECT_FALSE(settings.alwaysPing);
    EXPECT_EQ(settings.recording->file, "/state/prod.swimscope");
    EXPECT_EQ(settings.recording->retention, recording::Retention());
}

TEST(Config, PingsOnlyWhenAsked) {
    const auto config = parse(kMinimalCluster + "always_ping = true\n");
    ASSERT_TRUE(config) << config.error();
    EXPECT_TRUE(config->clusters.at(0).settings.alwaysPing);
}

TEST(Config, EveryKeyReachesTheSession) {
    const auto config = parse(kFullConfig);
    ASSERT_TRUE(config) << config.error();
    EXPECT_EQ(config->listen.toString(), "[::1]:1234");
    EXPECT_EQ(config->socket, "");
    const session::LiveSettings settings = config->clusters.at(0).settings;
    EXPECT_EQ(settings.recording->file, "/etc/data/a.b_c-1.swimscope");
    EXPECT_EQ(settings.recording->retention, (recording::Retention{90 * 24h, 5'000'000'000}));
    EXPECT_EQ(settings.seeds, (std::vector<std::string>{"10.0.0.5:8301", "consul.example"}));
    EXPECT_EQ(settings.label, "blue");
    EXPECT_EQ(settings.app, "serf");
    EXPECT_EQ(settings.bind, "10.0.0.9:7000");
    EXPECT_EQ(settings.advertise, "10.0.0.10:7000");
    EXPECT_EQ(settings.dnsConfig, "/etc/other.conf");
    EXPECT_EQ(settings.pollInterval, 10s);
    EXPECT_EQ(settings.rateLimit, 64'000U);
    EXPECT_EQ(settings.mode, session::AccessMode::ObserveTcp);
    EXPECT_TRUE(settings.allowAnySubnet);
}

TEST(Config, ErrorsNameTheFileAndTheLine) {
    const std::pair<std::string, std::string> cases[] = {
        {"", "1: Missing cluster"},
        {"\n[cluster]\n", "2: Invalid cluster"},
        {"cluster = []", "1: Invalid cluster"},
        {"\n\n[=", "3: Error while parsing"},
        {"\nlisten = 'localhost:1'", "2: Invalid listen"},
        {"history = 1", "1: Invalid history"},
        {"[history]\nfolder = ''", "2: Invalid folder"},
        {"[history]\nmax_age_days = -1", "2: Invalid max_age_days"},
        {"[history]\nmax_size_mb = 1.0", "2: Invalid max_size_mb"},
        {"[history]\nsize = 1", "2: Unknown key size:"},
        {"\n[[cluster]]\nseeds = ['a']", "2: Missing name"},
        {"[[cluster]]\nname = '../a'", "2: Invalid name"},
        {"[[cluster]]\nname = 'a'", "1: Missing seeds"},
        {"[[cluster]]\nname = 'a'\nseed = ['a']", "3: Unknown key seed:"},
        {"[[cluster]]\nname = 'a'\nseeds = []", "3: Invalid seeds"},
        {"[[cluster]]\nname = 'a'\nseeds = ['a', 1]", "3: Invalid seeds"},
        {"[[cluster]]\nname = 'a'\nseeds = ['a',\n'b:x']", "4: Invalid seed:"},
        {kMinimalCluster + "tcp_only = 1", "4: Invalid tcp_only"},
        {kMinimalCluster + "interval = 5", "4: Invalid interval"},
        {kMinimalCluster + "interval = '0'", "4: Invalid interval"},
        {kMinimalCluster + "rate_limit = '1'", "4: Invalid rate_limit"},
        {kMinimalCluster + "key_file = ''", "4: Invalid key_file"},
        {kMinimalCluster + "key_file = 'absent'", "4: Cannot read /etc/absent"},
        {kMinimalCluster + "app = 'other'", "4: Invalid app"},
        {kMinimalCluster + "bind = 'other'", "1: Cluster prod: Invalid bind"},
        {kMinimalCluster + kMinimalCluster, "5: Invalid name"},
    };
    for (const auto& [text, expected] : cases) {
        const std::string prefix = "/etc/s.toml:" + expected;
        EXPECT_EQ(errorOf(text).substr(0, prefix.size()), prefix) << text;
    }
}

TEST(Config, DeeplyNestedKeyYieldsAnError) {
    for (const int depth : {5000, 200'000}) {
        std::string key = "a";
        for (int level = 0; level < depth; ++level) {
            key += ".a";
        }
        EXPECT_TRUE(errorOf(key + " = 1").starts_with("/etc/s.toml:1: ")) << depth;
    }
}

TEST(Config, PassesTheKeyFileToTheSession) {
    const std::string path = testing::TempDir() + "service-keys-" + std::to_string(::getpid());
    std::ofstream(path) << kGossipKey;
    const auto config =
        parseConfig(kMinimalCluster + "key_file = '" + path + "'", "/etc/s.toml", {"/var", {}});
    std::remove(path.c_str());
    ASSERT_TRUE(config) << config.error();
    EXPECT_EQ(config->clusters.front().settings.keyFile, path);
}

TEST(Config, ErrorsNeverQuoteAPastedKey) {
    for (const std::string& line :
         {"key = '" + kGossipKey + "'", "key_file = '" + kGossipKey + "'", "key = " + kGossipKey,
          kGossipKey, "'" + kGossipKey + "' = 1"}) {
        const std::string error = errorOf(kMinimalCluster + line);
        EXPECT_TRUE(error.starts_with("/etc/s.toml:4: ")) << error;
        EXPECT_EQ(error.find(kGossipKey.substr(0, 8)), std::string::npos) << error;
    }
}

TEST(Config, DamagedFilesYieldAnErrorWithALine) {
    const unsigned seed = std::random_device()();
    std::cout << "seed " << seed << std::endl;
    std::mt19937 random(seed);
    const std::string alphabet = std::string("[]{}=.,:\"'\\#\n -+_09aeTx\xc3\xff") + '\0';
    for (int run = 0; run < 20'000; ++run) {
        std::string text = kFullConfig;
        for (auto edits = 1 + random() % 3; edits > 0; --edits) {
            text.replace(random() % text.size(), random() % 3, 1,
                         alphabet[random() % alphabet.size()]);
        }
        const std::string error = errorOf(text);
        ASSERT_TRUE(error == "no error" || error.starts_with("/etc/s.toml:")) << error;
    }
}

}  // namespace
}  // namespace swimscope::service
