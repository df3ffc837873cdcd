#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

EndpointMessage describeTcpBlocked(const CheckedEndpoint& check) {
    const poller::CheckResponse& first = check.first();
    if (first.reply == poller::CheckReply::Closed) {
        return {phrase("The node at {0} responds to UDP pings, but TCP connections are closed "
                       "without a response.",
                       check.address.toString()),
                phrase("Check for a proxy or firewall that intercepts TCP on this port."), &first};
    }
    return {first.failure == io::Failure::Refused
                ? phrase("The node at {0} responds to UDP pings, but TCP connections are refused.",
                         check.address.toString())
                : phrase("The node at {0} responds to UDP pings but is unreachable over TCP.",
                         check.address.toString()),
            phrase("Allow TCP on the same port. memberlist requires both TCP and UDP."), &first};
}

void reportTcpBlocked(const RuleContext&, const NodeEvidence& node, FindingBuilder& finding) {
    finding.text(phrase("TCP blocked: {0} ({1})", node.name(), node.reach->address().toString()))
        .evidence(phrase("The node acks UDP pings without loss, but TCP connections to it fail"))
        .advice(phrase("Allow TCP on the gossip port of {0}, and check for connection limits. "
                       "Without push/pull over TCP, missed gossip is never repaired.",
                       node.name()));
}

}  // namespace

Rule makeTcpBlockedRule() {
    using enum Fact;
    return {
        .code = "tcp-blocked",
        .severity = Severity::Warning,
        .explains = {FetchFailed, Missing},
        // If no node can be polled, this host's own firewall or route is not excluded.
        .node = {.requiresAll = {PollsKeepFailing, UdpAck, PathClean, PeersReadable},
                 .requiresAny = {NoRoute, Refused},
                 .excludedBy = {TcpPingsAcked, PathLossy, PathSilent, AllPathsLossy, Overloaded},
                 .report = reportTcpBlocked},
        .endpoint = {.requiresAll = {UdpAck},
                     .requiresAny = {Refused, NoRoute, NoNetwork, Closed},
                     .excludedBy = {TcpAck, Forbidden, Http, Tls},
                     .report = describeTcpBlocked},
        .candidate = {.name = phrase("TCP blocked"),
                      .requiresAny = {NoRoute, Refused},
                      .excludedBy = {ProcessExited},
                      .check = phrase("Ping series to the node")},
        .probes = {Probe::Poll, Probe::PingSeries},
        .retest = checkFailedPollRetest,
        .page = Headline::Page::Nodes,
    };
}

}  // namespace swimscope::diagnosis
