#include "gui/lab/map/map_accessible.h"

#include "gui/lab/map/lab_map.h"
#include "gui/lab/map/map_text.h"
#include "gui/widgets/accessible_items.h"

namespace swimscope::gui {
namespace {

struct AccessibleMapItems {
    using Widget = LabMap;
    using Key = int;
    static constexpr QAccessible::Role kRole = QAccessible::ListItem;

    static int count(const LabMap& map) { return map.scene().count(); }
    static int current(const LabMap& map) { return map.scene().currentIndex(); }
    static int at(const LabMap& map, const QPoint& pos) { return map.scene().nodeAt(pos); }

    static bool contains(const LabMap& map, int node) { return node < count(map); }
    static QString text(const LabMap& map, int node) {
        return MapText::describeNode(map.scene(), node);
    }
    static QRect rect(const LabMap& map, int node) {
        const QRect box = map.scene().nodeRect(node);
        return {map.mapToGlobal(box.topLeft()), box.size()};
    }
    static void fillState(const LabMap& map, int node, QAccessible::State& state) {
        const bool isCurrent = current(map) == node;
        state.multiSelectable = true;
        state.selected = map.scene().nodeStyle(node).selected || isCurrent;
        state.focused = isCurrent && map.hasFocus();
        state.offscreen = !map.rect().intersects(map.scene().nodeRect(node));
    }
};

}  // namespace

void installMapAccessible() {
    installAccessible<LabMap, AccessibleList<AccessibleMapItems>>();
}

}  // namespace swimscope::gui
