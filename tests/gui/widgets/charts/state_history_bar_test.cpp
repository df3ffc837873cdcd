#include "gui/widgets/charts/state_history_bar.h"

#include "tests/gui/support/images.h"
#include "tests/gui/support/test_program.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;
using swimscope::diagnosis::Verdict;

class StateHistoryBarTest : public QObject {
    Q_OBJECT

    static std::vector<StateSpan> unhealthyHistory() {
        return {{0, {Verdict::Alive}, 1},
                {100'000, {Verdict::Suspect}, 1},
                {150'000, {Verdict::Alive}, 2},
                {180'000, {Verdict::Suspect}, 2},
                {190'000, {Verdict::Dead}, 2}};
    }

private Q_SLOTS:
    void paintsWithoutHistory() {
        StateHistoryBar strip;
        strip.resize(300, strip.height());
        QVERIFY(!grabImage(strip).isNull());
        QCOMPARE(strip.suspicionCount(), 0);
    }

    void countsSuspicions() {
        StateHistoryBar strip;
        strip.setHistory(unhealthyHistory(), 200'000);
        QCOMPARE(strip.suspicionCount(), 2);
        QVERIFY(strip.accessibleDescription().contains("2"));
        QVERIFY(!strip.accessibleName().isEmpty());
    }

    void describesRecentSpansForScreenReader() {
        StateHistoryBar strip;
        strip.setHistory(unhealthyHistory(), 200'000);
        const QString description = strip.accessibleDescription();
        QVERIFY2(description.indexOf("dead for") > 0 &&
                     description.indexOf("dead for") < description.indexOf("suspect for"),
                 qPrintable(description));
        QVERIFY(description.contains("incarnation 2"));
        std::vector<StateSpan> years;
        for (int i = 0; i < 150; ++i) {
            years.push_back({i * 1000, {Verdict::Suspect}, 1});
        }
        strip.setHistory(years, 200'000);
        QCOMPARE(strip.accessibleDescription().count("suspect for"), 10);
    }

    void drawsUnhealthySpansThicker() {
        StateHistoryBar strip;
        strip.resize(300, strip.height());
        strip.setHistory({{0, {Verdict::Alive}, 1}}, 200'000);
        const QImage baseline = grabImage(strip);
        strip.setHistory(unhealthyHistory(), 200'000);
        const QImage image = grabImage(strip);
        const QColor background = baseline.pixelColor(0, 0);
        QVERIFY(countPaintedPixels(image, background) > countPaintedPixels(baseline, background));
    }

    void zoomsByKeyAndWheel() {
        StateHistoryBar strip;
        strip.resize(300, strip.height());
        strip.setHistory(unhealthyHistory(), 200'000);
        const QImage full = grabImage(strip);
        QTest::keyClick(&strip, Qt::Key_Plus);
        QVERIFY(grabImage(strip) != full);
        QTest::keyClick(&strip, Qt::Key_Minus);
        QCOMPARE(grabImage(strip), full);
        QWheelEvent wheel(QPointF(10, 10), QPointF(10, 10), {}, {0, 120}, Qt::NoButton,
                          Qt::NoModifier, Qt::NoScrollPhase, false);
        QCoreApplication::sendEvent(&strip, &wheel);
        QVERIFY(grabImage(strip) != full);
    }
};

SWIMSCOPE_GUI_TEST(StateHistoryBarTest)
#include "state_history_bar_test.moc"
