#include "engine/sim/timeline/execution.h"

#include <gtest/gtest.h>

#include "tests/support/lab_scripts.h"

namespace swimscope::sim {
namespace {

std::uint64_t hashAt(const std::vector<RecordedAction>& actions, base::Instant when) {
    Execution run(parseLabScript(), actions);
    EXPECT_TRUE(run.advance({when}, kNoLimit));
    EXPECT_EQ(base::english(run.problems()), std::vector<std::string>{});
    return run.cluster().traceHash();
}

TEST(Execution, IncrementalRunMatchesSingleRun) {
    Execution pieces(parseLabScript(), {});
    while (!pieces.advance({atSecond(20)}, 7)) {
    }
    EXPECT_EQ(pieces.cluster().traceHash(), hashAt({}, atSecond(20)));
    EXPECT_EQ(pieces.cluster().now(), atSecond(20));
}

TEST(Execution, OneEventIsOneStep) {
    Execution run(parseLabScript(), {});
    EXPECT_TRUE(run.advance({base::Instant::max(), 5}, kNoLimit));
    EXPECT_EQ(run.position().steps, 5u);
}

TEST(Execution, ChecksFinalAssertionsOnceAtScriptEnd) {
    const auto script = readScript(
        "nodes 3\nstart converged\nrun 4s\nat 3s kill n-0002\n"
        "expect n-0002 dead\n");
    ASSERT_TRUE(script) << script.error();
    Execution run(std::make_shared<const Script>(*script), {});
    run.advance({atSecond(3)}, kNoLimit);
    EXPECT_TRUE(run.player().failures().empty());
    while (!run.advance({atSecond(9)}, 5)) {
    }
    run.advance({atSecond(60)}, kNoLimit);
    // The script's final assertion must fail, because the death had not been detected when the
    // script ended. Detecting it later in the run does not change the result.
    ASSERT_EQ(run.player().failures().size(), 1u);
    EXPECT_TRUE(run.player().failures()[0].english().starts_with("line 5: "));
    EXPECT_EQ(run.cluster().now(), atSecond(60));
}

TEST(Execution, ReplaysActionsToSameHash) {
    Execution run(parseLabScript(), {});
    run.advance({atSecond(3)}, kNoLimit);
    ASSERT_TRUE(run.applyAction(Fault{Kill{3}}));
    // Apply a second action at the same position.
    ASSERT_TRUE(run.applyAction(Fault{Pause{4}}));
    run.advance({atSecond(9)}, kNoLimit);
    ASSERT_TRUE(run.applyAction(Fault{Resume{4}}));
    run.advance({atSecond(20)}, kNoLimit);
    EXPECT_EQ(hashAt(run.actions(), atSecond(20)), run.cluster().traceHash());
    EXPECT_NE(hashAt({}, atSecond(20)), run.cluster().traceHash());
}

TEST(Execution, ReplaysPacketActionWithinInstant) {
    Execution run(parseLabScript(), {});
    std::uint64_t serial = 0;
    for (std::uint64_t steps = 1; serial == 0 && steps < 1000; ++steps) {
        run.advance({base::Instant::max(), steps}, kNoLimit);
        run.cluster().forEachMessage([&](const MessageView& message) { serial = message.serial; });
    }
    ASSERT_NE(serial, 0u);
    ASSERT_TRUE(run.applyAction(DelayMessage{serial, std::chrono::milliseconds(900)}));
    run.advance({atSecond(10)}, kNoLimit);
    EXPECT_EQ(hashAt(run.actions(), atSecond(10)), run.cluster().traceHash());
}

TEST(Execution, StepGoalLeavesLaterActionPending) {
    Execution first(parseLabScript(), {});
    first.advance({atSecond(2)}, kNoLimit);
    ASSERT_TRUE(first.applyAction(Fault{Kill{3}}));
    const RunPosition position = first.position();
    Execution again(parseLabScript(), first.actions());
    again.advance({base::Instant::max(), position.steps}, kNoLimit);
    EXPECT_EQ(again.appliedCount(), 0u);
    EXPECT_EQ(again.nextEventTime(), position.at);
    again.advance(RunGoal::fromPosition(position), kNoLimit);
    EXPECT_EQ(again.appliedCount(), 1u);
    EXPECT_FALSE(again.cluster().host(3).isRunning());
}

TEST(Execution, InvalidActionChangesNothing) {
    Execution run(parseLabScript(), {});
    EXPECT_FALSE(run.applyAction(Fault{Kill{99}}));
    EXPECT_FALSE(run.applyAction(DropMessage{12345}));
    EXPECT_FALSE(run.applyAction(Fault{BroadcastText{1, base::toBytes("two\nlines")}}));
    EXPECT_TRUE(run.actions().empty());
}

TEST(Execution, ReportsActionAtUnreachablePosition) {
    Execution run(parseLabScript(), {{{17, atSecond(40)}, Fault{Kill{3}}}});
    run.advance({atSecond(50)}, kNoLimit);
    ASSERT_EQ(run.problems().size(), 1u);
    EXPECT_EQ(run.problems()[0].english(),
              "cannot replay \"kill n-0003\": its recorded position does not exist in this run");
}

}  // namespace
}  // namespace swimscope::sim
