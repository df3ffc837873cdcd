#include "engine/monitor/capture/file/capture_reader.h"

#include <gtest/gtest.h>

#include "engine/monitor/capture/file/limits.h"
#include "engine/monitor/capture/file/node_directory.h"
#include "engine/monitor/capture/limits.h"
#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/monitor/diagnosis/status/tag_changes.h"
#include "tests/support/gossip_capture.h"

namespace swimscope::capture::capture_reader_test {
namespace {

base::Endpoint makeAddress(std::size_t port) {
    return {base::IpAddress::v4(10, 9, 0, 1), static_cast<std::uint16_t>(port)};
}

TEST(NodeDirectory, ListsAllNamesakesButExaminesOnlyTheNewest) {
    NodeDirectory nodes;
    const OverheardNode* const first = nodes.add("n", makeAddress(1));
    for (std::size_t port = 1; port <= kMaxCaptureNodes; ++port) {
        NodeDirectory::connect(nodes.add("n", makeAddress(port)), first);
    }
    EXPECT_EQ(nodes.list().size(), kMaxCaptureNodes);
    const std::vector<OverheardNode*> candidates = nodes.addName("n", first);
    ASSERT_EQ(candidates.size(), kMaxCandidateNodes);
    EXPECT_EQ(candidates.back()->address, makeAddress(kMaxCaptureNodes));
}

TEST(NodeDirectory, ANodeBehindNatTakesOverTheNameOfItsGuess) {
    NodeDirectory nodes;
    nodes.addAddress(makeAddress(1));
    nodes.addName("n", nullptr);
    nodes.add("n", makeAddress(1));
    OverheardNode* const node = nodes.add("n", makeAddress(2));
    OverheardNode* const namesake = nodes.add("n", makeAddress(3));
    nodes.setSource(node, makeAddress(1));
    EXPECT_EQ(nodes.list(),
              (NodeDirectory::NodesByName{{"n", node}, {"n (10.9.0.1:3)", namesake}}));
}

class CaptureReading : public testing::Test, public test::GossipCapture {
protected:
    enum class Ending { Complete, Stop, Abort };

    void collect(const CaptureStep& step) {
        ++stepCount;
        for (const events::FeedRecord& record : step.records) {
            if (const auto* message = record.as<events::MessageRecord>()) {
                messages.push_back(*message);
            } else if (const auto* update = record.as<events::StatusUpdate>()) {
                nodeCount = update->status->members.size();
            } else if (const auto* entry = record.as<events::JournalEntry>();
                       entry && !entry->isRoutine) {
                texts.push_back(entry->text.english());
                journal += std::string(describeKind(entry->kind).name) + " ";
            }
        }
    }
    std::string lastResult() const {
        return messages.empty() ? "" : events::formatMessageResult(messages.back()).english();
    }
    /// A stop or an abort follows the first step.
    void read(Ending ending) {
        messages.clear();
        stepCount = 0;
        const auto handleStep = [&](const CaptureStep& step) {
            collect(step);
            return ending != Ending::Stop;
        };
        CaptureReader reader({}, handleStep,
                             [&] { return ending == Ending::Abort && stepCount > 0; });
        reader.read(test::TemporaryCapture(file.bytes()).path());
    }

