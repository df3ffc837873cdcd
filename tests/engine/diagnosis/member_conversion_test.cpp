#include "engine/diagnosis/member_conversion.h"

#include <gtest/gtest.h>

namespace swimscope::diagnosis {
namespace {

poller::ViewRow makeRow(base::Bytes versions) {
    auto record = wire::Identity::create("web-1", {base::IpAddress::v4(10, 0, 0, 1), 7946},
                                         base::Bytes{1, 2}, versions);
    return {std::move(record), 7, poller::ReportedState::Alive};
}

TEST(MemberConversion, ConvertsRowWithGivenState) {
    const swim::Member member =
        toMember(makeRow({1, 5, 2, 2, 5, 4}), poller::ReportedState::Suspect);
    EXPECT_EQ(member.name(), "web-1");
    EXPECT_EQ(member.incarnation, 7u);
    EXPECT_EQ(member.state, swim::State::Suspect);
    EXPECT_EQ(member.identity->address().toString(), "10.0.0.1:7946");
    EXPECT_EQ(base::toBytes(member.identity->meta()), (base::Bytes{1, 2}));
    EXPECT_EQ(member.identity->versions().pMax, 5);
    EXPECT_EQ(member.identity->versions().dCur, 4);
}

TEST(MemberConversion, IgnoresVersionsOfWrongLength) {
    const swim::Member member = toMember(makeRow({1, 5}), poller::ReportedState::Left);
    EXPECT_EQ(member.identity->versions().pMax, 0);
    EXPECT_EQ(member.state, swim::State::Left);
}

TEST(MemberConversion, UnknownStateBecomesDead) {
    EXPECT_EQ(toState(poller::ReportedState::Alive), swim::State::Alive);
    EXPECT_EQ(toState(poller::ReportedState::Dead), swim::State::Dead);
    EXPECT_EQ(toState(poller::ReportedState::Unknown), swim::State::Dead);
}

}  // namespace
}  // namespace swimscope::diagnosis
