#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

EndpointMessage describeUnexplainedResponse(const poller::EndpointCheckResult& check) {
    return {phrase("{0} accepts TCP connections but does not return a member list.",
                   check.address.toString()),
            phrase("Check the log of the process at this address."), &check.first()};
}

}  // namespace

Rule makeUnresponsiveRule() {
    using enum Fact;
    return {
        .code = "unresponsive",
        .severity = Severity::Warning,
        .kind = RuleKind::Symptom,
        .endpoint = {.requiresAny = {Unresponsive, Closed, UnknownProtocol},
                     .report = describeUnexplainedResponse},
    };
}

}  // namespace swimscope::diagnosis
