#include "engine/monitor/poller/fetch/poll_round.h"

#include <gtest/gtest.h>

#include "tests/support/row_builder.h"

namespace swimscope::poller {
namespace {

using test::makeRow;
using test::makeView;
using test::nodeAddress;

std::vector<PollTarget> takeTargets(PollRound& round) {
    std::vector<PollTarget> targets;
    for (PollTarget target; round.takeNextTarget(target);) {
        targets.push_back(target);
    }
    return targets;
}

TEST(PollRound, QueuesEachLiveNodeOnce) {
    PollRound round(7, 1, {});
    ASSERT_TRUE(round.add({nodeAddress(1), ""}));
    EXPECT_FALSE(round.add({nodeAddress(1), ""}));
    const auto seeds = takeTargets(round);
    ASSERT_EQ(seeds.size(), 1u);
    round.recordResponse(seeds[0], makeView("a", nodeAddress(1),
                                            {makeRow("a", nodeAddress(1)),
                                             makeRow("b", nodeAddress(2), wire::NodeState::Suspect),
                                             makeRow("c", nodeAddress(3), wire::NodeState::Dead),
                                             makeRow("d", nodeAddress(4), wire::NodeState::Left)}));
    const auto more = takeTargets(round);
    ASSERT_EQ(more.size(), 1u);
    EXPECT_EQ(more[0], (PollTarget{nodeAddress(2), "b"}));
    EXPECT_FALSE(round.isComplete());
    round.recordResponse(more[0],
                         makeView("b", nodeAddress(2),
                                  {makeRow("a", nodeAddress(1)), makeRow("b", nodeAddress(2))}));
    EXPECT_TRUE(round.isComplete());
    EXPECT_EQ(round.progress({}).known, 2u);
    EXPECT_EQ(round.progress({}).answered, 2u);
}

TEST(PollRound, SkipsNodeThatRespondedAtOtherAddress) {
    PollRound round(7, 1, {});
    const base::Endpoint forward{base::IpAddress::v4(127, 0, 0, 1), 17946};
    round.add({forward, ""});
    round.recordResponse(
        takeTargets(round)[0],
        makeView("a", forward, {makeRow("a", nodeAddress(1)), makeRow("b", nodeAddress(2))}));
    const auto more = takeTargets(round);
    ASSERT_EQ(more.size(), 1u);
    EXPECT_EQ(more[0].name, "b");
}

TEST(PollRound, PollsAdvertisedAddressBehindLoadBalancer) {
    PollRound round(7, 1, {});
    const base::Endpoint balancer{base::IpAddress::v4(192, 0, 2, 50), 7946};
    const std::vector<ViewRow> rows{makeRow("a", nodeAddress(1)), makeRow("b", nodeAddress(2))};
    round.add({balancer, ""});
    round.recordResponse(takeTargets(round)[0], makeView("a", balancer, rows));
    const auto second = takeTargets(round);
    ASSERT_EQ(second.size(), 1u);
    round.recordResponse(second[0], makeView("b", nodeAddress(2), rows));
    const auto third = takeTargets(round);
    ASSERT_EQ(third.size(), 1u);
    EXPECT_EQ(third[0], (PollTarget{nodeAddress(1), "a"}));
}

TEST(PollRound, TriesAlternateAddressAfterFailure) {
    PollRound round(7, 1, {});
    round.add({nodeAddress(1), ""});
    round.add({nodeAddress(2), ""});
    const auto seeds = takeTargets(round);
    round.recordResponse(seeds[0],
                         makeView("a", nodeAddress(1),
                                  {makeRow("a", nodeAddress(1)), makeRow("c", nodeAddress(3))}));
    round.recordResponse(seeds[1],
                         makeView("b", nodeAddress(2),
                                  {makeRow("b", nodeAddress(2)), makeRow("c", nodeAddress(4))}));
    const auto first = takeTargets(round);
    ASSERT_EQ(first.size(), 1u);
    round.recordFailure(first[0], base::verbatim("connection refused"));
    EXPECT_FALSE(round.isComplete());
    const auto second = takeTargets(round);
    ASSERT_EQ(second.size(), 1u);
    EXPECT_EQ(second[0], (PollTarget{nodeAddress(4), "c"}));
    round.recordFailure(second[0], base::verbatim("connection refused"));
    EXPECT_TRUE(round.isComplete());
    EXPECT_EQ(round.progress({}).failed, 2u);
}

TEST(PollRound, SummaryListsFailures) {
    PollRound round(7, 1, {});
    round.add({nodeAddress(1), ""});
    round.recordFailure(takeTargets(round)[0], base::verbatim("connection refused"));
    round.addUnusable("nowhere.example", base::verbatim("DNS lookup failed"));
    EXPECT_EQ(
        round.summary({}).english(),
        "No node responded: 10.0.0.1:7001: connection refused; nowhere.example: DNS lookup failed");
    EXPECT_FALSE(round.hasAnyResponse());
}

TEST(PollRound, EnforcesHostLimit) {
    PollRound round(7, 1, {});
    round.add({nodeAddress(1), ""});
    std::vector<ViewRow> rows;
    for (std::uint32_t i = 0; i < kMaxHosts + 100; ++i) {
        const auto where =
            base::IpAddress::v4(10, static_cast<std::uint8_t>(1 + (i >> 16)),
                                static_cast<std::uint8_t>(i >> 8), static_cast<std::uint8_t>(i));
        rows.push_back(makeRow("n" + std::to_string(i), {where, 7946}));
    }
    round.recordResponse(takeTargets(round)[0], makeView("a", nodeAddress(1), std::move(rows)));
    EXPECT_EQ(takeTargets(round).size(), kMaxHosts - 1);
}

}  // namespace
}  // namespace swimscope::poller
