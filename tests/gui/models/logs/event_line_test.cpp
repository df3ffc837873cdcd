#include "gui/models/logs/event_line.h"

#include <QtTest>

#include "gui/models/common/text_format.h"
#include "tests/gui/support/event_builder.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/times.h"
#include "tests/support/diagnosis_builder.h"

using namespace swimscope::gui;
using swimscope::gui::test::EventBuilder;
using swimscope::gui::test::kStart;
using swimscope::gui::test::member;
namespace base = swimscope::base;
namespace events = swimscope::events;
namespace swim = swimscope::swim;

class EventLineTest : public QObject {
    Q_OBJECT

    /// Formats the last event, ignoring status updates, as "kind / node / detail / source /
    /// severity".
    static QString line(EventBuilder& events) {
        auto records = events.take();
        std::erase_if(records, [](const events::EventRecord& record) {
            return std::holds_alternative<events::StatusUpdated>(record.event) ||
                   std::holds_alternative<swimscope::diagnosis::SuspectedNode>(record.event);
        });
        const auto result = makeEventLine(records.back(), "me");
        if (!result) {
            return QStringLiteral("no line");
        }
        return QStringList{result->kind, result->node, result->detailText(), result->source,
                           QString::number(static_cast<int>(result->severity))}
            .join(QStringLiteral(" / "));
    }
    static QString line(EventBuilder&& events) { return line(events); }

private Q_SLOTS:
    void initTestCase() { QLocale::setDefault(QLocale(QLocale::English, QLocale::UnitedStates)); }

    void describesNodeLifecycle() {
        QCOMPARE(line(EventBuilder().joined("web-1", 3)),
                 QStringLiteral(
                     "join / web-1 / Alive at 10.0.0.1:7946 (incarnation 3) / local node / 0"));
        QCOMPARE(line(EventBuilder().after(50).suspected("web-1", "db-1", 5000)),
                 QStringLiteral("suspect / web-1 / Suspected by db-1; will be declared dead in at "
                                "most 5 s unless refuted / gossip from db-1 / 2"));
        QCOMPARE(
            line(EventBuilder().confirmed("web-1", "db-2", 2000)),
            QStringLiteral("confirm / web-1 / Suspicion confirmed by db-2 (confirmations: 1); will "
                           "be declared dead in at most 2 s unless refuted / "
                           "gossip from db-2 / 1"));
        QCOMPARE(line(EventBuilder().refuted("web-1", 4)),
                 QStringLiteral(
                     "refute / web-1 / Refuted the suspicion with incarnation 4 / local node / 1"));
        QCOMPARE(line(EventBuilder().died("web-1")),
                 QStringLiteral("dead / web-1 / Declared dead by db-1 / gossip from db-1 / 2"));
        QCOMPARE(line(EventBuilder().left("web-1")),
                 QStringLiteral("leave / web-1 / Left gracefully / local node / 0"));
        QCOMPARE(line(EventBuilder().updated("web-1", "hello")), QStringLiteral("no line"));
        QCOMPARE(line(EventBuilder().reaped("web-1")),
                 QStringLiteral(
                     "reap / web-1 / Reaped from the local node's member list / local node / 0"));
    }

    void logsPushPullButNotPolls() {
        swim::PushPullDone exchange;
        QCOMPARE(line(EventBuilder().addSwimEvent(exchange)), QStringLiteral("no line"));
        exchange.nodes = 3;
        QVERIFY(line(EventBuilder().addSwimEvent(exchange)).startsWith("push/pull"));
    }

    void distinguishesLocalProbesFromGossip() {
        const auto local =
            makeEventLine(EventBuilder().suspected("web-1", "me").take().front(), "me");
        QCOMPARE(local->source, QStringLiteral("local probe"));
        const auto gossip =
            makeEventLine(EventBuilder().suspected("web-1", "db-1").take().front(), "me");
        QCOMPARE(gossip->source, QStringLiteral("gossip from db-1"));
    }

