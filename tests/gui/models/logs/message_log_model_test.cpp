#include "gui/models/logs/message_log_model.h"

#include <QAbstractItemModelTester>
#include <QSignalSpy>
#include <QtTest>

#include "tests/gui/support/event_builder.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;
using swimscope::gui::test::EventBuilder;
using swimscope::gui::test::rows;
namespace swim = swimscope::swim;

class MessageLogModelTest : public QObject {
    Q_OBJECT

    using Log = MessageLogModel;
    std::unique_ptr<Log> m_model;
    std::unique_ptr<QAbstractItemModelTester> m_tester;

    void applyEvents(EventBuilder& events) { m_model->apply(events.take()); }
    QString result(int row) { return m_model->index(row, Log::Result).data().toString(); }

private Q_SLOTS:
    void initTestCase() { QLocale::setDefault(QLocale(QLocale::English, QLocale::UnitedStates)); }
    void init() {
        m_tester.reset();
        m_model = std::make_unique<Log>();
        m_tester = std::make_unique<QAbstractItemModelTester>(
            m_model.get(), QAbstractItemModelTester::FailureReportingMode::QtTest);
    }

    void showsSentMessagesWithDelivery() {
        m_model->addSentMessage(1, "web-1", /*reliable=*/true, "hello");
        m_model->addSentMessage(2, "web-1", /*reliable=*/false, QByteArray("\x01\x02", 2));
        m_model->addSentMessage(3, "", /*reliable=*/false, "all");
        QCOMPARE(
            rows(*m_model, {Log::Direction, Log::Peer, Log::Delivery, Log::Bytes, Log::Preview}),
            (QStringList{"out web-1 TCP 5 hello", "out web-1 UDP 2 01 02",
                         "out all nodes gossip 3 all"}));
        QCOMPARE(m_model->unreadCount(), 0);
    }

    void exportsRawValues() {
        m_model->addSentMessage(1, "web-1", /*reliable=*/true, QByteArray(300, 'x'));
        EventBuilder events;
        applyEvents(events.message("db-1", "\x01"));
        const ExportTable table = m_model->exportRows({0, 1});
        const auto cell = [&](int row, const char* field) {
            return table.row(row)[table.fields.indexOf(QLatin1String(field))];
        };
        QCOMPARE(cell(0, "direction").toString(), QStringLiteral("out"));
        QCOMPARE(cell(0, "to").toString(), QStringLiteral("web-1"));
        QCOMPARE(cell(0, "text").toString().size(), 300);
        QCOMPARE(cell(0, "bytes").toInt(), 300);
        QCOMPARE(cell(1, "from").toString(), QStringLiteral("db-1"));
        QCOMPARE(cell(1, "hex").toString(), QStringLiteral("01"));
        QVERIFY(!cell(1, "text").isValid() && !cell(1, "omitted").isValid());
    }

    void marksEventsThatPredateSession() {
        EventBuilder events;
        swimscope::apps::UserEvent deploy{"deploy", {}, 1, /*coalesce=*/false};
        deploy.historical = true;
        applyEvents(events.addAppEvent(deploy));
        QCOMPARE(result(0), QStringLiteral("sent before this session"));
    }

    void showsPendingUntilResult() {
        m_model->addSentMessage(1, "web-1", /*reliable=*/true, "x");
        QCOMPARE(result(0), QStringLiteral("sending"));
    }

    void updatesRowFromCommandResults() {
        m_model->addSentMessage(41, "", /*reliable=*/false, "x");
        QSignalSpy changed(m_model.get(), &QAbstractItemModel::dataChanged);
        EventBuilder events;
        applyEvents(events.commandResult(41, true, "queued, transmitted 3 times", /*final=*/false)
                        .commandResult(40, true, "?"));
        QCOMPARE(result(0), QStringLiteral("queued, transmitted 3 times"));
        QCOMPARE(changed.count(), 1);
        applyEvents(events.commandResult(41, true, "transmitted 8 of 8 times")
                        .commandResult(41, false, "too late"));
        QCOMPARE(result(0), QStringLiteral("transmitted 8 of 8 times"));
        QVERIFY(!m_model->index(0, 0).data(Log::FailedRole).toBool());
    }

