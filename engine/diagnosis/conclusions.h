#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "engine/base/time.h"

namespace swimscope::diagnosis {

/// The most recent evaluations in which nodes were separated from each other.
struct SeparationHistory {
    /// The member views formed several groups.
    base::Instant viewsDivergedAt = base::Instant::min();
    /// Nodes of one cluster were cut off from each other, according to views or probes.
    base::Instant separatedAt = base::Instant::min();
    /// Those nodes formed groups without any connection between them.
    base::Instant partitionedAt = base::Instant::min();

    void record(base::Instant now, bool haveViewsDiverged, bool areNodesSeparated,
                bool areGroupsCutOff) {
        if (haveViewsDiverged) {
            viewsDivergedAt = now;
        }
        if (areNodesSeparated) {
            separatedAt = now;
        }
        if (areGroupsCutOff) {
            partitionedAt = now;
        }
    }
};

/// What earlier evaluations have established about the Raft cluster of one Consul datacenter or
/// Nomad region. evidence/leadership.h defines the terms.
struct SiteHistory {
    /// The servers that were alive, and the last departure of one. At most kMaxRaftPeers.
    std::vector<std::string> alive;
    base::Instant departedAt = base::Instant::min();
    /// The servers that Raft has removed and not yet added again. At most kMaxRaftPeers.
    std::set<std::string> removedServers;
    /// Set from a loss of the quorum until the quorum is present again.
    std::optional<base::Instant> quorumLostAt;

    /// The last leader. Unset if none was observed, and empty after a loss of the quorum.
    std::optional<std::string> leader;
    bool isLeaderConfirmed = false;
    /// The highest Pool::lastElection so far, and when it last increased.
    std::optional<std::uint64_t> lastElection;
    base::Instant announcedAt = base::Instant::min();

    /// Time since which there are answers, and none names a leader.
    std::optional<base::Instant> leaderlessSince;
    std::optional<base::Instant> unansweredSince;
    bool isLeaderless = false;
};

/// The inferences that an evaluation passes to the next one, because the observations behind them
/// expire. Only the Analyzer changes them. They follow from evidence and never from a rule.
struct Conclusions {
    SeparationHistory separation;
    /// The nodes with Fact::BehindHostLink.
    std::set<std::string, std::less<>> nodesBehindHostLinks;
    /// See ClusterStatus::successors.
    std::map<std::string, std::string, std::less<>> successors;
    /// When the earlier processes of a registered instance crashed within kRestartWindow, by the
    /// name of its current process. At most kMaxTracked entries. See InstanceRegistry.
    std::map<std::string, std::vector<base::Instant>> earlierCrashes;
    /// By ServerSet::historyKey. At most kMaxRaftSites.
    std::map<std::string, SiteHistory> sites;
};

}  // namespace swimscope::diagnosis
