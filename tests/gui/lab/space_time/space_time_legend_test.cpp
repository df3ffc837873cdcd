#include "gui/lab/space_time/space_time_legend.h"

#include <QtTest>

#include "gui/widgets/style/theme.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/lab_frames.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/traces.h"

namespace {

using swimscope::gui::SpaceTimeLegend;
using swimscope::gui::theme;
using swimscope::gui::test::countPixels;
using swimscope::gui::test::grabImage;

class SpaceTimeLegendTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void showsSubjectAndSamples() {
        SpaceTimeLegend legend;
        legend.setSubject(QStringLiteral("n-07"));
        legend.resize(260, legend.height());
        QVERIFY(legend.accessibleDescription().contains(QStringLiteral("reports n-07 as suspect")));
        QVERIFY(countPixels(grabImage(legend), theme().suspectFill) > 50);
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(SpaceTimeLegendTest)
#include "space_time_legend_test.moc"
