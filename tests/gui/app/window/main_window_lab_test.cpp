#include <QClipboard>
#include <QGuiApplication>
#include <QLabel>
#include <QMenu>
#include <QMenuBar>
#include <QPushButton>
#include <QShortcut>
#include <QTableView>
#include <QToolButton>
#include <QtTest>

#include "gui/lab/lab_page.h"
#include "gui/pages/frame/session_pages.h"
#include "gui/pages/frame/side_bar.h"
#include "gui/pages/frame/status_line.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/zoom.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/window_fixture.h"

namespace {

using namespace swimscope::gui;
using namespace swimscope::gui::test;
namespace sim = swimscope::sim;

class MainWindowLabTest : public QObject {
    Q_OBJECT

    std::unique_ptr<WindowFixture> m_fixture;

    LabModel& lab() { return m_fixture->bridge->lab(); }
    void openThreeNodeLab() {
        LabRequest request;
        request.nodes = 3;
        QCOMPARE(m_fixture->window->startLab(request), QString());
        QTRY_VERIFY_WITH_TIMEOUT(lab().hasNodes(), kTimeoutMs);
    }

private Q_SLOTS:
    void init() { m_fixture = std::make_unique<WindowFixture>(); }
    void cleanup() { m_fixture.reset(); }

    void startPageShowsDemoAndSimulationOnASmallScreen() {
        m_fixture->window->resize(1024, 600);
        for (const char* name : {"welcomeDemo", "welcomeSimulation"}) {
            const auto& button = m_fixture->find<QPushButton>(name);
            QTRY_COMPARE(button.visibleRegion(), QRegion(button.rect()));
        }
        m_fixture->find<QPushButton>("welcomeDemo").click();
        QVERIFY(m_fixture->window->windowTitle().contains("Demo cluster"));
    }

    void labMenuStopsStepsAndInjectsFaults() {
        QVERIFY(!m_fixture->action("labMenuRun").isEnabled());
        openThreeNodeLab();
        QTRY_VERIFY_WITH_TIMEOUT(m_fixture->action("labMenuRun").isChecked(), kTimeoutMs);
        m_fixture->action("labMenuRun").trigger();
        QTRY_VERIFY_WITH_TIMEOUT(!m_fixture->action("labMenuRun").isChecked(), kTimeoutMs);
        QVERIFY(!lab().frame().running);
        const auto steps = lab().frame().steps;
        m_fixture->action("labMenuStepEvent").trigger();
        QTRY_VERIFY_WITH_TIMEOUT(lab().frame().steps > steps, kTimeoutMs);
        lab().select({2});
        Q_EMIT m_fixture->find<QMenu>("labMenuFaults").aboutToShow();
        m_fixture->find<QMenu>("labMenuFaults").findChild<QAction*>("faultKill")->trigger();
        QTRY_VERIFY_WITH_TIMEOUT(lab().node(2)->truth == sim::HostStatus::Killed, kTimeoutMs);
    }

    void startPageOpensSimulation() {
        QTest::mouseClick(&m_fixture->find<QPushButton>("welcomeSimulation"), Qt::LeftButton);
        QTRY_VERIFY_WITH_TIMEOUT(lab().hasNodes(), kTimeoutMs);
        QVERIFY(m_fixture->window->windowTitle().contains("Simulation"));
        QCOMPARE(m_fixture->find<SessionPages>("sessionPages").currentIndex(), int(SideBar::Lab));
        QCOMPARE(m_fixture->bannerMessage().title, QStringLiteral("Simulation"));
        QVERIFY(m_fixture->bannerMessage().text.contains(QStringLiteral("seed 1")));
        const auto& sideBar = m_fixture->find<SideBar>("sideBar");
        QVERIFY(sideBar.isAvailable(SideBar::Lab));
        QVERIFY(!sideBar.isAvailable(SideBar::Connectivity));
    }

    void mapHasTheFocusWhenALabOpens() {
        openThreeNodeLab();
        QCOMPARE(m_fixture->window->focusWidget(), &m_fixture->find<QWidget>("labMap"));
    }

    void listsLessonsOnWelcomeScreenAndInMenu() {
        auto& first = m_fixture->find<QPushButton>("lesson1");
        QAction& action = m_fixture->action("actionLesson1");
        QCOMPARE(first.text(), action.text());
        QVERIFY(first.text().contains(QStringLiteral("The membership problem (2 min)")));
        QVERIFY(!m_fixture->action("actionCopyLesson").isEnabled());
        QTest::mouseClick(&first, Qt::LeftButton);
        QTRY_VERIFY_WITH_TIMEOUT(lab().hasNodes(), kTimeoutMs);
        QTRY_VERIFY_WITH_TIMEOUT(m_fixture->find<QWidget>("lessonView").isVisible(), kTimeoutMs);
        QCOMPARE(m_fixture->find<QLabel>("lessonTitle").text(),
                 QStringLiteral("The membership problem (2 min)"));
        QTRY_VERIFY_WITH_TIMEOUT(m_fixture->action("actionCopyLesson").isEnabled(), kTimeoutMs);
    }

