#include <algorithm>
#include <vector>

#include <gtest/gtest.h>

#include "engine/simulator/sim/cluster/cluster.h"

namespace swimscope::sim {
namespace {

using namespace std::chrono_literals;

ClusterOptions trafficOptions(std::size_t nodes) {
    ClusterOptions options;
    options.nodes = nodes;
    options.node = ClusterOptions::defaultNodeOptions(swim::Timing::Local);
    return options;
}

/// Counts the events and messages that it receives.
class CountingListener : public RunListener {
public:
    void onEvent(const HostEvent& report) override {
        ++reports;
        last = report;
    }
    void onMessageSent(const MessageView& message) override {
        sent.push_back(message);
        sent.back().bytes = {};
    }
    void onMessageLost(const MessageView&) override { ++lostCount; }

    int reports = 0;
    int lostCount = 0;
    std::vector<MessageView> sent;
    HostEvent last;
};

TEST(ClusterTraffic, ListenersReceiveEventsAndMessages) {
    Cluster cluster(trafficOptions(5));
    CountingListener listener;
    cluster.addListener(&listener);
    cluster.runFor(10s);
    EXPECT_GT(listener.reports, 25);
    EXPECT_EQ(listener.lostCount, 0);
    EXPECT_GT(std::ranges::count(listener.sent, Transport::Datagram, &MessageView::transport), 50);
    // Each of the four joins is a push/pull in both directions.
    EXPECT_GE(std::ranges::count(listener.sent, Transport::Stream, &MessageView::transport), 8);
    EXPECT_GE(listener.last.observer, 1u);
    EXPECT_LE(listener.last.instant, cluster.now());
    cluster.removeListener(&listener);
    const int before = listener.reports;
    cluster.runFor(10s);
    EXPECT_EQ(listener.reports, before);
}

TEST(ClusterTraffic, DropsPacketInFlight) {
    Cluster cluster(trafficOptions(5));
    CountingListener listener;
    cluster.addListener(&listener);
    ASSERT_TRUE(cluster.runUntil(
        [&] { return !listener.sent.empty() && listener.sent.back().serial != 0; }, 10s));
    const MessageView message = listener.sent.back();
    EXPECT_TRUE(cluster.apply(DropPacket{message.serial}));
    EXPECT_FALSE(cluster.apply(DropPacket{message.serial}));
    cluster.runUntil(message.arrival);
    EXPECT_EQ(cluster.traffic().datagramsLost, 1u);
    EXPECT_EQ(listener.lostCount, 1);
}

TEST(ClusterTraffic, CommandResultCarriesCommandId) {
    Cluster cluster(trafficOptions(3));
    cluster.runFor(5s);
    CountingListener listener;
    cluster.addListener(&listener);
    const auto id = cluster.sendCommand(1, swim::SendToAddress{makeSimAddress(2), base::Bytes(3)});
    const auto* result = std::get_if<swim::CommandResult>(&listener.last.event);
    ASSERT_NE(result, nullptr);
    EXPECT_EQ(result->id, id);
    EXPECT_TRUE(result->ok);
}

}  // namespace
}  // namespace swimscope::sim
