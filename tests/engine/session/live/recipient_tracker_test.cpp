#include "engine/session/live/recipient_tracker.h"

#include <deque>

#include <gtest/gtest.h>

#include "engine/app_protocols/envelope/envelope.h"
#include "engine/app_protocols/serf/serf_codec.h"
#include "engine/app_protocols/serf/serf_state_codec.h"
#include "tests/engine/session/live/laptop.h"

namespace swimscope::session {
namespace {

/// A laptop that has joined programs, which relay nothing by themselves.
struct Recipients : testing::Test {
    void joinPrograms(std::uint8_t count, const base::Bytes& state = {}) {
        for (std::uint8_t i = 1; i <= count; ++i) {
            Program& program = programs.emplace_back("", "");
            program.address.ip = base::IpAddress::v4(10, 8, 0, i);
            program.state = state;
            program.start(laptop.cluster, "p" + std::to_string(i));
            if (i > 1) {
                program.submit(laptop.cluster, swim::Join{{programs[0].address.toString()}});
            }
            laptop.cluster.runFor(1s);
        }
        laptop.settings.seeds = {programs[0].address.toString()};
        laptop.start();
        ASSERT_TRUE(laptop.awaitState(StateKind::Joined)) << laptop.transcript();
        laptop.cluster.runFor(60s);
    }
    swim::CommandId send(SessionCommand command) {
        const swim::CommandId id = laptop.host.submit(std::move(command));
        laptop.cluster.runFor(1s);
        return id;
    }
    void sendFromFirstProgram() {
        programs[0].submit(laptop.cluster, swim::SendBestEffort{"laptop", payload});
        laptop.cluster.runFor(100ms);
    }
    void sendFromAllPrograms(const base::Bytes& bytes) {
        for (Program& program : programs) {
            program.submit(laptop.cluster, swim::SendBestEffort{"laptop", bytes});
            laptop.cluster.runFor(20ms);
        }
    }
    std::vector<std::string> findCopySenders(std::uint64_t group) {
        std::vector<std::string> senders;
        for (const auto& copy : laptop.all<events::CopyReceived>()) {
            if (copy.copyGroup == group) {
                senders.push_back(copy.peer);
            }
        }
        return senders;
    }
    events::RecipientsUpdated awaitTable(swim::CommandId group) {
        events::RecipientsUpdated last;
        EXPECT_TRUE(laptop.await([&] {
            for (const auto& update : laptop.all<events::RecipientsUpdated>()) {
                if (update.group == group) {
                    last = update;
                }
            }
            return last.isFinal;
        }));
        return last;
    }
    std::string awaitCounts(swim::CommandId group) {
        return events::formatRecipientCounts(awaitTable(group).counts).english();
    }
    /// Returns the Lamport time of the first user event that a program has received.
    std::uint64_t findEventTime() const {
        for (const Program& program : programs) {
            for (const std::string& message : program.messages) {
                const base::BytesView bytes = base::asBytes(message);
                if (app_protocols::hasSerfType(bytes, app_protocols::SerfType::UserEvent)) {
                    return app_protocols::decodeSerfUserEvent(bytes.subspan(1))->ltime;
                }
            }
        }
        ADD_FAILURE() << "no program has received a user event";
        return 0;
    }
    static base::Bytes encodeState(app_protocols::SerfEventSlot slot) {
        app_protocols::SerfPushPull state;
        state.events = {std::move(slot)};
        return app_protocols::encode(state);
    }

