#include "engine/poller/probe/connectivity_participants.h"

#include <memory>

#include <gtest/gtest.h>

#include "engine/wire/message_codec.h"

namespace swimscope::poller {
namespace {

using namespace std::chrono_literals;

class ConnectivityParticipantsTest : public testing::Test {
protected:
    ConnectivityParticipantsTest() {
        auto view = std::make_shared<MemberView>();
        view->observer = "a";
        for (const char* name : {"a", "b", "dead"}) {
            auto record =
                wire::Identity::create(name, *base::Endpoint::parse("10.0.0.1:7946"), {}, {});
            const bool dead = record->name() == "dead";
            view->rows.edit().push_back(
                {std::move(record), 1, dead ? wire::NodeState::Dead : wire::NodeState::Alive});
        }
        context.knownMembers.addView(view);
    }
    /// Returns the sequence numbers of the pings sent since the last call.
    std::vector<std::uint32_t> pings() {
        std::vector<io::Action> actions;
        context.sender.takeActions(actions);
        std::vector<std::uint32_t> numbers;
        for (const io::Action& action : actions) {
            const auto& sent = std::get<io::SendDatagram>(action);
            wire::Scratch scratch;
            numbers.push_back(
                wire::decodePing(base::BytesView(sent.bytes).subspan(1), scratch)->seqNo);
        }
        return numbers;
    }

    PollerContext context{PollerOptions{}, wire::Security{}, /*seed=*/1};
    ConnectivityParticipants members{context};
    base::Instant now{1h};
};

TEST_F(ConnectivityParticipantsTest, MeasuresRttOfLiveMembersInTurn) {
    members.selectNodes(now, {});
    ASSERT_EQ(members.size(), 2u);
    members.expire(now);
    const auto first = pings();
    ASSERT_EQ(first.size(), 1u);
    EXPECT_TRUE(members.handleAck(now + 3ms, wire::Ack{first[0], {}}));
    EXPECT_EQ(members[0].rtt, base::Duration(3ms));
    EXPECT_FALSE(members.isDone());
    members.expire(*members.deadline());
    const auto second = pings();
    ASSERT_EQ(second.size(), 1u);
    EXPECT_TRUE(members.handleAck(now + 30ms, wire::Ack{second[0], {}}));
    EXPECT_TRUE(members.isDone());
    EXPECT_FALSE(members.deadline());
    EXPECT_FALSE(members.handleAck(now + 40ms, wire::Ack{second[0], {}}))
        << "the ack was already handled";
}

TEST_F(ConnectivityParticipantsTest, GivesUpAfterThreePings) {
    members.selectNodes(now, {});
    std::size_t sent = 0;
    while (const auto due = members.deadline()) {
        members.expire(*due);
        sent += pings().size();
        ASSERT_LE(sent, 6u);
    }
    EXPECT_EQ(sent, 6u);
    EXPECT_TRUE(members.isDone());
    EXPECT_FALSE(members[0].rtt);
}

TEST_F(ConnectivityParticipantsTest, DetectsRemovedMember) {
    members.selectNodes(now, {});
    EXPECT_TRUE(members.isLive(0));
    context.knownMembers.removeView("a");
    EXPECT_FALSE(members.isLive(0));
    members.clear();
    EXPECT_EQ(members.size(), 0u);
}

}  // namespace
}  // namespace swimscope::poller
