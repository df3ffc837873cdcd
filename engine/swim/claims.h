#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "engine/swim/gossip.h"
#include "engine/swim/node_core.h"
#include "engine/swim/transition.h"

namespace swimscope::swim {

/// What somebody says about a member, and what becomes of the table (protocol.md 4.3 to 4.8).
/// transition.h judges; here it is done: the row changes, the news is queued, an event tells it.
/// Whoever says something untrue about ourselves is refuted.
class Claims {
public:
    using Ticket = BroadcastQueue::Ticket;

    Claims(NodeCore& core, Gossip& gossip) : m_core(core), m_gossip(gossip) {}

    /// Somebody is about to tell of so many members at once.
    void expect(std::size_t members);
    /// `source` is who said it.
    void alive(const AliveClaim& claim, const base::Endpoint& source, Ticket ticket = 0) {
        alive(m_core.table.find(claim.node), claim, source, ticket);
    }
    /// `row` is that of the name, or kNone.
    void alive(Slot row, const AliveClaim& claim, const base::Endpoint& source, Ticket ticket = 0);
    void suspect(std::uint32_t incarnation, std::string_view node, std::string_view from);
    void dead(std::uint32_t incarnation, std::string_view node, std::string_view from,
              Ticket ticket = 0);
    void suspicionExpired(Slot row);
    /// Forgets who has been dead or gone for long enough.
    void reap();

    /// Somebody holds our name for this address.
    void nameHeldBy(const base::Endpoint& holder);
    /// Who has our name, if it is somebody else.
    const std::optional<base::Endpoint>& nameHolder() const { return m_nameHolder; }

private:
    LocalNode judge() const;
    std::optional<MemberView> knownAt(Slot row) const;
    /// False, and rejected, when the claim is larger than we keep.
    bool affordable(const AliveClaim& claim, Slot row, const base::Endpoint& source);
    bool vetoed(const AliveClaim& claim, const base::Endpoint& source);
    bool allowedIn(AliveVerdict verdict, const AliveClaim& claim, const base::Endpoint& source);
    /// kNone when the table is full.
    Slot insertRow(const AliveClaim& claim, const base::Endpoint& source);
    void applyAlive(Slot row, const AliveClaim& claim, Ticket ticket);
    void retell(Slot row, const AliveClaim& claim, Ticket ticket);
    void tellJoined(Slot row);
    /// False, and rejected, when the accuser's name is longer than we keep.
    bool usableAccuser(std::string_view node, std::string_view from);
    void confirmSuspicion(Slot row, std::uint32_t incarnation, std::string_view from);
    void applySuspect(Slot row, std::uint32_t incarnation, std::string_view from);
    void refute(Slot row, std::uint32_t accused, std::string_view accuser);
    void endSuspicion(Slot row);

    NodeCore& m_core;
    Gossip& m_gossip;
    std::optional<base::Endpoint> m_nameHolder;
    /// So many may join next, in one event.
    std::size_t m_expected = 0;
};

}  // namespace swimscope::swim
