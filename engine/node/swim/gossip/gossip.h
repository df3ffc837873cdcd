#pragma once

#include <cstddef>
#include <memory>
#include <optional>
#include <span>
#include <utility>
#include <vector>

#include "engine/node/swim/gossip/broadcast_queue.h"
#include "engine/node/swim/gossip/broadcast_tickets.h"
#include "engine/node/swim/node_core.h"

namespace swimscope::swim {

/// Sends all of a node's packets and piggybacks as many queued broadcasts as fit (protocol.md 5.6,
/// 5.8). Remaining broadcasts are sent in periodic gossip rounds, which are scheduled only while
/// broadcasts are pending.
class Gossip {
public:
    using Subject = BroadcastQueue::Subject;
    using Ticket = BroadcastQueue::Ticket;

    Gossip(NodeCore& core, BroadcastTickets& tickets)
        : m_core(core), m_tickets(tickets), m_queue([this](Subject subject, base::Bytes& out) {
              writeAlive(rowForSubject(subject), out);
          }) {}

    /// Returns the key (subject) under which broadcasts about a member are queued, so that a new
    /// broadcast about it replaces the older one.
    static Subject subjectForRow(Slot row) { return row + 1; }
    static constexpr Subject kRefutationSubject = 0;

    /// Chooses a random phase for the gossip rounds.
    void start();
    /// Called after every input. Reports the progress of tracked broadcasts, and schedules a gossip
    /// round if broadcasts are waiting to be sent.
    void updateSchedule();
    /// Runs the gossip round if it is due.
    void expire();
    std::optional<base::Instant> deadline() const;

    /// Sends messages without piggybacking. Set `crc` only for peers that support checksums
    /// (protocol.md 3.2).
    void send(const base::Endpoint& to, std::span<const base::BytesView> messages, bool crc);
    void sendWithPiggyback(const base::Endpoint& to, base::BytesView message);

    /// Queues a broadcast, replacing any older one about the same node (`subject`).
    void broadcast(Subject subject, SharedBytes bytes, Ticket ticket = 0) {
        m_queue.queue(subject, std::move(bytes), ticket);
    }
    void broadcast(Subject subject, base::Bytes bytes, Ticket ticket = 0) {
        broadcast(subject, SharedBytes::make(std::move(bytes)), ticket);
    }
    /// Queues an alive message that is encoded from the row at transmit time, which saves memory
    /// when thousands of members join at once. Any later change to the row must queue a broadcast
    /// that replaces this one. The benchmark appliedAlive takes 40% longer with eager encoding.
    void broadcastAlive(Slot row, Ticket ticket);
    SharedBytes aliveMessage(Slot row) const;
    /// Reserves queue space for broadcasts about `members` members.
    void reserve(std::size_t members) { m_queue.reserve(members); }
    /// Sends all future gossip rounds to these addresses instead of to random members. Called
    /// shortly before leaving, so that the last broadcasts reach the same peers as the leave
    /// message.
    void restrictGossipTargets(std::vector<base::Endpoint> peers) {
        m_restrictedTargets = std::move(peers);
    }
    /// Frees the broadcast queue's subject ID of a reaped member, so that a new member can reuse
    /// the ID.
    void releaseSubject(Subject subject) { m_queue.releaseSubject(subject); }

    /// Returns the bytes available in a gossip packet for messages and their per-part overhead.
    std::size_t packetCapacity() const;
    std::size_t queueLength() const { return m_queue.size(); }
    QueueSample sampleQueue(std::size_t maxEntries) const;
    /// Returns the time of the next round, or nullopt if no broadcasts are pending.
    std::optional<base::Instant> nextRound() const { return m_next; }
    void prefetch() const { m_queue.prefetch(); }

private:
    static Slot rowForSubject(Subject subject) { return subject - 1; }
    void writeAlive(Slot row, base::Bytes& out) const;
    void sendDatagram(const base::Endpoint& to, base::Bytes bytes);
    /// Drops the queued alive, suspect and dead messages, except for the local node's leave.
    void dropMembershipUpdates();
    /// Selects the broadcasts for a packet to `to` that fit in `packetCapacity` bytes, and appends
    /// them to the node's reusable message buffer.
    void appendBroadcasts(const base::Endpoint& to, std::size_t packetCapacity,
                          std::size_t maxCount);
    void updateTickets(const base::Endpoint* to);
    bool hasPendingBroadcasts() const;
    base::Instant nextRoundAfter(base::Instant when) const;
    void runRound();
    void runRestrictedRound();

    NodeCore& m_core;
    BroadcastTickets& m_tickets;
    BroadcastQueue m_queue;
    base::Instant m_phase{};
    std::optional<base::Instant> m_next;
    /// Targets set by restrictGossipTargets() and the round-robin position among them. If empty,
    /// targets are chosen at random.
    std::vector<base::Endpoint> m_restrictedTargets;
    std::size_t m_restrictedIndex = 0;
};

}  // namespace swimscope::swim
