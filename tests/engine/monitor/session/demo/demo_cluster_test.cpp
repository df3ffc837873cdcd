#include "engine/monitor/session/demo/demo_cluster.h"

#include <optional>
#include <set>

#include <gtest/gtest.h>

#include "engine/monitor/capture/packet_description.h"
#include "engine/monitor/capture/packet_queue.h"
#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/monitor/session/demo/demo_identity.h"
#include "engine/monitor/session/demo/demo_protocol.h"
#include "engine/node/app_protocols/app_protocol.h"
#include "engine/node/app_protocols/serf/serf_codec.h"
#include "tests/engine/monitor/session/live/session_harness.h"

namespace swimscope::session {
namespace {

class DemoClusterTest : public testing::Test {
protected:
    using Names = std::multiset<std::string>;

    /// Starts the demo and a session, and waits until all seven nodes are alive.
    void start(LiveSettings settings = memberSettings("me")) {
        settings.bind.clear();
        auto started = DemoCluster::start(settings);
        ASSERT_TRUE(started) << started.error().english();
        demo = *std::move(started);
        packets->setBackground(true);
        packets->setEnabled(true);
        session.emplace(demo->sessionSettings(std::move(settings)),
                        SessionContext{.packets = packets, .peerTraffic = demo->traffic()});
        ASSERT_EQ(session->error, "");
        ASSERT_TRUE(session->awaitEvent<events::ConnectionState>(
            [](const auto& state) { return state.kind == events::ConnectionState::Kind::Joined; }));
        ASSERT_TRUE(awaitAllAlive());
    }
    /// Starts with the demo's default timing, and waits until every node lists the local node.
    void startWithLanTiming(const std::string& app = "auto") {
        LiveSettings settings = memberSettings("me");
        settings.timing.reset();
        settings.app = app;
        ASSERT_NO_FATAL_FAILURE(start(settings));
        ASSERT_TRUE(session->awaitEvent<events::ConnectionState>(
            [](const auto& state) { return state.listedBy == 6; }));
    }
    bool awaitRecovery() {
        return session->awaitEvent<diagnosis::FindingEvent>([](const auto& event) {
            return event.finding->state != diagnosis::FindingState::Active;
        });
    }
    /// Returns the record of a finished send, once that has `relayCount` copies from other nodes.
    events::MessageRecord awaitSpread(swim::CommandId id, std::size_t relayCount = 0) {
        const auto* record = session->awaitEvent<events::MessageRecord>([&](const auto& message) {
            return message.commandId == id && !message.isPending &&
                   message.copyCount >= listSenders(message).count("me") + relayCount;
        });
        EXPECT_TRUE(record);
        return record ? *record : events::MessageRecord();
    }
    bool awaitAck() {
        return session->awaitEvent<events::MessageRecord>([](const auto& message) {
            return std::ranges::any_of(
                message.recipients, [](const events::RecipientResult& result) {
                    return result.node != "me" &&
                           result.evidence >= events::DeliveryEvidence::Acknowledged;
                });
        });
    }
    swim::CommandId submit(SessionCommand command) {
        return (*session)->submit(std::move(command));
    }
    static Names listSenders(const events::MessageRecord& spread) {
        Names senders;
        for (const events::Transmission& transmission : spread.transmissions) {
            senders.insert(transmission.from);
        }
        return senders;
    }

    const events::StatusEvaluated* awaitAllAlive() {
        return session->awaitEvent<events::StatusEvaluated>(
            [](const auto& event) { return event.status->counts.alive == 7; });
    }
    bool awaitFinding(const std::string& title) {
        return session->awaitEvent<diagnosis::FindingEvent>(
            [&](const auto& event) { return event.finding->text.english().starts_with(title); });
    }
    bool awaitEcho(const std::string& text, const std::string& sender) {
        return session->awaitEvent<events::MessageRecord>(
            [&](const events::MessageRecord& message) {
                return base::asText(*message.payload) == "echo: " + text &&
                       message.origin() == sender;
            });
    }

