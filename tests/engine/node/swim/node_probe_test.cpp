#include <algorithm>
#include <set>

#include <gtest/gtest.h>

#include "engine/node/wire/message_codec.h"
#include "tests/engine/node/swim/test_cluster.h"

namespace swimscope::swim {
namespace {

TEST(Probing, DirectAckMeasuresRoundTrip) {
    TestCluster pair(2);
    pair.b().delegate.ack = base::Bytes{9};
    ASSERT_TRUE(pair.runUntil([&] {
        const auto answers = pair.a().all<ProbeAnswered>();
        return !answers.empty() && !answers.back().payload.empty();
    }));
    const auto answer = pair.a().all<ProbeAnswered>().back();
    EXPECT_EQ(answer.kind, ProbeKind::Direct);
    EXPECT_EQ(answer.node, "b");
    EXPECT_EQ(answer.rtt, 2ms);
    EXPECT_EQ(base::toHex(answer.payload), "09");
}

TEST(Probing, DetectsFailureWithinBound) {
    TestCluster group(4);
    ASSERT_TRUE(group.converged);
    const auto killed = group.network.now();
    group.network.kill(group.b());
    ASSERT_TRUE(group.runUntil([&] { return group.network.converged(3); }, 60s));
    const auto elapsed = group.network.now() - killed;
    // Detection takes at most one probe round (4 s), plus the failing probe (2 s), plus the maximum
    // suspicion timeout (18 s).
    EXPECT_LT(elapsed, 4s + 2s + 18s);
    EXPECT_GE(elapsed, 3s);
    for (Host* host : {group.hosts[0], group.hosts[2], group.hosts[3]}) {
        EXPECT_EQ(host->all<NodeDied>().size(), 1u);
        EXPECT_EQ(host->stateOf("b"), State::Dead);
    }
}

TEST(Probing, FrozenNodeRefutesAfterResuming) {
    HostConfig config;
    config.options = Options::preset(Timing::Lan);
    TestCluster group(4, config);
    group.network.freeze(group.b());
    ASSERT_TRUE(group.runUntil([&] { return group.a().hasEvent<NodeSuspected>(); }));
    group.network.thaw(group.b());
    EXPECT_TRUE(group.runUntil([&] { return group.a().hasEvent<NodeRefuted>(); }));
    EXPECT_TRUE(group.b().hasEvent<SelfRefuted>());
    EXPECT_FALSE(group.a().hasEvent<NodeDied>());
    EXPECT_GT(group.a().node->find("b")->incarnation, 1u);
}

TEST(Probing, IndirectProbeBypassesCutLink) {
    TestCluster group(3);
    group.network.cut(group.a(), group.b());
    ASSERT_TRUE(group.runUntil([&] {
        for (const auto& answer : group.a().all<ProbeAnswered>()) {
            if (answer.kind == ProbeKind::Indirect && answer.node == "b") {
                return true;
            }
        }
        return false;
    }));
    group.network.run(30s);
    EXPECT_FALSE(group.a().hasEvent<NodeDied>());
    EXPECT_FALSE(group.a().hasEvent<UdpBlocked>());
}

TEST(Probing, HelpersNackUnreachableTarget) {
    TestCluster group(3);
    group.network.kill(group.b());
    ASSERT_TRUE(group.runUntil([&] { return group.a().hasEvent<ProbeFailed>(); }));
    const auto failed = group.a().all<ProbeFailed>().front();
    EXPECT_EQ(failed.nacksExpected, 1u);
    EXPECT_EQ(failed.nacksReceived, 1u);
    EXPECT_EQ(group.a().node->counters().health, 0u);
}

TEST(Probing, FailureWithoutHelpersRaisesHealthScore) {
    TestCluster pair(2);
    pair.network.kill(pair.b());
    ASSERT_TRUE(pair.runUntil([&] { return pair.a().hasEvent<ProbeFailed>(); }));
    EXPECT_EQ(pair.a().node->counters().health, 1u);
}

TEST(Probing, TcpFallbackKeepsNodeAliveWithoutUdp) {
    TestCluster pair(2);
    pair.network.cutDatagrams(pair.a(), pair.b());
    ASSERT_TRUE(pair.runUntil([&] { return pair.a().hasEvent<UdpBlocked>(); }));
    pair.network.run(30s);
    EXPECT_FALSE(pair.a().hasEvent<NodeSuspected>());
    EXPECT_EQ(pair.a().stateOf("b"), State::Alive);
}

TEST(Probing, BlockedUdpIsFatalWithoutTcpFallback) {
    HostConfig config;
    config.options.disableTcpPings = true;
    TestCluster pair(2, config);
    pair.network.cutDatagrams(pair.a(), pair.b());
    EXPECT_TRUE(pair.runUntil([&] { return pair.a().hasEvent<NodeDied>(); }, 60s));
}

/// Returns true if a suspected node refutes the suspicion when pings from the suspecting node are
/// its only way to learn of it.
bool pingTriggersRefutation(bool buddySystem) {
    VirtualNetwork network;
    HostConfig config = namedConfig("a");
    config.options.gossipInterval = {};
    config.options.buddySystem = buddySystem;
    Host& a = network.add(config);
    // Node "b" initiates no traffic, so it can learn of the suspicion only through a ping from node
    // "a".
    config = namedConfig("b");
    config.options.gossipInterval = {};
    config.options.probeInterval = {};
    config.options.pushPullInterval = {};
    Host& b = network.add(config);
    network.join(b, a);
    EXPECT_TRUE(network.runUntil([&] { return network.converged(2); }, 30s));
    // Drain the broadcast queue first, so that piggybacked gossip does not mask the buddy system.
    EXPECT_TRUE(network.runUntil([&] { return a.node->counters().queued == 0; }, 60s));
    network.inject(a, kExternalAddress, wire::encoded(wire::Suspect{1, "b", "x"}));
    EXPECT_EQ(a.stateOf("b"), State::Suspect);
    network.runUntil([&] { return b.hasEvent<SelfRefuted>(); }, 2s);
    return b.hasEvent<SelfRefuted>() && b.all<SelfRefuted>().front().suspectedBy == "a";
}

TEST(Probing, BuddySystemNotifiesSuspect) {
    EXPECT_TRUE(pingTriggersRefutation(/*buddySystem=*/true));
}

TEST(Probing, TcpFallbackCanBeDisabledPerNode) {
    HostConfig config;
    config.options.disableTcpPingsFor = [](std::string_view node) { return node == "b"; };
    TestCluster pair(2, config);
    pair.network.cutDatagrams(pair.a(), pair.b());
    EXPECT_TRUE(pair.runUntil([&] { return pair.a().hasEvent<NodeDied>(); }, 60s));
    // The TCP fallback is disabled only for pings to node "b". Node "b" therefore still reaches
    // node "a" over TCP and does not declare it dead.
    EXPECT_TRUE(pair.b().hasEvent<UdpBlocked>());
    EXPECT_FALSE(pair.b().hasEvent<NodeDied>());
}

TEST(Probing, TimesProbesAndCountsDegradedOnes) {
    TestCluster pair(2);
    pair.network.run(5s);
    const Counters baseline = pair.a().node->counters();
    EXPECT_EQ(baseline.probeTimes.max, 2 * pair.network.delay);
    EXPECT_EQ(baseline.probesDegraded, 0u);
    pair.network.kill(pair.b());
    ASSERT_TRUE(pair.runUntil([&] { return pair.a().node->counters().health > 0; }));
    ASSERT_TRUE(pair.runUntil([&] { return pair.a().node->counters().probesDegraded > 0; }));
    EXPECT_GE(pair.a().node->counters().probeTimes.max, 1s);
}

TEST(Probing, SendFailureStartsFallbackImmediately) {
    TestCluster pair(2);
    ASSERT_TRUE(pair.runUntil([&] { return pair.a().hasEvent<ProbeAnswered>(); }));
    pair.network.cutDatagrams(pair.a(), pair.b());
    const auto probes = pair.a().node->counters().probes;
    ASSERT_TRUE(pair.runUntil([&] { return pair.a().node->counters().probes > probes; }));
    const auto streams = pair.a().node->counters().streamsOut;
    pair.a().node->datagramFailed(pair.network.now(), pair.b().address,
                                  {io::Failure::Unreachable, base::verbatim("unreachable")});
    EXPECT_EQ(pair.a().node->counters().streamsOut, streams + 1);
}

TEST(Probing, ReportsALateAckOnlyWithinItsTime) {
    for (const base::Duration lateAckTime : {0ms, 100ms, 2000ms}) {
        HostConfig config;
        config.options.lateAckTime = lateAckTime;
        TestCluster pair(2, config);
        pair.b().delegate.ack = base::Bytes{9};
        pair.network.freeze(pair.b());
        ASSERT_TRUE(pair.runUntil([&] { return pair.a().hasEvent<ProbeFailed>(); }));
        pair.network.run(150ms);
        pair.a().log.clear();
        pair.network.thaw(pair.b());
        pair.network.run(pair.network.delay);

        auto late = pair.a().all<ProbeAnswered>();
        std::erase_if(late, [](const ProbeAnswered& ack) { return ack.kind != ProbeKind::Late; });
        ASSERT_EQ(late.size(), lateAckTime > 150ms ? 1u : 0u);
        for (const ProbeAnswered& ack : late) {
            EXPECT_EQ(ack.node, "b");
            EXPECT_EQ(ack.rtt, config.options.probeInterval + 150ms + pair.network.delay);
            EXPECT_EQ(ack.payload, base::Bytes{9});
        }
    }
}

TEST(Probing, SkipsMissedTicks) {
    TestCluster pair(2);
    const auto probes = pair.a().node->counters().probes;
    pair.network.freeze(pair.a());
    pair.network.run(100s);
    pair.network.thaw(pair.a());
    EXPECT_LE(pair.a().node->counters().probes, probes + 2);
}

TEST(Probing, StartsOneProbeAfterResuming) {
    // With fewer nodes, a tick can pass without a probe target.
    TestCluster group(4);
    group.a().log.clear();
    ASSERT_TRUE(group.runUntil([&] { return group.a().hasEvent<ProbeAnswered>(); }));
    const auto probes = group.a().node->counters().probes;
    group.network.freeze(group.a());
    group.network.run(100s);
    group.network.thaw(group.a());
    group.network.run(group.a().node->options().probeInterval / 2);
    EXPECT_EQ(group.a().node->counters().probes, probes + 1);
}

/// Blocks UDP between the two nodes, and raises the health score of node "a" by one.
void blockUdpAndRaiseHealthScore(TestCluster& pair) {
    pair.network.cutDatagrams(pair.a(), pair.b());
    pair.network.run(2s);
    pair.network.inject(pair.a(), kExternalAddress, wire::encoded(wire::Suspect{1, "a", "b"}));
    EXPECT_EQ(pair.a().node->counters().health, 1u);
}

TEST(Probing, TcpAckLowersHealthScore) {
    TestCluster pair(2);
    blockUdpAndRaiseHealthScore(pair);
    pair.network.run(5s);
    EXPECT_EQ(pair.a().node->counters().health, 0u);
}

TEST(Probing, DirectAckLowersHealthScore) {
    TestCluster pair(2);
    pair.network.inject(pair.a(), kExternalAddress, wire::encoded(wire::Suspect{1, "a", "b"}));
    ASSERT_EQ(pair.a().node->counters().health, 1u);
    pair.network.run(5s);
    EXPECT_EQ(pair.a().node->counters().health, 0u);
}

TEST(Probing, ReturnsToIntervalAfterSlowProbe) {
    TestCluster pair(2);
    blockUdpAndRaiseHealthScore(pair);
    pair.network.run(5s);
    pair.network.heal();
    pair.network.run(5s);
    const auto probes = pair.a().node->counters().probes;
    pair.network.run(10 * pair.a().node->options().probeInterval);
    EXPECT_LE(pair.a().node->counters().probes, probes + 10);
}

TEST(Probing, ExpectsNackOnlyFromSupportingHelper) {
    for (const bool isHelperOld : {false, true}) {
        VirtualNetwork network;
        HostConfig targetConfig = namedConfig("target");
        HostConfig helperConfig = namedConfig("helper");
        // Nacks were added in protocol version 4.
        targetConfig.options.versions.pMax = isHelperOld ? 4 : 3;
        helperConfig.options.versions.pMax = isHelperOld ? 3 : 4;
        helperConfig.options.probeInterval = {};
        Host& a = network.add(namedConfig("a"));
        Host& target = network.add(targetConfig);
        network.join(target, a);
        network.join(network.add(helperConfig), a);
        ASSERT_TRUE(network.runUntil([&] { return network.converged(3); }, 30s));
        network.kill(target);
        ASSERT_TRUE(network.runUntil([&] { return a.hasEvent<ProbeFailed>(); }, 30s));
        EXPECT_EQ(a.all<ProbeFailed>().front().nacksExpected, isHelperOld ? 0u : 1u);
    }
}

TEST(Probing, FailureDoesNotOverrideRefutation) {
    TestCluster pair(2);
    const auto probes = pair.a().node->counters().probes;
    pair.network.kill(pair.b());
    ASSERT_TRUE(pair.runUntil([&] { return pair.a().node->counters().probes > probes; }));
    const base::Endpoint& b = pair.b().address;
    pair.network.inject(pair.a(), b,
                        wire::encoded(wire::Alive{2, "b", b.ip.bytes(), b.port, {}, {}}));
    ASSERT_TRUE(pair.runUntil([&] { return pair.a().hasEvent<ProbeFailed>(); }));
    EXPECT_EQ(pair.a().stateOf("b"), State::Alive);
}

TEST(Probing, ClosesTcpFallbackToUnresponsivePeer) {
    HostConfig config;
    config.options.pushPullInterval = {};
    TestCluster pair(2, config);
    Node& node = *pair.a().node;
    std::set<io::ExchangeId> open;
    std::size_t opened = 0;
    // The peer accepts each connection and never responds.
    for (int step = 0; step < 100 && node.counters().probesFailed == 0; ++step) {
        const base::Instant now = node.deadline().value();
        node.expire(now);
        std::vector<io::Action> actions;
        node.takeActions(actions);
        for (const io::Action& action : actions) {
            if (const auto* dial = std::get_if<io::OpenStream>(&action)) {
                ++opened;
                open.insert(dial->id);
                node.streamOpened(now, dial->id);
            } else if (const auto* close = std::get_if<io::CloseStream>(&action)) {
                open.erase(close->id);
            }
        }
    }
    EXPECT_EQ(opened, 1u);
    EXPECT_TRUE(open.empty());
}

TEST(ApplicationPing, ReportsRoundTripTime) {
    TestCluster pair(2);
    const auto id = pair.network.submit(pair.a(), SendPing{"b"});
    const auto result = pair.await(pair.a(), id);
    ASSERT_TRUE(result);
    EXPECT_TRUE(result->ok);
    EXPECT_EQ(result->elapsed, 2ms);
}

TEST(ApplicationPing, FailsForDeadOrUnknownNode) {
    TestCluster pair(2);
    pair.network.kill(pair.b());
    const auto result = pair.await(pair.a(), pair.network.submit(pair.a(), SendPing{"b"}));
    ASSERT_TRUE(result);
    EXPECT_FALSE(result->ok);
    EXPECT_EQ(result->text, "No response from b");
    const auto unknown = pair.await(pair.a(), pair.network.submit(pair.a(), SendPing{"missing"}));
    EXPECT_EQ(unknown->text, "Unknown node: missing");
}

TEST(ApplicationPing, SendFailureEndsOnlyThePingToThatAddress) {
    TestCluster group(3);
    const CommandId toB = group.network.submit(group.a(), SendPing{"b"});
    const CommandId toC = group.network.submit(group.a(), SendPing{"c"});
    group.a().node->datagramFailed(group.network.now(), group.c().address,
                                   {io::Failure::Unreachable, base::verbatim("no route to host")});
    group.network.flush(group.a().address);
    group.network.run(5s);
    EXPECT_EQ(group.a().result(toB).value().text, "Ack from b");
    EXPECT_EQ(group.a().result(toC).value().text, "Cannot send a ping to c: no route to host");
    EXPECT_EQ(group.a().result(toC).value().cause.code, base::ErrorCode::Unreachable);
    EXPECT_EQ(std::ranges::count(group.a().all<CommandResult>(), toC, &CommandResult::id), 1);
}

}  // namespace
}  // namespace swimscope::swim
