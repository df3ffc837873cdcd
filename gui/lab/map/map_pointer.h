#pragma once

#include <QObject>
#include <QPoint>
#include <QPolygonF>
#include <cstdint>
#include <vector>

class QContextMenuEvent;
class QMouseEvent;
class QPainter;

namespace swimscope::gui {

class LabMap;
class LabModel;

/// Mouse handler for the map: selects nodes and messages, draws selection boxes and partition
/// lassos, pans (middle button or Space), zooms, and shows tooltips and context menus.
class MapPointer final : public QObject {
    Q_OBJECT

public:
    /// Installs the handler as an event filter on `map`.
    MapPointer(LabMap& map, LabModel& model);
    /// Paints the selection box or lasso of the current drag.
    void paint(QPainter& painter) const;
    /// When enabled, the next drag draws a lasso that partitions the network.
    void setPartitioning(bool on);
    bool isPartitioning() const { return m_partitioning; }

Q_SIGNALS:
    void partitioningChanged(bool on);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    enum class Drag { None, Ready, Box, Lasso, Pan };

    void handlePress(const QMouseEvent& event);
    void beginDrag(const QPointF& pixel, Qt::KeyboardModifiers modifiers);
    void handleMove(const QPointF& pixel);
    void endDrag(Qt::KeyboardModifiers modifiers);
    bool handleSpaceKey(bool isDown, bool isRepeat);
    void selectNode(int node, bool add);
    void selectNodes(const std::vector<int>& nodes, bool add);
    void partitionByLasso();
    std::vector<int> nodesInLasso() const;
    void updateHover(const QPointF& pixel);
    void showToolTip(const QPoint& pos, const QPoint& global);
    void onFrame();
    void openMenu(const QContextMenuEvent& event);
    void openMessageMenu(std::uint64_t serial, const QPoint& global);

    LabMap& m_map;
    LabModel& m_model;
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
