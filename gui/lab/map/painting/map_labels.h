#pragma once

#include <QRectF>
#include <QString>
#include <vector>

#include "gui/lab/map/map_scene.h"

class QPainter;

namespace swimscope::gui {

/// Lays out and paints node labels, dropping those that would overlap. Selected and suspect nodes
/// have priority.
class MapLabels {
public:
    void layOut(const MapScene& scene, const std::vector<NodeStyle>& styles);
    /// Paints the labels that change only when a node changes state.
    void paintStatic(QPainter& painter, const MapScene& scene) const;
    /// Paints the labels that contain a countdown and change with every frame.
    void paintDynamic(QPainter& painter, const MapScene& scene) const;
    std::size_t count() const { return m_placed.size(); }
    bool hasLabel(int node) const;

private:
    struct PlacedLabel {
        int node = -1;
        QRectF box;
        bool isDynamic = false;
    };

    bool overlapsExisting(const QRectF& box) const;
    void paintLabel(QPainter& painter, const MapScene& scene, const PlacedLabel& placed) const;

    std::vector<PlacedLabel> m_placed;
    /// True if a node's name and subtitle share one line, because the nodes are too close together
    /// for two-line labels.
    bool m_inOneLine = false;
};

/// Paints one node's label in a framed box beside it. Used for a selected or hovered node that has
/// no regular label.
void paintCallout(QPainter& painter, const MapScene& scene, int node);

}  // namespace swimscope::gui
