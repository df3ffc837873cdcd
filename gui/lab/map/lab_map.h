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

/// The cluster as one painted picture: nodes in a ring, in zones or in a matrix, what flies between
/// them. MapPointer and MapKeys are what can be done to it. Nodes are a picture that is kept
/// (MapNodesLayer); what moves is painted over it. Nodes are numbered from 0, as in the frame.
/// It is one class because a picture is painted from one scene, whatever changes it.
class LabMap final : public QWidget {
    Q_OBJECT

public:
    explicit LabMap(LabModel& model, QWidget* parent = nullptr);

    /// Nothing: what suits the number of nodes. What does not fit is not taken.
    void setShape(std::optional<MapShape> shape);
    MapShape shape() const { return m_scene.layout.shape(); }
    /// By the truth instead of the viewpoint's belief.
    void setShowActualState(bool enabled);
    /// The next drag draws a partition.
    void setPartitioning(bool on);
    bool isPartitioning() const { return m_partitioning; }
    /// Around a pixel; without one around the middle.
    void zoomBy(double factor, std::optional<QPointF> around = {});
    void pan(const QPointF& by);
    void zoomToFit();
    void ensureVisible(int node);
    /// The pointer is over this node; -1 for none.
    void setHoveredNode(int node);
    /// A sentence at the foot of the map.
    void setNote(const QString& note);

    const MapScene& scene() const { return m_scene; }
    const MapFlights& flights() const { return m_flights; }
    /// On the screen; for tests and screen readers.
    QRect nodeRect(int node) const;
    QString nodeDescription(int node) const;
    int currentIndex() const { return m_scene.indexOf(m_model.current()); }
    /// Node under a pixel, -1 for none.
    int nodeAt(const QPointF& pixel) const;
    QSize sizeHint() const override { return {640, 460}; }
    QSize minimumSizeHint() const override { return {320, 240}; }

Q_SIGNALS:
    /// The lab stands elsewhere: another number of nodes, another shape.
    void shapeChanged();
    void partitioningChanged(bool on);
    void messageSelected(quint64 serial);
    void detailsRequested(swimscope::sim::HostId host);

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void showEvent(QShowEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;
    void focusOutEvent(QFocusEvent* event) override;

private:
    void arrange();
    void onFrame();
    void onNodes();
    void onSelection();
    void startAnimation();
    void onAnimationTick();
    void paintRipples(QPainter& painter);
    void paintEmpty(QPainter& painter);
    void announce(int node);
    void invalidateCache();

    LabModel& m_model;
    MapScene m_scene;
    MapNodesLayer m_nodes;
    MapSprites m_sprites;
    MapFlights m_flights;
    MapRipples m_ripples;
    std::optional<MapShape> m_requestedShape;
    QString m_note;
    QElapsedTimer m_wallClock;
    /// Between frames that come slowly.
    QTimer m_animationTimer;
    qint64 m_paintedAt = 0;
    bool m_fitted = true;
    bool m_partitioning = false;
    MapPointer m_pointer;
    MapKeys m_keys;
};

}  // namespace swimscope::gui
