#include "engine/monitor/poller/gossip/gossip_sampler.h"

#include <algorithm>
#include <set>

#include <gtest/gtest.h>

#include "engine/node/swim/node.h"
#include "engine/node/wire/message_codec.h"
#include "tests/support/polled_cluster.h"

namespace swimscope::poller {
namespace {

using namespace std::chrono_literals;
using test::convergedCluster;
using test::PolledCluster;

/// Fetches the member list once and starts gossip sampling.
PollerCommandId startSampling(PolledCluster& polled, double perSecond = 0) {
    polled.run(FetchMembers{polled.addressOf(sim::HostId{1})});
    return polled.command(SampleGossip{perSecond});
}

TEST(GossipSampler, PingsLiveMembersInTurn) {
    PolledCluster polled(convergedCluster(3));
    startSampling(polled);
    polled.cluster.runFor(2s);
    std::set<std::string> names;
    for (const PingCompleted& pinged : polled.all<PingCompleted>()) {
        EXPECT_TRUE(pinged.rtt) << pinged.node;
        names.insert(pinged.node);
    }
    EXPECT_EQ(names.size(), 3u);
    EXPECT_LE(polled.poller().counters().datagramsSent - polled.all<PingCompleted>().size(), 1u)
        << "one ping may be in flight";
}

TEST(GossipSampler, PingsAHealthyNodeAtMostEveryTwoSeconds) {
    for (const double rate : {4.0, 50.0}) {
        PolledCluster polled(convergedCluster(3));
        startSampling(polled, rate);
        polled.cluster.runFor(19s);
        EXPECT_EQ(polled.poller().counters().datagramsSent, 3 * 10u) << rate;
    }
}

TEST(GossipSampler, RequestedPingTimesOutAlsoAfterAStop) {
    PolledCluster polled(convergedCluster(3));
    startSampling(polled);
    ASSERT_TRUE(polled.cluster.apply(sim::Kill{sim::HostId{3}}));
    const std::string target = sim::defaultHostName(sim::HostId{3});
    const PollerCommandId id = polled.command(PingMember{target});
    polled.command(StopPolling{});
    polled.cluster.runFor(2s);
    const PollerResult result = polled.all<PollerResult>().back();
    EXPECT_EQ(result.id, id);
    EXPECT_FALSE(result.ok);
    EXPECT_EQ(result.text, "No response from " + target);
}

TEST(GossipSampler, StartsOnceMembersAreKnown) {
    PolledCluster polled(convergedCluster(3));
    polled.command(SampleGossip{});
    polled.cluster.runFor(1s);
    EXPECT_TRUE(polled.all<PingCompleted>().empty());
    polled.run(FetchMembers{polled.addressOf(sim::HostId{1})});
    polled.cluster.runFor(2s);
    EXPECT_FALSE(polled.all<PingCompleted>().empty());
}

TEST(GossipSampler, ReportsSuspectAndDeadWithSender) {
    PolledCluster polled(convergedCluster(5));
    startSampling(polled, 20);
    polled.cluster.runFor(1s);
    ASSERT_TRUE(polled.cluster.apply(sim::Kill{sim::HostId{3}}));
    const std::string target = sim::defaultHostName(sim::HostId{3});
    const auto about = [&](GossipKind kind) {
        const auto all = polled.all<GossipReceived>();
        return std::count_if(all.begin(), all.end(), [&](const GossipReceived& gossip) {
            return gossip.kind == kind && gossip.node == target && !gossip.sender.empty() &&
                   gossip.sender != target;
        });
    };
    EXPECT_TRUE(polled.cluster.runUntil(
        [&] { return about(GossipKind::Suspect) > 0 && about(GossipKind::Dead) > 0; }, 60s));
    const auto all = polled.all<GossipReceived>();
    EXPECT_TRUE(all.front().isFirst);
    EXPECT_TRUE(std::any_of(all.begin(), all.end(),
                            [](const GossipReceived& gossip) { return gossip.senderCount > 1; }));
    EXPECT_EQ(polled.poller().counters().gossip, all.size());
    const auto pinged = polled.all<PingCompleted>();
    EXPECT_TRUE(std::any_of(pinged.begin(), pinged.end(), [&](const PingCompleted& entry) {
        return entry.node == target && !entry.rtt;
    }));
}

/// Gossip that is piggybacked on an ack to the poller uses up one of its retransmissions. The
/// poller must therefore pass a copy to the local node.
TEST(GossipSampler, CapturedGossipCanBeInjectedIntoNode) {
    PolledCluster polled(convergedCluster(5));
    polled.poller().setGossipCapture(true);
    startSampling(polled, 20);
    ASSERT_TRUE(polled.cluster.apply(sim::Kill{sim::HostId{3}}));
    const std::string target = sim::defaultHostName(sim::HostId{3});
    swim::Options options = swim::Options::preset(swim::Timing::Lan);
    options.name = "beside";
    options.advertise = *base::Endpoint::parse("10.0.9.9:7946");
    swim::Delegate delegate;
    swim::Node node(options, {}, delegate, 1);
    node.start(polled.cluster.now());
    const base::Bytes versions{1, 5, 2, 0, 255, 0};
    const base::Endpoint sender = *base::Endpoint::parse("10.0.9.8:7946");
    const base::Bytes aliveMessage =
        wire::encoded(wire::Alive{1, target, sender.ip.bytes(), 7946, {}, versions});
    node.injectGossip(polled.cluster.now(), sender, wire::MessageType::Alive,
                      base::BytesView(aliveMessage).subspan(1));
    ASSERT_TRUE(node.find(target));
    std::vector<GossipMessage> gossip;
    EXPECT_TRUE(polled.cluster.runUntil(
        [&] {
            polled.poller().takeGossip(gossip);
            for (const GossipMessage& message : gossip) {
                node.injectGossip(polled.cluster.now(), message.from, message.type, message.body);
            }
            const auto member = node.find(target);
            return member && member->state == swim::State::Dead;
        },
        60s));
    EXPECT_EQ(node.counters().messages, swim::Counters().messages)
        << "the node received no messages directly";
}

TEST(GossipSampler, RetriesMissedPingOutOfOrder) {
    PolledCluster polled(convergedCluster(40));
    startSampling(polled);
    const std::string target = sim::defaultHostName(sim::HostId{3});
    ASSERT_TRUE(
        polled.cluster.apply(sim::Block{{sim::HostId{3}, sim::kNoHost}, sim::Transport::Datagram}));
    const auto misses = [&] {
        const auto pinged = polled.all<PingCompleted>();
        return std::count_if(pinged.begin(), pinged.end(), [&](const PingCompleted& entry) {
            return entry.node == target && !entry.rtt;
        });
    };
    ASSERT_TRUE(polled.cluster.runUntil([&] { return misses() > 0; }, 30s));
    const std::size_t before = polled.all<PingCompleted>().size();
    ASSERT_TRUE(polled.cluster.runUntil([&] { return misses() > 3; }, 30s));
    EXPECT_LT(polled.all<PingCompleted>().size() - before, 40u)
        << "the retry waited for a full round";
}

TEST(GossipSampler, ReportsUserMessages) {
    PolledCluster polled(convergedCluster(5));
    startSampling(polled, 50);
    ASSERT_TRUE(polled.cluster.apply(
        sim::BroadcastText{sim::HostId{1}, base::toBytes(std::string_view("deploy"))}));
    EXPECT_TRUE(polled.cluster.runUntil(
        [&] {
            const auto all = polled.all<GossipReceived>();
            return std::any_of(all.begin(), all.end(), [](const GossipReceived& gossip) {
                return gossip.kind == GossipKind::User && base::asText(gossip.bytes) == "deploy";
            });
        },
        30s));
}

TEST(GossipSampler, CapsRateAndReportsIt) {
    PolledCluster polled(convergedCluster(3));
    const PollerCommandId id = startSampling(polled, 1000);
    const auto before = polled.poller().counters().pings;
    polled.cluster.runFor(10s);
    EXPECT_LE(polled.poller().counters().pings - before, 501u);
    const auto results = polled.all<PollerResult>();
    EXPECT_TRUE(std::any_of(results.begin(), results.end(), [&](const PollerResult& result) {
        return result.id == id && !result.final;
    }));
    EXPECT_FALSE(polled.result(id));
    polled.command(StopPolling{});
    EXPECT_TRUE(polled.result(id));
}

TEST(GossipSampler, SendsNoBurstAfterSuspend) {
    PollerContext context(PollerOptions{}, wire::Security{}, /*seed=*/1);
    auto view = std::make_shared<MemberView>();
    view->observer = "a";
    auto record = wire::Identity::create("a", *base::Endpoint::parse("10.0.0.1:7946"), {}, {});
    view->rows.edit().push_back({std::move(record), 1, wire::NodeState::Alive});
    context.knownMembers.addView(view);
    GossipSampler sampler(context);
    base::Instant now{1h};
    sampler.handleCommand(now, 1, SampleGossip{});
    now += 1h;
    for (int i = 0; i < 10; ++i) {
        sampler.expire(now);
    }
    EXPECT_EQ(context.sender.packetsSent(), 2u) << "one before the pause and one after it";
}

TEST(GossipSampler, NewCommandReplacesActiveOne) {
    PolledCluster polled(convergedCluster(3));
    const PollerCommandId first = startSampling(polled);
    const PollerCommandId second = polled.command(SampleGossip{1});
    EXPECT_TRUE(polled.result(first));
    EXPECT_FALSE(polled.result(second));
}

TEST(GossipSampler, RejectsMalformedGossip) {
    PollerContext context(PollerOptions{}, wire::Security{}, /*seed=*/1);
    GossipSampler sampler(context);
    const base::Bytes junk{0xc1};
    EXPECT_FALSE(sampler.handleGossip({}, {}, wire::MessageType::Alive, junk))
        << "sampling has not started";
    sampler.handleCommand({}, 1, SampleGossip{});
    EXPECT_TRUE(sampler.handleGossip({}, {}, wire::MessageType::Alive, junk));
    ASSERT_EQ(context.events.size(), 1u);
    EXPECT_TRUE(std::holds_alternative<InputRejected>(context.events[0]));
}

TEST(DecodeGossip, RejectsOversizedNamesAndPayloads) {
    const auto decodes = [](wire::MessageType type, const auto& message) {
        base::LocalizedText reason;
        const base::Bytes bytes = wire::encoded(message);
        return decodeGossip(type, base::BytesView(bytes).subspan(1), reason).has_value();
    };
    const std::string oversized(kMaxNameBytes + 1, 'x');
    wire::Dead dead;
    dead.node = "a";
    EXPECT_TRUE(decodes(wire::MessageType::Dead, dead));
    dead.from = oversized;
    EXPECT_FALSE(decodes(wire::MessageType::Dead, dead));
    wire::Alive alive;
    alive.node = oversized;
    EXPECT_FALSE(decodes(wire::MessageType::Alive, alive));
    base::LocalizedText reason;
    EXPECT_TRUE(decodeGossip(wire::MessageType::User, base::Bytes(10'000), reason));
    EXPECT_FALSE(decodeGossip(wire::MessageType::User, base::Bytes(20'000), reason));
}

TEST(DecodeGossip, DecodesAllFields) {
    base::LocalizedText reason;
    const base::Bytes meta{1, 2};
    const base::Bytes address{10, 0, 0, 9};
    wire::Alive alive;
    alive.node = "c";
    alive.incarnation = 4;
    alive.addr = address;
    alive.port = 7947;
    alive.meta = meta;
    const base::Bytes announced = wire::encoded(alive);
    auto gossip =
        decodeGossip(wire::MessageType::Alive, base::BytesView(announced).subspan(1), reason);
    ASSERT_TRUE(gossip) << reason;
    EXPECT_EQ(gossip->address.toString(), "10.0.0.9:7947");
    EXPECT_EQ(gossip->bytes, meta);
    EXPECT_EQ(gossip->incarnation, 4u);
    const base::Bytes deadMessage = wire::encoded(wire::Dead{5, "c", "c"});
    gossip = decodeGossip(wire::MessageType::Dead, base::BytesView(deadMessage).subspan(1), reason);
    ASSERT_TRUE(gossip) << reason;
    EXPECT_EQ(gossip->kind, GossipKind::Dead);
    EXPECT_EQ(gossip->from, gossip->node) << "a graceful leave";
}

TEST(GossipSampler, NegativeRateStopsSampling) {
    PolledCluster polled(convergedCluster(3));
    const PollerCommandId sampler = startSampling(polled);
    polled.cluster.runFor(1s);
    const PollerCommandId off = polled.command(SampleGossip{-1});
    const auto results = polled.all<PollerResult>();
    for (const PollerCommandId id : {sampler, off}) {
        EXPECT_TRUE(std::any_of(results.begin(), results.end(), [&](const PollerResult& result) {
            return result.id == id && result.final && result.ok;
        }));
    }
    const auto pings = polled.poller().counters().pings;
    polled.cluster.runFor(2s);
    EXPECT_EQ(polled.poller().counters().pings, pings);
}

}  // namespace
}  // namespace swimscope::poller
