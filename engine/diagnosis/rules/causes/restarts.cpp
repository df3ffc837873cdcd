#include <algorithm>

#include "engine/diagnosis/formatting.h"
#include "engine/diagnosis/rules/addresses.h"
#include "engine/diagnosis/rules/causes/causes.h"
#include "engine/diagnosis/rules/finding_tracker.h"
#include "engine/diagnosis/state/flapping.h"

namespace swimscope::diagnosis {

namespace {

using namespace std::chrono_literals;

/// Restarts within this window belong to one rolling restart.
constexpr base::Duration kRestartWindow = 10min;
/// A node that is down for longer than kMaxRestartTime counts as failed, not as restarting. If
/// earlier restarts were slow, the limit rises to the longest of them multiplied by
/// kRestartTimeFactor.
constexpr base::Duration kMaxRestartTime = 15s;
constexpr int kRestartTimeFactor = 2;
constexpr std::int64_t kCrashLoopRestarts = 3;
/// A completed restart is reported for this long.
constexpr base::Duration kRestartReportTime = 90s;

struct RestartSummary {
    /// Nodes that are down and still within the expected restart time.
    std::vector<std::string> down;
    std::vector<std::string> restarted;
    /// Restarted nodes that returned so recently that peers may still suspect them.
    std::vector<std::string> recentlyRestarted;
    base::Instant lastReturnAt{};
    /// True if the nodes were down one after another, ignoring short overlaps.
    bool isRolling = true;
    /// True if a node is down for longer than kMaxRestartTime, but within the limit set by earlier
    /// restarts.
    bool slow = false;
};

/// Returns true if the nodes were down one after another, as in a rolling restart. Overlaps of up
/// to kMaxRestartTime are allowed. A longer overlap indicates a shared outage, whose duration must
/// not be taken as the cluster's restart time.
bool areAbsencesSequential(std::vector<Absence> absences) {
    std::sort(absences.begin(), absences.end(),
              [](const Absence& a, const Absence& b) { return a.from < b.from; });
    base::Instant until{};
    for (const Absence& absence : absences) {
        if (std::min(until, absence.until) > absence.from + kMaxRestartTime) {
            return false;
        }
        until = std::max(until, absence.until);
    }
    return true;
}

/// Collects the nodes that recently restarted or have just gone down. A past absence counts only if
/// the port was closed, which proves that the process exited.
RestartSummary collectRestarts(const ClusterSnapshot& snapshot) {
    RestartSummary restarts;
    base::Duration longest{};
    std::vector<Absence> absences;
    for (const std::size_t member : snapshot.nontrivialRows()) {
        const MemberStatus& status = snapshot.status(member);
        // A node that is down again has not completed a restart.
        if (!status.history()->absences.empty() && !status.isSwimscopeNode() &&
            !status.history()->currentAbsence && status.verdict() != Verdict::Dead &&
            snapshot.now() < status.history()->absences.back().until + kRestartWindow &&
            status.history()->absences.back().refused) {
            const Absence& last = status.history()->absences.back();
            restarts.restarted.emplace_back(status.name());
            if (snapshot.now() < last.until + kRestartReportTime) {
                restarts.recentlyRestarted.emplace_back(status.name());
            }
            restarts.lastReturnAt = std::max(restarts.lastReturnAt, last.until);
            longest = std::max(longest, last.until - last.from);
            absences.push_back(last);
        }
    }
    restarts.isRolling = areAbsencesSequential(std::move(absences));
    const base::Duration timeout = restarts.isRolling
                                       ? std::max(kMaxRestartTime, kRestartTimeFactor * longest)
                                       : kMaxRestartTime;
    for (const std::size_t member : snapshot.nontrivialRows()) {
        const MemberStatus& status = snapshot.status(member);
        // Skip a node that is already reaped, because it has been down for longer than a restart
        // takes.
        if (!status.history()->currentAbsence || status.isSwimscopeNode() ||
            status.verdict() == Verdict::Left || status.reapedSince() ||
            snapshot.now() >= status.history()->currentAbsence->from + timeout) {
            continue;
        }
        // Do not count the node as restarting if its process hangs, or if the connection was
        // refused by this host instead of the node's host.
        const Reachability* reach = snapshot.reachability().find(status.name());
        if (!reach || !reach->isFetchFailing() ||
            (reach->failureKind != poller::FetchError::Unresponsive && !reach->refusedByThisHost)) {
            restarts.down.emplace_back(status.name());
            restarts.slow =
                restarts.slow ||
                snapshot.now() >= status.history()->currentAbsence->from + kMaxRestartTime;
        }
    }
    return restarts;
}

FindingBuilder makeRestartFinding(const RestartSummary& restarts) {
    FindingBuilder finding(CauseCode::Restarting,
                           restarts.slow ? Severity::Warning : Severity::Info, "");
    if (restarts.down.empty()) {
        finding.advice(phrase("No action is needed."));
    } else if (restarts.restarted.empty() || !restarts.isRolling) {
        finding.advice(
            phrase("Check the node's host and logs now, unless this is a planned restart. The node "
                   "will be reported as dead if it does not return within seconds."));
    } else {
        finding.advice(phrase(
            "Check the host and logs for {0}, unless this is a planned restart. Swimscope reports "
            "a node as dead once it has been down twice as long as the earlier restarts took.",
            formatList(restarts.down)));
    }
    for (const std::string& name : restarts.down) {
        finding.culprit(name);
    }
    finding.nodes(restarts.restarted);
    return finding;
}

/// Returns true if `member` has only just become suspected. During a rolling restart, such a node
/// is probably the next one being restarted, not a separate failure.
bool isLikelyNextToRestart(const RuleContext& context, std::size_t member) {
    const ClusterSnapshot& snapshot = context.snapshot;
    const base::Instant cutoff = snapshot.now() - kRefuteTime;
    const auto suspicions = context.store.suspicions.openSuspicions(snapshot.memberName(member));
    const Tally tally = snapshot.matrix().tally(member);
    if (tally.dead > 0) {
        return false;
    }
    if (tally.suspect == 0) {
        return !suspicions.empty() && suspicions.front().at > cutoff;
    }
    ObserversByState sides = snapshot.observersByState(member);
    sides.suspect.insert(sides.suspect.end(), sides.dead.begin(), sides.dead.end());
    return std::all_of(sides.suspect.begin(), sides.suspect.end(), [&](std::size_t responder) {
        return snapshot.reportStartTime(member, responder) > cutoff;
    });
}

void detectRollingRestart(const RuleContext& context, Hypotheses& out) {
    const ClusterSnapshot& snapshot = context.snapshot;
    const RestartSummary restarts = collectRestarts(snapshot);
    std::vector<std::string> next;
    for (const std::size_t member : snapshot.nontrivialRows()) {
        if (!restarts.restarted.empty() && !snapshot.status(member).isSwimscopeNode() &&
            isLikelyNextToRestart(context, member)) {
            next.emplace_back(snapshot.memberName(member));
        }
    }
    // Several nodes down at once are not a rolling restart, unless at least as many have already
    // returned.
    if (restarts.down.size() > std::max<std::size_t>(restarts.restarted.size(), 1)) {
        return;
    }
    const bool over = restarts.down.empty();
    if (!restarts.restarted.empty() &&
        snapshot.now() <= restarts.lastReturnAt + kRestartReportTime) {
        FindingBuilder finding = makeRestartFinding(restarts);
        finding
            .text(plural(restarts.restarted.size(), "{0} node restarted: {1}",
                         "{0} nodes restarted: {1}", restarts.restarted.size(),
                         formatList(restarts.restarted)))
            .nodes(next);
        // Report the completed restarts in any case. While a node is still down, the rolling
        // restart finding below is only a candidate, which is dropped if that node has no symptoms
        // to explain yet. This finding then serves as the fallback.
        over ? out.addConfirmed(finding.build()) : out.addStandalone(finding.build());
    }
    if (over) {
        return;
    }
    FindingBuilder finding = makeRestartFinding(restarts);
    finding.text(
        restarts.restarted.empty() || !restarts.isRolling
            ? phrase("{0} stopped responding (crash or restart)", formatList(restarts.down))
            : phrase("Rolling restart: {0} restarted so far, waiting for {1}",
                     restarts.restarted.size(), formatList(restarts.down)));
    std::vector<std::string> explained = restarts.down;
    explained.insert(explained.end(), restarts.recentlyRestarted.begin(),
                     restarts.recentlyRestarted.end());
    explained.insert(explained.end(), next.begin(), next.end());
    out.addCandidate(finding.build(), std::move(explained));
}

void detectCrashLoops(const RuleContext& context, Hypotheses& out) {
    const ClusterSnapshot& snapshot = context.snapshot;
    for (const std::size_t member : snapshot.nontrivialRows()) {
        const MemberStatus& status = snapshot.status(member);
        const auto recentCount =
            std::count_if(status.history()->absences.begin(), status.history()->absences.end(),
                          [&](const Absence& absence) {
                              return absence.refused && !absence.graceful &&
                                     snapshot.now() < absence.until + kRestartWindow;
                          });
        // Skip a shared address, because two processes at one address would be mistaken for one
        // process that keeps restarting.
        if (recentCount < kCrashLoopRestarts || status.isSwimscopeNode() ||
            hasSharedAddress(snapshot, context.store.names, member)) {
            continue;
        }
        FindingBuilder finding(CauseCode::CrashLoop, Severity::Critical, status.name());
        finding.text(phrase("Crash loop: {0}", status.name()))
            .evidence(phrase("The node's port closed and reopened {0} times in 10 minutes",
                             static_cast<std::uint64_t>(recentCount)))
            .advice(
                phrase("Check the logs of {0} for errors that preceded each exit.", status.name()))
            .culprit(status.name())
            .setStartTimeIfEarlier(status.history()->absences.front().from);
        out.addConfirmed(finding.build());
    }
}

/// Reports a responding node that peers repeatedly mark as down and then as alive again. While that
/// node is unreachable, it suspects its peers, so the peers also refute suspicions. The node that
/// refutes most often is therefore taken as the cause.
void detectFlapping(const RuleContext& context, Hypotheses& out) {
    const ClusterSnapshot& snapshot = context.snapshot;
    if (snapshot.hasAnyPacketLoss()) {
        return;
    }
    std::vector<std::string> flappingNodes;
    std::optional<std::size_t> worst;
    std::int64_t second = 0;
    for (const std::size_t member : snapshot.nontrivialRows()) {
        if (!isFlapping(snapshot.status(member), snapshot.now())) {
            continue;
        }
        flappingNodes.emplace_back(snapshot.memberName(member));
        const std::int64_t recoveries = countRecoveries(snapshot.status(member), snapshot.now());
        if (!worst || recoveries > countRecoveries(snapshot.status(*worst), snapshot.now())) {
            second = worst ? countRecoveries(snapshot.status(*worst), snapshot.now()) : 0;
            worst = member;
        } else {
            second = std::max(second, recoveries);
        }
    }
    // `worst` is the node that recovered from suspicion most often. Do not report it as flapping if
    // a single peer raised all those suspicions and another node recovers about as often. That peer
    // is then probably at fault.
    const bool isFalselySuspected =
        worst &&
        context.store.suspicions.refutedSuspicionOrigins(snapshot.memberName(*worst)).size() == 1 &&
        2 * second > countRecoveries(snapshot.status(*worst), snapshot.now());
    if (!worst || isFalselySuspected) {
        return;
    }
    const MemberStatus& status = snapshot.status(*worst);
    FindingBuilder finding(CauseCode::Flapping, Severity::Critical, status.name());
    finding
        .text(phrase("Node flapping: {0} (repeatedly suspected, refutes each time)", status.name()))
        .advice(phrase("Measure connectivity for {0}. The node is losing packets or is too "
                       "overloaded to respond in time.",
                       status.name()))
        .culprit(status.name());
    if (!status.suspectedBy().empty()) {
        finding.evidence(
            phrase("Most recently suspected by {0}", formatList(status.suspectedBy())));
    }
    out.addCandidate(finding.build(), flappingNodes);
}

}  // namespace

void detectRestarts(const RuleContext& context, Hypotheses& out) {
    if (!context.snapshot.isOneShot()) {
        detectRollingRestart(context, out);
    }
    detectCrashLoops(context, out);
    detectFlapping(context, out);
}

}  // namespace swimscope::diagnosis
