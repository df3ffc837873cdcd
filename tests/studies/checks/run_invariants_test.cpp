#include "tests/studies/checks/run_invariants.h"

#include <gtest/gtest.h>

#include "engine/node/swim/limits.h"
#include "tests/studies/checks/invariant_fixture.h"

namespace swimscope::sim {
namespace {

using namespace std::chrono_literals;
using swim::State;
using test::InvariantFixture;
using test::simMember;

TEST(RunInvariants, DetectsQueueOverLimit) {
    InvariantFixture<QueuesWithinLimits> trial;
    trial.checker.onSample(trial.truth, 1, {{}, true, std::nullopt, swim::kMaxQueuedBroadcasts});
    EXPECT_EQ(trial.violations(), 0u);
    trial.checker.onSample(trial.truth, 1,
                           {{}, true, std::nullopt, swim::kMaxQueuedBroadcasts + 1});
    EXPECT_EQ(trial.violations(), 1u);
}

TEST(RunInvariants, DetectsDeadlineInThePast) {
    InvariantFixture<DeadlinesInFuture> trial;
    const base::Instant now(5s);
    trial.checker.onSample(trial.truth, 1, {now, true, now + 1ns, 0});
    trial.checker.onSample(trial.truth, 1, {now, true, std::nullopt, 0});
    trial.checker.onSample(trial.truth, 1, {now, false, now, 0});
    EXPECT_EQ(trial.violations(), 0u);
    trial.checker.onSample(trial.truth, 1, {now, true, now, 0});
    EXPECT_EQ(trial.violations(), 1u);
}

TEST(RunInvariants, DetectsOversizedPacket) {
    InvariantFixture<PacketsWithinBufferSize> trial(ClusterOptions{});
    trial.checker.onMessage({.from = 1, .to = 2, .size = 1405});
    trial.checker.onMessage({.from = 1, .to = 3, .size = 1406});
    trial.checker.onMessage({.from = 2, .to = 3, .size = 2001});
    trial.checker.onFaultApplied(trial.truth, trial.now,
                                 SendText{2, 3, base::Bytes(2000), /*reliable=*/false});
    ClusterOptions single;
    single.nodes = 1;
    trial.checker.finish(Cluster(single));
    ASSERT_EQ(trial.violations(), 1u);
    EXPECT_EQ(trial.checker.violations().stored()[0].text,
              "a UDP packet has 1406 bytes, but only 1405 are allowed");
}

TEST(RunInvariants, DetectsExcessiveProbeRate) {
    ClusterOptions options;
    options.node.probeInterval = 10s;
    InvariantFixture<ProbeRateWithinLimit> trial(options);
    trial.feed(swim::ProbeFailed{"n-0002", 0, 0});
    trial.now += options.node.probeInterval;
    for (std::size_t i = 0; i < ProbeRateWithinLimit::kMaxProbesPerInterval; ++i) {
        trial.feed(swim::ProbeFailed{"n-0002", 0, 0});
    }
    trial.feed(swim::ProbeAnswered{"n-0002", swim::ProbeKind::Application, 1ms, {}});
    EXPECT_EQ(trial.violations(), 0u);
    trial.feed(swim::ProbeAnswered{"n-0002", swim::ProbeKind::Direct, 1ms, {}});
    EXPECT_EQ(trial.violations(), 1u);
}

TEST(RunInvariants, DetectsFailedProbeOfHealthyHost) {
    InvariantFixture<NoFalseDeath> trial;
    trial.truth.host(3).affected = true;
    trial.truth.degraded = true;
    trial.feed(swim::ProbeFailed{"n-0003", 0, 0});
    EXPECT_EQ(trial.violations(), 0u);
    trial.feed(swim::ProbeFailed{"n-0002", 0, 0});
    EXPECT_EQ(trial.violations(), 1u);
}

TEST(RunInvariants, DetectsDeathOfHealthyHost) {
    InvariantFixture<NoFalseDeath> trial;
    trial.feed(swim::NodeDied{simMember("n-0002", 1, State::Dead), "n-0003"});
    EXPECT_EQ(trial.violations(), 1u);
    trial.truth.host(3).running = false;
    trial.feed(swim::NodeDied{simMember("n-0003", 1, State::Dead), "n-0002"});
    EXPECT_EQ(trial.violations(), 1u);
}

TEST(RunInvariants, AllowsFalseDeathInDegradedCluster) {
    InvariantFixture<NoFalseDeath> trial;
    trial.truth.degraded = true;
    trial.feed(swim::NodeDied{simMember("n-0002", 1, State::Dead), "n-0003"});
    EXPECT_EQ(trial.violations(), 0u);
}

TEST(RunInvariants, AllowsSuspicionUnderPacketLoss) {
    InvariantFixture<NoFalseDeath> trial;
    ClusterOptions options;
    options.link.loss = 0.1;
    trial.checker = InvariantChecker::withAllInvariants(options);
    trial.feed(swim::ProbeFailed{"n-0002", 0, 0});
    trial.feed(swim::NodeDied{simMember("n-0002", 1, State::Dead), "n-0003"});
    EXPECT_EQ(trial.violations(), 0u);
}

/// Simulates a broadcast from host 2 that reaches only `receivers`, and returns the number of
/// violations.
std::size_t countMissedDeliveries(std::uint32_t mult, const std::vector<HostId>& receivers) {
    InvariantFixture<BroadcastsDelivered> trial(mult);
    BroadcastsDelivered rule(mult);
    Violations findings;
    const base::Bytes bytes = base::toBytes(std::string_view("update"));
    rule.onFaultApplied(trial.truth, base::Instant(1s), BroadcastText{2, bytes}, findings);
    const swim::Event event = swim::MessageReceived{{}, swim::MessageTransport::Packet, bytes};
    for (const HostId host : receivers) {
        rule.onEvent({trial.truth, host, {}, event, kNoHost, nullptr, {}, {}, true}, findings);
    }
    rule.onRunEnded(trial.truth, base::Instant(2s), findings);
    EXPECT_EQ(findings.count(), 0u);
    rule.onRunEnded(trial.truth, base::Instant(2s) + kBroadcastTimeout, findings);
    return findings.count();
}

TEST(RunInvariants, DetectsMissedBroadcast) {
    EXPECT_EQ(countMissedDeliveries(40, {1, 3}), 0u);
    EXPECT_EQ(countMissedDeliveries(40, {1}), 1u);
    EXPECT_EQ(countMissedDeliveries(40, {}), 2u);
}

TEST(RunInvariants, SkipsDeliveryCheckAtLowRetransmitLimit) {
    EXPECT_EQ(countMissedDeliveries(4, {}), 0u);
}

}  // namespace
}  // namespace swimscope::sim
