#include "engine/monitor/diagnosis/state/pod_tracker.h"

#include <algorithm>
#include <utility>

#include "engine/monitor/diagnosis/state/random_names.h"
#include "engine/monitor/diagnosis/thresholds.h"

namespace swimscope::diagnosis {

namespace {

/// Returns the current pod of each node that has one, by member row.
std::map<std::size_t, std::string> matchPods(const ClusterSnapshot& snapshot,
                                             const std::vector<Pod>& pods,
                                             const std::set<std::string>& loneNodes) {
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
        // A lone node has no verdict while its member list does not count.
        const bool isUnknownLoneNode =
            member.verdict() == Verdict::Unknown && loneNodes.contains(std::string(member.name()));
        const bool ownsAddress =
            member.verdict() == Verdict::Alive || snapshot.isResponding(row) || isUnknownLoneNode;
        if (names.contains(member.name())) {
            matches.emplace(row, member.name());
        } else if (names.contains(stripRandomSuffix(member.name()))) {
            matches.emplace(row, stripRandomSuffix(member.name()));
        } else if (atAddress != byAddress.end() && ownsAddress) {
            matches.emplace(row, atAddress->second);
        }
    }
    return matches;
}

}  // namespace

bool showsPeer(const poller::MemberView& view) {
    const bool stateNamesPeer = view.state && view.state->namesPeer;
    return view.rows.size() > 1 || view.partial || stateNamesPeer;
}

void PodTracker::handleView(const poller::MemberView& view) {
    if (!loneNodes.contains(view.observer) &&
        std::ranges::count(list.pods, view.address, &Pod::address) == 0) {
        return;
    }
    if (showsPeer(view)) {
        nodesWithPeers[view.observer] = view.address;
        loneNodes.erase(view.observer);
    } else if (const auto known = nodesWithPeers.find(view.observer);
               list.pods.size() > 1 &&
               (known == nodesWithPeers.end() || known->second != view.address)) {
        loneNodes.insert(view.observer);
    }
}

void PodTracker::update(const ClusterSnapshot& snapshot) {
    if (list.pods.empty() && podNames.empty() && loneNodes.empty()) {
        return;
    }
    std::erase_if(podNames, [&](const auto& entry) { return !findStatus(snapshot, entry.first); });
    for (auto& [row, pod] : matchPods(snapshot, list.pods, loneNodes)) {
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
    }
    std::erase_if(loneNodes, [this](const std::string& node) { return !podNames.contains(node); });
    std::erase_if(nodesWithPeers,
                  [this](const auto& entry) { return !podNames.contains(entry.first); });
}

std::vector<std::string> PodTracker::listPodsBehindIsolation(
    const ReachabilityTracker& reachability) const {
    if (list.enginePod.empty()) {
        return {};
    }
    std::set<base::Endpoint> silent;
    std::set<base::Endpoint> reached;
    const bool isPair = list.pods.size() == 2;
    for (const auto& [name, reach] : reachability.all()) {
        const bool isSilent =
            reach.isFetchFailing() && !reach.isHostReachable() && !reach.hasUdpAckSinceFailure();
        if (isSilent && !(isPair && reach.lastResponseTime())) {
            silent.insert(reach.address());
        } else if (reach.lastResponseTime() || reach.isFetchFailing()) {
            reached.insert(reach.address());
        }
    }
    std::vector<std::string> silentPods;
    for (const Pod& pod : list.pods) {
        if (pod.name == list.enginePod) {
            continue;
        }
        if (silent.contains(pod.address)) {
            silentPods.push_back(pod.name);
        } else if (pod.isExpected || reached.contains(pod.address)) {
            return {};
        }
    }
    return silentPods;
}

bool PodTracker::hasReachedOnlyEnginePod(const ReachabilityTracker& reachability) const {
    const auto own = std::ranges::find(list.pods, list.enginePod, &Pod::name);
    if (own == list.pods.end() || list.pods.size() == 1) {
        return false;
    }
    return std::ranges::none_of(reachability.all(), [&own](const auto& entry) {
        const Reachability& reach = entry.second;
        return reach.address() != own->address &&
               (reach.lastResponseTime() || reach.isHostReachable());
    });
}

std::string PodTracker::nameAddress(const std::string& address) const {
    const auto pod = std::ranges::find(list.pods, address,
                                       [](const Pod& each) { return each.address.toString(); });
    return pod == list.pods.end() ? address : pod->name;
}

}  // namespace swimscope::diagnosis
