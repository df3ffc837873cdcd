#include "gui/models/nodes/node_table_model.h"

#include <QAbstractItemModelTester>
#include <QItemSelectionModel>
#include <QSignalSpy>
#include <QtTest>

#include "gui/models/common/text_format.h"
#include "tests/gui/support/event_builder.h"
#include "tests/gui/support/member_view_builder.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/times.h"

using namespace swimscope::gui;
using swimscope::gui::test::addPollRound;
using swimscope::gui::test::EventBuilder;
using swimscope::gui::test::kStart;
using swimscope::gui::test::MemberViewBuilder;
using swimscope::gui::test::rows;
namespace base = swimscope::base;
namespace swim = swimscope::swim;
namespace poller = swimscope::poller;
namespace wire = swimscope::wire;

class NodeTableModelTest : public QObject {
    Q_OBJECT

    std::unique_ptr<NodeTableModel> m_model;
    std::unique_ptr<QAbstractItemModelTester> m_tester;

    QStringList table() {
        return rows(*m_model, {NodeTableModel::StateColumn, NodeTableModel::Name});
    }
    void applyEvents(EventBuilder& events) { m_model->apply(events.take()); }

private Q_SLOTS:
    void initTestCase() { QLocale::setDefault(QLocale(QLocale::English, QLocale::UnitedStates)); }
    void init() {
        m_tester.reset();
        m_model = std::make_unique<NodeTableModel>();
        m_tester = std::make_unique<QAbstractItemModelTester>(
            m_model.get(), QAbstractItemModelTester::FailureReportingMode::QtTest);
    }

    void sortsProblemsFirstThenByName() {
        EventBuilder events;
        applyEvents(events.joined("web-10").joined("web-2").joined("db-1").after(100));
        QCOMPARE(table(), (QStringList{"alive db-1", "alive web-2", "alive web-10"}));
        applyEvents(events.suspected("web-10", "db-1"));
        QCOMPARE(table(), (QStringList{"suspect web-10", "alive db-1", "alive web-2"}));
        applyEvents(events.died("web-2").refuted("web-10"));
        QCOMPARE(table(), (QStringList{"dead web-2", "alive db-1", "alive web-10"}));
    }

    void filtersByTheKeyOfAnExistingTag() {
        EventBuilder events;
        applyEvents(
            events.joined("a", 1, "rack=r1 raft_vsn=2").joined("b", 1, "rack=r13 raft_vsn=3"));
        for (const char* text : {"rack=r13", "raft_vsn=3", "!Rack=r1"}) {
            QCOMPARE(m_model->setFilter(text).message, QString());
            QCOMPARE(table(), QStringList{"alive b"});
        }
        for (const char* typo : {"!rakc=r1", "!raft_vsm=3"}) {
            QVERIFY(m_model->setFilter(typo).message.startsWith("Unknown field"));
        }
    }

    void countsStatesAndEmitsSignal() {
        QSignalSpy counts(m_model.get(), &NodeTableModel::countsChanged);
        EventBuilder events;
        applyEvents(events.joined("a").joined("b").joined("c").suspected("a", "b").reaped("c"));
        QCOMPARE(counts.count(), 1);
        // The reaped node keeps its row, so the counts still include it.
        QCOMPARE(m_model->countByState(MemberState::Alive), 2);
        QCOMPARE(m_model->countByState(MemberState::Suspect), 1);
        QCOMPARE(m_model->totalCount(), 3);
        applyEvents(events.probeAcked("b", 1));
        QCOMPARE(counts.count(), 1);
    }

    void emitsNodeChangedForHiddenNodes() {
        QCOMPARE(m_model->setFilter("name:a").message, QString());
        QSignalSpy changed(m_model.get(), &NodeTableModel::nodeChanged);
        EventBuilder events;
        applyEvents(events.joined("a").joined("b").probeAcked("b", 1));
        QCOMPARE(changed.count(), 2);
        QCOMPARE(changed.at(1).at(0).value<NodeName>(), NodeName("b"));
    }

    void pingsRepaintOnlyTheirColumnsOnTheNextTick() {
        EventBuilder events;
        applyEvents(events.joined("a").joined("b").probeAcked("a", 1));
        QCOMPARE(m_model->setFilter("rtt>5").message, QString());
        QSignalSpy changed(m_model.get(), &QAbstractItemModel::dataChanged);
        applyEvents(events.probeAcked("a", 9).probeAcked("b", 1));
        QCOMPARE(changed.count(), 0);
        QVERIFY(!m_model->hasHighlights());
        m_model->tick(events.now());
        QCOMPARE(rows(*m_model, {NodeTableModel::Rtt}), QStringList{"9.0 ms"});
        QCOMPARE(changed.at(0).at(0).toModelIndex().column(), int{NodeTableModel::Rtt});
        QCOMPARE(changed.at(0).at(1).toModelIndex().column(), int{NodeTableModel::Rtt});
    }

