#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "engine/apps/serf/serf_members.h"
#include "engine/apps/serf/serf_message.h"

/// Reconstructs Serf's member list from a push/pull state. Serf, Consul and Nomad agents retain
/// failed and left members for a day or more, whereas memberlist reaps them within a minute.
namespace swimscope::apps {

/// One entry of an agent's Serf member list.
struct SerfListEntry {
    std::string name;
    /// Alive, Left or Failed. The push/pull state does not distinguish Leaving from Alive.
    SerfStatus status = SerfStatus::Alive;
    /// Lamport time of the newest join or leave message about the member that the agent accepted.
    std::uint64_t ltime = 0;

    bool operator==(const SerfListEntry&) const = default;
};

/// Returns the agent's Serf members, sorted by name. `isLive` must report whether the complete
/// member list from the same response shows a name as alive or suspect.
///
/// The state lists all members with a status time and names those that left. The others are alive
/// if memberlist lists them as live, and otherwise failed. A force-left member appears as left, or
/// not at all with -prune (serf/delegate.go, LocalState; serf/serf.go, handleNodeLeave,
/// handleNodeLeaveIntent and handlePrune; verified with live agents). A member that joins while the
/// response is being written may appear as failed until the next response.
std::vector<SerfListEntry> buildSerfMemberList(
    const SerfPushPull& state, const std::function<bool(std::string_view name)>& isLive);

}  // namespace swimscope::apps
