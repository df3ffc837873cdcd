#include "gui/models/logs/console_model.h"

#include <QAbstractItemModelTester>
#include <QtTest>

#include "tests/gui/support/event_builder.h"
#include "tests/gui/support/status_builder.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/times.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;

class ConsoleModelTest : public QObject {
    Q_OBJECT

    using Entry = swimscope::events::JournalEntry;
    using Message = swimscope::events::MessageRecord;
    using Evidence = swimscope::events::DeliveryEvidence;

    std::unique_ptr<ConsoleModel> m_console;
    std::unique_ptr<QAbstractItemModelTester> m_tester;

    void apply(EventBuilder& builder) { m_console->apply(builder.take()); }
    QString column(int which = ConsoleRow::Node) const {
        return rows(*m_console, {which}).join('|');
    }
    QString matching(const char* filter) {
        m_console->setFilter(filter);
        m_console->finishSearch();
        return column();
    }
    static swimscope::events::JournalHistory makeHistory(std::vector<Entry> entries) {
        return {std::make_shared<std::vector<Entry>>(std::move(entries))};
    }
    /// Returns a message from the node a that was sent to `reached` of the nodes b, c and d.
    static Message makeSpread(std::size_t reached) {
        Message message{.id = 7,
                        .time = kStart,
                        .direction = swimscope::events::MessageDirection::BetweenPeers,
                        .senders = {{.node = "a"}}};
        for (const char* node : {"b", "c", "d"}) {
            const bool isReached = message.recipients.size() < reached;
            message.recipients.push_back({node, isReached ? Evidence::PacketSent : Evidence::None});
        }
        return message;
    }

private Q_SLOTS:
    void initTestCase() { QLocale::setDefault(QLocale(QLocale::English, QLocale::UnitedStates)); }
    void init() {
        m_tester.reset();
        m_console = std::make_unique<ConsoleModel>();
        m_tester = std::make_unique<QAbstractItemModelTester>(m_console.get());
    }

    void appendsABatchAtOnce() {
        const QSignalSpy inserted(m_console.get(), &QAbstractItemModel::rowsInserted);
        EventBuilder builder;
        apply(builder.joined("a").message("b", "x").left("c").sent(1, "d", "one\ntwo"));
        apply(builder.probeAcked("a", 1));
        QCOMPARE(column(), "a|b|c|d");
        QCOMPARE(column(ConsoleRow::Kind), "join|Reliable|leave|Reliable");
        QCOMPARE(column(ConsoleRow::Call), "NotifyJoin|NotifyMsg|NotifyLeave|SendReliable");
        QCOMPARE(m_console->at(3).text(ConsoleRow::Detail), "one\\ntwo");
        QCOMPARE(inserted.count(), 1);
    }

    void findsTheNodesOfASummary() {
        EventBuilder builder;
        apply(builder.add(Entry{.kind = swimscope::events::JournalKind::Summary,
                                .state = swimscope::swim::State::Dead,
                                .nodes = {"db-1", "web-7"}}));
        for (const char* filter : {"node:web-7", "web-7", "type:dead"}) {
            QCOMPARE(matching(filter), "db-1, web-7");
        }
    }

    void namesTheNodeOfAFindingOnce() {
        EventBuilder builder;
        using swimscope::base::phrase;
        for (const std::string& named : std::vector<std::string>{"db-1", "db-10"}) {
            builder.add(Entry{.kind = swimscope::events::JournalKind::FindingBegan,
                              .nodes = {"db-1"},
                              .text = phrase("Node down: {0}", named),
                              .findingId = named});
        }
        apply(builder);
        QCOMPARE(m_console->describeSubject(m_console->at(0)), "Finding");
        QCOMPARE(m_console->describeSubject(m_console->at(1)), "db-1");
    }

    void updatesAMessageInPlaceAlsoWhileItIsHidden() {
        EventBuilder builder;
        apply(builder.sent(1, "a", "x").sent(2, "b", "x").after(1).left("c"));
        const QPersistentModelIndex result = m_console->index(1, ConsoleRow::Note);
        QCOMPARE(result.data().toString(), "Sending");
        QCOMPARE(matching("!to:a"), "b|c");
        const QSignalSpy changed(m_console.get(), &QAbstractItemModel::dataChanged);
        builder.after(1).recipients(1, {.sent = 1}, {{"a", Evidence::TcpClosed}});
        apply(builder.recipients(2, {.sent = 1}, {{"b", Evidence::TcpClosed}}));
        QCOMPARE(changed.count(), 1);
        QCOMPARE(result.data().toString(), "Sent");
        QCOMPARE(matching("Sent | node:c"), "a|b|c");
    }

    void filtersAMessageAgainWhenItSpreads() {
        const auto countBeforeAndAfter = [this](const char* filter) {
            m_console->clear();
            m_console->setFilter(filter);
            apply(EventBuilder().addMessage(makeSpread(1)));
            const int before = m_console->rowCount();
            apply(EventBuilder().addMessage(makeSpread(2)));
            return QList{before, m_console->rowCount()};
        };
        QCOMPARE(countBeforeAndAfter("from:a to:c dir:peers"), (QList{0, 1}));
        QCOMPARE(countBeforeAndAfter("node:a !to:c"), (QList{1, 0}));
        QCOMPARE(countBeforeAndAfter("node:b"), (QList{1, 0}));
        QCOMPARE(countBeforeAndAfter("dir:in | dir:out | from:b"), (QList{0, 0}));
    }

