#pragma once

#include <QString>
#include <chrono>
#include <cstdint>
#include <optional>
#include <vector>

#include "engine/base/time.h"
#include "engine/capture/packet_kind.h"
#include "gui/models/common/node_name.h"

namespace swimscope::gui {

struct LoggedPacket;

/// A captured packet between the center of the map and one node.
struct MapPacket {
    /// Returns nullopt unless the packet's address identifies a single node.
    static std::optional<MapPacket> fromCapture(const LoggedPacket& logged);

    NodeName peer;
    QString label;
    capture::PacketKind kind = capture::PacketKind::Probe;
    bool isOutgoing = true;
    bool isReply = false;
    /// The sequence number that a request shares with its reply. Zero for a TCP exchange without
    /// one, and unset for gossip.
    std::optional<std::uint32_t> exchange{};
    bool isMeasurement = false;

    /// Returns true for the periodic traffic that carries no gossip.
    bool isRoutine() const;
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
/// 1. The line to a node carries one packet at a time, in the order of the capture. A reply
///    therefore never leaves before its request arrives.
/// 2. The reply to a shown request is shown, because its absence would look like a loss. Any other
///    routine reply is skipped.
/// 3. A routine packet never waits. It is skipped if its line is in use or kMaxRoutineLines are.
/// 4. Any other packet takes over a line that has only routine packets. It is skipped if it repeats
///    a packet on its line, or if kMaxLines are in use.
/// 5. No packet waits longer than kMaxWait, and a reply no longer than twice that.
class PacketSchedule {
public:
    static constexpr int kMaxRoutineLines = 3;
    static constexpr int kMaxLines = 8;
    static constexpr base::Duration kMaxWait = PacketFlight::kDuration;

    void add(const MapPacket& packet, base::Instant now);
    /// Removes the flights that have arrived.
    void expire(base::Instant now);
    /// Returns the traveling and the waiting packets.
    const std::vector<PacketFlight>& flights() const { return m_flights; }

private:
    /// Removes the shown request that `reply` answers. Returns false if there is none.
    bool takeRequest(const MapPacket& reply);
    void clearRoutineLine(const NodeName& peer);
    bool hasRoomFor(const MapPacket& packet, base::Duration wait) const;

    std::vector<PacketFlight> m_flights;
    /// The recently shown requests without a reply.
    std::vector<PacketFlight> m_requests;
};

}  // namespace swimscope::gui
