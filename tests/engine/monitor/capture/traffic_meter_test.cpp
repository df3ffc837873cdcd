#include "engine/monitor/capture/traffic_meter.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "engine/monitor/capture/file/capture_reader.h"
#include "engine/monitor/capture/limits.h"
#include "tests/support/gossip_capture.h"

namespace swimscope::capture::traffic_meter_test {
namespace {

using namespace std::chrono_literals;
using testing::AllOf;
using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::Not;

/// A capture of five nodes.
class TrafficMeterTest : public testing::Test, public test::GossipCapture {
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

    /// Returns the rows of the table.
    std::vector<std::string> read() {
        CaptureReader({}, [&](const CaptureStep& step) {
            summary = step.summary.traffic;
            for (const events::FeedRecord& record : step.records) {
                const auto* message = record.as<events::MessageRecord>();
                if (message && message->reach == events::MessageReach::SomeNodes) {
                    partial.push_back(std::string(base::asText(*message->payload)) + ": " +
                                      events::formatMessageResult(*message).english());
                }
            }
            return true;
        }).read(test::TemporaryCapture(file.bytes()).path());
        std::vector<std::string> lines;
        for (const events::TrafficRow& row : events::tabulateTraffic(summary, 0)) {
            lines.push_back(row.label.english() + " | " + row.value.english());
        }
        return lines;
    }
    /// Returns the distribution of the first kind, and the number of omitted messages.
    std::string readDistribution() {
        read();
        std::string text;
        for (const auto& [share, count] : summary.kinds.at(0).distribution) {
            text += std::to_string(count) + "x" + share.toString() + " ";
        }
        return text + "omitted " + std::to_string(summary.kinds.at(0).omittedCount);
    }

