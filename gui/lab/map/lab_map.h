#pragma once

#include <QElapsedTimer>
#include <QPolygonF>
#include <QTimer>
#include <QWidget>
#include <optional>

#include "gui/lab/map/map_flights.h"
#include "gui/lab/map/map_scene.h"
#include "gui/lab/map/painting/map_nodes_layer.h"
#include "gui/lab/map/painting/map_ripples.h"
#include "gui/lab/map/painting/map_sprites.h"

namespace swimscope::gui {

/// Widget that draws the cluster's nodes in a ring, in groups (zones) or in a matrix, together with
/// the messages in flight. MapNodesLayer caches the painted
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
    void zoomToFit();
    /// When enabled, the next drag draws a lasso that partitions the network.
    void setPartitioning(bool on);
    bool isPartitioning() const { return m_partitioning; }
    /// Sets the text shown at the bottom of the map.
    void setFooterText(const QString& note);

    const MapScene& scene() const { return m_scene; }
    const MapFlights& flights() const { return m_flights; }
    QSize sizeHint() const override { return {640, 460}; }
    QSize minimumSizeHint() const override { return {320, 240}; }

Q_SIGNALS:
    /// Emitted after the nodes are laid out again, for example when their number or the shape
    /// changes.
    void shapeChanged();
    void partitioningChanged(bool on);

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void showEvent(QShowEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;
    bool event(QEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void keyReleaseEvent(QKeyEvent* event) override;

private:
    enum class Drag { None, Ready, Box, Lasso, Pan };

    void pan(const QPointF& by);
    void ensureVisible(int node);
    /// Sets the node under the mouse pointer, or -1 for none.
    void setHoveredNode(int node);
    void layOutNodes();
    void onFrame();
    void onNodesChanged();
    void onSelectionChanged();
    void startAnimation();
    void onAnimationTick();
    void paintRipples(QPainter& painter);
    void announceCurrentNode();
    void invalidateCache();
    /// Paints the selection box or lasso of the current drag.
    void paintDrag(QPainter& painter) const;
    void beginDrag(const QPointF& pixel, Qt::KeyboardModifiers modifiers);
    void selectNode(int node, bool add);
    void moveSelection(MapLayout::Direction direction);
    void partitionByLasso();
    std::vector<int> nodesInLasso() const;
    void updateHover(const QPointF& pixel);
    void showToolTip(const QPoint& pos, const QPoint& global);
    void openMessageMenu(std::uint64_t serial, const QPoint& global);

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
    Drag m_drag = Drag::None;
    QPointF m_pressPos;
    QPointF m_lastPos;
    QPolygonF m_lasso;
    bool m_partitioning = false;
    bool m_spaceHeld = false;
    bool m_spacePanned = false;
    /// Serial number of the message whose tooltip is waiting for its content (0 for none), and the
    /// tooltip's position.
    std::uint64_t m_tipSerial = 0;
    QPoint m_tipAt;
};

}  // namespace swimscope::gui
