#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

EndpointMessage describeLabelMismatch(const poller::EndpointCheckResult& check) {
    const poller::CheckResponse* unlabeled = check.find(poller::CheckKind::Unlabeled);
    if (unlabeled != nullptr && unlabeled->received > 0) {
        return {phrase("The node at {0} does not use a label, but label {1} is configured.",
                       check.address.toString(), quoteUntrusted(check.label)),
                phrase("Connect without a label."), unlabeled};
    }
    if (check.label.empty()) {
        return {phrase("The node at {0} requires a label, but none is configured.",
                       check.address.toString()),
                phrase("Set the label that the cluster's nodes were started with."),
                &check.first()};
    }
    return {phrase("The label {1} does not match the one used by the node at {0}.",
                   check.address.toString(), quoteUntrusted(check.label)),
            phrase("Check the label. It must match exactly."), &check.first()};
}

}  // namespace

Rule makeLabelRule() {
    using enum Fact;
    return {
        .code = "label",
        .severity = Severity::Warning,
        .endpoint = {.requiresAll = {Closed},
                     .requiresAny = {LabelMismatch, LabelNotExpected},
                     .excludedBy = {UdpAck, TcpAck, Http, Tls, Dskit},
                     .report = describeLabelMismatch},
    };
}

}  // namespace swimscope::diagnosis
