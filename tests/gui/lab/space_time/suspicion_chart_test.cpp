#include "gui/lab/space_time/suspicion_chart.h"

#include <QtTest>

#include "gui/widgets/style/theme.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/lab_frames.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/traces.h"

namespace {

using swimscope::gui::SuspicionChart;
using swimscope::gui::SuspicionCount;
using swimscope::gui::theme;
using swimscope::gui::test::countPixels;
using swimscope::gui::test::grabImage;
using swimscope::gui::test::instantFromSeconds;

class SuspicionChartTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void plotsSuspicionCounts() {
        SuspicionChart chart;
        chart.resize(260, chart.height());
        QCOMPARE(countPixels(grabImage(chart), theme().suspF), 0);
        chart.setCounts({{instantFromSeconds(1), 0, 0},
                         {instantFromSeconds(2), 7, 0},
                         {instantFromSeconds(3), 2, 5}},
                        instantFromSeconds(1), instantFromSeconds(4), instantFromSeconds(4));
        QCOMPARE(chart.peakCount(), 7);
        QVERIFY(chart.accessibleDescription().contains(QStringLiteral("7")));
        QVERIFY(countPixels(grabImage(chart), theme().suspF) > 20);
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(SuspicionChartTest)
#include "suspicion_chart_test.moc"
