#include "gui/lab/runs/run_chart.h"

#include <QSignalSpy>
#include <QtTest>

#include "gui/widgets/style/theme.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/test_program.h"

namespace {

namespace gui = swimscope::gui;
using gui::RunChart;

RunChart::Line makeRisingLine(const QString& name, double slope) {
    RunChart::Line line{name, {}, false};
    for (int i = 0; i <= 10; ++i) {
        line.points.push_back({double(i), slope * i, slope * i});
    }
    return line;
}

void populateChart(RunChart& chart) {
    chart.setTitle(QStringLiteral("False positives"));
    chart.setLines(
        {makeRisingLine(QStringLiteral("this run"), 1), makeRisingLine(QStringLiteral("other"), 3)},
        0, 10);
}

class RunChartTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void valueAtInterpolatesOrSteps() {
        RunChart::Line line = makeRisingLine(QStringLiteral("line"), 2);
        QCOMPARE(*RunChart::valueAt(line, 2.5), 5.0);
        QCOMPARE(*RunChart::valueAt(line, 99), 20.0);
        QVERIFY(!RunChart::valueAt(line, -1));
        line.steps = true;
        QCOMPARE(*RunChart::valueAt(line, 2.5), 4.0);
    }

    void reportsAccessibleValue() {
        RunChart chart;
        populateChart(chart);
        QCOMPARE(chart.accessibleName(), QStringLiteral("False positives"));
        QCOMPARE(chart.accessibleValue(), QStringLiteral("this run: 10, other: 30"));
        chart.setCrosshair(2.0);
        QVERIFY(chart.accessibleValue().contains(QStringLiteral("this run: 2, other: 6")));
    }

    void keysMoveCrosshair() {
        RunChart chart;
        populateChart(chart);
        chart.show();
        QSignalSpy moved(&chart, &RunChart::crosshairMoved);
        QTest::keyClick(&chart, Qt::Key_Home);
        QCOMPARE(*chart.crosshair(), 0.0);
        QTest::keyClick(&chart, Qt::Key_Right);
        QVERIFY(*chart.crosshair() > 0);
        QTest::keyClick(&chart, Qt::Key_End);
        QTest::keyClick(&chart, Qt::Key_Right);
        QCOMPARE(*chart.crosshair(), 10.0);
        QTest::keyClick(&chart, Qt::Key_Escape);
        QVERIFY(!chart.crosshair());
        QCOMPARE(moved.count(), 5);
    }

    void paintsBothLines() {
        RunChart chart;
        chart.resize(400, 160);
        populateChart(chart);
        const QImage image = gui::test::grabImage(chart);
        QVERIFY(gui::test::countPixels(image, gui::theme().s1) > 100);
        const int dashed = gui::test::countPixels(image, gui::theme().s5);
        QVERIFY(dashed > 50);
    }

    void emptyLineReportsNoData() {
        RunChart chart;
        chart.setLines({{QStringLiteral("this run"), {}, false}}, 0, 1);
        QCOMPARE(chart.accessibleValue(), QStringLiteral("this run: no data"));
        gui::test::grabImage(chart);
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(RunChartTest)
#include "run_chart_test.moc"
