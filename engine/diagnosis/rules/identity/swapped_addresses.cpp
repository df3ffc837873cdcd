#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

EndpointMessage describeSwappedAddresses(const poller::EndpointCheckResult& check) {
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
        .explains = {ReportedDead, ReportedSuspect, Missing, FetchFailed, NoAck, LinkDown, Renamed,
                     RepeatedRefutes},
        .endpoint = {.requiresAll = {UnexpectedName, Swapped},
                     .excludedBy = {NameVaries},
                     .report = describeSwappedAddresses},
    };
}

}  // namespace swimscope::diagnosis