    void undoesFromMenu() {
        openThreeNodeLab();
        QVERIFY(!m_fixture->action("actionUndo").isEnabled());
        QVERIFY(!m_fixture->action("actionPing").isEnabled());
        lab().requestFault(sim::Kill{3});
        QTRY_VERIFY_WITH_TIMEOUT(m_fixture->action("actionUndo").isEnabled(), kTimeoutMs);
        QVERIFY(lab().node(3)->truth == sim::HostStatus::Killed);
        m_fixture->action("actionUndo").trigger();
        QTRY_VERIFY_WITH_TIMEOUT(m_fixture->action("actionRedo").isEnabled(), kTimeoutMs);
        QTRY_VERIFY_WITH_TIMEOUT(lab().node(3)->truth == sim::HostStatus::Running, kTimeoutMs);
    }

    void endedLabKeepsFrameAndCannotBeSaved() {
        openThreeNodeLab();
        QTRY_VERIFY_WITH_TIMEOUT(m_fixture->action("actionSaveRun").isEnabled(), kTimeoutMs);
        m_fixture->action("actionDisconnect").trigger();
        QTRY_VERIFY_WITH_TIMEOUT(m_fixture->find<QLabel>("labFinished").isVisible(), kTimeoutMs);
        QCOMPARE(lab().frame().nodes.size(), std::size_t(3));
        QTRY_VERIFY_WITH_TIMEOUT(!m_fixture->action("actionSaveRun").isEnabled(), kTimeoutMs);
        QVERIFY(!m_fixture->action("actionKill").isEnabled());
    }

    void copiesLogRowsOnEventsPage() {
        openThreeNodeLab();
        m_fixture->window->showView(SideBar::Events);
        auto& table = m_fixture->find<QTableView>("eventTable");
        QTRY_VERIFY_WITH_TIMEOUT(table.model()->rowCount() > 0, kTimeoutMs);
        table.selectRow(0);
        QVERIFY(m_fixture->action("actionCopyRows").isEnabled());
        m_fixture->action("actionCopyRows").trigger();
        const QString copied = QGuiApplication::clipboard()->text();
        QCOMPARE(copied.count(QLatin1Char('\n')), 2);
        QVERIFY(copied.contains(table.model()->index(0, 3).data().toString()));
    }

    void sharesSelectionAndKillsSelectedNode() {
        openThreeNodeLab();
        QTRY_COMPARE_WITH_TIMEOUT(m_fixture->aliveCount(), 3, kTimeoutMs);
        m_fixture->window->selectNode(lab().nodeName(2));
        QCOMPARE(lab().currentHost(), sim::HostId(2));
        lab().select({3});
        QTRY_VERIFY_WITH_TIMEOUT(m_fixture->action("actionKill").isEnabled(), kTimeoutMs);
        m_fixture->action("actionKill").trigger();
        QTRY_VERIFY_WITH_TIMEOUT(lab().node(3)->truth == sim::HostStatus::Killed, kTimeoutMs);
    }

    void projectorModeHidesControls() {
        openThreeNodeLab();
        QAction& projector = m_fixture->action("actionProjector");
        projector.trigger();
        QVERIFY(m_fixture->window->isFullScreen());
        QVERIFY(!m_fixture->window->menuBar()->isVisible());
        QVERIFY(!m_fixture->find<SideBar>("sideBar").isVisible());
        QVERIFY(m_fixture->find<QWidget>("connectionBanner").isVisible());
        QVERIFY(!m_fixture->find<QWidget>("selectionSummary").isVisible());
        QVERIFY(!m_fixture->find<QToolButton>("mapShape0").isVisible());
        QCOMPARE(Zoom::instance().percent(), 150);
        QCOMPARE(theme().text2, theme().text);
        auto& escape = m_fixture->find<QShortcut>("leaveProjector");
        QCOMPARE(escape.key(), QKeySequence(Qt::Key_Escape));
        QVERIFY(escape.isEnabled());
        Q_EMIT escape.activated();
        QVERIFY(!projector.isChecked());
        QVERIFY(!escape.isEnabled());
        QVERIFY(m_fixture->window->menuBar()->isVisible());
        QVERIFY(m_fixture->find<SideBar>("sideBar").isVisible());
        QCOMPARE(Zoom::instance().percent(), 100);
        QVERIFY(theme().text2 != theme().text);
    }

    void demoOffersLabAndClusterPages() {
        QCOMPARE(m_fixture->startDemo(2), QString());
        QTRY_COMPARE_WITH_TIMEOUT(m_fixture->aliveCount(), 3, kTimeoutMs);
        for (int page = 0; page < SideBar::ViewCount; ++page) {
            QVERIFY(m_fixture->find<SideBar>("sideBar").isAvailable(page));
        }
        lab().requestFault(swimscope::sim::AddHost{});
        QTRY_COMPARE_WITH_TIMEOUT(m_fixture->aliveCount(), 4, kTimeoutMs);
    }

    void clusterAfterLabHidesLabPage() {
        openThreeNodeLab();
        ConnectionSettings alone;
        alone.bind = anyPort();
        QCOMPARE(m_fixture->window->startSession(alone), QString());
        QTRY_COMPARE_WITH_TIMEOUT(m_fixture->aliveCount(), 1, kTimeoutMs);
        QVERIFY(!m_fixture->find<SideBar>("sideBar").isAvailable(SideBar::Lab));
        QVERIFY(!lab().hasNodes());
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(MainWindowLabTest)
#include "main_window_lab_test.moc"
