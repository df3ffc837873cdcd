#include <algorithm>

#include "engine/monitor/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

struct UnjoinedPod {
    std::string pod;
    /// The lone node of the pod, or empty if no node responds.
    std::string node;
    Phrase evidence;
    /// True if the pod may still join, or its poll or protocol check has not ended.
    bool isTentative = false;
};

std::vector<UnjoinedPod> listUnjoinedPods(const RuleContext& context) {
    const PodTracker& pods = context.store.pods;
    std::vector<UnjoinedPod> unjoined;
    for (const std::string& node : pods.loneNodes) {
        const std::string& name = pods.podNames.at(node);
        const auto pod = std::ranges::find(pods.list.pods, name, &Pod::name);
        const auto responder = context.snapshot.findResponder(node);
        if (responder && context.partitions.isPartitioned()) {
            unjoined.push_back(
                {name, node,
                 phrase("{0} responds at {1}, but its member list contains no other node", name,
                        context.snapshot.view(*responder).address.toString()),
                 pod == pods.list.pods.end() || !pod->isExpected});
        }
    }
    for (const Pod& pod : pods.list.pods) {
        if (!pod.isExpected || !pods.podsWithoutNode.contains(pod.name)) {
            continue;
        }
        const std::string address = pod.address.toString();
        // A wrong key or label has its own finding.
        if (std::ranges::count(context.evidence.mismatches, address, &ProtocolMismatch::name) > 0) {
            continue;
        }
        Phrase evidence = phrase(
            "{0} has been running for more than a minute, but no member list "
            "has a live node at {1}",
            pod.name, address);
        const Reachability* reach = context.snapshot.reachability().find(address);
        const bool hasFailed = reach && reach->isFetchFailing();
        if (hasFailed) {
            evidence = phrase("{0}; {1}", evidence, reach->failure()->reason);
        }
        const auto* protocol = context.store.protocolChecks.find(pod.address);
        unjoined.push_back(
            {pod.name, {}, evidence, !hasFailed || (protocol && protocol->needsCheck)});
    }
    std::ranges::sort(unjoined, {}, &UnjoinedPod::pod);
    return unjoined;
}

/// The pods form one finding, because they usually share a template and therefore the cause.
void describeUnjoinedPods(std::span<const UnjoinedPod> unjoined, FindingBuilder& finding) {
    std::vector<std::string> names;
    for (const UnjoinedPod& each : unjoined) {
        names.push_back(each.pod);
        finding.culprit(each.node.empty() ? each.pod : each.node).evidence(each.evidence);
    }
    finding.text(names.size() == 1
                     ? phrase("Pod not joined: {0}", names.front())
                     : phrase("{0} pods not joined: {1}", names.size(), formatList(names, 3)));
    finding.advice(
        unjoined.front().node.empty()
            ? phrase("Check that {0} listens on the gossip port of its own address, and that the "
                     "network policies allow that port. In its namespace, run: kubectl logs {0}",
                     names.front())
            : phrase("Check the join addresses and network policies of {0}, and that the Service "
                     "for joining is headless and sets publishNotReadyAddresses. For join errors, "
                     "run in its namespace: kubectl logs {0}",
                     names.front()));
}

void reportUnjoinedPods(const RuleContext& context, Reporter& out) {
    if (context.snapshot.responderCount() == 0) {
        return;
    }
    std::vector<UnjoinedPod> unjoined = listUnjoinedPods(context);
    const auto confirmed = std::stable_partition(
        unjoined.begin(), unjoined.end(), [](const UnjoinedPod& each) { return each.isTentative; });
    if (confirmed != unjoined.end()) {
        describeUnjoinedPods({confirmed, unjoined.end()}, out.add("pods"));
    }
    if (confirmed != unjoined.begin()) {
        describeUnjoinedPods({unjoined.begin(), confirmed}, out.add("new pods").markTentative());
    }
}

Retest checkPodRetest(const RuleContext& context, const Finding&) {
    return context.store.pods.list.pods.empty() ? Retest::Off : Retest::Done;
}

}  // namespace

Rule makePodNotJoinedRule() {
    return {
        .code = "pod-not-joined",
        .severity = Severity::Warning,
        .kind = RuleKind::IndependentCause,
        .explains = {Fact::Missing, Fact::Reaped, Fact::ReportedDead},
        .cluster = {.report = reportUnjoinedPods},
        .retest = checkPodRetest,
    };
}

}  // namespace swimscope::diagnosis
