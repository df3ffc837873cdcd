#include "engine/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

void reportStalledGossip(const RuleContext&, const NodeEvidence& node, FindingBuilder& finding) {
    finding.text(phrase("Gossip stalled: {0} (push/pull does not complete)", node.name()))
        .evidence(phrase(
            "The node acks TCP pings but neither returns its member list nor acks UDP pings"))
        .advice(phrase("Check the logs and a thread dump of {0} for a blocked event handler or "
                       "delegate. A restart is needed only if the handler stays blocked.",
                       node.name()));
}

}  // namespace

Rule makeGossipStalledRule() {
    using enum Fact;
    return {
        .code = "gossip-stalled",
        .severity = Severity::Warning,
        .explains = {ReportedDead, ReportedSuspect, Missing, Reaped, FetchFailed, NoAck, LinkDown},
        // A blocked handler keeps memberlist's node lock, which push/pull and UDP acks need and TCP
        // acks do not. If UDP pings are acked, the path may be dropping the large response instead.
        .node = {.requiresAll = {PollsKeepFailing, TcpPingsAcked, PathSilent},
                 // memberlist closes the connection once too many push/pulls are pending.
                 .requiresAny = {Unresponsive, Closed},
                 .excludedBy = {PathLossy, PathSlow, AcksInBursts, LargePingsLost, AllPathsLossy,
                                AllPathsLimited},
                 .report = reportStalledGossip},
        .candidate = {.name = phrase("gossip processing blocked"),
                      .requiresAny = {TcpPingsAcked},
                      .check = phrase("Thread dump of the process")},
        .probes = {Probe::Poll, Probe::PingSeries},
        .page = Headline::Page::Nodes,
    };
}

}  // namespace swimscope::diagnosis
