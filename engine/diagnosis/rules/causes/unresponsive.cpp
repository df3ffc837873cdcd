#include <bit>

#include "engine/diagnosis/formatting.h"
#include "engine/diagnosis/rules/addresses.h"
#include "engine/diagnosis/rules/causes/causes.h"
#include "engine/diagnosis/rules/finding_tracker.h"

namespace swimscope::diagnosis {

namespace {

/// Approximate time in which two consecutive polls of a node fail.
constexpr base::Duration kTwoPollsTime = std::chrono::seconds(5);

/// Returns true if TCP connections to the node stay silent or are closed without data.
bool isTcpUnresponsive(const Reachability& reach) {
    return reach.failureKind == poller::FetchError::Unresponsive ||
           reach.failureKind == poller::FetchError::Closed;
}

/// Proposes a cause for a node that answers UDP pings but whose member list cannot be fetched.
void diagnoseUdpOnlyNode(std::string_view name, const Reachability& reach, Hypotheses& out) {
    if (isTcpUnresponsive(reach)) {
        FindingBuilder finding(CauseCode::FdExhaustion, Severity::Warning, name);
        finding.text(phrase("TCP unresponsive: {0} is probably out of file descriptors", name))
            .evidence(phrase("The node responds to UDP pings but sends no data on TCP connections"))
            .advice(phrase(
                "Compare the open file count of {0} with its limit (ls /proc/PID/fd, "
                "/proc/PID/limits). If the limit is reached, look for a leak or raise the limit.",
                name))
            .culprit(name);
        return out.addCandidate(finding.build());
    }
    if (reach.failureKind != poller::FetchError::TimedOut &&
        reach.failureKind != poller::FetchError::Unreachable &&
        reach.failureKind != poller::FetchError::Refused) {
        return;
    }
    FindingBuilder finding(CauseCode::TcpBlocked, Severity::Warning, name);
    finding.text(phrase("TCP blocked: {0} ({1})", name, reach.address.toString()))
        .evidence(phrase("The node responds to UDP pings, but TCP connections to it fail"))
        .advice(phrase("Allow TCP on the gossip port of {0}. Without TCP, peers cannot push/pull "
                       "with the node, so missed gossip is never repaired.",
                       name))
        .culprit(name);
    out.addCandidate(finding.build());
}

/// Reports a node whose TCP works while some of its UDP packets are lost.
void reportPacketLoss(std::string_view name, const Reachability& reach, Hypotheses& out) {
    FindingBuilder finding(CauseCode::PacketLoss, Severity::Warning, name);
    finding.text(phrase("High UDP packet loss: {0}", name))
        .evidence(counted(static_cast<std::size_t>(std::popcount(reach.lostBits)),
                          "{0} recent ping from this host was lost",
                          "{0} recent pings from this host were lost"))
        .advice(phrase("Check the network interface, link and load on {0}. Packet loss causes "
                       "peers to suspect the node intermittently.",
                       name))
        .culprit(name);
    out.addConfirmed(finding.build());
}

void reportHungNode(const MemberStatus& status, const Reachability& reach, Hypotheses& out) {
    const std::string_view name = status.name();
    FindingBuilder finding(CauseCode::Hung, Severity::Critical, name);
    finding.text(phrase("Node unresponsive: {0} (accepts TCP connections, no response)", name))
        .evidence(reach.consecutiveLosses > 0
                      ? phrase("The node responds to neither TCP requests nor UDP pings")
                      : phrase("TCP connections are accepted, but no data is received"))
        .advice(phrase("Check whether the process on {0} is stopped, swapped out or blocked, or "
                       "whether a proxy is accepting connections on its behalf. Do not remove the "
                       "node: it may still be running.",
                       name))
        .culprit(name);
    out.addCandidate(finding.build());
}

void reportStalledGossip(std::string_view name, Hypotheses& out) {
    FindingBuilder finding(CauseCode::GossipStalled, Severity::Critical, name);
    finding.text(phrase("Gossip stalled: {0} (push/pull does not complete)", name))
        .evidence(phrase("The node responds to TCP pings but not to other TCP requests"))
        .advice(phrase("Check the logs and a thread dump of {0} for a blocked event handler or "
                       "delegate. A restart is needed only if the handler stays blocked.",
                       name))
        .culprit(name);
    out.addCandidate(finding.build());
}

}  // namespace

void detectUnresponsiveNodes(const RuleContext& context, Hypotheses& out) {
    const ClusterSnapshot& snapshot = context.snapshot;
    const bool localUdpBlocked = isLocalUdpBlocked(context);
    for (const std::size_t member : snapshot.nontrivialRows()) {
        const MemberStatus& status = snapshot.status(member);
        const Reachability* reach = snapshot.reachability().find(status.name());
        if (!reach || status.verdict() == Verdict::Left) {
            continue;
        }
        const bool hasLoss = reach->hasPacketLoss();
        const bool isAmbiguous = reach->hasAmbiguousAddress() ||
                                 ((hasLoss || reach->isTcpOnly()) &&
                                  hasSharedAddress(snapshot, context.store.names, member));
        // A single failed poll can be chance, so require repeated failures, and more of them if the
        // node is losing packets. A one-time poll has only one result to use.
        const bool isPersistent =
            snapshot.isOneShot() || (reach->failures > (reach->hasRecentLoss() ? 3u : 1u) &&
                                     snapshot.now() > *reach->failedSince + kTwoPollsTime);
        if (!isAmbiguous && hasLoss) {
            reportPacketLoss(status.name(), *reach, out);
        } else if (isPersistent && reach->hasTcpAckSinceFailure() && isTcpUnresponsive(*reach) &&
                   (snapshot.isOneShot() || reach->failuresAfterTcpAck > 0)) {
            reportStalledGossip(status.name(), out);
        } else if (reach->hasUdpAckSinceFailure() &&
                   (snapshot.isOneShot() ||
                    reach->failuresAfterUdpAck > (reach->hasRecentLoss() ? 3u : 0u))) {
            diagnoseUdpOnlyNode(status.name(), *reach, out);
        } else if (isPersistent && reach->isFetchFailing() &&
                   reach->failureKind == poller::FetchError::Unresponsive) {
            reportHungNode(status, *reach, out);
        } else if (!isAmbiguous && reach->isTcpOnly() && !localUdpBlocked) {
            out.addConfirmed(makeUdpBlockedFinding(status.name()).build());
        }
    }
}

}  // namespace swimscope::diagnosis
