#include "engine/monitor/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

EndpointMessage describeUnexpectedName(const CheckedEndpoint& check) {
    const std::string nodeName = poller::lookUpName(check).name;
    const bool misplaced = check.expectedName.empty() || check.expectedName == nodeName;
    const std::string expectedName = misplaced ? check.namesAtAddress.front() : check.expectedName;
    if (misplaced) {
        return {phrase("{0} responds at {1}, but the cluster lists {2} at that address.",
                       quoteUntrusted(nodeName), check.address.toString(),
                       quoteUntrusted(expectedName)),
                phrase("Check the advertise addresses of {0} and {1}.", quoteUntrusted(nodeName),
                       quoteUntrusted(expectedName)),
                &check.first()};
    }
    return {nodeName.empty() ? phrase("The node at {0} is not {1}.", check.address.toString(),
                                      quoteUntrusted(expectedName))
                             : phrase("The node at {0} is {2}, not {1}.", check.address.toString(),
                                      quoteUntrusted(expectedName), quoteUntrusted(nodeName)),
            phrase("Check the current address of {0}. This address was reassigned, or the node was "
                   "renamed.",
                   quoteUntrusted(expectedName)),
            &check.first()};
}

}  // namespace

Rule makeAnotherNameRule() {
    using enum Fact;
    return {
        .code = "another-name",
        .severity = Severity::Warning,
        .endpoint = {.requiresAll = {UnexpectedName},
                     .excludedBy = {Swapped},
                     .report = describeUnexpectedName},
    };
}

}  // namespace swimscope::diagnosis
