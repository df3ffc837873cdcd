#include "engine/monitor/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

EndpointMessage describeLabelMismatch(const CheckedEndpoint& check) {
    const std::string address = check.address.toString();
    const poller::CheckResponse& last = check.responses.back();
    if (poller::omitsLabel(last.request.kind)) {
        return {phrase("The node at {0} does not use a label, but label {1} is configured.",
                       address, quoteUntrusted(check.label)),
                formatLabelAdvice(
                    check,
                    phrase("Remove the label from the connection settings if the "
                           "cluster uses none. Otherwise set the cluster's label on this node.")),
                &last};
    }
    return {check.label.empty()
                ? phrase("The node at {0} requires a label, but none is configured.", address)
                : phrase("The label {1} does not match the one used by the node at {0}.", address,
                         quoteUntrusted(check.label)),
            formatLabelAdvice(
                check,
                poller::usesDskit(last.request.kind)
                    ? phrase("Check that the node at {0} has the -memberlist.cluster-label of its "
                             "peers. Set that label in the connection settings.",
                             check.address.toString())
                    : phrase("Check that the node at {0} has the label of its peers, which is "
                             "Config.Label in a Go program, and NAMESPACE/NAME in an Alertmanager "
                             "of prometheus-operator. Set that label in the "
                             "connection settings.",
                             check.address.toString())),
            &check.first()};
}

}  // namespace

Rule makeLabelRule() {
    using enum Fact;
    return {
        .code = "label",
        .severity = Severity::Warning,
        .kind = RuleKind::IndependentCause,
        .explains = kNoContactSymptoms,
        .endpoint = {.requiresAny = {LabelMismatch, LabelNotExpected},
                     .excludedBy = {UdpAck, TcpAck, Http, Tls},
                     .report = describeLabelMismatch},
        .mismatchTitle = base::Template<1>("Label mismatch: cannot poll {0}"),
    };
}

}  // namespace swimscope::diagnosis
