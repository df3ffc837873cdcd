#include "gui/lab/map/map_flights.h"

#include <QtTest>

#include "tests/gui/support/lab_frames.h"
#include "tests/gui/support/test_program.h"

namespace {

using std::chrono::milliseconds;
using swimscope::gui::MapFlights;
using swimscope::gui::test::labFrame;
namespace base = swimscope::base;
namespace sim = swimscope::sim;

base::Instant instant(int ms) {
    return base::Instant(milliseconds(ms));
}

sim::LabMessage makeMessage(std::uint64_t serial, int sent, int arrival) {
    sim::LabMessage message;
    message.serial = serial;
    message.kind = sim::MessageKind::Ping;
    message.from = 1;
    message.to = 2;
    message.sent = instant(sent);
    message.arrival = instant(arrival);
    return message;
}

std::shared_ptr<sim::LabFrame> frameAt(int ms, bool running,
                                       std::vector<sim::LabMessage> messages = {}) {
    auto frame = labFrame(3);
    frame->now = instant(ms);
    frame->running = running;
    frame->messages = std::move(messages);
    return frame;
}

class MapFlightsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void pausedLabShowsExactPosition() {
        MapFlights flights;
        flights.update(*frameAt(125, false, {makeMessage(1, 100, 200)}), 0, false);
        QCOMPARE(flights.visible().size(), std::size_t(1));
        QCOMPARE(flights.visible()[0].progress, 0.25);
        flights.advanceTo(5000);
        QCOMPARE(flights.visible()[0].progress, 0.25);
    }

    void replyStartsAfterItsRequestHasArrived() {
        sim::LabMessage ack = makeMessage(2, 102, 103);
        std::swap(ack.from, ack.to);
        MapFlights flights;
        flights.update(*frameAt(100, true), 0, false);
        flights.update(*frameAt(116, true, {makeMessage(1, 101, 102), ack}), 0, false);
        for (const int serial : {1, 2}) {
            flights.advanceTo((serial - 0.5) * MapFlights::kMinFlightMs);
            QCOMPARE(flights.visible().size(), std::size_t(1));
            QCOMPARE(flights.visible()[0].message.serial, std::uint64_t(serial));
        }
    }

    void fastMessageHasMinimumDuration() {
        MapFlights flights;
        flights.update(*frameAt(100, true), 0, false);
        flights.update(*frameAt(116, true, {makeMessage(1, 115, 117)}), 16, false);
        flights.update(*frameAt(132, true), 32, false);
        QCOMPARE(flights.visible().size(), std::size_t(1));
        flights.advanceTo(16 + MapFlights::kMinFlightMs / 2);
        QCOMPARE(flights.visible()[0].progress, 0.5);
        flights.advanceTo(16 + MapFlights::kMinFlightMs);
        QVERIFY(flights.visible().empty());
    }

    void slowMessageFollowsVirtualTime() {
        MapFlights flights;
        flights.update(*frameAt(100, true), 0, false);
        flights.update(*frameAt(116, true, {makeMessage(1, 110, 1110)}), 16, false);
        flights.update(*frameAt(610, true, {makeMessage(1, 110, 1110)}), 500, false);
        QCOMPARE(flights.visible().size(), std::size_t(1));
        QCOMPARE(flights.visible()[0].progress, 0.5);
        flights.update(*frameAt(1120, true), 1000, false);
        QVERIFY(flights.visible().empty());
    }

    void addsEachMessageOnce() {
        MapFlights flights;
        const auto message = makeMessage(1, 105, 400);
        flights.update(*frameAt(100, true), 0, false);
        flights.update(*frameAt(110, true, {message}), 10, false);
        flights.update(*frameAt(120, true, {message}), 20, false);
        QCOMPARE(flights.visible().size(), std::size_t(1));
    }

