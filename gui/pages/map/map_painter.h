#pragma once

#include <QSet>
#include <memory>
#include <vector>

#include "engine/monitor/events/message_record.h"
#include "gui/models/map/map_layout.h"
#include "gui/models/map/packet_schedule.h"

class QPainter;

namespace swimscope::gui {

/// The label of the host that observes the cluster. Empty if the map has no such host.
struct MapHost {
    QString name;
    QString role;

    bool operator==(const MapHost&) const = default;
};

/// Everything on the map except the packets.
struct MapScene {
    MapSnapshot map;
    MapHost host;
    MapLayout layout;
    QSet<NodeName> selection;
    /// The selected message, or null.
    events::MessageRef message;
    /// Explains which packets are missing.
    QString packetNote;
    /// True while packets move on the map.
    bool hasPackets = false;
    /// Below 1 while the nodes move to new groups.
    double groupOpacity = 1;
};

/// Returns the metrics of the fonts that paintMap() uses.
MapMetrics makeMapMetrics(const QSizeF& size, const MapHost& host);
void paintMap(QPainter& painter, const MapScene& scene);

/// A packet at one point of its flight.
class PacketSprite {
public:
    /// `progress` runs from 0 to 1.
    PacketSprite(MapPacket packet, const QLineF& route, double progress);
    /// Reduces the packet to a dot if its label would overlap the label of one of `others`.
    void avoidLabels(const std::vector<PacketSprite>& others);
    QRectF bounds() const;
    void paint(QPainter& painter) const;

private:
    MapPacket m_packet;
    /// Has no size for a dot and if the label is hidden.
    QRectF m_pill;
    /// From the end of the trail to the packet.
    QLineF m_trail;
    double m_opacity;
};

}  // namespace swimscope::gui
