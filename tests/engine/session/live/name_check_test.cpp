#include "engine/session/live/join/name_check.h"

#include <gtest/gtest.h>

#include "engine/app_protocols/serf/serf_state_codec.h"
#include "engine/session/limits.h"
#include "tests/support/view_builder.h"

namespace swimscope::session {
namespace {

struct NameCheckTest : testing::Test {
    /// Adds a Serf state that lists "db" to a member list.
    static poller::MemberView withSerfState(const poller::MemberViewRef& members) {
        app_protocols::SerfPushPull state;
        state.statusLTimes = {{"agent", 1}, {"db", 2}};
        state.queryLTime = 7;
        poller::MemberView view = *members;
        view.userState = app_protocols::encode(state);
        return view;
    }

    const poller::MemberView reaped =
        withSerfState(test::ViewBuilder("agent").alive("agent").build());
    const base::Endpoint owner = test::addressForName("db");
    const base::Instant now{};
    NameCheck check{"db", /*isConfirmed=*/false};
};

TEST_F(NameCheckTest, AllowsAnUnlistedName) {
    NameCheck other("web", /*isConfirmed=*/false);
    EXPECT_FALSE(other.checkView(now, reaped));
    EXPECT_FALSE(other.isBlockingJoin());
}

TEST_F(NameCheckTest, RefusesANameInTheMemberListOfSerfOnly) {
    const auto members = test::ViewBuilder("agent").alive("agent").alive("db").build();
    check.checkView(now, *members);
    EXPECT_FALSE(check.isBlockingJoin());
    EXPECT_FALSE(check.checkView(now, withSerfState(members)));
    EXPECT_TRUE(check.describeRisk(now));
    EXPECT_TRUE(check.isOwnerAddress(owner));
}

TEST_F(NameCheckTest, RefusesTheNameOfAReapedAgentUntilConfirmed) {
    EXPECT_EQ(check.checkView(now, reaped), 7u);
    EXPECT_FALSE(check.checkView(now, reaped)) << "lookups are rate limited";
    check.handleLookup({"web", owner, /*isSwimscope=*/true});
    check.handleLookup({"db", owner, /*isSwimscope=*/false});
    EXPECT_TRUE(check.describeRisk(now));
    check.allowName();
    check.reset();
    check.checkView(now, reaped);
    EXPECT_FALSE(check.isBlockingJoin());
}

TEST_F(NameCheckTest, BlocksUntilALookupShowsASwimscopeNode) {
    check.checkView(now, reaped);
    EXPECT_TRUE(check.isBlockingJoin());
    EXPECT_FALSE(check.describeRisk(now));
    EXPECT_TRUE(check.checkView(now + kPreJoinPollTimeout, reaped));
    EXPECT_TRUE(check.describeRisk(now + kPreJoinPollTimeout));
    check.handleLookup({"db", owner, /*isSwimscope=*/true});
    EXPECT_FALSE(check.isBlockingJoin());
}

}  // namespace
}  // namespace swimscope::session
