#include "gui/widgets/charts/time_series_chart.h"

#include <QAccessible>

#include "tests/gui/support/images.h"
#include "tests/gui/support/painted_text.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;

class TimeSeriesChartTest : public QObject {
    Q_OBJECT

    static QString readValue(TimeSeriesChart& chart) {
        return QAccessible::queryAccessibleInterface(&chart)->text(QAccessible::Value);
    }

private Q_SLOTS:
    void initTestCase() { QLocale::setDefault(QLocale(QLocale::English, QLocale::UnitedStates)); }

    void keysReadEachKindOfSeries() {
        TimeSeriesChart chart;
        const std::vector<TimeSeries::Point> points{{0, 0}, {1.5, 3}, {100, 7}};
        chart.setSeries({{"line", points},
                         {"steps", points, TimeSeries::Kind::Steps},
                         {"samples", points, TimeSeries::Kind::Samples},
                         {"empty"}},
                        0, 100);
        QCOMPARE(readValue(chart), QString("line: 7, steps: 7, samples: 7, empty: no data"));
        QTest::keyClick(&chart, Qt::Key_Home);
        QTest::keyClick(&chart, Qt::Key_Right);
        QCOMPARE(readValue(chart),
                 QString("1.00 s, line: 2, steps: 0, samples: 3, empty: no data"));
        QTest::keyClick(&chart, Qt::Key_Escape);
        QVERIFY(!chart.crosshair());
    }

    void paintsLinesAndFailures() {
        TimeSeriesChart chart;
        chart.resize(400, 160);
        chart.setSeries({{"a", {{0, 1}, {4, 2}, {5}, {6, 2}}},
                         {"b", {{0, 3}, {10, 9}}, TimeSeries::Kind::Continuous, &Theme::series5}},
                        0, 10);
        const QImage image = grabImage(chart);
        QVERIFY(countPixels(image, theme().series1) > 50);
        QVERIFY(countPixels(image, theme().series5) > 50);
        for (int i = 0; i < 200 && chart.crosshair().value_or(10) > 5; ++i) {
            QTest::keyClick(&chart, Qt::Key_Left);
        }
        QVERIFY(readValue(chart).contains("a: no response"));
    }

    void labelsAnAxisThatContainsThePeak() {
        TimeSeriesChart chart;
        chart.resize(300, 112);
        chart.setValueAxis([](double value) { return QString::number(value); }, 0);
        for (const double peak : {0.03, 0.23, 22.94, 1500.0, 30000.0}) {
            chart.setSeries({{"a", {{0, peak / 50, peak}}}}, 0, 60);
            const double top = chart.valueAxis().to;
            QVERIFY(top >= peak && top < 2 * peak);
            QVERIFY(std::ranges::any_of(paintedTexts(chart), [&](const PaintedText& label) {
                return label.text == QString::number(top) && label.bounds.left() >= 0;
            }));
        }
    }
};

SWIMSCOPE_GUI_TEST(TimeSeriesChartTest)
#include "time_series_chart_test.moc"
