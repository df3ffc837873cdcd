#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

EndpointMessage describeUdpBlocked(const poller::EndpointCheckResult& check) {
    const auto& failed = check.unnamedPing.sendError;
    return {!failed ? phrase("The node at {0} responds over TCP but not over UDP.",
                             check.address.toString())
                    : phrase("The node at {0} responds over TCP but not over UDP ({1}).",
                             check.address.toString(), failed->reason),
            phrase("Allow UDP on the same port in both directions. A TCP port forward does not "
                   "carry UDP, so if you use one, polling works but pings do not."),
            &check.first()};
}

void reportNodeUdp(const RuleContext&, const NodeEvidence& node, FindingBuilder& finding) {
    finding.text(phrase("UDP blocked: {0} (responds over TCP only)", node.name()))
        .evidence(phrase("The node returns its member list but acked no ping of a series"))
        .advice(phrase(
            "Allow UDP on the gossip port of {0} in both directions. Blocked UDP causes flapping.",
            node.name()));
}

void reportLocalUdp(const RuleContext& context, Reporter& out) {
    out.add("")
        .text(phrase("UDP blocked between this host and the cluster"))
        .evidence(
            phrase("Nodes respond over TCP, but UDP pings between them and this host are lost"))
        .evidence(phrase("UDP between the nodes cannot be tested and may be blocked too"))
        .advice(phrase(
            "Allow UDP on the gossip port between this host and the cluster, in both directions."))
        .nodes(context.evidence.paths.tcpOnlyNodes);
}

}  // namespace

Rule makeUdpBlockedRule() {
    using enum Fact;
    return {
        .code = "udp-blocked",
        .severity = Severity::Warning,
        .kind = RuleKind::IndependentCause,
        .explains = {ReportedSuspect, ReportedDead, NoAck, PingLoss, LinkDown, RepeatedRefutes},
        .node = {.requiresAll = {NoAck, PathSilent},
                 .excludedBy = {UdpUnavailable, PathClean, PathLossy, PathSlow, AcksInBursts},
                 .report = reportNodeUdp},
        .cluster = {.requiresAll = {UdpUnavailable}, .report = reportLocalUdp},
        .endpoint = {.requiresAll = {MemberList, NoAck},
                     .excludedBy = {UdpAck, Forbidden},
                     .report = describeUdpBlocked},
        .candidate = {.requiresAny = {NoAck}, .check = phrase("Ping series to the node")},
        .probes = {Probe::PingSeries},
        .page = Headline::Page::Nodes,
    };
}

}  // namespace swimscope::diagnosis
