#include "engine/diagnosis/rules/rule.h"
#include "engine/diagnosis/state/addresses.h"
#include "engine/io/contact_policy.h"

namespace swimscope::diagnosis {

namespace {

void reportBadAdvertiseAddresses(const RuleContext& context, Reporter& out) {
    using enum Fact;
    // An address that looks valid is wrong only if the peers fail to reach the node there.
    const Facts peerSymptoms{ReportedDead, ReportedSuspect, Missing,
                             Reaped,       RepeatedRefutes, LinkDown};
    for (const NodeEvidence* node : context.evidence.nodesWith({}, {Swapped, SharedAddress})) {
        const Facts& facts = node->facts;
        if (!facts.has(AddressInvalid) &&
            !(facts.hasAny({AddressHostLocal, RespondsElsewhere}) && facts.hasAny(peerSymptoms))) {
            continue;
        }
        const std::string_view name = node->name();
        const base::Endpoint advertised = ownAddress(context.snapshot, node->member);
        const std::string address = advertised.toString();
        FindingBuilder& finding = out.add(name).culprit(name);
        finding.advice(
            phrase("Set the advertise address of {0} to one that its peers can reach.", name));
        if (facts.has(AddressInvalid)) {
            finding
                .text(advertised.ip.isLoopback()
                          ? phrase("Loopback advertise address: {0} ({1})", name, address)
                          : phrase("Invalid advertise address: {0} ({1})", name, address))
                .evidence(
                    phrase("Other nodes use routable addresses and cannot reach this address"));
        } else if (facts.has(AddressHostLocal)) {
            finding.text(phrase("Host-local advertise address: {0} ({1})", name, address))
                .evidence(phrase("Many hosts have this address, for example on a container bridge, "
                                 "so traffic to it does not leave the sender's host"));
        } else {
            finding.text(phrase("Unreachable advertise address: {0} ({1})", name, address))
                .evidence(phrase("{0} responds at {1} but advertises {2}", name,
                                 node->reach->unadvertisedAddress()->toString(), address));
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
        .candidate =
            {.name = phrase("wrong advertise address"),
             .requiresAny = {NeverResponded, RespondsElsewhere},
             .excludedBy = {ProcessExited, RespondsOtherwise, Unresponsive},
             .check = phrase(
                 "A comparison of the advertise address with the addresses of the node's host")},
        .isSporadic = true,
    };
}

}  // namespace swimscope::diagnosis
