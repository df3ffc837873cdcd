#include "engine/monitor/poller/probe/pairing_policy.h"

#include <gtest/gtest.h>

#include "engine/monitor/poller/activity.h"

namespace swimscope::poller {
namespace {

using namespace std::chrono_literals;

class PairingPolicyTest : public testing::Test {
protected:
    using Decision = PairingPolicy::Decision;

    /// Stores a list of `observer` that has `nodes` alive.
    void addList(base::Duration at, std::string observer, std::initializer_list<LinkNode> nodes) {
        MemberView list;
        list.observer = std::move(observer);
        list.address = c.address;
        list.requestedAt = base::Instant(at);
        for (const LinkNode& node : nodes) {
            list.rows.edit().push_back({wire::Identity::create(node.name, node.address, {}, {}), 1,
                                        wire::NodeState::Alive});
        }
        context.knownMembers.addView(std::make_shared<const MemberView>(std::move(list)));
    }
    Decision check(base::Duration at) { return context.pairing.check(base::Instant(at), a, b); }

    const LinkNode a{"a", {base::IpAddress::v4(10, 0, 0, 1), 7946}};
    const LinkNode b{"b", {base::IpAddress::v4(10, 0, 0, 2), 7946}};
    const LinkNode c{"c", {base::IpAddress::v4(10, 0, 0, 3), 7946}};
    PollerContext context{{}, {}, /*seed=*/1};
};

TEST_F(PairingPolicyTest, NewerListSeparatesTheNodes) {
    addList(1s, "a", {a, b});
    EXPECT_EQ(check(2s), Decision::Allowed);
    addList(3s, "c", {b, c});
    EXPECT_EQ(check(4s), Decision::Refused);
}

TEST_F(PairingPolicyTest, LaggingListDoesNotCancelALeave) {
    addList(1s, "a", {a, b});
    context.pairing.handleLeave(base::Instant(2s), "b");
    addList(2100ms, "a", {a, b});
    EXPECT_EQ(check(20s), Decision::NeedsPoll);
    addList(21s, "a", {a, b});
    EXPECT_EQ(check(22s), Decision::Allowed);
}

TEST_F(PairingPolicyTest, PollsTheOtherNodeIfAPollHasNoEffect) {
    addList(1s, "a", {a, b});
    check(40s);
    EXPECT_EQ(context.pairing.takePollRequest().value().name, "a");
    check(43s);
    EXPECT_EQ(context.pairing.takePollRequest().value().name, "b");
}

}  // namespace
}  // namespace swimscope::poller
