#include "engine/monitor/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

void reportNodeMtu(const RuleContext& context, const NodeEvidence& node, FindingBuilder& finding) {
    finding.text(phrase("MTU black hole: large packets to {0} are dropped", node.name()))
        .sampledAt(context.store.paths.find(node.name())->paddedAt)
        .evidence(
            phrase("Pings of up to {0} bytes (IP packet size) are acked, and larger pings are lost",
                   context.evidence.paths.maxPacketSizes.find(node.name())->second))
        .evidence(phrase("Pings of 1,500 bytes reach other nodes"))
        .advice(phrase(
            "Check the MTU of the interfaces and tunnels on the path to {0}, and allow ICMP for "
            "path MTU discovery. Small probes still pass, so peers may list the node as alive.",
            node.name()));
}

void reportLocalMtu(const RuleContext& context, Reporter& out) {
    FindingBuilder& finding = out.add("");
    finding.text(phrase("MTU black hole between this host and the cluster"))
        .advice(phrase("Check the MTU of this host's interface and VPN, and allow ICMP for path "
                       "MTU discovery. Packet sizes between the nodes were not tested."));
    for (const auto& [name, size] : context.evidence.paths.maxPacketSizes) {
        finding
            .evidence(phrase("Pings to {0} are lost above {1} bytes (IP packet size)", name, size))
            .sampledAt(context.store.paths.find(name)->paddedAt)
            .affected(name);
    }
    for (const auto& [member, node] : context.evidence.nodes) {
        if (node.facts.has(Fact::UdpAck) &&
            node.facts.hasAny({Fact::Unresponsive, Fact::Truncated})) {
            finding.affected(node.name());
        }
    }
}

EndpointMessage describeMtuLimit(const CheckedEndpoint& check) {
    return {phrase("Packets above {1} bytes from this host to {0} are dropped.",
                   check.address.toString(), check.paddedPings->maxPacketSize),
            phrase("Check the MTU of the interfaces, VPNs and tunnels at both ends, and allow ICMP "
                   "for path MTU discovery.")};
}

Retest checkMtuRetest(const RuleContext& context, const Finding& finding) {
    const bool isLocal = finding.nodes.empty();
    if (!isLocal && !isRunningPeer(context.snapshot, finding.subject)) {
        return checkFailedPollRetest(context, finding);
    }
    const auto isTested = [&](const auto& entry) {
        const auto& [name, path] = entry;
        const bool isCurrent =
            path.padded && context.snapshot.now() < path.paddedAt + kPaddedPingsLifetime;
        return isCurrent && (isLocal || name == finding.subject);
    };
    return rateUdpRetest(context, std::ranges::any_of(context.store.paths.all(), isTested));
}

}  // namespace

Rule makeMtuRule() {
    using enum Fact;
    return {
        .code = "mtu",
        .severity = Severity::Warning,
        .kind = RuleKind::IndependentCause,
        .explains = {FetchFailed, Missing, PingLoss, ReportedSuspect, RepeatedRefutes},
        .node = {.requiresAll = {LargePingsLost, SomePathsUnlimited},
                 .excludedBy = {PathSilent},
                 .report = reportNodeMtu},
        .cluster = {.requiresAll = {AllPathsLimited}, .report = reportLocalMtu},
        .endpoint = {.requiresAll = {LargePingsLost}, .report = describeMtuLimit},
        // An acked padded ping does not exclude a limit in the reverse direction.
        .candidate = {.name = phrase("MTU too small"),
                      .requiresAny = {Unresponsive, Truncated},
                      .check = phrase("Large pings in both directions")},
        .probes = {Probe::PaddedPings},
        .retest = checkMtuRetest,
        .page = Headline::Page::Nodes,
    };
}

}  // namespace swimscope::diagnosis
