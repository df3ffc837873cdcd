#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

EndpointMessage describeDuplicateAddress(const poller::EndpointCheckResult& check) {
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
        .explains = {ReportedDead, ReportedSuspect, Missing, Reaped, FetchFailed, NoAck, LinkDown,
                     Renamed, RepeatedRefutes},
        .endpoint = {.requiresAll = {NameVaries, SharedAddress},
                     .report = describeDuplicateAddress},
    };
}

}  // namespace swimscope::diagnosis
