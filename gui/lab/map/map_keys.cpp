#include "gui/lab/map/map_keys.h"

#include <QKeyEvent>
#include <algorithm>
#include <optional>

#include "gui/lab/map/lab_map.h"
#include "gui/lab/map/node_faults.h"
#include "gui/lab/panels/fault_menu.h"

namespace swimscope::gui {

namespace {

constexpr double kKeyZoom = 1.25;

std::optional<MapLayout::Direction> directionForKey(int key) {
    switch (key) {
        case Qt::Key_Left:
            return MapLayout::Direction::Left;
        case Qt::Key_Right:
            return MapLayout::Direction::Right;
        case Qt::Key_Up:
            return MapLayout::Direction::Up;
        case Qt::Key_Down:
            return MapLayout::Direction::Down;
        default:
            return std::nullopt;
    }
}

}  // namespace

MapKeys::MapKeys(LabMap& map, LabModel& model) : QObject(&map), m_map(map), m_model(model) {
    map.installEventFilter(this);
}

bool MapKeys::eventFilter(QObject*, QEvent* event) {
    constexpr Qt::KeyboardModifiers kOthers =
        Qt::ControlModifier | Qt::AltModifier | Qt::MetaModifier;
    if (event->type() != QEvent::KeyPress) {
        return false;
    }
    const auto& key = static_cast<const QKeyEvent&>(*event);
    return (key.modifiers() & kOthers) == 0 &&
           (handleArrowKey(key.key()) || handleShortcut(key.key()));
}

bool MapKeys::handleArrowKey(int key) {
    const auto direction = directionForKey(key);
    if (!direction || m_map.scene().count() == 0) {
        return false;
    }
    const int from = m_map.scene().currentIndex();
    const int start = std::max(0, m_map.scene().indexOf(m_model.frame().viewpoint));
    const int to = from < 0 ? start : m_map.scene().layout.neighbor(from, *direction);
    m_model.select({m_map.scene().hostAt(to)});
    m_map.ensureVisible(to);
    return true;
}

bool MapKeys::handleShortcut(int key) {
    switch (key) {
        case Qt::Key_Return:
        case Qt::Key_Enter:
            if (m_map.scene().currentIndex() >= 0) {
                openFaultMenu(m_map, m_model,
                              m_map.mapToGlobal(
                                  m_map.scene().nodeRect(m_map.scene().currentIndex()).center()));
            }
            return true;
        case Qt::Key_Escape:
            m_map.pointer().setPartitioning(false);
            m_model.select({});
            return true;
        case Qt::Key_Plus:
        case Qt::Key_Equal:
            m_map.zoomBy(kKeyZoom);
            return true;
        case Qt::Key_Minus:
            m_map.zoomBy(1 / kKeyZoom);
            return true;
        case Qt::Key_0:
        case Qt::Key_F:
            m_map.zoomToFit();
            return true;
        case Qt::Key_K:
            NodeFaults(m_model).kill();
            return true;
        case Qt::Key_P:
            NodeFaults(m_model).pauseOrResume();
            return true;
        case Qt::Key_R:
            NodeFaults(m_model).restart();
            return true;
        case Qt::Key_L:
            NodeFaults(m_model).leave();
            return true;
        case Qt::Key_H:
            NodeFaults(m_model).heal();
            return true;
        case Qt::Key_X:
            NodeFaults(m_model).cutLinksToViewpoint();
            return true;
        default:
            return false;
    }
}

}  // namespace swimscope::gui
