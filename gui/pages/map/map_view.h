#pragma once

#include <QAbstractScrollArea>
#include <QHash>
#include <QPixmap>
#include <QTimer>
#include <QVariantAnimation>
#include <functional>
#include <optional>
#include <utility>
#include <vector>

#include "gui/pages/map/map_painter.h"

namespace swimscope::gui {

/// Shows a MapSnapshot and animates packets on it. The scene is cached in a pixmap, so a frame
/// repaints only the surroundings of the packets. It is a scroll area for RowMenu, and never
/// scrolls.
class MapView : public QAbstractScrollArea {
    Q_OBJECT

public:
    explicit MapView(QWidget* parent = nullptr);

    const MapScene& scene() const { return m_scene; }
    void setSnapshot(MapSnapshot map, MapHost host);
    void setSelection(QSet<NodeName> selection, std::optional<NodeName> current);
    void setMessage(const events::MessageRef& message);
    void setPacketNote(const QString& note, bool hasPackets);

    /// Ignores a packet with an end that is not shown, or whose peers are all filtered out.
    void addPacket(const MapPacket& packet);
    void clearPackets();
    /// Replaces the steady clock with which the packets move.
    void setAnimationClock(std::function<base::Instant()> clock);
    /// While still, the packets keep their places and no frames are drawn.
    void setStill(bool isStill);
    bool isStill() const { return m_isStill; }
    std::vector<PacketFlight> flights() const;
    /// Returns plain text about the node or the packets at a position in the viewport.
    QString describePosition(const QPoint& position) const;

    /// Returns an empty rectangle if the node is not shown.
    QRect findNodeRect(const NodeName& name) const;
    QVariant inputMethodQuery(Qt::InputMethodQuery query) const override;

Q_SIGNALS:
    void nodeActivated(const NodeName& name);
    void formChanged();

protected:
    /// Returns plain text for tooltips and screen readers.
    virtual QString describeNode(const NodeName& name) const = 0;
    /// With `isToggle`, adds the node to the selection or removes it.
    virtual void selectNode(const NodeName& name, bool isToggle) = 0;

    void focusInEvent(QFocusEvent* event) override;
    void focusOutEvent(QFocusEvent*) override { invalidate(); }
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    bool viewportEvent(QEvent* event) override;

private:
    void updateLayout();
    void invalidate();
    void renderScene();
    void startTransition();
    MapScene interpolateScene() const;
    std::optional<QLineF> findRoute(const MapPacket& packet) const;
    void advanceFrame();
    QRect toViewport(const QRectF& rect) const;
    std::optional<NodeName> findNodeAt(const QPoint& position) const;

    MapScene m_scene;
    std::optional<NodeName> m_current;
    Qt::FocusReason m_focusReason = Qt::NoFocusReason;
    /// Widget pixels per layout pixel.
    double m_scale = 1;
    /// Null if it is out of date.
    QPixmap m_cache;
    /// Moves the nodes from `m_origins` to their new places.
    QVariantAnimation m_transition;
    QHash<NodeName, QPointF> m_origins;
    PacketSchedule m_schedule;
    std::vector<PacketSprite> m_sprites;
    /// The bounds of each sprite, and the summary of its packet.
    std::vector<std::pair<QRectF, base::Phrase>> m_spriteSummaries;
    QTimer m_frameTimer;
    std::function<base::Instant()> m_clock;
    bool m_isStill = false;
};

}  // namespace swimscope::gui
