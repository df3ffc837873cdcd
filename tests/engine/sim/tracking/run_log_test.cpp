#include "engine/sim/tracking/run_log.h"

#include <algorithm>

#include <gtest/gtest.h>

#include "engine/sim/timeline/execution.h"
#include "tests/support/lab_scripts.h"

namespace swimscope::sim {
namespace {

std::vector<TimelineMarkKind> markKindsFor(const RunLog& notes, HostId host) {
    std::vector<TimelineMarkKind> kinds;
    for (const TimelineMark& mark : notes.marks()) {
        if (mark.host == host) {
            kinds.push_back(mark.kind);
        }
    }
    return kinds;
}

TEST(RunLog, KillProducesThreeMarks) {
    Execution run(parseLabScript(), {});
    run.advance({atSecond(1)}, kNoLimit);
    ASSERT_TRUE(run.applyAction(Fault{Kill{3}}));
    run.advance({atSecond(20)}, kNoLimit);
    EXPECT_EQ(markKindsFor(run.log(), 3),
              (std::vector{TimelineMarkKind::Killed, TimelineMarkKind::Suspected,
                           TimelineMarkKind::Died}));
    EXPECT_EQ(run.log().stateTally().stateCounts(3)[2], 7u);
}

TEST(RunLog, RestartClearsDeadState) {
    Execution run(parseLabScript(), {});
    ASSERT_TRUE(run.applyAction(Fault{Kill{3}}));
    run.advance({atSecond(20)}, kNoLimit);
    ASSERT_TRUE(run.applyAction(Fault{Restart{3, false, {}}}));
    run.advance({atSecond(30)}, kNoLimit);
    // After the restart, no node reports the host as suspect, dead or left.
    EXPECT_EQ(run.log().stateTally().stateCounts(3), (std::array<std::uint32_t, 4>{}));
    const auto kinds = markKindsFor(run.log(), 3);
    EXPECT_EQ(std::count(kinds.begin(), kinds.end(), TimelineMarkKind::Started), 1);
    EXPECT_EQ(std::count(kinds.begin(), kinds.end(), TimelineMarkKind::Refuted), 1);
}

TEST(RunLog, MarksLeaveAsLeft) {
    Execution run(parseLabScript(), {});
    ASSERT_TRUE(run.applyAction(Fault{LeaveGracefully{3}}));
    run.advance({atSecond(20)}, kNoLimit);
    const auto kinds = markKindsFor(run.log(), 3);
    EXPECT_EQ(std::count(kinds.begin(), kinds.end(), TimelineMarkKind::Leaving), 1);
    EXPECT_EQ(std::count(kinds.begin(), kinds.end(), TimelineMarkKind::Left), 1);
    EXPECT_EQ(std::count(kinds.begin(), kinds.end(), TimelineMarkKind::Died), 0);
}

TEST(RunLog, StoresRecentAndLostMessages) {
    Execution run(parseLabScript("nodes 8\ntiming local\nstart converged\nlink loss 20%\n"), {});
    run.advance({atSecond(5)}, kNoLimit);
    const auto recent = run.log().recentMessages().all();
    const auto lost = run.log().recentlyLost().all();
    ASSERT_FALSE(recent.empty());
    ASSERT_FALSE(lost.empty());
    EXPECT_TRUE(
        std::is_sorted(recent.begin(), recent.end(),
                       [](const LabMessage& a, const LabMessage& b) { return a.sent < b.sent; }));
    EXPECT_NE(recent.back().serial, 0u);
    EXPECT_LE(lost.back().sent, run.cluster().now());
}

TEST(RunLog, MarksDroppedMessage) {
    Execution run(parseLabScript(), {});
    std::uint64_t serial = 0;
    for (std::uint64_t steps = 1; serial == 0 && steps < 1000; ++steps) {
        run.advance({base::Instant::max(), steps}, kNoLimit);
        run.cluster().forEachMessage([&](const MessageView& message) { serial = message.serial; });
    }
    ASSERT_TRUE(run.applyAction(DropMessage{serial}));
    EXPECT_EQ(run.log().marks().back().kind, TimelineMarkKind::Message);
}

}  // namespace
}  // namespace swimscope::sim
