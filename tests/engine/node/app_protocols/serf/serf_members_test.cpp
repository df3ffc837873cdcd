#include "engine/node/app_protocols/serf/serf_members.h"

#include <gtest/gtest.h>

#include "engine/node/app_protocols/limits.h"
#include "engine/node/swim/limits.h"

namespace swimscope::app_protocols {
namespace {

using IntentAction = SerfMembers::IntentAction;
const base::Instant kNow{};

SerfMembers makeTwoLiveMembers() {
    SerfMembers members("us");
    members.handleJoined(kNow, "us");
    members.handleJoined(kNow, "x");
    return members;
}

std::string takeChangesAsText(SerfMembers& members) {
    std::vector<AppEvent> events;
    members.takeChanges(events);
    std::string text;
    for (const AppEvent& event : events) {
        const auto& change = std::get<StatusChanged>(event);
        text += change.node + ":" + serfStatusName(change.status) + " ";
    }
    return text;
}

TEST(SerfMembers, DeadAfterLeaveIntentIsLeft) {
    SerfMembers members = makeTwoLiveMembers();
    EXPECT_EQ(members.handleLeaveIntent(kNow, {5, "x", false}), IntentAction::Rebroadcast);
    EXPECT_EQ(members.status("x"), SerfStatus::Leaving);
    members.handleDeadOrLeft("x");
    EXPECT_EQ(members.status("x"), SerfStatus::Left);
    EXPECT_EQ(takeChangesAsText(members), "us:alive x:alive x:leaving x:left ");
}

TEST(SerfMembers, DeadWithoutLeaveIntentIsFailed) {
    SerfMembers members = makeTwoLiveMembers();
    members.handleDeadOrLeft("x");
    EXPECT_EQ(members.status("x"), SerfStatus::Failed);
    EXPECT_EQ(members.handleLeaveIntent(kNow, {5, "x", false}), IntentAction::Rebroadcast);
    EXPECT_EQ(members.status("x"), SerfStatus::Left);
}

TEST(SerfMembers, IgnoresIntentWithSameTime) {
    SerfMembers members = makeTwoLiveMembers();
    members.handleJoinIntent(kNow, {5, "x"});
    EXPECT_EQ(members.handleLeaveIntent(kNow, {5, "x", false}), IntentAction::Ignore);
    EXPECT_EQ(members.status("x"), SerfStatus::Alive);
    EXPECT_EQ(members.handleJoinIntent(kNow, {5, "x"}), IntentAction::Ignore);
}

TEST(SerfMembers, JoinIntentCancelsLeave) {
    SerfMembers members = makeTwoLiveMembers();
    members.handleLeaveIntent(kNow, {5, "x", false});
    EXPECT_EQ(members.handleJoinIntent(kNow, {6, "x"}), IntentAction::Rebroadcast);
    EXPECT_EQ(members.status("x"), SerfStatus::Alive);
}

TEST(SerfMembers, RejoinAfterLeaveIsAlive) {
    SerfMembers members = makeTwoLiveMembers();
    members.handleLeaveIntent(kNow, {5, "x", false});
    members.handleDeadOrLeft("x");
    members.handleJoined(kNow, "x");
    EXPECT_EQ(members.status("x"), SerfStatus::Alive);
}

TEST(SerfMembers, RefutesFalseLeaveIntentForSelf) {
    SerfMembers members = makeTwoLiveMembers();
    EXPECT_EQ(members.handleLeaveIntent(kNow, {5, "us", false}), IntentAction::Refute);
    EXPECT_EQ(members.status("us"), SerfStatus::Alive);
    members.markSelfLeaving(6);
    EXPECT_EQ(members.handleLeaveIntent(kNow, {6, "us", false}), IntentAction::Ignore);
    EXPECT_EQ(members.handleLeaveIntent(kNow, {7, "us", false}), IntentAction::Rebroadcast);
    EXPECT_EQ(members.status("us"), SerfStatus::Leaving);
}

TEST(SerfMembers, AppliesBufferedIntentOnJoin) {
    SerfMembers members = makeTwoLiveMembers();
    EXPECT_EQ(members.handleLeaveIntent(kNow, {5, "new", false}), IntentAction::Rebroadcast);
    EXPECT_EQ(members.handleLeaveIntent(kNow, {5, "new", false}), IntentAction::Ignore);
    EXPECT_FALSE(members.status("new"));
    members.handleJoined(kNow, "new");
    EXPECT_EQ(members.status("new"), SerfStatus::Leaving);
    EXPECT_EQ(members.statusLTime("new"), 5u);
}

TEST(SerfMembers, BufferedIntentsExpireAfterFiveMinutes) {
    SerfMembers members = makeTwoLiveMembers();
    members.handleLeaveIntent(kNow, {5, "new", false});
    members.handleJoined(kNow + std::chrono::minutes(6), "new");
    EXPECT_EQ(members.status("new"), SerfStatus::Alive);
}

TEST(SerfMembers, LimitsBufferedIntents) {
    SerfMembers members = makeTwoLiveMembers();
    std::size_t accepted = 0;
    for (std::size_t i = 0; i < kMaxRecentIntents + 10; ++i) {
        accepted += members.handleJoinIntent(kNow, {1, "n" + std::to_string(i)}) ==
                            IntentAction::Rebroadcast
                        ? 1
                        : 0;
    }
    EXPECT_EQ(accepted, kMaxRecentIntents);
}

TEST(SerfMembers, RetainsLeftMemberAfterReap) {
    using Left = std::map<std::string, std::uint64_t>;
    SerfMembers members = makeTwoLiveMembers();
    members.handleLeaveIntent(kNow, {5, "x", false});
    EXPECT_EQ(members.leftMembers(kNow, 9), Left{});
    members.handleDeadOrLeft("x");
    members.handleReaped(kNow, "x");
    EXPECT_EQ(members.leftMembers(kNow + std::chrono::minutes(5), 9), (Left{{"x", 5}}));
    EXPECT_EQ(members.leftMembers(kNow, 0), Left{});
    EXPECT_EQ(members.leftMembers(kNow + std::chrono::minutes(6), 9), Left{});
    EXPECT_EQ(members.size(), 1u);
}

TEST(SerfMembers, AppliesLeaveIntentAfterReap) {
    SerfMembers members = makeTwoLiveMembers();
    members.handleDeadOrLeft("x");
    members.handleReaped(kNow, "x");
    members.handleLeaveIntent(kNow, {5, "x", false});
    EXPECT_EQ(takeChangesAsText(members), "us:alive x:alive x:failed x:left ");
    members.handleJoined(kNow, "x");
    EXPECT_TRUE(members.leftMembers(kNow + std::chrono::minutes(6), 9).empty());
    EXPECT_EQ(members.status("x"), SerfStatus::Alive);
}

TEST(SerfMembers, DetectsLivePeers) {
    SerfMembers members = makeTwoLiveMembers();
    EXPECT_TRUE(members.hasLivePeers());
    members.handleDeadOrLeft("x");
    EXPECT_FALSE(members.hasLivePeers());
    members.handleReaped(kNow, "x");
    EXPECT_FALSE(members.hasLivePeers());
}

TEST(SerfMembers, StatusNamesMatchSerf) {
    EXPECT_STREQ(serfStatusName(SerfStatus::Leaving), "leaving");
    EXPECT_STREQ(serfStatusName(SerfStatus::Failed), "failed");
    EXPECT_EQ(parseSerfStatus("left"), SerfStatus::Left);
    EXPECT_FALSE(parseSerfStatus(""));
    EXPECT_FALSE(parseSerfStatus("dead"));
}

TEST(SerfMembers, IgnoresIntentsWithOversizedNames) {
    SerfMembers members("us");
    const std::string name(swim::kMaxNameBytes + 1, 'n');
    EXPECT_EQ(members.handleLeaveIntent({}, {5, name, false}), SerfMembers::IntentAction::Ignore);
    EXPECT_EQ(members.handleJoinIntent({}, {6, name}), SerfMembers::IntentAction::Ignore);
}

}  // namespace
}  // namespace swimscope::app_protocols
