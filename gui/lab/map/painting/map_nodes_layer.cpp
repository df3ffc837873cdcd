#include "gui/lab/map/painting/map_nodes_layer.h"

#include <QPainter>
#include <utility>

#include "gui/lab/map/painting/map_links.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/type_scale.h"

namespace swimscope::gui {

namespace {

void paintBackground(QPainter& painter, const MapScene& scene) {
    painter.setRenderHint(QPainter::Antialiasing);
    if (scene.isRing() && scene.count() > 1) {
        const double radius = scene.layout.ringRadius() * scene.view.scale();
        painter.setPen(QPen(theme().grid, 1));
        painter.setBrush(Qt::NoBrush);
        painter.drawEllipse(scene.view.toView(scene.layout.center()), radius, radius);
    }
    paintPartitionGroups(painter, scene);
    painter.setFont(fontForRole(FontRole::Tiny));
    painter.setPen(theme().text3);
    for (const MapLayout::Title& title : scene.layout.titles()) {
        painter.drawText(scene.view.toView(title.position), title.text);
    }
}

}  // namespace

bool MapNodesLayer::needsFullRepaint(const MapScene& scene) const {
    const bool namesMatter = scene.isRing() || scene.showsAllLabels();
    return m_invalid || m_sides != scene.model.frame().links->groups || m_size != scene.size ||
           m_ratio != scene.devicePixelRatio || !(m_view == scene.view) ||
           static_cast<int>(m_styles.size()) != scene.count() ||
           (namesMatter && (m_current != scene.model.currentHost() ||
                            m_viewpoint != scene.model.frame().viewpoint));
}

void MapNodesLayer::findChangedNodes(const std::vector<NodeStyle>& styles) {
    m_changedNodes.clear();
    for (std::size_t i = 0; styles.size() == m_styles.size() && i < styles.size(); ++i) {
        if (styles[i].shape != m_styles[i].shape) {
            m_changedNodes.push_back(static_cast<int>(i));
        }
    }
}

void MapNodesLayer::storeSceneState(const MapScene& scene) {
    m_invalid = false;
    m_sides = scene.model.frame().links->groups;
    m_size = scene.size;
    m_ratio = scene.devicePixelRatio;
    m_view = scene.view;
    m_current = scene.model.currentHost();
    m_viewpoint = scene.model.frame().viewpoint;
}

int MapNodesLayer::sync(const MapScene& scene, MapSprites& sprites) {
    sprites.prepare(scene.radius(), scene.cellSize(), scene.devicePixelRatio, scene.isRing());
    std::vector<NodeStyle> styles = scene.nodeStyles();
    findChangedNodes(styles);
    const bool fullRepaint = needsFullRepaint(scene);
    if (!fullRepaint && styles == m_styles) {
        return 0;
    }
    if (!fullRepaint && !scene.isRing() && !scene.showsAllLabels()) {
        return paintChanged(scene, sprites, styles);
    }
    m_styles = std::move(styles);
    storeSceneState(scene);
    paintAll(scene, sprites);
    return scene.count();
}

void MapNodesLayer::paintAll(const MapScene& scene, MapSprites& sprites) {
    const QSize pixels = scene.size * scene.devicePixelRatio;
    if (m_pixmap.size() != pixels) {
        m_pixmap = QPixmap(pixels);
    }
    m_pixmap.setDevicePixelRatio(scene.devicePixelRatio);
    m_pixmap.fill(theme().surface);
    m_labels.layOut(scene, m_styles);
    QPainter painter(&m_pixmap);
    paint(painter, scene, sprites);
}

void MapNodesLayer::paint(QPainter& painter, const MapScene& scene, MapSprites& sprites) const {
    paintBackground(painter, scene);
    const double edge = scene.pitch() + scene.radius();
    const QRectF viewport =
        QRectF(QPointF(), QSizeF(scene.size)).adjusted(-edge, -edge, edge, edge);
    for (int node = 0; node < scene.count(); ++node) {
        const QPointF at = scene.position(node);
        if (viewport.contains(at)) {
            sprites.drawNode(painter, at, m_styles[static_cast<std::size_t>(node)]);
        }
    }
    m_labels.paintStatic(painter, scene);
}

int MapNodesLayer::paintChanged(const MapScene& scene, MapSprites& sprites,
                                const std::vector<NodeStyle>& styles) {
    QPainter painter(&m_pixmap);
    int painted = 0;
    for (int node = 0; node < scene.count(); ++node) {
        const auto i = static_cast<std::size_t>(node);
        if (styles[i] == m_styles[i]) {
            continue;
        }
        const QPixmap& sprite = sprites.nodeSprite(styles[i]);
        const QPointF at = scene.position(node);
        painter.fillRect(sprites.targetRect(at, sprite), theme().surface);
        sprites.draw(painter, at, sprite);
        m_styles[i] = styles[i];
        ++painted;
    }
    return painted;
}

}  // namespace swimscope::gui
