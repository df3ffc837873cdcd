#include <algorithm>
#include <vector>

#include <gtest/gtest.h>

#include "engine/sim/cluster/cluster.h"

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
    void onEvent(const events::EventRecord& report) override {
        ++reports;
        last = report;
    }
    void onMessageSent(const MessageView& message) override { kinds.push_back(message.kind); }
    void onMessageLost(const MessageView&) override { ++lostCount; }
    void onMessageArrived(const MessageView&) override { ++arrivals; }

    int reports = 0;
    int lostCount = 0;
    int arrivals = 0;
    std::vector<MessageKind> kinds;
    events::EventRecord last;
};

TEST(ClusterTraffic, ListenersReceiveEventsAndMessages) {
    Cluster cluster(trafficOptions(5));
    CountingListener listener;
    cluster.addListener(&listener);
    cluster.runFor(10s);
    EXPECT_GT(listener.reports, 25);
    EXPECT_GT(listener.arrivals, 50);
    EXPECT_EQ(listener.lostCount, 0);
    EXPECT_NE(std::find(listener.kinds.begin(), listener.kinds.end(), MessageKind::Ping),
              listener.kinds.end());
    EXPECT_GE(listener.last.observer, 1u);
    EXPECT_LE(listener.last.instant, cluster.now());
    cluster.removeListener(&listener);
    const int before = listener.reports;
    cluster.runFor(10s);
    EXPECT_EQ(listener.reports, before);
}

/// Steps the cluster until a UDP packet is in flight, and returns that packet.
MessageView runUntilPacketInFlight(Cluster& cluster) {
    MessageView found;
    while (found.serial == 0) {
        cluster.step();
        cluster.forEachMessage([&](const MessageView& message) {
            if (message.serial != 0) {
                found = message;
            }
        });
    }
    found.bytes = {};
    return found;
}

TEST(ClusterTraffic, DropsPacketInFlight) {
    Cluster cluster(trafficOptions(5));
    const MessageView message = runUntilPacketInFlight(cluster);
    EXPECT_TRUE(cluster.applyAction(DropMessage{message.serial}));
    EXPECT_FALSE(cluster.applyAction(DropMessage{message.serial}));
    const auto before = cluster.traffic().datagramsLost;
    cluster.runUntil(message.arrival);
    EXPECT_EQ(cluster.traffic().datagramsLost, before + 1);
}

TEST(ClusterTraffic, DelaysPacketInFlight) {
    Cluster cluster(trafficOptions(5));
    CountingListener listener;
    const MessageView message = runUntilPacketInFlight(cluster);
    EXPECT_TRUE(cluster.applyAction(DelayMessage{message.serial, 3s}));
    const auto stillThere = [&] {
        bool there = false;
        cluster.forEachMessage(
            [&](const MessageView& other) { there = there || other.serial == message.serial; });
        return there;
    };
    cluster.runUntil(message.arrival + 2s);
    EXPECT_TRUE(stillThere());
    cluster.runUntil(message.arrival + 3s);
    EXPECT_FALSE(stillThere());
    EXPECT_FALSE(cluster.applyAction(DelayMessage{message.serial, 1s}));
}

TEST(ClusterTraffic, CommandResultCarriesCommandId) {
    Cluster cluster(trafficOptions(3));
    cluster.runFor(5s);
    CountingListener listener;
    cluster.addListener(&listener);
    const auto id = cluster.sendCommand(1, swim::SendToAddress{makeSimAddress(2), base::Bytes(3)});
    const auto* result =
        std::get_if<swim::CommandResult>(std::get_if<swim::Event>(&listener.last.event));
    ASSERT_NE(result, nullptr);
    EXPECT_EQ(result->id, id);
    EXPECT_TRUE(result->ok);
}

}  // namespace
}  // namespace swimscope::sim
