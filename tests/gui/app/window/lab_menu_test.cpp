#include "gui/app/window/lab_menu.h"

#include <QSignalSpy>
#include <QtTest>

#include "gui/models/lab/lab_model.h"
#include "tests/gui/support/lab_frames.h"
#include "tests/gui/support/test_program.h"

namespace {

using swimscope::gui::LabMenu;
using swimscope::gui::LabModel;
using swimscope::gui::test::labFrame;
namespace sim = swimscope::sim;

class LabMenuTest : public QObject {
    Q_OBJECT

    static QAction& findAction(const QMenu& menu, const char* name) {
        return *menu.findChild<QAction*>(QLatin1String(name));
    }
    static sim::LabCommand request(const QSignalSpy& requested, int at) {
        return requested.at(at).at(0).value<sim::LabCommand>();
    }

private Q_SLOTS:
    void isVisibleOnlyWithLab() {
        LabModel model;
        LabMenu menu(model);
        QVERIFY(!menu.menuAction()->isVisible());
        model.setFrame(labFrame(3));
        QVERIFY(menu.menuAction()->isVisible());
        model.clear();
        QVERIFY(!menu.menuAction()->isVisible());
    }

    void controlsLabTime() {
        LabModel model;
        model.setFrame(labFrame(3));
        LabMenu menu(model);
        QSignalSpy requested(&model, &LabModel::commandRequested);
        findAction(menu, "labMenuRun").trigger();
        findAction(menu, "labMenuStepEvent").trigger();
        findAction(menu, "labMenuStepPeriod").trigger();
        findAction(menu, "labMenuStepTick").trigger();
        QVERIFY(std::holds_alternative<sim::ResumePlayback>(request(requested, 0)));
        QCOMPARE(std::get<sim::StepPlayback>(request(requested, 1)).unit,
                 sim::StepPlayback::Unit::Event);
        QCOMPARE(std::get<sim::StepPlayback>(request(requested, 2)).unit,
                 sim::StepPlayback::Unit::ProbePeriod);
        QCOMPARE(std::get<sim::StepPlayback>(request(requested, 3)).unit,
                 sim::StepPlayback::Unit::GossipTick);
        QVERIFY(!findAction(menu, "labMenuBack").isEnabled());
        auto frame = labFrame(3);
        frame->steps = 9;
        frame->running = true;
        model.setFrame(frame);
        Q_EMIT menu.aboutToShow();
        QCOMPARE(findAction(menu, "labMenuRun").text(), QStringLiteral("&Pause"));
        findAction(menu, "labMenuBack").trigger();
        QCOMPARE(std::get<sim::SeekSteps>(request(requested, 4)).steps, std::uint64_t(8));
    }

    void disablesSteppingForLiveAndEndedLabs() {
        LabModel model;
        auto frame = labFrame(3);
        frame->live = true;
        model.setFrame(frame);
        LabMenu menu(model);
        QVERIFY(!findAction(menu, "labMenuRun").isEnabled());
        QVERIFY(!findAction(menu, "labMenuRun").toolTip().isEmpty());
        model.setFrame(labFrame(3));
        Q_EMIT menu.aboutToShow();
        QVERIFY(findAction(menu, "labMenuRun").isEnabled());
        model.markEnded();
        Q_EMIT menu.aboutToShow();
        QVERIFY(!findAction(menu, "labMenuRun").isEnabled());
    }

    void faultsApplyToSelection() {
        LabModel model;
        model.setFrame(labFrame(3));
        model.select({2});
        LabMenu menu(model);
        auto* faults = menu.findChild<QMenu*>("labMenuFaults");
        Q_EMIT faults->aboutToShow();
        QSignalSpy requested(&model, &LabModel::commandRequested);
        findAction(*faults, "faultKill").trigger();
        const auto action = std::get<sim::ApplyAction>(request(requested, 0)).action;
        QCOMPARE(std::get<sim::Kill>(std::get<sim::Fault>(action)).host, sim::HostId(2));
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(LabMenuTest)
#include "lab_menu_test.moc"