    void neverResetsForAChange() {
        QSignalSpy resets(m_model.get(), &QAbstractItemModel::modelReset);
        EventBuilder events;
        applyEvents(events.joined("a").joined("b"));
        applyEvents(events.suspected("a", "b").died("a").reaped("a"));
        m_model->setFilter("state:alive");
        m_model->sort(NodeTableModel::Name, Qt::DescendingOrder);
        m_model->setFilter("");
        applyEvents(addPollRound(events, {MemberViewBuilder("b").add("b")}));
        QCOMPARE(resets.count(), 0);
        QCOMPARE(table(), (QStringList{"alive b"}));
    }

    void selectionFollowsNodes() {
        EventBuilder events;
        applyEvents(events.joined("a").joined("b").joined("c").joined("d"));
        QItemSelectionModel selection(m_model.get());
        const auto row = m_model->findRow("c");
        selection.select(m_model->index(row, 0),
                         QItemSelectionModel::Rows | QItemSelectionModel::Select);
        const auto selected = [&] {
            return selection.hasSelection()
                       ? selection.selectedRows(NodeTableModel::Name).at(0).data().toString()
                       : QStringLiteral("nothing");
        };

        m_model->sort(NodeTableModel::Name, Qt::DescendingOrder);
        QCOMPARE(selected(), QStringLiteral("c"));
        applyEvents(events.joined("aa").suspected("d", "a"));
        QCOMPARE(selected(), QStringLiteral("c"));
        m_model->setFilter("name:c | name:a");
        QCOMPARE(selected(), QStringLiteral("c"));
        m_model->setFilter("");
        QCOMPARE(selected(), QStringLiteral("c"));
        applyEvents(events.left("a").reaped("a"));
        applyEvents(addPollRound(events, {MemberViewBuilder("b").add("b").add("c").add("d")}));
        QCOMPARE(m_model->findRow("a"), -1);
        QCOMPARE(selected(), QStringLiteral("c"));
        m_model->setFilter("name:b");
        QCOMPARE(selected(), QStringLiteral("nothing"));
    }

    void sortsAndFiltersByEveryColumn() {
        EventBuilder events;
        applyEvents(events.joined("a", 1, "role=db").joined("b").probeAcked("a", 1));
        for (int column = 0; column < NodeTableModel::ColumnCount; ++column) {
            m_model->sort(column, Qt::DescendingOrder);
            const QString term =
                makeCellFilterTerm(*m_model->record("a"), column, m_model->referenceTime());
            QCOMPARE(m_model->setFilter(term).message, QString());
            QVERIFY2(m_model->findRow("a") >= 0, qPrintable(term));
        }
    }

    void highlightsChangedValuesTemporarily() {
        const auto isHighlighted = [&](NodeTableModel::Column column) {
            return m_model->index(m_model->findRow("a"), column)
                .data(NodeTableModel::HighlightRole)
                .toBool();
        };
        QSignalSpy highlighted(m_model.get(), &NodeTableModel::highlightsAdded);
        EventBuilder events;
        applyEvents(events.joined("a").probeAcked("a", 1.0));
        QVERIFY(!isHighlighted(NodeTableModel::StateColumn) && !isHighlighted(NodeTableModel::Rtt));
        QCOMPARE(highlighted.count(), 0);
        applyEvents(events.probeAcked("a", 7).suspected("a", "b"));
        QVERIFY(isHighlighted(NodeTableModel::StateColumn) && !isHighlighted(NodeTableModel::Rtt));
        QVERIFY(!isHighlighted(NodeTableModel::Name) && !isHighlighted(NodeTableModel::Tags));
        QCOMPARE(highlighted.count(), 1);
        m_model->fadeHighlights();
        QVERIFY(isHighlighted(NodeTableModel::StateColumn));
        QVERIFY(m_model->hasHighlights());
        m_model->fadeHighlights();
        QVERIFY(!isHighlighted(NodeTableModel::StateColumn));
        QVERIFY(!m_model->hasHighlights());
        applyEvents(events.updated("a", "role=db"));
        QVERIFY(isHighlighted(NodeTableModel::Tags) && isHighlighted(NodeTableModel::Incarnation));
    }

    void offersTheMetadataColumnOnlyForRawMetadata() {
        EventBuilder events;
        events.joined("order-service-02", 1, R"({"role":"order"})");
        applyEvents(events.joined("swimscope-laptop", 1, "{       }"));
        QVERIFY(!m_model->hasColumnData(NodeTableModel::Tags));
        applyEvents(events.joined("cache-01", 1, "\x01\xff"));
        QVERIFY(m_model->hasColumnData(NodeTableModel::Tags));
    }

