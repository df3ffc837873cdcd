#include "gui/views/row_menu.h"

#include <QApplication>
#include <QClipboard>
#include <QContextMenuEvent>
#include <QListView>
#include <QMenu>
#include <QSignalSpy>
#include <QTimer>

#include "gui/models/beliefs_model.h"
#include "gui/models/event_log_model.h"
#include "gui/models/findings_model.h"
#include "gui/models/links_model.h"
#include "gui/models/message_log_model.h"
#include "gui/models/node_table_model.h"
#include "gui/models/session_status.h"
#include "gui/views/beliefs_matrix.h"
#include "gui/views/beliefs_view.h"
#include "gui/views/events_view.h"
#include "gui/views/findings_view.h"
#include "gui/views/messages_view.h"
#include "gui/views/node_table_view.h"
#include "gui/views/nodes_view.h"
#include "gui/views/session_pages.h"
#include "tests/gui/support/reports.h"
#include "tests/gui/support/statuses.h"
#include "tests/gui/support/tables.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope;
using namespace swimscope::gui;
using namespace swimscope::gui::test;

class RowMenuTest : public QObject {
    Q_OBJECT

    struct Window {
        NodeTableModel nodes;
        BeliefsModel beliefs;
        LinksModel links;
        FindingsModel findings;
        EventLogModel events;
        MessageLogModel messages;
        SessionStatus status;
        SessionPages pages{{nodes, beliefs, links, findings, events, messages, status}};
    };
    std::unique_ptr<Window> m_it;
    Story m_story;

