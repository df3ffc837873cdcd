#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

EndpointMessage describeTruncatedResponse(const CheckedEndpoint& check) {
    const poller::CheckResponse& first = check.first();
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
