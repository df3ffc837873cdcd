// Drives a 50-node lab with the mouse: injects faults, pauses, steps, rewinds and undoes.

#include <QApplication>
#include <QComboBox>
#include <QContextMenuEvent>
#include <QDialog>
#include <QMenu>
#include <QPushButton>
#include <QSpinBox>
#include <QTimer>
#include <QToolButton>
#include <QtTest>

#include "gui/lab/map/lab_map.h"
#include "gui/lab/map/map_text.h"
#include "gui/lab/map/painting/map_messages.h"
#include "gui/models/member_views/member_views_model.h"
#include "gui/pages/frame/side_bar.h"
#include "gui/widgets/charts/time_slider.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/window_fixture.h"

namespace {

using swimscope::diagnosis::Verdict;
using swimscope::gui::LabMap;
using swimscope::gui::LabModel;
using swimscope::gui::MapText;
using swimscope::gui::MemberViewsModel;
using swimscope::gui::test::kTimeoutMs;
using swimscope::gui::test::WindowFixture;
namespace base = swimscope::base;
namespace gui = swimscope::gui;
namespace sim = swimscope::sim;
namespace swim = swimscope::swim;

class LabEndToEndTest : public QObject {
    Q_OBJECT

    static constexpr sim::HostId kKilledNode = 30;

    std::unique_ptr<WindowFixture> m_fixture;

    LabModel& lab() { return m_fixture->bridge->lab(); }
    LabMap& map() { return m_fixture->find<LabMap>("labMap"); }
    void press(const char* button) {
        QTest::mouseClick(&m_fixture->find<QAbstractButton>(button), Qt::LeftButton);
    }
    QPoint nodeCenter(sim::HostId host) { return map().scene().nodeRect(int(host) - 1).center(); }
    /// Opens the context menu at `position` and triggers `entry`.
    void triggerContextMenuEntry(const QPoint& position, const char* menuName,
                                 const QString& entry) {
        QContextMenuEvent click(QContextMenuEvent::Mouse, position, map().mapToGlobal(position));
        QApplication::sendEvent(&map(), &click);
        QPointer<QMenu> menu = map().findChild<QMenu*>(QLatin1String(menuName));
        QVERIFY(menu != nullptr);
        for (QAction* action : menu->findChildren<QAction*>()) {
            if (action->objectName() == entry || action->text() == entry) {
                QVERIFY2(action->isEnabled(), qPrintable(action->toolTip()));
                action->trigger();
                menu->close();
                return;
            }
        }
        QFAIL(qPrintable(entry));
    }
    void openFiftyNodeLab() {
        QTimer::singleShot(0, this, [] {
            auto* dialog = qobject_cast<QDialog*>(QApplication::activeModalWidget());
            dialog->findChild<QSpinBox*>("newLabNodes")->setValue(50);
            QTest::mouseClick(dialog->findChild<QPushButton*>("newLabOpen"), Qt::LeftButton);
        });
        press("welcomeNewLab");
        QTRY_COMPARE_WITH_TIMEOUT(lab().frame().nodes.size(), std::size_t(50), kTimeoutMs);
        QTRY_VERIFY_WITH_TIMEOUT(lab().frame().running, kTimeoutMs);
    }
    void pause() {
        if (lab().frame().running) {
            press("labRun");
        }
        QTRY_VERIFY_WITH_TIMEOUT(!lab().frame().running, kTimeoutMs);
    }
    void setMaxSpeed() {
        auto& speed = m_fixture->find<QComboBox>("labSpeed");
        speed.setCurrentIndex(speed.count() - 1);
        Q_EMIT speed.activated(speed.currentIndex());
    }
    swim::State reportedState(sim::HostId host) {
        return lab().node(host)->reportedState.value_or(swim::State::Left);
    }
    /// Returns the killed node's verdict in the member view matrix.
    Verdict matrixVerdict() {
        m_fixture->window->showView(gui::SideBar::MemberViews);
        MemberViewsModel& views = m_fixture->bridge->memberViews();
        const int row = views.findRow(lab().nodeName(kKilledNode));
        const Verdict verdict =
            row < 0 ? Verdict::Unknown : views.snapshot().memberStatus(row).verdict();
        m_fixture->window->showView(gui::SideBar::Lab);
        return verdict;
    }

private Q_SLOTS:
    void init() {
        m_fixture = std::make_unique<WindowFixture>();
        openFiftyNodeLab();
    }
    void cleanup() { m_fixture.reset(); }

