#include "engine/capture/broadcast_check.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "engine/capture/file/capture_reader.h"
#include "tests/support/gossip_capture.h"

namespace swimscope::capture::broadcast_check_test {
namespace {

using namespace std::chrono_literals;
using testing::ElementsAre;

/// A capture of five nodes.
class BroadcastCheckTest : public testing::Test, public test::GossipCapture {
protected:
    void sendPacket(int from, int to, const std::vector<base::Bytes>& messages) {
        if (capturingNode == 0 || from == capturingNode || to == capturingNode) {
            file.time += 1ms;
            file.addUdp({address(from), address(to)}, encodePacket(messages));
        }
    }
    void sendTo(int from, std::initializer_list<int> recipients, std::string_view text) {
        for (const int to : recipients) {
            sendPacket(from, to, {user(text)});
        }
    }
    void gossip(int from, std::initializer_list<int> recipients, std::string_view text) {
        sendTo(from, recipients, text);
        file.time += 200ms;
        sendTo(from, {*recipients.begin()}, text);
    }
    /// Each running node pings all others once per second.
    void probe(int seconds) {
        for (int second = 0; second < seconds; ++second) {
            file.time += 1s;
            for (const int from : running) {
                for (const int to : running) {
                    if (from == backloggedNode && to != from) {
                        sendPacket(from, to, {ping(from, to), alive(1, 1, std::string(900, 'x'))});
                    } else if (to != from) {
                        sendPacket(from, to, {ping(from, to)});
                    }
                }
            }
        }
    }

    /// Returns the title and the details.
    std::vector<std::string> read() {
        events::BroadcastResult result;
        CaptureReader({}, [&](const CaptureStep& step) {
            result = step.summary.broadcasts;
            for (const events::FeedRecord& record : step.records) {
                const auto* message = record.as<events::MessageRecord>();
                if (message && message->reach == events::MessageReach::LostBroadcast) {
                    EXPECT_THAT(events::formatMessageResult(*message).english(),
                                testing::StartsWith("Lost broadcast"));
                    lost.emplace_back(base::asText(*message->payload));
                }
            }
            return true;
        }).read(test::TemporaryCapture(file.bytes()).path());
        const events::BroadcastSummary summary = events::describeBroadcasts(result, 0);
        std::vector<std::string> lines{summary.title.english()};
        for (const base::Phrase& detail : summary.details) {
            lines.push_back(detail.english());
        }
        return lines;
    }

