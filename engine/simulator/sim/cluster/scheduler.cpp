#include "engine/simulator/sim/cluster/scheduler.h"

#include <algorithm>

namespace swimscope::sim {

namespace {

constexpr std::size_t kChildren = 4;

bool isEarlier(const ScheduledEvent& a, const ScheduledEvent& b) {
    return a.at != b.at ? a.at < b.at : a.sequence < b.sequence;
}

}  // namespace

std::uint64_t Scheduler::schedule(base::Instant at, ScheduledEventKind kind, std::uint32_t index,
                                  std::uint32_t detail) {
    const ScheduledEvent event{at, ++m_sequence, kind, index, detail};
    if (m_sortedCount > 0 && !isEarlier(event, m_next[m_sortedCount - 1])) {
        push(event);
        return event.sequence;
    }
    if (m_sortedCount == kLookahead) {
        push(m_next[--m_sortedCount]);
    }
    std::size_t position = m_sortedCount++;
    for (; position > 0 && isEarlier(event, m_next[position - 1]); --position) {
        m_next[position] = m_next[position - 1];
    }
    m_next[position] = event;
    return event.sequence;
}

ScheduledEvent Scheduler::takeFirst() {
    const ScheduledEvent first = m_next[0];
    std::copy(m_next.begin() + 1, m_next.begin() + static_cast<std::ptrdiff_t>(m_sortedCount),
              m_next.begin());
    --m_sortedCount;
    while (m_sortedCount < kLookahead && !m_heap.empty()) {
        m_next[m_sortedCount++] = pop();
    }
    return first;
}

void Scheduler::push(const ScheduledEvent& event) {
    std::size_t hole = m_heap.size();
    m_heap.push_back(event);
    while (hole > 0) {
        const std::size_t parent = (hole - 1) / kChildren;
        if (!isEarlier(event, m_heap[parent])) {
            break;
        }
        m_heap[hole] = m_heap[parent];
        hole = parent;
    }
    m_heap[hole] = event;
}

ScheduledEvent Scheduler::pop() {
    const ScheduledEvent first = m_heap.front();
    const ScheduledEvent last = m_heap.back();
    m_heap.pop_back();
    const std::size_t size = m_heap.size();
    if (size == 0) {
        return first;
    }
    std::size_t hole = 0;
    for (;;) {
        const std::size_t begin = hole * kChildren + 1;
        if (begin >= size) {
            break;
        }
        const std::size_t end = std::min(begin + kChildren, size);
        std::size_t best = begin;
        for (std::size_t child = begin + 1; child < end; ++child) {
            if (isEarlier(m_heap[child], m_heap[best])) {
                best = child;
            }
        }
        if (!isEarlier(m_heap[best], last)) {
            break;
        }
        m_heap[hole] = m_heap[best];
        hole = best;
    }
    m_heap[hole] = last;
    return first;
}

}  // namespace swimscope::sim
