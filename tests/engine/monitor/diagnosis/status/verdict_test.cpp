#include "engine/monitor/diagnosis/status/verdict.h"

#include <gtest/gtest.h>

namespace swimscope::diagnosis {
namespace {

VerdictInputs makeVotes(std::uint32_t alive, std::uint32_t suspect, std::uint32_t dead,
                        std::uint32_t left, std::uint32_t absent = 0) {
    VerdictInputs votes;
    votes.tally = {alive, suspect, dead, left, absent};
    return votes;
}

VerdictInputs responding(VerdictInputs votes) {
    votes.responds = true;
    return votes;
}

TEST(Verdict, UnknownWithoutObservers) {
    EXPECT_EQ(computeVerdict({}), (NodeVerdict{Verdict::Unknown, false, false}));
}

TEST(Verdict, RespondingMemberIsAlive) {
    EXPECT_EQ(computeVerdict(responding(makeVotes(0, 0, 6, 0))).verdict, Verdict::Alive);
    EXPECT_EQ(computeVerdict(responding(makeVotes(0, 6, 0, 0))).verdict, Verdict::Alive);
    EXPECT_EQ(computeVerdict(responding(makeVotes(0, 0, 0, 0, 6))).verdict, Verdict::Alive);
}

TEST(Verdict, PersistentConflictIsDisputed) {
    VerdictInputs votes = responding(makeVotes(3, 0, 3, 0));
    EXPECT_FALSE(computeVerdict(votes).disputed);
    votes.hasPersistentConflict = true;
    EXPECT_TRUE(computeVerdict(votes).disputed);
}

TEST(Verdict, IgnoresSingleOutlier) {
    EXPECT_EQ(computeVerdict(makeVotes(3, 0, 1, 0)), (NodeVerdict{Verdict::Alive, false, true}));
    EXPECT_EQ(computeVerdict(makeVotes(1, 0, 3, 0)).verdict, Verdict::Dead);
    EXPECT_FALSE(hasConflict({5, 1, 0, 0, 0}, /*responds=*/true));
}

TEST(Verdict, IgnoresAbsenceOfNewMember) {
    VerdictInputs votes = makeVotes(1, 0, 0, 0, 7);
    EXPECT_EQ(computeVerdict(votes).verdict, Verdict::Dead);
    votes.isRecentJoin = true;
    EXPECT_EQ(computeVerdict(votes), (NodeVerdict{Verdict::Alive, false, /*unread=*/true}));
    votes.tally = {0, 0, 0, 0, 8};
    EXPECT_EQ(computeVerdict(votes).verdict, Verdict::Dead);
}

TEST(Verdict, FollowsObserverConsensus) {
    EXPECT_EQ(computeVerdict(makeVotes(4, 0, 0, 0)),
              (NodeVerdict{Verdict::Alive, false, /*unread=*/true}));
    EXPECT_EQ(computeVerdict(makeVotes(0, 2, 2, 0)).verdict, Verdict::Suspect);
    EXPECT_EQ(computeVerdict(makeVotes(0, 0, 4, 0)).verdict, Verdict::Dead);
    EXPECT_EQ(computeVerdict(makeVotes(0, 0, 0, 4)).verdict, Verdict::Left);
    EXPECT_EQ(computeVerdict(makeVotes(0, 0, 0, 2, 2)).verdict, Verdict::Left);
    EXPECT_EQ(computeVerdict(makeVotes(0, 0, 0, 0, 4)).verdict, Verdict::Dead);
}

TEST(Verdict, LeaveOverridesSuspicionOfPeersThatMissedIt) {
    EXPECT_EQ(computeVerdict(makeVotes(0, 1, 0, 1)).verdict, Verdict::Left);
    EXPECT_NE(computeVerdict(makeVotes(1, 1, 0, 1)).verdict, Verdict::Left);
}

TEST(Verdict, UsesSerfStatusForLeftAndFailed) {
    VerdictInputs votes = makeVotes(0, 0, 3, 0);
    votes.serfLeft = 3;
    EXPECT_EQ(computeVerdict(votes).verdict, Verdict::Left);
    votes = makeVotes(0, 0, 0, 0, 3);
    votes.serfFailed = 3;
    EXPECT_EQ(computeVerdict(votes).verdict, Verdict::Dead);
}

TEST(Verdict, KeepsPreviousVerdictOnConflict) {
    VerdictInputs votes = makeVotes(2, 0, 2, 0);
    votes.previous = Verdict::Dead;
    EXPECT_EQ(computeVerdict(votes).verdict, Verdict::Dead);
    votes.previous = Verdict::Alive;
    EXPECT_EQ(computeVerdict(votes).verdict, Verdict::Alive);
}

}  // namespace
}  // namespace swimscope::diagnosis