    void showsSendFailureReason() {
        m_model->addSentMessage(1, "web-1", /*reliable=*/true, "x");
        m_model->addSentMessage(2, "web-1", /*reliable=*/true, "x");
        EventBuilder events;
        applyEvents(events.commandResult(1, false, "Cannot send: web-1 has left")
                        .commandResult(2, false, ""));
        QCOMPARE(result(0), QStringLiteral("Cannot send: web-1 has left"));
        QCOMPARE(result(1), QStringLiteral("not sent"));
        QVERIFY(m_model->index(0, 0).data(Log::FailedRole).toBool());
    }

    void doesNotClaimDeliveryWithoutReceipt() {
        m_model->addSentMessage(1, "web-1", /*reliable=*/false, "x");
        EventBuilder events;
        applyEvents(events.commandResult(1, true, ""));
        QCOMPARE(result(0), QStringLiteral("sent (unacknowledged)"));
    }

    void showsReceivedMessages() {
        EventBuilder events;
        swimscope::apps::AppMessage silence;
        silence.kind = "Alertmanager silence";
        silence.bytes = {0x0a, 0xff};
        applyEvents(events.message("web-1", "hi", swim::MessageTransport::Packet)
                        .message("", "raw")
                        .userEvent("deploy", "v42")
                        .addAppEvent(silence));
        QCOMPARE(
            rows(*m_model, {Log::Direction, Log::Peer, Log::Delivery, Log::Result, Log::Preview}),
            (QStringList{"in web-1 UDP – hi", "in 10.0.0.7:7946 TCP – raw",
                         "in – event – deploy: v42", "in ?:0 UDP – Alertmanager silence: 0a ff"}));
    }

    void escapesMarkupInToolTips() {
        EventBuilder events;
        applyEvents(events.message("<i>web</i>", "<img src=x>"));
        for (int column = 0; column < Log::ColumnCount; ++column) {
            const QString tip = m_model->index(0, column).data(Qt::ToolTipRole).toString();
            QVERIFY2(!tip.contains("<img") && !tip.contains("<i>"), qPrintable(tip));
        }
    }

    void abandonsPendingMessagesAtSessionEnd() {
        m_model->addSentMessage(1, "web-1", /*reliable=*/true, "one");
        m_model->addSentMessage(2, "web-1", /*reliable=*/true, "two");
        EventBuilder events;
        applyEvents(events.commandResult(1, true, "written to web-1"));
        m_model->markPendingAsUnknown();
        QCOMPARE(rows(*m_model, {Log::Result}),
                 (QStringList{"written to web-1", "unknown (session ended)"}));
    }

    void countsUnreadMessages() {
        QSignalSpy unread(m_model.get(), &Log::unreadChanged);
        EventBuilder events;
        applyEvents(events.message("a", "1").message("a", "2").commandResult(1, true, ""));
        QCOMPARE(m_model->unreadCount(), 2);
        QCOMPARE(unread.count(), 1);
        m_model->markRead();
        m_model->markRead();
        QCOMPARE(m_model->unreadCount(), 0);
        QCOMPARE(unread.count(), 2);
    }

    void ignoresEventsOfOtherNodes() {
        EventBuilder events;
        applyEvents(events.seenBy(3).message("a", "1"));
        QCOMPARE(m_model->rowCount(), 0);
    }

