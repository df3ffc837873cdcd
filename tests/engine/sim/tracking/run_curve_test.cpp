#include "engine/sim/tracking/run_curve.h"

#include <gtest/gtest.h>

#include "engine/sim/limits.h"
#include "engine/sim/timeline/execution.h"
#include "tests/support/lab_scripts.h"

namespace swimscope::sim {
namespace {

TEST(RunCurve, BoundsPointCount) {
    Execution run(parseLabScript(), {});
    run.advance({atSecond(600)}, kNoLimit);
    const Curve& points = run.curve().points();
    EXPECT_LT(points.size(), kMaxCurvePoints);
    EXPECT_GT(points.size(), kMaxCurvePoints / 4);
    EXPECT_EQ(points.front().at, base::Instant{});
    for (std::size_t i = 1; i < points.size(); ++i) {
        EXPECT_LT(points[i - 1].at, points[i].at);
        EXPECT_LE(points[i - 1].datagrams, points[i].datagrams);
        EXPECT_LE(points[i].healthLow, points[i].healthHigh);
    }
}

TEST(RunCurve, MatchesClusterCounters) {
    Execution run(parseLabScript(), {});
    run.advance({atSecond(30)}, kNoLimit);
    const CurvePoint now = run.curve().currentPoint();
    EXPECT_EQ(now.at, atSecond(30));
    EXPECT_EQ(now.datagrams, run.cluster().traffic().datagrams);
    EXPECT_EQ(now.suspicions, run.cluster().statistics().suspicions());
    EXPECT_NEAR(now.nodeSeconds, 30.0 * static_cast<double>(run.cluster().size()), 1e-6);
}

TEST(RunCurve, RecordsKillDetection) {
    Execution run(parseLabScript(), {});
    run.advance({atSecond(2)}, kNoLimit);
    ASSERT_TRUE(run.applyAction(Fault{Kill{3}}));
    run.advance({atSecond(40)}, kNoLimit);
    ASSERT_EQ(run.curve().detections().size(), 1u);
    const KillDetection& found = run.curve().detections().front();
    EXPECT_EQ(found.host, 3u);
    EXPECT_EQ(found.killed, atSecond(2));
    ASSERT_TRUE(found.suspected && found.firstDead && found.lastDead);
    EXPECT_LE(*found.suspected, *found.firstDead);
    EXPECT_LE(*found.firstDead, *found.lastDead);
    EXPECT_EQ(found.peerCount, run.cluster().size() - 1);
    EXPECT_EQ(found.detectedBy, found.peerCount);
}

TEST(RunCurve, RestartEndsDetection) {
    Execution run(parseLabScript(), {});
    run.advance({atSecond(2)}, kNoLimit);
    ASSERT_TRUE(run.applyAction(Fault{Kill{3}}));
    ASSERT_TRUE(run.applyAction(Fault{Restart{3, false, {}}}));
    run.advance({atSecond(30)}, kNoLimit);
    ASSERT_EQ(run.curve().detections().size(), 1u);
    EXPECT_TRUE(run.curve().detections().front().restarted);
    EXPECT_EQ(run.curve().detections().front().detectedBy, 0u);
}

}  // namespace
}  // namespace swimscope::sim
