#include "gui/models/logs/message_log_model.h"

#include <QAbstractItemModelTester>
#include <QSignalSpy>
#include <QtTest>

#include "gui/models/logs/recipient_table_model.h"
#include "tests/gui/support/event_builder.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;
using swimscope::events::Delivery;
using swimscope::gui::test::EventBuilder;
using swimscope::gui::test::rows;
namespace swim = swimscope::swim;

class MessageLogModelTest : public QObject {
    Q_OBJECT

    using Log = MessageLogModel;
    std::unique_ptr<Log> m_model;
    std::unique_ptr<QAbstractItemModelTester> m_tester;

    void applyEvents(EventBuilder& events) { m_model->apply(events.take()); }
    void addSent(swim::CommandId id, const std::string& node, const std::string& text,
                 Delivery delivery = Delivery::Reliable, const std::string& name = {}) {
        applyEvents(EventBuilder().sent(id, node, text, delivery, name));
    }
    QString result(int row) { return m_model->index(row, Log::Note).data().toString(); }
    bool hasFailed(int row) { return m_model->index(row, 0).data(Log::FailedRole).toBool(); }
    /// Returns the spread of "hi" from the node a in a cluster of four.
    static swimscope::events::SpreadUpdated makeSpread(std::size_t reached,
                                                       swim::CommandId sentGroup = 0) {
        swimscope::events::Spread spread{.copyGroup = 7,
                                         .sentGroup = sentGroup,
                                         .time = swimscope::gui::test::kStart,
                                         .message = makeCopy(),
                                         .origin = "a"};
        for (const char* node : {"b", "c", "d"}) {
            auto& names = spread.reached.size() < reached ? spread.reached : spread.missed;
            names.emplace_back(node);
        }
        spread.missedCount = spread.missed.size();
        return {std::make_shared<const swimscope::events::Spread>(spread)};
    }
    static swimscope::app_protocols::AppEvent makeCopy() {
        swimscope::app_protocols::AppMessage message;
        message.sender = "c";
        message.bytes = {'h', 'i'};
        message.copyGroup = 7;
        return message;
    }

private Q_SLOTS:
    void initTestCase() { QLocale::setDefault(QLocale(QLocale::English, QLocale::UnitedStates)); }
    void init() {
        m_tester.reset();
        m_model = std::make_unique<Log>();
        m_tester = std::make_unique<QAbstractItemModelTester>(
            m_model.get(), QAbstractItemModelTester::FailureReportingMode::QtTest);
    }

    void showsSentMessagesWithDelivery() {
        addSent(1, "web-1", "hello");
        addSent(2, "web-1", "\x01\x02", Delivery::BestEffort);
        addSent(3, "", "all", Delivery::Broadcast);
        QCOMPARE(
            rows(*m_model, {Log::Node, Log::Kind, Log::Detail}),
            (QStringList{"web-1 Reliable hello", "web-1 Best effort 01 02", "– Broadcast all"}));
        QCOMPARE(m_model->unreadCount(), 0);
    }

    void countsCopiesInOneRow() {
        const auto addCopy = [](EventBuilder& events, std::uint64_t group, std::uint16_t port) {
            swimscope::app_protocols::AppMessage message;
            message.from = {swimscope::base::IpAddress::v4(10, 0, 0, 1), port};
            message.omitted = 5;
            message.copyGroup = group;
            message.isSample = group == 2;
            events.add(swimscope::app_protocols::AppEvent(message));
        };
        EventBuilder events;
        addCopy(events, 1, 1);
        addCopy(events, 2, 1);
        addCopy(events, 1, 1);
        applyEvents(events);
        addCopy(events, 1, 2);
        applyEvents(events);
        QCOMPARE(rows(*m_model, {Log::Kind, Log::Note}),
                 (QStringList{"UDP message 3 copies from 2 nodes",
                              "Broadcast Sample: a node may miss it"}));
        QCOMPARE(m_model->unreadCount(), 2);
    }

