#include "gui/widgets/charts/rtt_chart.h"

#include "gui/widgets/style/theme.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;

class RttChartTest : public QObject {
    Q_OBJECT

    static std::vector<RttSample> constantSamples(int count, double rtt) {
        std::vector<RttSample> samples;
        for (int i = 0; i < count; ++i) {
            samples.push_back({i * 1000, rtt});
        }
        return samples;
    }

private Q_SLOTS:
    void initTestCase() { QLocale::setDefault(QLocale(QLocale::English, QLocale::UnitedStates)); }

    void showsPlaceholderWithoutSamples() {
        RttChart chart;
        QVERIFY(!chart.accessibleDescription().isEmpty());
        chart.resize(300, chart.height());
        const QImage image = grabImage(chart);
        QVERIFY(countPaintedPixels(image, image.pixelColor(299, 0)) > 20);
        QCOMPARE(countPixels(image, theme().s1), 0);
    }

    void drawsTheLine() {
        RttChart chart;
        chart.resize(300, chart.height());
        chart.setSamples(constantSamples(50, 3), 50000);
        QVERIFY(countPixels(grabImage(chart), theme().s1) > 5);
        QVERIFY(chart.accessibleDescription().contains("50"));
    }

    void marksMissedPingsByShape() {
        RttChart chart;
        chart.resize(300, chart.height());
        chart.setSamples(constantSamples(50, 3), 50000);
        const QImage baseline = grabImage(chart);
        auto samples = constantSamples(50, 3);
        samples[20].rttMs = -1;
        chart.setSamples(samples, 50000);
        QVERIFY(grabImage(chart) != baseline);
    }

    void fitsLongAxisLabels() {
        // A painted pixel in the leftmost column would mean that an axis label is clipped.
        RttChart chart;
        chart.resize(300, chart.height());
        for (const double rtt : {0.03, 3.0, 1500.0, 30000.0}) {
            chart.setSamples(constantSamples(50, rtt), 50000);
            const QImage image = grabImage(chart);
            QCOMPARE(
                countPaintedPixels(image.copy(0, 0, 1, image.height()), image.pixelColor(299, 0)),
                0);
        }
    }

    void dropsSamplesOutsideSpan() {
        RttChart chart;
        chart.setSamples({{0, 100}, {10'000'000, 1}}, 10'000'000);
        QVERIFY2(chart.accessibleDescription().contains("1"),
                 qPrintable(chart.accessibleDescription()));
        chart.setSamples({}, 0);
        QVERIFY(!chart.accessibleDescription().contains("1"));
    }

    void showsTheValueUnderThePointer() {
        RttChart chart;
        chart.resize(300, chart.height());
        chart.setSamples(constantSamples(50, 3), 50000);
        const QImage before = grabImage(chart);
        QMouseEvent move(QEvent::MouseMove, QPointF(150, 40), QPointF(150, 40), Qt::NoButton,
                         Qt::NoButton, Qt::NoModifier);
        QCoreApplication::sendEvent(&chart, &move);
        QVERIFY(grabImage(chart) != before);
        QEvent leave(QEvent::Leave);
        QCoreApplication::sendEvent(&chart, &leave);
        QCOMPARE(grabImage(chart), before);
    }

    void describesValuesForScreenReader() {
        RttChart chart;
        auto samples = constantSamples(50, 3);
        samples[20].rttMs = -1;
        samples[49].rttMs = 8.5;
        chart.setSamples(samples, 52000);
        const QString description = chart.accessibleDescription();
        QVERIFY2(description.contains("8.5 ms") && description.contains("median 3.0 ms") &&
                     description.contains("3.0 s ago"),
                 qPrintable(description));
        chart.setSamples({{0, -1}}, 1000);
        QVERIFY(chart.accessibleDescription().contains("no response"));
    }

    void roundsAxisMaximum() {
        QCOMPARE(RttChart::roundUpAxisMax(0), 1.0);
        QCOMPARE(RttChart::roundUpAxisMax(0.4), 0.5);
        QCOMPARE(RttChart::roundUpAxisMax(1), 1.0);
        QCOMPARE(RttChart::roundUpAxisMax(2.1), 3.0);
        QCOMPARE(RttChart::roundUpAxisMax(70), 100.0);
    }
};

SWIMSCOPE_GUI_TEST(RttChartTest)
#include "rtt_chart_test.moc"
