#include "gui/models/map/packet_schedule.h"

#include "engine/node/app_protocols/serf/serf_codec.h"
#include "gui/models/logs/packet_log_model.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;

class PacketScheduleTest : public QObject {
    Q_OBJECT

    using Kind = swimscope::capture::PacketKind;

    static NodeName node(int number) { return NodeName(std::to_string(number)); }
    static MapPacket ping(int peer, std::uint32_t seqNo) {
        return {.to = node(peer), .exchange = seqNo};
    }
    static MapPacket ack(int peer, std::uint32_t seqNo) {
        return {.from = node(peer), .exchange = seqNo, .isReply = true};
    }
    static MapPacket gossip(int from, int to, std::size_t content = 1) {
        return {node(from), node(to), "message", Kind::User, content};
    }
    /// Returns the label of each flight, and its departure in flight durations.
    static QStringList describeFlights(const std::vector<MapPacket>& packets) {
        PacketSchedule schedule;
        for (const MapPacket& packet : packets) {
            schedule.add(packet, {});
        }
        QStringList texts;
        for (const PacketFlight& flight : schedule.listFlights({})) {
            texts << flight.packet.label + '@' + QString::number(qRound(-flight.progress({})));
        }
        return texts;
    }

private Q_SLOTS:
    void delaysAReplyUntilItsRequestArrives() {
        QCOMPARE(
            describeFlights({ping(1, 7), ack(2, 7), ack(1, 8), ack(1, 7), ack(1, 7)}).join(' '),
            "@0 @1");
    }

    void showsGossipHopByHopAndDuplicatesAsDots() {
        QCOMPARE(describeFlights({gossip(1, 2), gossip(2, 3), gossip(2, 1), gossip(1, 3),
                                  gossip(3, 4), gossip(3, 4, /*content=*/2)})
                     .join(' '),
                 "message@0 message@1 @1 @0 message@2 message@0");
    }

    void skipsRoutineExchangesAsAWholeButNoGossip() {
        std::vector<MapPacket> packets;
        for (int peer = 0; peer < 20; ++peer) {
            packets.insert(packets.end(), {ping(peer, 1), ack(peer, 1)});
            packets.push_back({node(peer), node(peer + 1), "ping-req", Kind::IndirectProbe});
        }
        packets.push_back(gossip(1, 2));
        const QStringList flights = describeFlights(packets);
        QCOMPARE(flights.count("@0"), PacketSchedule::kMaxDots / 2);
        QCOMPARE(flights.count("@1"), PacketSchedule::kMaxDots / 2);
        QCOMPARE(flights.count("ping-req@0"), PacketSchedule::kMaxIndirectProbes);
        QCOMPARE(flights.last(), "message@0");
    }

    void labelsNeitherPingsNorMeasurements() {
        LoggedPacket logged;
        logged.toName = NodeName("a");
        for (const Kind kind : {Kind::Probe, Kind::IndirectProbe, Kind::Suspect}) {
            for (const bool isMeasurement : {false, true}) {
                logged.summary.kind = kind;
                logged.packet.isMeasurement = isMeasurement;
                QCOMPARE(MapPacket::fromCapture(logged).value().isDot(),
                         isMeasurement || kind == Kind::Probe);
            }
        }
    }

    void distinguishesSerfIntentsFromMessages() {
        using namespace swimscope;
        LoggedPacket logged;
        logged.toName = NodeName("a");
        const auto labelAfterAdding = [&logged](base::Bytes bytes) {
            bytes.insert(bytes.begin(), static_cast<std::uint8_t>(wire::MessageType::User));
            logged.packet.parts.push_back(
                {.kind = capture::Part::Kind::Message, .size = bytes.size(), .bytes = bytes});
            logged.summary = capture::summarize(logged.packet);
            return MapPacket::fromCapture(logged).value().label;
        };
        QCOMPARE(labelAfterAdding(app_protocols::encode(app_protocols::SerfJoin{1, "a"})),
                 "join intent");
        QCOMPARE(labelAfterAdding({1, 2, 3}), "message");
    }

    void doesNotLagInAFlood() {
        PacketSchedule schedule;
        swimscope::base::Instant now;
        for (int i = 0; i < 10'000; ++i) {
            now += std::chrono::milliseconds(1);
            schedule.add(gossip(i % 23, (i + 1) % 23, i / 50), now);
            schedule.add(ping(i % 23, i), now);
            schedule.add(ack(i % 23, i), now);
            QVERIFY(std::ssize(schedule.listFlights(now)) <=
                    PacketSchedule::kMaxGossip + PacketSchedule::kMaxDots + 1);
        }
        QVERIFY(
            schedule.listFlights(now + PacketSchedule::kMaxWait + PacketFlight::kDuration).empty());
    }

    void skipsAnUnidentifiedPeer() { QVERIFY(!MapPacket::fromCapture({})); }
};

SWIMSCOPE_GUI_TEST(PacketScheduleTest)
#include "packet_schedule_test.moc"