    void describesPollerEvents() {
        namespace poller = swimscope::poller;
        const auto describe = [](poller::PollerEvent event) {
            EventBuilder events;
            events.add(std::move(event));
            return line(events);
        };
        poller::GossipReceived gossip;
        gossip.kind = poller::GossipKind::Suspect;
        gossip.node = "web-1";
        gossip.from = "db-1";
        gossip.sender = "db-2";
        gossip.incarnation = 3;
        QCOMPARE(describe(gossip),
                 QStringLiteral(
                     "suspect / web-1 / Suspected by db-1 (incarnation 3) / gossip from db-2 / 2"));
        gossip.kind = poller::GossipKind::Alive;
        gossip.sender.clear();
        gossip.address = gossip.senderAddress = {base::IpAddress::v4(10, 0, 0, 9), 7946};
        QCOMPARE(describe(gossip),
                 QStringLiteral("alive / web-1 / Alive at 10.0.0.9:7946 (incarnation 3) / gossip "
                                "from 10.0.0.9:7946 / 0"));
        gossip.isFirst = false;
        EventBuilder again;
        again.add(poller::PollerEvent(gossip));
        QVERIFY(!makeEventLine(again.take().front(), {}));
        poller::FetchFailed silent;
        silent.name = "web-1";
        silent.reason = base::verbatim("connection refused");
        QVERIFY2(describe(silent).startsWith("poll failed / web-1 / connection refused"),
                 qPrintable(describe(silent)));
        silent.presumedDown = true;
        QVERIFY(!makeEventLine(EventBuilder().add(poller::PollerEvent(silent)).take().front(), {}));
        EventBuilder examined;
        examined.add(events::EndpointDiagnosed{
            1, swimscope::test::makeEndpointDiagnosis(
                   "10.0.0.1:7946", swimscope::diagnosis::CauseCode::Label, "label mismatch")});
        const QString text = line(examined);
        QVERIFY2(text.startsWith("diagnosis /  / label mismatch"), qPrintable(text));
    }

    void namesNoNodeForALostConnection() {
        swimscope::diagnosis::Finding lost;
        lost.cause = swimscope::diagnosis::CauseCode::ConnectionLost;
        lost.text = base::verbatim("Connection lost");
        QCOMPARE(line(EventBuilder().add(swimscope::diagnosis::FindingEvent{.finding = lost})),
                 QStringLiteral("finding /  / Connection lost / diagnosis / 2"));
    }

    void setsStateOnlyForStateChanges() {
        QCOMPARE(makeEventLine(EventBuilder().died("a").take().front(), {})->state.value(),
                 swim::State::Dead);
        QVERIFY(!makeEventLine(EventBuilder().probeFailed("a").take().front(), {})->state);
    }

    void usesWallClockTime() {
        QCOMPARE(makeEventLine(EventBuilder().after(1500).left("a").take().front(), {})->at,
                 kStart + 1500ms);
    }

    void assignsSeverities() {
        const base::Endpoint other{base::IpAddress::v4(10, 0, 0, 9), 7946};
        const auto severity = [](EventBuilder events) {
            return makeEventLine(events.take().front(), "me")->severity;
        };
        QCOMPARE(severity(EventBuilder().addSwimEvent(swim::NodeNameConflict{member("a"), other})),
                 EventLogModel::Severity::Error);
        QCOMPARE(severity(EventBuilder().addSwimEvent(swim::NameTaken{other})),
                 EventLogModel::Severity::Error);
        QCOMPARE(severity(EventBuilder().addSwimEvent(
                     swim::PeerInputRejected{other, base::verbatim("no")})),
                 EventLogModel::Severity::Warning);
        QCOMPARE(severity(EventBuilder().addSwimEvent(swim::UdpBlocked{"a"})),
                 EventLogModel::Severity::Warning);
        QCOMPARE(severity(EventBuilder().notice(events::SessionNotice::Severity::Error, "x")),
                 EventLogModel::Severity::Error);
        QCOMPARE(severity(EventBuilder().notice(events::SessionNotice::Severity::Warning, "x")),
                 EventLogModel::Severity::Warning);
        QCOMPARE(severity(EventBuilder().notice(events::SessionNotice::Severity::Info, "x")),
                 EventLogModel::Severity::Info);
        QCOMPARE(severity(EventBuilder().add(events::MemberListing{{}, 0, /*lost=*/true})),
                 EventLogModel::Severity::Warning);
    }

