#include "engine/programs/cli/output/metrics.h"

#include <map>

#include <gtest/gtest.h>

namespace swimscope::cli {
namespace {

std::map<std::string, double> metricsByName(const events::NodeMetrics& metrics) {
    std::map<std::string, double> values;
    for (const NamedMetric& metric : listMetrics(metrics)) {
        EXPECT_TRUE(values.emplace(metric.name, metric.value).second) << metric.name;
    }
    return values;
}

TEST(Metrics, UseMemberlistNames) {
    const auto values = metricsByName({});
    for (const char* name : {"tcp.accept",
                             "tcp.connect",
                             "tcp.sent",
                             "udp.sent",
                             "udp.received",
                             "node.instances.alive",
                             "node.instances.suspect",
                             "node.instances.dead",
                             "node.instances.left",
                             "size.local",
                             "size.remote",
                             "health.score",
                             "degraded.probe",
                             "degraded.timeout",
                             "msg.alive",
                             "msg.suspect",
                             "msg.dead",
                             "queue.broadcasts",
                             "probeNode.count",
                             "gossip.count",
                             "pushPullNode.count",
                             "udp.lost"}) {
        EXPECT_TRUE(values.contains(name)) << name;
    }
}

TEST(Metrics, ReflectCounters) {
    events::NodeMetrics metrics;
    metrics.members = {3, 2, 1, 0};
    metrics.lost = 9;
    metrics.counters.modify([](swim::Counters& counters) {
        counters.bytesIn = 77;
        counters.probeTimes.add(std::chrono::milliseconds(2));
        counters.probeTimes.add(std::chrono::milliseconds(6));
    });
    auto values = metricsByName(metrics);
    EXPECT_EQ(values["node.instances.suspect"], 2);
    EXPECT_EQ(values["udp.lost"], 9);
    EXPECT_EQ(values["udp.received"], 77);
    EXPECT_EQ(values["probeNode.count"], 2);
    EXPECT_DOUBLE_EQ(values["probeNode.meanMs"], 4);
    EXPECT_DOUBLE_EQ(values["probeNode.maxMs"], 6);
    EXPECT_DOUBLE_EQ(values["pushPullNode.meanMs"], 0);
}

}  // namespace
}  // namespace swimscope::cli
