#pragma once

#include <cstdint>
#include <map>
#include <span>

#include "engine/node/swim/gossip/broadcast_queue.h"
#include "engine/node/swim/node_core.h"

namespace swimscope::swim {

/// Tracks commands that complete when their broadcast reaches the retransmit limit or times out.
class BroadcastTickets {
public:
    using Ticket = BroadcastQueue::Ticket;
    enum class Purpose : std::uint8_t { Leave, Update, Broadcast };

    explicit BroadcastTickets(NodeCore& core) : m_core(core) {}

    /// Registers a command and returns the ID (ticket) under which the queue reports the progress
    /// of its broadcast. A zero `timeout` waits until the broadcast finishes.
    Ticket issue(Purpose purpose, CommandId command, base::Duration timeout,
                 Broadcast::RelayedBy relayedBy = {});
    /// Handles the queue's progress reports for tracked broadcasts. `to` is the recipient of the
    /// transmission, or null if there was none.
    void handleUpdate(std::span<const BroadcastQueue::TicketUpdate> updates,
                      const base::Endpoint* to);
    void handleTimeout(Ticket ticket);

private:
    struct PendingCommand {
        Purpose purpose{};
        CommandId command = 0;
        base::Instant startedAt{};
        Broadcast::RelayedBy relayedBy{};
        /// Addresses that the broadcast was sent to, with the time from `startedAt` to the first
        /// packet. Bounded by the retransmit limit.
        std::map<base::Endpoint, base::Duration> sentTo = {};
    };

    void handleUpdate(const BroadcastQueue::TicketUpdate& update, const base::Endpoint* to);
    void finish(const PendingCommand& pending);

    NodeCore& m_core;
    std::map<Ticket, PendingCommand> m_pending;
    Ticket m_lastTicket = 0;
};

}  // namespace swimscope::swim
