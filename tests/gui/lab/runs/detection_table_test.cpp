#include "gui/lab/runs/detection_table.h"

#include <QtTest>

#include "gui/models/lab/lab_model.h"
#include "tests/gui/support/lab_comparisons.h"
#include "tests/gui/support/lab_frames.h"
#include "tests/gui/support/test_program.h"

namespace {

namespace sim = swimscope::sim;
namespace test = swimscope::gui::test;

class DetectionTableTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void pairsSameKillAcrossRuns() {
        swimscope::gui::LabModel model;
        model.setFrame(test::labFrame(4));
        auto comparison = test::labComparison(0, 0);
        sim::KillDetection kill;
        kill.host = 3;
        kill.killed = test::labSecond(5);
        kill.peerCount = 3;
        kill.suspected = std::chrono::seconds(1);
        comparison->baseline.detections = {kill};
        kill.suspected = std::chrono::seconds(2);
        kill.detectedBy = 3;
        kill.lastDead = std::chrono::seconds(9);
        comparison->variant.detections = {kill};
        swimscope::gui::DetectionTable table;
        table.showDetections(model, *comparison);
        QCOMPARE(table.rowCount(), 1);
        QCOMPARE(table.item(0, 0)->text(), QStringLiteral("n-03"));
        QCOMPARE(table.item(0, 2)->text(), QStringLiteral("1.00 s vs. 2.00 s"));
        QCOMPARE(table.item(0, 4)->text(), QStringLiteral("0 of 3 vs. 9.00 s"));
    }

    void marksNodeRestartedBeforeDetection() {
        swimscope::gui::LabModel model;
        model.setFrame(test::labFrame(4));
        auto comparison = test::labComparison(0, 0);
        sim::KillDetection kill;
        kill.host = 3;
        kill.peerCount = 3;
        kill.restarted = true;
        comparison->baseline.detections = {kill};
        swimscope::gui::DetectionTable table;
        table.showDetections(model, *comparison);
        QVERIFY(table.item(0, 4)->text().startsWith(QStringLiteral("restarted first")));
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(DetectionTableTest)
#include "detection_table_test.moc"
