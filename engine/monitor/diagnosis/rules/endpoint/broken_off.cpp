#include "engine/monitor/diagnosis/rules/rule.h"
#include "engine/monitor/poller/doctor/check_analysis.h"

namespace swimscope::diagnosis {

namespace {

EndpointMessage describeTruncatedResponse(const CheckedEndpoint& check) {
    const poller::CheckResponse& first = check.first();
    if (poller::isOversized(first)) {
        return {
            poller::isEncrypted(first)
                ? phrase("The encrypted push/pull of the node at {0} exceeds the memberlist limit "
                         "of 20 MiB, so joins through that node fail.",
                         check.address.toString())
                : phrase("The push/pull of the node at {0} is too large to be read. Since version "
                         "0.6.0, memberlist rejects more than 20 MiB of application data.",
                         check.address.toString()),
            phrase("Check the number of nodes in the member list, including those that have left, "
                   "and the size of the application's data."),
            &first};
    }
    return {first.detail.empty()
                ? phrase("The response from {0} was truncated after {1} bytes.",
                         check.address.toString(), first.received)
                : phrase("The response from {0} was truncated after {1} bytes: {2}.",
                         check.address.toString(), first.received, first.detail),
            phrase("Try again. If the problem persists, the node or a device on the network path "
                   "is truncating large responses."),
            &first};
}

}  // namespace

Rule makeBrokenOffRule() {
    using enum Fact;
    return {
        .code = "broken-off",
        .severity = Severity::Warning,
        .endpoint = {.requiresAll = {Truncated},
                     .excludedBy = {LargePingsLost, PathLossy, PathSlow, AcksInBursts},
                     .report = describeTruncatedResponse},
    };
}

}  // namespace swimscope::diagnosis