    void capsVisibleFlightsAndCountsRest() {
        std::vector<sim::LabMessage> many;
        for (std::uint64_t i = 1; i <= 1000; ++i) {
            many.push_back(makeMessage(i, 100, 200));
        }
        many.back().from = 3;
        MapFlights flights;
        flights.setPreferredHosts(3, sim::kNoHost);
        flights.update(*frameAt(150, false, many), 0, false);
        QCOMPARE(flights.visible().size(), MapFlights::kMaxVisible);
        QCOMPARE(flights.omittedCount(), std::size_t(700));
        QCOMPARE(flights.visible()[0].message.serial, std::uint64_t(1000));
        flights.update(*frameAt(151, true, many), 10, false);
        QCOMPARE(flights.visible().size(),
                 MapFlights::kMaxVisible - MapFlights::kReservedForPreferred + 1);
    }

    void heavyTrafficIsShownContinuously() {
        MapFlights flights;
        flights.update(*frameAt(0, true), 0, false);
        std::size_t minimum = MapFlights::kMaxVisible;
        for (int tick = 1; tick <= 60; ++tick) {
            auto frame = frameAt(16 * tick, true);
            for (std::uint64_t i = 1; i <= 1000; ++i) {
                const std::uint64_t serial = static_cast<std::uint64_t>(tick) * 1000 + i;
                frame->recent.push_back(makeMessage(serial, 16 * tick - 1, 16 * tick));
            }
            flights.update(*frame, 16.0 * tick, false);
            minimum = tick > 12 ? std::min(minimum, flights.visible().size()) : minimum;
        }
        QVERIFY2(minimum > MapFlights::kMaxVisible / 2, qPrintable(QString::number(minimum)));
    }

    void showsMessageDeliveredBetweenFrames() {
        MapFlights flights;
        flights.update(*frameAt(100, true), 0, false);
        auto frame = frameAt(116, true);
        frame->recent = {makeMessage(1, 95, 96), makeMessage(2, 105, 106)};
        flights.update(*frame, 16, false);
        QCOMPARE(flights.visible().size(), std::size_t(1));
        QCOMPARE(flights.visible()[0].message.serial, std::uint64_t(2));
        auto next = frameAt(132, true);
        next->recent = frame->recent;
        flights.update(*next, 32, false);
        QCOMPARE(flights.visible().size(), std::size_t(1));
    }

    void lostMessageStopsShortAndFades() {
        MapFlights flights;
        flights.update(*frameAt(100, true), 0, false);
        auto frame = frameAt(116, true);
        frame->lost = {makeMessage(0, 105, 0)};
        flights.update(*frame, 16, false);
        flights.advanceTo(16 + MapFlights::kMinFlightMs);
        QCOMPARE(flights.visible().size(), std::size_t(1));
        QCOMPARE(flights.visible()[0].progress, MapFlights::kLostAt);
        QVERIFY(flights.visible()[0].crossOpacity > 0.5);
        flights.advanceTo(16 + MapFlights::kMinFlightMs + MapFlights::kLostLingerMs);
        QVERIFY(flights.visible().empty());
    }

    void messageToDeadNodeEndsInCross() {
        MapFlights flights;
        flights.update(*frameAt(100, true), 0, false);
        auto frame = frameAt(116, true);
        frame->recent = {makeMessage(4, 105, 106)};
        frame->lost = {makeMessage(4, 105, 106)};
        flights.update(*frame, 16, false);
        flights.advanceTo(16 + MapFlights::kMinFlightMs);
        QCOMPARE(flights.visible().size(), std::size_t(1));
        QCOMPARE(flights.visible()[0].progress, 1.0);
        QVERIFY(flights.visible()[0].crossOpacity > 0.9);
    }

    void rewindClearsFlights() {
        MapFlights flights;
        flights.update(*frameAt(100, true), 0, false);
        flights.update(*frameAt(116, true, {makeMessage(1, 110, 117)}), 16, false);
        flights.update(*frameAt(50, true), 20, false);
        QVERIFY(flights.visible().empty());
    }

    void reducedMotionShowsMessageAtDestination() {
        MapFlights flights;
        flights.update(*frameAt(100, true), 0, true);
        flights.update(*frameAt(116, true, {makeMessage(1, 110, 117)}), 16, true);
        QCOMPARE(flights.visible()[0].progress, 1.0);
        flights.advanceTo(16 + MapFlights::kStaticFlightMs);
        QVERIFY(flights.visible().empty());
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(MapFlightsTest)
#include "map_flights_test.moc"
