#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

EndpointMessage describeGossipStalled(const poller::EndpointCheckResult& check) {
    return {phrase("Gossip is stalled on the node at {0}. The node responds to TCP pings, but "
                   "push/pull times out.",
                   check.address.toString()),
            phrase("Check whether an event handler or the application is blocked. Restart the node "
                   "if it stays blocked."),
            &check.findReply({poller::CheckReply::Ack})};
}

}  // namespace

Rule makeGossipStalledRule() {
    using enum Fact;
    return {
        .code = "gossip-stalled",
        .severity = Severity::Critical,
        .explains = {ReportedDead, ReportedSuspect, Missing, Reaped, FetchFailed, NoAck, LinkDown},
        .endpoint = {.requiresAll = {Unresponsive, TcpAck}, .report = describeGossipStalled},
        .page = Headline::Page::Nodes,
    };
}

}  // namespace swimscope::diagnosis
