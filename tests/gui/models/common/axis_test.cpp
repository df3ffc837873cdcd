#include "engine/common/base/axis.h"

#include "tests/gui/support/test_program.h"

class AxisTest : public QObject {
    Q_OBJECT

    using Axis = swimscope::base::Axis;

private Q_SLOTS:
    void mapsInBothDirections() {
        const Axis vertical{0, 10, 200, 100};
        QCOMPARE(vertical.toPixel(2.5), 175.0);
        QCOMPARE(vertical.toValue(175), 2.5);
        QCOMPARE(vertical.clamp(vertical.toValue(0)), 10.0);
        QCOMPARE((Axis{5, 5, 10, 20}.toPixel(5)), 10.0);
    }

    void ticksAreRoundAndIncludeBothEnds() {
        const Axis axis{0.1, 0.7, 0, 600};
        QCOMPARE(axis.tickStep(90), 0.1);
        QCOMPARE(axis.tickStep(101), 0.2);
        QCOMPARE(axis.ticks(0.1).size(), std::size_t{7});
        const Axis hour{10, 3610, 0, 600};
        QCOMPARE(hour.clockTickStep(120), 900.0);
        QCOMPARE(hour.ticks(1800, -900), (std::vector<double>{900, 2700}));
    }
};

SWIMSCOPE_GUI_TEST(AxisTest)
#include "axis_test.moc"
