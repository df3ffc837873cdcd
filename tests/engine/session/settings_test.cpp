#include "engine/session/settings.h"

#include <gtest/gtest.h>

namespace swimscope::session {
namespace {

std::string errorOf(const LiveSettings& settings) {
    const auto checked = checkSettings(settings);
    return checked ? std::string() : checked.error().text();
}

LiveSettings joining() {
    LiveSettings settings;
    settings.contact = ContactLevel::Join;
    return settings;
}

LiveSettings reading() {
    LiveSettings settings;
    settings.seeds = {"127.0.0.1"};
    return settings;
}

TEST(Settings, FillInWhatIsLeftOut) {
    const auto checked = checkSettings(joining());
    ASSERT_TRUE(checked);
    EXPECT_TRUE(checked->given.name.starts_with("swimscope-")) << checked->given.name;
    EXPECT_EQ(checked->listen.front().toString(), "0.0.0.0:7946");
    EXPECT_FALSE(checked->advertise);
    LiveSettings demo = joining();
    demo.demoNodes = 5;
    EXPECT_EQ(checkSettings(demo)->listen.front().toString(), "127.0.0.1:0");
}

TEST(Settings, MakeOptionsOfWhatANodeMayDoDifferently) {
    LiveSettings settings = joining();
    settings.name = "n1";
    settings.protocolVersion = 1;
    settings.udpBufferSize = 9000;
    settings.compression = false;
    settings.deadNodeReclaimTime = std::chrono::seconds(30);
    settings.requireNodeNames = true;
    settings.noTcpPingsTo = {"a"};
    settings.allow = {"10.0.0.0/8"};
    settings.verifyIncoming = false;
    settings.skipInboundLabelCheck = true;
    settings.tune = [](swim::Options& options) { options.suspicionMult = 9; };
    ASSERT_TRUE(checkSettings(settings));
    const auto options = makeOptions(settings);
    ASSERT_TRUE(options);
    EXPECT_EQ(options->versions.pCur, 1);
    EXPECT_EQ(options->udpBufferSize, 9000u);
    EXPECT_FALSE(options->enableCompression);
    EXPECT_EQ(options->deadNodeReclaimTime, std::chrono::seconds(30));
    EXPECT_TRUE(options->requireNodeNames);
    EXPECT_FALSE(options->disableTcpPings);
    EXPECT_TRUE(options->disableTcpPingsFor("a"));
    EXPECT_FALSE(options->disableTcpPingsFor("b"));
    EXPECT_FALSE(options->allowed.allows(base::IpAddress::v4(127, 0, 0, 1)));
    EXPECT_EQ(options->suspicionMult, 9u);
    const auto security = makeSecurity(settings);
    ASSERT_TRUE(security);
    EXPECT_FALSE(security->verifyIncoming);
    EXPECT_TRUE(security->verifyOutgoing);
    EXPECT_TRUE(security->skipInboundLabelCheck);
    EXPECT_EQ(security->protocolVersion, 1);
}

TEST(Settings, RefuseOptionsThatCannotWork) {
    LiveSettings settings = joining();
    settings.allow = {"10.0.0.0"};
    EXPECT_NE(errorOf(settings).find("10.0.0.0"), std::string::npos);
    settings = joining();
    settings.protocolVersion = 6;
    EXPECT_NE(errorOf(settings).find("protocol"), std::string::npos);
    settings = joining();
    settings.udpBufferSize = 1;
    EXPECT_NE(errorOf(settings).find("UDP buffer"), std::string::npos);
    settings = joining();
    settings.bind = "127.0.0.1 :1";
    EXPECT_NE(errorOf(settings).find("names no address"), std::string::npos);
}

TEST(Settings, OfWhoOnlyReadsNeedASeedUnlessOnlyCommandsAreWanted) {
    const auto checked = checkSettings(reading());
    ASSERT_TRUE(checked);
    EXPECT_EQ(checked->bind.toString(), "0.0.0.0:0");
    LiveSettings settings;
    EXPECT_EQ(errorOf(settings), "watching begins at a member: give at least one address");
    settings.begins = false;
    EXPECT_EQ(errorOf(settings), "");
    settings = reading();
    settings.every = std::chrono::seconds(-1);
    EXPECT_NE(errorOf(settings), "");
}

TEST(Settings, OfWhoOnlyReadsLeaveTheUsualPortToAMember) {
    LiveSettings settings = reading();
    settings.bind = "127.0.0.9";
    const auto checked = checkSettings(settings);
    ASSERT_TRUE(checked);
    EXPECT_EQ(checked->bind.toString(), "127.0.0.9:0");
    EXPECT_EQ(checked->listen.front().toString(), "127.0.0.9:7946");
}

TEST(Settings, KeepAGivenPortForTheNodeThatMayJoin) {
    LiveSettings settings = reading();
    settings.bind = "127.0.0.9:99";
    EXPECT_EQ(checkSettings(settings)->bind.toString(), "127.0.0.9:0");
    EXPECT_EQ(checkSettings(settings)->listen.front().toString(), "127.0.0.9:99");
    settings.contact = observe::ContactLevel::Tap;
    EXPECT_EQ(checkSettings(settings)->bind.toString(), "127.0.0.9:99") << "members ping us there";
}

TEST(Settings, RefuseToMakeUsAServerOfAProductWithoutAWord) {
    for (const char* role : {"consul", "nomad"}) {
        LiveSettings settings = joining();
        settings.dialect = "serf";
        settings.tags = {{"role", role}};
        EXPECT_NE(errorOf(settings).find("take us for one of their servers"), std::string::npos);
        settings.allowServerTags = true;
        EXPECT_EQ(errorOf(settings), "");
    }
}

TEST(Settings, ListenOnIpv6WhereTheClusterDoes) {
    LiveSettings settings = joining();
    settings.seeds = {"[2001:db8::1]:7946"};
    EXPECT_EQ(checkSettings(settings)->listen.front().toString(), "[::]:7946");
}

TEST(Settings, ListenOnFurtherAddressesWithTheSamePort) {
    LiveSettings settings = joining();
    settings.bind = "127.0.0.1:99, ::1 127.0.0.2:98";
    const auto checked = checkSettings(settings);
    ASSERT_TRUE(checked);
    ASSERT_EQ(checked->listen.size(), 3u);
    EXPECT_EQ(checked->listen[1].toString(), "[::1]:99");
    EXPECT_EQ(checked->listen[2].toString(), "127.0.0.2:98");
}

TEST(Settings, RefuseKeysAndLabelsOfAWrongLengthWithTheLength) {
    LiveSettings settings = joining();
    settings.keys = {base::Bytes(16, 1), base::Bytes(17, 1)};
    EXPECT_EQ(errorOf(settings), "a gossip key has 16, 24 or 32 bytes, this one has 17");
    settings.keys = {base::Bytes(16, 1), base::Bytes(24, 2), base::Bytes(32, 3)};
    EXPECT_EQ(errorOf(settings), "");
    settings.label = std::string(256, 'x');
    EXPECT_EQ(errorOf(settings), "a label has at most 255 bytes, this one has 256");
}

TEST(Settings, RefuseMetadataThatCannotBeAnnounced) {
    LiveSettings settings = joining();
    settings.meta = base::Bytes(513, 'x');
    EXPECT_EQ(errorOf(settings), "metadata has at most 512 bytes, this has 513");
    settings.meta = base::toBytes("x");
    settings.tags = {{"a", "b"}};
    EXPECT_NE(errorOf(settings), "");
    settings.meta.reset();
    settings.tags = {{"a", std::string(600, 'x')}};
    EXPECT_NE(errorOf(settings), "");
    settings.tags.clear();
    settings.dialect = "serf";
    settings.meta = base::toBytes("x");
    EXPECT_EQ(errorOf(settings), "");
    settings.meta = base::toBytes("consul");
    EXPECT_NE(errorOf(settings), "") << "Serf reads this metadata as role=consul";
    settings.meta.reset();
    settings.dialect = "auto";
    settings.tags = {{"a", std::string(510, 'x')}};
    EXPECT_NE(errorOf(settings), "") << "the tag fits as text, but not as a Serf tag map";
}

TEST(Settings, RefuseUnknownDialectsNamesSeedsAndAddresses) {
    LiveSettings settings = joining();
    settings.dialect = "klingon";
    EXPECT_EQ(errorOf(settings),
              "there is no dialect \"klingon\"; they are auto, plain, serf and alertmanager");
    settings = joining();
    settings.name = std::string(256, 'x');
    EXPECT_NE(errorOf(settings), "");
    settings.name = "a\x01";
    EXPECT_NE(errorOf(settings), "");
    settings = joining();
    settings.seeds = {""};
    EXPECT_NE(errorOf(settings), "");
    settings.seeds = {"/host"};
    EXPECT_NE(errorOf(settings), "");
    settings = joining();
    settings.bind = "nonsense";
    EXPECT_EQ(errorOf(settings), "the bind address is wrong: \"nonsense\" is not an IP address");
    settings = joining();
    settings.advertise = "0.0.0.0";
    EXPECT_NE(errorOf(settings), "");
    settings = joining();
    settings.demoNodes = 100000;
    EXPECT_NE(errorOf(settings), "");
}

TEST(Settings, MakeARingWhosePrimaryIsTheFirstKey) {
    auto security = makeSecurity({base::Bytes(16, 1), base::Bytes(32, 2)}, "blue");
    ASSERT_TRUE(security);
    EXPECT_EQ(security->keyring.keys().size(), 2u);
    EXPECT_EQ(security->keyring.primary().size(), 16u);
    EXPECT_EQ(security->label, "blue");
    EXPECT_FALSE(makeSecurity({}, "")->encryptionEnabled());
}

TEST(Settings, RefuseSeedsThatCanNeverBeJoined) {
    for (const char* seed : {"127.0.0.1:99999", "127.0.0.1:0", "x/", "/x", "host:", "a b:x", " "}) {
        LiveSettings settings = joining();
        settings.seeds = {"fine:1", seed};
        EXPECT_NE(errorOf(settings).find("is not an address of a member"), std::string::npos)
            << seed;
    }
}

TEST(Settings, RefuseNamesOfMoreThanOneLine) {
    for (const char* name : {"a\nb", "a\tb", "a\rb"}) {
        LiveSettings settings = joining();
        settings.name = name;
        EXPECT_EQ(errorOf(settings), "a node name is printable text on one line");
    }
}

}  // namespace
}  // namespace swimscope::session
