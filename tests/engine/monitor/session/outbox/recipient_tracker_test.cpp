#include "engine/monitor/session/outbox/recipient_tracker.h"

#include <deque>

#include <gtest/gtest.h>

#include "engine/node/app_protocols/envelope/envelope.h"
#include "engine/node/app_protocols/serf/serf_codec.h"
#include "engine/node/app_protocols/serf/serf_state_codec.h"
#include "tests/engine/monitor/session/live/laptop.h"

namespace swimscope::session {
namespace {

/// A laptop that has joined programs, which relay nothing by themselves. Each has another port.
struct Recipients : testing::Test {
    using Names = std::vector<std::string>;

    static Names listRecipients(const events::MessageRecord& message) {
        Names names;
        for (const events::RecipientResult& recipient : message.recipients) {
            names.push_back(recipient.node);
        }
        return names;
    }
    void joinPrograms(std::uint8_t count, const base::Bytes& state = {}) {
        for (std::uint8_t i = 1; i <= count; ++i) {
            Program& program = programs.emplace_back("", "");
            program.address = {base::IpAddress::v4(10, 8, 0, i),
                               static_cast<std::uint16_t>(7000 + i)};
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
    /// Returns the name of a program for each message that it has received since the last call.
    Names takeReceivers() {
        Names receivers;
        for (Program& program : programs) {
            receivers.insert(receivers.end(), program.messages.size(),
                             program.node->options().name);
            program.messages.clear();
        }
        return receivers;
    }
    /// Blocks a program until the laptop suspects it, and returns before it can refute.
    void makeSuspect(const Program& program) {
        const auto block = [&](bool enabled) {
            for (const auto transport : {sim::Transport::Datagram, sim::Transport::Stream}) {
                EXPECT_TRUE(laptop.cluster.apply(sim::Block{{program.id}, transport, enabled}));
            }
        };
        const std::size_t earlier = laptop.all<swim::NodeSuspected>().size();
        block(true);
        ASSERT_TRUE(
            laptop.await([&] { return laptop.all<swim::NodeSuspected>().size() > earlier; }));
        block(false);
    }
    /// Returns the latest record of each message.
    std::vector<events::MessageRecord> listMessages() const {
        std::vector<events::MessageRecord> messages;
        for (const events::MessageRecord& record : laptop.all<events::MessageRecord>()) {
            const auto earlier = std::ranges::find(messages, record.id, &events::MessageRecord::id);
            EXPECT_EQ(record.isUpdate, earlier != messages.end());
            if (earlier == messages.end()) {
                messages.push_back(record);
            } else {
                *earlier = record;
            }
        }
        return messages;
    }
    events::MessageRecord awaitTable(swim::CommandId id) {
        events::MessageRecord last;
        EXPECT_TRUE(laptop.await([&] {
            for (const events::MessageRecord& message : listMessages()) {
                if (message.commandId == id) {
                    last = message;
                }
            }
            return last.id != 0 && !last.isPending;
        }));
        return last;
    }
    std::string awaitCounts(swim::CommandId id) {
        return events::formatMessageResult(awaitTable(id)).english();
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
    ASSERT_EQ(listRecipients(table), (Names{"p1", "p2", "p3", "p4", "p5", "p6"}));
    for (std::size_t i = 0; i < programs.size(); ++i) {
        EXPECT_EQ(table.recipients[i].status(), programs[i].messages.empty()
                                                    ? events::RecipientStatus::Unknown
                                                    : events::RecipientStatus::Sent);
    }
}

TEST_F(Recipients, DirectMessageReachesOnlyItsAddresseeEvenIfSuspect) {
    joinPrograms(3);
    for (const bool isSuspect : {false, true}) {
        for (const bool reliable : {true, false}) {
            SCOPED_TRACE(testing::Message() << "suspect " << isSuspect << ", TCP " << reliable);
            if (isSuspect) {
                ASSERT_NO_FATAL_FAILURE(makeSuspect(programs[1]));
            }
            const swim::CommandId id =
                send(SendCommand{.node = "p2", .payload = payload, .reliable = reliable});
            EXPECT_EQ(listRecipients(awaitTable(id)), Names{"p2"});
            EXPECT_EQ(awaitCounts(id), "Sent");
            laptop.cluster.runFor(30s);
            EXPECT_EQ(takeReceivers(), Names{"p2"});
        }
    }
}

TEST_F(Recipients, BroadcastListsASuspectPeer) {
    joinPrograms(2);
    ASSERT_NO_FATAL_FAILURE(makeSuspect(programs[1]));
    const swim::CommandId id = send(BroadcastCommand{payload});
    EXPECT_EQ(listRecipients(awaitTable(id)), (Names{"p1", "p2"}));
    EXPECT_FALSE(programs[1].messages.empty());
}

TEST_F(Recipients, TableSortsNumbersByValue) {
    joinPrograms(11);
    const auto table = awaitTable(send(BroadcastCommand{payload}));
    ASSERT_EQ(table.recipients.size(), programs.size());
    EXPECT_EQ(table.recipients[1].node, "p2");
    EXPECT_EQ(table.recipients.back().node, "p11");
}

TEST_F(Recipients, GroupHasOneTable) {
    joinPrograms(3);
    const swim::CommandId group = send(SendCommand{"p1", payload});
    send(SendCommand{.node = "p2", .payload = payload, .group = group});
    sendFromFirstProgram();
    EXPECT_EQ(awaitCounts(group), "Sent to 2 of 2");
    send(SendCommand{.node = "ghost", .payload = payload, .group = group});
    EXPECT_EQ(awaitCounts(group), "Sent to 2 of 3, 1 failed");
    EXPECT_EQ(awaitTable(group).addressees, (std::vector<std::string>{"p1", "p2", "ghost"}));
    EXPECT_EQ(*awaitTable(group).payload, payload);
    EXPECT_EQ(takeReceivers(), (Names{"p1", "p2"}));
}

TEST_F(Recipients, EqualBytesAfterADirectSendAreAnotherMessage) {
    joinPrograms(1);
    const swim::CommandId id =
        send(SendCommand{.node = "p1", .payload = payload, .reliable = false});
    sendFromFirstProgram();
    sendFromFirstProgram();
    EXPECT_EQ(awaitCounts(id), "Sent");
    const auto messages = listMessages();
    ASSERT_EQ(messages.size(), 2u);
    EXPECT_EQ(messages[1].origin(), "p1");
    EXPECT_EQ(messages[1].copyCount, 2u);
}

TEST_F(Recipients, ReturnedCopyConfirmsANewBroadcast) {
    joinPrograms(7);
    swim::CommandId id = send(BroadcastCommand{payload});
    sendFromFirstProgram();
    EXPECT_EQ(awaitCounts(id), "Confirmed by 1 of 7, which relayed it");

    const base::Bytes other = base::toBytes("other");
    id = send(BroadcastCommand{other});
    sendFromAllPrograms(other);
    EXPECT_EQ(awaitCounts(id), "Confirmed by 7 of 7");
    EXPECT_TRUE(events::listMessageCaveats(awaitTable(id)).empty());
}

TEST_F(Recipients, BroadcastCountsTheNodesBeyondAPartition) {
    joinPrograms(4);
    for (const Program* program : {&programs[2], &programs[3]}) {
        for (const auto transport : {sim::Transport::Datagram, sim::Transport::Stream}) {
            ASSERT_TRUE(laptop.cluster.apply(sim::Block{{program->id}, transport}));
        }
    }
    laptop.cluster.runFor(3min);
    const swim::CommandId id = send(BroadcastCommand{payload});
    sendFromAllPrograms(payload);
    const events::MessageRecord message = awaitTable(id);
    EXPECT_EQ(events::formatMessageResult(message).english(),
              "Confirmed by 2 of 4, which relayed it");
    ASSERT_EQ(listRecipients(message), (Names{"p1", "p2", "p3", "p4"}));
    EXPECT_EQ(events::formatDeliveryEvidence(message, message.recipients[3]).english(),
              "Not alive in the local node's member list");
}

TEST_F(Recipients, BroadcastOmitsANodeWhoseProcessHasExited) {
    laptop.join();
    laptop.cluster.runFor(60s);
    ASSERT_TRUE(laptop.cluster.apply(sim::Kill{4}));
    laptop.cluster.runFor(3min);
    EXPECT_EQ(awaitTable(send(BroadcastCommand{payload})).counts.total(), 3u);
}

TEST_F(Recipients, BytesThatTheSessionHasSeenOrSentConfirmNothing) {
    joinPrograms(1);
    const std::function<void(const base::Bytes&)> earlierUses[] = {
        [&](const base::Bytes& bytes) { sendFromAllPrograms(bytes); },
        [&](const base::Bytes& bytes) { send(BroadcastCommand{bytes}); },
        [&](const base::Bytes& bytes) { send(SendCommand{"p1", bytes}); },
        [&](const base::Bytes& bytes) {
            programs[0].submit(laptop.cluster, swim::SendReliable{"laptop", bytes});
        }};
    base::Bytes bytes = payload;
    for (const auto& use : earlierUses) {
        bytes.push_back('!');
        use(bytes);
        laptop.cluster.runFor(7min);
        const swim::CommandId id = send(BroadcastCommand{bytes});
        sendFromAllPrograms(bytes);
        EXPECT_EQ(awaitCounts(id), "Sent to p1") << base::asText(bytes);
        EXPECT_FALSE(awaitTable(id).recipients.at(0).reason.empty());
    }
}

TEST_F(Recipients, BytesOfASavedMessageConfirmNothing) {
    joinPrograms(1);
    const swim::CommandId id = send(BroadcastCommand{.payload = payload, .wasSeen = true});
    sendFromFirstProgram();
    EXPECT_EQ(awaitCounts(id), "Sent to p1");
}

TEST_F(Recipients, CopyOverTcpOrAfterADirectSendDoesNotConfirmABroadcast) {
    joinPrograms(1);
    const swim::CommandId id = send(BroadcastCommand{payload});
    programs[0].submit(laptop.cluster, swim::SendReliable{"laptop", payload});
    laptop.cluster.runFor(100ms);
    send(SendCommand{"p1", payload});
    sendFromFirstProgram();
    EXPECT_EQ(awaitCounts(id), "Sent to p1");
}

TEST_F(Recipients, CopyWithAnIdConfirmsABroadcast) {
    joinPrograms(1);
    const swim::CommandId id = send(BroadcastCommand{.payload = payload, .envelope = true});
    ASSERT_FALSE(programs[0].messages.empty());
    sendFromAllPrograms(base::toBytes(programs[0].messages.front()));
    EXPECT_EQ(awaitTable(id).counts.confirmed, 1u);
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
    ASSERT_EQ(listMessages().size(), 3u);
    for (const events::MessageRecord& message : listMessages()) {
        ASSERT_EQ(message.senders.size(), 3u);
        EXPECT_EQ(message.senders.front().node, "p1");
        EXPECT_EQ(message.senders.back().node, "p3");
    }
}

TEST_F(Recipients, LoopIsOneRecordWithFewUpdatesUntilItPauses) {
    joinPrograms(2);
    app_protocols::Envelope envelope;
    envelope.id = base::toBytes("12345678");
    for (const base::Bytes& bytes : {payload, app_protocols::encode(envelope), payload}) {
        laptop.host.records.clear();
        for (int i = 0; i < 500; ++i) {
            sendFromAllPrograms(bytes);
        }
        laptop.cluster.runFor(11s);
        ASSERT_EQ(listMessages().size(), 1u);
        EXPECT_EQ(events::formatMessageResult(listMessages()[0]).english(),
                  "1000 copies from 2 senders");
        const auto records = laptop.all<events::MessageRecord>();
        EXPECT_EQ(records.front().copyCount, 1u);
        EXPECT_LE(records.size(), 10u);
    }
}

TEST_F(Recipients, EachTcpMessageAndEachSendHasItsOwnRecord) {
    joinPrograms(1);
    sendFromFirstProgram();
    for (int i = 0; i < 2; ++i) {
        programs[0].submit(laptop.cluster, swim::SendReliable{"laptop", payload});
        laptop.cluster.runFor(1s);
        send(BroadcastCommand{payload});
    }
    std::string calls;
    for (const events::MessageRecord& message : listMessages()) {
        calls += std::string(events::messageCallbackName(message)) + " ";
    }
    EXPECT_EQ(calls, "NotifyMsg NotifyMsg QueueBroadcast NotifyMsg QueueBroadcast ");
}

TEST_F(Recipients, RefusedGossipEndsWithItsReason) {
    joinPrograms(1);
    send(BroadcastCommand{base::Bytes(5000, 'x')});
    send(UserEventCommand{"deploy", payload});
    send(QueryCommand{{"uptime"}});
    ASSERT_EQ(listMessages().size(), 3u);
    for (const events::MessageRecord& message : listMessages()) {
        EXPECT_FALSE(message.isPending);
        EXPECT_EQ(events::formatMessageResult(message).english(),
                  laptop.resultsOf(message.commandId).at(0).text.text());
    }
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
    EXPECT_EQ(table.recipients.at(0).evidence, events::DeliveryEvidence::InPolledState);
    EXPECT_FALSE(table.recipients.at(1).reason.empty());
}

TEST(RecipientLimits, LargeClusterHasFewPollsAndSmallUpdates) {
    capture::MessageTracker records(capture::kMaxLiveMessageBytes);
    PacketTagger tagger(records);
    RecipientTracker tracker(records, tagger);
    const base::Bytes bytes = app_protocols::encode(app_protocols::SerfUserEvent{1, "deploy", {}});
    GossipedMessage gossip{1, events::Delivery::UserEvent, bytes};
    for (int i = 0; i < 5000; ++i) {
        gossip.recipients.push_back("node-" + std::to_string(i));
    }
    tracker.beginSend({}, 1, {.delivery = events::Delivery::UserEvent, .commandId = 1});
    tracker.trackGossip(gossip);
    tracker.handleEvent({}, swim::Event(swim::CommandResult{.id = 1, .text = {}, .elapsed = {}}));
    std::size_t polls = 0;
    while (const auto due = tracker.deadline()) {
        ASSERT_LT(*due, base::Instant() + kMaxTrackingTime);
        polls += tracker.expire(*due, /*canPoll=*/true).size();
    }
    EXPECT_EQ(polls, 20u);
    const events::MessageRef last = records.takeRecord(base::Instant() + kMaxTrackingTime);
    ASSERT_TRUE(last);
    EXPECT_EQ(last->counts.unknown, 5000u);
    EXPECT_EQ(last->recipients.size(), events::kMaxListedUnknownRecipients);
}

}  // namespace
}  // namespace swimscope::session
