#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "engine/monitor/diagnosis/evidence/recheck.h"
#include "engine/monitor/diagnosis/state/link_tracker.h"

namespace swimscope::diagnosis {

/// Groups of node names, largest first. Each group is sorted.
using NodeGroups = std::vector<std::vector<std::string>>;

/// The pattern that the failed links form. The link matrix is read as a whole, by row and column,
/// by block and finally by cell. Each failed link belongs to the first of these that it fits. The
/// matrix may be partly filled, so the lists contain only nodes whose links were probed.
struct LinkPattern {
    /// Groups with working links inside and failed links between them. If no link works at all,
    /// each node is a group. Empty if the failures form no such block.
    NodeGroups groups;
    /// Nodes with working links to several groups and no failed link.
    std::vector<std::string> bridges;
    /// Nodes whose links all fail, while their peers have working links.
    std::vector<std::string> cutOffNodes;
    /// The remaining links that fail persistently.
    std::vector<const LinkTracker::Links::value_type*> failedLinks;
    /// The nodes with at least kMinRowLinks of `failedLinks`, each with the peers of those links.
    /// The fault is on such a node, whichever direction of its links fails.
    std::map<std::string, std::vector<std::string>> peersOfFaultyNodes;
    /// When the failures began, and when a probe last failed.
    base::Instant since{};
    base::Instant lastFailureAt{};

    bool touchesFaultyNode(const LinkTracker::Links::value_type& link) const {
        return peersOfFaultyNodes.contains(link.first.first) ||
               peersOfFaultyNodes.contains(link.first.second);
    }
};

/// Returns the pattern of the current failures. `isEvaluated` selects the nodes to consider.
/// Failures before `validFrom` are ignored. New failures add a recheck for their retest.
LinkPattern readLinkMatrix(const ClusterSnapshot& snapshot, const LinkTracker& links,
                           base::Instant validFrom, RecheckRequests& rechecks,
                           const std::function<bool(const std::string&)>& isEvaluated);

/// Returns two groups of several nodes if the links between them have failed intermittently since
/// `from`, and no link within a group has. Returns no groups otherwise.
NodeGroups findLossyGroups(const LinkTracker& links, base::Instant from,
                           const std::function<bool(const std::string&)>& isEvaluated);

}  // namespace swimscope::diagnosis
