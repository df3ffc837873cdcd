#include "gui/lab/map/node_faults.h"

#include <QSignalSpy>
#include <QtTest>

#include "tests/gui/support/lab_frames.h"
#include "tests/gui/support/test_program.h"

namespace {

using swimscope::gui::LabModel;
using swimscope::gui::NodeFaults;
using swimscope::gui::test::labFrame;
namespace sim = swimscope::sim;

sim::Fault requestedFault(const QSignalSpy& spy, int index) {
    const auto command = spy.at(index).at(0).value<sim::LabCommand>();
    return std::get<sim::Fault>(std::get<sim::ApplyAction>(command).action);
}

class NodeFaultsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void appliesToAllSelectedNodes() {
        LabModel model;
        model.setFrame(labFrame(5));
        model.select({2, 4});
        QSignalSpy requested(&model, &LabModel::commandRequested);
        NodeFaults(model).kill();
        QCOMPARE(requested.size(), 2);
        QCOMPARE(std::get<sim::Kill>(requestedFault(requested, 1)).host, sim::HostId(4));
    }

    void resumesPausedNode() {
        LabModel model;
        auto frame = labFrame(3);
        frame->nodes[1].truth = sim::HostStatus::Paused;
        model.setFrame(frame);
        QSignalSpy requested(&model, &LabModel::commandRequested);
        model.select({2});
        NodeFaults(model).pauseOrResume();
        QVERIFY(std::holds_alternative<sim::Resume>(requestedFault(requested, 0)));
        model.select({3});
        NodeFaults(model).pauseOrResume();
        QVERIFY(std::holds_alternative<sim::Pause>(requestedFault(requested, 1)));
    }

    void cutRequiresSecondNode() {
        LabModel model;
        model.setFrame(labFrame(3));
        QSignalSpy requested(&model, &LabModel::commandRequested);
        QSignalSpy refused(&model, &LabModel::requestFailed);
        model.select({1});
        NodeFaults(model).cutLinksToViewpoint();
        QCOMPARE(refused.size(), 1);
        model.select({1, 3});
        NodeFaults(model).cutLinksToViewpoint();
        QCOMPARE(requested.size(), 1);
        QCOMPARE(std::get<sim::Cut>(requestedFault(requested, 0)).to, sim::HostId(3));
    }

    void rejectsInvalidFaultWithReason() {
        LabModel model;
        auto frame = labFrame(3);
        frame->nodes[1].truth = sim::HostStatus::Killed;
        model.setFrame(frame);
        QSignalSpy requested(&model, &LabModel::commandRequested);
        QSignalSpy refused(&model, &LabModel::requestFailed);
        NodeFaults(model).kill();
        model.select({2});
        NodeFaults(model).kill();
        QCOMPARE(requested.size(), 0);
        QCOMPARE(refused.size(), 2);
        QVERIFY(!refused.at(1).at(0).toString().isEmpty());
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(NodeFaultsTest)
#include "node_faults_test.moc"
