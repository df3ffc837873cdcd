#pragma once

#include <QElapsedTimer>
#include <QTimer>
#include <QWidget>
#include <optional>

#include "gui/lab/map/map_flights.h"
#include "gui/lab/map/map_keys.h"
#include "gui/lab/map/map_pointer.h"
#include "gui/lab/map/map_scene.h"
#include "gui/lab/map/painting/map_nodes_layer.h"
#include "gui/lab/map/painting/map_ripples.h"
#include "gui/lab/map/painting/map_sprites.h"

namespace swimscope::gui {

/// Widget that draws the cluster's nodes in a ring, in groups (zones) or in a matrix, together with
/// the messages in flight. MapPointer and MapKeys handle input. MapNodesLayer caches the painted
/// nodes, and animations are painted on top. A node index is a position in the frame's node list.
class LabMap final : public QWidget {
    Q_OBJECT

public:
    explicit LabMap(LabModel& model, QWidget* parent = nullptr);

    /// Sets the layout shape, or picks one by node count if `shape` is empty. A shape that cannot
    /// hold all nodes is ignored.
    void setShape(std::optional<MapShape> shape);
    /// If enabled, shows each node's actual state in the simulation. Otherwise shows the states in
    /// the member list of the viewpoint node, which the user chooses.
    void setShowActualState(bool enabled);
    /// Zooms around the given widget position, or around the center by default.
    void zoomBy(double factor, std::optional<QPointF> around = {});
    void pan(const QPointF& by);
    void zoomToFit();
    void ensureVisible(int node);
    /// Sets the node under the mouse pointer, or -1 for none.
    void setHoveredNode(int node);
    /// Sets the text shown at the bottom of the map.
    void setFooterText(const QString& note);

    const MapScene& scene() const { return m_scene; }
    const MapFlights& flights() const { return m_flights; }
    MapPointer& pointer() { return m_pointer; }
    QSize sizeHint() const override { return {640, 460}; }
    QSize minimumSizeHint() const override { return {320, 240}; }

Q_SIGNALS:
    /// Emitted after the nodes are laid out again, for example when their number or the shape
    /// changes.
    void shapeChanged();

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void showEvent(QShowEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;

private:
    void layOutNodes();
    void onFrame();
    void onNodesChanged();
    void onSelectionChanged();
    void startAnimation();
    void onAnimationTick();
    void paintRipples(QPainter& painter);
    void announceCurrentNode();
    void invalidateCache();

    LabModel& m_model;
    MapScene m_scene;
    MapNodesLayer m_nodes;
    MapSprites m_sprites;
    MapFlights m_flights;
    MapRipples m_ripples;
    std::optional<MapShape> m_requestedShape;
    QString m_footerText;
    QElapsedTimer m_wallClock;
    /// Repaints the animations between two snapshots (frames) from the simulation, so that they
    /// stay smooth when snapshots arrive slowly.
    QTimer m_animationTimer;
    qint64 m_paintedAt = 0;
    bool m_fitted = true;
    MapPointer m_pointer;
    MapKeys m_keys;
};

}  // namespace swimscope::gui
