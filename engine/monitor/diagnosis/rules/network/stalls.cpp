#include "engine/monitor/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

void reportStalls(const RuleContext& context, const NodeEvidence& node, FindingBuilder& finding) {
    const PathStatistics& path = context.evidence.paths.statistics.find(node.name())->second;
    finding.text(phrase("Node stalls: {0} pauses repeatedly", node.name()))
        .since(path.firstStallAt)
        .eventAt(context.store.paths.find(node.name())->stalls.back().endedAt)
        .evidence(phrase("Acks were delayed by up to {0} and then arrived in a burst",
                         formatDuration(path.longestStall)))
        .advice(phrase("Check {0} for CPU throttling, swapping, garbage collection pauses and CPU "
                       "steal. Peers suspect a node that stalls for longer than a probe interval.",
                       node.name()));
}

EndpointMessage describeAckBursts(const CheckedEndpoint& check) {
    return {phrase("The node at {0} pauses repeatedly and then acks pings in a burst.",
                   check.address.toString()),
            phrase("Check the node for CPU throttling, swapping, garbage collection pauses and CPU "
                   "steal.")};
}

}  // namespace

Rule makeStallsRule() {
    using enum Fact;
    return {
        .code = "stalls",
        .severity = Severity::Warning,
        .kind = RuleKind::IndependentCause,
        .explains = {ReportedDead, ReportedSuspect, FetchFailed, NoAck, PingLoss, LateAcks,
                     LinkDown, RepeatedRefutes, Missing},
        .node = {.requiresAll = {AcksInBursts},
                 .excludedBy = {PathClean, PathSlow},
                 .report = reportStalls},
        .endpoint = {.requiresAll = {AcksInBursts}, .report = describeAckBursts},
        .groupTitle = base::Template<2>("{0} nodes pause repeatedly: {1}"),
        .groupAdvice = base::Template<1>("Check {0} for a common cause of pauses, such as CPU "
                                         "throttling or an overloaded host."),
        .candidate = {.name = phrase("process stalls"),
                      .requiresAny = {LateAcks, PingLoss, Unresponsive, ReportedSuspect,
                                      RepeatedRefutes},
                      .excludedBy = {PathLossy, Refused},
                      .check = phrase("Arrival times of the acks in a ping series")},
        .probes = {Probe::PingSeries},
        .retest = checkPingRetest,
        // Stalls are detected by chance, so they would not form one group by their start times.
        .overloadSign = OverloadSign::ByItself,
        .page = Headline::Page::Nodes,
    };
}

}  // namespace swimscope::diagnosis
