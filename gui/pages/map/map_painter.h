#pragma once

#include <QMap>
#include <QSet>
#include <memory>
#include <vector>

#include "engine/events/message_record.h"
#include "gui/models/map/map_layout.h"
#include "gui/models/map/packet_schedule.h"

class QPainter;

namespace swimscope::gui {

/// The text in the center of the map.
struct MapCenter {
    QString name;
    QString role;

    bool operator==(const MapCenter&) const = default;
};

/// Everything on the map except the packets.
struct MapScene {
    MapSnapshot map;
    MapCenter center;
    MapLayout layout;
    QSet<NodeName> selection;
    /// The selected message, or null.
    events::MessageRef message;
    /// Color indexes by group title. See assignGroupColors().
    QMap<QString, std::size_t> groupColors;
    /// Below 1 while the nodes move to new groups.
    double groupOpacity = 1;
};

/// Gives each new group of `scene` the least used color. The other groups keep their colors.
void assignGroupColors(MapScene& scene);
/// Returns the metrics of the fonts that paintMap() uses.
MapMetrics makeMapMetrics(const QSizeF& size, const MapCenter& center);
void paintMap(QPainter& painter, const MapScene& scene);

/// A packet at one point of its flight.
class PacketSprite {
public:
    /// `progress` runs from 0 to 1.
    PacketSprite(MapPacket packet, const MapRoute& route, double progress);
    /// Reduces the packet to an arrow if its label would overlap the label of one of `others`.
    void avoidLabels(const std::vector<PacketSprite>& others);
    QRectF bounds() const;
    void paint(QPainter& painter) const;

private:
    MapPacket m_packet;
    /// Has no size for a dot and if the label is hidden.
    QRectF m_pill;
    /// From the end of the trail to the tip of the arrow.
    QLineF m_arrow;
    double m_opacity;
};

}  // namespace swimscope::gui
