#include "engine/monitor/diagnosis/rules/retest.h"

#include <algorithm>
#include <span>

#include "engine/monitor/diagnosis/evidence/connectivity_evidence.h"
#include "engine/monitor/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

namespace {

/// Returns true if each culprit that is probed and alive has a result.
template <typename Predicate>
bool areCulpritsTested(const RuleContext& context, const Finding& finding, Predicate hasResult) {
    const std::size_t count = std::min(finding.nodes.size(), kMaxProbedCulprits);
    return std::ranges::all_of(std::span(finding.nodes).first(count), [&](const std::string& node) {
        // A failed poll does not excuse an alive node, because the fault can be its cause.
        const MemberStatus* status = findStatus(context.snapshot, node);
        const bool isAlive = status && status->verdict() == Verdict::Alive;
        const bool isProbed = isAlive && !status->isVisitor() && node != context.store.self;
        return !isProbed || hasResult(node);
    });
}

/// Returns true if the failing link is part of a fault that a rule reports.
bool isAccountedFor(const RuleContext& context, const BrokenLink& broken, const PeerLink& link) {
    const LinkPattern& pattern = context.evidence.connectivity.links;
    const auto hasOwnFault = [&](const std::string& node) {
        return std::ranges::contains(pattern.cutOffNodes, node) ||
               !canTestLinks(context.snapshot, context.evidence, node);
    };
    const bool isListed = std::ranges::contains(pattern.failedLinks, &link,
                                                [](const auto* entry) { return &entry->second; });
    const bool isPartOfOther =
        !pattern.groups.empty() || hasOwnFault(broken.from) || hasOwnFault(broken.to);
    return isListed || isPartOfOther;
}

}  // namespace

Retest rateUdpRetest(const RuleContext& context, bool hasResult) {
    if (hasResult) {
        return Retest::Done;
    }
    return context.store.probingSince ? Retest::Pending : Retest::Off;
}

Retest checkPollRetest(const RuleContext& context, const Finding& finding) {
    const bool isPolled = areCulpritsTested(context, finding, [&context](const std::string& node) {
        const Reachability* reach = context.snapshot.reachability().find(node);
        return reach && reach->fetchedAt();
    });
    return isPolled ? Retest::Done : Retest::Pending;
}

Retest checkPingRetest(const RuleContext& context, const Finding& finding) {
    const base::Instant cutoff = context.snapshot.now() - kSeriesLifetime;
    if (finding.nodes.empty()) {
        // Only the routine pings would reveal the fault again.
        if (!context.store.probingSince) {
            return Retest::Off;
        }
        const auto hasAcked = [cutoff](const ReachabilityTracker::Entry& node) {
            return node.second.udpAckAt() > cutoff;
        };
        return rateUdpRetest(context,
                             std::ranges::any_of(context.snapshot.reachability().all(), hasAcked));
    }
    const auto hasSeries = [&](const std::string& node) {
        const PathRecord* path = context.store.paths.find(node);
        return path && !path->series.empty() && path->series.back().from > cutoff;
    };
    return rateUdpRetest(context, areCulpritsTested(context, finding, hasSeries));
}

Retest checkLinkRetest(const RuleContext& context, const Finding& finding) {
    const ClusterSnapshot& snapshot = context.snapshot;
    const auto isTested = [&](const BrokenLink& broken) {
        if (!isRunningPeer(snapshot, broken.from) || !isRunningPeer(snapshot, broken.to)) {
            return true;
        }
        const PeerLink* link = context.store.links.find(broken.from, broken.to);
        if (!link || link->failures() == 0) {
            return link != nullptr;
        }
        // A lost packet on another link hides this one for a while, which is no recovery.
        return link->lastFailure() > snapshot.now() - kLinkFailureLifetime &&
               isAccountedFor(context, broken, *link);
    };
    return rateUdpRetest(context, std::ranges::all_of(finding.links, isTested));
}

Retest checkUdpRetest(const RuleContext& context, const Finding&) {
    return context.store.probingSince ? Retest::Done : Retest::Off;
}

Retest checkFailedPollRetest(const RuleContext& context, const Finding& finding) {
    const bool isFailing = std::ranges::any_of(finding.nodes, [&context](const std::string& node) {
        return context.factsOf(node).has(Fact::FetchFailed);
    });
    return isFailing ? checkUdpRetest(context, finding) : Retest::Done;
}

}  // namespace swimscope::diagnosis
