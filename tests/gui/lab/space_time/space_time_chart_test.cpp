#include "gui/lab/space_time/space_time_chart.h"

#include <QSignalSpy>
#include <QtTest>

#include "gui/models/lab/lab_model.h"
#include "gui/widgets/style/theme.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/lab_frames.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/traces.h"

namespace {

using swimscope::gui::ArrowRole;
using swimscope::gui::LabModel;
using swimscope::gui::LaneFilter;
using swimscope::gui::MessageStyle;
using swimscope::gui::SpaceTimeChart;
using swimscope::gui::SpaceTimeInput;
using swimscope::gui::theme;
using swimscope::gui::test::countPixels;
using swimscope::gui::test::grabImage;
using swimscope::gui::test::instantFromSeconds;
using swimscope::gui::test::labFrame;
using swimscope::gui::test::suspicionAndRefutation;
namespace sim = swimscope::sim;
using std::chrono::seconds;

struct ChartFixture {
    ChartFixture() : chart(model) {
        auto frame = labFrame(6);
        frame->now = instantFromSeconds(3.2);
        frame->end = instantFromSeconds(4);
        model.setFrame(frame);
        chart.resize(800, 420);
        chart.setTrace(suspicionAndRefutation());
        chart.setWindow(instantFromSeconds(0), seconds(5));
        chart.show();
    }
    /// Returns the midpoint of the first arrow with the given role.
    QPointF arrowMidpoint(ArrowRole role) {
        for (const auto& arrow : chart.traceLayout().arrows) {
            if (arrow.role == role) {
                return (chart.scale().arrowStart(arrow) + chart.scale().arrowEnd(arrow, false)) / 2;
            }
        }
        return {};
    }
    LabModel model;
    SpaceTimeChart chart;
};

class SpaceTimeChartTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void paintsSuspicionAsBar() {
        ChartFixture fixture;
        QVERIFY(countPixels(grabImage(fixture.chart), theme().suspectFill) > 200);
    }

    void hitTestFindsArrow() {
        ChartFixture fixture;
        const int arrow =
            fixture.chart.scene().arrowAt(fixture.arrowMidpoint(ArrowRole::Suspicion));
        QVERIFY(arrow >= 0);
        QVERIFY(fixture.chart.traceLayout().arrows[static_cast<std::size_t>(arrow)].role ==
                ArrowRole::Suspicion);
        QCOMPARE(fixture.chart.scene().arrowAt({5, 5}), -1);
    }

    void hitTestSkipsHiddenArrows() {
        ChartFixture fixture;
        fixture.chart.setMessageStyleVisible(MessageStyle::Gossip, false);
        QCOMPARE(fixture.chart.scene().arrowAt(fixture.arrowMidpoint(ArrowRole::Suspicion)), -1);
        fixture.chart.setMessageStyleVisible(MessageStyle::Gossip, true);
        QVERIFY(fixture.chart.scene().arrowAt(fixture.arrowMidpoint(ArrowRole::Suspicion)) >= 0);
    }

    void clickingAxisSeeks() {
        ChartFixture fixture;
        QSignalSpy requested(&fixture.model, &LabModel::commandRequested);
        const auto x = static_cast<int>(fixture.chart.scale().timeToX(instantFromSeconds(2)));
        QTest::mouseClick(fixture.chart.viewport(), Qt::LeftButton, {}, QPoint(x, 12));
        QCOMPARE(requested.count(), 1);
        const auto command = requested.at(0).at(0).value<sim::LabCommand>();
        const auto* seek = std::get_if<sim::SeekTime>(&command);
        QVERIFY(seek != nullptr);
        QVERIFY(seek->to > instantFromSeconds(1.9) && seek->to < instantFromSeconds(2.1));
    }

    void draggingRequestsNewWindow() {
        ChartFixture fixture;
        QSignalSpy windows(&fixture.chart.input(), &SpaceTimeInput::windowRequested);
        QTest::mousePress(fixture.chart.viewport(), Qt::LeftButton, {}, {600, 200});
        QTest::mouseMove(fixture.chart.viewport(), {500, 200});
        QTest::mouseRelease(fixture.chart.viewport(), Qt::LeftButton, {}, {500, 200});
        QVERIFY(windows.count() >= 1);
        QVERIFY(fixture.chart.windowStart() > instantFromSeconds(0.5));
        QCOMPARE(fixture.chart.windowDuration(), swimscope::base::Duration(seconds(5)));
    }

    void keysPanZoomAndSelectLanes() {
        ChartFixture fixture;
        QTest::keyClick(&fixture.chart, Qt::Key_Right);
        QCOMPARE(fixture.chart.windowStart(), instantFromSeconds(0.5));
        QTest::keyClick(&fixture.chart, Qt::Key_Left);
        QTest::keyClick(&fixture.chart, Qt::Key_Left);
        QCOMPARE(fixture.chart.windowStart(), instantFromSeconds(0));
        QTest::keyClick(&fixture.chart, Qt::Key_Plus);
        QVERIFY(fixture.chart.windowDuration() < seconds(5));
        QTest::keyClick(&fixture.chart, Qt::Key_Down);
        QCOMPARE(fixture.chart.scene().currentLane, 0);
        QVERIFY(fixture.chart.accessibleDescription().contains(QStringLiteral("n-02")));
        QTest::keyClick(&fixture.chart, Qt::Key_Return);
        QCOMPARE(fixture.model.currentHost(), sim::HostId{2});
        QSignalSpy present(&fixture.chart.input(), &SpaceTimeInput::goToCurrentTimeRequested);
        QTest::keyClick(&fixture.chart, Qt::Key_Home);
        QCOMPARE(present.count(), 1);
    }

    void keepsCurrentLaneWhenLanesChange() {
        ChartFixture fixture;
        fixture.chart.setCurrentLane(3);
        fixture.chart.setLaneFilter(LaneFilter::All);
        QCOMPARE(fixture.chart.traceLayout().lanes.size(), std::size_t{6});
        QCOMPARE(fixture.chart.scene().currentLane, 3);
    }

    void scrollsToCurrentLane() {
        ChartFixture fixture;
        fixture.chart.resize(500, 180);
        fixture.chart.setLaneFilter(LaneFilter::All);
        fixture.chart.setCurrentLane(5);
        const double y = fixture.chart.scale().laneToY(5);
        QVERIFY(y > 0 && y < fixture.chart.viewport()->height());
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(SpaceTimeChartTest)
#include "space_time_chart_test.moc"
