#pragma once

#include <QString>
#include <chrono>
#include <cstdint>
#include <optional>
#include <vector>

#include "engine/common/base/phrase.h"
#include "engine/common/base/time.h"
#include "engine/monitor/capture/packet_kind.h"
#include "gui/models/common/node_name.h"

namespace swimscope::gui {

struct LoggedPacket;

/// A captured packet as the map shows it.
struct MapPacket {
    /// Returns nullopt unless each address of the packet identifies a single node.
    static std::optional<MapPacket> fromCapture(const LoggedPacket& logged);

    /// Unset for the session's own end.
    std::optional<NodeName> from{};
    std::optional<NodeName> to{};
    /// Empty for routine traffic and for measurements.
    QString label{};
    capture::PacketKind kind = capture::PacketKind::Probe;
    /// Equal for the copies of a user message, and for membership messages of the same type.
    std::optional<std::size_t> gossip{};
    /// The sequence number that a request shares with its reply. Zero for a TCP exchange without
    /// one.
    std::optional<std::uint32_t> exchange{};
    bool isReply = false;
    /// The line of the Packets page.
    base::Phrase summary{};

    bool isDot() const { return label.isEmpty(); }
    bool isNewGossip() const { return gossip && !isDot(); }
};

struct PacketFlight {
    static constexpr base::Duration kDuration = std::chrono::milliseconds(900);

    MapPacket packet;
    base::Instant departure;

    base::Instant arrival() const { return departure + kDuration; }
    /// Returns 0 at the departure and 1 at the arrival.
    double progress(base::Instant now) const;
};

/// Decides when captured packets travel on the map. A flight takes far longer than the real packet,
/// so not every packet can be shown.
///
/// 1. An effect follows its cause: a reply departs when its request has arrived, and relayed gossip
///    when the first copy has. A packet that would wait longer than kMaxWait is skipped.
/// 2. Only the first copy of gossip to a node keeps its label.
/// 3. Dots, indirect probes and gossip have separate limits, so that none displaces another.
/// 4. A reply without new gossip is shown exactly if its request was, because its absence would
///    look like a loss.
class PacketSchedule {
public:
    static constexpr int kMaxDots = 8;
    /// Limit for ping-reqs on the map. One probe sends this many with the default IndirectChecks.
    static constexpr int kMaxIndirectProbes = 3;
    static constexpr int kMaxGossip = 12;
    static constexpr base::Duration kMaxWait = 3 * PacketFlight::kDuration;

    void add(MapPacket packet, base::Instant now);
    /// Returns the traveling and the waiting packets.
    std::vector<PacketFlight> listFlights(base::Instant now) const;

private:
    bool hasRoomFor(const MapPacket& packet, base::Instant now) const;

    /// Includes the flights that have arrived recently, which can still be a cause.
    std::vector<PacketFlight> m_flights;
};

}  // namespace swimscope::gui
