#include "engine/node/swim/gossip/broadcast_tickets.h"

#include <algorithm>
#include <utility>

#include "engine/node/swim/limits.h"

namespace swimscope::swim {

namespace {

using RelayedBy = Broadcast::RelayedBy;

/// Counts the live peers, and appends those with an address in `sentTo` to `transmissions`.
BroadcastCoverage computeCoverage(const MemberTable& table, Slot self,
                                  const std::map<base::Endpoint, base::Duration>& sentTo,
                                  std::vector<Transmission>& transmissions) {
    BroadcastCoverage coverage;
    table.forEach([&](Slot row) {
        const State state = table.state(row);
        if (row != self && (state == State::Alive || state == State::Suspect)) {
            ++coverage.peers;
            const Identity& peer = table.identity(row);
            if (const auto sent = sentTo.find(destinationAddress(peer)); sent != sentTo.end()) {
                ++coverage.sentTo;
                transmissions.push_back({std::string(peer.name()), sent->second});
            }
        }
    });
    return coverage;
}

/// Returns the result text of a broadcast. The number of direct recipients matters only if the
/// application might not relay the broadcast.
base::Phrase describeBroadcast(const BroadcastCoverage& coverage, RelayedBy relayedBy) {
    if (coverage.peers == 0) {
        return base::phrase("No peers to send to");
    }
    if (relayedBy == RelayedBy::All) {
        return base::phrase("Broadcast (relayed by the recipients, unacknowledged)");
    }
    base::Phrase sent = base::phrase("Broadcast (unacknowledged, may arrive more than once)");
    if (coverage.sentTo == coverage.peers) {
        return sent;
    }
    if (relayedBy == RelayedBy::Swimscope) {
        return base::phrase("{0}. The envelope is relayed only by Swimscope nodes.", sent);
    }
    return base::phrase(
        "{0}. Reaching {1} of the {2} peers depends on relaying by the application.", sent,
        coverage.peers - coverage.sentTo, coverage.peers);
}

}  // namespace

void BroadcastTickets::handleUpdate(std::span<const BroadcastQueue::TicketUpdate> updates,
                                    const base::Endpoint* to) {
    for (const auto& item : updates) {
        handleUpdate(item, to);
    }
}

BroadcastTickets::Ticket BroadcastTickets::issue(Purpose purpose, CommandId command,
                                                 base::Duration timeout,
                                                 Broadcast::RelayedBy relayedBy) {
    const Ticket ticket = ++m_lastTicket;
    m_pending.emplace(ticket, PendingCommand{purpose, command, m_core.now, relayedBy});
    if (timeout > base::Duration{}) {
        m_core.timers.set({TimerKind::Ticket, ticket},
                          m_core.now + std::min(timeout, kMaxCommandTimeout));
    }
    return ticket;
}

void BroadcastTickets::handleUpdate(const BroadcastQueue::TicketUpdate& update,
                                    const base::Endpoint* to) {
    const auto found = m_pending.find(update.ticket);
    if (found == m_pending.end()) {
        return;
    }
    if (to != nullptr && !update.replaced) {
        found->second.sentTo.emplace(*to, m_core.now - found->second.startedAt);
    }
    if (!update.finished) {
        return;
    }
    const PendingCommand pending = found->second;
    if (pending.purpose == Purpose::Broadcast) {
        std::vector<Transmission> transmissions;
        const auto coverage =
            computeCoverage(m_core.table, m_core.self, pending.sentTo, transmissions);
        CommandResult result{pending.command,
                             /*final=*/true,
                             /*ok=*/!update.replaced,
                             describeBroadcast(coverage, pending.relayedBy),
                             m_core.now - pending.startedAt,
                             coverage,
                             std::move(transmissions)};
        if (update.replaced) {
            result.text = base::phrase("Dropped because the broadcast queue is full");
            result.cause = {result.text, base::ErrorCode::QueueFull};
        }
        m_core.emit(std::move(result));
    }
    m_pending.erase(found);
    m_core.timers.cancel({TimerKind::Ticket, update.ticket});
    finish(pending);
}

void BroadcastTickets::finish(const PendingCommand& pending) {
    const base::Duration elapsed = m_core.now - pending.startedAt;
    if (pending.purpose == Purpose::Leave) {
        m_core.emitSuccess(pending.command, base::phrase("Left the cluster and notified peers"),
                           elapsed);
    } else if (pending.purpose == Purpose::Update) {
        m_core.emitSuccess(
            pending.command,
            base::phrase("Metadata updated and broadcast at incarnation {0}", m_core.incarnation),
            elapsed);
    }
}

void BroadcastTickets::handleTimeout(Ticket ticket) {
    const auto found = m_pending.find(ticket);
    if (found == m_pending.end()) {
        return;
    }
    const PendingCommand pending = found->second;
    m_pending.erase(found);
    const bool leaving = pending.purpose == Purpose::Leave;
    const base::Phrase text =
        leaving
            ? base::phrase("Left the cluster, but timed out before all peers were notified")
            : base::phrase(
                  "Metadata updated, but the broadcast timed out before all peers were notified");
    m_core.emitFailure(pending.command, {text, base::ErrorCode::Timeout}, text,
                       m_core.now - pending.startedAt);
}

}  // namespace swimscope::swim
