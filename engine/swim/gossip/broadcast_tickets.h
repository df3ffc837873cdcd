#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <span>

#include "engine/swim/gossip/broadcast_queue.h"
#include "engine/swim/node_core.h"

namespace swimscope::swim {

/// Commands that end when a broadcast has been told to enough others, or when their time is up.
class BroadcastTickets {
public:
    using Ticket = BroadcastQueue::Ticket;
    enum class Purpose : std::uint8_t { Leave, Update, Broadcast };

    explicit BroadcastTickets(NodeCore& core) : m_core(core) {}

    /// Without a `timeout` it waits as long as the broadcast does.
    Ticket issue(Purpose purpose, CommandId command, base::Duration timeout,
                 Broadcast::RelayedBy relayedBy = {});
    /// What became of broadcasts; `to` is whom they were drawn for, if anybody.
    void handleUpdate(std::span<const BroadcastQueue::TicketUpdate> updates,
                      const base::Endpoint* to);
    void handleTimeout(Ticket ticket);

private:
    struct PendingCommand {
        Purpose purpose{};
        CommandId command = 0;
        base::Instant startedAt{};
        Broadcast::RelayedBy relayedBy{};
        /// Where a broadcast was sent; the retransmit limit bounds it.
        std::set<base::Endpoint> sentTo = {};
    };

    void handleUpdate(const BroadcastQueue::TicketUpdate& update, const base::Endpoint* to);
    void finish(const PendingCommand& pending);

    NodeCore& m_core;
    std::map<Ticket, PendingCommand> m_pending;
    Ticket m_lastTicket = 0;
};

}  // namespace swimscope::swim
