#include "gui/lab/space_time/space_time_accessible.h"

#include "gui/lab/space_time/space_time_chart.h"
#include "gui/widgets/accessible_items.h"

namespace swimscope::gui {
namespace {

struct AccessibleLaneItems {
    using Widget = SpaceTimeChart;
    using Key = int;
    static constexpr QAccessible::Role kRole = QAccessible::ListItem;

    static int count(const SpaceTimeChart& chart) {
        return static_cast<int>(chart.traceLayout().lanes.size());
    }
    static int current(const SpaceTimeChart& chart) { return chart.currentLane(); }
    static int at(const SpaceTimeChart& chart, const QPoint& pos) {
        return chart.scale().laneAt(pos.y(), count(chart));
    }

    static bool contains(const SpaceTimeChart& chart, int lane) { return lane < count(chart); }
    static QString text(const SpaceTimeChart& chart, int lane) {
        return chart.laneDescription(lane);
    }
    static QRect rect(const SpaceTimeChart& chart, int lane) {
        const QRect box = chart.laneRect(lane);
        return {chart.mapToGlobal(box.topLeft()), box.size()};
    }
    static void fillState(const SpaceTimeChart& chart, int lane, QAccessible::State& state) {
        state.selected = current(chart) == lane;
        state.focused = state.selected && chart.hasFocus();
        state.offscreen = !chart.rect().intersects(chart.laneRect(lane));
    }
};

}  // namespace

void installSpaceTimeAccessible() {
    installAccessible<SpaceTimeChart, AccessibleList<AccessibleLaneItems>>();
}

}  // namespace swimscope::gui
