#include <gtest/gtest.h>

#include "engine/simulator/sim/cluster/cluster.h"

namespace swimscope::sim {
namespace {

using namespace std::chrono_literals;

/// Fixture with a converged cluster of four nodes that counts the user messages they receive.
class DegradedHost : public testing::Test, private RunListener {
protected:
    DegradedHost() { m_cluster.addListener(this); }

    static ClusterOptions options() {
        ClusterOptions options;
        options.nodes = 4;
        options.converged = true;
        return options;
    }
    void apply(const Fault& fault) { ASSERT_TRUE(m_cluster.apply(fault)); }
    void send(HostId from, HostId to, std::size_t bytes, bool reliable) {
        apply(SendText{from, to, base::Bytes(bytes, 'x'), reliable});
    }
    /// Returns the number of user messages that arrive within `duration`.
    std::size_t countArrivals(base::Duration duration) {
        m_cluster.runFor(duration);
        return std::exchange(m_received, 0);
    }

    Cluster m_cluster{options()};

private:
    void onEvent(const HostEvent& record) override {
        m_received += std::get_if<swim::MessageReceived>(&record.event) != nullptr ? 1 : 0;
    }

    std::size_t m_received = 0;
};

TEST_F(DegradedHost, MtuDropsOnlyLargeMessagesOfThatHost) {
    apply(SetMtu{{2}, 576});
    apply(SetLatency{{1}, Latency::constant(5ms)});
    for (const bool reliable : {false, true}) {
        send(1, 2, 400, reliable);
        send(1, 3, 700, reliable);
        EXPECT_EQ(countArrivals(1s), 2u);
        send(1, 2, 700, reliable);
        send(2, 1, 700, reliable);
        EXPECT_EQ(countArrivals(1s), 0u);
    }
    apply(SetMtu{{2}, 0});
    EXPECT_EQ(countArrivals(5s), 2u) << "TCP retransmits the stalled writes";
}

TEST_F(DegradedHost, MtuOfTheInterfaceLetsLargeWritesPass) {
    apply(SetMtu{{2}, 1500});
    send(1, 2, 10'000, /*reliable=*/true);
    EXPECT_EQ(countArrivals(1s), 1u);
}

TEST_F(DegradedHost, RateLimitDropsExcessPacketsFromAllSenders) {
    apply(SetRateLimit{{2}, 4000});
    for (const HostId from : {1u, 3u, 4u}) {
        send(from, 2, 1000, /*reliable=*/false);
    }
    EXPECT_EQ(countArrivals(2s), 2u);
}

TEST_F(DegradedHost, RateLimitSlowsStreams) {
    apply(SetRateLimit{{2}, 4000});
    send(1, 2, 8000, /*reliable=*/true);
    EXPECT_EQ(countArrivals(1900ms), 0u);
    EXPECT_EQ(countArrivals(600ms), 1u);
}

TEST_F(DegradedHost, RateLimitDelaysHandshakes) {
    // The SYN, the SYN-ACK and the data each need at least 400 ms.
    apply(SetRateLimit{{2}, 100});
    send(1, 2, 10, /*reliable=*/true);
    EXPECT_EQ(countArrivals(1200ms), 0u);
    EXPECT_EQ(countArrivals(2s), 1u);
}

TEST_F(DegradedHost, StalledProcessHandlesInputInBursts) {
    apply(Stall{2, 2s, 1s});
    for (int cycle = 0; cycle < 2; ++cycle) {
        send(1, 2, 10, /*reliable=*/false);
        EXPECT_EQ(countArrivals(1s), 0u);
        send(1, 2, 10, /*reliable=*/false);
        EXPECT_EQ(countArrivals(999ms), 0u);
        EXPECT_EQ(countArrivals(1001ms), 2u);
    }
    apply(Stall{2});
    send(1, 2, 10, /*reliable=*/false);
    EXPECT_EQ(countArrivals(10ms), 1u);
}

TEST_F(DegradedHost, StallSurvivesRestartAndEndsWithHeal) {
    apply(Stall{2, 2s, 1s});
    apply(Kill{2});
    m_cluster.runFor(5s);
    apply(Restart{2});
    m_cluster.runFor(2s);
    EXPECT_TRUE(m_cluster.host(2).isPaused());
    apply(Heal{});
    EXPECT_FALSE(m_cluster.runUntil([this] { return m_cluster.host(2).isPaused(); }, 10s));
}

TEST_F(DegradedHost, ObserverLinkLeavesClusterLinksUnchanged) {
    apply(SetLoss{{kFirstAttachedId}, 0.5});
    EXPECT_EQ(m_cluster.network().link(1, kFirstAttachedId).loss, 0.5);
    EXPECT_EQ(m_cluster.network().link(kFirstAttachedId, 1).loss, 0.5);
    EXPECT_EQ(m_cluster.network().link(1, 2).loss, 0);
}

}  // namespace
}  // namespace swimscope::sim