    std::vector<events::MessageRecord> messages;
    std::string journal;
    std::vector<std::string> texts;
    int stepCount = 0;
    std::size_t nodeCount = 0;
};

TEST_F(CaptureReading, AStopFinishesTheOpenMessagesAndAnAbortDiscardsThem) {
    for (int i = 0; i < 3000; ++i) {
        send(1, 2, user(std::to_string(i)));
    }
    read(Ending::Stop);
    EXPECT_EQ(messages.size(), 1000u);
    read(Ending::Abort);
    EXPECT_TRUE(messages.empty());
    EXPECT_EQ(stepCount, 1);
}

TEST_F(CaptureReading, UpdatesOfAMessageAreLinearInItsRecipients) {
    constexpr std::size_t kRecipients = 20'000;
    const std::string packet = encodePacket({user("a")});
    for (std::size_t i = 1; i <= kRecipients; ++i) {
        file.time += std::chrono::seconds(9);
        file.addUdp({address(1), makeAddress(i)}, packet);
    }
    read(Ending::Complete);
    ASSERT_FALSE(messages.empty());
    EXPECT_EQ(messages.back().transmissions.size(), kRecipients);
    std::size_t reported = 0;
    for (const events::MessageRecord& message : messages) {
        reported += message.transmissions.size();
    }
    EXPECT_LT(reported, 4 * kRecipients);
}

TEST_F(CaptureReading, EachChangeOfANodeIsOneEntry) {
    pingAround(3);
    send(1, 2, alive(4, 1));
    for (const std::uint32_t incarnation : {1u, 2u}) {
        send(1, 2, alive(4, incarnation));
        send(1, 2, wire::encoded(wire::Suspect{incarnation, "n4", "n1"}));
        send(3, 2, wire::encoded(wire::Suspect{incarnation, "n4", "n3"}));
    }
    send(1, 2, wire::encoded(wire::Dead{2, "n4", "n1"}));
    send(3, 2, wire::encoded(wire::Dead{2, "n4", "n3"}));
    read(Ending::Complete);
    EXPECT_EQ(journal, "suspected refuted suspected died ");
}

TEST_F(CaptureReading, ChangesHaveTheTextsOfALiveSession) {
    pingAround(3);
    send(1, 2, alive(3, 1, "old"));
    send(1, 2, alive(3, 2, "new"));
    send(1, 2, wire::encoded(wire::Dead{2, "n3", "n1"}));
    send(1, 2, wire::encoded(wire::Dead{1, "n1", "n1"}));
    read(Ending::Complete);
    const base::Phrase update =
        diagnosis::formatTagChanges(base::asBytes("old"), base::asBytes("new"));
    EXPECT_EQ(texts,
              (std::vector<std::string>{update.english(), "Declared dead", "Left gracefully"}));
}

TEST_F(CaptureReading, EachRestartIsOneEntry) {
    pingAround(3);
    send(1, 2, alive(3, 1));
    for (int restart = 0; restart < 2; ++restart) {
        send(1, 2, wire::encoded(wire::Dead{1, "n3", "n1"}));
        file.time += std::chrono::minutes(1);
        send(3, 1, alive(3, 1));
        send(1, 2, alive(3, 1));
    }
    read(Ending::Complete);
    EXPECT_EQ(journal, "died joined died joined ");
}

TEST_F(CaptureReading, PeersThatListThePreviousProcessChangeNothing) {
    const base::IpAddress ips[] = {address(1).ip, address(3).ip};
    const auto makeEntry = [&](std::string_view meta, std::uint32_t incarnation,
                               wire::NodeState state) {
        return wire::PushNodeState{"n3",        ips[1].bytes(),
                                   port,        base::asBytes(meta),
                                   incarnation, static_cast<std::int64_t>(state),
                                   {}};
    };
    const wire::PushNodeState peer{"n1", ips[0].bytes(), port, {}, 1, 0, {}};
    pingAround(3);
    send(1, 2, alive(3, 4, "old"));
    dial(3, 1,
         wire::encodePushPull(true, std::array{makeEntry("new", 1, wire::NodeState::Alive)}, {}));
    for (const auto state : {wire::NodeState::Alive, wire::NodeState::Dead}) {
        dial(1, 2, wire::encodePushPull(false, std::array{peer, makeEntry("old", 4, state)}, {}));
    }
    send(3, 1, alive(3, 5, "new"));
    read(Ending::Complete);
    EXPECT_EQ(journal, "joined updated ");
}

TEST_F(CaptureReading, EachReliableMessageHasItsOwnRecord) {
    pingAround(3);
    send(3, 1, user("hello"));
    for (const int sender : {1, 2, 2}) {
        dial(sender, sender + 1, wire::encodeUserStream(base::asBytes("hello")));
    }
    read(Ending::Complete);
    std::string origins;
    for (const events::MessageRecord& message : messages) {
        origins += message.origin() + " ";
        EXPECT_EQ(message.copyCount, 1u);
    }
    EXPECT_EQ(origins, "n3 n1 n2 n2 ");
    EXPECT_EQ(lastResult(), "Sent to n3");
}

TEST_F(CaptureReading, CopiesShareARecordUntilTheyPause) {
    pingAround(3);
    for (int round = 0; round < 2; ++round) {
        for (int i = 0; i < 200; ++i) {
            send(i % 3 + 1, (i + 1) % 3 + 1, user("loop"));
            file.time += std::chrono::milliseconds(200);
        }
        file.time += kCopyWindow;
    }
    read(Ending::Complete);
    EXPECT_EQ(std::ranges::count(messages, false, &events::MessageRecord::isUpdate), 2);
    EXPECT_EQ(lastResult(), "Sent to 2 of 2; 200 copies from 3 senders");
}

TEST_F(CaptureReading, SendersDeadNodesAndClientsAreNotRecipients) {
    constexpr int kClient = 9;
    pingAround(5);
    send(1, 2, wire::encoded(wire::Dead{1, "n4", "n1"}));
    for (const int recipient : {2, 4, kClient}) {
        send(1, recipient, user("a"));
    }
    send(3, 2, user("a"));
    read(Ending::Complete);
    ASSERT_EQ(lastResult(), "Sent to 1 of 2");
    EXPECT_EQ(messages.back().recipients.at(1).node, "n5");
    EXPECT_EQ(nodeCount, 5u);
}

TEST_F(CaptureReading, AnIdlePipeReportsTheFirstCopyAtOnceAndThenTheRest) {
    CaptureReader reader({}, [this](const CaptureStep& step) {
        collect(step);
        return true;
    });
    ReadProgress progress{.isWaiting = true};
    const auto pipe = [&](const base::Bytes& message) {
        const std::string packet = encodePacket({message});
        reader.handlePayload({.time = file.time,
                              .from = address(1),
                              .to = address(2),
                              .bytes = base::asBytes(packet)});
        ++progress.frameCount;
        reader.handleProgress(progress);
    };
    for (int i = 0; i < 50; ++i) {
        pipe(user("a"));
        ASSERT_EQ(messages.size(), 1u);
    }
    for (int i = 0; i < 5; ++i) {
        reader.handleProgress(progress);
    }
    ASSERT_EQ(messages.size(), 2u);
    EXPECT_EQ(messages.back().copyCount, 50u);

    pipe(ping(1, 2));
    reader.finish({});
    EXPECT_EQ(messages.back().origin(), "n1");
    EXPECT_EQ(messages.back().id, messages.front().id);
}

}  // namespace
}  // namespace swimscope::capture::capture_reader_test