    void providesFilterVocabulary() {
        EventBuilder events;
        applyEvents(events.joined("web-10", 1, "role=db zone=a").joined("web-9", 1, "role=web"));
        const FilterVocabulary vocabulary = m_model->filterVocabulary();
        QCOMPARE(vocabulary.names, (QStringList{"web-9", "web-10"}));
        QCOMPARE(vocabulary.tags.value("role"), (QStringList{"db", "web"}));
        QCOMPARE(vocabulary.tags.value("zone"), QStringList{"a"});
    }

    void appliesFilterToUpdates() {
        QCOMPARE(m_model->setFilter("!state:alive").message, QString());
        EventBuilder events;
        applyEvents(events.joined("a").joined("b"));
        QCOMPARE(table(), QStringList());
        QCOMPARE(m_model->findRow("a"), -1);
        applyEvents(events.suspected("a", "b"));
        QCOMPARE(table(), (QStringList{"suspect a"}));
        applyEvents(events.refuted("a").died("b"));
        QCOMPARE(table(), (QStringList{"dead b"}));
    }

    void keepsOrderWhileFrozen() {
        EventBuilder events;
        applyEvents(events.joined("a").joined("b"));
        m_model->setOrderFrozen(true);
        applyEvents(events.suspected("b", "a").joined("0"));
        QCOMPARE(table(), (QStringList{"alive a", "suspect b", "alive 0"}));
        m_model->tick(events.now());
        QCOMPARE(table(), (QStringList{"alive a", "suspect b", "alive 0"}));
        m_model->setOrderFrozen(false);
        QCOMPARE(table(), (QStringList{"suspect b", "alive 0", "alive a"}));
    }

    void resortsByRttOnTick() {
        EventBuilder events;
        applyEvents(events.joined("a").joined("b").probeAcked("a", 1).probeAcked("b", 2));
        m_model->sort(NodeTableModel::Rtt, Qt::AscendingOrder);
        applyEvents(events.probeAcked("a", 5));
        QCOMPARE(rows(*m_model, {NodeTableModel::Rtt}), (QStringList{"5.0 ms", "2.0 ms"}));
        m_model->tick(events.now());
        QCOMPARE(rows(*m_model, {NodeTableModel::Rtt}), (QStringList{"2.0 ms", "5.0 ms"}));
    }

    void updatesTimeInStateOnTick() {
        EventBuilder events;
        applyEvents(events.joined("a"));
        QSignalSpy changed(m_model.get(), &QAbstractItemModel::dataChanged);
        m_model->tick(kStart + 12345ms);
        QVERIFY(!changed.isEmpty());
        QCOMPARE(rows(*m_model, {NodeTableModel::TimeInState}), QStringList{"12.3 s"});
    }

    void tickRepaintsOnlyTimeColumns() {
        EventBuilder events;
        applyEvents(events.joined("a").joined("b").probeAcked("a", 1));
        QSignalSpy changed(m_model.get(), &QAbstractItemModel::dataChanged);
        m_model->tick(kStart + 3000ms);
        QCOMPARE(changed.count(), 5);
        QCOMPARE(changed[3].at(0).toModelIndex().column(), int(NodeTableModel::TimeInState));
        QCOMPARE(changed[4].at(1).toModelIndex().column(), int(NodeTableModel::LastSeen));
        QCOMPARE(rows(*m_model, {NodeTableModel::Name, NodeTableModel::LastSeen}),
                 (QStringList{"a 3.0 s", "b " + TextFormat::placeholder()}));
    }

    void reevaluatesLastSeenFilterOnTick() {
        EventBuilder events;
        applyEvents(
            events.joined("a").joined("b").probeAcked("a", 1).after(5000).probeAcked("b", 1));
        QCOMPARE(m_model->setFilter("lastseen>10s").message, QString());
        QCOMPARE(m_model->rowCount(), 0);
        m_model->tick(kStart + 11000ms);
        QCOMPARE(rows(*m_model, {NodeTableModel::Name}), QStringList{"a"});
        applyEvents(events.after(7000).probeAcked("a", 1));
        m_model->tick(events.now());
        QCOMPARE(m_model->rowCount(), 0);
    }

    void unchangedResponseEmitsNothing() {
        EventBuilder events;
        MemberViewBuilder table("a");
        for (int i = 0; i < 200; ++i) {
            table.add("n" + std::to_string(i));
        }
        table.add("a");
        applyEvents(addPollRound(events, {table}));
        QSignalSpy changed(m_model.get(), &NodeTableModel::nodeChanged);
        applyEvents(addPollRound(events.after(1000), {table}));
        QCOMPARE(changed.count(), 0);
    }

