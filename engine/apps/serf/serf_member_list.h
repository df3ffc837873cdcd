#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/apps/serf/serf_members.h"
#include "engine/apps/serf/serf_message.h"

/// Serf's own list of members as a peek brings it. Agents of Serf, Consul and Nomad remember who
/// failed or left for a day or more; memberlist's table forgets both within a minute.
namespace swimscope::apps {

/// What one agent's own list says of a member.
struct SerfListEntry {
    std::string name;
    /// Alive, Left or Failed. A state does not tell Leaving from Alive: see hasStaleLeaveIntent().
    SerfStatus status = SerfStatus::Alive;
    /// Lamport time of the newest join or leave message about the member that the agent accepted.
    std::uint64_t ltime = 0;

    bool operator==(const SerfListEntry&) const = default;
};

/// Everybody on the agent's list, by name. `lives` says whether the same answer's table holds a
/// name alive or suspect; it must not be asked of a table that is incomplete.
///
/// The state names all members with a status time and repeats those that left; the rest are alive
/// or failed, which only the table tells: an agent marks a member failed when memberlist calls it
/// dead, and keeps it when memberlist has forgotten it. A member made to leave is left like one
/// that left by itself, and with -prune in neither list. (serf/delegate.go, LocalState;
/// serf/serf.go, handleNodeLeave, handleNodeLeaveIntent and handlePrune; seen with live agents.)
/// A member that came while the answer was written can be called failed, until the next answer.
std::vector<SerfListEntry> buildSerfMemberList(
    const SerfPushPull& state, const std::function<bool(std::string_view name)>& isLive);

/// Whether the agent that sent `state` has accepted an order that `member`, which lives, should
/// leave, and which `member` does not know of: it is then "leaving" there for ever.
///
/// Whoever joins tells its own time, so nobody can have a higher one, unless somebody else has made
/// up a leave message. A member that hears one answers with a higher time. One that was cut off
/// takes over the time with its next push/pull and says nothing, and from then on the two states
/// are alike though the agent still shows "leaving": it is over only when the agent's time of the
/// member rises again. `own`, the member's own state, must not be older than `state`.
bool hasStaleLeaveIntent(const SerfPushPull& state, const SerfPushPull& memberState,
                         const std::string& member);

}  // namespace swimscope::apps
