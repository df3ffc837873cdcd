#include "engine/sim/tracking/dissemination_tracker.h"

#include <gtest/gtest.h>

#include "engine/sim/timeline/execution.h"
#include "tests/support/lab_scripts.h"

namespace swimscope::sim {
namespace {

void play(Execution& run, DisseminationTracker& tracker, base::Instant until) {
    while (!run.advance({until}, 1)) {
        tracker.update();
    }
    tracker.update();
}

TEST(DisseminationTracker, DoesNotCountEncryptedPackets) {
    Execution run(parseLabScript("nodes 8\nseed 7\nstart converged\n"
                                 "gossip-key 000102030405060708090a0b0c0d0e0f\n"),
                  {});
    DisseminationTracker tracker(run.cluster(),
                                 TimelineMark{{}, 0, TimelineMarkKind::OtherFault, 2, kNoHost});
    run.addListener(&tracker);
    ASSERT_TRUE(run.applyAction(Fault{BroadcastText{2, base::toBytes("hello")}}));
    play(run, tracker, atSecond(10));
    run.removeListener(&tracker);
    EXPECT_TRUE(tracker.isUpdateFound());
    EXPECT_EQ(tracker.coverage().samples().back().informed, 8u);
    EXPECT_FALSE(tracker.transmissions());
}

TEST(DisseminationTracker, ExcludesKilledHosts) {
    Execution run(parseLabScript(), {});
    DisseminationTracker tracker(run.cluster(),
                                 TimelineMark{{}, 0, TimelineMarkKind::OtherFault, 2, kNoHost});
    run.addListener(&tracker);
    ASSERT_TRUE(run.applyAction(Fault{BroadcastText{2, base::toBytes("hello")}}));
    ASSERT_TRUE(run.applyAction(Fault{Kill{3}}));
    play(run, tracker, atSecond(10));
    run.removeListener(&tracker);
    EXPECT_EQ(tracker.coverage().samples().back().members, 7u);
    EXPECT_EQ(tracker.coverage().samples().back().informed, 7u);
}

}  // namespace
}  // namespace swimscope::sim
