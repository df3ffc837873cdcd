#include "engine/diagnosis/member_from_row.h"

#include <gtest/gtest.h>

namespace swimscope::diagnosis {
namespace {

watch::ViewRow makeRow(base::Bytes versions) {
    auto record = wire::Identity::create("web-1", {base::IpAddress::v4(10, 0, 0, 1), 7946},
                                         base::Bytes{1, 2}, versions);
    return {std::move(record), 7, watch::ReportedState::Alive};
}

TEST(MemberConversion, ConvertsRowWithGivenState) {
    const swim::Member member =
        toMember(makeRow({1, 5, 2, 2, 5, 4}), watch::ReportedState::Suspect);
    EXPECT_EQ(member.name(), "web-1");
    EXPECT_EQ(member.incarnation, 7u);
    EXPECT_EQ(member.state, swim::State::Suspect);
    EXPECT_EQ(member.identity->address().toString(), "10.0.0.1:7946");
    EXPECT_EQ(base::toBytes(member.identity->meta()), (base::Bytes{1, 2}));
    EXPECT_EQ(member.identity->versions().pMax, 5);
    EXPECT_EQ(member.identity->versions().dCur, 4);
}

TEST(MemberConversion, IgnoresVersionsOfWrongLength) {
    const swim::Member member = toMember(makeRow({1, 5}), watch::ReportedState::Left);
    EXPECT_EQ(member.identity->versions().pMax, 0);
    EXPECT_EQ(member.state, swim::State::Left);
}

TEST(MemberConversion, UnknownStateBecomesDead) {
    EXPECT_EQ(toState(watch::ReportedState::Alive), swim::State::Alive);
    EXPECT_EQ(toState(watch::ReportedState::Dead), swim::State::Dead);
    EXPECT_EQ(toState(watch::ReportedState::Unknown), swim::State::Dead);
}

}  // namespace
}  // namespace swimscope::diagnosis
