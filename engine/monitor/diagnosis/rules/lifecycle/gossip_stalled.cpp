#include <algorithm>

#include "engine/monitor/diagnosis/rules/rule.h"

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

/// memberlist passes user messages and membership gossip through one goroutine (net.go,
/// packetHandler). If NotifyMsg blocks, pings and push/pull still work.
void reportLateUpdates(const RuleContext& context, Reporter& out) {
    const ClusterSnapshot& snapshot = context.snapshot;
    const auto& lags = context.store.gossipLags.lags;
    const auto lateNodes = std::ranges::count_if(
        lags, [](const auto& entry) { return entry.second.lateUpdates.size() > 1; });
    // If many nodes are late, the network or the rate of updates is the cause.
    if (3 * static_cast<std::size_t>(lateNodes) >
        std::max<std::size_t>(snapshot.responderCount(), 3)) {
        return;
    }
    for (const auto& [name, lag] : lags) {
        if (lag.lateUpdates.size() >= kMinLateUpdates && isRunningPeer(snapshot, name)) {
            out.add(name)
                .culprit(name)
                .since(lag.lateUpdates.front())
                .eventAt(lag.lastArrivalAt)
                .text(phrase("Gossip stalled: {0} (learns updates only by push/pull)", name))
                .evidence(phrase("The node responds, but received {0} membership updates more than "
                                 "{1} after its peers",
                                 lag.lateUpdates.size(), formatDuration(kLateUpdateTime)))
                .advice(phrase("Check a goroutine dump of {0} for a NotifyMsg call that does not "
                               "return, and its log for \"handler queue full\".",
                               name));
        }
    }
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
        .cluster = {.excludedBy = {RecentlyDiverged, GroupsDiverged, AllPathsLossy},
                    .report = reportLateUpdates},
        .candidate = {.name = phrase("gossip processing blocked"),
                      .requiresAny = {TcpPingsAcked},
                      .check = phrase("Thread dump of the process")},
        .probes = {Probe::Poll, Probe::PingSeries},
        .retest = checkFailedPollRetest,
        .page = Headline::Page::Nodes,
    };
}

}  // namespace swimscope::diagnosis
