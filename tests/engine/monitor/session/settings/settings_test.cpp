#include "engine/monitor/session/settings/settings.h"

#include <gtest/gtest.h>

namespace swimscope::session {
namespace {

std::string validationError(const LiveSettings& settings) {
    const auto checked = checkSettings(settings);
    return checked ? std::string() : checked.error().english();
}

LiveSettings joinSettings() {
    LiveSettings settings;
    settings.mode = AccessMode::Join;
    return settings;
}

LiveSettings observeSettings() {
    LiveSettings settings;
    settings.seeds = {"127.0.0.1"};
    return settings;
}

TEST(Settings, FillsInDefaults) {
    const auto checked = checkSettings(joinSettings());
    ASSERT_TRUE(checked);
    EXPECT_TRUE(checked->settings.name.starts_with("swimscope-")) << checked->settings.name;
    EXPECT_EQ(checked->listen.front().toString(), "0.0.0.0:7946");
    EXPECT_FALSE(checked->advertise);
}

TEST(Settings, MapsToNodeOptions) {
    LiveSettings settings = joinSettings();
    settings.name = "n1";
    settings.protocolVersion = 1;
    settings.allow = {"10.0.0.0/8"};
    settings.verifyIncoming = false;
    settings.skipInboundLabelCheck = true;
    ASSERT_TRUE(checkSettings(settings));
    const auto options = makeOptions(settings);
    ASSERT_TRUE(options);
    EXPECT_EQ(options->versions.pCur, 1);
    EXPECT_FALSE(options->allowed.allows(base::IpAddress::v4(127, 0, 0, 1)));
    const auto security = makeSecurity(settings);
    ASSERT_TRUE(security);
    EXPECT_FALSE(security->verifyIncoming);
    EXPECT_TRUE(security->verifyOutgoing);
    EXPECT_TRUE(security->skipInboundLabelCheck);
    EXPECT_EQ(security->protocolVersion, 1);
}

TEST(Settings, RejectsInvalidOptions) {
    LiveSettings settings = joinSettings();
    settings.allow = {"10.0.0.0"};
    EXPECT_NE(validationError(settings).find("10.0.0.0"), std::string::npos);
    settings = joinSettings();
    settings.protocolVersion = 6;
    EXPECT_NE(validationError(settings).find("protocol"), std::string::npos);
    settings = joinSettings();
    settings.bind = "127.0.0.1 :1";
    EXPECT_NE(validationError(settings).find("does not contain an IP address"), std::string::npos);
}

TEST(Settings, ObservingRequiresSeedWhenAutoStarting) {
    const auto checked = checkSettings(observeSettings());
    ASSERT_TRUE(checked);
    EXPECT_EQ(checked->bind.toString(), "0.0.0.0:0");
    LiveSettings settings;
    EXPECT_EQ(validationError(settings), "Observe mode requires the address of at least one node");
    settings.autoStart = false;
    EXPECT_EQ(validationError(settings), "");
    settings = observeSettings();
    settings.pollInterval = std::chrono::seconds(-1);
    EXPECT_NE(validationError(settings), "");
}

TEST(Settings, PollerDoesNotUseDefaultPort) {
    LiveSettings settings = observeSettings();
    settings.bind = "127.0.0.9";
    const auto checked = checkSettings(settings);
    ASSERT_TRUE(checked);
    EXPECT_EQ(checked->bind.toString(), "127.0.0.9:0");
    EXPECT_EQ(checked->listen.front().toString(), "127.0.0.9:7946");
}

TEST(Settings, ReservesConfiguredPortForLocalNode) {
    LiveSettings settings = observeSettings();
    settings.bind = "127.0.0.9:99";
    EXPECT_EQ(checkSettings(settings)->bind.toString(), "127.0.0.9:0");
    EXPECT_EQ(checkSettings(settings)->listen.front().toString(), "127.0.0.9:99");
    settings.mode = events::AccessMode::Observe;
    EXPECT_EQ(checkSettings(settings)->bind.toString(), "127.0.0.9:99")
        << "nodes send reverse probes to this address";
}

TEST(Settings, RejectsServerRolesUnlessAllowed) {
    for (const char* role : {"consul", "nomad"}) {
        LiveSettings settings = joinSettings();
        settings.app = "serf";
        settings.tags = {{"role", role}};
        EXPECT_NE(validationError(settings).find("treat the local node as a server"),
                  std::string::npos);
        settings.allowServerTags = true;
        EXPECT_EQ(validationError(settings), "");
    }
}

TEST(Settings, ListensOnIpv6ForIpv6Seed) {
    LiveSettings settings = joinSettings();
    settings.seeds = {"[2001:db8::1]:7946"};
    EXPECT_EQ(checkSettings(settings)->listen.front().toString(), "[::]:7946");
}

TEST(Settings, AdditionalAddressesInheritPort) {
    LiveSettings settings = joinSettings();
    settings.bind = "127.0.0.1:99, ::1 127.0.0.2:98";
    const auto checked = checkSettings(settings);
    ASSERT_TRUE(checked);
    ASSERT_EQ(checked->listen.size(), 3u);
    EXPECT_EQ(checked->listen[1].toString(), "[::1]:99");
    EXPECT_EQ(checked->listen[2].toString(), "127.0.0.2:98");
}

TEST(Settings, RejectsInvalidKeyAndLabelLengths) {
    LiveSettings settings = joinSettings();
    settings.keys = {base::Bytes(16, 1), base::Bytes(17, 1)};
    EXPECT_EQ(validationError(settings), "Invalid gossip key: expected 16, 24 or 32 bytes, got 17");
    settings.keys = {base::Bytes(16, 1), base::Bytes(24, 2), base::Bytes(32, 3)};
    EXPECT_EQ(validationError(settings), "");
    settings.label = std::string(256, 'x');
    EXPECT_EQ(validationError(settings), "Label too long: 256 bytes (maximum 255)");
}

TEST(Settings, RejectsInvalidMetadata) {
    LiveSettings settings = joinSettings();
    settings.meta = base::Bytes(513, 'x');
    EXPECT_EQ(validationError(settings), "Metadata too large: 513 bytes (maximum 512)");
    settings.meta = base::toBytes("x");
    settings.tags = {{"a", "b"}};
    EXPECT_NE(validationError(settings), "");
    settings.meta.reset();
    settings.tags = {{"a", std::string(600, 'x')}};
    EXPECT_NE(validationError(settings), "");
    settings.tags.clear();
    settings.app = "serf";
    settings.meta = base::toBytes("x");
    EXPECT_EQ(validationError(settings), "");
    settings.meta = base::toBytes("consul");
    EXPECT_NE(validationError(settings), "") << "Serf reads this metadata as role=consul";
    settings.meta.reset();
    settings.app = "auto";
    settings.tags = {{"a", std::string(510, 'x')}};
    EXPECT_NE(validationError(settings), "") << "the tag fits as text, but not as a Serf tag map";
}

TEST(Settings, RejectsInvalidAppNameSeedAndAddress) {
    LiveSettings settings = joinSettings();
    settings.app = "klingon";
    EXPECT_EQ(validationError(settings),
              "Invalid application \"klingon\": expected auto|plain|serf|alertmanager|dskit");
    settings = joinSettings();
    settings.name = std::string(256, 'x');
    EXPECT_NE(validationError(settings), "");
    settings.name = "a\x01";
    EXPECT_NE(validationError(settings), "");
    settings = joinSettings();
    settings.seeds = {""};
    EXPECT_NE(validationError(settings), "");
    settings.seeds = {"/host"};
    EXPECT_NE(validationError(settings), "");
    settings = joinSettings();
    settings.bind = "nonsense";
    EXPECT_EQ(validationError(settings), "Invalid bind address: \"nonsense\" is not an IP address");
    settings = joinSettings();
    settings.advertise = "0.0.0.0";
    EXPECT_NE(validationError(settings), "");
}

TEST(Settings, FirstKeyIsPrimary) {
    auto security = makeSecurity({base::Bytes(16, 1), base::Bytes(32, 2)}, "blue");
    ASSERT_TRUE(security);
    EXPECT_EQ(security->keyring.keys().size(), 2u);
    EXPECT_EQ(security->keyring.primary().size(), 16u);
    EXPECT_EQ(security->label, "blue");
    EXPECT_FALSE(makeSecurity({}, "")->encryptionEnabled());
}

TEST(Settings, RejectsMalformedSeeds) {
    for (const char* seed : {"127.0.0.1:99999", "127.0.0.1:0", "x/", "/x", "host:", "a b:x", " "}) {
        LiveSettings settings = joinSettings();
        settings.seeds = {"fine:1", seed};
        EXPECT_NE(validationError(settings).find("Invalid seed"), std::string::npos) << seed;
    }
}

TEST(Settings, RejectsNameWithControlCharacters) {
    for (const char* name : {"a\nb", "a\tb", "a\rb"}) {
        LiveSettings settings = joinSettings();
        settings.name = name;
        EXPECT_EQ(validationError(settings),
                  "Invalid node name: expected a single line of printable text");
    }
}

}  // namespace
}  // namespace swimscope::session
