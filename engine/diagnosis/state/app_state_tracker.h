#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "engine/diagnosis/state/ring_membership.h"
#include "engine/diagnosis/state/serf_status_tracker.h"

namespace swimscope::diagnosis {

/// Information about a member that is derived from its application state.
struct AppStateInfo {
    /// "Alertmanager" or "Grafana". These products cannot be identified from node metadata.
    std::string product;
    std::vector<apps::UndecodedPart> undecoded;
};
/// Application state information by observer name. Observers without any are omitted.
using AppStateMap = std::map<std::string, AppStateInfo, std::less<>>;

/// Stores the application state that arrives with member lists.
class AppStateTracker {
public:
    /// Decodes and stores the application state of `view`. Returns the decoded state, which is
    /// empty if the decoding of hash rings was skipped.
    apps::UserState handleView(const poller::MemberView& view);
    void remove(const std::string& observer);

    const SerfStatusTracker& serf() const { return m_serf; }
    /// Returns the hash rings that Loki and similar products send in a push/pull, as last decoded.
    /// One copy is enough, because the rings converge quickly on all nodes.
    const RingMembership& rings() const { return m_rings; }
    const AppStateMap& infos() const { return m_infos; }

private:
    SerfStatusTracker m_serf;
    RingMembership m_rings;
    std::optional<base::Instant> m_ringsDecodedAt;
    std::vector<apps::UndecodedPart> m_undecodedRingParts;
    AppStateMap m_infos;
};

}  // namespace swimscope::diagnosis
