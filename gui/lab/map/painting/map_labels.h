#pragma once

#include <QRectF>
#include <QString>
#include <vector>

#include "gui/lab/map/map_scene.h"

class QPainter;

namespace swimscope::gui {

/// The names beside the nodes, thinned out until none covers another: who is in doubt goes first.
class MapLabels {
public:
    void layOut(const MapScene& scene, const std::vector<NodeStyle>& styles);
    /// Those that stay as they are until somebody changes.
    void paintStatic(QPainter& painter, const MapScene& scene) const;
    /// Those whose words change with time.
    void paintDynamic(QPainter& painter, const MapScene& scene) const;
    std::size_t count() const { return m_placed.size(); }
    bool has(int node) const;

private:
    struct PlacedLabel {
        int node = -1;
        QRectF box;
        bool isDynamic = false;
    };

    bool overlapsExisting(const QRectF& box) const;
    void paintLabel(QPainter& painter, const MapScene& scene, const PlacedLabel& placed) const;

    std::vector<PlacedLabel> m_placed;
    /// Name and note stand beside each other where lines are too near.
    bool m_inOneLine = false;
};

/// A name with its words on a plate of its own, beside the node, wherever there is room: for one
/// among thousands.
void paintCallout(QPainter& painter, const MapScene& scene, int node);

}  // namespace swimscope::gui
