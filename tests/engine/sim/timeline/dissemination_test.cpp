#include <algorithm>

#include <gtest/gtest.h>

#include "engine/sim/timeline/dissemination_run.h"
#include "tests/support/lab_scripts.h"

namespace swimscope::sim {
namespace {

constexpr std::string_view kWideLab = "nodes 40\nseed 7\nstart converged\n";

void runToCompletion(DisseminationRun& dissemination, const Timeline& timeline) {
    dissemination.syncWithTimeline(timeline);
    while (!dissemination.advance(1000)) {
    }
}

const TimelineMark* findMark(const Timeline& timeline, TimelineMarkKind kind, HostId host) {
    const auto& marks = timeline.branch().marks;
    const auto found = std::find_if(marks.begin(), marks.end(), [&](const TimelineMark& mark) {
        return mark.kind == kind && mark.host == host;
    });
    return found == marks.end() ? nullptr : &*found;
}

std::shared_ptr<const LabDissemination> trackUpdate(const Timeline& timeline, TimelineMarkKind kind,
                                                    HostId host) {
    const TimelineMark* mark = findMark(timeline, kind, host);
    if (mark == nullptr) {
        ADD_FAILURE() << "no such mark";
        return std::make_shared<const LabDissemination>();
    }
    DisseminationRun dissemination(timeline, *mark);
    runToCompletion(dissemination, timeline);
    return dissemination.snapshot();
}

TEST(DisseminationRun, BroadcastReachesAllCloseToFormula) {
    Timeline timeline(parseLabScript(kWideLab));
    timeline.advance({atSecond(5)}, kNoLimit);
    ASSERT_TRUE(timeline.applyAction(Fault{BroadcastText{3, base::toBytes("hello")}}));
    timeline.advance({atSecond(30)}, kNoLimit);
    const auto snapshot = trackUpdate(timeline, TimelineMarkKind::OtherFault, 3);
    EXPECT_FALSE(snapshot->searchProgress);
    EXPECT_TRUE(snapshot->finished);
    EXPECT_EQ(snapshot->kind, UpdateKind::Text);
    EXPECT_EQ(snapshot->text, "hello");
    EXPECT_EQ(snapshot->origin, 3u);
    EXPECT_EQ(snapshot->startedAt, atSecond(5));
    EXPECT_EQ(snapshot->members, 40u);
    EXPECT_EQ(snapshot->informed, 40u);
    // The list of informed hosts must still be available, although the cluster that was used for
    // the replay has been destroyed.
    EXPECT_EQ(snapshot->informedHosts->size(), 40u);
    ASSERT_TRUE(snapshot->timeToHalf && snapshot->timeTo99Percent && snapshot->timeToAll);
    EXPECT_LE(*snapshot->timeToHalf, *snapshot->timeTo99Percent);
    EXPECT_LE(*snapshot->timeTo99Percent, *snapshot->timeToAll);
    EXPECT_LT(*snapshot->timeToAll, std::chrono::seconds(5));
    EXPECT_GT(snapshot->prediction.timeToHalf, base::Duration{});
    EXPECT_LT(snapshot->prediction.timeToHalf, *snapshot->timeToAll);
    ASSERT_TRUE(snapshot->transmissions);
    EXPECT_GT(*snapshot->transmissions, 40u);
    EXPECT_LE(*snapshot->transmissions, 40u * snapshot->prediction.retransmitLimit);
}

TEST(DisseminationRun, CountsOriginAsInformed) {
    Timeline timeline(parseLabScript(kWideLab));
    ASSERT_TRUE(timeline.applyAction(Fault{BroadcastText{3, base::toBytes("hello")}}));
    timeline.advance({atSecond(10)}, kNoLimit);
    const auto snapshot = trackUpdate(timeline, TimelineMarkKind::OtherFault, 3);
    ASSERT_FALSE(snapshot->samples->empty());
    EXPECT_EQ(snapshot->samples->front(), (CoverageSample{base::Duration{}, 1, 40}));
    for (std::size_t i = 1; i < snapshot->samples->size(); ++i) {
        EXPECT_GE((*snapshot->samples)[i].informed, (*snapshot->samples)[i - 1].informed);
    }
}

TEST(DisseminationRun, DeathReachesAllRunningNodes) {
    Timeline timeline(parseLabScript(kWideLab));
    ASSERT_TRUE(timeline.applyAction(Fault{Kill{5}}));
    timeline.advance({atSecond(60)}, kNoLimit);
    const auto suspicion = trackUpdate(timeline, TimelineMarkKind::Suspected, 5);
    EXPECT_EQ(suspicion->kind, UpdateKind::Suspect);
    EXPECT_EQ(suspicion->members, 39u);
    EXPECT_EQ(suspicion->informed, 39u);
    const auto death = trackUpdate(timeline, TimelineMarkKind::Died, 5);
    EXPECT_EQ(death->kind, UpdateKind::Dead);
    EXPECT_EQ(death->subject, 5u);
    EXPECT_EQ(death->informed, 39u);
    EXPECT_EQ(death->incarnation, 1u);
}

TEST(DisseminationRun, RefutationStartsAtSubject) {
    Timeline timeline(parseLabScript(kWideLab));
    ASSERT_TRUE(timeline.applyAction(Fault{Pause{5}}));
    timeline.advance({atSecond(6)}, kNoLimit);
    ASSERT_TRUE(timeline.applyAction(Fault{Resume{5}}));
    timeline.advance({atSecond(40)}, kNoLimit);
    const auto snapshot = trackUpdate(timeline, TimelineMarkKind::Refuted, 5);
    EXPECT_EQ(snapshot->kind, UpdateKind::Alive);
    EXPECT_EQ(snapshot->origin, 5u);
    EXPECT_GT(snapshot->incarnation, 1u);
    EXPECT_EQ(snapshot->informed, 40u);
    EXPECT_EQ(snapshot->samples->front().informed, 1u);
    EXPECT_LE(snapshot->startedAt, findMark(timeline, TimelineMarkKind::Refuted, 5)->at);
}

TEST(DisseminationRun, TracksLeaveAndMetadata) {
    Timeline timeline(parseLabScript(kWideLab));
    ASSERT_TRUE(timeline.applyAction(Fault{SetMeta{4, base::toBytes("rack=2")}}));
    timeline.advance({atSecond(10)}, kNoLimit);
    ASSERT_TRUE(timeline.applyAction(Fault{LeaveGracefully{6}}));
    timeline.advance({atSecond(30)}, kNoLimit);
    const auto meta = trackUpdate(timeline, TimelineMarkKind::OtherFault, 4);
    EXPECT_EQ(meta->kind, UpdateKind::Meta);
    EXPECT_EQ(meta->informed, 40u);
    const auto leave = trackUpdate(timeline, TimelineMarkKind::Left, 6);
    EXPECT_EQ(leave->kind, UpdateKind::Left);
    EXPECT_EQ(leave->informed, 39u);
}

TEST(DisseminationRun, ContinuesAsTimelineAdvances) {
    Timeline timeline(parseLabScript(kWideLab));
    timeline.advance({atSecond(5)}, kNoLimit);
    ASSERT_TRUE(timeline.applyAction(Fault{BroadcastText{3, base::toBytes("hello")}}));
    DisseminationRun dissemination(timeline, timeline.branch().marks.back());
    runToCompletion(dissemination, timeline);
    EXPECT_EQ(dissemination.snapshot()->informed, 1u);
    timeline.advance({atSecond(5.3)}, kNoLimit);
    ASSERT_TRUE(timeline.applyAction(Fault{Kill{9}}));
    timeline.advance({atSecond(30)}, kNoLimit);
    runToCompletion(dissemination, timeline);
    const auto snapshot = dissemination.snapshot();
    EXPECT_TRUE(snapshot->finished);
    EXPECT_EQ(snapshot->members, 39u);
    EXPECT_EQ(snapshot->informed, 39u);
}

TEST(DisseminationRun, UpdateIsNotFoundOnOtherBranch) {
    Timeline timeline(parseLabScript(kWideLab));
    timeline.advance({atSecond(5)}, kNoLimit);
    ASSERT_TRUE(timeline.applyAction(Fault{BroadcastText{3, base::toBytes("hello")}}));
    const TimelineMark mark = timeline.branch().marks.back();
    timeline.advance({atSecond(20)}, kNoLimit);
    DisseminationRun dissemination(timeline, mark);
    runToCompletion(dissemination, timeline);
    ASSERT_TRUE(timeline.undo());
    while (!timeline.advanceSeek(1000)) {
    }
    timeline.advance({atSecond(20)}, kNoLimit);
    runToCompletion(dissemination, timeline);
    EXPECT_TRUE(dissemination.snapshot()->notFound);
    ASSERT_TRUE(timeline.seek(1, {atSecond(20)}));
    while (!timeline.advanceSeek(1000)) {
    }
    runToCompletion(dissemination, timeline);
    EXPECT_FALSE(dissemination.snapshot()->notFound);
    EXPECT_EQ(dissemination.snapshot()->informed, 40u);
}

TEST(DisseminationRun, ReportsSearchProgress) {
    Timeline timeline(parseLabScript(kWideLab));
    timeline.advance({atSecond(20)}, kNoLimit);
    ASSERT_TRUE(timeline.applyAction(Fault{BroadcastText{3, base::toBytes("hello")}}));
    DisseminationRun dissemination(timeline, timeline.branch().marks.back());
    EXPECT_FALSE(dissemination.advance(500));
    const auto snapshot = dissemination.snapshot();
    ASSERT_TRUE(snapshot->searchProgress);
    EXPECT_GT(*snapshot->searchProgress, 0);
    EXPECT_LT(*snapshot->searchProgress, 1);
}

TEST(DisseminationRun, MarkWithoutUpdateIsNotFound) {
    Timeline timeline(parseLabScript(kWideLab));
    ASSERT_TRUE(timeline.applyAction(Fault{Pause{3}}));
    timeline.advance({atSecond(2)}, kNoLimit);
    EXPECT_TRUE(trackUpdate(timeline, TimelineMarkKind::OtherFault, 3)->notFound);
}

}  // namespace
}  // namespace swimscope::sim
