#include "gui/lab/space_time/space_time_scale.h"

#include <QtTest>

#include "tests/gui/support/test_program.h"
#include "tests/gui/support/traces.h"

namespace {

using swimscope::gui::distanceToLine;
using swimscope::gui::SpaceTimeScale;
using swimscope::gui::TraceArrow;
using swimscope::gui::test::instantFromSeconds;

SpaceTimeScale threeSecondScale() {
    return {instantFromSeconds(10), std::chrono::seconds(3), 100, 700, 50, 40};
}

class SpaceTimeScaleTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void convertsBetweenTimeAndX() {
        const SpaceTimeScale scale = threeSecondScale();
        QCOMPARE(scale.timeToX(instantFromSeconds(10)), 100.0);
        QCOMPARE(scale.timeToX(instantFromSeconds(13)), 700.0);
        QCOMPARE(scale.xToTime(400), instantFromSeconds(11.5));
        QCOMPARE(scale.xToTime(-100000), instantFromSeconds(0));
    }

    void findsNearestLane() {
        const SpaceTimeScale scale = threeSecondScale();
        QCOMPARE(scale.laneAt(50, 3), 0);
        QCOMPARE(scale.laneAt(105, 3), 1);
        QCOMPARE(scale.laneAt(200, 3), -1);
        QCOMPARE(scale.laneAt(10, 3), -1);
    }

    void lostArrowStopsShort() {
        const SpaceTimeScale scale = threeSecondScale();
        const TraceArrow arrow{0, 0, 2, instantFromSeconds(10), instantFromSeconds(11), {}};
        QCOMPARE(scale.arrowEnd(arrow, false).y(), 130.0);
        QVERIFY(scale.arrowEnd(arrow, true).y() < 130);
    }

    void measuresDistanceToSegment() {
        QCOMPARE(distanceToLine({5, 3}, {0, 0}, {10, 0}), 3.0);
        QCOMPARE(distanceToLine({13, 4}, {0, 0}, {10, 0}), 5.0);
        QCOMPARE(distanceToLine({3, 4}, {0, 0}, {0, 0}), 5.0);
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(SpaceTimeScaleTest)
#include "space_time_scale_test.moc"
