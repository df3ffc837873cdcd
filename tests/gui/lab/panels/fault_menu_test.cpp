#include "gui/lab/panels/fault_menu.h"

#include <QAction>
#include <QMenu>
#include <QSignalSpy>
#include <QtTest>

#include "engine/sim/cluster/needs_simulation.h"
#include "gui/models/lab/lab_model.h"
#include "tests/gui/support/lab_frames.h"
#include "tests/gui/support/test_program.h"

namespace {

using swimscope::gui::fillFaultMenu;
using swimscope::gui::LabModel;
using swimscope::gui::test::labFrame;
namespace sim = swimscope::sim;

QAction& findAction(const QMenu& menu, const char* name) {
    return *menu.findChild<QAction*>(QLatin1String(name));
}

template <typename Fault>
Fault faultAt(const QSignalSpy& requested, int at) {
    const auto command = requested.at(at).at(0).value<sim::LabCommand>();
    return std::get<Fault>(std::get<sim::Fault>(std::get<sim::ApplyAction>(command).action));
}

class FaultMenuTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void sendsOneRequestPerSelectedNode() {
        LabModel model;
        model.setFrame(labFrame(4));
        model.select({2, 4});
        QMenu menu;
        fillFaultMenu(menu, model);
        QSignalSpy requested(&model, &LabModel::commandRequested);
        findAction(menu, "faultKill").trigger();
        QCOMPARE(requested.size(), 2);
        QCOMPARE(faultAt<sim::Kill>(requested, 0).host, sim::HostId(2));
        QCOMPARE(faultAt<sim::Kill>(requested, 1).host, sim::HostId(4));
        findAction(menu, "faultPartition").trigger();
        const auto parted = faultAt<sim::Partition>(requested, 2);
        QCOMPARE(parted.groups, (std::vector<std::vector<sim::HostId>>{{2, 4}}));
    }

    void offersLimitsAndStalls() {
        LabModel model;
        model.setFrame(labFrame(4));
        model.select({2});
        QMenu menu;
        fillFaultMenu(menu, model);
        QVERIFY(findAction(menu, "faultMtu0").isChecked());
        QSignalSpy requested(&model, &LabModel::commandRequested);
        for (const char* name : {"faultMtu576", "faultRate1000", "faultStall"}) {
            findAction(menu, name).trigger();
        }
        QCOMPARE(faultAt<sim::SetMtu>(requested, 0).bytes, std::uint64_t{576});
        QCOMPARE(faultAt<sim::SetRateLimit>(requested, 1).links.from, sim::HostId(2));
        QCOMPARE(faultAt<sim::Stall>(requested, 2).host, sim::HostId(2));
    }

    void disablesUnavailableFaultsWithReason() {
        LabModel model;
        auto frame = labFrame(3);
        frame->nodes[1].truth = sim::HostStatus::Killed;
        frame->nodes[2].external = true;
        model.setFrame(frame);
        model.select({2});
        QMenu menu;
        fillFaultMenu(menu, model);
        QVERIFY(!findAction(menu, "faultKill").isEnabled());
        QCOMPARE(findAction(menu, "faultKill").toolTip(), QStringLiteral("n-02 is not running."));
        QVERIFY(!findAction(menu, "faultResume").isEnabled());
        QVERIFY(findAction(menu, "faultRestart").isEnabled());
        model.select({3});
        fillFaultMenu(menu, model);
        QVERIFY(!findAction(menu, "faultRestart").isEnabled());
        QVERIFY(findAction(menu, "faultRestart")
                    .toolTip()
                    .contains(QLatin1String("is an external node")));
        QVERIFY(findAction(menu, "faultCutBoth").isEnabled());
    }

    /// Faults that only the simulator supports must be disabled up front, not rejected after a
    /// click.
    void liveLabDisablesSimulationOnlyFaults() {
        LabModel model;
        auto frame = labFrame(3);
        frame->live = true;
        model.setFrame(frame);
        model.select({2, 3});
        QMenu menu;
        fillFaultMenu(menu, model);
        for (const char* name : {"faultBlockUdp", "faultBlockTcp", "faultTcp", "faultGossip"}) {
            QVERIFY2(!findAction(menu, name).isEnabled(), name);
            QVERIFY(findAction(menu, name).toolTip().contains(QLatin1String("simulation")));
        }
        QSignalSpy requested(&model, &LabModel::commandRequested);
        for (QAction* action : menu.findChildren<QAction*>()) {
            action->trigger();
        }
        QVERIFY(requested.size() > 10);
        for (const QList<QVariant>& request : std::as_const(requested)) {
            const auto command = request.at(0).value<sim::LabCommand>();
            QVERIFY(!sim::needsSimulation(
                std::get<sim::Fault>(std::get<sim::ApplyAction>(command).action)));
        }
    }

    void pausedNodesCanOnlyBeResumed() {
        LabModel model;
        auto frame = labFrame(2);
        frame->nodes[1].truth = sim::HostStatus::Paused;
        model.setFrame(frame);
        model.select({2});
        QMenu menu;
        fillFaultMenu(menu, model);
        QVERIFY(!findAction(menu, "faultPause").isEnabled());
        QSignalSpy requested(&model, &LabModel::commandRequested);
        findAction(menu, "faultResume").trigger();
        QCOMPARE(faultAt<sim::Resume>(requested, 0).host, sim::HostId(2));
    }

    void oneWayCutsHaveCorrectDirection() {
        LabModel model;
        model.setFrame(labFrame(3));
        model.select({3});
        QMenu menu;
        fillFaultMenu(menu, model);
        QSignalSpy requested(&model, &LabModel::commandRequested);
        findAction(menu, "faultCutIn").trigger();
        findAction(menu, "faultCutOut").trigger();
        const auto in = faultAt<sim::Cut>(requested, 0);
        const auto out = faultAt<sim::Cut>(requested, 1);
        QVERIFY(in.from == 1 && in.to == 3 && in.oneWay);
        QVERIFY(out.from == 3 && out.to == 1 && out.oneWay);
        auto frame = labFrame(3);
        frame->viewpoint = sim::kNoHost;
        model.setFrame(frame);
        fillFaultMenu(menu, model);
        QVERIFY(!findAction(menu, "faultCutIn").isEnabled());
        QVERIFY(findAction(menu, "faultCutAll").isEnabled());
    }

    void emptySelectionTargetsAllLinks() {
        LabModel model;
        model.setFrame(labFrame(3));
        QMenu menu;
        fillFaultMenu(menu, model);
        QVERIFY(!findAction(menu, "faultKill").isEnabled());
        QSignalSpy requested(&model, &LabModel::commandRequested);
        findAction(menu, "faultLoss20").trigger();
        const auto loss = faultAt<sim::SetLoss>(requested, 0);
        QCOMPARE(loss.probability, 0.2);
        QCOMPARE(loss.links.from, sim::kNoHost);
        model.select({2});
        fillFaultMenu(menu, model);
        findAction(menu, "faultLatency200").trigger();
        const auto latency = faultAt<sim::SetLatency>(requested, 1);
        QCOMPARE(latency.links.from, sim::HostId(2));
        QVERIFY(latency.latency.low() == std::chrono::milliseconds(200));
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(FaultMenuTest)
#include "fault_menu_test.moc"
