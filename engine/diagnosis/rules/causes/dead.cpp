#include <algorithm>

#include "engine/apps/member_role.h"
#include "engine/diagnosis/formatting.h"
#include "engine/diagnosis/rules/causes/causes.h"
#include "engine/diagnosis/rules/finding_tracker.h"

namespace swimscope::diagnosis {

namespace {

/// Maximum time for a leave message to spread through the cluster.
constexpr base::Duration kLeavePropagationTime = std::chrono::seconds(8);

/// Returns true if this host blocks traffic to the node, so the missing response proves nothing.
bool isBlockedLocally(const Reachability* reach) {
    return reach && reach->isFetchFailing() && reach->failureKind == poller::FetchError::Forbidden;
}

bool isConnectionRefused(const Reachability* reach) {
    return reach && reach->isConnectionRefused();
}

/// Returns true if the node's host still accepts connections, which means that the process exists
/// but hangs.
bool isHung(const Reachability* reach) {
    return reach && reach->isFetchFailing() &&
           reach->failureKind == poller::FetchError::Unresponsive;
}

Phrase describeDeadNode(const MemberStatus& status, const Reachability* reach, const Tally& tally) {
    if (isConnectionRefused(reach)) {
        return phrase("Node down: {0} (connection refused at {1})", status.name(),
                      reach->address.toString());
    }
    if (reach && reach->isFetchFailing()) {
        return phrase("Node down: {0} (or unreachable from its peers and this host)",
                      status.name());
    }
    if (tally.listedCount() == 0) {
        return phrase("Node down: {0} (reported by peers, address unknown, not verified)",
                      status.name());
    }
    return phrase("Node down: {0} (reported by peers)", status.name());
}

/// Returns the product that the node runs. Falls back to a peer's product if the node is a
/// Swimscope node or only its name is known.
std::string detectProduct(const ClusterSnapshot& snapshot, const MemberStatus& status) {
    std::string product = status.isSwimscopeNode() ? std::string() : status.role()->product;
    for (std::size_t member = 0; member < snapshot.memberCount() && product.empty(); ++member) {
        const MemberStatus& other = snapshot.status(member);
        product = other.isSwimscopeNode() ? std::string() : other.role()->product;
    }
    return product;
}

/// Adds the advice. Removal is advised only if the node is proven to be gone.
void addDeadNodeAdvice(const ClusterSnapshot& snapshot, const MemberStatus& status,
                       const Reachability* reach, const Tally& tally, FindingBuilder& finding) {
    const bool isProvenDead = isConnectionRefused(reach) && tally.liveCount() == 0;
    const std::string command =
        isProvenDead ? apps::forceLeaveCommand(detectProduct(snapshot, status), status.name(),
                                               status.role()->datacenter)
                     : std::string();
    if (!isProvenDead && isConnectionRefused(reach)) {
        finding.advice(
            phrase("Restart {0} unless it is already starting. Do not remove it yet, because some "
                   "nodes still list it as alive or suspect.",
                   status.name()));
    } else if (!isProvenDead) {
        finding.advice(
            phrase("Check that the host of {0} is up and reachable. A lack of response does not "
                   "prove that the node is down.",
                   status.name()));
    } else if (command.empty()) {
        finding.advice(
            phrase("Restart {0}. If it is permanently gone, no action is needed because the "
                   "cluster reaps it automatically.",
                   status.name()));
    } else {
        finding
            .advice(
                phrase("Restart {0}. If it is permanently gone, run: {1}", status.name(), command))
            .markRemovalAdvised();
    }
}

/// Adds an info finding for a Swimscope node that the cluster lists as failed. Such a node exited
/// while no peer could receive its leave message.
void reportStaleSelfEntry(const ClusterSnapshot& snapshot, const MemberStatus& status,
                          Hypotheses& out) {
    const std::string name(status.name());
    // A node whose polls time out may still be running behind a partition, so do not remove it.
    const Reachability* reach = snapshot.reachability().find(name);
    const std::string command = !reach || isConnectionRefused(reach)
                                    ? apps::forceLeaveCommand(detectProduct(snapshot, status), name)
                                    : std::string();
    FindingBuilder finding(CauseCode::StaleSelfEntry, Severity::Info, name);
    finding.culprit(name)
        .since(status.verdictSince(), status.isStartTimeEstimated())
        .text(phrase("Stale entry from an earlier Swimscope session: {0}", name))
        .evidence(phrase("Peers report the node at {0} as failed, and its tags identify it as a "
                         "Swimscope node",
                         status.address().toString()))
        .advice(command.empty() ? phrase("Join the cluster as {0} and then leave gracefully, or "
                                         "wait for the cluster to reap the entry.",
                                         name)
                                : phrase("Join the cluster as {0} and then leave gracefully, or "
                                         "remove the entry by running: {1}",
                                         name, command));
    if (!command.empty()) {
        finding.markRemovalAdvised();
    }
    out.addStandalone(finding.build());
}

}  // namespace

void detectDeadNodes(const RuleContext& context, Hypotheses& out) {
    const ClusterSnapshot& snapshot = context.snapshot;
    if (!snapshot.isOneShot() && !snapshot.hasCompletedRound()) {
        return;
    }
    const auto& reachability = snapshot.reachability().all();
    const bool firewalled =
        std::any_of(reachability.begin(), reachability.end(),
                    [](const auto& entry) { return isBlockedLocally(&entry.second); });
    for (const std::size_t member : snapshot.nontrivialRows()) {
        const MemberStatus& status = snapshot.status(member);
        const Tally tally = snapshot.matrix().tally(member);
        if (status.isSwimscopeNode()) {
            const bool isListedAsFailed = tally.dead > 0 || status.serfStatus() == "failed";
            if (status.verdict() == Verdict::Dead && isListedAsFailed) {
                reportStaleSelfEntry(snapshot, status, out);
            }
            continue;
        }
        const Reachability* reach = snapshot.reachability().find(status.name());
        // A refused connection does not prove death while any peer reports the node alive.
        const bool dead = status.verdict() == Verdict::Dead ||
                          (status.verdict() != Verdict::Left && isConnectionRefused(reach) &&
                           !firewalled && tally.liveCount() == 0 &&
                           (snapshot.isOneShot() ||
                            snapshot.now() > *reach->failedSince + kLeavePropagationTime));
        // Do not report the node dead if this host itself refused the connection. The node then
        // advertises an IP address that exists on many hosts, such as Docker's bridge address.
        // Connections to that address never reach the node, so it may be running although its peers
        // mark it dead.
        const bool ambiguous = reach && reach->isFetchFailing() && reach->refusedByThisHost;
        if (!dead || ambiguous || isHung(reach) || isPossiblyPartitioned(context, member) ||
            (isBlockedLocally(reach) && tally.suspect + tally.dead == 0)) {
            continue;
        }
        FindingBuilder finding(CauseCode::Dead, Severity::Critical, status.name());
        finding.text(describeDeadNode(status, reach, tally)).culprit(status.name());
        if (status.verdict() == Verdict::Dead) {
            finding.since(status.verdictSince(), status.isStartTimeEstimated());
        }
        for (const SuspicionRecord& suspicion :
             context.store.suspicions.openSuspicions(status.name())) {
            finding.evidence(formatEvidence(suspicion, context.store.self));
        }
        addDeadNodeAdvice(snapshot, status, reach, tally, finding);
        out.addCandidate(finding.build());
    }
}

}  // namespace swimscope::diagnosis
