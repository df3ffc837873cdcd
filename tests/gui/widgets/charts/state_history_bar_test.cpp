#include "gui/widgets/charts/state_history_bar.h"

#include "tests/gui/support/images.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/times.h"

using namespace swimscope::gui;
using namespace swimscope::gui::test;
using swimscope::diagnosis::Verdict;

class StateHistoryBarTest : public QObject {
    Q_OBJECT

    static std::vector<StateSpan> unhealthyHistory() {
        return {{unixTime(0s), {Verdict::Alive}, 1},
                {unixTime(100s), {Verdict::Suspect}, 1},
                {unixTime(150s), {Verdict::Alive}, 2},
                {unixTime(180s), {Verdict::Suspect}, 2},
                {unixTime(190s), {Verdict::Dead}, 2}};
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
        strip.setHistory(unhealthyHistory(), unixTime(200'000ms));
        QCOMPARE(strip.suspicionCount(), 2);
        QVERIFY(strip.accessibleDescription().contains("2"));
        QVERIFY(!strip.accessibleName().isEmpty());
    }

    void describesRecentSpansForScreenReader() {
        StateHistoryBar strip;
        strip.setHistory(unhealthyHistory(), unixTime(200'000ms));
        const QString description = strip.accessibleDescription();
        QVERIFY2(description.indexOf("dead for") > 0 &&
                     description.indexOf("dead for") < description.indexOf("suspect for"),
                 qPrintable(description));
        QVERIFY(description.contains("incarnation 2"));
        std::vector<StateSpan> years;
        for (int i = 0; i < 150; ++i) {
            years.push_back({unixTime(i * 1s), {Verdict::Suspect}, 1});
        }
        strip.setHistory(years, unixTime(200'000ms));
        QCOMPARE(strip.accessibleDescription().count("suspect for"), 10);
    }

    void drawsUnhealthySpansThicker() {
        StateHistoryBar strip;
        strip.resize(300, strip.height());
        strip.setHistory({{unixTime(0s), {Verdict::Alive}, 1}}, unixTime(200'000ms));
        const QImage baseline = grabImage(strip);
        strip.setHistory(unhealthyHistory(), unixTime(200'000ms));
        const QImage image = grabImage(strip);
        const QColor background = baseline.pixelColor(0, 0);
        QVERIFY(countPaintedPixels(image, background) > countPaintedPixels(baseline, background));
    }

    void zoomsByKeyAndWheel() {
        StateHistoryBar strip;
        strip.resize(300, strip.height());
        strip.setHistory(unhealthyHistory(), unixTime(200'000ms));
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
