#pragma once

#include <QPixmap>
#include <vector>

#include "gui/lab/map/map_scene.h"
#include "gui/lab/map/painting/map_labels.h"
#include "gui/lab/map/painting/map_sprites.h"

namespace swimscope::gui {

/// All nodes as one picture that is kept. Of a grid only the cells of nodes that look otherwise are
/// painted anew; a ring is small enough to be painted as a whole, with its labels.
class MapNodesLayer {
public:
    /// Something is different that looks do not tell: names, theme, language.
    void invalidate() { m_invalid = true; }
    /// Brings the picture up to the scene; how many nodes were painted.
    int sync(const MapScene& scene, MapSprites& sprites);
    /// Nodes whose shape was another one before the last sync.
    const std::vector<int>& changedNodes() const { return m_changedNodes; }
    const QPixmap& pixmap() const { return m_pixmap; }
    /// What the pixmap shows since the last sync(), as shapes.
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
