#include <algorithm>

#include "engine/diagnosis/evidence/evidence.h"
#include "engine/diagnosis/thresholds.h"

namespace swimscope::diagnosis {

void collectApplicationEvidence(const Observations& observed, Evidence& evidence) {
    const ClusterSnapshot& snapshot = observed.snapshot;
    evidence.pools = findPools(observed, listNames(evidence.nodesWith({Fact::ProcessSilent})));
    evidence.foreignAgents = extractForeignAgents(observed, evidence.pools);
    evidence.cluster.add(Fact::PoolPartitioned,
                         observed.partitions.groups().size() > evidence.pools.size());
    for (const Pool& pool : evidence.pools) {
        for (const ServerSet& set : pool.serverSets) {
            evidence.cluster.add(Fact::QuorumLost,
                                 set.quorum == ServerSet::Quorum::Lost ||
                                     set.quorum == ServerSet::Quorum::NeverElected);
            for (std::size_t i = 0; i < std::min(set.untagged.size(), kStatusLookupCount); ++i) {
                evidence.probeRequests.push_back({Probe::StatusLookup, set.untagged[i], {}});
            }
        }
    }
    for (const ForeignAgent& agent : evidence.foreignAgents) {
        if (const auto member = snapshot.matrix().findMember(agent.node)) {
            evidence.node(snapshot, *member).facts.add(Fact::ForeignDatacenter);
        }
    }
    for (auto& [member, node] : evidence.nodes) {
        const MemberHistory& history = *node.status.history();
        // Two agents with one name also alternate between two IDs.
        node.facts.add(Fact::NodeIdReplaced,
                       !history.previousNodeId.empty() &&
                           snapshot.now() < history.nodeIdChangedAt + kNodeIdChangeRetention &&
                           !snapshot.matrix().hasAddressConflict(member));
    }
}

}  // namespace swimscope::diagnosis
