#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "engine/node/swim/gossip/gossip.h"
#include "engine/node/swim/membership/transition.h"
#include "engine/node/swim/node_core.h"

namespace swimscope::swim {

/// Applies alive, suspect and dead messages to the member table (protocol.md 4.3 to 4.8). The
/// functions in transition.h decide the action. This class updates the row, queues the rebroadcast
/// and emits the event. Incorrect reports about the local node are refuted.
class StateUpdater {
public:
    using Ticket = BroadcastQueue::Ticket;

    StateUpdater(NodeCore& core, Gossip& gossip) : m_core(core), m_gossip(gossip) {}

    /// Preallocates memory before merging `members` entries at once. Without this and the batch
    /// storage in library::Inbox, the library needs 30% more memory per member in
    /// tests/bench/beside_go.py.
    void reserve(std::size_t members);
    /// Handles an alive message received from `source`.
    void handleAlive(const AliveUpdate& update, const base::Endpoint& source, Ticket ticket = 0) {
        handleAlive(m_core.table.find(update.node), update, source, ticket);
    }
    /// Overload for callers that already have the node's row, or kNone if the node is unknown.
    void handleAlive(Slot row, const AliveUpdate& update, const base::Endpoint& source,
                     Ticket ticket = 0);
    void handleSuspect(std::uint32_t incarnation, std::string_view node, std::string_view from);
    void handleDead(std::uint32_t incarnation, std::string_view node, std::string_view from,
                    Ticket ticket = 0);
    void handleSuspicionTimeout(Slot row);
    /// Removes members that have been dead or left for longer than gossipToTheDeadTime.
    void reap();

    /// Takes the address at which a peer lists the local node's name. If it differs from the
    /// advertised address, a name conflict is recorded. Otherwise any conflict is cleared. Emits
    /// NameTaken when a conflict starts or ends.
    void updateNameConflict(const base::Endpoint& holder);
    /// Returns the address of another node that uses the local node's name, if any.
    const std::optional<base::Endpoint>& conflictingAddress() const { return m_conflictingAddress; }

private:
    TransitionContext localContext() const;
    std::optional<MemberRef> memberAt(Slot row) const;
    /// Emits a rejection and returns false if the update exceeds a size limit.
    bool checkSizeLimits(const AliveUpdate& update, Slot row, const base::Endpoint& source);
    bool isVetoed(const AliveUpdate& update, const base::Endpoint& source);
    bool checkAddressAllowed(AliveAction verdict, const AliveUpdate& update,
                             const base::Endpoint& source);
    /// Returns kNone if the table is full.
    Slot insertRow(const AliveUpdate& update, const base::Endpoint& source);
    void applyAlive(Slot row, const AliveUpdate& update, Ticket ticket);
    void acceptAndRebroadcast(Slot row, const AliveUpdate& update, Ticket ticket);
    void emitJoined(Slot row);
    /// Emits a rejection and returns false if the suspecter's name is too long.
    bool checkSuspecterName(std::string_view node, std::string_view from);
    void confirmSuspicion(Slot row, std::uint32_t incarnation, std::string_view from);
    void applySuspect(Slot row, std::uint32_t incarnation, std::string_view from);
    void refute(Slot row, std::uint32_t accusedIncarnation, std::string_view suspecter);
    void endSuspicion(Slot row);

    NodeCore& m_core;
    Gossip& m_gossip;
    std::optional<base::Endpoint> m_conflictingAddress;
    /// Expected number of joins, used to size the next NodeJoinBatch event.
    std::size_t m_expectedJoins = 0;
};

}  // namespace swimscope::swim