    void killedNodeFailsAndUndoRestoresIt() {
        triggerContextMenuEntry(nodeCenter(kKilledNode), "mapNodeMenu", "faultKill");
        QTRY_VERIFY_WITH_TIMEOUT(lab().node(kKilledNode)->truth == sim::HostStatus::Killed,
                                 kTimeoutMs);
        pause();
        const std::uint64_t before = lab().frame().steps;
        for (int i = 1; i <= 10; ++i) {
            press("labStepForward");
            QTRY_COMPARE_WITH_TIMEOUT(lab().frame().steps, before + std::uint64_t(i), kTimeoutMs);
        }
        // Run at normal speed, where the suspicion lasts at least four seconds and cannot be
        // missed.
        press("labRun");
        QTRY_VERIFY_WITH_TIMEOUT(reportedState(kKilledNode) == swim::State::Suspect, kTimeoutMs);
        QVERIFY2(MapText::describeNode(map().scene(), kKilledNode - 1).contains("suspect"),
                 qPrintable(MapText::describeNode(map().scene(), kKilledNode - 1)));
        QTRY_VERIFY_WITH_TIMEOUT(
            matrixVerdict() == Verdict::Suspect || matrixVerdict() == Verdict::Dead, kTimeoutMs);
        setMaxSpeed();
        QTRY_VERIFY_WITH_TIMEOUT(reportedState(kKilledNode) == swim::State::Dead, kTimeoutMs);
        pause();
        QVERIFY2(MapText::describeNode(map().scene(), kKilledNode - 1).contains("dead"),
                 qPrintable(MapText::describeNode(map().scene(), kKilledNode - 1)));
        QTRY_COMPARE_WITH_TIMEOUT(matrixVerdict(), Verdict::Dead, kTimeoutMs);
        press("labUndo");
        QTRY_VERIFY_WITH_TIMEOUT(lab().node(kKilledNode)->truth == sim::HostStatus::Running,
                                 kTimeoutMs);
        QCOMPARE(reportedState(kKilledNode), swim::State::Alive);
        QTRY_COMPARE_WITH_TIMEOUT(matrixVerdict(), Verdict::Alive, kTimeoutMs);
        QTRY_VERIFY_WITH_TIMEOUT(lab().frame().branches->size() > 1, kTimeoutMs);
    }

    void drawnPartitionSplitsClusterUntilHealed() {
        press("mapPartition");
        // Drag a lasso around the right half of the ring.
        const QRect area = map().rect();
        const QPoint top(area.center().x() + 2, 4);
        const QPoint bottom(area.center().x() + 2, area.height() - 4);
        QTest::mousePress(&map(), Qt::LeftButton, Qt::NoModifier, top);
        for (const QPoint& position :
             {QPoint(area.width() - 4, 4), QPoint(area.width() - 4, area.height() - 4), bottom}) {
            QMouseEvent move(QEvent::MouseMove, position, map().mapToGlobal(position), Qt::NoButton,
                             Qt::LeftButton, Qt::NoModifier);
            QApplication::sendEvent(&map(), &move);
        }
        QTest::mouseRelease(&map(), Qt::LeftButton, Qt::NoModifier, bottom);
        // Stay at normal speed, because the two groups start to reap each other after 30 s.
        const auto countNotAlive = [this] {
            std::size_t suspects = 0;
            for (const sim::LabNode& node : lab().frame().nodes) {
                suspects += node.reportedState != swim::State::Alive ? 1 : 0;
            }
            return suspects;
        };
        QTRY_VERIFY_WITH_TIMEOUT(countNotAlive() >= 20, kTimeoutMs);
        QTRY_COMPARE_WITH_TIMEOUT(m_fixture->bridge->memberViews().snapshot().groups.size(), 2,
                                  kTimeoutMs);
        pause();
        lab().select({1});
        triggerContextMenuEntry(nodeCenter(1), "mapNodeMenu", "faultHeal");
        setMaxSpeed();
        press("labRun");
        QTRY_VERIFY_WITH_TIMEOUT(countNotAlive() == 0, kTimeoutMs);
        QTRY_VERIFY_WITH_TIMEOUT(m_fixture->bridge->memberViews().snapshot().groups.empty(),
                                 kTimeoutMs);
        QVERIFY(lab().frame().problems.empty());
    }

    void droppingPastMessageCreatesBranch() {
        setMaxSpeed();
        QTRY_VERIFY_WITH_TIMEOUT(lab().frame().now > base::Instant(std::chrono::seconds(5)),
                                 kTimeoutMs);
        pause();
        const base::Instant reached = lab().frame().now;
        auto& slider = m_fixture->find<gui::TimeSlider>("labTimeSlider");
        slider.setFocus();
        QTest::keyClick(&slider, Qt::Key_PageUp);
        QTRY_VERIFY_WITH_TIMEOUT(lab().frame().now < reached, kTimeoutMs);
        // Step until a message is in flight at a clickable position.
        const gui::VisibleFlight* flight = nullptr;
        QPointF position;
        for (int tries = 0; tries < 2000 && flight == nullptr; ++tries) {
            const std::uint64_t steps = lab().frame().steps;
            press("labStepForward");
            QTRY_VERIFY_WITH_TIMEOUT(lab().frame().steps > steps, kTimeoutMs);
            for (const gui::VisibleFlight& candidate : map().flights().visible()) {
                const int from = int(candidate.message.from) - 1;
                const int to = int(candidate.message.to) - 1;
                // Round the position before the hit test, because the mouse can click only on whole
                // pixels.
                const QPointF at =
                    gui::makeMessagePath(map().scene(), from, to).at(candidate.progress).toPoint();
                if (candidate.message.serial != 0 && map().scene().nodeAt(at) < 0 &&
                    gui::flightAt(map().scene(), map().flights().visible(), at) == &candidate) {
                    flight = &candidate;
                    position = at;
                }
            }
        }
        QVERIFY(flight != nullptr);
        QCOMPARE(lab().frame().branches->size(), std::size_t(1));
        triggerContextMenuEntry(position.toPoint(), "mapMessageMenu", "Drop message");
        QTRY_COMPARE_WITH_TIMEOUT(lab().frame().branches->size(), std::size_t(2), kTimeoutMs);
        QVERIFY(lab().frame().now < reached);
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(LabEndToEndTest)
#include "lab_end_to_end_test.moc"
