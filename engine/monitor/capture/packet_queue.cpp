#include "engine/monitor/capture/packet_queue.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "engine/monitor/capture/limits.h"
#include "engine/monitor/capture/packet_kind.h"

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
    List& list = isRoutine(packet) ? m_routine : m_notable;
    list.bytes += packet.memoryUsage();
    list.packets.push_back(std::move(packet));
    if (isBackground()) {
        list.trimToBackgroundLimits();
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
    for (List* list : {&m_routine, &m_notable}) {
        std::ranges::move(list->packets, std::back_inserter(batch.packets));
        list->packets.clear();
        list->bytes = 0;
    }
    std::ranges::sort(batch.packets, {}, &Packet::number);
    m_dropped = 0;
    return batch;
}

std::vector<Packet> PacketQueue::copyAfter(std::uint64_t number, base::WallTime since) {
    const std::lock_guard lock(m_mutex);
    std::vector<Packet> copies;
    for (const List* list : {&m_routine, &m_notable}) {
        std::copy_if(std::ranges::upper_bound(list->packets, number, {}, &Packet::number),
                     list->packets.end(), std::back_inserter(copies),
                     [since](const Packet& packet) { return packet.time >= since; });
    }
    std::ranges::sort(copies, {}, &Packet::number);
    return copies;
}

bool PacketQueue::isFull() const {
    return !isBackground() && m_routine.bytes + m_notable.bytes >= kMaxQueuedBytes;
}

void PacketQueue::List::trimToBackgroundLimits() {
    while (packets.size() > kMaxBackgroundPackets || bytes > kMaxBackgroundBytes) {
        bytes -= packets.front().memoryUsage();
        packets.pop_front();
    }
}

}  // namespace swimscope::capture
