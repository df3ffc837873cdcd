#include "engine/diagnosis/rules/rule.h"
#include "engine/poller/doctor/check_analysis.h"

namespace swimscope::diagnosis {

namespace {

EndpointMessage describeTruncatedResponse(const CheckedEndpoint& check) {
    const poller::CheckResponse& first = check.first();
    if (poller::isOversized(first)) {
        return {
            phrase("The state of the node at {0} exceeds the memberlist limit of 20 MiB, so no "
                   "node can join through it.",
                   check.address.toString()),
            phrase("Check which application data makes the state so large, and reduce that data."),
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
