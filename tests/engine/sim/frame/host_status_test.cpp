#include "engine/sim/frame/host_status.h"

#include <gtest/gtest.h>

#include "engine/sim/timeline/timeline.h"
#include "tests/support/lab_scripts.h"

namespace swimscope::sim {
namespace {

TEST(HostStatus, ReflectsAppliedFaults) {
    Timeline timeline(parseLabScript());
    timeline.advance({atSecond(1)}, kNoLimit);
    const Cluster& cluster = timeline.run().cluster();
    EXPECT_EQ(hostStatus(cluster, 1), HostStatus::Running);
    ASSERT_TRUE(timeline.applyAction(Fault{Kill{1}}));
    ASSERT_TRUE(timeline.applyAction(Fault{Pause{2}}));
    ASSERT_TRUE(timeline.applyAction(Fault{Slow{3, Latency{}}}));
    EXPECT_EQ(hostStatus(cluster, 1), HostStatus::Killed);
    EXPECT_EQ(hostStatus(cluster, 2), HostStatus::Paused);
    ASSERT_TRUE(timeline.applyAction(Fault{Partition{{{4}}}}));
    EXPECT_EQ(hostStatus(cluster, 4), HostStatus::Isolated);
    EXPECT_EQ(hostStatus(cluster, 5), HostStatus::Running);
}

}  // namespace
}  // namespace swimscope::sim
