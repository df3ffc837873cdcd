#include "engine/monitor/capture/pcap/tcp_reassembler.h"

#include <algorithm>
#include <vector>

#include "engine/monitor/capture/pcap/limits.h"

namespace swimscope::capture {

void TcpReassembler::add(const TcpSegment& segment) {
    const Position entry = findOrAdd(segment);
    if (entry == m_entries.end()) {
        return;
    }
    m_memory -= entry->connection.memory();
    const bool isActive = entry->connection.add(segment);
    m_memory += entry->connection.memory();
    if (entry->connection.isFinished()) {
        finish(entry);
    } else if (isActive) {
        entry->lastActivity = segment.time;
        m_entries.splice(m_entries.end(), m_entries, entry);
    }
    if (m_memory > kMaxTcpMemory) {
        finishLargest();
    }
}

void TcpReassembler::finishIdle(base::WallTime now) {
    while (!m_entries.empty() &&
           std::chrono::abs(now - m_entries.front().lastActivity) > kTcpIdleTimeout) {
        finish(m_entries.begin());
    }
}

void TcpReassembler::finishAll() {
    while (!m_entries.empty()) {
        finish(m_entries.begin());
    }
}

TcpReassembler::Position TcpReassembler::findOrAdd(const TcpSegment& segment) {
    const Key key = std::minmax(segment.from, segment.to);
    if (const auto found = m_positions.find(key); found != m_positions.end()) {
        if (!found->second->connection.isReplacedBy(segment)) {
            return found->second;
        }
        finish(found->second);
    }
    if (!segment.isSyn) {
        return m_entries.end();
    }
    if (m_entries.size() == kMaxTcpConnections) {
        finish(m_entries.begin());
    }
    const Position entry =
        m_entries.insert(m_entries.end(), Entry{key, segment.time, TcpConnection(segment, m_sink)});
    m_positions.emplace(key, entry);
    return entry;
}

void TcpReassembler::finish(Position entry) {
    m_memory -= entry->connection.memory();
    entry->connection.finish();
    m_positions.erase(entry->key);
    m_entries.erase(entry);
}

void TcpReassembler::finishLargest() {
    std::vector<Position> bySize;
    for (const auto& [key, entry] : m_positions) {
        bySize.push_back(entry);
    }
    std::ranges::sort(bySize, {}, [](Position entry) { return entry->connection.memory(); });
    // Freeing a quarter at once avoids a sort for every segment.
    while (m_memory > kMaxTcpMemory / 4 * 3) {
        finish(bySize.back());
        bySize.pop_back();
    }
}

}  // namespace swimscope::capture