    void sortsByAgreement() {
        namespace poller = swimscope::poller;
        EventBuilder events;
        applyEvents(addPollRound(
            events, {MemberViewBuilder("a").add("x").add("y").add("z"),
                     MemberViewBuilder("b").add("x").add("y", wire::NodeState::Suspect).add("z"),
                     MemberViewBuilder("c").add("x").add("y").add("z", wire::NodeState::Dead),
                     MemberViewBuilder("d").add("x").add("y").add("z", wire::NodeState::Dead)}));
        m_model->sort(NodeTableModel::Agreement, Qt::AscendingOrder);
        QCOMPARE(rows(*m_model, {NodeTableModel::Name, NodeTableModel::Agreement}),
                 (QStringList{"z 2/4", "y 3/4", "x 4/4"}));
        QCOMPARE(m_model->setFilter("agree:partial suspectedby:d").message, QString());
        QCOMPARE(rows(*m_model, {NodeTableModel::Name}), QStringList{"z"});
        QCOMPARE(m_model->reportedStates("z").size(), std::size_t{4});
        m_model->setFilter({});
        QSignalSpy changed(m_model.get(), &QAbstractItemModel::dataChanged);
        applyEvents(addPollRound(events, {MemberViewBuilder("e").add("y")}));
        // The new poll changes the Agreement column in all three rows. The model must report this
        // with a single dataChanged() signal.
        QCOMPARE(changed.count(), 1);
        QCOMPARE(changed[0].at(0).toModelIndex().row(), 0);
        QCOMPARE(changed[0].at(1).toModelIndex().row(), 2);
        m_model->tick(events.now());
        QCOMPARE(rows(*m_model, {NodeTableModel::Name, NodeTableModel::Agreement}),
                 (QStringList{"z 2/5", "x 4/5", "y 4/5"}));
    }

    void providesRecordRole() {
        EventBuilder events;
        applyEvents(events.joined("a", 3));
        const auto* record = static_cast<const NodeRecord*>(
            m_model->index(0, 0).data(NodeTableModel::RecordRole).value<void*>());
        QVERIFY(record != nullptr);
        QCOMPARE(record, m_model->record("a"));
        QCOMPARE(record->status.incarnation(), 3u);
        QCOMPARE(m_model->record("nobody"), nullptr);
        QCOMPARE(m_model->findRow("nobody"), -1);
    }

    void scalesSparklinesOverAllNodes() {
        EventBuilder events;
        events.joined("calm").joined("wild");
        for (int i = 0; i < 50; ++i) {
            events.probeAcked("calm", 1).probeAcked("wild", 10);
        }
        applyEvents(events);
        m_model->tick(events.now());
        QCOMPARE(m_model->sparklineScale(), 10ms);
    }

    void listsNamesInOrderAndClears() {
        EventBuilder events;
        applyEvents(events.joined("n10").joined("n9"));
        QCOMPARE(m_model->nodeNames(), (NodeNames{"n9", "n10"}));
        m_model->reset({});
        QCOMPARE(m_model->rowCount(), 0);
        QCOMPARE(m_model->totalCount(), 0);
        QCOMPARE(m_model->countByState(MemberState::Alive), 0);
    }

    void handlesTenThousandNodesInOneBatch() {
        m_tester.reset();
        EventBuilder events;
        for (int i = 0; i < 10000; ++i) {
            events.joined("node-" + std::to_string((i * 7919) % 10000));
        }
        QSignalSpy inserted(m_model.get(), &QAbstractItemModel::layoutChanged);
        QSignalSpy changed(m_model.get(), &QAbstractItemModel::dataChanged);
        QSignalSpy layouts(m_model.get(), &QAbstractItemModel::layoutChanged);
        applyEvents(events);
        QCOMPARE(m_model->rowCount(), 10000);
        QCOMPARE(inserted.count(), 1);
        QVERIFY(layouts.count() <= 1);
        QCOMPARE(changed.count(), 1);
        for (int i = 0; i < 10000; ++i) {
            QCOMPARE(m_model->findRow(NodeName("node-" + std::to_string(i))), i);
        }
        for (int i = 0; i < 10000; ++i) {
            events.probeAcked("node-" + std::to_string(i), i % 13);
        }
        applyEvents(events);
        QCOMPARE(changed.count(), 1);
    }

    void orderIsIndependentOfPreviousSort() {
        EventBuilder events;
        for (int i = 0; i < 200; ++i) {
            events.joined("n" + std::to_string(i), static_cast<std::uint32_t>(i % 3));
        }
        applyEvents(events);
        m_model->sort(NodeTableModel::Incarnation, Qt::AscendingOrder);
        const QStringList once = table();
        m_model->sort(NodeTableModel::Name, Qt::DescendingOrder);
        m_model->sort(NodeTableModel::Incarnation, Qt::AscendingOrder);
        QCOMPARE(table(), once);
    }
};

SWIMSCOPE_GUI_TEST(NodeTableModelTest)
#include "node_table_model_test.moc"
