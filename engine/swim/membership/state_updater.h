#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "engine/swim/gossip/gossip.h"
#include "engine/swim/membership/transition.h"
#include "engine/swim/node_core.h"

namespace swimscope::swim {

/// What somebody says about a member, and what becomes of the table (protocol.md 4.3 to 4.8).
/// transition.h judges; here it is done: the row changes, the news is queued, an event tells it.
/// Whoever says something untrue about ourselves is refuted.
class StateUpdater {
public:
    using Ticket = BroadcastQueue::Ticket;

    StateUpdater(NodeCore& core, Gossip& gossip) : m_core(core), m_gossip(gossip) {}

    /// Somebody is about to tell of so many members at once.
    void reserve(std::size_t members);
    /// `source` is who said it.
    void handleAlive(const AliveUpdate& update, const base::Endpoint& source, Ticket ticket = 0) {
        handleAlive(m_core.table.find(update.node), update, source, ticket);
    }
    /// `row` is that of the name, or kNone.
    void handleAlive(Slot row, const AliveUpdate& update, const base::Endpoint& source,
                     Ticket ticket = 0);
    void handleSuspect(std::uint32_t incarnation, std::string_view node, std::string_view from);
    void handleDead(std::uint32_t incarnation, std::string_view node, std::string_view from,
                    Ticket ticket = 0);
    void handleSuspicionTimeout(Slot row);
    /// Forgets who has been dead or gone for long enough.
    void reap();

    /// Somebody holds our name for this address.
    void setNameHolder(const base::Endpoint& holder);
    /// Who has our name, if it is somebody else.
    const std::optional<base::Endpoint>& nameHolder() const { return m_nameHolder; }

private:
    TransitionContext localContext() const;
    std::optional<MemberRef> memberAt(Slot row) const;
    /// False, and rejected, when the claim is larger than we keep.
    bool checkSizeLimits(const AliveUpdate& update, Slot row, const base::Endpoint& source);
    bool isVetoed(const AliveUpdate& update, const base::Endpoint& source);
    bool checkAddressAllowed(AliveAction verdict, const AliveUpdate& update,
                             const base::Endpoint& source);
    /// kNone when the table is full.
    Slot insertRow(const AliveUpdate& update, const base::Endpoint& source);
    void applyAlive(Slot row, const AliveUpdate& update, Ticket ticket);
    void acceptAndRebroadcast(Slot row, const AliveUpdate& update, Ticket ticket);
    void emitJoined(Slot row);
    /// False, and rejected, when the accuser's name is longer than we keep.
    bool checkSuspecterName(std::string_view node, std::string_view from);
    void confirmSuspicion(Slot row, std::uint32_t incarnation, std::string_view from);
    void applySuspect(Slot row, std::uint32_t incarnation, std::string_view from);
    void refute(Slot row, std::uint32_t accusedIncarnation, std::string_view suspecter);
    void endSuspicion(Slot row);

    NodeCore& m_core;
    Gossip& m_gossip;
    std::optional<base::Endpoint> m_nameHolder;
    /// So many may join next, in one event.
    std::size_t m_expectedJoins = 0;
};

}  // namespace swimscope::swim
