#include "engine/monitor/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

EndpointMessage describeCustomTransport(const CheckedEndpoint& check) {
    return {phrase("The cluster at {0} uses the dskit TCP transport (Loki, Mimir, Tempo, Cortex).",
                   check.address.toString()),
            phrase("Use Observe mode. Swimscope cannot join this cluster because its nodes do not "
                   "accept UDP."),
            check.find(poller::CheckKind::Dskit)};
}

}  // namespace

Rule makeOtherTransportRule() {
    using enum Fact;
    return {
        .code = "other-transport",
        .severity = Severity::Warning,
        .endpoint = {.requiresAll = {Dskit},
                     .requiresAny = {Closed, Unresponsive},
                     .excludedBy = {LabelMismatch, LabelNotExpected},
                     .report = describeCustomTransport},
    };
}

}  // namespace swimscope::diagnosis
