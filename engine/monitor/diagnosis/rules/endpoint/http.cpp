#include "engine/monitor/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

EndpointMessage describeHttp(const CheckedEndpoint& check) {
    const poller::CheckResponse& response =
        check.findReply({poller::CheckReply::Http, poller::CheckReply::Http2});
    return {response.reply == poller::CheckReply::Http2
                ? phrase("An HTTP/2 server is listening at {0}.", check.address.toString())
                : phrase("An HTTP server is listening at {0}.", check.address.toString()),
            formatGossipPortAdvice(check), &response};
}

}  // namespace

Rule makeHttpRule() {
    using enum Fact;
    return {
        .code = "http",
        .severity = Severity::Warning,
        .kind = RuleKind::IndependentCause,
        .explains = kNoContactSymptoms,
        .endpoint = {.requiresAll = {Http}, .report = describeHttp},
        .mismatchTitle = base::Template<1>("HTTP server at the gossip address of {0}"),
    };
}

}  // namespace swimscope::diagnosis
