#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

EndpointMessage describeConnectionRefused(const CheckedEndpoint& check) {
    return {phrase("Connection refused at {0}.", check.address.toString()),
            phrase("Check that the node is running and listening on this port (defaults: {0}). If "
                   "it is down, use the address of another node.",
                   check.products.formatGossipPorts()),
            &check.first()};
}

}  // namespace

Rule makeNothingListensRule() {
    using enum Fact;
    return {
        .code = "nothing-listens",
        .severity = Severity::Warning,
        .endpoint = {.requiresAll = {Refused},
                     .excludedBy = {UdpAck, Forbidden},
                     .report = describeConnectionRefused},
    };
}

}  // namespace swimscope::diagnosis
