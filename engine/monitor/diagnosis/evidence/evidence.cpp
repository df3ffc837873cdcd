#include "engine/monitor/diagnosis/evidence/evidence.h"

namespace swimscope::diagnosis {

namespace {

/// Adds the kind of each symptom to the facts about its node.
void addSymptomKinds(const ClusterSnapshot& snapshot, Evidence& evidence) {
    for (const Symptom& symptom : evidence.symptoms) {
        if (const auto member = snapshot.matrix().findMember(symptom.node)) {
            evidence.node(snapshot, *member).facts.add(symptom.kind);
        }
    }
}

}  // namespace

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

// Every pass reads `observed`. "Reads" names the earlier passes whose results a pass also needs,
// and fact.h groups the facts by their pass. A collector only adds results: besides those under
// "Writes", it may add entries of nodes, probe requests and rechecks.
//
// ProductTracker::update() runs afterward, because it changes the tracker's state. It reads the
// finished evidence, and adds the facts and the pool summaries about servers.
Evidence collectEvidence(const Observations& observed) {
    const ClusterSnapshot& snapshot = observed.snapshot;
    Evidence evidence;
    for (const std::size_t member : snapshot.nontrivialRows()) {
        evidence.node(snapshot, member);
    }

    // 1. Writes the symptoms that member views, polls and routine pings show, and their facts.
    evidence.symptoms = collectSymptoms(observed, evidence.rechecks);
    addSymptomKinds(snapshot, evidence);

    // 2. Writes the results of the last poll and ping, and MinorityKey.
    collectResponseEvidence(observed, evidence);

    // 3. Writes the results of the protocol checks, PeersReadable and `mismatches`.
    collectProtocolEvidence(observed, evidence);

    // 4. Reads 1 and 2. Writes the facts about names and addresses, the successors at the same
    //    address, `duplicateProcesses`, and the symptoms Renamed and AddressMismatch.
    collectIdentityEvidence(observed, evidence);

    // 5. Reads NoAck (1). Writes the facts about this host's access, and their nodes in `paths`.
    collectAccessEvidence(observed, evidence);

    // 6. Reads 1, 2 and NoNodeAcks (5). Writes the facts about paths, their measurements in
    //    `paths`, and the symptoms PingLoss and LateAcks.
    collectPathEvidence(observed, evidence);

    // 7. Reads the suspicions (1), and the faults of single nodes (1, 2, 4 and 6). Writes the facts
    //    about links and groups, `connectivity`, and the symptoms LinkDown and Missing.
    collectConnectivityEvidence(observed, evidence);

    // 8. Reads 2, NeverResponded (4) and PollsKeepFailing (6). Writes the facts about the links of
    //    the node on this host, `hostLinks` and the symptom LinkDown.
    collectHostLinkEvidence(observed, evidence);

    // 9. Reads 1 to 4 and 6 to 8. Writes the facts about the life cycle, the other successors and
    //    the symptom Restarted.
    collectLifecycleEvidence(observed, evidence);

    // 10. Reads any of the above. Writes facts, symptoms and `registrySuccessors`.
    for (const ProductTracker* tracker : observed.store.appStates.trackers()) {
        tracker->collectEvidence(observed, evidence);
    }

    // 11. Writes `pools` and PoolPartitioned.
    evidence.pools = findPools(observed);
    evidence.cluster.add(Fact::PoolPartitioned,
                         observed.partitions.groups().size() > evidence.pools.size());

    // 12. Reads all of the above. Removes and corrects symptoms and successors, and merges
    //     `hostLinks` and `registrySuccessors`. A removed symptom keeps its fact from pass 1.
    reconcileEvidence(observed, evidence);

    // 13. Writes the facts of the later symptoms, and copies the cluster's facts to each node.
    addSymptomKinds(snapshot, evidence);
    for (auto& [member, node] : evidence.nodes) {
        node.facts = node.facts | evidence.cluster;
    }
    return evidence;
}

}  // namespace swimscope::diagnosis