    void describesLocalNodeEvents() {
        QCOMPARE(line(EventBuilder().addSwimEvent(swim::SelfRefuted{5, "db-1"})),
                 QStringLiteral("suspected / me / The local node refuted a suspicion raised by "
                                "db-1 (new incarnation: 5) / gossip from db-1 / 1"));
        QCOMPARE(
            line(EventBuilder().addSwimEvent(swim::HealthChanged{0})),
            QStringLiteral("health / me / Local health score is 0 (healthy) / local node / 0"));
        QCOMPARE(line(EventBuilder().addSwimEvent(swim::HealthChanged{2})),
                 QStringLiteral("health / me / Local health score is 2 after a failed probe or a "
                                "refutation; probing is less "
                                "frequent / local node / 1"));
        QCOMPARE(line(EventBuilder().addSwimEvent(swim::ProbeFailed{"a", 3, 1})),
                 QStringLiteral("probe / a / Probe failed: no ack received; 1 of 3 indirect probes "
                                "returned a nack in time / local probe / 1"));
    }

    void describesSerfStatus() {
        QCOMPARE(line(EventBuilder().status("a", swimscope::app_protocols::SerfStatus::Failed)),
                 QStringLiteral("status / a / Serf status: failed / Serf / 1"));
    }

    void previewsTheStartOfAPayloadOnDemand() {
        for (const std::size_t size : {100, 2048, 2049, 2100, 2101, 60'000}) {
            std::string array(size, '\0');
            array[0] = '\xdc';
            array[1] = static_cast<char>((size - 3) >> 8);
            array[2] = static_cast<char>(size - 3);
            const swimscope::app_protocols::QueryReceived query{
                "_serf_a", "a", base::toBytes(std::string_view(array))};
            const auto logged = makeEventLine(EventBuilder().addAppEvent(query).take()[0], {});
            QCOMPARE(logged->detail, QStringLiteral("_serf_a"));
            QCOMPARE(logged->detailText(),
                     "_serf_a: " + TextFormat::preview(base::asBytes(array), 120));
            QVERIFY(logged->memoryUsage() < 4000);
        }
    }

    void marksFindingThatPredatesMonitoring() {
        swimscope::diagnosis::Finding finding;
        finding.text = base::verbatim("Node down: a");
        finding.startMargin = swimscope::diagnosis::kUnboundedMargin;
        const QString text =
            line(EventBuilder().add(swimscope::diagnosis::FindingEvent{.finding = finding}));
        QVERIFY2(text.contains("Node down: a (first observation; may have occurred earlier)"),
                 qPrintable(text));
    }

    void logsOnlyFailedCommands() {
        QCOMPARE(line(EventBuilder().commandResult(1, true, "fine")), QStringLiteral("no line"));
        QCOMPARE(line(EventBuilder().commandResult(1, false, "soon", /*final=*/false)),
                 QStringLiteral("no line"));
        QCOMPARE(line(EventBuilder().commandResult(1, false, "Cannot send: web-1 has left")),
                 QStringLiteral("command /  / Cannot send: web-1 has left / user / 2"));
    }

    void skipsFrequentAndUnrelatedEvents() {
        QCOMPARE(line(EventBuilder().add(events::NodeMetrics{})), QStringLiteral("no line"));
        QCOMPARE(line(EventBuilder().add(events::MemberListing{})), QStringLiteral("no line"));
    }
};

SWIMSCOPE_GUI_TEST(EventLineTest)
#include "event_line_test.moc"
