#include "gui/pages/row_menu.h"

#include <QApplication>
#include <QClipboard>
#include <QContextMenuEvent>
#include <QLineEdit>
#include <QListView>
#include <QMenu>
#include <QSignalSpy>
#include <QTimer>

#include "gui/models/connectivity/connectivity_model.h"
#include "gui/models/history/history_model.h"
#include "gui/models/lab/lab_model.h"
#include "gui/models/logs/event_log_model.h"
#include "gui/models/logs/message_log_model.h"
#include "gui/models/member_views/member_views_model.h"
#include "gui/models/nodes/node_table_model.h"
#include "gui/models/status/findings_model.h"
#include "gui/models/status/session_status.h"
#include "gui/pages/events/events_page.h"
#include "gui/pages/findings/findings_page.h"
#include "gui/pages/frame/session_pages.h"
#include "gui/pages/member_views/member_views_matrix.h"
#include "gui/pages/member_views/member_views_page.h"
#include "gui/pages/messages/messages_page.h"
#include "gui/pages/nodes/node_table_view.h"
#include "gui/pages/nodes/nodes_page.h"
#include "tests/gui/support/event_builder.h"
#include "tests/gui/support/lab_frames.h"
#include "tests/gui/support/member_view_builder.h"
#include "tests/gui/support/status_builder.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope;
using namespace swimscope::gui;
using namespace swimscope::gui::test;

class RowMenuTest : public QObject {
    Q_OBJECT

    struct Window {
        NodeTableModel nodes;
        MemberViewsModel memberViews;
        ConnectivityModel links;
        FindingsModel findings;
        EventLogModel events;
        MessageLogModel messages;
        SessionStatus status;
        LabModel lab;
        HistoryModel history;
        SessionPages pages{
            {nodes, memberViews, links, findings, events, messages, status, lab, history}};
    };
    std::unique_ptr<Window> m_window;
    EventBuilder m_builder;

