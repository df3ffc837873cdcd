#include "engine/monitor/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

EndpointMessage describeTls(const CheckedEndpoint& check) {
    return {phrase("A TLS server is listening at {0}.", check.address.toString()),
            phrase("{0} Swimscope cannot observe nodes that use TLS for gossip, and neither can "
                   "peers without TLS.",
                   formatGossipPortAdvice(check)),
            &check.findReply({poller::CheckReply::Tls})};
}

}  // namespace

Rule makeTlsRule() {
    using enum Fact;
    return {
        .code = "tls",
        .severity = Severity::Warning,
        .kind = RuleKind::IndependentCause,
        .explains = kNoContactSymptoms,
        .endpoint = {.requiresAll = {Tls}, .report = describeTls},
        .mismatchTitle = base::Template<1>("TLS server at the gossip address of {0}"),
    };
}

}  // namespace swimscope::diagnosis
