#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

EndpointMessage describeFdExhaustion(const poller::EndpointCheckResult& check) {
    return {phrase("The node at {0} responds to UDP pings but not to TCP requests. It may be out "
                   "of file descriptors.",
                   check.address.toString()),
            phrase("Compare the node's open file count with its limit (ls /proc/PID/fd, ulimit "
                   "-n), and identify the clients that keep connections open."),
            &check.first()};
}

}  // namespace

Rule makeFdExhaustionRule() {
    using enum Fact;
    return {
        .code = "fd-exhaustion",
        .severity = Severity::Warning,
        .explains = {FetchFailed, ReportedSuspect},
        .endpoint = {.requiresAll = {Unresponsive, UdpAck},
                     .excludedBy = {TcpAck},
                     .report = describeFdExhaustion},
        .page = Headline::Page::Nodes,
    };
}

}  // namespace swimscope::diagnosis
