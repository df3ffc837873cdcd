#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

EndpointMessage describeTls(const poller::EndpointCheckResult& check) {
    return {phrase("A TLS server is listening at {0}.", check.address.toString()),
            phrase("Use the gossip port. Swimscope cannot observe Alertmanager or Loki clusters "
                   "that use TLS for gossip."),
            &check.findReply({poller::CheckReply::Tls})};
}

}  // namespace

Rule makeTlsRule() {
    using enum Fact;
    return {
        .code = "tls",
        .severity = Severity::Warning,
        .endpoint = {.requiresAll = {Tls}, .report = describeTls},
    };
}

}  // namespace swimscope::diagnosis
