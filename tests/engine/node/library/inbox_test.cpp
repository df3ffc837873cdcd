#include "engine/node/library/inbox.h"

#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "engine/node/library/limits.h"

namespace swimscope::library {
namespace {

using Kind = MemberChange::Kind;

MemberChange change(Kind kind, std::string_view name) {
    return {swim::Identity::create({name}), swim::State::Alive, kind};
}

/// Drains the inbox and returns its changes and notices as text, skipping the filler member
/// "crowd".
std::vector<std::string> drainAsText(Inbox& inbox) {
    std::vector<std::string> all;
    while (const auto item = inbox.next()) {
        const auto* change = std::get_if<MemberChange>(&*item);
        if (change != nullptr && change->identity->name() != "crowd") {
            const char* kinds[] = {"join", "leave", "update"};
            all.push_back(kinds[static_cast<int>(change->kind)] +
                          (" " + std::string(change->identity->name())));
        } else if (const auto* notice = std::get_if<Notice>(&*item)) {
            all.push_back(notice->text);
        }
    }
    return all;
}

TEST(Inbox, KeepsTheLatestOfTooManyJoinStates) {
    Inbox inbox;
    inbox.put(Notice{NoticeLevel::Info, "kept"});
    for (std::size_t i = 0; i < kMaxQueuedJoinStates; ++i) {
        inbox.put(JoinStatus{JoinState::Alone, {}});
    }
    inbox.put(JoinStatus{JoinState::Joined, {}});
    ASSERT_EQ(inbox.size(), 2U);
    EXPECT_EQ(std::get<Notice>(inbox.next().value()).text, "kept");
    EXPECT_EQ(std::get<JoinStatus>(inbox.next().value()).state, JoinState::Joined);
}

TEST(Inbox, DeliversInFifoOrder) {
    Inbox inbox;
    inbox.put(change(Kind::Join, "a"));
    inbox.put(Notice{NoticeLevel::Info, "one"});
    inbox.put(Notice{NoticeLevel::Info, "two"});
    inbox.put(change(Kind::Leave, "a"));
    inbox.put(Notice{NoticeLevel::Info, "three"});
    EXPECT_EQ(drainAsText(inbox),
              (std::vector<std::string>{"join a", "one", "two", "leave a", "three"}));
    EXPECT_EQ(inbox.size(), 0u);
}

TEST(Inbox, MergesAccumulatedChanges) {
    Inbox inbox;
    for (const Kind kind : {Kind::Join, Kind::Leave}) {
        inbox.put(change(kind, "transient"));
    }
    for (const Kind kind : {Kind::Join, Kind::Update}) {
        inbox.put(change(kind, "new"));
    }
    inbox.put(Notice{NoticeLevel::Info, "kept"});
    for (const Kind kind : {Kind::Leave, Kind::Join}) {
        inbox.put(change(kind, "restarted"));
    }
    for (const Kind kind : {Kind::Update, Kind::Leave}) {
        inbox.put(change(kind, "gone"));
    }
    const MemberChange filler = change(Kind::Update, "crowd");
    for (std::size_t i = 0; i < kMaxQueuedChanges; ++i) {
        inbox.put(filler);
    }
    EXPECT_LT(inbox.size(), kMaxQueuedChanges / 2);
    EXPECT_EQ(drainAsText(inbox),
              (std::vector<std::string>{"join new", "kept", "update restarted", "leave gone"}));
}

TEST(Inbox, CountsDroppedMessages) {
    Inbox inbox;
    const base::Bytes large(kMaxQueuedBytes / 4, 0);
    for (int i = 0; i < 7; ++i) {
        inbox.put(swim::MessageReceived{{}, swim::MessageTransport::Packet, large});
    }
    EXPECT_EQ(inbox.size(), 4u);
    const auto notice = inbox.takeDropNotice();
    ASSERT_TRUE(notice);
    EXPECT_FALSE(inbox.takeDropNotice());
    EXPECT_EQ(notice->text.find("3 UDP messages"), 0u) << notice->text;
    EXPECT_TRUE(inbox.hasRoomForTcpMessage());
    // Taking a message frees capacity for another.
    inbox.next();
    inbox.put(swim::MessageReceived{{}, swim::MessageTransport::Packet, large});
    EXPECT_EQ(inbox.size(), 4u);
}

TEST(Inbox, KeepsAllTcpMessagesBesideOtherClasses) {
    const std::string large(kMaxQueuedBytes / 2, 'x');
    Inbox inbox;
    for (int i = 0; i < 4; ++i) {
        inbox.put(swim::MessageReceived{
            {}, swim::MessageTransport::Stream, base::Bytes(large.size(), 0)});
    }
    inbox.put(RemoteState{large});
    inbox.put(RemoteState{large});
    inbox.put(swim::MessageReceived{{}, swim::MessageTransport::Packet, {1}});
    EXPECT_EQ(inbox.size(), 7u);
    for (int i = 0; i < 3; ++i) {
        EXPECT_FALSE(inbox.hasRoomForTcpMessage());
        inbox.next();
    }
    EXPECT_TRUE(inbox.hasRoomForTcpMessage());
}

TEST(Inbox, BoundsStatesAcksAndConflicts) {
    const swim::Member member{swim::Identity::create({"a"})};
    const std::string large(kMaxQueuedBytes / 2 + 1, 'x');
    const auto expectCapacity = [](const Inbox::Item& item, std::size_t capacity) {
        Inbox inbox;
        for (std::size_t i = 0; i < capacity + 2; ++i) {
            inbox.put(item);
        }
        EXPECT_EQ(inbox.size(), capacity);
        EXPECT_TRUE(inbox.takeDropNotice().value().text.starts_with("2 UDP messages"));
        drainAsText(inbox);
        inbox.put(item);
        EXPECT_EQ(inbox.size(), 1u);
    };
    expectCapacity(RemoteState{large}, 1);
    expectCapacity(RemoteState{"x"}, kMaxQueuedMessages);
    expectCapacity(CompletedPing{member, {}, large}, 1);
    expectCapacity(swim::NodeNameConflict{member, {}}, kMaxQueuedMessages);
}

TEST(Inbox, ExpandsBatchedJoinsInOrder) {
    for (const bool hasPending : {false, true}) {
        Inbox inbox;
        std::vector<std::string> expected;
        if (hasPending) {
            inbox.put(change(Kind::Join, "before"));
            expected.emplace_back("join before");
        }
        for (const int first : {0, 1000}) {
            swim::NodeJoinBatch arrived;
            for (int i = first; i < first + 1000; ++i) {
                arrived.members.push_back(
                    {swim::Identity::create({std::to_string(i)}), 1, swim::State::Alive, {}});
                expected.push_back("join " + std::to_string(i));
            }
            inbox.put(std::move(arrived));
            ASSERT_TRUE(inbox.next());
            expected.erase(expected.begin());
            inbox.put(Notice{NoticeLevel::Info, "then"});
            inbox.put(change(Kind::Leave, "7"));
            expected.insert(expected.end(), {"then", "leave 7"});
        }
        EXPECT_EQ(inbox.size(), expected.size());
        EXPECT_EQ(drainAsText(inbox), expected);
    }
}

}  // namespace
}  // namespace swimscope::library
