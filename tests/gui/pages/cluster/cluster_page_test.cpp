#include "gui/pages/cluster/cluster_page.h"

#include <QAbstractButton>
#include <QScrollBar>
#include <QTabBar>
#include <memory>

#include "gui/models/logs/console_model.h"
#include "gui/models/nodes/node_table_model.h"
#include "gui/pages/console/console_pane.h"
#include "gui/pages/nodes/node_table_view.h"
#include "gui/pages/nodes/nodes_pane.h"
#include "tests/gui/support/event_builder.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;

class ClusterPageTest : public QObject {
    Q_OBJECT

    NodeTableModel m_nodes;
    ConsoleModel m_console;
    std::unique_ptr<ClusterPage> m_page;

    QAbstractButton& button(const char* name) { return *m_page->findChild<QAbstractButton*>(name); }
    QString visiblePanes() {
        QStringList titles;
        for (const char* name : {"mapPane", "nodesView", "messagesView"}) {
            if (const auto* pane = m_page->findChild<QWidget*>(name); pane->isVisible()) {
                titles << pane->accessibleName();
            }
        }
        return titles.join(' ');
    }

private Q_SLOTS:
    void initTestCase() {
        m_nodes.apply(
            EventBuilder()
                .joined("payments-gateway-canary-01", 1, "role=api version=2.4.1 zone=us-east-1a")
                .take());
    }
    void init() {
        m_page = std::make_unique<ClusterPage>(m_nodes, m_console);
        // The page of a 1280x720 window with a banner.
        m_page->resize(1104, 590);
        m_page->show();
        m_page->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_page.get(), kTimeoutMs));
    }
    void cleanup() { m_page.reset(); }

    void showsTheEssentialColumnsWithoutScrolling() {
        QCOMPARE(visiblePanes(), "Map Nodes Console");
        const NodeTableView& table = m_page->nodes().table();
        QTRY_COMPARE(table.horizontalScrollBar()->maximum(), 0);
        using enum NodeTableModel::Column;
        for (const int column : {StateColumn, Name, Rtt, Tags}) {
            QVERIFY(!table.isColumnHidden(column));
        }
    }

    void restoresTheLayoutAfterMaximizing() {
        const int height = m_page->messages().height();
        button("mapPaneCollapse").click();
        button("messagesViewMaximize").click();
        QTRY_VERIFY(m_page->messages().height() > 2 * height);
        const QVariantMap state = m_page->saveLayout();
        init();
        m_page->restoreLayout(state);
        QCOMPARE(visiblePanes(), "Console");
        button("messagesViewMaximize").click();
        QCOMPARE(visiblePanes(), "Nodes Console");
        QTRY_COMPARE(m_page->messages().height(), height);
        button("mapPaneExpand").click();
        QCOMPARE(visiblePanes(), "Map Nodes Console");
    }

    void isNeverEmpty() {
        m_page->restoreLayout({{"collapsed", QStringList{"map", "nodes", "messages"}},
                               {"maximized", 7},
                               {"paneRows", "x"}});
        QCOMPARE(visiblePanes(), "Nodes");
        button("nodesViewMaximize").click();
        QCOMPARE(visiblePanes(), "Map Nodes Console");
    }

    void countsUnreadMessagesWhileCollapsed() {
        button("messagesViewCollapse").click();
        m_console.apply(EventBuilder().message("a", "1").message("a", "2").take());
        QCOMPARE(visiblePanes(), "Map Nodes");
        QCOMPARE(button("messagesViewExpand").text(), "Console (2 unread)");
        button("messagesViewExpand").click();
        QCOMPARE(m_console.unreadCount(), 0);
    }

    void showsTheFocusedPaneAsATab() {
        m_page->messages().table().setFocus();
        m_page->setCompact(true);
        QCOMPARE(visiblePanes(), "Console");
        m_page->findChild<QTabBar*>("paneTabs")->setCurrentIndex(1);
        QCOMPARE(visiblePanes(), "Nodes");
        QCOMPARE(m_page->nodes().table().selectedNode(), std::nullopt);
        m_page->setCompact(false);
        QCOMPARE(visiblePanes(), "Map Nodes Console");
    }

    void findAndExportFollowTheFocus() {
        m_page->messages().table().setFocus();
        QCOMPARE(m_page->currentTable().exportRows(TablePage::RowScope::Visible).name, "console");
        m_page->focusFilter();
        QVERIFY(m_page->messages().findChild<QWidget*>("filterField")->hasFocus());
        button("mapPaneMaximize").click();
        QCOMPARE(m_page->currentTable().exportRows(TablePage::RowScope::Visible).name, "nodes");
        m_page->focusFilter();
        QVERIFY(m_page->nodes().findChild<QWidget*>("filterField")->hasFocus());
    }
};

SWIMSCOPE_GUI_TEST(ClusterPageTest)
#include "cluster_page_test.moc"
