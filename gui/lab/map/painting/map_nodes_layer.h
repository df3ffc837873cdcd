#pragma once

#include <QPixmap>
#include <vector>

#include "gui/lab/map/map_scene.h"
#include "gui/lab/map/painting/map_labels.h"
#include "gui/lab/map/painting/map_sprites.h"

namespace swimscope::gui {

/// Cached pixmap of all nodes. In a grid, only the cells of changed nodes are repainted. A ring is
/// small enough to be repainted completely, including its labels.
class MapNodesLayer {
public:
    /// Forces a full repaint after a change that node styles do not reflect, such as names, theme
    /// or language.
    void invalidate() { m_invalid = true; }
    /// Updates the pixmap to match the scene. Returns the number of nodes painted.
    int sync(const MapScene& scene, MapSprites& sprites);
    /// Returns the nodes whose shape changed in the last sync().
    const std::vector<int>& changedNodes() const { return m_changedNodes; }
    const QPixmap& pixmap() const { return m_pixmap; }
    /// Paints the content of the last sync() directly with `painter`, for vector output.
    void paint(QPainter& painter, const MapScene& scene, MapSprites& sprites) const;
    const MapLabels& labels() const { return m_labels; }
    const std::vector<NodeStyle>& styles() const { return m_styles; }

private:
    void findChangedNodes(const std::vector<NodeStyle>& styles);
    bool needsFullRepaint(const MapScene& scene) const;
    void storeSceneState(const MapScene& scene);
    void paintAll(const MapScene& scene, MapSprites& sprites);
    int paintChanged(const MapScene& scene, MapSprites& sprites,
                     const std::vector<NodeStyle>& styles);

    QPixmap m_pixmap;
    MapLabels m_labels;
    std::vector<NodeStyle> m_styles;
    std::vector<int> m_changedNodes;
    MapTransform m_view;
    QSize m_size;
    double m_ratio = 0;
    sim::HostId m_current = sim::kNoHost;
    sim::HostId m_viewpoint = sim::kNoHost;
    std::vector<std::uint32_t> m_sides;
    bool m_invalid = true;
};

}  // namespace swimscope::gui
