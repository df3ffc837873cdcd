#include "gui/widgets/charts/sparkline.h"

#include "tests/gui/support/images.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;

class SparklineTest : public QObject {
    Q_OBJECT

    static QImage renderSamples(const std::vector<RttSample>& samples, double scale = 10) {
        return renderImage({60, 20}, Qt::white, [&](QPainter& painter) {
            paintSparkline(painter, QRectF(4, 4, 52, 12), samples, scale, Qt::black);
        });
    }
    static int paintedPixels(const std::vector<RttSample>& samples, double scale = 10) {
        return countPaintedPixels(renderSamples(samples, scale), Qt::white);
    }

private Q_SLOTS:
    void drawsNothingWithoutSamples() {
        QCOMPARE(paintedPixels({}), 0);
        QCOMPARE(paintedPixels({{0, 5}}, 0), 0);
    }

    void drawsOneSampleAsADotAtTheRight() {
        const QImage image = renderSamples({{0, 5}});
        QVERIFY(countPaintedPixels(image, Qt::white) > 0);
        QCOMPARE(countPaintedPixels(image.copy(0, 0, 50, 20), Qt::white), 0);
    }

    void drawsManySamplesInsideItsRectangle() {
        std::vector<RttSample> samples;
        for (int i = 0; i < 500; ++i) {
            samples.push_back({i, i % 3 == 0 ? 500.0 : 2.0});
        }
        const QImage image = renderSamples(samples);
        QVERIFY(countPaintedPixels(image, Qt::white) > 100);
        QCOMPARE(countPaintedPixels(image.copy(0, 0, 60, 2), Qt::white), 0);
        QCOMPARE(countPaintedPixels(image.copy(0, 0, 2, 20), Qt::white), 0);
    }

    void leavesAGapForAMissedPing() {
        const std::vector<RttSample> full(40, RttSample{0, 5});
        std::vector<RttSample> withGap = full;
        for (std::size_t i = 10; i < 30; ++i) {
            withGap[i].rttMs = -1;
        }
        QVERIFY(paintedPixels(withGap) < paintedPixels(full) * 3 / 4);
    }

    void drawsNothingWhenEveryPingWasMissed() {
        QCOMPARE(paintedPixels(std::vector<RttSample>(10, RttSample{0, -1})), 0);
    }
};

SWIMSCOPE_GUI_TEST(SparklineTest)
#include "sparkline_test.moc"
