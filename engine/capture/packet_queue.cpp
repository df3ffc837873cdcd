#include "engine/capture/packet_queue.h"

#include <utility>

#include "engine/capture/limits.h"

namespace swimscope::capture {

bool PacketQueue::admit(base::Instant now) {
    const std::lock_guard lock(m_mutex);
    if (now >= m_windowEnd) {
        m_windowEnd = now + kRateWindow;
        m_windowCount = 0;
    }
    if (m_windowCount < kMaxPacketsPerWindow && m_bytes < kMaxQueuedBytes) {
        ++m_windowCount;
        return true;
    }
    ++m_count;
    ++m_batch.dropped;
    return false;
}

void PacketQueue::add(Packet packet) {
    const std::lock_guard lock(m_mutex);
    packet.number = ++m_count;
    if (m_bytes >= kMaxQueuedBytes) {
        ++m_batch.dropped;
        return;
    }
    m_bytes += packet.memoryUsage();
    m_batch.packets.push_back(std::move(packet));
}

void PacketQueue::addDropped(std::uint64_t count) {
    const std::lock_guard lock(m_mutex);
    m_count += count;
    m_batch.dropped += count;
}

PacketBatch PacketQueue::take() {
    const std::lock_guard lock(m_mutex);
    m_bytes = 0;
    return std::exchange(m_batch, {});
}

}  // namespace swimscope::capture
