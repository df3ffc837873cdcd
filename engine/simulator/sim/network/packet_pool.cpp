#include "engine/simulator/sim/network/packet_pool.h"

#include <utility>

namespace swimscope::sim {

std::uint32_t PacketPool::insert(InFlightPacket packet) {
    packet.serial = ++m_serial;
    if (m_free.empty()) {
        m_slots.push_back(std::move(packet));
        return static_cast<std::uint32_t>(m_slots.size() - 1);
    }
    const std::uint32_t slot = m_free.back();
    m_free.pop_back();
    m_slots[slot] = std::move(packet);
    return slot;
}

InFlightPacket PacketPool::take(std::uint32_t slot) {
    InFlightPacket packet = std::move(m_slots[slot]);
    m_slots[slot].serial = 0;
    m_free.push_back(slot);
    return packet;
}

InFlightPacket* PacketPool::find(std::uint64_t serial) {
    for (InFlightPacket& packet : m_slots) {
        if (packet.serial == serial && serial != 0) {
            return &packet;
        }
    }
    return nullptr;
}

}  // namespace swimscope::sim
