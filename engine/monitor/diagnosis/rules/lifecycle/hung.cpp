#include "engine/monitor/diagnosis/rules/lifecycle/removal.h"
#include "engine/monitor/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

EndpointMessage describeHungProcess(const CheckedEndpoint& check) {
    return {phrase("{0} accepts TCP connections but sends no data and does not respond to pings. "
                   "It may be a hung process or a proxy with no backend.",
                   check.address.toString()),
            phrase("Check whether the process is stopped or starved of resources. If you use a "
                   "proxy or port forward, connect to the node directly."),
            &check.first()};
}

void reportHungNode(const RuleContext&, const NodeEvidence& node, FindingBuilder& finding) {
    const app_protocols::MemberRole& role = *node.status.role();
    finding
        .text(role.isServer()
                  ? phrase("{0} server hung: {1} (accepts TCP connections, no response)",
                           role.product, node.name())
                  : phrase("Node hung: {0} (accepts TCP connections, no response)", node.name()))
        .evidence(node.impact)
        .evidence(node.reach->consecutiveLosses() > 0
                      ? phrase("The node responds to neither TCP requests nor UDP pings")
                      : phrase("TCP connections are accepted, but no data is received"))
        .advice(phrase(
            "Check with ps and in the logs of {0} whether its process is stopped, swapped out or "
            "blocked, or whether a proxy is accepting connections on its behalf. Do not remove the "
            "node: it may still be running.",
            node.name()));
    if (node.facts.has(Fact::RemovedServer)) {
        describeRemovedServer(node, finding);
    }
}

}  // namespace

Rule makeHungRule() {
    using enum Fact;
    return {
        .code = "hung",
        .severity = Severity::Warning,
        .explains = {ReportedDead, ReportedSuspect, Missing, Reaped, FetchFailed, NoAck, PingLoss,
                     LinkDown},
        .node = {.requiresAll = {ProcessSilent},
                 .excludedBy = kSilenceExclusions,
                 .report = reportHungNode},
        .endpoint = {.requiresAll = {Unresponsive, NoAck},
                     .excludedBy = {UdpAck, TcpAck, Forbidden, Http, Tls, Dskit, ConnectsFail},
                     .report = describeHungProcess},
        .groupTitle = base::Template<2>("{0} nodes hung: {1}"),
        .groupAdvice =
            base::Template<1>("Check {0} for a common cause, such as a host, storage or a proxy. "
                              "Do not remove the nodes, because they may still be running."),
        .candidate = {.name = phrase("process hung"),
                      .requiresAny = {Unresponsive},
                      .check = phrase("Ping series to the node, and its state on its peers")},
        .probes = {Probe::Poll, Probe::PingSeries},
        .detection = Detection::Prompt,
        .overloadSign = OverloadSign::WithOtherCauses,
        .page = Headline::Page::Nodes,
    };
}

}  // namespace swimscope::diagnosis
