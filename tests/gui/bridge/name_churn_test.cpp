#include "tests/gui/support/churning_cluster.h"
#include "tests/gui/support/test_program.h"

/// Tests a cluster whose node names keep changing. name_churn_day_test.cpp measures its memory use.
class NameChurnTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void reportsEachChangeOnceAndRemovesFormerNodes() {
        using swimscope::gui::test::ChurningCluster;
        ChurningCluster churn;
        churn.run(std::chrono::minutes(2));
        const swimscope::gui::NodeName killed(ChurningCluster::workerName(4));
        const swimscope::gui::NodeName left(ChurningCluster::workerName(5));
        const auto& connectivity = churn.models->connectivity;
        QVERIFY(churn.models->nodes.record(left) != nullptr);
        QVERIFY(connectivity.indexOf(killed) >= 0);
        churn.run(std::chrono::minutes(12));
        QCOMPARE(QString::fromStdString(churn.findMiscountedChange()), QString());
        QVERIFY(churn.models->nodes.record(left) == nullptr);
        QCOMPARE(connectivity.indexOf(killed), -1);
        QCOMPARE(connectivity.indexOf(left), -1);
        QVERIFY(churn.recorded.hosts.back()->status().matrix.observers().size() < 50);
    }
};

SWIMSCOPE_GUI_TEST(NameChurnTest)
#include "name_churn_test.moc"
