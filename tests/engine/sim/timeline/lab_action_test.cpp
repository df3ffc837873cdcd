#include "engine/sim/timeline/lab_action.h"

#include <gtest/gtest.h>

#include "engine/sim/cluster/cluster.h"

namespace swimscope::sim {
namespace {

TEST(LabAction, RoundTripsEveryAction) {
    for (const char* text : {"kill n-0003", "drop 4711", "delay 4711 0.02s", "heal",
                             "partition n-0001 n-0002 | n-0003", "restart n-0002 new-address",
                             "slow n-0002 5ms..10ms", "cut n-0001 n-0002 one-way"}) {
        const auto action = readAction(text);
        ASSERT_TRUE(action) << text << ": " << action.error();
        EXPECT_EQ(formatAction(*action), text);
    }
}

TEST(LabAction, RejectsMultiHostAndMalformedLines) {
    EXPECT_FALSE(readAction("kill n-0001..n-0003"));
    EXPECT_FALSE(readAction("drop"));
    EXPECT_FALSE(readAction("sing n-0001"));
    EXPECT_FALSE(readAction("drop 1 2"));
}

TEST(LabAction, FormatsSecondsExactly) {
    EXPECT_EQ(formatExactSeconds(std::chrono::nanoseconds(12'345'678'901)), "12.345678901s");
    EXPECT_EQ(formatExactSeconds(std::chrono::milliseconds(1500)), "1.5s");
    EXPECT_EQ(formatExactSeconds(std::chrono::seconds(60)), "60s");
    EXPECT_EQ(formatExactSeconds({}), "0s");
}

TEST(LabAction, RejectsPacketNotInFlight) {
    ClusterOptions options;
    options.nodes = 2;
    Cluster cluster(options);
    EXPECT_EQ(cluster.applyAction(DropMessage{99}).error(), "packet 99 is no longer in flight");
    EXPECT_FALSE(cluster.applyAction(DelayMessage{99, {}}));
}

}  // namespace
}  // namespace swimscope::sim
