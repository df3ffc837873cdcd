#include "gui/app/window/main_window.h"

#include <QSignalSpy>
#include <QSplitter>
#include <QStackedWidget>
#include <QTabBar>
#include <QTableView>

#include "gui/pages/connect/welcome_page.h"
#include "gui/pages/findings/overview_view.h"
#include "gui/pages/frame/session_pages.h"
#include "gui/pages/frame/status_line.h"
#include "gui/pages/inspector/inspector.h"
#include "gui/pages/nodes/node_table_view.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/window_fixture.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;
namespace swim = swimscope::swim;

class MainWindowTest : public QObject {
    Q_OBJECT

    std::unique_ptr<WindowFixture> m_fixture;

    MainWindow& window() { return *m_fixture->window; }
    SessionPages& pages() { return m_fixture->find<SessionPages>("sessionPages"); }
    bool isShown(const char* name) { return m_fixture->find<QWidget>(name).isVisible(); }
    QList<QRect> listPaneAreas() {
        m_fixture->cluster.drain();
        QList<QRect> areas;
        for (const char* name : {"nodeTable", "messageTable", "inspector"}) {
            const auto& pane = m_fixture->find<QWidget>(name);
            areas << QRect(pane.mapTo(&window(), QPoint()), pane.size());
        }
        return areas;
    }
    void press(Qt::Key key, Qt::KeyboardModifiers modifiers = Qt::NoModifier) {
        QTest::keyClick(&window(), key, modifiers);
    }

private Q_SLOTS:
    void init() {
        m_fixture = std::make_unique<WindowFixture>();
        window().activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(&window(), kTimeoutMs));
    }
    void cleanup() { m_fixture.reset(); }

    void beginsAtTheWelcomeScreen() {
        QVERIFY(m_fixture->find<QWidget>("welcomeView").isVisible());
        QVERIFY(!m_fixture->find<QWidget>("pageTabs").isVisible());
        QCOMPARE(window().windowTitle(), QStringLiteral("Swimscope"));
        QCOMPARE(findUnnamedWidgets(window()).join('\n'), QString());
    }

    void landsOnTheClusterPage() {
        window().showTab(Tab::Packets);
        ConnectionSettings settings;
        settings.mode = AccessMode::ObserveTcp;
        settings.seeds = {SimulatedCluster::spareAddress(1).toStdString()};
        QCOMPARE(window().startSession(settings), QString());
        QCOMPARE(pages().currentTab(), Tab::Cluster);
    }

    void showsALiveDemo() {
        QCOMPARE(m_fixture->joinDemo(), kDemoMembers);
        auto& table = m_fixture->find<NodeTableView>("nodeTable");
        QVERIFY(table.isVisible());
        QCOMPARE(table.model()->rowCount(), kDemoMembers);
        QVERIFY(window().windowTitle().contains("Demo"));
        QCOMPARE(table.selectedNode(), std::nullopt);
        window().selectNode("db-1");
        m_fixture->visitPages([this](const QString&) {
            QCOMPARE(findUnnamedWidgets(window()).join('\n'), QString());
        });
    }

    void switchesViewsByKey() {
        QCOMPARE(m_fixture->joinDemo(), kDemoMembers);
        press(Qt::Key_3, Qt::ControlModifier);
        QCOMPARE(pages().currentTab(), Tab::Compare);
        press(Qt::Key_4, Qt::ControlModifier);
        QCOMPARE(pages().currentTab(), Tab::Packets);
        press(Qt::Key_1, Qt::ControlModifier);
        QCOMPARE(pages().currentTab(), Tab::Cluster);
        press(Qt::Key_2, Qt::ControlModifier);
        QCOMPARE(pages().currentTab(), Tab::Timeline);
        press(Qt::Key_M, Qt::ControlModifier);
        QCOMPARE(m_fixture->find<QTabBar>("pageTabs").currentIndex(), int(Tab::Cluster));
        QVERIFY(m_fixture->find<QWidget>("payloadText").hasFocus());
    }

    void inspectsOneItemWithoutMovingAnything() {
        window().resize(1280, 720);
        QCOMPARE(m_fixture->joinDemo(), kDemoMembers);
        m_fixture->cluster.kill("db-1");
        m_fixture->advance(std::chrono::seconds(40));
        m_fixture->bridge->send({{NodeName("api-1")}, QByteArray(300, 'x')});
        m_fixture->advance();
        auto& table = m_fixture->find<NodeTableView>("nodeTable");
        auto& console = m_fixture->find<QTableView>("messageTable");
        const QList<QRect> areas = listPaneAreas();

        table.selectRow(1);
        QVERIFY(isShown("nodeDetails") && !pages().overview().isVisible());
        QCOMPARE(listPaneAreas(), areas);
        console.selectRow(console.model()->rowCount() - 1);
        QVERIFY(pages().inspector().currentView().inherits("swimscope::gui::MessageInspector"));
        QVERIFY(!isShown("nodeDetails") && !table.selectionModel()->hasSelection());
        QCOMPARE(listPaneAreas(), areas);
        m_fixture->find<QAbstractButton>("headlineBar").click();
        QVERIFY(pages().inspector().currentView().inherits("swimscope::gui::FindingCard"));
        QVERIFY(!console.selectionModel()->hasSelection());
        QCOMPARE(listPaneAreas(), areas);
        QTest::keyClick(window().focusWidget(), Qt::Key_Escape);
        QVERIFY(pages().overview().isVisible());
        window().showTab(Tab::Packets);
        QVERIFY(!isShown("inspector"));
    }

    void opensAnOverlayInANarrowWindow() {
        window().resize(760, 480);
        QCOMPARE(m_fixture->joinDemo(), kDemoMembers);
        auto& table = m_fixture->find<NodeTableView>("nodeTable");
        const QList<QRect> areas = listPaneAreas();
        table.selectRow(2);
        QVERIFY(!isShown("inspector"));
        QTest::keyClick(&table, Qt::Key_Return);
        QVERIFY(isShown("nodeDetails") && pages().inspector().isAncestorOf(window().focusWidget()));
        QCOMPARE(listPaneAreas(), areas);
        QTest::keyClick(window().focusWidget(), Qt::Key_Escape);
        QVERIFY(!isShown("inspector") && table.hasFocus());
        m_fixture->find<QAbstractButton>("inspectorButton").click();
        QVERIFY(pages().overview().isVisible());
        QCOMPARE(window().size(), QSize(760, 480));
    }

    void findAndExportFollowTheFocus() {
        QCOMPARE(m_fixture->joinDemo(), kDemoMembers);
        for (const auto& [action, name] :
             {std::pair("actionShowMessages", "console"), {"actionShowMap", "nodes"}}) {
            m_fixture->action(action).trigger();
            press(Qt::Key_F, Qt::ControlModifier);
            QCOMPARE(window().focusWidget()->objectName(), "filterField");
            QCOMPARE(pages().currentTablePage().exportRows(TablePage::RowScope::Visible).name,
                     name);
        }
    }

    void remembersTheInspectorAfterARestart() {
        window().resize(1280, 720);
        QCOMPARE(m_fixture->joinDemo(), kDemoMembers);
        QWidget* handle = m_fixture->find<QSplitter>("inspectorSplitter").handle(1);
        const QPoint from = handle->mapTo(&window(), handle->rect().center());
        QTest::mousePress(window().windowHandle(), Qt::LeftButton, {}, from);
        QTest::mouseMove(window().windowHandle(), from - QPoint(73, 0));
        QTest::mouseRelease(window().windowHandle(), Qt::LeftButton, {}, from - QPoint(73, 0));
        const int width = pages().inspector().width();
        QVERIFY(width > 400);
        press(Qt::Key_F9);
        window().close();
        m_fixture->advance();
        QTRY_VERIFY(!window().isVisible());
        m_fixture->restartIn("en");
        // Qt limits a restored window to the screen.
        window().resize(1280, 720);
        QCOMPARE(m_fixture->joinDemo(), kDemoMembers);
        QVERIFY(!isShown("inspector"));
        m_fixture->action("actionInspector").trigger();
        QTRY_COMPARE(pages().inspector().width(), width);
    }

    void rejectsInvalidBindAddress() {
        ConnectionSettings settings;
        settings.bind = "nonsense";
        const QString error = window().startSession(settings);
        QVERIFY(!error.isEmpty());
        QVERIFY(!error.contains('\n'));
        QVERIFY(m_fixture->find<QWidget>("welcomeView").isVisible());
    }
};

SWIMSCOPE_GUI_TEST(MainWindowTest)
#include "main_window_test.moc"
