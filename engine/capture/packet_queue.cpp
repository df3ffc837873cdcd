#include "engine/capture/packet_queue.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "engine/capture/limits.h"

namespace swimscope::capture {

bool PacketQueue::admit(base::Instant now) {
    const std::lock_guard lock(m_mutex);
    if (now >= m_windowEnd) {
        m_windowEnd = now + kRateWindow;
        m_windowCount = 0;
    }
    if (m_windowCount < kMaxPacketsPerWindow && !isFull()) {
        ++m_windowCount;
        return true;
    }
    ++m_count;
    ++m_dropped;
    return false;
}

void PacketQueue::add(Packet packet) {
    const std::lock_guard lock(m_mutex);
    packet.number = ++m_count;
    if (isFull()) {
        ++m_dropped;
        return;
    }
    m_bytes += packet.memoryUsage();
    m_packets.push_back(std::move(packet));
    if (isBackground()) {
        trimToBackgroundLimits();
    }
}

void PacketQueue::addDropped(std::uint64_t count) {
    const std::lock_guard lock(m_mutex);
    m_count += count;
    m_dropped += count;
}

PacketBatch PacketQueue::take() {
    const std::lock_guard lock(m_mutex);
    PacketBatch batch{.dropped = m_dropped};
    batch.packets.assign(std::make_move_iterator(m_packets.begin()),
                         std::make_move_iterator(m_packets.end()));
    m_packets.clear();
    m_dropped = 0;
    m_bytes = 0;
    return batch;
}

std::vector<Packet> PacketQueue::copyAfter(std::uint64_t number, base::WallTime since) {
    const std::lock_guard lock(m_mutex);
    std::vector<Packet> copies;
    std::copy_if(std::ranges::upper_bound(m_packets, number, {}, &Packet::number), m_packets.end(),
                 std::back_inserter(copies),
                 [since](const Packet& packet) { return packet.time >= since; });
    return copies;
}

bool PacketQueue::isFull() const {
    return !isBackground() && m_bytes >= kMaxQueuedBytes;
}

void PacketQueue::trimToBackgroundLimits() {
    while (m_packets.size() > kMaxBackgroundPackets || m_bytes > kMaxBackgroundBytes) {
        m_bytes -= m_packets.front().memoryUsage();
        m_packets.pop_front();
    }
}

}  // namespace swimscope::capture