    /// Executes a command that sends `text`, and returns the sender of each echo. Waits for the
    /// `expected` echoes, and then for a round trip to each running node, which any surplus echo
    /// precedes.
    Names collectEchoes(SessionCommand command, const std::string& text, const Names& expected) {
        session->clearEvents();
        EXPECT_TRUE(session->execute(std::move(command)).ok);
        for (const std::string& name : expected) {
            EXPECT_TRUE(awaitEcho(text, name)) << name;
        }
        for (const DemoNode& node : demo->nodes()) {
            if (node.state == DemoNode::State::Running) {
                // Equal UDP payloads would share a record.
                const std::string last = "last " + std::to_string(++roundTripCount);
                session->submit(SendCommand{node.name, payload(last)});
                EXPECT_TRUE(awaitEcho(last, node.name)) << node.name;
            }
        }
        Names senders;
        for (const events::EventRecord& record : session->reports) {
            const auto* message = findEvent<events::MessageRecord>(record);
            if (message != nullptr && !message->isUpdate &&
                base::asText(*message->payload) == "echo: " + text) {
                senders.insert(message->origin());
            }
        }
        return senders;
    }
    static base::Bytes payload(std::string_view text) { return base::toBytes(text); }

    const std::shared_ptr<capture::PacketQueue> packets = std::make_shared<capture::PacketQueue>();
    std::unique_ptr<DemoCluster> demo;
    std::optional<SessionHarness> session;
    int roundTripCount = 0;
};

TEST_F(DemoClusterTest, ItsCaptureCanNeitherBeStoppedNorReplaced) {
    ASSERT_NO_FATAL_FAILURE(start());
    EXPECT_FALSE(session->execute(CaptureCommand{.isEnabled = false}).ok);
    EXPECT_FALSE(session->execute(CaptureCommand{}).ok);
    EXPECT_TRUE(session->awaitEvent<events::CaptureState>([](const auto& state) {
        return state.kind == events::CaptureState::Kind::Running && !state.canStop;
    }));
}

TEST_F(DemoClusterTest, StartsAsOneClusterWithTags) {
    ASSERT_NO_FATAL_FAILURE(start());
    for (const diagnosis::Finding& finding : awaitAllAlive()->status->findings) {
        EXPECT_NE(finding.cause, diagnosis::CauseCode::Merged) << finding.text.english();
    }
    const auto* joined = session->awaitEvent<swim::NodeJoined>(
        [](const swim::NodeJoined& event) { return event.member.name() == "db-1"; });
    ASSERT_TRUE(joined);
    EXPECT_EQ(app_protocols::readTags(joined->member.identity->meta()),
              (app_protocols::Tags{{"role", "db"}, {"version", "16.3"}, {"zone", "us-east-1c"}}));
}

TEST_F(DemoClusterTest, UsesKeysLabelAndApplication) {
    LiveSettings settings = memberSettings("me");
    settings.keys = {base::Bytes(16, 7)};
    settings.label = "demo";
    settings.app = "serf";
    ASSERT_NO_FATAL_FAILURE(start(settings));
    session->submit(QueryCommand{{"uptime"}});
    EXPECT_TRUE(awaitAck());
    EXPECT_TRUE(session->awaitEvent<events::MessageRecord>([](const auto& message) {
        return message.isOutgoing() &&
               listSenders(message).count("me") < message.transmissions.size();
    }));
}

TEST_F(DemoClusterTest, RejectsAnInvalidKey) {
    LiveSettings settings;
    settings.keys = {base::Bytes(3, 7)};
    const auto started = DemoCluster::start(settings);
    ASSERT_FALSE(started);
    EXPECT_EQ(started.error().text, "Invalid gossip key: expected 16, 24 or 32 bytes, got 3");
}

TEST_F(DemoClusterTest, KilledNodeIsDownUntilItRestartsAtTheSameAddress) {
    ASSERT_NO_FATAL_FAILURE(start());
    const base::Endpoint address = demo->joinAddress();
    ASSERT_TRUE(demo->kill("web-1"));
    EXPECT_EQ(demo->nodes()[0].state, DemoNode::State::Killed);
    EXPECT_EQ(demo->joinAddress(), demo->nodes()[1].address);
    EXPECT_TRUE(session->awaitNode<swim::NodeDied>("web-1"));
    EXPECT_TRUE(awaitFinding("Node down: web-1 (connection refused"));
    session->clearEvents();
    ASSERT_TRUE(demo->restart("web-1"));
    EXPECT_TRUE(awaitAllAlive());
    EXPECT_EQ(demo->joinAddress(), address);
}

TEST_F(DemoClusterTest, FrozenNodeIsHungUntilHealed) {
    ASSERT_NO_FATAL_FAILURE(start());
    ASSERT_TRUE(demo->degrade("api-1", DemoNode::State::Frozen));
    EXPECT_TRUE(session->awaitNode<swim::NodeDied>("api-1"));
    EXPECT_TRUE(awaitFinding("Node hung: api-1"));
    session->clearEvents();
    demo->heal();
    EXPECT_TRUE(awaitAllAlive());
}

TEST_F(DemoClusterTest, LossyNodeHasPacketLoss) {
    ASSERT_NO_FATAL_FAILURE(startWithLanTiming());
    ASSERT_TRUE(demo->degrade("db-1", DemoNode::State::Lossy));
    EXPECT_TRUE(awaitFinding("High UDP packet loss: db-1"));
}

TEST_F(DemoClusterTest, PartitionSeparatesTheMemberListsUntilHealed) {
    ASSERT_NO_FATAL_FAILURE(startWithLanTiming());
    demo->partition();
    session->clearEvents();
    EXPECT_TRUE(awaitFinding("Network partition"));
    EXPECT_TRUE(session->awaitEvent<events::StatusEvaluated>([](const auto& event) {
        return event.status->counts.suspect + event.status->counts.disputed > 0;
    }));
    session->clearEvents();
    demo->heal();
    EXPECT_TRUE(awaitRecovery());
}

TEST_F(DemoClusterTest, StartsWithABroadcastAndLatency) {
    ASSERT_NO_FATAL_FAILURE(startWithLanTiming());
    EXPECT_TRUE(session->awaitEvent<events::MessageRecord>());
    const auto* ping = session->awaitEvent<poller::PingCompleted>(
        [](const auto& event) { return event.node == "db-1" && event.rtt; });
    ASSERT_TRUE(ping);
    EXPECT_GE(*ping->rtt, kDemoZoneC.rtt);
}

TEST_F(DemoClusterTest, StateKeepsTheHighestCountOfEachDemoNode) {
    app_protocols::AppOptions options;
    options.nodeName = "db-1";
    const RelayPolicy relays;
    DemoProtocol protocol(options, /*startCount=*/2, relays);
    for (const std::string_view state : {R"({"starts":{"db-1":1,"web-1":3,"other":1}})",
                                         R"({"starts":{"api-1":"x"}})", "[1]", "{"}) {
        protocol.mergeRemoteState(base::asBytes(state), /*join=*/false);
    }
    const base::Bytes merged = protocol.localState(/*join=*/false);
    EXPECT_EQ(base::asText(merged), R"({"starts":{"db-1":2,"web-1":3}})");
}

TEST_F(DemoClusterTest, RejectsChangesThatDoNotApply) {
    ASSERT_NO_FATAL_FAILURE(start());
    EXPECT_EQ(demo->kill("me").error().text, "The demo cluster has no node named me");
    EXPECT_FALSE(demo->restart("db-1"));
    EXPECT_TRUE(demo->degrade("db-1", DemoNode::State::Frozen));
    EXPECT_FALSE(demo->degrade("db-1", DemoNode::State::Frozen));
    EXPECT_TRUE(demo->kill("db-1"));
    EXPECT_FALSE(demo->kill("db-1"));
    EXPECT_TRUE(demo->restart("db-1"));
}

TEST_F(DemoClusterTest, DirectMessageGetsOneEcho) {
    ASSERT_NO_FATAL_FAILURE(startWithLanTiming());
    const Names receiver{"db-1"};
    for (const auto& [reliable, envelope] : {std::pair(true, false), {true, true}, {false, true}}) {
        const SendCommand send{"db-1", payload("hello"), "text/plain", reliable, envelope};
        EXPECT_EQ(collectEchoes(send, "hello", receiver), receiver);
    }
    const std::string large(5000, 'x');
    EXPECT_EQ(collectEchoes(SendCommand{"db-1", payload(large)}, large, receiver), receiver);
}

TEST_F(DemoClusterTest, EqualEchoesAreNotDescribedAsSent) {
    ASSERT_NO_FATAL_FAILURE(startWithLanTiming());
    for (const char* node : {"db-1", "web-1"}) {
        session->submit(SendCommand{node, payload("hello")});
    }
    const auto* echoes = session->awaitEvent<events::MessageRecord>([](const auto& message) {
        return !message.isOutgoing() && base::asText(*message.payload) == "echo: hello" &&
               message.transmissions.size() == 2;
    });
    ASSERT_TRUE(echoes);
    EXPECT_EQ(events::formatMessageResult(*echoes).english(), "");
}

TEST_F(DemoClusterTest, EachTcpMessageHasItsOwnPacket) {
    ASSERT_NO_FATAL_FAILURE(startWithLanTiming());
    std::vector<std::uint64_t> sent;
    std::vector<std::uint64_t> received;
    for (int i = 0; i < 2; ++i) {
        session->clearEvents();
        sent.push_back(awaitSpread(submit(SendCommand{"db-1", base::Bytes(5000, 'x')})).id);
        const auto* echo = session->awaitEvent<events::MessageRecord>([](const auto& message) {
            return !message.isOutgoing() && message.delivery == events::Delivery::Reliable;
        });
        ASSERT_TRUE(echo);
        received.push_back(echo->id);
    }
    std::vector<std::uint64_t> sentTags;
    std::vector<std::uint64_t> copyTags;
    for (const capture::Packet& packet : packets->take().packets) {
        if (packet.isTcp) {
            std::ranges::copy(packet.messageIds,
                              std::back_inserter(packet.isOutgoing() ? sentTags : copyTags));
        }
    }
    EXPECT_EQ(sentTags, sent);
    EXPECT_EQ(copyTags, received);
    EXPECT_NE(received[0], received[1]);
}

TEST_F(DemoClusterTest, RelayedBroadcastReachesAllNodesAndEachPacketAppearsOnce) {
    ASSERT_NO_FATAL_FAILURE(startWithLanTiming());
    const std::vector<swim::CommandId> ids{
        submit(BroadcastCommand{payload("raw")}),
        submit(BroadcastCommand{payload("wrapped"), "text/plain", /*envelope=*/true})};
    constexpr std::size_t kRelayCount = 48;
    for (const swim::CommandId id : ids) {
        awaitSpread(id, kRelayCount);
    }
    const capture::PacketBatch batch = packets->take();
    for (const swim::CommandId id : ids) {
        const events::MessageRecord spread = awaitSpread(id, kRelayCount);
        EXPECT_EQ(spread.senders.at(0).node, "me");
        EXPECT_EQ(spread.senderCount, 7U);
        EXPECT_EQ(spread.counts.total(), 6U);
        EXPECT_EQ(spread.counts.unknown, 0U);
        for (const DemoNode& node : demo->nodes()) {
            // The retransmit limit of a demo node.
            EXPECT_EQ(listSenders(spread).count(node.name), 8U) << node.name;
            const auto isCopy = [&](const capture::Packet& packet) {
                return packet.from == node.address &&
                       std::ranges::count(packet.messageIds, spread.id) == 1;
            };
            EXPECT_EQ(std::ranges::count_if(batch.packets, isCopy), 8) << node.name;
        }
    }
}

TEST_F(DemoClusterTest, BroadcastMissesNodesWithoutRelaysEvenWhileTheCaptureIsPaused) {
    ASSERT_NO_FATAL_FAILURE(startWithLanTiming());
    demo->setRelaying(false);
    packets->setEnabled(false);
    for (const swim::CommandId id :
         {submit(BroadcastCommand{payload("raw")}),
          submit(BroadcastCommand{payload("wrapped"), "text/plain", /*envelope=*/true})}) {
        const events::MessageRecord spread = awaitSpread(id);
        EXPECT_EQ(listSenders(spread).count("me"), spread.copyCount);
        EXPECT_GE(spread.counts.unknown, 2U);
        EXPECT_EQ(spread.counts.sent + spread.counts.unknown, 6U);
    }
}

TEST_F(DemoClusterTest, ObservedSpreadEndsAtAPartitionAndOmitsThePoller) {
    ASSERT_NO_FATAL_FAILURE(startWithLanTiming());
    ASSERT_TRUE(session->execute(SetModeCommand{AccessMode::Observe}).ok);
    ASSERT_TRUE(session->awaitEvent<events::ConnectionState>(
        [](const auto& state) { return state.kind == events::ConnectionState::Kind::Observing; }));
    demo->partition();
    const swim::CommandResult sent =
        session->execute(SendCommand{"web-1", payload("x"), "text/plain", /*reliable=*/false});
    ASSERT_TRUE(sent.ok) << sent.text.text();
    const events::MessageRecord spread = awaitSpread(sent.id);
    ASSERT_FALSE(spread.transmissions.empty());
    for (const events::Transmission& transmission : spread.transmissions) {
        EXPECT_TRUE(transmission.to == "web-1" || transmission.to == "api-1") << transmission.to;
    }
}

TEST_F(DemoClusterTest, SpreadOfAGuestStartsAtTheGuest) {
    ASSERT_NO_FATAL_FAILURE(startWithLanTiming());
    LiveSettings settings = memberSettings("guest");
    settings.timing.reset();
    SessionHarness guest(demo->sessionSettings(settings));
    ASSERT_TRUE(guest.awaitEvent<events::ConnectionState>(
        [](const auto& state) { return state.listedBy == 7; }));
    demo->setRelaying(false);
    guest.submit(SendCommand{"db-1", payload("x"), "text/plain", /*reliable=*/false});
    const auto* message = session->awaitEvent<events::MessageRecord>(
        [](const auto& record) { return record.origin() == "guest"; });
    ASSERT_TRUE(message);
    EXPECT_EQ(events::formatMessageResult(*message).english(), "Sent to db-1");
    EXPECT_EQ(message->direction, events::MessageDirection::BetweenPeers);
}

TEST_F(DemoClusterTest, AnnouncedBestEffortMessageReachesOnlyItsRecipient) {
    ASSERT_NO_FATAL_FAILURE(startWithLanTiming());
    demo->expectDirectMessage("db-1", payload("x"));
    const events::MessageRecord direct =
        awaitSpread(submit(SendCommand{"db-1", payload("x"), "text/plain", /*reliable=*/false}));
    EXPECT_EQ(direct.transmissions.size(), 1u);
    EXPECT_EQ(events::formatMessageResult(direct).english(), "Sent");
    EXPECT_GT(awaitSpread(submit(BroadcastCommand{payload("x")}), /*relayCount=*/1).senderCount,
              1u);
}

TEST_F(DemoClusterTest, ARelayBetweenPeersConfirmsItsSender) {
    ASSERT_NO_FATAL_FAILURE(startWithLanTiming());
    const swim::CommandId id = submit(BroadcastCommand{payload("new")});
    EXPECT_TRUE(session->awaitEvent<events::MessageRecord>([id](const auto& message) {
        return message.commandId == id &&
               events::formatMessageResult(message).english() == "Confirmed by 6 of 6";
    }));
}

TEST_F(DemoClusterTest, FaultHasAJournalEntry) {
    ASSERT_NO_FATAL_FAILURE(startWithLanTiming());
    ASSERT_TRUE(demo->kill("db-2"));
    EXPECT_TRUE(session->awaitEvent<events::JournalEntry>([](const auto& entry) {
        return !entry.isRoutine && entry.text.english() == "Demo: killed db-2";
    }));
}

TEST_F(DemoClusterTest, RepeatedTextHasItsOwnSpread) {
    ASSERT_NO_FATAL_FAILURE(startWithLanTiming());
    demo->setRelaying(false);
    SendCommand send{"db-1", payload("x"), "text/plain", /*reliable=*/false};
    const swim::CommandId first = submit(send);
    send.node = "db-2";
    const swim::CommandId second = submit(send);
    for (const auto& [id, node] : {std::pair(first, "db-1"), std::pair(second, "db-2")}) {
        const events::MessageRecord message = awaitSpread(id);
        ASSERT_EQ(message.recipients.size(), 1u);
        EXPECT_EQ(message.recipients.front().node, node);
        EXPECT_EQ(events::formatMessageResult(message).english(), "Sent");
    }
}

TEST_F(DemoClusterTest, AckHasTheIdOfItsQuery) {
    ASSERT_NO_FATAL_FAILURE(startWithLanTiming("serf"));
    submit(QueryCommand{{"uptime"}});
    ASSERT_TRUE(awaitAck());
    const events::MessageId id = session
                                     ->awaitEvent<events::MessageRecord>(
                                         [](const auto& message) { return message.isOutgoing(); })
                                     ->id;
    const auto isTaggedAck = [id](const capture::Packet& packet) {
        return std::ranges::count(packet.messageIds, id) == 1 &&
               app_protocols::hasSerfType(capture::listUserPayloads(packet).front(),
                                          app_protocols::SerfType::QueryResponse);
    };
    EXPECT_TRUE(std::ranges::any_of(packets->take().packets, isTaggedAck));
}

TEST_F(DemoClusterTest, SerfNodesRelayAUserEvent) {
    ASSERT_NO_FATAL_FAILURE(startWithLanTiming("serf"));
    const swim::CommandId id = submit(UserEventCommand{"greeting", payload("hello")});
    EXPECT_TRUE(session->awaitEvent<events::MessageRecord>(
        [id](const auto& message) { return message.commandId == id && message.senderCount == 7; }));
    // The state of a demo node has no events, so a poll must not suggest that it missed one.
    EXPECT_EQ(awaitSpread(id).counts.checked, 0U);
}

}  // namespace
}  // namespace swimscope::session
