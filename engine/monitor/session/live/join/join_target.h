#pragma once

#include <memory>
#include <string>
#include <vector>

#include "engine/monitor/session/command.h"
#include "engine/monitor/session/live/join/cluster_filter.h"
#include "engine/monitor/session/live/join/join_planner.h"
#include "engine/monitor/session/live/join/known_nodes.h"
#include "engine/monitor/session/live/join/node_address.h"
#include "engine/monitor/session/live/join/peer_tracker.h"
#include "engine/monitor/session/live/join/seed_selector.h"
#include "engine/monitor/session/settings/current_settings.h"

namespace swimscope::session {

/// Appends those of `more` that `seeds` lacks.
std::vector<std::string> uniteSeeds(std::vector<std::string> seeds,
                                    const std::vector<std::string>& more);
/// Returns the seed with this address as the user has entered it, or else the address.
std::string formatSeed(const std::vector<std::string>& seeds, const base::Endpoint& address);

/// The cluster that a JoinSupervisor joins: its seeds, its members and the peers that the node
/// accepts.
///
/// An attempt searches for the *candidate members*, which start as a copy of the session's members.
/// They replace those only in settle(), so a refused join leaves no trace.
class JoinTarget {
public:
    /// The references must outlive the target.
    JoinTarget(CurrentSettings& settings, const PeerTracker& peers,
               std::shared_ptr<KnownNodes> sessionMembers);

    /// See JoinSupervisor::start().
    void begin(JoinCommand request, bool followsReplacement);
    /// Makes `members` the session's cluster.
    void settle(const KnownNodes& members);
    /// Ends the request after the join. Its seeds are kept if `wereSeedsUsed` is set.
    void completeRequest(bool wereSeedsUsed);
    /// Ends the request for a new command, and forgets the cluster to which it may have led.
    void discardRequest();

    /// Returns the command that has started Join mode, until it succeeds or another one replaces
    /// it.
    const JoinCommand& request() const { return m_request; }
    /// Returns true until settle() if the session's earlier cluster has been replaced.
    bool followsReplacement() const { return m_followsReplacement; }
    const KnownNodes& sessionMembers() const { return *m_sessionMembers; }
    /// Returns the candidate members, or the session's members if there are none.
    std::shared_ptr<KnownNodes> formerMembers() const;
    std::vector<std::string> listSeeds() const;
    std::vector<std::string> listDialTargets(const SeedSelector& selector) const;
    bool allowsMerge() const;

    /// Returns true if the node has started its cluster or has LiveSettings::allowMerge.
    bool acceptsAnyPeer() const { return m_acceptsAnyPeer; }
    void setAcceptsAnyPeer(bool accepts) { m_acceptsAnyPeer = accepts; }
    /// `address` must outlive the filter.
    std::shared_ptr<ClusterFilter> makeFilter(const NodeSetup& setup,
                                              const NodeAddress& address) const;

private:
    CurrentSettings& m_settings;
    const PeerTracker& m_peers;
    const std::shared_ptr<KnownNodes> m_sessionMembers;
    /// Null after settle().
    std::shared_ptr<KnownNodes> m_candidateMembers;
    JoinCommand m_request;
    bool m_followsReplacement = false;
    bool m_acceptsAnyPeer = false;
};

}  // namespace swimscope::session
