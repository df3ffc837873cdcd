#include "engine/monitor/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

void reportSlowNode(const RuleContext& context, const NodeEvidence& node, FindingBuilder& finding) {
    const PathStatistics& path = context.evidence.paths.statistics.find(node.name())->second;
    finding.text(phrase("Slow node: RTT to {0} exceeds the probe timeout", node.name()))
        .sampledAt(context.store.paths.find(node.name())->lastDelayAt)
        .evidence(phrase("RTT from this host is {0}, compared with {1} to other nodes",
                         formatDuration(path.rtt), formatDuration(path.referenceRtt)))
        .evidence(phrase("The probe timeout is about {0}",
                         formatDuration(context.store.paths.probeTimeout())))
        .advice(phrase("Check the network path to {0} and its load. If the node is in a distant "
                       "site, use a WAN pool or a longer probe timeout.",
                       node.name()));
}

EndpointMessage describeSlowResponse(const CheckedEndpoint& check) {
    return {
        phrase("The node at {0} responds after {1}, which exceeds the default LAN probe timeout of "
               "{2}.",
               check.address.toString(), formatDuration(*summarizePath(check).series.back().rtt),
               formatDuration(kDefaultProbeTimeout)),
        phrase("Check the node's load and the network path to it. Run 'status' to compare it with "
               "other nodes, because the delay may be on this host's link.")};
}

}  // namespace

Rule makeSlowNodeRule() {
    using enum Fact;
    return {
        .code = "slow-node",
        .severity = Severity::Warning,
        .kind = RuleKind::IndependentCause,
        .explains = {ReportedDead, ReportedSuspect, FetchFailed, NoAck, PingLoss, LateAcks,
                     LinkDown, RepeatedRefutes},
        .node = {.requiresAll = {PathSlow},
                 .excludedBy = {AcksInBursts, PathClean, PathLossy},
                 .report = reportSlowNode},
        .endpoint = {.requiresAll = {PathSlow}, .report = describeSlowResponse},
        .candidate = {.name = phrase("high latency"),
                      .requiresAny = {LateAcks, PingLoss, NoAck, ReportedSuspect, RepeatedRefutes},
                      .excludedBy = {PathSilent, Refused},
                      .check = phrase("RTT of a ping series, compared with other nodes")},
        .probes = {Probe::PingSeries},
        .retest = checkPingRetest,
        .overloadSign = OverloadSign::WithOtherCauses,
        .page = Headline::Page::Nodes,
    };
}

}  // namespace swimscope::diagnosis