    void addLabNode(const std::string& name) {
        auto frame = labFrame(1);
        frame->identities =
            std::make_shared<const std::vector<sim::LabIdentity>>(1, sim::LabIdentity{name, {}});
        m_window->lab.setFrame(frame);
    }
    void applyEvents(EventBuilder& builder) {
        const auto reports = builder.take();
        m_window->nodes.apply(reports);
        m_window->memberViews.apply(reports);
        m_window->memberViews.startPendingBuild();
        m_window->findings.apply(reports);
        m_window->events.apply(reports);
    }
    /// Selects a row without selectRow(), which is affected by modifier keys left over from other
    /// tests.
    static void selectRow(QTableView& table, int row) {
        table.selectionModel()->setCurrentIndex(
            table.model()->index(row, 0),
            QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
    }
    static QAction* findAction(const QMenu& menu, const QString& text) {
        for (QAction* action : menu.actions()) {
            QString label = action->text();
            const bool isEscaped = label.contains("&&");
            if ((isEscaped ? label : label.remove('&')).startsWith(text)) {
                return action;
            }
        }
        return nullptr;
    }
    /// Calls `act` with the menu that `open` shows, then closes the menu. Returns false if no menu
    /// appeared.
    static bool withMenu(const std::function<void()>& open,
                         const std::function<void(QMenu&)>& act) {
        bool opened = false;
        QTimer timer;
        connect(&timer, &QTimer::timeout, &timer, [&] {
            if (auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget())) {
                opened = true;
                timer.stop();
                act(*menu);
                menu->close();
            }
        });
        timer.start(1);
        open();
        return opened;
    }
    static std::function<void()> rightClick(QAbstractScrollArea& view) {
        return [&view] {
            const QPoint at = view.inputMethodQuery(Qt::ImCursorRectangle).toRect().center();
            QContextMenuEvent event(QContextMenuEvent::Mouse, at, view.viewport()->mapToGlobal(at));
            QCoreApplication::sendEvent(view.viewport(), &event);
        };
    }

private Q_SLOTS:
    void init() {
        m_window = std::make_unique<Window>();
        m_builder = EventBuilder();
        m_window->status.apply(m_builder.started("me").take());
        m_window->pages.resize(1100, 500);
        m_window->pages.setCurrentIndex(SideBar::Nodes);
        m_window->pages.show();
        m_window->pages.activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(&m_window->pages));
    }
    void cleanup() { m_window.reset(); }

    void offersNodeActions() {
        applyEvents(m_builder.joined("a").joined("b"));
        addLabNode("b");
        NodeTableView& table = m_window->pages.nodes().table();
        table.selectNode("b");
        QSignalSpy killed(&m_window->pages.rowMenu(), &RowMenu::killRequested);
        QVERIFY(withMenu(rightClick(table), [](QMenu& menu) {
            QVERIFY(findAction(menu, "Show details") != nullptr);
            QVERIFY(findAction(menu, "Show in Nodes") == nullptr);
            findAction(menu, "Copy address")->trigger();
            findAction(menu, "Kill")->trigger();
        }));
        QCOMPARE(killed.at(0).at(0).toString(), QStringLiteral("b"));
        QCOMPARE(QApplication::clipboard()->text(), QStringLiteral("10.0.0.1:7946"));
    }

    void acknowledgesAllSelectedDeadNodes() {
        applyEvents(
            addPollRound(m_builder, {MemberViewBuilder("a").add("a").add("x").add("y").add("z")}));
        applyEvents(
            addPollRound(m_builder.after(1000), {MemberViewBuilder("a").add("a").add("z")}));
        NodeTableView& table = m_window->pages.nodes().table();
        table.selectAll();
        QSignalSpy requested(&m_window->pages.rowMenu(), &RowMenu::acknowledgeRequested);
        QVERIFY(withMenu(rightClick(table),
                         [](QMenu& menu) { findAction(menu, "Acknowledge")->trigger(); }));
        QStringList names = requested.at(0).at(0).toStringList();
        names.sort();
        QCOMPARE(names, (QStringList{"x", "y"}));
        table.selectNode("z");
        QVERIFY(withMenu(rightClick(table),
                         [](QMenu& menu) { QVERIFY(findAction(menu, "Acknowledge") == nullptr); }));
    }

    void actionsHaveUniqueMnemonics() {
        applyEvents(m_builder.joined("a").joined("b"));
        addLabNode("b");
        NodeTableView& table = m_window->pages.nodes().table();
        table.selectNode("b");
        QVERIFY(withMenu(rightClick(table), [](QMenu& menu) {
            QSet<QKeySequence> keys;
            for (const QAction* action : menu.actions()) {
                const QKeySequence key = QKeySequence::mnemonic(action->text());
                QVERIFY2(action->isSeparator() || !key.isEmpty(), qPrintable(action->text()));
                QVERIFY2(action->isSeparator() || !keys.contains(key), qPrintable(action->text()));
                keys.insert(key);
            }
        }));
    }

    void opensAndCopiesByKeys() {
        applyEvents(m_builder.joined("a").joined("b"));
        NodeTableView& table = m_window->pages.nodes().table();
        table.selectNode("b");
        table.setFocus();
        QTest::keyClick(&table, Qt::Key_C, Qt::ControlModifier);
        const QStringList lines = QApplication::clipboard()->text().split('\n', Qt::SkipEmptyParts);
        QCOMPARE(lines.size(), 2);
        QVERIFY(lines[0].startsWith("node\taddress\t") && lines[1].startsWith("b\t10.0.0.1:7946"));
        QVERIFY(withMenu([&] { QTest::keyClick(&table, Qt::Key_F10, Qt::ShiftModifier); },
                         [](QMenu& menu) { findAction(menu, "Copy rows as JSON")->trigger(); }));
        QVERIFY(QApplication::clipboard()->text().startsWith("[\n{"));
    }

    void addsCellTermToExistingFilter() {
        applyEvents(m_builder.joined("a").joined("b").suspected("b", "a"));
        NodeTableView& table = m_window->pages.nodes().table();
        m_window->pages.nodes().setFilter("7946");
        table.setCurrentIndex(
            m_window->nodes.index(m_window->nodes.findRow("b"), NodeTableModel::StateColumn));
        QVERIFY(withMenu(rightClick(table), [](QMenu& menu) {
            findAction(menu, "Filter by state:suspect")->trigger();
        }));
        QCOMPARE(m_window->pages.nodes().findChild<QLineEdit*>()->text(),
                 QStringLiteral("7946 state:suspect"));
        QCOMPARE(m_window->nodes.rowCount(), 1);
        table.setCurrentIndex(m_window->nodes.index(0, NodeTableModel::TimeInState));
        QVERIFY(withMenu(rightClick(table), [](QMenu& menu) {
            const QAction* filter = findAction(menu, "Filter by this value");
            QVERIFY(!filter->isEnabled() && !filter->toolTip().isEmpty());
        }));
    }

    void eventOffersActionsOfItsNode() {
        applyEvents(
            m_builder.joined("a").notice(events::SessionNotice::Severity::Info, "cluster healthy"));
        m_window->pages.setCurrentIndex(SideBar::Events);
        QTableView& table = m_window->pages.events().table();
        selectRow(table, 0);
        QSignalSpy nodeRequests(&m_window->pages.rowMenu(), &RowMenu::nodeRequested);
        QVERIFY(withMenu(rightClick(table),
                         [](QMenu& menu) { findAction(menu, "Show in Nodes")->trigger(); }));
        QCOMPARE(nodeRequests.at(0).at(0).toString(), QStringLiteral("a"));
        // For an event without a node, the node actions are disabled and explain why.
        selectRow(table, 1);
        QVERIFY(withMenu(rightClick(table), [](QMenu& menu) {
            for (const char* text : {"Show in Nodes", "Fetch member list", "Copy address"}) {
                const QAction* action = findAction(menu, text);
                QVERIFY2(!action->isEnabled() && !action->toolTip().isEmpty(), text);
            }
            QVERIFY(findAction(menu, "Copy rows")->isEnabled());
        }));
    }

    void disablesFilterForEmptyCell() {
        m_window->messages.apply(m_builder.message("a", "hello").take());
        m_window->pages.setCurrentIndex(SideBar::Messages);
        QTableView& table = m_window->pages.messages().table();
        table.setCurrentIndex(m_window->messages.index(0, MessageLogModel::Result));
        QVERIFY(withMenu(rightClick(table), [](QMenu& menu) {
            const QAction* filter = findAction(menu, "Filter by this value");
            QCOMPARE(filter->text(), QStringLiteral("&Filter by this value"));
            QVERIFY(!filter->isEnabled());
        }));
    }

    void cellHasSubmenusForBothNodes() {
        applyEvents(addPollRound(m_builder, partitionedCluster()));
        m_window->pages.setCurrentIndex(SideBar::MemberViews);
        m_window->pages.memberViews().selectCell("d", "a");
        QSignalSpy fetched(&m_window->pages.rowMenu(), &RowMenu::fetchMemberListRequested);
        QVERIFY(withMenu(rightClick(m_window->pages.memberViews().matrix()), [](QMenu& menu) {
            QVERIFY(findAction(menu, "d")->menu() != nullptr);
            const QMenu& observer = *findAction(menu, "a")->menu();
            QVERIFY(findAction(observer, "Show in Member views") == nullptr);
            findAction(observer, "Fetch member list")->trigger();
        }));
        QCOMPARE(fetched.at(0).at(0).toString(), QStringLiteral("a"));
    }

    void findingHasSubmenusForItsNodes() {
        applyEvents(m_builder.joined("a").joined("g").add(
            events::StatusUpdated{StatusBuilder().dead("g", m_builder.instant())}));
        m_window->pages.setCurrentIndex(SideBar::Findings);
        QVERIFY(withMenu(rightClick(m_window->pages.findings().list()), [](QMenu& menu) {
            QVERIFY(findAction(menu, "g")->menu() != nullptr);
            QVERIFY(findAction(menu, "a")->menu() != nullptr);
            findAction(menu, "Copy rows")->trigger();
        }));
        QVERIFY(QApplication::clipboard()->text().contains("Node g is down") ||
                QApplication::clipboard()->text().contains("since 2026"));
    }

    void escapesAmpersandsInNodeNames() {
        applyEvents(addPollRound(
            m_builder, {MemberViewBuilder("a&b").add("a&b"), MemberViewBuilder("c").add("a&b")}));
        m_window->pages.setCurrentIndex(SideBar::MemberViews);
        m_window->pages.memberViews().selectCell("a&b", "c");
        QVERIFY(withMenu(rightClick(m_window->pages.memberViews().matrix()),
                         [](QMenu& menu) { QVERIFY(findAction(menu, "a&&b") != nullptr); }));
    }
};

SWIMSCOPE_GUI_TEST(RowMenuTest)
#include "row_menu_test.moc"
