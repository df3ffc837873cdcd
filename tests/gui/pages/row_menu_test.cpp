#include "gui/pages/row_menu.h"

#include <QApplication>
#include <QClipboard>
#include <QHeaderView>
#include <QLineEdit>
#include <QMenu>

#include "gui/models/connectivity/connectivity_model.h"
#include "gui/models/history/history_model.h"
#include "gui/models/logs/console_model.h"
#include "gui/models/logs/packet_log_model.h"
#include "gui/models/member_views/member_views_model.h"
#include "gui/models/nodes/node_table_model.h"
#include "gui/models/payload/decoding_model.h"
#include "gui/models/status/findings_model.h"
#include "gui/models/status/session_status.h"
#include "gui/pages/console/console_pane.h"
#include "gui/pages/frame/session_pages.h"
#include "gui/pages/nodes/node_table_view.h"
#include "gui/pages/nodes/nodes_pane.h"
#include "tests/gui/support/context_menu.h"
#include "tests/gui/support/event_builder.h"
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
        ConsoleModel console;
        PacketLogModel packets;
        SessionStatus status;
        HistoryModel history;
        DecodingModel decoding;
        SessionPages pages{
            {nodes, memberViews, links, findings, console, packets, status, history, decoding}};
    };
    std::unique_ptr<Window> m_window;
    EventBuilder m_builder;
    void applyEvents(EventBuilder& builder) {
        const auto reports = builder.take();
        m_window->nodes.apply(reports);
        m_window->memberViews.apply(reports);
        m_window->memberViews.startPendingBuild();
        m_window->findings.apply(reports);
        m_window->console.apply(reports);
    }

private Q_SLOTS:
    void init() {
        m_window = std::make_unique<Window>();
        m_builder = EventBuilder();
        m_window->status.apply(m_builder.started("me").take());
        m_window->pages.resize(1100, 500);
        m_window->pages.show();
        m_window->pages.activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(&m_window->pages, kTimeoutMs));
    }
    void cleanup() { m_window.reset(); }

    void opensAndCopiesByKeys() {
        applyEvents(m_builder.joined("a").joined("b"));
        NodeTableView& table = m_window->pages.nodes().table();
        table.selectNode("b");
        table.setFocus();
        QTest::keyClick(&table, Qt::Key_C, Qt::ControlModifier);
        const QStringList lines = QApplication::clipboard()->text().split('\n', Qt::SkipEmptyParts);
        QCOMPARE(lines.size(), 2);
        QCOMPARE(lines[0].split('\t').size(), table.horizontalHeader()->count() -
                                                  table.horizontalHeader()->hiddenSectionCount());
        QVERIFY(lines[0].startsWith("State\tName\t") && lines[1].startsWith("alive\tb\t"));
        QVERIFY(withMenu([&] { QTest::keyClick(&table, Qt::Key_F10, Qt::ShiftModifier); },
                         [](QMenu& menu) { findAction(menu, "Copy rows as JSON")->trigger(); }));
        QVERIFY(QApplication::clipboard()->text().startsWith("[\n{"));
    }

    void addsCellTermToExistingFilter() {
        applyEvents(m_builder.joined("a").joined("b").suspected("b", "a"));
        NodeTableView& table = m_window->pages.nodes().table();
        m_window->pages.nodes().setFilter("10.");
        table.setCurrentIndex(
            m_window->nodes.index(m_window->nodes.findRow("b"), NodeTableModel::StateColumn));
        QVERIFY(withMenu(rightClick(table), [](QMenu& menu) {
            findAction(menu, "Filter by state:suspect")->trigger();
        }));
        QCOMPARE(m_window->pages.nodes().findChild<QLineEdit*>()->text(),
                 QStringLiteral("10. state:suspect"));
        QCOMPARE(m_window->nodes.rowCount(), 1);
        table.setCurrentIndex(m_window->nodes.index(0, NodeTableModel::TimeInState));
        QVERIFY(withMenu(rightClick(table), [](QMenu& menu) {
            const QAction* filter = findAction(menu, "Filter by this value");
            QVERIFY(!filter->isEnabled() && !filter->toolTip().isEmpty());
        }));
    }

    void disablesFilterForEmptyCell() {
        m_window->console.clear();
        m_window->console.apply(m_builder.userEvent("a", "hello").take());
        QTableView& table = m_window->pages.messages().table();
        table.setCurrentIndex(table.model()->index(0, ConsoleRow::Node));
        QVERIFY(withMenu(rightClick(table), [](QMenu& menu) {
            const QAction* filter = findAction(menu, "Filter by this value");
            QCOMPARE(filter->text(), QStringLiteral("&Filter by this value"));
            QVERIFY(!filter->isEnabled());
        }));
    }
};

SWIMSCOPE_GUI_TEST(RowMenuTest)
#include "row_menu_test.moc"
