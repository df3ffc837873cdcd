#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

EndpointMessage describeHungProcess(const poller::EndpointCheckResult& check) {
    return {phrase("{0} accepts TCP connections but sends no data and does not respond to pings. "
                   "It may be a hung process or a proxy with no backend.",
                   check.address.toString()),
            phrase("Check whether the process is stopped or starved of resources. If you use a "
                   "proxy or port forward, connect to the node directly."),
            &check.first()};
}

}  // namespace

Rule makeHungRule() {
    using enum Fact;
    return {
        .code = "hung",
        .severity = Severity::Critical,
        .explains = {ReportedDead, ReportedSuspect, Missing, Reaped, FetchFailed, NoAck, LinkDown},
        .endpoint = {.requiresAll = {Unresponsive},
                     .excludedBy = {UdpAck, TcpAck, Forbidden, Http, Tls, Dskit},
                     .report = describeHungProcess},
        .page = Headline::Page::Nodes,
    };
}

}  // namespace swimscope::diagnosis
