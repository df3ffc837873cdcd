#include <algorithm>

#include "engine/diagnosis/evidence/evidence.h"
#include "engine/diagnosis/evidence/leadership.h"
#include "engine/diagnosis/thresholds.h"

namespace swimscope::diagnosis {

/// Returns the nodes that do not work, although their verdict may not show it yet. Nomad's slow
/// timing keeps a destroyed server suspect for minutes.
static std::vector<std::string> listStoppedNodes(const Evidence& evidence) {
    using enum Fact;
    std::vector<std::string> names;
    for (const auto& [member, node] : evidence.nodes) {
        const bool isSilent =
            node.reach && node.reach->isUnresponsive() && !node.facts.has(Answers);
        const bool isUnreachable = isSilent && !evidence.cluster.has(Forwarded);
        // A node that was seen to stop counts once its verdict changes, like its peers that stop
        // with it.
        const bool isSuspected =
            node.facts.hasAny({ReportedSuspect, ReportedDead}) && !node.status.lastResponseTime();
        if (node.facts.has(ProcessSilent) || (isUnreachable && isSuspected)) {
            names.emplace_back(node.name());
        }
    }
    return names;
}

void collectApplicationEvidence(const Observations& observed, Evidence& evidence) {
    const ClusterSnapshot& snapshot = observed.snapshot;
    evidence.pools = findPools(observed, listStoppedNodes(evidence), evidence.rechecks);
    evidence.foreignAgents = extractForeignAgents(observed, evidence.pools);
    assessLeadership(observed, evidence.pools);
    evidence.cluster.add(Fact::PoolPartitioned,
                         observed.partitions.groups().size() > evidence.pools.size());
    for (const Pool& pool : evidence.pools) {
        for (const ServerSet& set : pool.serverSets) {
            evidence.cluster.add(Fact::QuorumLost, set.lacksQuorum());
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
        const bool hasNewId = !history.previousNodeId.empty() &&
                              snapshot.now() < history.nodeIdChangedAt + kNodeIdChangeRetention;
        if (!hasNewId) {
            continue;
        }
        // Two agents with one name also alternate between two IDs.
        const bool isNameShared = snapshot.matrix().hasAddressConflict(member) ||
                                  std::ranges::count(evidence.duplicateProcesses, node.name(),
                                                     &DuplicateProcesses::name) > 0;
        node.facts.add(Fact::NodeIdReplaced, !isNameShared);
    }
}

}  // namespace swimscope::diagnosis
