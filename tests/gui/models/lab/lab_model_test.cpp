#include "gui/models/lab/lab_model.h"

#include <QSignalSpy>
#include <QtTest>

#include "tests/gui/support/lab_frames.h"
#include "tests/gui/support/test_program.h"

namespace {

using swimscope::gui::LabModel;
using swimscope::gui::test::labFrame;
namespace sim = swimscope::sim;

class LabModelTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void ignoresOlderFrames() {
        LabModel model;
        QVERIFY(!model.hasNodes());
        const auto older = labFrame(3);
        const auto newer = labFrame(4);
        QSignalSpy changed(&model, &LabModel::frameChanged);
        model.setFrame(newer);
        model.setFrame(older);
        model.setFrame(nullptr);
        QCOMPARE(changed.count(), 1);
        QCOMPARE(model.frame().nodes.size(), std::size_t(4));
    }

    void findsNodesByNameAndId() {
        LabModel model;
        model.setFrame(labFrame(12));
        QCOMPARE(model.nodeName(12), QStringLiteral("n-12"));
        QCOMPARE(model.nodeName(13), QString());
        QCOMPARE(model.nodeName(sim::kNoHost), QString());
        QCOMPARE(model.findHost(QStringLiteral("n-07")), sim::HostId(7));
        QCOMPARE(model.findHost(QStringLiteral("nobody")), sim::kNoHost);
        QVERIFY(model.node(13) == nullptr);
    }

    void selectionDropsUnknownAndDuplicateNodes() {
        LabModel model;
        model.setFrame(labFrame(3));
        QSignalSpy changed(&model, &LabModel::selectionChanged);
        model.select({2, 3, 2, 9});
        QCOMPARE(model.selection(), (QList<sim::HostId>{2, 3}));
        QCOMPARE(model.currentHost(), sim::HostId(3));
        model.select({2, 3});
        QCOMPARE(changed.count(), 1);
        model.setFrame(labFrame(2));
        QCOMPARE(model.selection(), QList<sim::HostId>{2});
        model.clear();
        QCOMPARE(model.currentHost(), sim::kNoHost);
    }

    void endedLabKeepsLastFrameAndIgnoresRequests() {
        LabModel model;
        model.markEnded();
        QVERIFY(!model.hasEnded());
        auto frame = labFrame(3);
        frame->running = true;
        frame->canUndo = true;
        model.setFrame(frame);
        model.select({2});
        QSignalSpy changed(&model, &LabModel::frameChanged);
        model.markEnded();
        QCOMPARE(changed.count(), 1);
        QVERIFY(model.hasEnded() && model.hasNodes());
        QVERIFY(!model.frame().running && !model.frame().canUndo);
        QCOMPARE(model.currentHost(), sim::HostId(2));
        QSignalSpy requested(&model, &LabModel::commandRequested);
        model.requestFault(sim::Kill{2});
        QCOMPARE(requested.count(), 0);
        model.clear();
        QVERIFY(!model.hasEnded() && !model.hasNodes());
        model.requestCommand(sim::ResumePlayback{});
        QCOMPARE(requested.count(), 1);
    }

    void emitsNodesChangedBeforeSelectionChanged() {
        LabModel model;
        model.setFrame(labFrame(3));
        model.select({3});
        QStringList order;
        connect(&model, &LabModel::nodesChanged, this, [&] { order << "nodes"; });
        connect(&model, &LabModel::selectionChanged, this, [&] {
            order << "selection";
            QCOMPARE(model.currentHost(), sim::kNoHost);
        });
        model.clear();
        QCOMPARE(order, (QStringList{"nodes", "selection"}));
    }

    void forwardsRequests() {
        LabModel model;
        QSignalSpy requested(&model, &LabModel::commandRequested);
        model.requestFault(sim::Kill{2});
        const auto command = requested.at(0).at(0).value<sim::LabCommand>();
        const auto* action = std::get_if<sim::ApplyAction>(&command);
        QVERIFY(action != nullptr);
        QCOMPARE(sim::formatAction(action->action), std::string("kill n-0002"));
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(LabModelTest)
#include "lab_model_test.moc"
