#include "engine/node/library/settings.h"

#include <tuple>
#include <utility>

#include <gtest/gtest.h>

namespace swimscope::library {
namespace {

auto listCounts(const swim::Options& options) {
    return std::tuple(options.gossipNodes, options.indirectChecks, options.retransmitMult,
                      options.suspicionMult, options.suspicionMaxTimeoutMult,
                      options.awarenessMaxMultiplier);
}

TEST(ParseConfig, UnsetCountsFollowThePreset) {
    for (const auto& [timing, preset] : {std::pair{Timing::Lan, swim::Timing::Lan},
                                         {Timing::Wan, swim::Timing::Wan},
                                         {Timing::Local, swim::Timing::Local}}) {
        Config config;
        config.name = "a";
        config.timing = timing;
        const auto settings = parseConfig(config);
        ASSERT_TRUE(settings);
        EXPECT_EQ(listCounts(settings->options), listCounts(swim::Options::preset(preset)));
    }
}

TEST(ParseConfig, EachCountOverridesItsOption) {
    Config config;
    config.name = "a";
    config.gossipNodes = 11;
    config.indirectChecks = 12;
    config.retransmitMult = 13;
    config.suspicionMult = 14;
    config.suspicionMaxTimeoutMult = 15;
    config.awarenessMaxMultiplier = 16;
    const auto settings = parseConfig(config);
    ASSERT_TRUE(settings);
    EXPECT_EQ(listCounts(settings->options), std::tuple(11u, 12u, 13u, 14u, 15u, 16u));
}

TEST(ParseConfig, EachIntervalOverridesItsOption) {
    using namespace std::chrono_literals;
    Config config;
    config.name = "a";
    config.probeTimeout = 11s;
    config.probeInterval = 12s;
    config.gossipInterval = 13s;
    config.pushPullInterval = 14s;
    config.tcpTimeout = 15s;
    config.gossipToTheDeadTime = 16s;
    config.deadNodeReclaimTime = 17s;
    const auto settings = parseConfig(config);
    ASSERT_TRUE(settings);
    EXPECT_EQ(settings->options.probeTimeout, 11s);
    EXPECT_EQ(settings->options.probeInterval, 12s);
    EXPECT_EQ(settings->options.gossipInterval, 13s);
    EXPECT_EQ(settings->options.pushPullInterval, 14s);
    EXPECT_EQ(settings->options.tcpTimeout, 15s);
    EXPECT_EQ(settings->options.gossipToTheDeadTime, 16s);
    EXPECT_EQ(settings->options.deadNodeReclaimTime, 17s);
}

TEST(ParseConfig, RejectsAHostNameAsAdvertiseAddress) {
    Config config;
    config.name = "a";
    config.advertise = "db-0.internal:7946";
    const auto settings = parseConfig(config);
    ASSERT_FALSE(settings);
    EXPECT_EQ(settings.error().english(),
              "Invalid advertise address: \"db-0.internal\" is not an IP address");
}

TEST(ParseConfig, AliveVetoCannotRejectTheLocalNode) {
    Config config;
    config.name = "a";
    config.vetoAlive = [](const Member&) -> Rejection { return "not invited"; };
    const swim::Options options = parseConfig(config)->options;
    EXPECT_EQ(options.vetoAlive({swim::Identity::create({"b"})}), "not invited");
    EXPECT_EQ(options.vetoAlive({swim::Identity::create({"a"})}), std::nullopt);
}

}  // namespace
}  // namespace swimscope::library
