#pragma once

#include <cstddef>
#include <memory>
#include <optional>
#include <span>
#include <utility>
#include <vector>

#include "engine/swim/gossip/broadcast_queue.h"
#include "engine/swim/gossip/broadcast_tickets.h"
#include "engine/swim/node_core.h"

namespace swimscope::swim {

/// Every datagram of a node goes out here, and takes along as much news as still fits
/// (protocol.md 5.6, 5.8). What is left is told in rounds, for which nobody wakes while there is no
/// news.
class Gossip {
public:
    using Subject = BroadcastQueue::Subject;
    using Ticket = BroadcastQueue::Ticket;

    Gossip(NodeCore& core, BroadcastTickets& tickets)
        : m_core(core), m_tickets(tickets), m_queue([this](Subject subject, base::Bytes& out) {
              writeAlive(rowForSubject(subject), out);
          }) {}

    /// News about a member takes the place of older news about it.
    static Subject subjectForRow(Slot row) { return row + 1; }
    static constexpr Subject kRefutationSubject = 0;

    /// Draws when in an interval our rounds are.
    void start();
    /// Ends every input: tells what became of broadcasts, and plans a round if there is news.
    void afterInput();
    /// The round that is due, if one is.
    void expire();
    std::optional<base::Instant> deadline() const;

    /// `crc`: only whoever knows checksums gets one (protocol.md 3.2).
    void send(const base::Endpoint& to, std::span<const base::BytesView> messages, bool crc);
    void sendWithPiggyback(const base::Endpoint& to, base::BytesView message);

    /// Replaces older news about the same subject.
    void broadcast(Subject subject, SharedBytes bytes, Ticket ticket = 0) {
        m_queue.queue(subject, std::move(bytes), ticket);
    }
    void broadcast(Subject subject, base::Bytes bytes, Ticket ticket = 0) {
        broadcast(subject, SharedBytes::make(std::move(bytes)), ticket);
    }
    /// That a member is alive, as the table has it; whatever changes its row must be news that
    /// takes the place of this. Of thousands of new members most are told long after they came, so
    /// it is written only then.
    void broadcastAlive(Slot row, Ticket ticket);
    SharedBytes aliveMessage(Slot row) const;
    /// Makes room for news about so many members at once.
    void reserve(std::size_t members) { m_queue.reserve(members); }
    /// News goes to these from now on, for who has few words left. Others retell it.
    void restrictGossipTo(std::vector<base::Endpoint> peers) { m_restrictedTo = std::move(peers); }
    /// Nothing more is said about it.
    void releaseSubject(Subject subject) { m_queue.release(subject); }

    /// What a round may fill with parts, each with its overhead.
    std::size_t packetCapacity() const;
    std::size_t queueLength() const { return m_queue.size(); }
    /// Nothing while there is no news.
    std::optional<base::Instant> nextRound() const { return m_next; }
    void prefetch() const { m_queue.prefetch(); }

private:
    static Slot rowForSubject(Subject subject) { return subject - 1; }
    void writeAlive(Slot row, base::Bytes& out) const;
    void sendDatagram(const base::Endpoint& to, base::Bytes bytes);
    /// Appends as many broadcasts as fit `room` to the messages in the buffers, which go to `to`.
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
    /// Who is told alone, and how many of them have been; nobody: all in turn.
    std::vector<base::Endpoint> m_restrictedTo;
    std::size_t m_restrictedIndex = 0;
};

}  // namespace swimscope::swim
