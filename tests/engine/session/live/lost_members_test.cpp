#include "engine/session/live/lost_members.h"

#include <memory>

#include <gtest/gtest.h>

#include "engine/dialect/serf_codec.h"
#include "engine/dialect/serf_places.h"
#include "engine/dialect/serf_state_codec.h"
#include "engine/session/limits.h"

namespace swimscope::session {
namespace {

using namespace std::chrono_literals;

const base::Endpoint kAgent{base::IpAddress::v4(10, 0, 0, 1), 7946};
const base::Endpoint kLost{base::IpAddress::v4(10, 0, 0, 5), 7946};
const base::Endpoint kUs{base::IpAddress::v4(10, 0, 0, 9), 7946};
constexpr base::Instant kAsked = base::Instant{} + 1h;

/// Everybody in `names` is dead; the last one only has an address.
diagnosis::ClusterStatus dead(const std::vector<std::string>& names) {
    diagnosis::ClusterStatus status;
    for (const std::string& name : names) {
        diagnosis::Assessment member;
        member.judgement.verdict = diagnosis::Verdict::Dead;
        status.counts.add(member.judgement);
        status.members.append(
            {wire::Identity::of({name, name == names.back() ? kLost : base::Endpoint{}}),
             std::move(member)});
    }
    return status;
}

/// An agent's answer, with Serf's own list of these names.
watch::ViewRef agentThatKnows(const std::vector<std::string>& names) {
    dialect::SerfPushPull state;
    state.queryLTime = 12;
    for (const std::string& name : names) {
        state.statusLTimes[name] = 3;
    }
    auto view = std::make_shared<watch::View>();
    view->asked = kAgent;
    view->userState = dialect::encode(state);
    return view;
}

watch::Heard answer(const std::string& name) {
    dialect::SerfQueryResponse response;
    response.payload = {
        6,    0x83, 0xa4, 'N', 'a', 'm',  'e',  0xa1, static_cast<std::uint8_t>(name[0]),
        0xa4, 'A',  'd',  'd', 'r', 0xa4, 10,   0,    0,
        5,    0xa4, 'P',  'o', 'r', 't',  0xcd, 0x1f, 0x0a};
    watch::Heard heard;
    heard.kind = watch::GossipKind::User;
    heard.bytes = dialect::encode(response);
    return heard;
}

TEST(LostMembers, OnlyTheLostAreAskedForAndOnlyOnceInAWhile) {
    LostMembers lost(1);
    EXPECT_TRUE(lost.look(dead({"b", "c", "placed"})));
    EXPECT_EQ(lost.count(), 2u);
    EXPECT_TRUE(lost.ask(kAsked, kUs).empty()) << "nobody has answered who could be asked";
    lost.answered(agentThatKnows({"b", "placed"}));
    const auto asked = lost.ask(kAsked, kUs);
    ASSERT_EQ(asked.size(), 1u) << "an agent was asked about somebody whom it does not list";
    EXPECT_EQ(asked[0].at, kAgent);
    lost.look(dead({"b", "c", "placed"}));
    EXPECT_TRUE(lost.ask(kAsked + kLostAskedAgain - 1ms, kUs).empty());
    EXPECT_EQ(lost.ask(kAsked + kLostAskedAgain, kUs).size(), 1u);
}

TEST(LostMembers, WhereSomebodyWasIsWhereToLook) {
    LostMembers lost(1);
    lost.look(dead({"b", "placed"}));
    const auto found = lost.heard(answer("b"));
    ASSERT_TRUE(found);
    EXPECT_EQ(found->name, "b");
    EXPECT_EQ(found->at, kLost);
    EXPECT_FALSE(lost.heard(answer("b"))) << "it was found before";
    EXPECT_FALSE(lost.heard(answer("x"))) << "nobody misses it";
}

TEST(LostMembers, APlainClusterIsNotAsked) {
    LostMembers lost(1);
    lost.look(dead({"b", "placed"}));
    auto view = std::make_shared<watch::View>();
    view->asked = kAgent;
    lost.answered(view);
    EXPECT_TRUE(lost.ask(kAsked, kUs).empty());
    EXPECT_FALSE(lost.look(dead({"placed"})));
}

}  // namespace
}  // namespace swimscope::session
