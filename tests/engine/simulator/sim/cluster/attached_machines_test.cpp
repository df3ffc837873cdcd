#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "engine/node/wire/message_codec.h"
#include "engine/node/wire/stream_codec.h"
#include "engine/simulator/sim/cluster/cluster.h"

namespace swimscope::sim {
namespace {

using namespace std::chrono_literals;

const base::Endpoint kClientAddress{base::IpAddress::v4(192, 0, 2, 9), 5000};
constexpr io::ExchangeId kStream{1};

/// Performs the queued actions and logs every input that it receives.
class FakeClient final : public io::StateMachine {
public:
    std::vector<io::Action> pendingActions;
    std::optional<base::Instant> due;
    std::string log;
    std::size_t bytes = 0;
    std::string text;

    void datagram(base::Instant, const base::Endpoint&, base::BytesView) override {
        log += "datagram ";
    }
    void datagramFailed(base::Instant, const base::Endpoint&, const io::NetworkError&) override {}
    void streamOpened(base::Instant, io::ExchangeId) override { log += "opened "; }
    void streamAccepted(base::Instant, io::ExchangeId id, const base::Endpoint&) override {
        log += "accepted ";
        pendingActions.push_back(io::CloseStream{id});
    }
    void streamData(base::Instant, io::ExchangeId, base::BytesView data) override {
        log += "data ";
        bytes += data.size();
        text += base::asText(data);
    }
    void streamEnded(base::Instant, io::ExchangeId) override { log += "ended "; }
    void streamFailed(base::Instant, io::ExchangeId, const io::NetworkError& error) override {
        log += error.reason + " ";
    }
    void resolved(base::Instant, io::ResolveId, std::span<const base::Endpoint> addresses,
                  const base::LocalizedText&) override {
        log += "resolved " + std::to_string(addresses.size()) + " ";
    }
    void expire(base::Instant now) override {
        if (due && *due <= now) {
            log += "expired ";
            due.reset();
        }
    }
    std::optional<base::Instant> deadline() const override { return due; }
    void takeActions(std::vector<io::Action>& out) override {
        out.clear();
        out.swap(pendingActions);
    }
};

ClusterOptions convergedOptions(std::size_t nodes) {
    ClusterOptions options;
    options.nodes = nodes;
    options.converged = true;
    return options;
}

io::SendDatagram pingTo(const base::Endpoint& to) {
    return {to, wire::encoded(wire::Ping{1, "", {}, 0, ""})};
}

void requestMemberList(FakeClient& client, const base::Endpoint& at) {
    client.pendingActions.push_back(io::OpenStream{kStream, at, 10s});
    client.pendingActions.push_back(
        io::SendOnStream{kStream, wire::encodePushPull(/*join=*/false, {}, {})});
}

TEST(AttachedMachine, ReceivesRepliesFromHosts) {
    Cluster cluster(convergedOptions(3));
    FakeClient client;
    const HostId id = cluster.attach(client, kClientAddress);
    client.pendingActions.push_back(pingTo(cluster.host(2).address()));
    requestMemberList(client, cluster.host(1).address());
    client.pendingActions.push_back(io::Resolve{{1}, "n-0003", 7946});
    cluster.drainActions(id);
    cluster.runFor(1s);
    for (const char* word : {"datagram ", "opened ", "data ", "ended ", "resolved 1 "}) {
        EXPECT_NE(client.log.find(word), std::string::npos) << client.log;
    }
    EXPECT_GT(client.bytes, 100u);
}

TEST(AttachedMachine, ExpiresAtDeadlineAndInvokesCallback) {
    Cluster cluster(convergedOptions(1));
    FakeClient client;
    int calls = 0;
    const HostId id = cluster.attach(client, kClientAddress, [&calls] { ++calls; });
    client.due = cluster.now() + 3s;
    cluster.drainActions(id);
    cluster.runFor(2s);
    EXPECT_EQ(client.log, "");
    cluster.runFor(2s);
    EXPECT_EQ(client.log, "expired ");
    EXPECT_EQ(calls, 3);
}

TEST(AttachedMachine, ReachesAllPartitionGroupsButNotDeadHosts) {
    Cluster cluster(convergedOptions(4));
    FakeClient client;
    const HostId id = cluster.attach(client, kClientAddress);
    Partition split;
    split.groups = {{1, 2}, {3, 4}};
    ASSERT_TRUE(cluster.apply(split));
    ASSERT_TRUE(cluster.apply(Kill{4}));
    for (HostId host = 1; host <= 4; ++host) {
        client.pendingActions.push_back(pingTo(cluster.host(host).address()));
    }
    requestMemberList(client, cluster.host(4).address());
    cluster.drainActions(id);
    cluster.runFor(1s);
    EXPECT_NE(client.log.find("connection refused"), std::string::npos);
    std::size_t answers = 0;
    for (std::size_t at = client.log.find("datagram "); at != std::string::npos;
         at = client.log.find("datagram ", at + 1)) {
        ++answers;
    }
    EXPECT_EQ(answers, 3u) << client.log;
}

TEST(AttachedMachine, ObservesDisabledProcessParts) {
    for (const auto& [part, answer] : {std::pair(Disable::Subsystem::Tcp, "datagram opened "),
                                       {Disable::Subsystem::Gossip, "opened "}}) {
        Cluster cluster(convergedOptions(3));
        FakeClient client;
        const HostId id = cluster.attach(client, kClientAddress);
        ASSERT_TRUE(cluster.apply(Disable{2, part}));
        client.pendingActions.push_back(pingTo(cluster.host(2).address()));
        cluster.drainActions(id);
        cluster.runFor(1s);
        requestMemberList(client, cluster.host(2).address());
        cluster.drainActions(id);
        cluster.runFor(1s);
        EXPECT_EQ(client.log.substr(0, std::string(answer).size()), answer) << client.log;
        EXPECT_EQ(client.log.find("data "), std::string::npos) << client.log;
    }
}

TEST(AttachedMachine, ReceivesSerfAgentState) {
    ClusterOptions options = convergedOptions(3);
    options.simulateSerf = true;
    Cluster cluster(options);
    FakeClient client;
    const HostId id = cluster.attach(client, kClientAddress);
    ASSERT_TRUE(cluster.apply(LeaveGracefully{3}));
    cluster.runFor(120s);
    requestMemberList(client, cluster.host(1).address());
    cluster.drainActions(id);
    cluster.runFor(1s);
    EXPECT_NE(client.text.find("LeftMembers\x91\xa6n-0003"), std::string::npos);
}

TEST(AttachedMachine, PortForwardCarriesOnlyTcp) {
    Cluster cluster(convergedOptions(2));
    FakeClient client;
    const HostId id = cluster.attach(client, kClientAddress);
    const base::Endpoint forwarded{base::IpAddress::v4(127, 0, 0, 1), 17946};
    cluster.forwardPort(forwarded, 2);
    client.pendingActions.push_back(pingTo(forwarded));
    requestMemberList(client, forwarded);
    cluster.drainActions(id);
    cluster.runFor(1s);
    EXPECT_EQ(client.log, "opened data ended ");
}

TEST(AttachedMachine, DoesNotAffectHosts) {
    const auto run = [](bool observed) {
        auto options = convergedOptions(10);
        options.link.loss = 0.2;
        Cluster cluster(options);
        FakeClient client;
        const HostId id = cluster.attach(client, kClientAddress);
        for (int i = 0; observed && i < 100; ++i) {
            cluster.scheduleAt(base::Instant{} + i * 500ms, [&cluster, &client, id, i] {
                const auto host = static_cast<HostId>(1 + i % 10);
                client.pendingActions.push_back(io::OpenStream{
                    {static_cast<std::uint64_t>(2 * i + 1)}, cluster.host(host).address(), 1s});
                cluster.drainActions(id);
            });
        }
        cluster.runFor(60s);
        return std::vector<std::uint64_t>{cluster.statistics().suspicions(), cluster.stepCount()};
    };
    const auto baseline = run(false);
    const auto observed = run(true);
    EXPECT_EQ(baseline[0], observed[0]);
    EXPECT_GT(baseline[0], 0u);
    EXPECT_LT(baseline[1], observed[1]);
}

}  // namespace
}  // namespace swimscope::sim
