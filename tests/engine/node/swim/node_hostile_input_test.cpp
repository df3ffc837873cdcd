#include <set>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "engine/common/io/contact_policy.h"
#include "engine/node/swim/limits.h"
#include "engine/node/wire/message_codec.h"
#include "engine/node/wire/stream_codec.h"
#include "tests/engine/node/swim/test_cluster.h"

namespace swimscope::swim {
namespace {

std::vector<std::string> listRejections(const Host& host) {
    std::vector<std::string> reasons;
    for (const PeerInputRejected& rejection : host.all<PeerInputRejected>()) {
        reasons.push_back(rejection.reason.text());
    }
    return reasons;
}

TEST(HostileInput, RowWithAnInvalidAddressDoesNotDiscardTheOtherRows) {
    TestCluster single(1);
    const base::Bytes versions{1, 5, 2, 0, 0, 0};
    const base::Bytes longAddress(17, 1);
    const std::vector<wire::PushNodeState> rows{
        {"broken", longAddress, 7001, {}, 1, 0, versions},
        {"sound", kExternalAddress.ip.bytes(), 7002, {}, 1, 0, versions}};
    single.network.exchange(single.a(), kExternalAddress, wire::encodePushPull(false, rows, {}));
    EXPECT_EQ(listRejections(single.a()),
              std::vector<std::string>{"node \"broken\" has an invalid address length (17 bytes)"});
    EXPECT_EQ(single.a().stateOf("broken"), std::nullopt);
    EXPECT_EQ(single.a().stateOf("sound"), State::Alive);
}

TEST(HostileInput, AliveWithoutVersionsDoesNotBypassTheVeto) {
    HostConfig config;
    config.options.vetoAlive = [](const PeerInfo&) { return std::optional<std::string>(); };
    TestCluster single(1, config);
    single.network.inject(
        single.a(), kExternalAddress,
        wire::encoded(wire::Alive{1, "x", kExternalAddress.ip.bytes(), 7001, {}, {}}));
    EXPECT_EQ(listRejections(single.a()),
              std::vector<std::string>{"node \"x\" rejected: missing protocol versions"});
    EXPECT_EQ(single.a().stateOf("x"), std::nullopt);
}

TEST(HostileInput, RelayedPingsAreBoundedAndExpire) {
    TestCluster single(1);
    const auto requestRelay = [&single](std::uint32_t seqNo) {
        wire::IndirectPing request;
        request.seqNo = seqNo;
        request.target = kExternalAddress.ip.bytes();
        request.port = 7001;
        request.node = "silent";
        single.network.inject(single.a(), kExternalAddress, wire::encoded(request));
    };
    for (std::uint32_t seqNo = 1; seqNo <= kMaxRelays + 1; ++seqNo) {
        requestRelay(seqNo);
    }
    const std::vector<std::string> expected{"indirect ping dropped: too many pending requests"};
    EXPECT_EQ(listRejections(single.a()), expected);
    single.network.run(15s);
    requestRelay(1);
    EXPECT_EQ(listRejections(single.a()), expected);
}

TEST(HostileInput, SendToAMemberWithoutAnAddressFails) {
    TestCluster single(1);
    const base::Bytes versions{1, 5, 2, 0, 0, 0};
    single.network.inject(single.a(), kExternalAddress,
                          wire::encoded(wire::Alive{1, "nowhere", {}, 7001, {}, versions}));
    ASSERT_EQ(single.a().stateOf("nowhere"), State::Alive);
    const CommandId id = single.network.submit(single.a(), SendReliable{"nowhere", base::Bytes{1}});
    EXPECT_EQ(single.await(single.a(), id).value().cause.code, base::ErrorCode::Unreachable);
}

TEST(HostileInput, PushPullCannotAddOrMoveANodeOutsideTheAllowList) {
    HostConfig config;
    config.options.allowed = *base::AllowList::parse(std::vector<std::string>{"10.0.0.0/8"});
    TestCluster pair(2, config);
    const base::Bytes versions{1, 5, 2, 0, 0, 0};
    const auto outside = base::IpAddress::v4(192, 0, 2, 1);
    const std::vector<wire::PushNodeState> rows{
        {"outside", outside.bytes(), 7001, {}, 1, 0, versions},
        {"b", outside.bytes(), 7002, {}, 9, 0, versions},
        {"inside", kExternalAddress.ip.bytes(), 7003, {}, 1, 0, versions}};
    pair.network.exchange(pair.a(), kExternalAddress, wire::encodePushPull(false, rows, {}));
    EXPECT_EQ(
        listRejections(pair.a()),
        (std::vector<std::string>{"node \"outside\" rejected: 192.0.2.1 is not in the allowlist",
                                  "node \"b\" rejected: 192.0.2.1 is not in the allowlist"}));
    EXPECT_EQ(pair.a().stateOf("outside"), std::nullopt);
    EXPECT_EQ(pair.a().stateOf("inside"), State::Alive);
    EXPECT_EQ(pair.a().node->find("b")->identity->address(), pair.b().address);
    EXPECT_FALSE(pair.a().hasEvent<NodeNameConflict>());
}

TEST(HostileInput, MemberListIsBounded) {
    HostConfig config;
    config.options.bulkEvents = true;
    TestCluster single(1, config);
    const base::Bytes versions{1, 5, 2, 0, 0, 0};
    std::vector<std::string> names;
    for (std::size_t i = 1; i <= kMaxMembers; ++i) {
        names.push_back(std::to_string(i));
    }
    std::vector<wire::PushNodeState> rows;
    for (const std::string& name : names) {
        rows.push_back({name, kExternalAddress.ip.bytes(), 7001, {}, 1, 0, versions});
    }
    single.network.exchange(single.a(), kExternalAddress, wire::encodePushPull(false, rows, {}));
    EXPECT_EQ(single.a().node->liveCount(), kMaxMembers);
    EXPECT_EQ(listRejections(single.a()),
              std::vector{"node \"" + names.back() + "\" rejected: the member list is full"});
}

TEST(HostileInput, NameWithControlCharactersIsSentOnlyToAResponder) {
    HostConfig config;
    config.options.contacts = std::make_shared<io::ContactPolicy>();
    TestCluster single(1, config);
    const base::Endpoint service{base::IpAddress::v4(10, 7, 7, 7), 6379};
    std::set<base::Endpoint> recipients;
    single.network.onPacket = [&recipients](const auto&, const base::Endpoint& to, auto) {
        recipients.insert(to);
    };
    const base::Bytes versions{1, 5, 2, 0, 0, 0};
    const std::string name = "x\r\nFLUSHALL\r\n";
    single.network.inject(
        single.a(), kExternalAddress,
        wire::encoded(wire::Alive{1, name, service.ip.bytes(), service.port, {}, versions}));
    ASSERT_EQ(single.a().stateOf(name), State::Alive);
    // The second ping names the service as the recipient of its ack.
    single.network.inject(single.a(), kExternalAddress,
                          wire::encoded(wire::Ping{1, "a", {}, 0, {}}));
    single.network.inject(single.a(), kExternalAddress,
                          wire::encoded(wire::Ping{2, "a", service.ip.bytes(), service.port, "y"}));
    const CommandId id = single.network.submit(single.a(), Join{{service.toString()}});
    single.network.run(1min);
    EXPECT_EQ(recipients, std::set{kExternalAddress});
    EXPECT_EQ(single.a().node->counters().streamsOut, 0u);
    EXPECT_EQ(single.a().result(id).value().text,
              "Cannot join any seed: 10.7.7.7:6379: a node name contains control characters, and "
              "the address has not responded yet");
}

/// Runs the timers of `node` until it opens a TCP connection, and responds with `response`. Returns
/// the time of the response. Drops all packets.
base::Instant respondToNextStream(Node& node, base::Instant now, const base::Bytes& response) {
    for (int step = 0; step < 100; ++step) {
        std::vector<io::Action> actions;
        node.takeActions(actions);
        for (const io::Action& action : actions) {
            if (const auto* open = std::get_if<io::OpenStream>(&action)) {
                node.streamOpened(now, open->id);
                node.streamData(now, open->id, response);
                return now;
            }
        }
        now = node.deadline().value();
        node.expire(now);
    }
    ADD_FAILURE() << "the node has opened no connection";
    return now;
}

TEST(HostileInput, JoinFailsIfTheSeedRespondsWithAnAck) {
    TestCluster single(1);
    single.a().node->submitCommand(single.network.now(), /*id=*/7, Join{{"10.7.7.7:7001"}});
    respondToNextStream(*single.a().node, single.network.now(), wire::encoded(wire::Ack{}));
    single.network.flush(single.a().address);
    const CommandResult result = single.a().result(7).value();
    EXPECT_EQ(result.text, "Cannot join any seed: unexpected response from 10.7.7.7:7001");
    EXPECT_EQ(result.cause.code, base::ErrorCode::Rejected);
}

TEST(HostileInput, TcpPingAcceptsOnlyItsOwnAck) {
    const base::Bytes versions{1, 5, 2, 0, 0, 0};
    const std::vector<wire::PushNodeState> rows{
        {"smuggled", kExternalAddress.ip.bytes(), 7001, {}, 1, 0, versions}};
    for (const base::Bytes& response : {wire::encoded(wire::Ack{0xffffffff, std::nullopt}),
                                        wire::encodePushPull(false, rows, {})}) {
        HostConfig config;
        config.options.pushPullInterval = {};
        TestCluster pair(2, config);
        Node& node = *pair.a().node;
        const base::Instant now = respondToNextStream(node, pair.network.now(), response);
        node.expire(now + node.options().probeInterval);
        EXPECT_EQ(pair.a().stateOf("b"), State::Suspect);
        EXPECT_EQ(pair.a().stateOf("smuggled"), std::nullopt);
    }
}

TEST(HostileInput, MergeVetoReceivesARowWithAnInvalidAddressAndState) {
    std::vector<std::pair<std::string, State>> received;
    HostConfig config;
    config.options.vetoMerge = [&received](std::span<const PeerInfo> peers) {
        for (const PeerInfo& peer : peers) {
            received.emplace_back(peer.identity->name(), peer.state);
        }
        return std::optional<std::string>();
    };
    TestCluster single(1, config);
    const base::Bytes versions{1, 5, 2, 0, 0, 0};
    const base::Bytes longAddress(17, 1);
    const std::vector<wire::PushNodeState> rows{
        {"broken", longAddress, 7001, {}, 1, 9, versions},
        {"sound", kExternalAddress.ip.bytes(), 7002, {}, 1, 0, versions}};
    single.network.exchange(single.a(), kExternalAddress, wire::encodePushPull(true, rows, {}));
    EXPECT_EQ(received, (decltype(received){{"broken", State::Dead}, {"sound", State::Alive}}));
    EXPECT_EQ(single.a().stateOf("broken"), std::nullopt);
    EXPECT_EQ(single.a().stateOf("sound"), State::Alive);
}

}  // namespace
}  // namespace swimscope::swim
