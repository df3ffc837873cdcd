#include "engine/swim/gossip/broadcast_tickets.h"

#include <algorithm>
#include <utility>

#include "engine/swim/limits.h"

namespace swimscope::swim {

namespace {

using RelayedBy = Broadcast::RelayedBy;

BroadcastCoverage computeCoverage(const MemberTable& table, Slot self,
                                  const std::set<base::Endpoint>& sentTo) {
    BroadcastCoverage coverage;
    table.forEach([&](Slot row) {
        const State state = table.state(row);
        if (row != self && (state == State::Alive || state == State::Suspect)) {
            ++coverage.peers;
            coverage.sentTo += sentTo.count(destinationAddress(table.identity(row)));
        }
    });
    return coverage;
}

base::Phrase describeCoverage(const BroadcastCoverage& coverage) {
    if (coverage.peers == 0) {
        return base::phrase("No peers to send to");
    }
    return coverage.sentTo == coverage.peers
               ? base::counted(coverage.peers, "Sent to {0} peer", "Sent to all {0} peers")
               : base::phrase("Sent to {0} of {1} peers", coverage.sentTo, coverage.peers);
}

/// Appends a clause to the result text `sent` that states whether the recipients will relay the
/// broadcast to the remaining members.
base::Phrase describeRelaying(const base::Phrase& sent, RelayedBy relayedBy) {
    switch (relayedBy) {
        case RelayedBy::None:
            return base::phrase("{0} (not relayed by memberlist)", sent);
        case RelayedBy::Swimscope:
            return base::phrase("{0} (relayed only by Swimscope nodes)", sent);
        case RelayedBy::All:
            return base::phrase("{0} (relayed by the recipients)", sent);
    }
    return sent;
}

/// Builds the progress or final result of a Broadcast command.
CommandResult makeResult(const BroadcastQueue::TicketUpdate& update,
                         const BroadcastCoverage& coverage, RelayedBy relayedBy) {
    const bool reachedAll = coverage.sentTo == coverage.peers;
    CommandResult result{
        0, update.finished, /*ok=*/true, describeCoverage(coverage), std::nullopt, coverage};
    if (update.replaced) {
        result.ok = false;
        result.text = base::phrase("Dropped because the broadcast queue is full. {0}", result.text);
    } else if (update.finished && !reachedAll) {
        result.ok = relayedBy != RelayedBy::None;
        result.text = describeRelaying(describeCoverage(coverage), relayedBy);
    }
    return result;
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
        found->second.sentTo.insert(*to);
    }
    const PendingCommand pending = found->second;
    if (pending.purpose == Purpose::Broadcast) {
        CommandResult result = makeResult(
            update, computeCoverage(m_core.table, m_core.self, pending.sentTo), pending.relayedBy);
        result.id = pending.command;
        result.elapsed =
            update.finished ? std::optional(m_core.now - pending.startedAt) : std::nullopt;
        m_core.emit(std::move(result));
    }
    if (!update.finished) {
        return;
    }
    m_pending.erase(found);
    m_core.timers.cancel({TimerKind::Ticket, update.ticket});
    finish(pending);
}

void BroadcastTickets::finish(const PendingCommand& pending) {
    const base::Duration elapsed = m_core.now - pending.startedAt;
    if (pending.purpose == Purpose::Leave) {
        m_core.emitResult(pending.command, true,
                          base::phrase("Left the cluster and notified peers"), elapsed);
    } else if (pending.purpose == Purpose::Update) {
        m_core.emitResult(
            pending.command, true,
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
    m_core.emitResult(
        pending.command, false,
        leaving
            ? base::phrase("Left the cluster, but timed out before all peers were notified")
            : base::phrase(
                  "Metadata updated, but the broadcast timed out before all peers were notified"),
        m_core.now - pending.startedAt);
}

}  // namespace swimscope::swim
