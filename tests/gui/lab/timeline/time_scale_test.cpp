#include "gui/lab/timeline/time_scale.h"

#include <QtTest>

#include "tests/gui/support/test_program.h"

namespace {

using swimscope::gui::clusterMarks;
using swimscope::gui::TimeScale;
namespace base = swimscope::base;
namespace sim = swimscope::sim;
using std::chrono::seconds;

sim::TimelineMark markAt(int second, sim::TimelineMarkKind kind) {
    return {base::Instant(seconds(second)), 0, kind, 1, 2};
}

class TimeScaleTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void convertsBetweenTimeAndPixels() {
        const TimeScale scale(seconds(60), 10, 600);
        QCOMPARE(scale.timeToX(base::Instant(seconds(30))), 310.0);
        QVERIFY(scale.xToTime(310) == base::Instant(seconds(30)));
        QVERIFY(scale.xToTime(-50) == base::Instant{});
        QVERIFY(scale.xToTime(5000) == base::Instant(seconds(60)));
        QCOMPARE(scale.timeToX(base::Instant(seconds(100))), 610.0);
    }

    void ticksAreRound() {
        const auto ticks = TimeScale(seconds(60), 0, 600).ticks(64);
        QCOMPARE(ticks.size(), std::size_t(7));
        QVERIFY(ticks[1] == base::Instant(seconds(10)));
        QVERIFY(ticks.back() == base::Instant(seconds(60)));
    }

    void spanGrowsInSteps() {
        const auto span = [](int known) {
            return TimeScale::computeSpan(seconds(60), base::Instant(seconds(known)));
        };
        QVERIFY(span(5) == seconds(60));
        QVERIFY(span(60) == seconds(60));
        QVERIFY(span(61) == seconds(90));
        QVERIFY(span(89) == seconds(90));
        QVERIFY(span(1000) == seconds(1200));
    }

    void mergesNearbyMarksByPriority() {
        const TimeScale scale(seconds(60), 0, 600);
        const auto clusters = clusterMarks(
            {markAt(0, sim::TimelineMarkKind::Started),
             markAt(20, sim::TimelineMarkKind::Suspected), markAt(21, sim::TimelineMarkKind::Died),
             markAt(21, sim::TimelineMarkKind::Suspected)},
            scale, 14);
        QCOMPARE(clusters.size(), std::size_t(2));
        QCOMPARE(clusters[1].count, std::size_t(3));
        QCOMPARE(clusters[1].first, std::size_t(1));
        QVERIFY(clusters[1].mark.kind == sim::TimelineMarkKind::Died);
        QCOMPARE(clusters[1].x, 200.0);
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(TimeScaleTest)
#include "time_scale_test.moc"
