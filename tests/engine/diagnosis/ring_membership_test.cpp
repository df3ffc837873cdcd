#include "engine/diagnosis/state/ring_membership.h"

#include <gtest/gtest.h>

#include "tests/support/ring_state.h"
#include "tests/support/view_builder.h"

namespace swimscope::diagnosis {
namespace {

using apps::Tags;
using test::RingBuilder;
using test::ViewBuilder;

TEST(RingMembership, MatchesInstanceByNameThenAddress) {
    const poller::MemberViewRef view = ViewBuilder("querier")
                                           .alive("querier")
                                           .alive("ingester-0")
                                           .alive("ingester-1-0a1b2c3d")
                                           .build();
    const std::string there = test::addressForName("querier").ip.toString() + ":9095";
    const RingMembership membership(*view,
                                    apps::decodeUserState(RingBuilder("collectors/ring")
                                                              .instance("ingester-0", there, 0, "a")
                                                              .instance("ingester-1", there, 1, "")
                                                              .instance("other", there, 3, "b")
                                                              .instance("gone", "10.9.9.9:1", 4, "")
                                                              .build()));
    EXPECT_EQ(membership.memberTags("ingester-0"),
              (Tags{{"collectors/ring", "ACTIVE"}, {"zone", "a"}}));
    EXPECT_EQ(membership.memberTags("ingester-1-0a1b2c3d"), (Tags{{"collectors/ring", "LEAVING"}}));
    EXPECT_EQ(membership.memberTags("querier"),
              (Tags{{"collectors/ring", "JOINING"}, {"zone", "b"}}));
    EXPECT_TRUE(membership.memberTags("gone").empty());
}

}  // namespace
}  // namespace swimscope::diagnosis
