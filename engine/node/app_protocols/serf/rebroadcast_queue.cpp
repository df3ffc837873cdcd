#include "engine/node/app_protocols/serf/rebroadcast_queue.h"

#include <algorithm>

#include "engine/node/app_protocols/limits.h"
#include "engine/node/wire/limits.h"

namespace swimscope::app_protocols {

bool RebroadcastQueue::queue(Kind kind, base::Bytes message, swim::BroadcastQueue::Ticket ticket) {
    if (message.size() > kMaxSerfRebroadcastBytes) {
        return false;
    }
    swim::BroadcastQueue& queue = m_queues[static_cast<std::size_t>(kind)];
    queue.queue(swim::BroadcastQueue::kNoSubject, swim::SharedBytes::make(std::move(message)),
                ticket);
    queue.prune(kMaxQueuedRebroadcasts);
    return true;
}

void RebroadcastQueue::getBroadcasts(std::size_t overhead, std::size_t limit,
                                     std::uint32_t transmitLimit, std::vector<base::Bytes>& out) {
    std::size_t used = 0;
    for (swim::BroadcastQueue& queue : m_queues) {
        if (queue.empty() || used >= limit) {
            continue;
        }
        m_drawn.clear();
        queue.takeForTransmit(overhead, limit - used, transmitLimit, wire::kMaxCompoundPartsSent,
                              m_drawn);
        for (const base::BytesView message : m_drawn) {
            used += overhead + message.size();
            out.push_back(base::toBytes(message));
        }
    }
}

bool RebroadcastQueue::empty() const {
    return size() == 0;
}

std::size_t RebroadcastQueue::size() const {
    std::size_t size = 0;
    for (const swim::BroadcastQueue& queue : m_queues) {
        size += queue.size();
    }
    return size;
}

void RebroadcastQueue::addToSample(swim::QueueSample& sample, std::size_t maxEntries) const {
    for (const swim::BroadcastQueue& queue : m_queues) {
        queue.addToSample(sample, maxEntries);
    }
}

bool RebroadcastQueue::isFinished(swim::BroadcastQueue::Ticket ticket) {
    bool finished = false;
    for (swim::BroadcastQueue& queue : m_queues) {
        queue.takeTicketUpdates(m_notes);
        for (const auto& note : m_notes) {
            if (note.ticket == ticket && note.finished) {
                finished = true;
            }
        }
    }
    return finished;
}

}  // namespace swimscope::app_protocols