    void countsCopiesOfSerfMessages() {
        using swimscope::events::CopyReceived;
        const auto host = swimscope::base::IpAddress::v4(10, 0, 0, 1);
        EventBuilder events;
        events.addAppEvent(
            swimscope::app_protocols::UserEvent{.name = "deploy", .payload = {}, .copyGroup = 1});
        events.addAppEvent(swimscope::app_protocols::QueryReceived{
            .name = "uptime", .from = "a", .payload = {}, .copyGroup = 2});
        events.add(CopyReceived{1, {host, 1}, "a"}).add(CopyReceived{2, {host, 1}, "a"});
        applyEvents(events);
        events.add(CopyReceived{1, {host, 2}, "b"}).add(CopyReceived{2, {host, 1}, "a"});
        applyEvents(events.add(CopyReceived{3, {host, 1}, "a"}));
        QCOMPARE(rows(*m_model, {Log::Kind, Log::Note}),
                 (QStringList{"User event 2 copies from 2 nodes", "Query 2 copies from 1 node"}));
    }

    void listsAMessageBetweenPeers() {
        applyEvents(EventBuilder().after(500).add(makeSpread(1)));
        applyEvents(EventBuilder().after(900).add(makeSpread(2)));
        QCOMPARE(rows(*m_model, {Log::Node, Log::Detail, Log::Note}),
                 QStringList{"a hi Sent to 2 of 3 nodes"});
        QCOMPARE(m_model->message(0).callName(), QString());
        QVERIFY(m_model->message(0).at == swimscope::gui::test::kStart);
        const ExportTable table = m_model->exportRows({0});
        QStringList cells;
        for (const char* field : {"direction", "from", "to", "missed"}) {
            cells << table.row(0)[table.fields.indexOf(QLatin1String(field))].toString();
        }
        QCOMPARE(cells, (QStringList{"", "a", "b c", "d"}));
    }

    void filtersAMessageAgainWhenItSpreads() {
        const auto countBeforeAndAfter = [this](const char* filter) {
            m_model->clear();
            m_model->setFilter(filter);
            applyEvents(EventBuilder().add(makeSpread(1)));
            const int before = m_model->rowCount();
            applyEvents(EventBuilder().add(makeSpread(2)));
            return QList{before, m_model->rowCount()};
        };
        QCOMPARE(countBeforeAndAfter("from:a to:c"), (QList{0, 1}));
        QCOMPARE(countBeforeAndAfter("node:a !to:c"), (QList{1, 0}));
        QCOMPARE(countBeforeAndAfter("node:b"), (QList{1, 0}));
        QCOMPARE(countBeforeAndAfter("dir:in | dir:out | from:b"), (QList{0, 0}));
    }

    void mergesASpreadWithItsCopiesInAnyOrder_data() {
        QTest::addColumn<QString>("steps");
        // A broadcast is sent (b), its spread is updated (s), a copy arrives (c), a batch ends (|).
        for (const char* steps : {"sc", "cs", "s|c|s", "c|s|c", "bsc", "bcs", "b|c|s|c", "b|s|c"}) {
            QTest::newRow(steps) << QString(steps);
        }
    }

    void mergesASpreadWithItsCopiesInAnyOrder() {
        QFETCH(QString, steps);
        const bool isSent = steps.contains('b');
        EventBuilder events;
        for (const QChar step : steps + '|') {
            if (step == 'b') {
                events.sent(1, "", "hi", Delivery::Broadcast).commandResult(1, true, "Broadcast");
            } else if (step == 's') {
                events.add(makeSpread(2, isSent ? 1 : 0));
            } else if (step == 'c') {
                events.add(makeCopy());
            } else {
                applyEvents(events);
            }
        }
        QCOMPARE(rows(*m_model, {Log::Note}), QStringList{"Sent to 2 of 3 nodes"});
        if (isSent) {
            QCOMPARE(m_model->message(0).makeFollowUp().value().nodes, NodeNames{"d"});
        } else {
            QCOMPARE(rows(*m_model, {Log::Node, Log::Call}), QStringList{"a NotifyMsg"});
        }
    }