    std::set<int> running{1, 2, 3, 4, 5};
    int capturingNode = 0;
    int backloggedNode = 0;
    events::TrafficSummary summary;
    std::vector<std::string> partial;
};

TEST_F(TrafficMeterTest, ACaptureWithoutMessagesStatesItsZeros) {
    probe(3);
    EXPECT_THAT(read(), ElementsAre("Messages | 0", "Rejected packets | 0", "Dropped packets | 0"));
}

TEST_F(TrafficMeterTest, StatesHowFarEachMessageWasSentAndJudgesNone) {
    probe(3);
    sendTo(1, {2, 3, 4}, "one round");
    sendTo(2, {1, 3}, "two rounds");
    file.time += 200ms;
    sendTo(2, {3, 4}, "two rounds");
    sendTo(3, {1}, "direct");
    sendTo(4, {1, 2, 3, 5}, "to each node");
    probe(18);
    EXPECT_THAT(
        read(),
        ElementsAre("Messages | 4", "UDP, text | 4", "Rate | 0.19/s", "Size | 6 B to 12 B",
                    "2 messages were sent to 3 of 4 nodes | 50%",
                    "1 message was sent to 4 of 4 nodes | 25%",
                    "1 message was sent to 1 of 4 nodes | 25%", "Transmissions per sender | 1 to 4",
                    "Relayed | none seen", "Rejected packets | 0", "Dropped packets | 0"));
    EXPECT_THAT(partial, ElementsAre("one round: Sent to 3 of 4", "two rounds: Sent to 3 of 4",
                                     "direct: Sent to n1"));
}

TEST_F(TrafficMeterTest, SeparatesKindsByTransportTypeByteAndFormat) {
    probe(3);
    for (const char* payload :
         {R"({"a":1})", "\x01{\"a\":1}", "\x01\xff\xff", "\x02[1]", "plain"}) {
        sendTo(1, {2}, payload);
    }
    dial(1, 2, wire::encodeUserStream(base::asBytes("plain")));
    read();
    std::vector<std::string> kinds;
    kinds.reserve(summary.kinds.size());
    for (const events::KindTraffic& traffic : summary.kinds) {
        kinds.push_back(traffic.kind.id + " " + std::to_string(traffic.count));
    }
    EXPECT_THAT(kinds, ElementsAre("udp-json 1", "udp-type-1 2", "udp-type-2 1", "udp-text 1",
                                   "tcp-text 1"));
}

TEST_F(TrafficMeterTest, FurtherKindsShareOneEntry) {
    probe(1);
    for (int type = 0; type < 100; ++type) {
        sendTo(1, {2}, std::string{static_cast<char>(type), '\xff', '\xff'});
    }
    EXPECT_THAT(read(), AllOf(Contains("Messages | 100"), Contains("UDP, other kinds | 80")));
    EXPECT_EQ(summary.kinds.size(), kMaxMessageKinds + 1);
}

TEST_F(TrafficMeterTest, ARelayIsACopyFromANodeThatWasSentOne) {
    probe(3);
    sendTo(1, {2, 3}, "relayed");
    sendTo(2, {4, 5}, "relayed");
    sendTo(1, {2}, "written twice");
    sendTo(3, {4}, "written twice");
    probe(3);
    EXPECT_EQ(readDistribution(), "1x4/4 omitted 1");
    EXPECT_EQ(summary.kinds.at(0).relayedCount, 1U);
}

TEST_F(TrafficMeterTest, OmitsAMessageAtEitherEndOfTheCapture) {
    sendTo(1, {2, 3}, "earlier");
    probe(15);
    sendTo(1, {2, 3}, "later");
    probe(1);
    EXPECT_EQ(readDistribution(), "omitted 2");
    EXPECT_TRUE(partial.empty());
}

TEST_F(TrafficMeterTest, OmitsAMessageThatWaitsInABacklog) {
    probe(3);
    sendTo(1, {2, 3}, "delayed");
    backloggedNode = 1;
    probe(15);
    sendTo(1, {4, 5}, "delayed");
    backloggedNode = 0;
    probe(15);
    EXPECT_EQ(readDistribution(), "omitted 2");
}

TEST_F(TrafficMeterTest, CountsTheNodesThatWereLiveAtTheTime) {
    probe(3);
    running.erase(5);
    sendPacket(5, 1, {wire::encoded(wire::Dead{1, "n5", "n5"})});
    probe(1);
    sendTo(1, {2, 3, 4}, "after a leave");
    probe(15);
    EXPECT_EQ(readDistribution(), "1x3/3 omitted 0");
}

TEST_F(TrafficMeterTest, CountsRejectedPacketsAndOmitsTheMessagesNearThem) {
    probe(3);
    sendTo(1, {2, 3}, "unknown");
    ASSERT_TRUE(security.keyring.add(base::Bytes(16, 7)));
    sendTo(1, {4, 5}, "unknown");
    security = {};
    file.addUdp({address(1), address(2)}, "\x07\x05");
    probe(15);
    sendTo(1, {2, 3, 4, 5}, "complete");
    probe(3);
    EXPECT_THAT(read(), AllOf(Contains("Rejected packets | 3"),
                              Contains("no key decrypts the packet | 2")));
    EXPECT_EQ(summary.rejected.size(), 2U);
    EXPECT_EQ(readDistribution(), "1x4/4 omitted 1");
}

TEST_F(TrafficMeterTest, AStrangersRejectedPacketHidesNoCopy) {
    probe(3);
    sendTo(1, {2, 3}, "measured");
    file.addUdp({address(99), address(2)}, "\x07\x05");
    probe(3);
    EXPECT_EQ(readDistribution(), "1x2/4 omitted 0");
    EXPECT_EQ(summary.rejectedCount(), 1U);
}

TEST_F(TrafficMeterTest, TheTrafficOfOneHostGivesNoDistribution) {
    capturingNode = 1;
    probe(3);
    sendTo(1, {2, 3}, "relayed");
    sendTo(2, {4, 5}, "relayed");
    probe(15);
    const std::vector<std::string> rows = read();
    EXPECT_THAT(rows, AllOf(Contains("Messages | 1"),
                            Contains("The capture has no packets between n2 and n3 | "),
                            Contains("Omitted, because the capture may lack copies | 1")));
    EXPECT_THAT(rows, Not(Contains(HasSubstr("sent to"))));
}

TEST_F(TrafficMeterTest, APacketThatOnlyStartsLikeAUserMessageIsNoGossip) {
    file.addUdp({address(8), address(9)}, std::string("\x08") + "SeqNo Incarnation");
    probe(1);
    EXPECT_EQ(read().front(), "Messages | 0");
}

}  // namespace
}  // namespace swimscope::capture::traffic_meter_test
