#include <algorithm>
#include <initializer_list>

#include "engine/diagnosis/formatting.h"
#include "engine/diagnosis/rules/addresses.h"
#include "engine/diagnosis/rules/causes/causes.h"
#include "engine/diagnosis/rules/finding_tracker.h"

namespace swimscope::diagnosis {

namespace {

/// Returns the nodes whose polls currently fail for one of `reasons`.
std::vector<std::string> findNodesByFetchError(const ClusterSnapshot& snapshot,
                                               std::initializer_list<poller::FetchError> reasons) {
    std::vector<std::string> names;
    for (const auto& [name, reach] : snapshot.reachability().all()) {
        const bool matches =
            std::find(reasons.begin(), reasons.end(), reach.failureKind) != reasons.end();
        if (reach.isFetchFailing() && matches && !reach.hasUdpAckSinceFailure()) {
            names.push_back(name);
        }
    }
    return names;
}

void detectLocalFirewall(const ClusterSnapshot& snapshot, Hypotheses& out) {
    const std::vector<std::string> names =
        findNodesByFetchError(snapshot, {poller::FetchError::Forbidden});
    if (names.empty()) {
        return;
    }
    FindingBuilder finding(CauseCode::LocalFirewall, Severity::Critical, "");
    finding.text(phrase("Firewall on this host blocks traffic to {0}", formatList(names)))
        .evidence(phrase("The operating system rejected outbound traffic: {0}",
                         snapshot.reachability().find(names.front())->failureReason))
        .advice(phrase("Allow outbound TCP and UDP to the gossip port in this host's firewall. "
                       "This is not a cluster problem."))
        .nodes(names);
    out.addConfirmed(finding.build());
}

/// Reports a lost connection if no known node responds.
void detectConnectionLoss(const ClusterSnapshot& snapshot, Hypotheses& out) {
    std::vector<std::string> silent;
    base::Instant last{};
    for (const ReachabilityTracker::Entry* responder : snapshot.reachability().referenceNodes()) {
        const auto& [name, reach] = *responder;
        if (!reach.isFetchFailing() || reach.hasUdpAckSinceFailure() || reach.isHostReachable()) {
            return;
        }
        silent.push_back(name);
        last = std::max(last, reach.lastResponseTime().value_or(base::Instant{}));
    }
    if (!findNodesByFetchError(snapshot, {poller::FetchError::Forbidden}).empty()) {
        return;
    }
    const bool noNetwork =
        !findNodesByFetchError(
             snapshot, {poller::FetchError::NoNetwork, poller::FetchError::AddressUnavailable})
             .empty();
    if (silent.empty() || (silent.size() < 2 && !noNetwork)) {
        return;
    }
    FindingBuilder finding(CauseCode::ConnectionLost, Severity::Critical, "");
    finding
        .text(noNetwork ? phrase("Connection lost: this host has no network")
                        : phrase("Connection lost: this host is probably cut off from the cluster"))
        .evidence(counted(silent.size(), "No response from {0} polled node",
                          "No response from {0} polled nodes"))
        .advice(phrase("Check this host's network, VPN and firewall first. The data shown is from "
                       "the last response."))
        .nodes(silent);
    if (last != base::Instant{}) {
        finding.since(last);
    }
    out.addConfirmed(finding.build());
}

/// Returns the nodes that respond over TCP but not to UDP pings.
std::vector<std::string> findTcpOnlyNodes(const RuleContext& context) {
    const ClusterSnapshot& snapshot = context.snapshot;
    std::vector<std::string> names;
    for (const std::size_t member : snapshot.nontrivialRows()) {
        const MemberStatus& status = snapshot.status(member);
        const Reachability* reach = snapshot.reachability().find(status.name());
        if (reach && status.verdict() != Verdict::Left && reach->isTcpOnly() &&
            !reach->hasAmbiguousAddress() &&
            !hasSharedAddress(snapshot, context.store.names, member)) {
            names.emplace_back(status.name());
        }
    }
    return names;
}

void detectLocalUdpBlocking(const RuleContext& context, Hypotheses& out) {
    if (!isLocalUdpBlocked(context)) {
        return;
    }
    const std::vector<std::string> names = findTcpOnlyNodes(context);
    FindingBuilder finding(CauseCode::UdpBlocked, Severity::Warning, "");
    finding.text(phrase("UDP blocked between this host and the cluster"))
        .evidence(
            phrase("Nodes respond over TCP, but UDP pings between them and this host are lost"))
        .advice(phrase(
            "Allow UDP on the gossip port between this host and the cluster, in both directions."))
        .nodes(names);
    if (!names.empty()) {
        finding.evidence(phrase("UDP pings to {0} get no response", formatList(names)));
    }
    names.empty() ? out.addStandalone(finding.build()) : out.addConfirmed(finding.build());
}

}  // namespace

bool isLocalUdpBlocked(const RuleContext& context) {
    const ClusterSnapshot& snapshot = context.snapshot;
    std::size_t acking = 0;
    for (const std::size_t member : snapshot.nontrivialRows()) {
        const MemberStatus& status = snapshot.status(member);
        const Reachability* reach = snapshot.reachability().find(status.name());
        acking += reach && status.verdict() != Verdict::Left && reach->isAckingPings() ? 1 : 0;
    }
    return context.store.inboundUdpBlocked ||
           isUdpBlockedLocally(acking, findTcpOnlyNodes(context).size());
}

void detectLocalHostProblems(const RuleContext& context, Hypotheses& out) {
    detectLocalFirewall(context.snapshot, out);
    detectLocalUdpBlocking(context, out);
    detectConnectionLoss(context.snapshot, out);
}

}  // namespace swimscope::diagnosis
