#include "engine/node/swim/options.h"

#include <gtest/gtest.h>

#include "engine/node/swim/limits.h"
#include "tests/support/vectors.h"

namespace swimscope::swim {
namespace {

using namespace std::chrono_literals;

class Formulas : public ::testing::TestWithParam<const char*> {};

TEST_P(Formulas, RetransmitLimitMatchesMemberlist) {
    const auto vectors = test::loadVectors(std::string(GetParam()) + "/formulas.json")["vectors"];
    ASSERT_FALSE(vectors["retransmit_limit"].empty());
    for (const auto& one : vectors["retransmit_limit"]) {
        EXPECT_EQ(retransmitLimit(one["mult"], one["n"]), one["limit"].get<std::uint32_t>()) << one;
    }
}

TEST_P(Formulas, SuspicionTimeoutMatchesMemberlist) {
    const auto vectors = test::loadVectors(std::string(GetParam()) + "/formulas.json")["vectors"];
    ASSERT_FALSE(vectors["suspicion_timeout"].empty());
    for (const auto& one : vectors["suspicion_timeout"]) {
        const base::Duration interval(one["interval_ns"].get<std::int64_t>());
        EXPECT_EQ(suspicionTimeout(one["mult"], one["n"], interval).count(),
                  one["timeout_ns"].get<std::int64_t>())
            << one;
    }
}

TEST_P(Formulas, PushPullScaleMatchesMemberlist) {
    const auto vectors = test::loadVectors(std::string(GetParam()) + "/formulas.json")["vectors"];
    ASSERT_FALSE(vectors["push_pull_scale"].empty());
    for (const auto& one : vectors["push_pull_scale"]) {
        const base::Duration interval(one["interval_ns"].get<std::int64_t>());
        EXPECT_EQ(pushPullScale(interval, one["n"]).count(), one["scaled_ns"].get<std::int64_t>())
            << one;
    }
}

INSTANTIATE_TEST_SUITE_P(BothGenerations, Formulas, ::testing::Values("v0.2.2", "head"));

Options valid() {
    Options options;
    options.name = "a";
    options.advertise = {base::IpAddress::v4(127, 0, 0, 1), 7946};
    return options;
}

TEST(Options, PresetsMatchMemberlist) {
    EXPECT_EQ(Options::preset(Timing::Lan).probeTimeout, 500ms);
    EXPECT_EQ(Options::preset(Timing::Wan).gossipInterval, 500ms);
    EXPECT_EQ(Options::preset(Timing::Wan).suspicionMult, 6u);
    EXPECT_EQ(Options::preset(Timing::Local).retransmitMult, 2u);
    EXPECT_EQ(Options::preset(Timing::Local).pushPullInterval, 15s);
    EXPECT_EQ(Options::preset(Timing::Local).gossipToTheDeadTime, 15s);
}

TEST(Options, DefaultsAreValid) {
    EXPECT_TRUE(valid().validate());
}

TEST(Options, ErrorNamesInvalidSetting) {
    const auto validationError = [](auto change) {
        Options options = valid();
        change(options);
        const auto status = options.validate();
        return status ? std::string("accepted") : std::string(status.error().text);
    };
    EXPECT_NE(validationError([](Options& o) { o.name.clear(); }).find("name"), std::string::npos);
    EXPECT_NE(validationError([](Options& o) { o.advertise.port = 0; }).find("port"),
              std::string::npos);
    EXPECT_NE(validationError([](Options& o) { o.advertise.ip = {}; }).find("address"),
              std::string::npos);
    EXPECT_NE(validationError([](Options& o) { o.versions.pCur = 6; }).find("protocol"),
              std::string::npos);
    EXPECT_NE(validationError([](Options& o) { o.versions.dMin = 9; }).find("delegate"),
              std::string::npos);
    EXPECT_NE(validationError([](Options& o) { o.tcpTimeout = 0s; }).find("TCP timeout"),
              std::string::npos);
    EXPECT_NE(validationError([](Options& o) { o.probeTimeout = -1s; }).find("probe timeout"),
              std::string::npos);
    EXPECT_NE(validationError([](Options& o) { o.gossipInterval = -1s; }).find("interval"),
              std::string::npos);
    EXPECT_NE(validationError([](Options& o) { o.retransmitMult = 0; }).find("retransmit"),
              std::string::npos);
    EXPECT_NE(validationError([](Options& o) {
                  o.allowed = *base::AllowList::parse(std::vector<std::string>{"10.0.0.0/8"});
              }).find("allowlist"),
              std::string::npos);
    EXPECT_NE(validationError([](Options& o) { o.udpBufferSize = 10; }).find("UDP buffer"),
              std::string::npos);
}

TEST(Options, CountsAreValidOnlyWithinTheirRanges) {
    const auto expectRange = [](auto Options::* field, std::uint32_t lowest, std::uint32_t highest,
                                std::string_view error) {
        for (const std::uint32_t value : {lowest - 1, lowest, highest, highest + 1}) {
            Options options = valid();
            options.*field = value;
            const auto status = options.validate();
            const bool isInRange = value >= lowest && value <= highest;
            EXPECT_EQ(status ? "" : std::string(status.error().text), isInRange ? "" : error)
                << value;
        }
    };
    expectRange(&Options::retransmitMult, 1, 100, "the retransmit multiplier must be 1 to 100");
    for (const auto field : {&Options::suspicionMult, &Options::suspicionMaxTimeoutMult}) {
        expectRange(field, 1, 100, "the suspicion multipliers must be 1 to 100");
    }
    expectRange(&Options::awarenessMaxMultiplier, 1, 1000,
                "the awareness multiplier must be 1 to 1000");
    for (const auto field : {&Options::indirectChecks, &Options::gossipNodes}) {
        expectRange(field, 0, kMaxFanOut,
                    "the indirect check count and the gossip node count must not exceed 64");
    }
    expectRange(&Options::udpBufferSize, 256, kMaxUdpPayload,
                "the UDP buffer size must be 256 to 65507 bytes");
}

}  // namespace
}  // namespace swimscope::swim