    void doesNotAttributeAUserEventToARelay() {
        apply(EventBuilder().addMessage({.id = 1,
                                         .delivery = swimscope::events::Delivery::UserEvent,
                                         .senders = {{.node = "a"}}}));
        QCOMPARE(column(), "–");
    }

    void insertsALateMessageAtItsTime() {
        EventBuilder builder;
        apply(builder.left("x").after(500).left("y"));
        const QPersistentModelIndex second = m_console->index(1, 0);
        apply(builder.left("z").addMessage(makeSpread(1)));
        QCOMPARE(column(), "x|a|y|z");
        QCOMPARE(second.row(), 2);
    }

    void keepsNewRowsLastAfterTheClockIsSetBack() {
        apply(EventBuilder().left("a"));
        m_console->apply({{{}, kStart - 1h, Entry{.time = kStart - 1h, .nodes = {"b"}}}});
        QCOMPARE(column(), "a|b");
    }

    void replacesTheHistoryAndFollowsTheRange() {
        EventBuilder builder;
        apply(builder.message("b", "x").after(9000).left("d"));
        for (int i = 0; i < 2; ++i) {
            apply(builder.add(makeHistory(
                {{.time = kStart - 1h, .nodes = {"a"}}, {.time = kStart + 1s, .nodes = {"c"}}})));
            QCOMPARE(column(), "a|b|c|d");
        }
        m_console->setRange({kStart - 1s, kStart + 2s});
        QCOMPARE(column(), "b|c");
        apply(builder.add(makeHistory({})));
        QCOMPARE(column(), "b");
    }

    void listsTheNodesOfAMassJoinAsRoutine() {
        apply(EventBuilder().addSwimEvent(
            swimscope::swim::NodeJoinBatch{{member("a"), member("b")}}));
        QCOMPARE(m_console->rowCount(), 1);
        m_console->setGroupVisible(ConsoleModel::Routine, true);
        QCOMPARE(column(), "|a|b");
    }

    void hidesGroupsExceptTheirWarnings() {
        apply(EventBuilder().joined("a").died("b").message("c", "x"));
        m_console->setGroupVisible(ConsoleModel::Findings, false);
        QCOMPARE(column(), "a|b|c");
        m_console->setGroupVisible(ConsoleModel::Nodes, false);
        QCOMPARE(column(), "b|c");
    }

    void aFloodDisplacesOnlyItsOwnKind_data() {
        QTest::addColumn<QString>("kind");
        QTest::addColumn<int>("limit");
        QTest::addColumn<QString>("kept");
        QTest::newRow("entries") << "entry" << ConsoleModel::kMaxEntries << "message|routine";
        QTest::newRow("messages") << "message" << ConsoleModel::kMaxMessages << "entry|routine";
        QTest::newRow("routine") << "routine" << ConsoleModel::kMaxRoutineEntries
                                 << "entry|message";
    }
    void aFloodDisplacesOnlyItsOwnKind() {
        QFETCH(QString, kind);
        QFETCH(int, limit);
        QFETCH(QString, kept);
        m_tester.reset();
        m_console->setGroupVisible(ConsoleModel::Routine, true);
        EventBuilder builder;
        builder.left("entry").message("message", "x").probeAcked("routine", 1);
        for (int i = 1; i <= limit; ++i) {
            if (kind == "message") {
                builder.message("flood", "x");
            } else {
                builder.add(Entry{.isRoutine = kind == "routine", .nodes = {"flood"}});
            }
            if (i % 1000 == 0) {
                apply(builder);
            }
        }
        QCOMPARE(m_console->rowCount(), limit + 2);
        QCOMPARE(m_console->discardedCount(), kind == "routine" ? 0u : 1u);
        QCOMPARE(matching("!node:flood"), kept);
    }

    void boundsThePayloads() {
        const std::string huge(ConsoleModel::kMaxPayloadBytes + 100, 'x');
        EventBuilder builder;
        for (int i = 0; i < 300; ++i) {
            apply(builder.message("a", huge));
        }
        QCOMPARE(m_console->message(0)->size(), huge.size());
        QCOMPARE(m_console->message(0)->omitted, 100u);
        QVERIFY(m_console->rowCount() > 200 && m_console->rowCount() < 256);
    }

    void cutsOldLargePayloadsBeforeItDiscardsARow() {
        const std::string huge(20 << 20, 'x');
        EventBuilder builder;
        apply(builder.message("a", "small"));
        for (int i = 0; i < 4; ++i) {
            apply(builder.message("a", huge));
        }
        QCOMPARE(m_console->rowCount(), 5);
        QCOMPARE(m_console->message(1)->payload->size(), ConsoleModel::kMaxPayloadBytes);
        QCOMPARE(m_console->message(2)->payload->size(), huge.size());
    }