    void tell(Story& story) {
        const auto reports = story.take();
        m_it->nodes.apply(reports);
        m_it->beliefs.apply(reports);
        m_it->beliefs.refresh();
        m_it->findings.apply(reports);
        m_it->events.apply(reports);
    }
    /// Not selectRow(), which a key of another test turns into something else.
    static void choose(QTableView& table, int row) {
        table.selectionModel()->setCurrentIndex(
            table.model()->index(row, 0),
            QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
    }
    static QAction* actionOf(const QMenu& menu, const QString& text) {
        for (QAction* action : menu.actions()) {
            QString said = action->text();
            const bool isPeers = said.contains("&&");
            if ((isPeers ? said : said.remove('&')).startsWith(text)) {
                return action;
            }
        }
        return nullptr;
    }
    /// Does `act` with the menu that `open` brings, and closes it. False when there was none.
    static bool withMenu(const std::function<void()>& open,
                         const std::function<void(QMenu&)>& act) {
        bool opened = false;
        QTimer look;
        connect(&look, &QTimer::timeout, &look, [&] {
            if (auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget())) {
                opened = true;
                look.stop();
                act(*menu);
                menu->close();
            }
        });
        look.start(1);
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
        m_it = std::make_unique<Window>();
        m_story = Story();
        m_it->status.apply(m_story.started("me").take());
        m_it->pages.resize(1100, 500);
        m_it->pages.show();
        m_it->pages.activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(&m_it->pages));
    }
    void cleanup() { m_it.reset(); }

    void offersWhatCanBeDoneWithANode() {
        tell(m_story.joined("a").joined("b").demoNode("b", true));
        NodeTableView& table = m_it->pages.nodes().table();
        table.selectNode("b");
        QSignalSpy killed(&m_it->pages.rowMenu(), &RowMenu::killRequested);
        QVERIFY(withMenu(rightClick(table), [](QMenu& menu) {
            QVERIFY(actionOf(menu, "Show details") != nullptr);
            QVERIFY(actionOf(menu, "Show in Nodes") == nullptr);
            actionOf(menu, "Copy address")->trigger();
            actionOf(menu, "Kill")->trigger();
        }));
        QCOMPARE(killed.at(0).at(0).toString(), QStringLiteral("b"));
        QCOMPARE(QApplication::clipboard()->text(), QStringLiteral("10.0.0.1:7946"));
    }

    void acknowledgesAllSelectedDeadNodes() {
        tell(answered(m_story, {Table("a").holds("a").holds("x").holds("y").holds("z")}));
        tell(answered(m_story.after(1000), {Table("a").holds("a").holds("z")}));
        NodeTableView& table = m_it->pages.nodes().table();
        table.selectAll();
        QSignalSpy requested(&m_it->pages.rowMenu(), &RowMenu::acknowledgeRequested);
        QVERIFY(withMenu(rightClick(table),
                         [](QMenu& menu) { actionOf(menu, "Acknowledge")->trigger(); }));
        QStringList names = requested.at(0).at(0).toStringList();
        names.sort();
        QCOMPARE(names, (QStringList{"x", "y"}));
        table.selectNode("z");
        QVERIFY(withMenu(rightClick(table),
                         [](QMenu& menu) { QVERIFY(actionOf(menu, "Acknowledge") == nullptr); }));
    }

    void eachThingHasItsKey() {
        tell(m_story.joined("a").joined("b").demoNode("b", true));
        NodeTableView& table = m_it->pages.nodes().table();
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
        tell(m_story.joined("a").joined("b"));
        NodeTableView& table = m_it->pages.nodes().table();
        table.selectNode("b");
        table.setFocus();
        QTest::keyClick(&table, Qt::Key_C, Qt::ControlModifier);
        const QStringList lines = QApplication::clipboard()->text().split('\n', Qt::SkipEmptyParts);
        QCOMPARE(lines.size(), 2);
        QVERIFY(lines[0].startsWith("node\taddress\t") && lines[1].startsWith("b\t10.0.0.1:7946"));
        QVERIFY(withMenu([&] { QTest::keyClick(&table, Qt::Key_F10, Qt::ShiftModifier); },
                         [](QMenu& menu) { actionOf(menu, "Copy rows as JSON")->trigger(); }));
        QVERIFY(QApplication::clipboard()->text().startsWith("[\n{"));
    }

    void filtersByTheCellBesidesWhatIsFilteredAlready() {
        tell(m_story.joined("a").joined("b").suspected("b", "a"));
        NodeTableView& table = m_it->pages.nodes().table();
        m_it->pages.nodes().setFilter("7946");
        table.setCurrentIndex(
            m_it->nodes.index(m_it->nodes.rowOf("b"), NodeTableModel::StateColumn));
        QVERIFY(withMenu(rightClick(table),
                         [](QMenu& menu) { actionOf(menu, "Filter by this")->trigger(); }));
        QCOMPARE(m_it->nodes.filterText(), QStringLiteral("7946 state:suspect"));
        QCOMPARE(m_it->nodes.rowCount(), 1);
        table.setCurrentIndex(m_it->nodes.index(0, NodeTableModel::StateFor));
        QVERIFY(withMenu(rightClick(table), [](QMenu& menu) {
            const QAction* filter = actionOf(menu, "Filter by this");
            QVERIFY(!filter->isEnabled() && !filter->toolTip().isEmpty());
        }));
    }

    void anEventHasTheMenuOfItsMember() {
        tell(m_story.joined("a").notice(observe::Notice::Severity::Info, "all is well"));
        m_it->pages.setView(ViewRail::Events);
        QTableView& table = m_it->pages.events().table();
        choose(table, 0);
        QSignalSpy shown(&m_it->pages.rowMenu(), &RowMenu::nodeRequested);
        QVERIFY(withMenu(rightClick(table),
                         [](QMenu& menu) { actionOf(menu, "Show in Nodes")->trigger(); }));
        QCOMPARE(shown.at(0).at(0).toString(), QStringLiteral("a"));
        // One that is about nobody says so.
        choose(table, 1);
        QVERIFY(withMenu(rightClick(table), [](QMenu& menu) {
            for (const char* text : {"Show in Nodes", "Peek from here", "Copy address"}) {
                const QAction* action = actionOf(menu, text);
                QVERIFY2(!action->isEnabled() && !action->toolTip().isEmpty(), text);
            }
            QVERIFY(actionOf(menu, "Copy rows")->isEnabled());
        }));
    }

    void nothingIsNoFilter() {
        m_it->messages.apply(m_story.message("a", "hello").take());
        m_it->pages.setView(ViewRail::Messages);
        QTableView& table = m_it->pages.messages().table();
        table.setCurrentIndex(m_it->messages.index(0, MessageLogModel::Result));
        QVERIFY(withMenu(rightClick(table), [](QMenu& menu) {
            const QAction* filter = actionOf(menu, "Filter by this");
            QCOMPARE(filter->text(), QStringLiteral("&Filter by this"));
            QVERIFY(!filter->isEnabled());
        }));
    }

    void aCellHasAMenuForBothOfItsMembers() {
        tell(answered(m_story, splitCluster()));
        m_it->pages.setView(ViewRail::Beliefs);
        m_it->pages.beliefs().selectCell("d", "a");
        QSignalSpy peeked(&m_it->pages.rowMenu(), &RowMenu::peekRequested);
        QVERIFY(withMenu(rightClick(m_it->pages.beliefs().matrix()), [](QMenu& menu) {
            QVERIFY(actionOf(menu, "d")->menu() != nullptr);
            const QMenu& observer = *actionOf(menu, "a")->menu();
            QVERIFY(actionOf(observer, "Show in Beliefs") == nullptr);
            actionOf(observer, "Peek from here")->trigger();
        }));
        QCOMPARE(peeked.at(0).at(0).toString(), QStringLiteral("a"));
    }

    void aFindingHasTheMenusOfItsMembers() {
        tell(m_story.joined("a").joined("g").add(
            observe::Concluded{StatusBuilder().dead("g", m_story.instant())}));
        m_it->pages.setView(ViewRail::Findings);
        QVERIFY(withMenu(rightClick(m_it->pages.findings().list()), [](QMenu& menu) {
            QVERIFY(actionOf(menu, "g")->menu() != nullptr);
            QVERIFY(actionOf(menu, "a")->menu() != nullptr);
            actionOf(menu, "Copy rows")->trigger();
        }));
        QVERIFY(QApplication::clipboard()->text().contains("The member g is gone") ||
                QApplication::clipboard()->text().contains("since 2026"));
    }

    void aPeersWordsAreNoMnemonics() {
        tell(answered(m_story, {Table("a&b").holds("a&b"), Table("c").holds("a&b")}));
        m_it->pages.setView(ViewRail::Beliefs);
        m_it->pages.beliefs().selectCell("a&b", "c");
        QVERIFY(withMenu(rightClick(m_it->pages.beliefs().matrix()),
                         [](QMenu& menu) { QVERIFY(actionOf(menu, "a&&b") != nullptr); }));
    }
};

SWIMSCOPE_GUI_TEST(RowMenuTest)
#include "row_menu_test.moc"
