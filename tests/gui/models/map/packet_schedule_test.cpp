#include "gui/models/map/packet_schedule.h"

#include "engine/app_protocols/serf/serf_codec.h"
#include "gui/models/logs/packet_log_model.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;

class PacketScheduleTest : public QObject {
    Q_OBJECT

    using Kind = swimscope::capture::PacketKind;

    static MapPacket ping(int peer, std::uint32_t seqNo, Kind kind = Kind::Probe) {
        return {.peer = NodeName(std::to_string(peer)),
                .label = "ping",
                .kind = kind,
                .exchange = seqNo};
    }
    static MapPacket ack(int peer, std::uint32_t seqNo) {
        MapPacket packet = ping(peer, seqNo);
        packet.isOutgoing = false;
        packet.isReply = true;
        return packet;
    }

private Q_SLOTS:
    void delaysAReplyUntilItsRequestArrives() {
        PacketSchedule schedule;
        schedule.add(ping(1, 7), {});
        schedule.add(ack(1, 7), {});
        QCOMPARE(schedule.flights().size(), 2u);
        QVERIFY(schedule.flights()[1].departure == schedule.flights()[0].arrival());
    }

    void skipsRoutineExchangesAsAWhole() {
        PacketSchedule schedule;
        for (int peer = 0; peer < 20; ++peer) {
            schedule.add(ping(peer, 1), {});
            schedule.add(ack(peer, 1), {});
        }
        QCOMPARE(std::ssize(schedule.flights()), 2 * PacketSchedule::kMaxRoutineLines);
    }

    void prefersGossipToRoutinePackets() {
        PacketSchedule schedule;
        schedule.add(ping(1, 1), {});
        schedule.add(ping(1, 2, Kind::Suspect), {});
        schedule.add(ack(1, 1), {});
        QCOMPARE(schedule.flights().size(), 1u);
        QCOMPARE(schedule.flights()[0].packet.kind, Kind::Suspect);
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
            schedule.add(ping(i % 23, i, static_cast<Kind>(i % 10)), now);
            schedule.add(ack(i % 23, i), now);
            QVERIFY(std::ssize(schedule.flights()) <= 3 * PacketSchedule::kMaxLines);
        }
        schedule.expire(now + 3 * PacketFlight::kDuration);
        QVERIFY(schedule.flights().empty());
    }

    void skipsAnUnidentifiedPeer() { QVERIFY(!MapPacket::fromCapture({})); }
};

SWIMSCOPE_GUI_TEST(PacketScheduleTest)
#include "packet_schedule_test.moc"
