#include "engine/monitor/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

EndpointMessage describePushPullLimit(const CheckedEndpoint& check) {
    return {phrase("The node at {0} responds to pings but has reached its limit of concurrent "
                   "push/pull requests.",
                   check.address.toString()),
            phrase("Try again later. This can happen briefly when hundreds of nodes join at once."),
            &check.findReply({poller::CheckReply::Ack})};
}

}  // namespace

Rule makeBusyRule() {
    using enum Fact;
    return {
        .code = "busy",
        .severity = Severity::Warning,
        .endpoint = {.requiresAll = {Closed, TcpAck}, .report = describePushPullLimit},
    };
}

}  // namespace swimscope::diagnosis