    void updatesResultsWhileFiltered() {
        m_model->addSentMessage(1, "web-1", /*reliable=*/true, "first");
        m_model->addSentMessage(2, "db-1", /*reliable=*/true, "second");
        m_model->setFilter("DB");
        QCOMPARE(rows(*m_model, {Log::Preview}), QStringList{"second"});
        EventBuilder events;
        applyEvents(events.commandResult(1, true, "written to web-1 in 1.2 ms")
                        .commandResult(2, true, "written to db-1 in 1.2 ms")
                        .message("other", "x"));
        QCOMPARE(rows(*m_model, {Log::Result}), QStringList{"written to db-1 in 1.2 ms"});
        m_model->setFilter("");
        QCOMPARE(result(0), QStringLiteral("written to web-1 in 1.2 ms"));
        QCOMPARE(m_model->rowCount(), 3);
    }

    void dropsOldestMessagesAtLimit() {
        m_tester.reset();
        m_model->addSentMessage(1, "web-1", /*reliable=*/true, "first");
        EventBuilder events;
        for (int i = 0; i < Log::kMaxRows; ++i) {
            events.message("a", "x");
        }
        applyEvents(events);
        QCOMPARE(m_model->rowCount(), Log::kMaxRows);
        QCOMPARE(m_model->index(0, Log::Direction).data().toString(), QStringLiteral("in"));
        applyEvents(events.commandResult(1, true, "late"));
        QCOMPARE(result(0), QStringLiteral("–"));
        m_model->addSentMessage(2, "web-2", /*reliable=*/true, "last");
        applyEvents(events.commandResult(2, true, "written to web-2 in 1.2 ms"));
        QCOMPARE(m_model->rowCount(), Log::kMaxRows);
        QCOMPARE(result(Log::kMaxRows - 1), QStringLiteral("written to web-2 in 1.2 ms"));
    }

    void showsSentUserEvents() {
        m_model->addSentUserEvent(1, "deploy", "v42");
        QCOMPARE(rows(*m_model, {Log::Direction, Log::Peer, Log::Delivery, Log::Preview}),
                 QStringList{"out all nodes event deploy: v42"});
        EventBuilder events;
        applyEvents(events.commandResult(1, true, "event deploy is queued for gossip"));
        QCOMPARE(result(0), QStringLiteral("event deploy is queued for gossip"));
    }

    void truncatesLargePayload() {
        const std::string huge(std::size_t(Log::kMaxPayload) + 100, 'x');
        EventBuilder events;
        applyEvents(events.message("a", huge).message("a", "small"));
        const QModelIndex first = m_model->index(0, 0);
        QCOMPARE(first.data(Log::PayloadRole).toByteArray().size(), Log::kMaxPayload);
        QVERIFY(first.data(Log::TruncatedRole).toBool());
        QVERIFY(!m_model->index(1, 0).data(Log::TruncatedRole).toBool());
        QCOMPARE(m_model->index(0, Log::Bytes).data().toString(), QStringLiteral("262,244"));
    }

    void showsFullSizeOfTruncatedMessage() {
        swimscope::apps::AppMessage cut;
        cut.bytes = {'a', 'b'};
        cut.omitted = 998;
        EventBuilder events;
        applyEvents(events.addAppEvent(cut));
        QCOMPARE(m_model->index(0, Log::Bytes).data().toString(), QStringLiteral("1,000"));
        QVERIFY(m_model->index(0, 0).data(Log::TruncatedRole).toBool());
    }

    void enforcesByteLimit() {
        const std::string large(std::size_t(Log::kMaxPayload), 'x');
        EventBuilder events;
        for (int i = 0; i < 400; ++i) {
            applyEvents(events.message("a", large));
        }
        QVERIFY(m_model->rowCount() < 256);
        QVERIFY(m_model->rowCount() > 200);
    }

    void clears() {
        EventBuilder events;
        applyEvents(events.message("a", "1"));
        m_model->clear();
        QCOMPARE(m_model->rowCount(), 0);
        QCOMPARE(m_model->unreadCount(), 0);
        for (int column = 0; column < Log::ColumnCount; ++column) {
            QVERIFY(
                !m_model->headerData(column, Qt::Horizontal, Qt::DisplayRole).toString().isEmpty());
        }
    }
};

SWIMSCOPE_GUI_TEST(MessageLogModelTest)
#include "message_log_model_test.moc"
