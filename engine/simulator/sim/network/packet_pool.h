#pragma once

#include <cstdint>
#include <vector>

#include "engine/common/base/address.h"
#include "engine/common/base/bytes.h"
#include "engine/common/base/time.h"
#include "engine/simulator/sim/ids.h"

namespace swimscope::sim {

/// A UDP packet in flight between two hosts.
struct InFlightPacket {
    /// Unique within a run; 0 marks a free slot.
    std::uint64_t serial = 0;
    HostId from = kNoHost;
    HostId to = kNoHost;
    /// Destination address. The receiving host may have changed its address by the time the packet
    /// arrives.
    base::Endpoint target;
    base::Endpoint source;
    base::Instant sent{};
    base::Instant arrival{};
    bool dropped = false;
    base::Bytes bytes;
};

/// Stores all packets in flight in reusable slots.
class PacketPool {
public:
    /// Stores a packet and returns its slot. The arrival time and hosts must already be set.
    std::uint32_t insert(InFlightPacket packet);
    InFlightPacket& at(std::uint32_t slot) { return m_slots[slot]; }
    /// Removes and returns the packet in a slot.
    InFlightPacket take(std::uint32_t slot);
    /// Returns the packet with the given serial number, or null. Uses a linear search, so it is
    /// meant for interactive use.
    InFlightPacket* find(std::uint64_t serial);
    /// Returns all slots. Free slots have serial number 0.
    const std::vector<InFlightPacket>& slots() const { return m_slots; }
    std::size_t inFlightCount() const { return m_slots.size() - m_free.size(); }

private:
    std::vector<InFlightPacket> m_slots;
    std::vector<std::uint32_t> m_free;
    std::uint64_t m_serial = 0;
};

}  // namespace swimscope::sim
