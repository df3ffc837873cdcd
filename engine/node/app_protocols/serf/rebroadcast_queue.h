#pragma once

#include <array>

#include "engine/common/base/bytes.h"
#include "engine/node/swim/gossip/broadcast_queue.h"

namespace swimscope::app_protocols {

/// Serf's three broadcast queues for intents, queries and user events, drained in that order
/// (protocol.md 8.3). Queued messages never invalidate each other.
class RebroadcastQueue {
public:
    enum class Kind { Intents, Queries, UserEvents };

    /// Queues a message. Returns false if it is too large to be sure to fit in a packet.
    bool queue(Kind kind, base::Bytes message, swim::BroadcastQueue::Ticket ticket = 0);
    /// Appends as many messages to `out` as fit in `limit` bytes, counting `overhead` for each.
    void getBroadcasts(std::size_t overhead, std::size_t limit, std::uint32_t transmitLimit,
                       std::vector<base::Bytes>& out);
    bool empty() const;
    std::size_t size() const;
    /// See swim::BroadcastQueue::addToSample().
    void addToSample(swim::QueueSample& sample, std::size_t maxEntries) const;
    /// Returns true if the message with this ticket has finished its retransmissions.
    bool isFinished(swim::BroadcastQueue::Ticket ticket);

private:
    std::array<swim::BroadcastQueue, 3> m_queues;
    std::vector<base::BytesView> m_drawn;
    std::vector<swim::BroadcastQueue::TicketUpdate> m_notes;
};

}  // namespace swimscope::app_protocols
