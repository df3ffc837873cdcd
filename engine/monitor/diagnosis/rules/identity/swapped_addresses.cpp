#include "engine/monitor/diagnosis/rules/rule.h"
#include "engine/monitor/diagnosis/state/addresses.h"

namespace swimscope::diagnosis {

namespace {

void reportSwappedAddresses(const RuleContext& context, Reporter& out) {
    for (const NodeEvidence* node : context.evidence.nodesWith({Fact::Swapped})) {
        const std::string name(node->name());
        const std::string other(
            context.store.names.lastResponderName(ownAddress(context.snapshot, node->member)));
        if (name < other) {
            out.add(name + "|" + other)
                .culprit(name)
                .culprit(other)
                .text(phrase("Swapped advertise addresses: {0} and {1}", name, other))
                .advice(phrase("Swap the advertise addresses of {0} and {1}.", name, other));
        }
    }
}

EndpointMessage describeSwappedAddresses(const CheckedEndpoint& check) {
    const std::string nodeName = quoteUntrusted(poller::lookUpName(check).name);
    const std::string other = quoteUntrusted(check.namesAtAddress.front());
    return {phrase("{0} and {1} advertise each other's addresses. {0} actually responds at {2}.",
                   nodeName, other, check.address.toString()),
            phrase("Swap the advertise addresses of {0} and {1}.", nodeName, other),
            &check.first()};
}

}  // namespace

Rule makeSwappedAddressesRule() {
    using enum Fact;
    return {
        .code = "swapped-addresses",
        .severity = Severity::Warning,
        .kind = RuleKind::IndependentCause,
        .explains = kNoContactSymptoms | Facts{Renamed, AddressMismatch, RepeatedRefutes, PingLoss},
        .cluster = {.report = reportSwappedAddresses},
        .endpoint = {.requiresAll = {UnexpectedName, Swapped},
                     .excludedBy = {NameVaries},
                     .report = describeSwappedAddresses},
    };
}

}  // namespace swimscope::diagnosis
