#include "engine/monitor/poller/doctor/version_ranges.h"

#include <gtest/gtest.h>

#include "tests/support/view_builder.h"

namespace swimscope::poller {
namespace {

using test::ViewBuilder;

const base::Bytes kSerf4{1, 5, 2, 2, 5, 4};
const base::Bytes kSerf5{1, 5, 2, 2, 5, 5};
const base::Bytes kPlain{1, 5, 2, 0, 0, 0};
const base::Bytes kObserver{1, 5, 2, 0, 255, 4};

std::optional<VersionConflict> findConflictIn(const ViewBuilder& builder) {
    return findVersionConflict(builder.build()->rows);
}

TEST(VersionRanges, OverlappingRangesDoNotConflict) {
    ViewBuilder view("a");
    view.alive("a").versions(kSerf4).alive("b").versions(kSerf5).alive("c").versions(kObserver);
    EXPECT_FALSE(findConflictIn(view));
    EXPECT_FALSE(findVersionConflict({}));
}

TEST(VersionRanges, IdentifiesIncompatibleNode) {
    ViewBuilder view("a");
    view.alive("a").versions(kSerf4).alive("b").versions(kSerf5).alive("odd").versions(kPlain);
    const auto conflict = findConflictIn(view);
    ASSERT_TRUE(conflict);
    EXPECT_EQ(conflict->incompatibleNodes, std::vector<std::string>{"odd"});
    EXPECT_EQ(
        conflict->description.english(),
        "uses delegate protocol version 0 and supports 0, but the other nodes support 2 to 5");
}

TEST(VersionRanges, ChecksJoiningNode) {
    ViewBuilder view("a");
    view.alive("a").versions(kSerf4).alive("b").versions(kSerf5);
    const std::vector<ViewRow> rows = view.build()->rows;
    EXPECT_FALSE(findJoinVersionConflict(rows, kObserver));
    const auto conflict = findJoinVersionConflict(rows, {1, 5, 2, 0, 255, 0});
    ASSERT_TRUE(conflict);
    EXPECT_EQ(conflict->english(),
              "uses delegate protocol version 0 and supports 0 to 255, but the other nodes support "
              "2 to 5");
    view.alive("odd").versions(kPlain);
    EXPECT_FALSE(findJoinVersionConflict(view.build()->rows, kPlain))
        << "the cluster already has a version conflict";
}

TEST(VersionRanges, DeadMemberWithoutVersionsConflicts) {
    ViewBuilder view("a");
    view.alive("a").versions(kSerf4).alive("b").versions(kSerf4);
    view.dead("old").versions({0, 0, 0, 0, 0, 0}).left("older").versions({});
    const auto conflict = findConflictIn(view);
    ASSERT_TRUE(conflict);
    EXPECT_EQ(conflict->incompatibleCount, 2u);
    EXPECT_EQ(conflict->description.english(), "advertises no protocol version");
}

TEST(VersionRanges, IgnoresRangeOfDeadMember) {
    ViewBuilder view("a");
    view.alive("a").versions({1, 5, 4, 2, 5, 4}).dead("narrow").versions({1, 4, 4, 2, 5, 4});
    EXPECT_FALSE(findConflictIn(view));
}

TEST(VersionRanges, IdentifiesLiveMemberWithNarrowRange) {
    ViewBuilder view("a");
    view.alive("a").versions({1, 5, 5, 2, 5, 4}).alive("b").versions({1, 5, 5, 2, 5, 4});
    view.alive("narrow").versions({2, 2, 2, 2, 5, 4});
    const auto conflict = findConflictIn(view);
    ASSERT_TRUE(conflict);
    EXPECT_EQ(conflict->incompatibleNodes, std::vector<std::string>{"narrow"});
}

TEST(VersionRanges, CountsAllIncompatibleNodesAndLimitsNames) {
    ViewBuilder view("a");
    for (std::size_t i = 0; i < 40; ++i) {
        view.alive("serf" + std::to_string(i)).versions(kSerf4);
    }
    for (std::size_t i = 0; i < 20; ++i) {
        view.alive("plain" + std::to_string(i)).versions(kPlain);
    }
    const auto conflict = findConflictIn(view);
    ASSERT_TRUE(conflict);
    EXPECT_EQ(conflict->incompatibleCount, 20u);
    EXPECT_EQ(conflict->incompatibleNodes.size(), kMaxIncompatibleNodes);
}

TEST(VersionRanges, NamesNoNodeIfSeveralGroupsConflict) {
    ViewBuilder view("a");
    view.alive("a").versions({1, 1, 1, 0, 0, 0}).alive("b").versions({2, 2, 2, 0, 0, 0});
    view.alive("c").versions({3, 3, 3, 0, 0, 0});
    const auto conflict = findConflictIn(view);
    ASSERT_TRUE(conflict);
    EXPECT_TRUE(conflict->incompatibleNodes.empty());
    EXPECT_FALSE(conflict->description.empty());
}

}  // namespace
}  // namespace swimscope::poller
