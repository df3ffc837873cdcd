#include "engine/monitor/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

EndpointMessage describeFdExhaustion(const CheckedEndpoint& check) {
    return {phrase("The node at {0} responds to UDP pings but not to TCP requests. It may be out "
                   "of file descriptors.",
                   check.address.toString()),
            phrase("Compare the node's open file count with its limit (ls /proc/PID/fd, ulimit "
                   "-n), and identify the clients that keep connections open."),
            &check.first()};
}

void reportFdExhaustion(const RuleContext&, const NodeEvidence& node, FindingBuilder& finding) {
    finding.text(phrase("TCP unresponsive: {0} is probably out of file descriptors", node.name()))
        .evidence(
            phrase("The node acks small and large UDP pings but sends no data on TCP connections"))
        .advice(phrase(
            "Compare the open file count of {0} with its limit (ls /proc/PID/fd, "
            "/proc/PID/limits). If the limit is reached, look for a leak or raise the limit.",
            node.name()));
}

}  // namespace

Rule makeFdExhaustionRule() {
    using enum Fact;
    return {
        .code = "fd-exhaustion",
        .severity = Severity::Warning,
        .explains = {FetchFailed, ReportedSuspect},
        .node = {.requiresAll = {PollsKeepFailing, Unresponsive, UdpAck, PathClean,
                                 LargePingsAcked},
                 .excludedBy = {TcpAck, RespondsOtherwise, PathSilent, PathLossy, AcksInBursts,
                                LargePingsLost, AllPathsLossy, Overloaded},
                 .report = reportFdExhaustion},
        .endpoint = {.requiresAll = {Unresponsive, UdpAck, PathClean, LargePingsAcked},
                     .excludedBy = {TcpAck},
                     .report = describeFdExhaustion},
        .candidate = {.name = phrase("out of file descriptors"),
                      .requiresAny = {Unresponsive},
                      .check = phrase("Ping series and padded pings to the node")},
        .probes = {Probe::Poll, Probe::PingSeries, Probe::PaddedPings},
        .retest = checkFailedPollRetest,
        .page = Headline::Page::Nodes,
    };
}

}  // namespace swimscope::diagnosis
