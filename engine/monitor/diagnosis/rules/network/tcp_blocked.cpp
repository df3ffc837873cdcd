#include "engine/monitor/diagnosis/rules/rule.h"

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

/// Returns true if a poll shows that TCP connections can leave this host.
bool hasRemoteResponder(const ClusterSnapshot& snapshot) {
    for (std::size_t responder = 0; responder < snapshot.responderCount(); ++responder) {
        if (!snapshot.reachability().isOnThisHost(snapshot.view(responder).address)) {
            return true;
        }
    }
    return false;
}

void reportTcpBlocked(const RuleContext& context, const NodeEvidence& node,
                      FindingBuilder& finding) {
    finding.evidence(
        phrase("The node acks UDP pings without loss, but TCP connections to it fail"));
    const bool isRemote = !context.snapshot.reachability().isOnThisHost(node.reach->address());
    if (isRemote && !hasRemoteResponder(context.snapshot)) {
        finding.text(phrase("TCP blocked between this host and {0}", node.name()))
            .evidence(phrase("Only nodes on this host can be polled"))
            .advice(phrase("Check that the firewalls of this host and of the other nodes allow TCP "
                           "on the gossip port. Without push/pull over TCP, missed gossip is never "
                           "repaired."));
        return;
    }
    finding.text(phrase("TCP blocked: {0} ({1})", node.name(), node.reach->address().toString()))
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
