#include "gui/lab/space_time/space_time_paint.h"

#include <QtTest>

#include "gui/widgets/style/theme.h"
#include "tests/gui/support/images.h"
#include "tests/gui/support/lab_frames.h"
#include "tests/gui/support/test_program.h"
#include "tests/gui/support/traces.h"

namespace {

using swimscope::gui::arrowColor;
using swimscope::gui::paintArrow;
using swimscope::gui::paintStateSegment;
using swimscope::gui::theme;
using swimscope::gui::test::countPixels;
using swimscope::gui::test::renderImage;
namespace sim = swimscope::sim;
using swimscope::swim::State;

class SpaceTimePaintTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void arrowColorFollowsReportedState() {
        sim::TraceMessage message;
        message.kind = sim::MessageKind::Ping;
        QCOMPARE(arrowColor(message), theme().series1);
        message.update = sim::TraceUpdate{State::Suspect, 1};
        QCOMPARE(arrowColor(message), theme().suspectText);
        message.update->state = State::Alive;
        QCOMPARE(arrowColor(message), theme().aliveText);
        message.update->state = State::Dead;
        QCOMPARE(arrowColor(message), theme().deadText);
    }

    void lostMessageEndsInCross() {
        sim::TraceMessage message;
        const auto render = [&message] {
            return renderImage({100, 40}, theme().surface, [&message](QPainter& painter) {
                paintArrow(painter, {10, 20}, {80, 20}, message, true);
            });
        };
        QCOMPARE(countPixels(render(), theme().deadOutline), 0);
        message.lost = true;
        QVERIFY(countPixels(render(), theme().deadOutline) > 0);
    }

    void suspectSegmentIsThickerThanAlive() {
        const auto pixelCount = [](std::optional<State> state, bool absent, const QColor& color) {
            return countPixels(renderImage({100, 20}, theme().surface,
                                           [&](QPainter& painter) {
                                               paintStateSegment(painter, 0, 100, 10, state,
                                                                 absent);
                                           }),
                               color);
        };
        const int alive = pixelCount(State::Alive, false, theme().aliveFill);
        const int suspect = pixelCount(State::Suspect, false, theme().suspectFill);
        QVERIFY(alive > 0);
        QVERIFY(suspect > 2 * alive);
        QCOMPARE(pixelCount(State::Alive, true, theme().aliveFill), 0);
    }
};

}  // namespace

SWIMSCOPE_GUI_TEST(SpaceTimePaintTest)
#include "space_time_paint_test.moc"
