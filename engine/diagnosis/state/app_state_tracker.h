#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "engine/diagnosis/state/replica.h"
#include "engine/diagnosis/state/ring_tracker.h"
#include "engine/diagnosis/state/serf_status_tracker.h"

namespace swimscope::diagnosis {

class Archive;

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
    /// Decodes and stores the application state of `view`. `wallTime` is the time of the response
    /// by this host's clock, if it is known.
    void handleView(const poller::MemberView& view, std::optional<apps::WallTime> wallTime);
    void handleLookup(base::Instant now, const apps::SerfMemberAddress& member) {
        m_serf.handleLookup(now, member);
    }
    void remove(const std::string& observer);

    const SerfStatusTracker& serf() const { return m_serf; }
    /// Returns each member's entries in the hash rings of Loki and similar products.
    const RingMembership& rings() const { return m_rings.membership(); }
    const RingTracker& ringHealth() const { return m_rings; }
    /// See RingTracker::takeForgottenNodes().
    std::set<std::string> takeForgottenRingNodes() { return m_rings.takeForgottenNodes(); }
    /// Returns the Alertmanager replicas by name. At most kMaxTracked.
    const std::map<std::string, Replica>& replicas() const { return m_replicas; }
    const AppStateMap& infos() const { return m_infos; }

private:
    friend void transfer(Archive&, AppStateTracker&);

    AppStateInfo decodeState(const poller::MemberView& view,
                             std::optional<apps::WallTime> wallTime);

    SerfStatusTracker m_serf;
    RingTracker m_rings;
    std::vector<apps::UndecodedPart> m_undecodedRingParts;
    std::map<std::string, Replica> m_replicas;
    AppStateMap m_infos;
};

}  // namespace swimscope::diagnosis
