#include "engine/common/io/contact_policy.h"
#include "engine/monitor/diagnosis/rules/network/group_text.h"
#include "engine/monitor/diagnosis/rules/rule.h"
#include "engine/monitor/diagnosis/state/addresses.h"

namespace swimscope::diagnosis {

namespace {

/// Reports a cluster in which no node responds at its advertised address.
void reportUnreachableNetwork(const RuleContext& context, Reporter& out) {
    const std::vector<const NodeEvidence*> nodes =
        context.evidence.nodesWith({Fact::MemberList}, {Fact::IsVisitor});
    if (nodes.empty() || !nodes.front()->reach->unadvertisedAddress()) {
        return;
    }
    const NodeEvidence& first = *nodes.front();
    const std::string address = ownAddress(context.snapshot, first.member).toString();
    // The finding of a loopback address continues as that of its node once the fault is proven.
    const bool isLoopback = ownAddress(context.snapshot, first.member).ip.isLoopback();
    FindingBuilder& finding = out.add(isLoopback ? first.name() : "cluster");
    finding.evidence(phrase("{0} responds at {1} but advertises {2}", first.name(),
                            first.reach->unadvertisedAddress()->toString(), address));
    if (isLoopback) {
        finding.severity(Severity::Info)
            .culprit(first.name())
            .text(phrase("Loopback advertise address: {0} ({1})", first.name(), address))
            .advice(phrase("Set the advertise address of {0} to one that its peers can reach.",
                           first.name()));
        return;
    }
    if (!first.facts.has(Fact::RespondsElsewhere)) {
        finding.severity(Severity::Info)
            .text(phrase("No node responds at its advertise address"))
            .evidence(phrase("Either this host is outside the cluster's network, or the advertise "
                             "addresses are wrong"))
            .advice(phrase("Check whether the peers reach that address. On the host of another "
                           "node, run: swimscope-node doctor {0}",
                           address));
        return;
    }
    finding.culprits(listNames(nodes))
        .text(phrase("Unreachable advertise addresses on all nodes"))
        .evidence(phrase("No node responds at its advertise address, and the nodes keep marking "
                         "each other as suspect or dead"))
        .advice(phrase("Set the advertise address of each node to one that its peers can reach, "
                       "such as {0} for {1}.",
                       first.reach->unadvertisedAddress()->ip.toString(), first.name()));
    addAffectedNodes(context, finding);
}

void reportBadAdvertiseAddresses(const RuleContext& context, Reporter& out) {
    using enum Fact;
    if (context.evidence.cluster.has(NoneRespondsAsAdvertised)) {
        reportUnreachableNetwork(context, out);
        return;
    }
    reportProductFindings(context, out);
    // An address that looks valid is wrong only if traffic to it fails.
    const Facts peerSymptoms{ReportedDead, ReportedSuspect, Missing,
                             Reaped,       RepeatedRefutes, LinkDown};
    for (const NodeEvidence* node : context.evidence.nodesWith({}, {Swapped, SharedAddress})) {
        const Facts& facts = node->facts;
        const bool failsForPeers =
            facts.hasAny({AddressHostLocal, RespondsElsewhere}) && facts.hasAny(peerSymptoms);
        const bool isProven = failsForPeers || facts.has(AddressInvalid);
        if (!isProven && !facts.has(AdvertisedUnreachable)) {
            continue;
        }
        const std::string_view name = node->name();
        const base::Endpoint advertised =
            node->invalidAddress.value_or(ownAddress(context.snapshot, node->member));
        const std::string address = advertised.toString();
        FindingBuilder& finding = out.add(name).culprit(name);
        finding.advice(
            phrase("Set the advertise address of {0} to one that its peers can reach.", name));
        if (!isProven && node->reach->advertisedFailures() < kMinFetchFailures) {
            finding.markTentative();
        }
        // A node that has not joined is missing from its peers' lists, whatever its address.
        if (!facts.has(AddressInvalid) && node->reach &&
            node->reach->awaitsAdvertisedPoll(context.snapshot.now())) {
            finding.markTentative();
        }
        const auto& impact = context.product().traits().isolationImpact;
        if (impact && facts.has(CutOffFromPeers)) {
            finding.severity(Severity::Critical).evidence(phrase(*impact, name));
        }
        if (facts.has(AddressInvalid)) {
            finding
                .text(advertised.ip.isLoopback()
                          ? phrase("Loopback advertise address: {0} ({1})", name, address)
                          : phrase("Invalid advertise address: {0} ({1})", name, address))
                .evidence(phrase("Nodes on other hosts cannot reach this address"));
        } else if (facts.has(AddressHostLocal)) {
            finding.text(phrase("Host-local advertise address: {0} ({1})", name, address))
                .evidence(phrase("Many hosts have this address, for example on a container bridge, "
                                 "so traffic to it does not leave the sender's host"));
        } else {
            // NOLINTNEXTLINE(clang-analyzer-core.CallAndMessage): RespondsElsewhere implies both.
            const std::string responder = node->reach->unadvertisedAddress()->toString();
            finding.text(phrase("Unreachable advertise address: {0} ({1})", name, address))
                .evidence(
                    phrase("{0} responds at {1} but advertises {2}", name, responder, address));
        }
    }
}

EndpointMessage describeBadAdvertiseAddress(const CheckedEndpoint& check) {
    const poller::CheckResponse& advertised = *check.find(poller::CheckKind::AdvertisedPing);
    const std::string at = check.address.toString();
    const std::string address = advertised.address.toString();
    return {io::findScope(advertised.address.ip) == io::AddressScope::Routable
                ? phrase("The node at {0} advertises {1}, but does not respond there.", at, address)
                : phrase("The node at {0} advertises {1}, which is not a routable address.", at,
                         address),
            phrase("Check the node's advertise address. Peers send all traffic to that address, so "
                   "they must be able to reach it."),
            &check.first()};
}

}  // namespace

Rule makeBadAdvertiseAddressRule() {
    using enum Fact;
    return {
        .code = "bad-advertise-address",
        .severity = Severity::Warning,
        .kind = RuleKind::IndependentCause,
        .explains = kNoContactSymptoms | Facts{Renamed, AddressMismatch, RepeatedRefutes, PingLoss},
        .cluster = {.report = reportBadAdvertiseAddresses},
        .endpoint = {.requiresAll = {AdvertisedUnreachable},
                     .excludedBy = {Forwarded, UnexpectedName},
                     .report = describeBadAdvertiseAddress},
        .groupTitle = base::Template<2>("Wrong advertise address on {0} nodes: {1}"),
        .groupAdvice =
            base::Template<1>("Check that {0} advertise addresses that their peers can reach."),
        .candidate =
            {.name = phrase("wrong advertise address"),
             .requiresAny = {NeverResponded, RespondsElsewhere},
             .excludedBy = {ProcessExited, RespondsOtherwise, Unresponsive},
             .check = phrase(
                 "A comparison of the advertise address with the addresses of the node's host")},
        .clearTime = kSporadicSampleTime,
    };
}

}  // namespace swimscope::diagnosis
