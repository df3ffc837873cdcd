#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

void reportConnectionLost(const RuleContext& context, Reporter& out) {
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
