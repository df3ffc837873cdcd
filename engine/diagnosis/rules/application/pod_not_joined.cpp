#include <algorithm>

#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

FindingBuilder& addUnjoinedPod(const Pod& pod, const std::string& node, Reporter& out) {
    return out.add(node).culprit(node).text(phrase("Pod not joined: {0}", pod.name));
}

void reportLonePods(const RuleContext& context, Reporter& out) {
    const PodTracker& pods = context.store.pods;
    for (const std::string& node : pods.loneNodes) {
        const auto pod = std::ranges::find(pods.list.pods, pods.podNames.at(node), &Pod::name);
        if (pod == pods.list.pods.end() || !context.snapshot.findResponder(node)) {
            continue;
        }
        FindingBuilder& finding = addUnjoinedPod(*pod, node, out);
        finding
            .evidence(phrase("{0} responds at {1}, but its member list contains no other node",
                             pod->name, pod->address.toString()))
            .advice(phrase("Check the pod's log for join errors, its join addresses and its "
                           "network policies. A Service for joining must be headless and set "
                           "publishNotReadyAddresses."));
        if (!pod->isExpected) {
            finding.markTentative();
        }
    }
}

void reportUnjoinedPods(const RuleContext& context, Reporter& out) {
    const ClusterSnapshot& snapshot = context.snapshot;
    if (snapshot.responderCount() == 0) {
        return;
    }
    if (context.partitions.isPartitioned()) {
        reportLonePods(context, out);
    }
    for (const Pod& pod : context.store.pods.list.pods) {
        if (!pod.isExpected || !context.store.pods.podsWithoutNode.contains(pod.name)) {
            continue;
        }
        const std::string address = pod.address.toString();
        // A wrong key or label has its own finding.
        if (std::ranges::count(context.evidence.mismatches, address, &ProtocolMismatch::name) > 0) {
            continue;
        }
        FindingBuilder& finding = addUnjoinedPod(pod, pod.name, out);
        finding
            .evidence(phrase("{0} has been running for more than a minute, but no member list "
                             "has a live node at {1}",
                             pod.name, address))
            .advice(phrase("Check the pod's log, that it listens on port {0} of its own address, "
                           "and that the network policies allow that port.",
                           pod.address.port));
        const Reachability* reach = snapshot.reachability().find(address);
        if (reach && reach->isFetchFailing()) {
            finding.evidence(phrase("{0}: {1}", pod.name, reach->failure()->reason));
        } else {
            // The first poll of the pod may still reveal a node.
            finding.markTentative();
        }
    }
}

}  // namespace

Rule makePodNotJoinedRule() {
    return {
        .code = "pod-not-joined",
        .severity = Severity::Warning,
        .kind = RuleKind::IndependentCause,
        .explains = {Fact::Missing, Fact::Reaped},
        .cluster = {.report = reportUnjoinedPods},
        .groupTitle = base::Template<2>("{0} pods not joined: {1}"),
    };
}

}  // namespace swimscope::diagnosis