    void keepsThePayloadWhenAnUpdateIsTruncated() {
        Message record{.id = 7, .time = kStart, .payload = swimscope::base::Bytes(1000)};
        apply(EventBuilder().addMessage(record));
        record.truncatePayload(10);
        record.copyCount = 2;
        apply(EventBuilder().addMessage(record));
        QCOMPARE(m_console->message(0)->payload->size(), 1000u);
        QCOMPARE(m_console->message(0)->omitted, 0u);
        QCOMPARE(m_console->message(0)->copyCount, 2u);
    }

    void doesNotAnnounceAnUpdateOfADiscardedRow() {
        const QSignalSpy added(&*m_console, &ConsoleModel::sentMessageAdded);
        Message record{.time = kStart,
                       .direction = swimscope::events::MessageDirection::Outgoing,
                       .payload = swimscope::base::Bytes(ConsoleModel::kMaxPayloadBytes)};
        for (record.id = 1; record.id <= 300; ++record.id) {
            apply(EventBuilder().addMessage(record));
        }
        QVERIFY(m_console->message(0)->id > 1);
        record.id = 1;
        record.isUpdate = true;
        apply(EventBuilder().addMessage(record));
        QCOMPARE(added.count(), 300);
    }

    void searchesInSlicesAndCountsWhatItCannotRead() {
        EventBuilder builder;
        for (int i = 0; i < 40; ++i) {
            builder.message("a", R"({"pad":")" + std::string(50'000, 'x') + R"(","n":)" +
                                     std::to_string(i) + "}");
        }
        apply(builder.addMessage({.id = 999, .time = kStart, .omitted = 20}));
        m_console->setFilter("field.n>=38");
        QVERIFY(m_console->isSearching());
        QTRY_VERIFY(!m_console->isSearching());
        QCOMPARE(m_console->rowCount(), 2);
        QCOMPARE(m_console->countUnsearchedMessages(), 1);
    }

    void filtersByNodeTextAndDirection() {
        EventBuilder builder;
        builder.sent(1, "db-1", "flush 1").message("db-1", "flush 2").message("db-10", "flush 3");
        builder.message("", std::string(500, ' ') + "needle").suspected("web-1", "db-1");
        apply(builder.add(StatusBuilder().reaped({"x", "y"}).event()));
        QCOMPARE(matching("from:db-1 FLUSH"), "db-1");
        QCOMPARE(matching("node:db-1"), "db-1|db-1");
        QCOMPARE(matching("!to:db-1 (\"flush 1\" | \"flush 3\")"), "db-10");
        QCOMPARE(matching("from:10.0.0.7 needle"), "10.0.0.7:7946");
        QCOMPARE(matching("flush dir:in"), "db-1|db-10");
        QCOMPARE(matching("SUSPECT gossip by db"), "web-1");
        QCOMPARE(matching("node:y"), "x, y");
    }

    void theTermOfACellMatchesItsRow() {
        apply(EventBuilder().died("a b").message("c", "x y").sent(1, "d", "\""));
        for (int row = 0; row < 3; ++row) {
            const QPersistentModelIndex cell = m_console->index(row, 0);
            for (int i = 0; i < ConsoleRow::ColumnCount; ++i) {
                const QString term = m_console->at(cell.row()).makeCellTerm(i);
                QCOMPARE(m_console->setFilter(term).message, QString());
                QVERIFY2(cell.isValid(), qPrintable(term));
                m_console->setFilter({});
            }
        }
    }

    void escapesMarkupInToolTips() {
        apply(EventBuilder().suspected("<b>a</b>", "<img src=x>").message("<b>", "<img src=x>"));
        for (int row = 0; row < 2; ++row) {
            for (int i = 0; i < ConsoleRow::ColumnCount; ++i) {
                const QString tip = m_console->index(row, i).data(Qt::ToolTipRole).toString();
                QVERIFY2(!tip.contains("<img") && !tip.contains("<b>"), qPrintable(tip));
            }
        }
    }

    void exportsRawValues() {
        EventBuilder builder;
        builder.died("a").sent(1, "web-1", std::string(300, 'x')).message("db-1", "\x01");
        apply(builder.addMessage(makeSpread(2)));
        const ExportTable table = m_console->exportRows({0, 1, 2, 3});
        m_console->clear();
        const auto read = [&table](int row, const QStringList& fields) {
            QStringList cells;
            for (const QString& field : fields) {
                cells << table.row(row)[table.fields.indexOf(field)].toString();
            }
            return cells.join('|');
        };
        QCOMPARE(table.row(0).first(), makeTimeCell(kStart));
        QCOMPARE(read(0, {"severity", "kind", "node", "state", "to"}), "warning|died|a|dead|");
        QCOMPARE(read(1, {"direction", "to", "bytes"}), "out|web-1|300");
        QCOMPARE(read(1, {"text"}).size(), 300);
        QCOMPARE(read(2, {"from", "hex", "text"}), "db-1|01|");
        QCOMPARE(read(3, {"direction", "from", "to", "unknown"}), "peers|a|b c|d");
    }
};

SWIMSCOPE_GUI_TEST(ConsoleModelTest)
#include "console_model_test.moc"
