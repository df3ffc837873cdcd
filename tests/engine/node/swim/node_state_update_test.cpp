#include <algorithm>

#include <gtest/gtest.h>

#include "engine/node/swim/limits.h"
#include "engine/node/swim/membership/transition.h"
#include "engine/node/wire/message_codec.h"
#include "tests/engine/node/swim/test_cluster.h"

namespace swimscope::swim {
namespace {

const base::Bytes kVersions{1, 5, 2, 0, 255, 0};

base::Bytes alive(std::string_view node, std::uint32_t incarnation, std::string_view meta = {},
                  const base::IpAddress& ip = kExternalAddress.ip) {
    return wire::encoded(
        wire::Alive{incarnation, node, ip.bytes(), 7946, base::asBytes(meta), kVersions});
}
base::Bytes suspect(std::string_view node, std::uint32_t incarnation, std::string_view from) {
    return wire::encoded(wire::Suspect{incarnation, node, from});
}
base::Bytes dead(std::string_view node, std::uint32_t incarnation, std::string_view from) {
    return wire::encoded(wire::Dead{incarnation, node, from});
}

/// A node that does not probe or sync, and receives only what the test injects.
struct PassiveNode {
    VirtualNetwork network;
    Host* host = nullptr;

    explicit PassiveNode(Options options = Options::preset(Timing::Lan)) {
        HostConfig config = namedConfig("us");
        config.options = options;
        config.options.probeInterval = {};
        config.options.pushPullInterval = {};
        host = &network.add(config);
    }
    PassiveNode& receive(base::Bytes bytes) {
        network.inject(*host, kExternalAddress, std::move(bytes));
        return *this;
    }
};

TEST(StateUpdates, EmitsOneEventPerStateChange) {
    PassiveNode passive;
    Host& self = *passive.host;
    passive.receive(alive("x", 1)).receive(suspect("x", 1, "y")).receive(alive("x", 2));
    passive.receive(suspect("x", 2, "y")).receive(dead("x", 2, "y")).receive(alive("x", 3));
    passive.receive(dead("x", 3, "x"));
    EXPECT_EQ(self.all<NodeJoined>().size(), 3u);
    EXPECT_EQ(self.all<NodeSuspected>().size(), 2u);
    EXPECT_EQ(self.all<NodeRefuted>().size(), 1u);
    EXPECT_EQ(self.all<NodeDied>().size(), 1u);
    EXPECT_EQ(self.all<NodeDied>().front().from, "y");
    EXPECT_EQ(self.all<NodeLeft>().size(), 1u);
}

TEST(StateUpdates, RejoinAfterLeaveEmitsJoin) {
    PassiveNode passive;
    passive.receive(alive("x", 1)).receive(dead("x", 1, "x"));
    passive.host->log.clear();
    passive.receive(alive("x", 2));
    EXPECT_EQ(passive.host->all<NodeJoined>().size(), 1u);
}

TEST(StateUpdates, DelayedAliveDoesNotOverrideSameIncarnation) {
    for (const base::Bytes& message :
         {suspect("x", 5, "y"), dead("x", 5, "y"), dead("x", 5, "x")}) {
        PassiveNode passive;
        passive.receive(alive("x", 1)).receive(message).receive(alive("x", 5));
        EXPECT_NE(passive.host->stateOf("x"), State::Alive);
    }
}

TEST(StateUpdates, AliveWithoutVersionsKeepsKnownVersions) {
    PassiveNode passive;
    passive.receive(alive("x", 1));
    passive.receive(wire::encoded(wire::Alive{2, "x", kExternalAddress.ip.bytes(), 7946, {}, {}}));
    const Member member = passive.host->node->find("x").value();
    EXPECT_EQ(member.incarnation, 2u);
    EXPECT_TRUE(base::equal(member.identity->versions().bytes(), kVersions));
}

bool isQueued(const Host& host, const base::Bytes& message) {
    const QueueSample sample = host.node->sampleQueue(/*maxEntries=*/100);
    return std::ranges::count(sample.entries, message, &QueueSample::Entry::message) > 0;
}

TEST(StateUpdates, NewNodeDoesNotReplaceBroadcastAboutReapedNode) {
    VirtualNetwork network;
    HostConfig config = namedConfig("us");
    config.options.gossipInterval = {};
    Host& self = network.add(config);
    network.inject(self, kExternalAddress, alive("x", 1));
    network.inject(self, kExternalAddress, dead("x", 1, "z"));
    ASSERT_TRUE(network.runUntil([&] { return self.hasEvent<NodeReaped>(); }, 60s));
    network.inject(self, kExternalAddress, alive("y", 1));
    EXPECT_TRUE(isQueued(self, dead("x", 1, "z")));
    EXPECT_TRUE(isQueued(self, alive("y", 1)));
}

TEST(StateUpdates, RefutationDoesNotChangeQueuedAlive) {
    PassiveNode passive;
    const Host& self = *passive.host;
    // The larger incarnation needs more bytes than the queue has reserved for the first message.
    passive.receive(suspect("us", 70'000, "y"));
    EXPECT_TRUE(isQueued(self, alive("us", 1, {}, self.address.ip)));
    EXPECT_TRUE(isQueued(self, alive("us", 70'001, {}, self.address.ip)));
}

TEST(StateUpdates, MetadataUpdateIncludesPreviousIdentity) {
    PassiveNode passive;
    passive.receive(alive("x", 1, "old"))
        .receive(alive("x", 2, "new"))
        .receive(alive("x", 3, "new"));
    const auto updates = passive.host->all<NodeUpdated>();
    ASSERT_EQ(updates.size(), 1u);
    EXPECT_EQ(base::asText(updates[0].before->meta()), "old");
    EXPECT_EQ(base::asText(updates[0].member.identity->meta()), "new");
}

TEST(StateUpdates, DifferentAddressEmitsConflict) {
    PassiveNode passive;
    const auto other = base::IpAddress::v4(10, 1, 1, 1);
    passive.receive(alive("x", 1)).receive(alive("x", 9, {}, other));
    const auto conflicts = passive.host->all<NodeNameConflict>();
    ASSERT_EQ(conflicts.size(), 1u);
    EXPECT_EQ(conflicts[0].other.ip, other);
    EXPECT_EQ(passive.host->node->find("x")->incarnation, 1u);
}

TEST(StateUpdates, RefutesWithHigherIncarnation) {
    PassiveNode passive;
    Host& self = *passive.host;
    passive.receive(suspect("us", 1, "y")).receive(dead("us", 40, "z"));
    const auto refutations = self.all<SelfRefuted>();
    ASSERT_EQ(refutations.size(), 2u);
    EXPECT_EQ(refutations[0].incarnation, 2u);
    EXPECT_EQ(refutations[0].suspectedBy, "y");
    EXPECT_EQ(refutations[1].incarnation, 41u);
    EXPECT_EQ(self.stateOf("us"), State::Alive);
    EXPECT_EQ(self.node->counters().health, 2u);
    EXPECT_EQ(self.all<HealthChanged>().back().score, 2u);
}

TEST(StateUpdates, AliveAtIncarnationZeroCreatesDeadRow) {
    PassiveNode passive;
    Host& self = *passive.host;
    passive.receive(alive("x", 0));
    EXPECT_EQ(self.stateOf("x"), State::Dead);
    EXPECT_EQ(self.all<NodeJoined>().size(), 1u);
    passive.receive(alive("x", 1));
    EXPECT_EQ(self.stateOf("x"), State::Alive);
    EXPECT_EQ(self.all<NodeJoined>().size(), 2u);
}

TEST(StateUpdates, ReclaimsDeadNameAfterDelayAndLeftNameImmediately) {
    Options options = Options::preset(Timing::Lan);
    options.deadNodeReclaimTime = 10s;
    PassiveNode passive(options);
    Host& self = *passive.host;
    const auto other = base::IpAddress::v4(10, 1, 1, 1);
    passive.receive(alive("x", 5)).receive(dead("x", 5, "y")).receive(alive("x", 1, {}, other));
    EXPECT_EQ(self.stateOf("x"), State::Dead);
    passive.network.run(11s);
    passive.receive(alive("x", 1, {}, other));
    EXPECT_EQ(self.stateOf("x"), State::Alive);
    EXPECT_EQ(self.node->find("x")->identity->address().ip, other);
    passive.receive(dead("x", 1, "x")).receive(alive("x", 1));
    EXPECT_EQ(self.stateOf("x"), State::Alive);
    EXPECT_EQ(self.node->find("x")->identity->address().ip, kExternalAddress.ip);
}

/// Creates a node that allows only 10.0.0.0/8.
PassiveNode makeRestrictedNode() {
    Options options = Options::preset(Timing::Lan);
    options.allowed = *base::AllowList::parse(std::vector<std::string>{"10.0.0.0/8"});
    return PassiveNode(options);
}

TEST(AllowedAddresses, DropsAliveFromOrAboutDisallowedAddress) {
    PassiveNode passive = makeRestrictedNode();
    Host& self = *passive.host;
    const base::Endpoint outside{base::IpAddress::v4(192, 0, 2, 1), 7946};
    passive.network.inject(self, outside, alive("x", 1));
    passive.receive(alive("x", 1, {}, outside.ip));
    EXPECT_EQ(self.stateOf("x"), std::nullopt);
    EXPECT_EQ(self.all<PeerInputRejected>().size(), 2u);
    passive.receive(alive("x", 1));
    EXPECT_EQ(self.stateOf("x"), State::Alive);
    // An address change is checked against the allow list before conflict detection.
    passive.receive(alive("x", 2, {}, outside.ip));
    EXPECT_FALSE(self.hasEvent<NodeNameConflict>());
}

TEST(AllowedAddresses, AcceptsOtherMessagesFromDisallowedAddress) {
    PassiveNode passive = makeRestrictedNode();
    Host& self = *passive.host;
    const base::Endpoint outside{base::IpAddress::v4(192, 0, 2, 1), 7946};
    passive.receive(alive("x", 1));
    passive.network.inject(self, outside, suspect("x", 1, "y"));
    EXPECT_EQ(self.stateOf("x"), State::Suspect);
}

TEST(StateUpdates, CountsAppliedUpdates) {
    PassiveNode passive;
    Host& self = *passive.host;
    passive.receive(alive("x", 1)).receive(alive("x", 1)).receive(suspect("x", 1, "y"));
    passive.receive(suspect("x", 0, "z")).receive(dead("x", 1, "y")).receive(dead("x", 1, "y"));
    const Counters counters = self.node->counters();
    // One update is for "x", and one is the local node's own alive message at startup.
    EXPECT_EQ(counters.aliveApplied, 2u);
    EXPECT_EQ(counters.suspectApplied, 1u);
    EXPECT_EQ(counters.deadApplied, 1u);
}

TEST(StateUpdates, CountsDegradedSuspicionTimeouts) {
    PassiveNode passive;
    for (const char* name : {"x", "y", "z", "w"}) {
        passive.receive(alive(name, 1));
    }
    passive.receive(suspect("x", 1, "y"));
    passive.network.run(30s);
    EXPECT_EQ(passive.host->stateOf("x"), State::Dead);
    EXPECT_EQ(passive.host->node->counters().timeoutsDegraded, 1u);
}

TEST(StateUpdates, DeclaresDeadAtSuspicionDeadline) {
    VirtualNetwork network;
    Host& self = network.add(namedConfig("us"));
    network.inject(self, kExternalAddress, alive("x", 1));
    network.inject(self, kExternalAddress, suspect("x", 1, "y"));
    const auto deadline = self.all<NodeSuspected>().front().deadline;
    EXPECT_EQ(deadline - network.now(), 3s);
    network.run(10s);
    ASSERT_EQ(self.all<NodeDied>().size(), 1u);
    EXPECT_EQ(self.all<NodeDied>().front().member.since, deadline);
    EXPECT_EQ(self.all<NodeDied>().front().from, "us");
}

TEST(StateUpdates, ConfirmationsShortenSuspicion) {
    Options options = Options::preset(Timing::Lan);
    VirtualNetwork network;
    HostConfig config = namedConfig("us");
    config.options = options;
    Host& self = network.add(config);
    for (const char* name : {"x", "y", "z", "w"}) {
        network.inject(self, kExternalAddress, alive(name, 1));
    }
    network.inject(self, kExternalAddress, suspect("x", 1, "y"));
    const auto first = self.all<NodeSuspected>().front().deadline;
    EXPECT_EQ(first - network.now(), 24s);
    network.inject(self, kExternalAddress, suspect("x", 1, "z"));
    network.inject(self, kExternalAddress, suspect("x", 1, "z"));
    network.inject(self, kExternalAddress, suspect("x", 1, "w"));
    const auto confirmed = self.all<SuspicionConfirmed>();
    ASSERT_EQ(confirmed.size(), 2u);
    EXPECT_LT(confirmed[0].deadline, first);
    EXPECT_EQ(confirmed[1].deadline - network.now(), 4s);
    EXPECT_EQ(confirmed[1].confirmations, 2u);
}

TEST(StateUpdates, RetransmittedConfirmationDoesNotShortenSuspicion) {
    VirtualNetwork network;
    HostConfig config = namedConfig("us");
    config.options = Options::preset(Timing::Lan);
    Host& self = network.add(config);
    for (const char* name : {"x", "y", "z", "w"}) {
        network.inject(self, kExternalAddress, alive(name, 1));
    }
    network.inject(self, kExternalAddress, suspect("x", 1, "y"));
    for (int copy = 0; copy < 3; ++copy) {
        network.inject(self, kExternalAddress, suspect("x", 1, "z"));
    }
    const auto confirmed = self.all<SuspicionConfirmed>();
    ASSERT_EQ(confirmed.size(), 1u);
    // A second confirmation would reduce the timeout to the minimum of 4 s.
    EXPECT_GT(confirmed[0].deadline - network.now(), 4s);
}

TEST(StateUpdates, VetoRejectsAlive) {
    std::optional<std::string> reason = "wrong datacenter";
    Options options;
    options.vetoAlive = [&reason](const PeerInfo&) { return reason; };
    PassiveNode passive(options);
    Host& self = *passive.host;
    passive.receive(alive("x", 1));
    EXPECT_FALSE(self.node->find("x"));
    ASSERT_TRUE(self.hasEvent<PeerInputRejected>());
    EXPECT_NE(self.all<PeerInputRejected>().front().reason.find("wrong datacenter"),
              std::string::npos);
    reason.reset();
    passive.receive(alive("x", 1));
    EXPECT_EQ(self.stateOf("x"), State::Alive);
}

TEST(StateUpdates, ReapsDeadAndLeftMembers) {
    TestCluster group(3);
    group.network.submit(group.b(), Leave{});
    group.network.kill(group.c());
    ASSERT_TRUE(group.runUntil([&] { return group.a().stateOf("c") == State::Dead; }));
    EXPECT_EQ(group.a().stateOf("b"), State::Left);
    EXPECT_TRUE(group.runUntil([&] { return group.a().node->members().size() == 1; }, 60s));
    EXPECT_EQ(group.a().all<NodeReaped>().size(), 2u);
}

TEST(StateUpdates, IgnoresUpdatesAboutSelfAfterLeave) {
    TestCluster pair(2);
    const auto id = pair.network.submit(pair.b(), Leave{});
    ASSERT_TRUE(pair.await(pair.b(), id));
    pair.network.inject(pair.b(), kExternalAddress, alive("b", 99, {}, pair.b().address.ip));
    pair.network.inject(pair.b(), kExternalAddress, suspect("b", 99, "a"));
    EXPECT_EQ(pair.b().stateOf("b"), State::Left);
    EXPECT_FALSE(pair.b().hasEvent<SelfRefuted>());
}

TEST(StateUpdates, RejectsOversizedNamesAndMetadata) {
    PassiveNode passive;
    Host& self = *passive.host;
    const std::string longName(kMaxNameBytes + 1, 'n');
    const std::string longMeta(kMaxPeerMetaBytes + 1, 'm');
    passive.receive(alive(longName, 1)).receive(alive("x", 1, longMeta));
    EXPECT_EQ(self.node->members().size(), 1u);
    EXPECT_EQ(self.node->counters().queued, 1u);
    passive.receive(alive("x", 1))
        .receive(suspect("x", 1, longName))
        .receive(dead("x", 1, longName));
    EXPECT_EQ(self.stateOf("x"), State::Alive);
    const auto rejections = self.all<PeerInputRejected>();
    ASSERT_EQ(rejections.size(), 4u);
    for (const PeerInputRejected& rejected : rejections) {
        EXPECT_LE(rejected.reason.text().size(), kMaxReasonBytes + 3);
    }
}

TEST(StateUpdates, AcceptsPeerMetadataAboveLocalLimit) {
    PassiveNode passive;
    passive.receive(alive("x", 1, std::string(600, 'm')));
    ASSERT_TRUE(passive.host->node->find("x"));
    EXPECT_EQ(passive.host->node->find("x")->identity->meta().size(), 600u);
}

TEST(StateUpdates, EnforcesTableByteLimit) {
    PassiveNode passive;
    Host& self = *passive.host;
    const std::string meta(kMaxPeerMetaBytes, 'm');
    const auto rows = kMaxTableBytes / kMaxPeerMetaBytes + 10;
    for (std::size_t i = 0; i < rows; ++i) {
        passive.receive(alive("n" + std::to_string(i), 1, meta));
    }
    std::size_t bytes = 0;
    for (const Member& member : self.node->members()) {
        bytes += member.name().size() + member.identity->meta().size();
    }
    EXPECT_LE(bytes, kMaxTableBytes);
    EXPECT_TRUE(self.hasEvent<PeerInputRejected>());
    // Shrinking a row frees space for a new one.
    passive.receive(alive("n0", 2, "small")).receive(alive("late", 1, "small"));
    EXPECT_TRUE(self.node->find("late"));
}

/// A dead message with the maximum incarnation cannot be refuted. The peer accepts the node again
/// after it has reaped the dead entry.
TEST(StateUpdates, RecoversFromDeadAtMaxIncarnation) {
    TestCluster pair(3, HostConfig());
    const std::string target = pair.b().node->options().name;
    pair.network.inject(pair.a(), kExternalAddress, dead(target, kMaxIncarnation, "x"));
    const auto hasState = [&](State state) {
        const auto member = pair.a().node->find(target);
        return member && member->state == state;
    };
    ASSERT_TRUE(hasState(State::Dead));
    EXPECT_TRUE(pair.runUntil([&] { return hasState(State::Alive); }, 600s));
}

TEST(StateUpdates, DropsBroadcastTooLargeForPacket) {
    HostConfig config;
    config.options.probeInterval = {};
    TestCluster pair(2, config);
    pair.network.run(10s);
    ASSERT_EQ(pair.a().node->counters().queued, 0u);
    pair.network.inject(pair.a(), kExternalAddress, alive("x", 1, std::string(2000, 'm')));
    EXPECT_EQ(pair.a().node->counters().queued, 1u);
    pair.network.run(1s);
    EXPECT_EQ(pair.a().node->counters().queued, 0u);
    // The oversized broadcast was dropped, but node "b" still learns about "x" through push/pull.
    EXPECT_TRUE(pair.runUntil([&] { return pair.b().node->find("x").has_value(); }, 60s));
}

}  // namespace
}  // namespace swimscope::swim
