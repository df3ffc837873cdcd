#include "gui/app/window/main_window.h"

#include <QSignalSpy>
#include <QStackedWidget>
#include <QTableView>

#include "gui/pages/connect/welcome_page.h"
#include "gui/pages/frame/session_pages.h"
#include "gui/pages/frame/side_bar.h"
#include "gui/pages/frame/status_line.h"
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
    int view() { return m_fixture->find<SessionPages>("sessionPages").currentIndex(); }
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
        QVERIFY(!m_fixture->find<QWidget>("sideBar").isVisible());
        QCOMPARE(window().windowTitle(), QStringLiteral("Swimscope"));
        QCOMPARE(findUnnamedWidgets(window()).join('\n'), QString());
    }

    void landsOnTheClusterPage() {
        window().showView(SideBar::State);
        ConnectionSettings settings;
        settings.mode = AccessMode::ObserveTcp;
        settings.seeds = {SimulatedCluster::spareAddress(1).toStdString()};
        QCOMPARE(window().startSession(settings), QString());
        QCOMPARE(view(), int(SideBar::Cluster));
    }

    void showsALiveDemo() {
        QCOMPARE(m_fixture->joinDemo(), kDemoMembers);
        auto& table = m_fixture->find<NodeTableView>("nodeTable");
        QVERIFY(table.isVisible());
        QCOMPARE(table.model()->rowCount(), kDemoMembers);
        QVERIFY(window().windowTitle().contains("Demo"));
        QCOMPARE(table.selectedNode(), std::nullopt);
        window().selectNode("db-1");
        for (int number = 0; number < SideBar::ViewCount; ++number) {
            window().showView(number);
            QCOMPARE(findUnnamedWidgets(window()).join('\n'), QString());
        }
    }

    void switchesViewsByKey() {
        QCOMPARE(m_fixture->startDemo(), QString());
        press(Qt::Key_4, Qt::ControlModifier);
        QCOMPARE(view(), int(SideBar::MemberViews));
        press(Qt::Key_7, Qt::ControlModifier);
        QCOMPARE(view(), int(SideBar::Packets));
        press(Qt::Key_1, Qt::ControlModifier);
        QCOMPARE(view(), int(SideBar::Cluster));
        press(Qt::Key_2, Qt::ControlModifier);
        QCOMPARE(view(), int(SideBar::Timeline));
        press(Qt::Key_M, Qt::ControlModifier);
        QCOMPARE(m_fixture->find<SideBar>("sideBar").view(), int(SideBar::Cluster));
        QVERIFY(m_fixture->find<QWidget>("payloadText").hasFocus());
    }

    void opensTheDetailsInPlaceOfTheTable() {
        window().resize(1280, 720);
        QCOMPARE(m_fixture->joinDemo(), kDemoMembers);
        const auto& details = m_fixture->find<QWidget>("nodeDetails");
        const auto& table = m_fixture->find<QWidget>("nodeTable");
        const auto& map = m_fixture->find<QWidget>("mapPane");
        QCoreApplication::processEvents();
        const QSize mapSize = map.size();
        window().selectNode("db-1");
        QCoreApplication::processEvents();
        QVERIFY(m_fixture->find<QWidget>("selectionSummary").isVisible());
        QCOMPARE(map.size(), mapSize);
        QCOMPARE(m_fixture->find<QAbstractButton>("sendButton").text(), "Send");
        QVERIFY(!details.isVisible());
        press(Qt::Key_F9);
        QCoreApplication::processEvents();
        QVERIFY(details.isVisible() && map.isVisible() && !table.isVisible());
        QCOMPARE(map.size(), mapSize);
        QTest::keyClick(window().focusWidget(), Qt::Key_Up);
        QCOMPARE(m_fixture->find<QWidget>("nodeName").property("text").toString(), "cache-1");
        QTest::keyClick(window().focusWidget(), Qt::Key_Escape);
        QVERIFY(!details.isVisible() && table.hasFocus());

        window().resize(760, 480);
        window().showView(SideBar::Findings);
        press(Qt::Key_F9);
        QTRY_VERIFY(details.isVisible() && !map.isVisible());
        QCOMPARE(window().size(), QSize(760, 480));
        press(Qt::Key_F, Qt::ControlModifier);
        QVERIFY(table.isVisible());
    }

    void showsSevenNodesAndSixConsoleRowsDuringAFinding() {
        window().resize(1280, 720);
        QCOMPARE(m_fixture->joinDemo(), kDemoMembers);
        m_fixture->cluster.kill("db-1");
        m_fixture->advance(std::chrono::seconds(40));
        QVERIFY(m_fixture->bridge->findings().rowCount() > 0);
        const auto countRows = [this](const char* name) {
            const auto& table = m_fixture->find<QTableView>(name);
            return table.viewport()->visibleRegion().boundingRect().height() / table.rowHeight(0);
        };
        QCOMPARE(window().size(), QSize(1280, 720));
        QVERIFY(m_fixture->find<QWidget>("mapPane").isVisible());
        QTRY_VERIFY(countRows("nodeTable") >= 7);
        QTRY_VERIFY(countRows("messageTable") >= 6);

        window().resize(760, 480);
        QTRY_VERIFY(m_fixture->find<QWidget>("paneTabs").isVisible());
        m_fixture->action("actionShowNodes").trigger();
        QTRY_VERIFY(countRows("nodeTable") >= 7);
        m_fixture->action("actionShowMessages").trigger();
        QTRY_VERIFY(countRows("messageTable") >= 6);
        QVERIFY(!m_fixture->find<QWidget>("sendButton").visibleRegion().isEmpty());
        QCOMPARE(window().size(), QSize(760, 480));
    }

    void remembersThePanesAfterARestart() {
        window().resize(1280, 720);
        QCOMPARE(m_fixture->joinDemo(), kDemoMembers);
        m_fixture->find<QAbstractButton>("messagesViewCollapse").click();
        m_fixture->find<QAbstractButton>("mapPaneCollapse").click();
        window().close();
        m_fixture->advance();
        QTRY_VERIFY(!window().isVisible());
        m_fixture->restartIn("en");
        // Qt limits a restored window to the screen, which may be too narrow for the panes.
        window().resize(1280, 720);
        QCOMPARE(m_fixture->joinDemo(), kDemoMembers);
        QVERIFY(m_fixture->find<QWidget>("mapPaneExpand").isVisible());
        QVERIFY(m_fixture->find<QWidget>("messagesView").isVisible());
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
