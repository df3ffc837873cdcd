#include "gui/lab/runs/compare_view.h"

#include <QLabel>
#include <QPushButton>
#include <QSignalSpy>
#include <QStackedWidget>
#include <QtTest>

#include "gui/models/lab/lab_model.h"
#include "gui/widgets/charts/time_series_chart.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/lab_comparisons.h"
#include "tests/gui/support/lab_frames.h"
#include "tests/gui/support/test_program.h"

namespace {

namespace sim = swimscope::sim;
namespace test = swimscope::gui::test;
using swimscope::gui::CompareView;
using swimscope::gui::LabModel;
using swimscope::gui::TimeSeriesChart;

std::shared_ptr<sim::LabFrame> comparisonFrame(std::uint64_t baseline, std::uint64_t variant) {
    auto frame = test::labFrame(16);
    frame->comparison = test::labComparison(baseline, variant);
    return frame;
}

QString labelText(const CompareView& view, const char* label) {
    return view.findChild<QLabel*>(label)->text();
}

class CompareViewTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void exampleStartsComparisonAndStallsNodes() {
        LabModel model;
        model.setFrame(test::labFrame(16));
        CompareView view(model);
        view.show();
        QCOMPARE(view.findChild<QStackedWidget*>("compareStack")->currentIndex(), 0);
        QSignalSpy requested(&model, &LabModel::commandRequested);
        QTest::mouseClick(view.findChild<QPushButton*>("compareExample"), Qt::LeftButton);
        int compares = 0;
        int actions = 0;
        int resumes = 0;
        for (const auto& request : requested) {
            const auto command = request.at(0).value<sim::LabCommand>();
            compares += std::holds_alternative<sim::StartComparison>(command) ? 1 : 0;
            actions += std::holds_alternative<sim::ApplyAction>(command) ? 1 : 0;
            resumes += std::holds_alternative<sim::ResumePlayback>(command) ? 1 : 0;
        }
        QCOMPARE(compares, 1);
        QCOMPARE(actions, 2);
        QCOMPARE(resumes, 1);
    }

    void showsCountersAndCharts() {
        LabModel model;
        CompareView view(model);
        view.resize(800, 900);
        view.show();
        model.setFrame(comparisonFrame(2, 12));
        QVERIFY(labelText(view, "compareHeadline").startsWith(QStringLiteral("2 ")));
        QCOMPARE(labelText(view, "compareFigure1-1"), QStringLiteral("2"));
        QCOMPARE(labelText(view, "compareFigure1-2"), QStringLiteral("12"));
        QCOMPARE(labelText(view, "compareFigure1-3"), QStringLiteral("10 fewer"));
        auto* chart = view.findChild<TimeSeriesChart*>("compareChart0");
        QCOMPARE(chart->accessibleValue(), QStringLiteral("This run: 2, Lifeguard disabled: 12"));
        model.setFrame(comparisonFrame(3, 30));
        QCOMPARE(labelText(view, "compareFigure1-2"), QStringLiteral("30"));
        model.setFrame(test::labFrame(16));
        QCOMPARE(view.findChild<QStackedWidget*>("compareStack")->currentIndex(), 0);
    }

    void chartsShareCrosshair() {
        LabModel model;
        CompareView view(model);
        view.show();
        model.setFrame(comparisonFrame(2, 12));
        auto* first = view.findChild<TimeSeriesChart*>("compareChart0");
        auto* last = view.findChild<TimeSeriesChart*>("compareChart5");
        QTest::keyClick(first, Qt::Key_Home);
        QVERIFY(last->crosshair().has_value());
        QTest::keyClick(first, Qt::Key_Escape);
        QVERIFY(!last->crosshair().has_value());
    }

    void defersUpdatesWhileHidden() {
        LabModel model;
        CompareView view(model);
        model.setFrame(comparisonFrame(2, 12));
        QVERIFY(labelText(view, "compareHeadline").isEmpty());
        view.show();
        QVERIFY(!labelText(view, "compareHeadline").isEmpty());
    }

    void liveLabCannotBeCompared() {
        LabModel model;
        CompareView view(model);
        view.show();
        auto frame = test::labFrame(4);
        frame->live = true;
        model.setFrame(frame);
        QVERIFY(!view.findChild<QPushButton*>("compareExample")->isVisible());
        QVERIFY(labelText(view, "compareEmptyText").contains(QStringLiteral("simulation")));
    }

    void allControlsHaveAccessibleNames() {
        LabModel model;
        CompareView view(model);
        view.show();
        QCOMPARE(test::findUnnamedWidgets(view), QStringList());
        model.setFrame(comparisonFrame(2, 12));
        QCOMPARE(test::findUnnamedWidgets(view), QStringList());
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(CompareViewTest)
#include "compare_view_test.moc"
