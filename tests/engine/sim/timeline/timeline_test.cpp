#include "engine/sim/timeline/timeline.h"

#include <gtest/gtest.h>

#include "tests/support/lab_scripts.h"

namespace swimscope::sim {
namespace {

void finishSeek(Timeline& timeline) {
    while (!timeline.advanceSeek(1000)) {
    }
}

void seek(Timeline& timeline, base::Instant when, BranchId branch = kNoBranch) {
    const auto status = timeline.seek(branch == kNoBranch ? timeline.branch().id : branch, {when});
    ASSERT_TRUE(status) << status.error();
    finishSeek(timeline);
    EXPECT_EQ(timeline.run().cluster().now(), when);
}

std::uint64_t hashOf(const Timeline& timeline) {
    return timeline.run().cluster().traceHash();
}

TEST(Timeline, SeekingReproducesSameHashes) {
    Timeline straight(parseLabScript());
    std::vector<std::uint64_t> hashes;
    for (int i = 0; i <= 6; ++i) {
        straight.advance({atSecond(5.0 * i)}, kNoLimit);
        hashes.push_back(hashOf(straight));
    }
    Timeline moved(parseLabScript());
    for (const int i : {6, 1, 4, 0, 5, 2, 6}) {
        seek(moved, atSecond(5.0 * i));
        EXPECT_EQ(hashOf(moved), hashes[static_cast<std::size_t>(i)]) << i;
    }
    EXPECT_EQ(moved.branches().size(), 1u);
    EXPECT_EQ(moved.end().at, atSecond(30));
}

TEST(Timeline, ActionBeforeEndCreatesBranch) {
    Timeline timeline(parseLabScript());
    seek(timeline, atSecond(20));
    const auto uneventful = hashOf(timeline);
    seek(timeline, atSecond(5));
    ASSERT_TRUE(timeline.applyAction(Fault{Kill{3}}));
    EXPECT_EQ(timeline.branch().id, 2u);
    EXPECT_EQ(timeline.branch().parent, 1u);
    EXPECT_EQ(timeline.branch().fork.at, atSecond(5));
    EXPECT_EQ(timeline.branch().name, "kill n-0003 at 5.000 s");
    seek(timeline, atSecond(20));
    const auto eventful = hashOf(timeline);
    EXPECT_NE(eventful, uneventful);
    seek(timeline, atSecond(20), 1);
    EXPECT_EQ(hashOf(timeline), uneventful);
    seek(timeline, atSecond(20), 2);
    EXPECT_EQ(hashOf(timeline), eventful);
}

TEST(Timeline, ActionAtEndExtendsBranch) {
    Timeline timeline(parseLabScript());
    seek(timeline, atSecond(5));
    ASSERT_TRUE(timeline.applyAction(Fault{Kill{3}}));
    ASSERT_TRUE(timeline.applyAction(Fault{Kill{4}}));
    EXPECT_EQ(timeline.branches().size(), 1u);
    EXPECT_EQ(timeline.branch().actions.size(), 2u);
}

TEST(Timeline, UndoAndRedoRestoreHash) {
    Timeline timeline(parseLabScript());
    seek(timeline, atSecond(5));
    const auto before = hashOf(timeline);
    ASSERT_TRUE(timeline.applyAction(Fault{Kill{3}}));
    const auto first = hashOf(timeline);
    ASSERT_TRUE(timeline.applyAction(Fault{Pause{4}}));
    seek(timeline, atSecond(20));
    const auto after = hashOf(timeline);

    ASSERT_TRUE(timeline.undo());
    finishSeek(timeline);
    EXPECT_EQ(hashOf(timeline), first);
    EXPECT_TRUE(timeline.run().cluster().host(4).isRunning());
    EXPECT_FALSE(timeline.run().cluster().host(4).isPaused());
    ASSERT_TRUE(timeline.undo());
    finishSeek(timeline);
    EXPECT_EQ(hashOf(timeline), before);
    EXPECT_TRUE(timeline.run().cluster().host(3).isRunning());
    EXPECT_EQ(timeline.run().cluster().now(), atSecond(5));
    EXPECT_FALSE(timeline.undo());

    ASSERT_TRUE(timeline.redo());
    finishSeek(timeline);
    EXPECT_FALSE(timeline.run().cluster().host(3).isRunning());
    ASSERT_TRUE(timeline.redo());
    finishSeek(timeline);
    EXPECT_FALSE(timeline.redo());
    EXPECT_EQ(timeline.branch().id, 1u);
    seek(timeline, atSecond(20));
    EXPECT_EQ(hashOf(timeline), after);
}

TEST(Timeline, CanceledSeekKeepsPosition) {
    Timeline timeline(parseLabScript());
    seek(timeline, atSecond(20));
    const auto there = hashOf(timeline);
    ASSERT_TRUE(timeline.seek(1, {atSecond(10)}));
    EXPECT_FALSE(timeline.advanceSeek(3));
    EXPECT_LT(timeline.seekProgress(), 1);
    timeline.cancelSeek();
    EXPECT_EQ(hashOf(timeline), there);
    EXPECT_EQ(timeline.seekProgress(), 1);
}

TEST(Timeline, SeekingEmitsNoEvents) {
    Timeline timeline(parseLabScript());
    std::size_t eventCount = 0;
    timeline.setEventHandler([&eventCount](const events::EventRecord&) { ++eventCount; });
    seek(timeline, atSecond(10));
    seek(timeline, atSecond(2));
    EXPECT_EQ(eventCount, 0u);
    timeline.advance({atSecond(4)}, kNoLimit);
    EXPECT_GT(eventCount, 0u);
}

TEST(Timeline, RewindKeepsMarks) {
    Timeline timeline(parseLabScript());
    seek(timeline, atSecond(1));
    ASSERT_TRUE(timeline.applyAction(Fault{Kill{3}}));
    seek(timeline, atSecond(20));
    const auto marks = timeline.branch().marks;
    EXPECT_GE(marks.size(), 3u);
    seek(timeline, atSecond(0));
    EXPECT_EQ(timeline.branch().marks, marks);
    seek(timeline, atSecond(20));
    EXPECT_EQ(timeline.branch().marks, marks);
}

TEST(Timeline, RenameValidatesNameAndBranch) {
    Timeline timeline(parseLabScript());
    EXPECT_TRUE(timeline.rename(1, "quiet"));
    EXPECT_EQ(timeline.branch().name, "quiet");
    EXPECT_FALSE(timeline.rename(1, ""));
    EXPECT_FALSE(timeline.rename(2, "none"));
    EXPECT_FALSE(timeline.seek(9, {}));
}

}  // namespace
}  // namespace swimscope::sim
