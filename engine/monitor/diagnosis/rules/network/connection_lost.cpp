#include "engine/monitor/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

/// One faulty pod is more likely than a fault of all other pods.
void reportIsolatedEnginePod(const RuleContext& context, Reporter& out) {
    const std::string& pod = context.store.pods.list.enginePod;
    const std::vector<std::string>& silentPods = context.evidence.paths.silentPods;
    out.add("pod")
        .severity(Severity::Warning)
        .culprit(pod)
        .text(phrase("Swimscope runs in an isolated pod: {0}", pod))
        .evidence(phrase("Pod {0} gets no response from {1}", pod, formatList(silentPods)))
        .advice(phrase("Check the network policies and the host of {0}. To check the other pods, "
                       "connect to one of them.",
                       pod));
}

void reportConnectionLost(const RuleContext& context, Reporter& out) {
    if (context.evidence.cluster.has(Fact::EnginePodIsolated)) {
        reportIsolatedEnginePod(context, out);
        return;
    }
    const PathEvidence& paths = context.evidence.paths;
    out.add("")
        .text(context.evidence.cluster.has(Fact::HostOffline)
                  ? phrase("Connection lost: this host has no network")
                  : phrase("Connection lost: this host is probably cut off from the cluster"))
        .evidence(counted(paths.silentNodes.size(), "No response from {0} polled node",
                          "No response from {0} polled nodes"))
        .advice(phrase("Check this host's network, VPN and firewall first. The data shown is from "
                       "the last response."))
        .affected(paths.silentNodes)
        .since(paths.lastResponseAt);
}

}  // namespace

Rule makeConnectionLostRule() {
    using enum Fact;
    return {
        .code = "connection-lost",
        .severity = Severity::Critical,
        .kind = RuleKind::Access,
        .explains = {ReportedDead, ReportedSuspect, FetchFailed, NoAck, PingLoss},
        .cluster = {.requiresAll = {NoNodeResponds},
                    .excludedBy = {SendsForbidden},
                    .report = reportConnectionLost},
        .detection = Detection::Prompt,
    };
}

}  // namespace swimscope::diagnosis