    const base::Bytes payload = base::toBytes("hello");
    std::deque<Program> programs;
    Laptop laptop;
};

TEST_F(Recipients, BroadcastIsSentExactlyToTheNodesThatReceiveIt) {
    joinPrograms(6);
    const auto table = awaitTable(send(BroadcastCommand{payload}));
    ASSERT_EQ(table.nodes.size(), programs.size());
    for (std::size_t i = 0; i < programs.size(); ++i) {
        EXPECT_EQ(table.nodes[i].status(), programs[i].messages.empty()
                                               ? events::RecipientStatus::Unknown
                                               : events::RecipientStatus::Sent);
    }
}

TEST_F(Recipients, TableSortsNumbersByValue) {
    joinPrograms(11);
    const auto table = awaitTable(send(BroadcastCommand{payload}));
    ASSERT_EQ(table.nodes.size(), programs.size());
    EXPECT_EQ(table.nodes[1].node, "p2");
    EXPECT_EQ(table.nodes.back().node, "p11");
}

TEST_F(Recipients, GroupHasOneTable) {
    joinPrograms(2);
    const swim::CommandId group = send(SendCommand{"p1", payload});
    send(SendCommand{.node = "p2", .payload = payload, .group = group});
    sendFromFirstProgram();
    EXPECT_EQ(awaitCounts(group), "1 confirmed, 1 sent");
    send(SendCommand{.node = "ghost", .payload = payload, .group = group});
    EXPECT_EQ(awaitCounts(group), "1 confirmed, 1 sent, 1 failed");
}

TEST_F(Recipients, CopyOfRepeatedPayloadConfirmsNeitherMessage) {
    joinPrograms(1);
    const swim::CommandId first = send(BroadcastCommand{payload});
    const swim::CommandId second = send(SendCommand{"p1", payload});
    sendFromFirstProgram();
    EXPECT_EQ(awaitCounts(first), "1 sent");
    EXPECT_EQ(awaitCounts(second), "1 sent");
}

TEST_F(Recipients, CopyOfPayloadSeenLongAgoDoesNotConfirm) {
    joinPrograms(1);
    sendFromFirstProgram();
    laptop.cluster.runFor(10min);
    const swim::CommandId id = send(BroadcastCommand{payload});
    sendFromFirstProgram();
    EXPECT_EQ(awaitCounts(id), "1 sent");
}

TEST_F(Recipients, EveryUpdateExplainsARepeatedPayload) {
    joinPrograms(1);
    EXPECT_TRUE(awaitTable(send(BroadcastCommand{payload})).nodes.at(0).reason.empty());
    const swim::CommandId repeated = send(BroadcastCommand{payload});
    awaitTable(repeated);
    for (const auto& update : laptop.all<events::RecipientsUpdated>()) {
        if (update.group == repeated) {
            EXPECT_TRUE(update.nodes.at(0).reason.english().starts_with("Repeated payload"));
        }
    }
}

TEST_F(Recipients, ReceivedSerfMessagesNameTheSenderOfEachCopy) {
    laptop.settings.app = "serf";
    joinPrograms(3, encodeState({}));
    app_protocols::SerfQuery query;
    query.ltime = 7;
    query.name = "uptime";
    sendFromAllPrograms(app_protocols::encode(query));
    sendFromAllPrograms(app_protocols::encode(app_protocols::SerfUserEvent{7, "deploy", payload}));
    sendFromAllPrograms(app_protocols::encode(app_protocols::SerfUserEvent{8, "deploy", payload}));
    laptop.cluster.runFor(1s);
    const std::vector<std::string> senders{"p1", "p2", "p3"};
    const auto userEvents = laptop.all<app_protocols::UserEvent>();
    ASSERT_EQ(userEvents.size(), 2u);
    EXPECT_EQ(findCopySenders(userEvents[0].copyGroup), senders);
    EXPECT_EQ(findCopySenders(userEvents[1].copyGroup), senders);
    EXPECT_EQ(findCopySenders(laptop.all<app_protocols::QueryReceived>().at(0).copyGroup), senders);
}

TEST_F(Recipients, DuplicatesOfAnEnvelopeAreReportedUpToALimit) {
    joinPrograms(2);
    app_protocols::Envelope envelope;
    envelope.id = base::toBytes("12345678");
    for (std::size_t i = 0; i < capture::CopyDetector::kMaxCountedCopies; ++i) {
        sendFromAllPrograms(app_protocols::encode(envelope));
    }
    const auto messages = laptop.all<app_protocols::AppMessage>();
    ASSERT_EQ(messages.size(), 1u);
    EXPECT_EQ(*messages[0].peer, "p1");
    const std::vector<std::string> senders = findCopySenders(messages[0].copyGroup);
    ASSERT_EQ(senders.size(), capture::CopyDetector::kMaxCountedCopies);
    EXPECT_EQ(senders[0], "p2");
}

TEST_F(Recipients, RefusedBroadcastHasNoTable) {
    joinPrograms(1);
    send(BroadcastCommand{base::Bytes(5000, 'x')});
    EXPECT_TRUE(laptop.all<events::RecipientsUpdated>().empty());
}

TEST_F(Recipients, PolledStateNeedsTheSameTimeNameAndPayload) {
    laptop.settings.app = "serf";
    joinPrograms(4, encodeState({}));
    const swim::CommandId id = send(UserEventCommand{"deploy", payload});
    const std::uint64_t time = findEventTime();
    programs[0].state = encodeState({time, {{"deploy", payload}}});
    programs[1].state = encodeState({time + 1, {{"deploy", payload}}});
    programs[2].state = encodeState({time, {{"restart", payload}}});
    programs[3].state = encodeState({time, {{"deploy", {}}}});
    const auto table = awaitTable(id);
    EXPECT_EQ(table.counts.confirmed, 1u);
    EXPECT_EQ(table.nodes.at(0).evidence, events::DeliveryEvidence::InPolledState);
    EXPECT_FALSE(table.nodes.at(1).reason.empty());
}

TEST(RecipientLimits, LargeClusterHasFewPollsAndSmallUpdates) {
    capture::CopyDetector copies;
    RecipientTracker tracker(copies);
    const base::Bytes bytes = app_protocols::encode(app_protocols::SerfUserEvent{1, "deploy", {}});
    GossipedMessage gossip{1, events::Delivery::UserEvent, bytes};
    for (int i = 0; i < 5000; ++i) {
        gossip.recipients.push_back("node-" + std::to_string(i));
    }
    tracker.trackGossip({}, gossip);
    tracker.handleEvent({}, swim::Event(swim::CommandResult{.id = 1, .text = {}, .elapsed = {}}));
    std::size_t polls = 0;
    while (const auto due = tracker.deadline()) {
        ASSERT_LT(*due, base::Instant() + kMaxTrackingTime);
        polls += tracker.expire(*due, /*canPoll=*/true).size();
    }
    EXPECT_EQ(polls, 20u);
    const auto updates = tracker.takeUpdates();
    ASSERT_EQ(updates.size(), 2u);
    EXPECT_EQ(updates.back().counts.unknown, 5000u);
    EXPECT_EQ(updates.back().nodes.size(), events::kMaxListedUnknownRecipients);
}

TEST(RecipientLimits, SummaryNamesTheSampleOnlyIfAllOfItIsConfirmed) {
    events::RecipientCounts counts{
        .confirmed = 25, .unknown = 475, .checked = 20, .checkedConfirmed = 20};
    EXPECT_EQ(events::formatRecipientCounts(counts).english(),
              "Confirmed on all 20 checked, of 500");
    --counts.checkedConfirmed;
    EXPECT_EQ(events::formatRecipientCounts(counts).english(), "25 confirmed, 475 unknown");
}

}  // namespace
}  // namespace swimscope::session
