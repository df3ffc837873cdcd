#include "engine/diagnosis/member_from_row.h"

#include <gtest/gtest.h>

namespace swimscope::diagnosis {
namespace {

watch::Row rowOf(base::Bytes versions) {
    auto record = wire::Identity::of("web-1", {base::IpAddress::v4(10, 0, 0, 1), 7946},
                                     base::Bytes{1, 2}, versions);
    return {std::move(record), 7, watch::Belief::Alive};
}

TEST(MemberFromRow, ARowBecomesAMemberInTheStateAskedFor) {
    const swim::Member member = memberOf(rowOf({1, 5, 2, 2, 5, 4}), watch::Belief::Suspect);
    EXPECT_EQ(member.name(), "web-1");
    EXPECT_EQ(member.incarnation, 7u);
    EXPECT_EQ(member.state, swim::State::Suspect);
    EXPECT_EQ(member.identity->address().toString(), "10.0.0.1:7946");
    EXPECT_EQ(base::toBytes(member.identity->meta()), (base::Bytes{1, 2}));
    EXPECT_EQ(member.identity->versions().pMax, 5);
    EXPECT_EQ(member.identity->versions().dCur, 4);
}

TEST(MemberFromRow, VersionsOfAnotherLengthAreNone) {
    const swim::Member member = memberOf(rowOf({1, 5}), watch::Belief::Left);
    EXPECT_EQ(member.identity->versions().pMax, 0);
    EXPECT_EQ(member.state, swim::State::Left);
}

TEST(MemberFromRow, WhatNobodyKnowsCountsAsDead) {
    EXPECT_EQ(stateOf(watch::Belief::Alive), swim::State::Alive);
    EXPECT_EQ(stateOf(watch::Belief::Dead), swim::State::Dead);
    EXPECT_EQ(stateOf(watch::Belief::Unknown), swim::State::Dead);
}

}  // namespace
}  // namespace swimscope::diagnosis
