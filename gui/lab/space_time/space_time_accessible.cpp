#include "gui/lab/space_time/space_time_accessible.h"

#include "gui/lab/space_time/space_time_chart.h"
#include "gui/lab/space_time/trace_text.h"
#include "gui/widgets/accessible_items.h"

namespace swimscope::gui {
namespace {

/// Returns a lane's rectangle in widget coordinates.
QRect laneRect(const SpaceTimeChart& chart, int lane) {
    const SpaceTimeScale mapping = chart.scale();
    return QRectF(0, mapping.laneToY(lane) - mapping.laneHeight / 2, chart.viewport()->width(),
                  mapping.laneHeight)
        .toRect();
}

struct AccessibleLaneItems {
    using Widget = SpaceTimeChart;
    using Key = int;
    static constexpr QAccessible::Role kRole = QAccessible::ListItem;

    static int count(const SpaceTimeChart& chart) {
        return static_cast<int>(chart.traceLayout().lanes.size());
    }
    static int current(const SpaceTimeChart& chart) { return chart.scene().currentLane; }
    static int at(const SpaceTimeChart& chart, const QPoint& pos) {
        return chart.scale().laneAt(pos.y(), count(chart));
    }

    static bool contains(const SpaceTimeChart& chart, int lane) { return lane < count(chart); }
    static QString text(const SpaceTimeChart& chart, int lane) {
        return TraceText::formatLane(chart.scene().model,
                                     chart.traceLayout().lanes[static_cast<std::size_t>(lane)]);
    }
    static QRect rect(const SpaceTimeChart& chart, int lane) {
        const QRect box = laneRect(chart, lane);
        return {chart.mapToGlobal(box.topLeft()), box.size()};
    }
    static void fillState(const SpaceTimeChart& chart, int lane, QAccessible::State& state) {
        state.selected = current(chart) == lane;
        state.focused = state.selected && chart.hasFocus();
        state.offscreen = !chart.rect().intersects(laneRect(chart, lane));
    }
};

}  // namespace

void installSpaceTimeAccessible() {
    installAccessible<SpaceTimeChart, AccessibleList<AccessibleLaneItems>>();
}

}  // namespace swimscope::gui
