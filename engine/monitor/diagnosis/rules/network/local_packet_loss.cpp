#include "engine/monitor/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

void reportLocalLoss(const RuleContext& context, Reporter& out) {
    const PathEvidence& paths = context.evidence.paths;
    out.add("")
        .sampledAt(paths.lastLossAt)
        .text(phrase("Packet loss between this host and the cluster"))
        .evidence(phrase("{0} of {1} pings from this host to several nodes were lost",
                         paths.loss.lost, paths.loss.sent))
        .evidence(phrase("{0} of {1} pings between nodes were lost", paths.peerLoss.lost,
                         paths.peerLoss.sent))
        .advice(phrase("Check this host's network, VPN and rate limits, or run Swimscope on a "
                       "cluster host. The loss does not affect the traffic between the nodes."))
        .affected(paths.lossyNodes);
}

}  // namespace

Rule makeLocalPacketLossRule() {
    using enum Fact;
    return {
        .code = "local-packet-loss",
        .severity = Severity::Warning,
        .kind = RuleKind::IndependentCause,
        .explains = {FetchFailed, NoAck, PingLoss},
        .cluster = {.requiresAll = {AllPathsLossy, PeerPathsClean}, .report = reportLocalLoss},
        .candidate = {.name = phrase("packet loss at this host"),
                      .requiresAny = {PingLoss, AllPathsLossy},
                      .excludedBy = {PathClean, PathLossy, PathSilent, PeerPathsLossy},
                      .check = phrase(
                          "Ping series to several nodes, compared with the loss between nodes")},
        .retest = checkPingRetest,
        .clearTime = kSporadicSampleTime,
    };
}

}  // namespace swimscope::diagnosis
