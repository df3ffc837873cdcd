#include "engine/monitor/diagnosis/status/member_conversion.h"

#include <gtest/gtest.h>

namespace swimscope::diagnosis {
namespace {

poller::ViewRow makeRow(base::Bytes versions, swim::State state) {
    auto record = wire::Identity::create("web-1", {base::IpAddress::v4(10, 0, 0, 1), 7946},
                                         base::Bytes{1, 2}, versions);
    return {std::move(record), 7, state};
}

TEST(MemberConversion, ConvertsRow) {
    const swim::Member member = toMember(makeRow({1, 5, 2, 2, 5, 4}, swim::State::Suspect));
    EXPECT_EQ(member.name(), "web-1");
    EXPECT_EQ(member.incarnation, 7u);
    EXPECT_EQ(member.state, swim::State::Suspect);
    EXPECT_EQ(member.identity->address().toString(), "10.0.0.1:7946");
    EXPECT_EQ(base::toBytes(member.identity->meta()), (base::Bytes{1, 2}));
    EXPECT_EQ(member.identity->versions().pMax, 5);
    EXPECT_EQ(member.identity->versions().dCur, 4);
}

TEST(MemberConversion, IgnoresVersionsOfWrongLength) {
    const swim::Member member = toMember(makeRow({1, 5}, swim::State::Left));
    EXPECT_EQ(member.identity->versions().pMax, 0);
    EXPECT_EQ(member.state, swim::State::Left);
}

TEST(MemberConversion, UnknownStateBecomesDead) {
    EXPECT_EQ(toMember(makeRow({}, swim::State::Alive)).state, swim::State::Alive);
    EXPECT_EQ(toMember(makeRow({}, swim::State::Dead)).state, swim::State::Dead);
    EXPECT_EQ(toMember(makeRow({}, swim::State::Unknown)).state, swim::State::Dead);
}

TEST(MemberConversion, AnUnknownVerdictIsNoSuspicion) {
    const MemberStatus member(makeRow({}, swim::State::Alive).identity, NodeEvaluation());
    EXPECT_EQ(toMember(member).state, swim::State::Unknown);
}

}  // namespace
}  // namespace swimscope::diagnosis
