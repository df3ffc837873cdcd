#include <algorithm>
#include <iterator>
#include <map>

#include "engine/diagnosis/evidence/evidence.h"
#include "engine/diagnosis/thresholds.h"

namespace swimscope::diagnosis {

namespace {

void addFailedNodeFacts(Evidence& evidence) {
    std::multimap<base::Instant, NodeEvidence*> silent;
    for (auto& [member, node] : evidence.nodes) {
        if (node.status.verdict() != Verdict::Dead || node.status.isSwimscopeNode()) {
            continue;
        }
        node.facts.add(Fact::AddressUnknown, node.status.isDeadWithoutAddress() && !node.reach);
        if (!node.reach || (node.reach->isUnresponsive() && !node.reach->isHostReachable())) {
            silent.emplace(node.status.verdictSince(), &node);
        }
    }
    for (auto next = silent.begin(); next != silent.end() && ++next != silent.end();) {
        const auto& [since, node] = *std::prev(next);
        // A node that restarted under new names is one failure, not several.
        const bool isSameHost = !node->status.isDeadWithoutAddress() &&
                                node->status.address() == next->second->status.address();
        if (next->first <= since + kJointFailureWindow && !isSameHost) {
            node->facts.add(Fact::FailedTogether);
            next->second->facts.add(Fact::FailedTogether);
        }
    }
}

}  // namespace

void collectConnectivityEvidence(const Observations& observed, Evidence& evidence) {
    evidence.cluster.add(Fact::GroupsDiverged, observed.partitions.isPartitioned());
    evidence.cluster.add(Fact::RecentlyDiverged, observed.partitions.isPartitioned());
    evidence.cluster.add(Fact::MutualSuspicions,
                         !observed.store.suspicions.mutuallySuspectedNodes().empty());
    addFailedNodeFacts(evidence);
}

}  // namespace swimscope::diagnosis
