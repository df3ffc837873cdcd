#include <map>

#include "engine/monitor/diagnosis/rules/rule.h"
#include "engine/monitor/diagnosis/state/addresses.h"

namespace swimscope::diagnosis {

namespace {

void reportDuplicateAddresses(const RuleContext& context, Reporter& out) {
    std::map<base::Endpoint, std::vector<std::string>> byAddress;
    for (const NodeEvidence* node :
         context.evidence.nodesWith({Fact::SharedAddress}, {Fact::Swapped})) {
        byAddress[ownAddress(context.snapshot, node->member)].emplace_back(node->name());
    }
    for (const auto& [address, names] : byAddress) {
        FindingBuilder& finding = out.add(address.toString());
        finding
            .text(phrase("Duplicate address: {0} is used by {1}", address.toString(),
                         formatList(names)))
            .evidence(
                phrase("These nodes are running at the same time and advertise the same address"))
            .advice(phrase("Set a unique address and advertise address for each of {0}. Do not "
                           "remove the nodes, because they are still running.",
                           formatList(names)));
        for (const std::string& name : names) {
            finding.culprit(name);
        }
    }
}

EndpointMessage describeDuplicateAddress(const CheckedEndpoint& check) {
    const std::string firstName = quoteUntrusted(check.namesAtAddress.front());
    const std::string other = quoteUntrusted(check.namesAtAddress.back());
    return {phrase("{0} and {1} share the address {2}. Responses alternate between them.",
                   firstName, other, check.address.toString()),
            phrase("Assign different addresses to {0} and {1}.", firstName, other), &check.first()};
}

}  // namespace

Rule makeDuplicateAddressRule() {
    using enum Fact;
    return {
        .code = "duplicate-address",
        .severity = Severity::Warning,
        .kind = RuleKind::IndependentCause,
        .explains = kNoContactSymptoms | Facts{Renamed, AddressMismatch, RepeatedRefutes, PingLoss},
        .cluster = {.report = reportDuplicateAddresses},
        .endpoint = {.requiresAll = {NameVaries, SharedAddress},
                     .report = describeDuplicateAddress},
        .candidate = {.name = phrase("address used by two nodes"),
                      .requiresAny = {Renamed},
                      .check = phrase("The names that respond at the address in further polls")},
        .probes = {Probe::Poll},
        .clearTime = kSporadicSampleTime,
    };
}

}  // namespace swimscope::diagnosis
