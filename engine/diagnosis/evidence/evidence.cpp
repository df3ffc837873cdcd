#include "engine/diagnosis/evidence/evidence.h"

namespace swimscope::diagnosis {

NodeEvidence& Evidence::node(const ClusterSnapshot& snapshot, std::size_t member) {
    if (const auto known = nodes.find(member); known != nodes.end()) {
        return known->second;
    }
    const MemberStatus& status = snapshot.status(member);
    const NodeEvidence added{member, status, snapshot.reachability().find(status.name())};
    return nodes.emplace(member, added).first->second;
}

Facts Evidence::factsOf(const ClusterSnapshot& snapshot, std::string_view name) const {
    const auto member = snapshot.matrix().findMember(name);
    const auto known = member ? nodes.find(*member) : nodes.end();
    return known == nodes.end() ? cluster : known->second.facts | cluster;
}

std::vector<const NodeEvidence*> Evidence::nodesWith(Facts required, Facts excluded) const {
    std::vector<const NodeEvidence*> found;
    for (const auto& [member, entry] : nodes) {
        if (entry.facts.hasAll(required) && !entry.facts.hasAny(excluded)) {
            found.push_back(&entry);
        }
    }
    return found;
}

std::vector<std::string> listNames(const std::vector<const NodeEvidence*>& nodes) {
    std::vector<std::string> names;
    names.reserve(nodes.size());
    for (const NodeEvidence* node : nodes) {
        names.emplace_back(node->name());
    }
    return names;
}

Evidence collectEvidence(const Observations& observed) {
    const ClusterSnapshot& snapshot = observed.snapshot;
    Evidence evidence;
    for (const std::size_t member : snapshot.nontrivialRows()) {
        evidence.node(snapshot, member);
    }
    evidence.symptoms = collectSymptoms(observed, evidence.rechecks);
    const auto addSymptomFacts = [&] {
        for (const Symptom& symptom : evidence.symptoms) {
            if (const auto member = snapshot.matrix().findMember(symptom.node)) {
                evidence.node(snapshot, *member).facts.add(symptom.kind);
            }
        }
    };
    addSymptomFacts();
    collectResponseEvidence(observed, evidence);
    collectProtocolEvidence(observed, evidence);
    collectIdentityEvidence(observed, evidence);
    collectAccessEvidence(observed, evidence);
    collectPathEvidence(observed, evidence);
    collectConnectivityEvidence(observed, evidence);
    collectHostLinkEvidence(observed, evidence);
    collectLifecycleEvidence(observed, evidence);
    for (const ProductTracker* tracker : observed.store.appStates.trackers()) {
        tracker->collectEvidence(observed, evidence);
    }
    evidence.pools = findPools(observed);
    evidence.cluster.add(Fact::PoolPartitioned,
                         observed.partitions.groups().size() > evidence.pools.size());
    reconcileEvidence(observed, evidence);
    // The collectors may have added symptoms.
    addSymptomFacts();
    for (auto& [member, node] : evidence.nodes) {
        node.facts = node.facts | evidence.cluster;
    }
    return evidence;
}

}  // namespace swimscope::diagnosis
