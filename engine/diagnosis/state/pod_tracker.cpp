#include "engine/diagnosis/state/pod_tracker.h"

#include <algorithm>
#include <utility>

#include "engine/diagnosis/state/ring_nodes.h"
#include "engine/diagnosis/thresholds.h"

namespace swimscope::diagnosis {

namespace {

/// Returns true if the node has a ring entry of another node, which outlasts its member list.
bool hasForeignRingEntry(const RingTracker& rings, const std::string& node) {
    for (const auto& [key, ring] : rings.rings()) {
        for (const auto& [id, instance] : ring.instances) {
            if (instance.node != node && instance.copies.contains(node)) {
                return true;
            }
        }
    }
    return false;
}

/// Returns the current pod of each node that has one, by member row.
std::map<std::size_t, std::string> matchPods(const ClusterSnapshot& snapshot,
                                             const std::vector<Pod>& pods) {
    std::set<std::string_view> names;
    std::map<base::Endpoint, std::string> byAddress;
    for (const Pod& pod : pods) {
        names.insert(pod.name);
        byAddress.emplace(pod.address, pod.name);
    }
    std::map<std::size_t, std::string> matches;
    for (std::size_t row = 0; row < snapshot.memberCount(); ++row) {
        const MemberStatus& member = snapshot.status(row);
        auto atAddress = byAddress.find(member.address());
        // A pod with a host port advertises another address than the one at which it was polled.
        if (const auto responder = snapshot.findResponder(member.name());
            responder && atAddress == byAddress.end()) {
            atAddress = byAddress.find(snapshot.view(*responder).address);
        }
        if (names.contains(member.name())) {
            matches.emplace(row, member.name());
        } else if (names.contains(stripRandomSuffix(member.name()))) {
            matches.emplace(row, stripRandomSuffix(member.name()));
        } else if (atAddress != byAddress.end() && member.verdict() == Verdict::Alive) {
            matches.emplace(row, atAddress->second);
        }
    }
    return matches;
}

}  // namespace

std::vector<std::string> PodTracker::setList(const PodsListed& next) {
    list = next;
    std::vector<std::string> gone;
    for (const std::string& node : loneNodes) {
        if (std::ranges::count(list.pods, podNames[node], &Pod::name) == 0) {
            gone.push_back(node);
        }
    }
    return gone;
}

void PodTracker::update(const ClusterSnapshot& snapshot, const RingTracker& rings) {
    if (list.pods.empty() && podNames.empty() && loneNodes.empty()) {
        return;
    }
    std::erase_if(podNames, [&](const auto& entry) { return !findStatus(snapshot, entry.first); });
    for (auto& [row, pod] : matchPods(snapshot, list.pods)) {
        podNames[std::string(snapshot.memberName(row))] = std::move(pod);
    }
    podsWithoutNode.clear();
    for (const Pod& pod : list.pods) {
        podsWithoutNode.insert(pod.name);
    }
    for (const auto& [node, pod] : podNames) {
        const MemberStatus& member = *findStatus(snapshot, node);
        if (member.verdict() != Verdict::Left ||
            member.verdictSince() > snapshot.now() - kRejoinTime) {
            podsWithoutNode.erase(pod);
        }
        const auto responder = snapshot.findResponder(node);
        if (!responder || nodesWithPeers.contains(node)) {
            continue;
        }
        if (snapshot.view(*responder).rows.size() > 1 || member.serfStatus() == "failed" ||
            hasForeignRingEntry(rings, node)) {
            nodesWithPeers.insert(node);
            loneNodes.erase(node);
        } else {
            loneNodes.insert(node);
        }
    }
    for (std::set<std::string>* nodes : {&loneNodes, &nodesWithPeers}) {
        std::erase_if(*nodes, [this](const std::string& node) { return !podNames.contains(node); });
    }
}

std::string PodTracker::nameAddress(const std::string& address) const {
    const auto pod = std::ranges::find(list.pods, address,
                                       [](const Pod& each) { return each.address.toString(); });
    return pod == list.pods.end() ? address : pod->name;
}

}  // namespace swimscope::diagnosis
