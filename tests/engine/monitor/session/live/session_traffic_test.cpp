// Checks what whole sessions send to a simulated cluster, and which responses they trust.

#include <map>

#include <gtest/gtest.h>

#include "engine/node/swim/membership/member_table.h"
#include "tests/engine/monitor/session/live/session_harness.h"
#include "tests/support/simulated_host.h"

namespace swimscope::session {
namespace {

using namespace std::chrono_literals;

sim::ClusterOptions threeNodeCluster() {
    sim::ClusterOptions options;
    options.nodes = 3;
    options.converged = true;
    options.inMemoryPushPull = false;
    return options;
}

/// A session whose outgoing traffic is recorded by destination.
struct TappedSession {
    struct Traffic {
        std::size_t packets = 0;
        std::size_t connections = 0;
        std::string bytes;
    };

    explicit TappedSession(AccessMode mode, const sim::ClusterOptions& options = threeNodeCluster())
        : cluster(options), host(cluster), settings(host.makeSettings(mode)) {
        settings.seeds = {cluster.addressOf(1).toString()};
        host.context.tuneNode = [](swim::Options& node) { node.enableCompression = false; };
        host.onAction = [this](const io::Action& action) { record(action); };
    }
    void record(const io::Action& action) {
        if (const auto* packet = std::get_if<io::SendDatagram>(&action)) {
            ++sent[packet->to].packets;
            sent[packet->to].bytes += base::asText(packet->bytes);
        } else if (const auto* open = std::get_if<io::OpenStream>(&action)) {
            ++sent[open->to].connections;
        }
    }
    bool hasFinding(diagnosis::CauseCode cause) const {
        return std::ranges::count(host.status().findings, cause, &diagnosis::Finding::cause) > 0;
    }

    sim::Cluster cluster;
    SimulatedHost host;
    LiveSettings settings;
    std::map<base::Endpoint, Traffic> sent;
};

TEST(SessionTraffic, NeverReachesALoopbackAddressThatAPeerAdvertises) {
    const base::Endpoint service{base::IpAddress::v4(127, 0, 0, 1), 11211};
    for (const AccessMode mode : {AccessMode::Observe, AccessMode::Join}) {
        TappedSession tapped(mode);
        ASSERT_TRUE(tapped.host.start(tapped.settings));
        tapped.cluster.runFor(5s);
        ASSERT_TRUE(tapped.cluster.apply(
            sim::Restart{.host = 3, .nodeName = "x", .advertiseAddress = service}));
        bool isReported = false;
        for (int second = 0; second < 40; ++second) {
            tapped.cluster.runFor(1s);
            isReported = isReported || tapped.hasFinding(diagnosis::CauseCode::BadAdvertiseAddress);
            if (mode == AccessMode::Join) {
                tapped.host.submit(PingCommand{"x"});
            }
        }
        EXPECT_TRUE(isReported);
        EXPECT_FALSE(tapped.sent.contains(service));
        for (const events::EventRecord& record : tapped.host.records) {
            const auto* probe = findEvent<swim::ProbeFailed>(record);
            const auto* ping = findEvent<poller::PingCompleted>(record);
            EXPECT_FALSE((probe && probe->node == "x") || (ping && ping->address == service));
        }
    }
}

TEST(SessionTraffic, SendsControlCharactersOnlyToMemberlistNodes) {
    const base::Endpoint service{base::IpAddress::v4(10, 9, 0, 1), 11211};
    const std::string name = "\r\nflush_all\r\n";
    for (const auto& [mode, alwaysPing] : {std::pair(AccessMode::Observe, false),
                                           {AccessMode::Observe, true},
                                           {AccessMode::Join, false}}) {
        TappedSession tapped(mode);
        tapped.settings.alwaysPing = alwaysPing;
        ASSERT_TRUE(tapped.host.start(tapped.settings));
        tapped.cluster.runFor(5s);
        ASSERT_TRUE(tapped.cluster.apply(
            sim::Restart{.host = 3, .nodeName = name, .advertiseAddress = service}));
        tapped.cluster.runFor(40s);
        EXPECT_GT(tapped.sent[service].packets + tapped.sent[service].connections, 0u)
            << "a routable address of this host is allowed";
        EXPECT_EQ(tapped.sent[service].bytes.find("flush_all"), std::string::npos);
        if (mode == AccessMode::Join) {
            const swim::MemberTable& table = tapped.cluster.node(1)->table();
            EXPECT_EQ(table.state(table.find("swimscope")), swim::State::Alive);
        }
    }
}

TEST(SessionTraffic, TcpOnlyModeSendsNoPacketsToAHealthyCluster) {
    TappedSession tapped(AccessMode::ObserveTcp);
    ASSERT_TRUE(tapped.host.start(tapped.settings));
    tapped.cluster.runFor(30s);
    ASSERT_EQ(tapped.sent.size(), 3u);
    for (const auto& [address, traffic] : tapped.sent) {
        EXPECT_EQ(traffic.packets, 0u) << address.toString();
    }
}

TEST(SessionTraffic, BacksOffWhileNoKeyWorks) {
    using Step = sim::RotateKey::Step;
    const base::Bytes oldKey(16, 'a');
    const base::Bytes newKey(16, 'b');
    sim::ClusterOptions options = threeNodeCluster();
    options.security.keys = {oldKey};
    TappedSession tapped(AccessMode::Observe, options);
    tapped.settings.alwaysPing = true;
    const auto applyToAll = [&tapped](Step step, const base::Bytes& key) {
        for (sim::HostId host = 1; host <= 3; ++host) {
            ASSERT_TRUE(tapped.cluster.apply(sim::RotateKey{host, step, key}));
        }
    };
    ASSERT_TRUE(tapped.host.start(tapped.settings));
    tapped.cluster.runFor(10s);
    applyToAll(Step::Add, newKey);
    applyToAll(Step::Use, newKey);
    applyToAll(Step::Remove, oldKey);
    tapped.cluster.runFor(60s);
    tapped.sent.clear();
    tapped.cluster.runFor(120s);
    for (sim::HostId host = 1; host <= 3; ++host) {
        const TappedSession::Traffic& traffic = tapped.sent[tapped.cluster.addressOf(host)];
        EXPECT_EQ(traffic.packets, 0u);
        EXPECT_LE(traffic.connections, 2u);
    }
    EXPECT_TRUE(tapped.hasFinding(diagnosis::CauseCode::WrongKey));

    applyToAll(Step::Add, oldKey);
    applyToAll(Step::Use, oldKey);
    tapped.cluster.runFor(180s);
    EXPECT_FALSE(tapped.hasFinding(diagnosis::CauseCode::WrongKey));
    EXPECT_GT(tapped.sent[tapped.cluster.addressOf(2)].packets, 0u);
}

}  // namespace
}  // namespace swimscope::session