    void exportsRawValues() {
        addSent(1, "web-1", std::string(300, 'x'));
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
        swimscope::app_protocols::UserEvent deploy{"deploy", {}, 1, /*coalesce=*/false};
        deploy.historical = true;
        applyEvents(events.addAppEvent(deploy));
        QCOMPARE(result(0), QStringLiteral("Sent before this session"));
    }

    void showsPendingUntilResult() {
        addSent(1, "web-1", "x");
        QCOMPARE(result(0), QStringLiteral("Sending"));
    }

    void showsRecipientCountsAlsoAfterTheResult() {
        addSent(41, "", "x", Delivery::Broadcast);
        QSignalSpy changed(m_model.get(), &QAbstractItemModel::dataChanged);
        EventBuilder events;
        applyEvents(events.recipients(41, {.sent = 3, .unknown = 3})
                        .commandResult(41, true, "Broadcast")
                        .recipients(40, {.failed = 1}));
        QCOMPARE(result(0), "Sent to 3 nodes; no copy came back");
        QCOMPARE(changed.count(), 1);
        applyEvents(events.recipients(41, {.confirmed = 4, .sent = 1, .unknown = 1}));
        QCOMPARE(result(0), "Relayed by 4 of 6 nodes; sent to 1 more");
        QVERIFY(!hasFailed(0));
    }

    void showsWhyAMessageWasRefused() {
        addSent(1, "", "x", Delivery::Query, "load");
        applyEvents(EventBuilder().commandResult(1, false, "Requires Join mode"));
        QCOMPARE(result(0), "Requires Join mode");
        QVERIFY(hasFailed(0));
    }

    void doesNotClaimDeliveryWithoutReceipt() {
        addSent(1, "web-1", "x", Delivery::BestEffort);
        EventBuilder events;
        applyEvents(events.commandResult(1, true, ""));
        QCOMPARE(result(0), QStringLiteral("Sent"));
    }

    void showsReceivedMessages() {
        EventBuilder events;
        swimscope::app_protocols::AppMessage silence;
        silence.kind = "Alertmanager silence";
        silence.bytes = {0x0a, 0xff};
        applyEvents(events.message("web-1", "hi", swim::MessageTransport::Packet)
                        .message("", "raw")
                        .userEvent("deploy", "v42")
                        .addAppEvent(silence));
        QCOMPARE(rows(*m_model, {Log::Node, Log::Kind, Log::Note, Log::Detail}),
                 (QStringList{"web-1 UDP message – hi", "10.0.0.7:7946 Reliable – raw",
                              "– User event – deploy: v42",
                              "?:0 UDP message – Alertmanager silence: 0a ff"}));
    }

    void showsIncomingQueriesExceptInternalOnes() {
        using swimscope::app_protocols::QueryReceived;
        applyEvents(EventBuilder()
                        .addAppEvent(QueryReceived{"load", "db-1", {'5'}, {}, /*isAcked=*/true})
                        .addAppEvent(QueryReceived{"_serf_ping", "db-1", {}}));
        QCOMPARE(rows(*m_model, {Log::Node, Log::Kind, Log::Detail, Log::Note}),
                 QStringList{"db-1 Query load: 5 Ack sent"});
    }

