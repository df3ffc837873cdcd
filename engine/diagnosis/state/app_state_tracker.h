#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "engine/diagnosis/cluster_status.h"
#include "engine/diagnosis/state/replica.h"
#include "engine/diagnosis/state/ring_tracker.h"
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

/// Returns the size and digest of the state in `view`, or nullopt if the state cannot be compared.
std::optional<StateVersion> identifyState(const poller::MemberView& view);

/// Stores the application state that arrives with member lists.
class AppStateTracker {
public:
    /// Decodes and stores the application state of `view`.
    void handleView(const poller::MemberView& view);
    void handleLookup(base::Instant now, const apps::SerfMemberAddress& member) {
        m_serf.handleLookup(now, member);
    }
    void remove(const std::string& observer);

    const SerfStatusTracker& serf() const { return m_serf; }
    const RingTracker& rings() const { return m_rings; }
    RingTracker& rings() { return m_rings; }
    /// Returns the keys of the dskit values that could not be decoded as rings, sorted.
    std::vector<std::string> undecodedRings() const;
    /// Returns the Alertmanager replicas by name. At most kMaxTracked.
    const std::map<std::string, Replica>& replicas() const { return m_replicas; }
    const AppStateMap& infos() const { return m_infos; }
    const StateVersions& versions() const { return m_versions; }
    /// Compares the states of an unknown application in the current `views`.
    void compareVersions(base::Instant now, const std::vector<poller::MemberViewRef>& views);
    /// Returns the time since which every comparison has found a difference.
    std::optional<base::Instant> differsSince() const { return m_differsSince; }

private:
    AppStateInfo decodeState(const poller::MemberView& view);
    void updateVersion(const poller::MemberView& view);

    SerfStatusTracker m_serf;
    RingTracker m_rings;
    std::map<std::string, Replica> m_replicas;
    AppStateMap m_infos;
    StateVersions m_versions;
    std::optional<base::Instant> m_differsSince;
};

}  // namespace swimscope::diagnosis
