#include <QClipboard>

#include "gui/pages/compare/compare_page.h"
#include "gui/pages/console/console_pane.h"
#include "gui/pages/frame/session_pages.h"
#include "gui/pages/nodes/node_table_view.h"
#include "gui/pages/nodes/nodes_pane.h"
#include "gui/pages/timeline/timeline_page.h"
#include "gui/widgets/tables/matrix_view.h"
#include "tests/gui/support/context_menu.h"
#include "tests/gui/support/event_builder.h"
#include "tests/gui/support/member_view_builder.h"
#include "tests/gui/support/scripted_session.h"
#include "tests/gui/support/status_builder.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/window_fixture.h"

using namespace swimscope;
using namespace swimscope::gui;
using namespace swimscope::gui::test;

/// The node actions in the row menus of the main window.
class NodeRowMenuTest : public QObject {
    Q_OBJECT

    Script m_script;
    EventBuilder m_builder;
    std::unique_ptr<WindowFixture> m_fixture;

    SessionPages& pages() { return m_fixture->find<SessionPages>("sessionPages"); }
    void deliver(EventBuilder& builder) {
        m_script.records = builder.take();
        m_fixture->cluster.drain();
    }
    void showCell(const NodeName& node, const NodeName& observer) {
        m_fixture->window->showTab(Tab::Compare);
        m_fixture->cluster.drain();
        QVERIFY(m_fixture->bridge->memberViews().snapshot().containsNode(node));
        pages().compare().selectCell(node, observer);
    }
    static QMenu& openSubmenu(const QMenu& menu, const QString& text) {
        QMenu& submenu = *findAction(menu, text)->menu();
        Q_EMIT submenu.aboutToShow();
        return submenu;
    }

private Q_SLOTS:
    void init() {
        m_script = {};
        m_builder = EventBuilder();
        m_fixture = std::make_unique<WindowFixture>([this](const ConnectionSettings&) {
            return std::unique_ptr<session::Session>(std::make_unique<ScriptedSession>(m_script));
        });
        ConnectionSettings settings;
        settings.mode = AccessMode::Observe;
        settings.seeds = {SimulatedCluster::spareAddress(1).toStdString()};
        QCOMPARE(m_fixture->window->startSession(settings), QString());
        m_fixture->action("actionShowNodes").trigger();
    }
    void cleanup() { m_fixture.reset(); }

    void sharesActionsWithTheMenuBar() {
        deliver(m_builder.joined("a").joined("b"));
        m_fixture->window->selectNode("b");
        QVERIFY(withMenu(rightClick(pages().nodes().table()), [this](QMenu& menu) {
            QCOMPARE(findAction(menu, "Ping node"), &m_fixture->action("actionPing"));
            QVERIFY(findAction(menu, "Show details") && !findAction(menu, "Show node"));
            findAction(menu, "Copy address")->trigger();
            QSet<QKeySequence> keys;
            for (const QAction* action : menu.actions()) {
                const QKeySequence key = QKeySequence::mnemonic(action->text());
                QVERIFY2(action->isSeparator() || (!key.isEmpty() && !keys.contains(key)),
                         qPrintable(action->text()));
                keys.insert(key);
            }
        }));
        QCOMPARE(QApplication::clipboard()->text(), addressTextOf("b"));
    }

    void submenuActsOnItsNodeAndMenuBarOnTheSelection() {
        deliver(addPollRound(m_builder, partitionedCluster()));
        showCell("d", "a");
        QVERIFY(withMenu(rightClick(pages().compare().matrix()), [](QMenu& menu) {
            for (const QString node : {"d", "a"}) {
                const QMenu& submenu = openSubmenu(menu, node);
                QVERIFY(findAction(submenu, "Compare member views") == nullptr);
                findAction(submenu, "Ping node")->trigger();
            }
        }));
        m_fixture->window->selectNode("b");
        m_fixture->action("actionPing").trigger();
        std::string pinged;
        for (const session::SessionCommand& command : m_script.commands) {
            pinged += std::get<session::PingCommand>(command).node;
        }
        QCOMPARE(pinged, "dab");
    }

    void acknowledgesAllSelectedDeadNodes() {
        deliver(
            addPollRound(m_builder, {MemberViewBuilder("a").add("a").add("x").add("y").add("z")}));
        deliver(addPollRound(m_builder.after(1000), {MemberViewBuilder("a").add("a").add("z")}));
        NodeTableView& table = pages().nodes().table();
        table.selectAll();
        QVERIFY(withMenu(rightClick(table),
                         [](QMenu& menu) { findAction(menu, "Acknowledge")->trigger(); }));
        std::set<std::string> names;
        for (const session::SessionCommand& command : m_script.commands) {
            names.insert(std::get<session::AcknowledgeCommand>(command).subject);
        }
        QVERIFY(names == std::set<std::string>({"x", "y"}));
    }

    void eventWithoutNodeDisablesNodeActions() {
        deliver(m_builder.joined("a").notice(events::SessionNotice::Severity::Info, "healthy"));
        m_fixture->action("actionShowMessages").trigger();
        QTableView& table = pages().messages().table();
        table.selectionModel()->setCurrentIndex(
            table.model()->index(1, 0),
            QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
        QVERIFY(withMenu(rightClick(table), [](QMenu& menu) {
            for (const char* text : {"Show node", "Fetch member list", "Copy address"}) {
                QCOMPARE(findAction(menu, text)->toolTip(), "No node is selected");
            }
            QVERIFY(findAction(menu, "Copy rows")->isEnabled());
        }));
    }

    void findingHasSubmenusForItsNodes() {
        deliver(m_builder.joined("a").joined("g").add(
            events::StatusEvaluated{StatusBuilder().reaped({"g", "a"}, m_builder.instant())}));
        m_fixture->window->showTab(Tab::Timeline);
        QAbstractItemView& incidents = pages().timeline().list();
        incidents.setCurrentIndex(incidents.model()->index(0, 0));
        QVERIFY(withMenu(rightClick(pages().timeline().list()), [](QMenu& menu) {
            QVERIFY(findAction(menu, "a")->menu() != nullptr);
            QVERIFY(findAction(openSubmenu(menu, "g"), "Show node") != nullptr);
        }));
    }

    void escapesAmpersandsInNodeNames() {
        deliver(addPollRound(
            m_builder, {MemberViewBuilder("a&b").add("a&b"), MemberViewBuilder("c").add("a&b")}));
        showCell("a&b", "c");
        QVERIFY(withMenu(rightClick(pages().compare().matrix()),
                         [](QMenu& menu) { QVERIFY(findAction(menu, "a&&b") != nullptr); }));
    }
};

SWIMSCOPE_GUI_TEST(NodeRowMenuTest)
#include "node_row_menu_test.moc"
