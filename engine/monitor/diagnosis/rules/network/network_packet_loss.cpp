#include "engine/monitor/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

void reportNetworkLoss(const RuleContext& context, Reporter& out) {
    const PathEvidence& paths = context.evidence.paths;
    out.add("")
        .sampledAt(paths.lastLossAt)
        .text(phrase("Packet loss throughout the cluster network"))
        .evidence(phrase("{0} of {1} pings from this host to several nodes were lost",
                         paths.loss.lost, paths.loss.sent))
        .evidence(phrase("{0} of {1} pings between nodes were lost", paths.peerLoss.lost,
                         paths.peerLoss.sent))
        .advice(phrase("Check the switches, overlay network and rate limits that all nodes share. "
                       "No single node is at fault."))
        .affected(paths.lossyNodes);
}

}  // namespace

Rule makeNetworkPacketLossRule() {
    using enum Fact;
    return {
        .code = "network-packet-loss",
        .severity = Severity::Warning,
        .kind = RuleKind::IndependentCause,
        .explains = {ReportedDead, ReportedSuspect, Missing, FetchFailed, NoAck, PingLoss, LinkDown,
                     RepeatedRefutes},
        .cluster = {.requiresAll = {AllPathsLossy, PeerPathsLossy}, .report = reportNetworkLoss},
        .candidate = {.name = phrase("packet loss throughout the network"),
                      .requiresAny = {PingLoss, AllPathsLossy},
                      .excludedBy = {PathClean, PathLossy, PathSilent, PeerPathsClean},
                      .check = phrase(
                          "Ping series to several nodes, compared with the loss between nodes")},
        .retest = checkPingRetest,
        .clearTime = kSporadicSampleTime,
    };
}

}  // namespace swimscope::diagnosis
