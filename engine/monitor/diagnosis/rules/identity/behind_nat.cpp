#include "engine/monitor/diagnosis/rules/rule.h"
#include "engine/monitor/diagnosis/state/addresses.h"

namespace swimscope::diagnosis {

namespace {

constexpr Facts kNatSymptoms{Fact::ReportedDead,   Fact::ReportedSuspect, Fact::Missing,
                             Fact::NoAck,          Fact::LinkDown,        Fact::RepeatedRefutes,
                             Fact::AddressMismatch};

/// Returns the evidence that the node's pings come from an address that it does not advertise, or
/// an empty phrase.
Phrase findTranslatedAddress(const RuleContext& context, const NodeEvidence& node) {
    const auto& probes = context.store.names.reverseProbes();
    if (const auto pings = probes.find(node.name());
        pings != probes.end() && pings->second.repeats >= kMinSourceMismatches) {
        const poller::ReverseProbeReceived& ping = pings->second.last;
        // No NAT leads to a loopback address.
        const bool isLocalOnly =
            ping.advertisedAddress.ip.isLoopback() && !ping.source.ip.unmapped().isLoopback();
        const auto* user = context.store.names.findLastPeriod(ping.advertisedAddress);
        const bool isUsedByOtherNode = (user && user->name != node.name()) ||
                                       context.store.names.isShared(ping.advertisedAddress);
        const bool hasOtherSource = !ping.advertisedAddress.ip.empty() &&
                                    ping.source.ip.unmapped() != ping.advertisedAddress.ip;
        if (hasOtherSource && !isLocalOnly && !isUsedByOtherNode) {
            return phrase("Consecutive pings came from {0}, but the node advertises {1}",
                          ping.source.toString(), ping.advertisedAddress.toString());
        }
    }
    return {};
}

void reportNodesBehindNat(const RuleContext& context, Reporter& out) {
    using enum Fact;
    for (const NodeEvidence* node : context.evidence.nodesWith(
             {Answers}, {IsVisitor, AddressContested, AddressInvalid, AddressHostLocal})) {
        const Phrase evidence = findTranslatedAddress(context, *node);
        if ((evidence.empty() && !node->facts.has(AddressMismatch)) ||
            hasSharedAddress(context.snapshot, context.store.names, node->member)) {
            continue;
        }
        FindingBuilder& finding = out.add(node->name()).culprit(node->name());
        finding.text(phrase("NAT or wrong advertise address: {0}", node->name()))
            .advice(phrase("Check the advertise address of {0} and any NAT in front of the "
                           "node. Peers send their responses to the advertised address.",
                           node->name()));
        if (!evidence.empty()) {
            finding.evidence(evidence);
        }
        // A host with several addresses, or a NAT that works, also sends from another address.
        if (!node->facts.hasAny(kNatSymptoms)) {
            finding.severity(Severity::Info);
        }
    }
}

EndpointMessage describeForwardedNode(const CheckedEndpoint& check) {
    return {phrase("The node at {0} advertises {1}, but this host cannot reach the cluster's "
                   "advertised addresses.",
                   check.address.toString(),
                   check.find(poller::CheckKind::AdvertisedPing)->address.toString()),
            phrase("Check the advertise addresses, unless this host is behind NAT or a port "
                   "forward. To examine the other nodes, run Swimscope in the cluster's network."),
            &check.first()};
}

}  // namespace

Rule makeBehindNatRule() {
    using enum Fact;
    return {
        .code = "behind-nat",
        .severity = Severity::Warning,
        .explains = kNatSymptoms,
        .cluster = {.report = reportNodesBehindNat},
        .endpoint = {.requiresAll = {AdvertisedUnreachable, Forwarded},
                     .excludedBy = {NoAck, UnexpectedName},
                     .report = describeForwardedNode},
        .retest = checkUdpRetest,
        .fireTime = kSettleTime,
    };
}

}  // namespace swimscope::diagnosis