    std::set<int> running{1, 2, 3, 4, 5};
    int capturingNode = 0;
    int backloggedNode = 0;
    std::vector<std::string> lost;
};

constexpr const char* kOneOmitted = "1 message could not be checked";

TEST_F(BroadcastCheckTest, ALossNeedsACompoundPacketOrALaterRound) {
    probe(3);
    gossip(1, {2, 3, 4, 5}, "complete");
    gossip(2, {1, 3, 4}, "rounds");
    sendPacket(3, 1, {ping(3, 1), user("compound")});
    sendTo(4, {1, 2}, "direct");
    probe(3);
    EXPECT_THAT(read(),
                ElementsAre("2 of 3 broadcasts were not sent to every node", "No relay was seen",
                            "1 message went to only some nodes, and may be a direct message"));
    EXPECT_THAT(lost, ElementsAre("rounds", "compound"));
}

TEST_F(BroadcastCheckTest, ARepeatedDirectMessageIsNoBroadcast) {
    probe(3);
    for (int i = 0; i < 3; ++i) {
        sendTo(1, {2}, "retry");
        sendTo(2, {1, 3}, "heartbeat");
        sendTo(3, {i % 2 + 1}, "round robin");
        file.time += 200ms;
    }
    probe(3);
    EXPECT_THAT(read(),
                ElementsAre("3 messages went to only some nodes",
                            "A broadcast that no node relays can look like a direct message"));
}

TEST_F(BroadcastCheckTest, ARelayCompletesABroadcast) {
    probe(3);
    gossip(1, {2, 3}, "relayed");
    gossip(2, {4, 5}, "relayed");
    gossip(1, {2, 3}, "lost");
    gossip(2, {3, 4}, "lost");
    probe(3);
    EXPECT_THAT(read(), ElementsAre("1 of 2 broadcasts was not sent to every node"));
}

TEST_F(BroadcastCheckTest, GossipAfterARepairIsNoFurtherLoss) {
    probe(3);
    gossip(1, {2, 3, 4}, "repaired");
    probe(20);
    gossip(5, {1, 2}, "repaired");
    gossip(1, {2, 3}, "relayed");
    gossip(2, {4, 5}, "relayed");
    gossip(5, {1, 2}, "from before the capture");
    probe(3);
    EXPECT_THAT(read(), ElementsAre("1 of 2 broadcasts was not sent to every node",
                                    "2 messages could not be checked"));
}

TEST_F(BroadcastCheckTest, AQuickRepairIsNoCompleteBroadcast) {
    probe(3);
    gossip(1, {2, 3, 4}, "repaired");
    probe(5);
    gossip(5, {1, 2}, "repaired");
    probe(3);
    EXPECT_THAT(read(), ElementsAre("Broadcasts not tested", kOneOmitted));
}

TEST_F(BroadcastCheckTest, OmitsABroadcastAtEitherEndOfTheCapture) {
    gossip(1, {2, 3}, "earlier");
    probe(15);
    gossip(1, {2, 3}, "later");
    probe(1);
    EXPECT_THAT(read(), ElementsAre("Broadcasts not tested", "2 messages could not be checked"));
}

TEST_F(BroadcastCheckTest, OmitsABroadcastThatWaitsInABacklog) {
    probe(3);
    gossip(1, {2, 3}, "delayed");
    backloggedNode = 1;
    probe(15);
    gossip(1, {4, 5}, "delayed");
    backloggedNode = 0;
    probe(15);
    EXPECT_EQ(read().front(), "Broadcasts not tested");
}

TEST_F(BroadcastCheckTest, IgnoresANodeThatRestartsOrJoins) {
    probe(3);
    running.erase(5);
    sendPacket(5, 1, {wire::encoded(wire::Dead{1, "n5", "n5"})});
    gossip(1, {2, 3, 4}, "while down");
    probe(3);
    running.insert({5, 6});
    sendPacket(5, 1, {ping(5, 1), alive(5, 2)});
    sendPacket(6, 1, {ping(6, 1), alive(6, 1)});
    gossip(2, {1, 3, 4}, "while joining");
    probe(5);
    gossip(2, {1, 3, 4, 6}, "afterward");
    probe(15);
    EXPECT_EQ(read().front(), "1 of 3 broadcasts was not sent to every node");
    EXPECT_THAT(lost, ElementsAre("afterward"));
}

TEST_F(BroadcastCheckTest, ASilentNodeIsNeitherALossNorASuccess) {
    probe(3);
    running.erase(5);
    gossip(1, {2, 3, 4}, "unknown");
    probe(15);
    EXPECT_THAT(read(), ElementsAre("Broadcasts not tested", kOneOmitted));
}

TEST_F(BroadcastCheckTest, OmitsABroadcastNearAnUnreadablePacket) {
    probe(3);
    gossip(1, {2, 3}, "unknown");
    ASSERT_TRUE(security.keyring.add(base::Bytes(16, 7)));
    sendTo(1, {4, 5}, "unknown");
    security = {};
    probe(15);
    gossip(1, {2, 3, 4, 5}, "complete");
    probe(3);
    EXPECT_THAT(read(), ElementsAre("1 broadcast was sent to every node", kOneOmitted));
}

TEST_F(BroadcastCheckTest, TheTrafficOfOneHostGivesNoResult) {
    capturingNode = 1;
    probe(3);
    gossip(1, {2, 3}, "relayed");
    gossip(2, {4, 5}, "relayed");
    probe(15);
    EXPECT_THAT(read(), ElementsAre("Broadcasts not tested",
                                    "The capture has no packets between n2 and n3"));
}

}  // namespace
}  // namespace swimscope::capture::broadcast_check_test
