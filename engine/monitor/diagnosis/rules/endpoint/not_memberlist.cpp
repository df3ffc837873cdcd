#include "engine/monitor/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

EndpointMessage describeUnknownProtocol(const CheckedEndpoint& check) {
    if (check.first().reply == poller::CheckReply::Closed) {
        return {
            phrase("{0} closes every TCP connection without a response. It may be a proxy with no "
                   "backend, or a different service.",
                   check.address.toString()),
            formatGossipPortAdvice(check), &check.first()};
    }
    const poller::CheckResponse& first = check.first();
    return {first.reply == poller::CheckReply::Text
                ? phrase("The service at {0} is not a memberlist node. It responded with {1}.",
                         check.address.toString(), quoteUntrusted(first.detail))
                : phrase("The service at {0} is not a memberlist node.", check.address.toString()),
            formatGossipPortAdvice(check), &first};
}

}  // namespace

Rule makeNotMemberlistRule() {
    using enum Fact;
    return {
        .code = "not-memberlist",
        .severity = Severity::Warning,
        .kind = RuleKind::IndependentCause,
        .explains = kNoContactSymptoms,
        .endpoint = {.requiresAny = {UnknownProtocol, Closed},
                     .excludedBy = {UdpAck, TcpAck, LabelMismatch, LabelNotExpected, Http, Tls,
                                    Dskit},
                     .report = describeUnknownProtocol},
        .mismatchTitle = base::Template<1>("Unknown protocol at the gossip address of {0}"),
    };
}

}  // namespace swimscope::diagnosis