    void marksRelayedCopiesOfTheSentBroadcast() {
        addSent(1, "", "hi", Delivery::Broadcast);
        applyEvents(EventBuilder().message("web-1", "hi", swim::MessageTransport::Packet));
        QCOMPARE(result(1), QStringLiteral("Copy of the sent broadcast"));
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
        addSent(1, "web-1", "one");
        addSent(2, "web-1", "two");
        EventBuilder events;
        applyEvents(events.commandResult(1, true, "written to web-1"));
        applyEvents(events.add(swimscope::events::SessionEnded{}));
        QCOMPARE(rows(*m_model, {Log::Note}), (QStringList{"Sent", "Unknown (session ended)"}));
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

    void updatesResultsWhileFiltered() {
        addSent(1, "web-1", "first");
        addSent(2, "db-1", "second");
        m_model->setFilter("DB");
        QCOMPARE(rows(*m_model, {Log::Detail}), QStringList{"second"});
        EventBuilder events;
        applyEvents(events.commandResult(1, true, "written to web-1 in 1.2 ms")
                        .commandResult(2, true, "written to db-1 in 1.2 ms")
                        .message("other", "x"));
        QCOMPARE(rows(*m_model, {Log::Note}), QStringList{"Sent"});
        m_model->setFilter("");
        QCOMPARE(result(0), QStringLiteral("Sent"));
        QCOMPARE(m_model->rowCount(), 3);
    }

    void dropsOldestMessagesAtLimit() {
        m_tester.reset();
        addSent(1, "web-1", "first");
        EventBuilder events;
        for (int i = 0; i < Log::kMaxRows; ++i) {
            events.message("a", "x");
        }
        applyEvents(events);
        QCOMPARE(m_model->rowCount(), Log::kMaxRows);
        QVERIFY(!m_model->message(0).outgoing);
        applyEvents(events.commandResult(1, true, "late"));
        QCOMPARE(result(0), QStringLiteral("–"));
        addSent(2, "web-2", "last");
        applyEvents(events.commandResult(2, true, "written to web-2 in 1.2 ms"));
        QCOMPARE(m_model->rowCount(), Log::kMaxRows);
        QCOMPARE(result(Log::kMaxRows - 1), QStringLiteral("Sent"));
    }

    void showsSentUserEvents() {
        addSent(1, "", "v42", Delivery::UserEvent, "deploy");
        QCOMPARE(rows(*m_model, {Log::Node, Log::Kind, Log::Detail}),
                 QStringList{"– User event deploy: v42"});
        EventBuilder events;
        applyEvents(events.recipients(
            1, {.confirmed = 20, .unknown = 480, .checked = 20, .checkedConfirmed = 20}));
        QCOMPARE(result(0), "Confirmed on all 20 checked, of 500");
    }

    void truncatesLargePayload() {
        const std::string huge(std::size_t(LoggedMessage::kMaxPayload) + 100, 'x');
        EventBuilder events;
        applyEvents(events.message("a", huge).message("a", "small"));
        const LoggedMessage& first = m_model->message(0);
        QCOMPARE(first.content.payload.size(), LoggedMessage::kMaxPayload);
        QVERIFY(first.isTruncated());
        QVERIFY(!m_model->message(1).isTruncated());
        QCOMPARE(m_model->message(0).size, 262244);
    }

    void showsFullSizeOfTruncatedMessage() {
        swimscope::app_protocols::AppMessage cut;
        cut.bytes = {'a', 'b'};
        cut.omitted = 998;
        EventBuilder events;
        applyEvents(events.addAppEvent(cut));
        QCOMPARE(m_model->message(0).size, 1000);
        QVERIFY(m_model->message(0).isTruncated());
    }

    void enforcesByteLimit() {
        const std::string large(std::size_t(LoggedMessage::kMaxPayload), 'x');
        EventBuilder events;
        for (int i = 0; i < 400; ++i) {
            applyEvents(events.message("a", large));
        }
        QVERIFY(m_model->rowCount() < 256);
        QVERIFY(m_model->rowCount() > 200);
    }

    void groupsSendsToSeveralNodesRegardlessOfBatching() {
        EventBuilder events;
        events.sent(5, "a", "deploy").commandResult(5, true, "Sent to a").message("x", "between");
        events.sent(6, "b", "", Delivery::Reliable, {}, 5)
            .sent(7, "c", "", Delivery::Reliable, {}, 5);
        events.commandResult(7, false, "connection refused").commandResult(6, true, "Sent to b");
        const auto records = events.recipients(5, {.sent = 2, .failed = 1}).take();
        for (const bool isOneBatch : {true, false}) {
            m_model->clear();
            for (std::size_t i = 0; i < (isOneBatch ? 1 : records.size()); ++i) {
                m_model->apply(isOneBatch ? records : std::vector{records[i]});
            }
            QCOMPARE(rows(*m_model, {Log::Detail, Log::Note}),
                     (QStringList{"deploy 2 sent, 1 failed", "between –"}));
            QCOMPARE(m_model->message(0).at, events.now());
            QCOMPARE(m_model->message(0).content.nodes, (NodeNames{"a", "b", "c"}));
            QVERIFY(hasFailed(0));
        }
    }

    void doesNotMarkAQueryWithASilentNodeAsFailed() {
        addSent(1, "", "", Delivery::Query, "load");
        applyEvents(EventBuilder()
                        .recipients(1, {.confirmed = 5, .unknown = 1})
                        .commandResult(1, false, "No reply from f"));
        QCOMPARE(result(0), "5 confirmed, 1 unknown");
        QVERIFY(!hasFailed(0));
    }

    void showsCommandResultsOfARecordingWithoutRecipients() {
        EventBuilder events;
        events.sent(1, "a", "x").sent(2, "b", "", Delivery::Reliable, {}, 1);
        events.commandResult(1, false, "a has left").commandResult(2, true, "Sent to b");
        events.sent(3, "", "", Delivery::Query, "load")
            .commandResult(3, true, "Query sent", /*final=*/false)
            .addAppEvent(swimscope::app_protocols::QueryResponse{3, "a", /*isAck=*/true})
            .commandResult(3, false, "No reply from b");
        applyEvents(events);
        QCOMPARE(rows(*m_model, {Log::Note}), (QStringList{"a has left", "No reply from b"}));
        QVERIFY(hasFailed(0));
        QVERIFY(!hasFailed(1));
    }

    void filtersByNodeTextAndDirection() {
        applyEvents(EventBuilder()
                        .sent(1, "db-1", "flush 1")
                        .message("db-1", "flush 2")
                        .message("db-10", "flush 3")
                        .message("", std::string(500, ' ') + "needle"));
        const auto matching = [this](const char* text) {
            m_model->setFilter(text);
            return rows(*m_model, {Log::Node, Log::Call}).join(", ");
        };
        QCOMPARE(matching("from:db-1 FLUSH"), "db-1 NotifyMsg");
        QCOMPARE(matching("to:db-1"), "db-1 ");
        QCOMPARE(matching("node:db-1"), "db-1 , db-1 NotifyMsg");
        QCOMPARE(matching("!to:db-1 (\"flush 1\" | \"flush 3\")"), "db-10 NotifyMsg");
        QCOMPARE(matching("from:10.0.0.7 needle"), "10.0.0.7:7946 NotifyMsg");
        QCOMPARE(matching("dir:out"), "db-1 ");
        QCOMPARE(matching("flush dir:in"), "db-1 NotifyMsg, db-10 NotifyMsg");
    }

    void marksPayloadThatWasNotRecorded() {
        applyEvents(
            EventBuilder().add(swimscope::events::MessageSent{.nodes = {"a"}, .omitted = 7}));
        QCOMPARE(rows(*m_model, {Log::Detail}), QStringList{"(payload not recorded)"});
    }

    void sortsNumberedRecipientsNaturally() {
        LoggedMessage message;
        for (const char* name : {"n1", "n10", "n2"}) {
            message.recipients.insert(NodeName(name), {.node = name});
        }
        RecipientTableModel recipients;
        recipients.setMessage(message);
        QCOMPARE(rows(recipients, {RecipientTableModel::Node}).join(' '), "n1 n2 n10");
    }

    void clears() {
        EventBuilder events;
        applyEvents(events.message("a", "1"));
        m_model->clear();
        QCOMPARE(m_model->rowCount(), 0);
        QCOMPARE(m_model->unreadCount(), 0);
    }
};

SWIMSCOPE_GUI_TEST(MessageLogModelTest)
#include "message_log_model_test.moc"
