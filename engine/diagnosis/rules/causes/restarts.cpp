#include <algorithm>

#include "engine/diagnosis/formatting.h"
#include "engine/diagnosis/rules/addresses.h"
#include "engine/diagnosis/rules/causes/causes.h"
#include "engine/diagnosis/rules/finding_tracker.h"

namespace swimscope::diagnosis {

namespace {

using namespace std::chrono_literals;

/// What happened within this belongs to one restart of the cluster.
constexpr base::Duration kRestartWindow = 10min;
/// A process that is away for so long is no restart, unless others took longer before; then it may
/// take so many times as long.
constexpr base::Duration kMaxRestartTime = 15s;
constexpr int kRestartTimeFactor = 2;
constexpr std::int64_t kCrashLoopRestarts = 3;
/// A restart that is over is told for so long.
constexpr base::Duration kRestartReportTime = 90s;

struct Restarts {
    /// Away now, and not for longer than those before.
    std::vector<std::string> down;
    std::vector<std::string> restarted;
    /// Of those, who has been back for so short a time that others may still doubt it.
    std::vector<std::string> recentlyRestarted;
    base::Instant lastReturnAt{};
    /// They were away one after the other, as far as can be told of so short a time.
    bool isRolling = true;
    /// Somebody is away for longer than a restart takes, though not for longer than those before.
    bool slow = false;
};

/// Two that were away together for longer than a restart takes went for one reason, and that says
/// nothing of how long a restart takes here.
bool wereSequential(std::vector<Absence> absences) {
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

/// Members that went and returned lately, or have just gone. Only where a port was closed meanwhile
/// did a process end.
Restarts collectRestarts(const ClusterSnapshot& snapshot) {
    Restarts restarts;
    base::Duration longest{};
    std::vector<Absence> absences;
    for (const std::size_t member : snapshot.notable()) {
        const MemberStatus& status = snapshot.status(member);
        // Who is gone again has not come back.
        if (!status.history()->absences.empty() && !status.isSwimscope() &&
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
    restarts.isRolling = wereSequential(std::move(absences));
    const base::Duration timeout = restarts.isRolling
                                       ? std::max(kMaxRestartTime, kRestartTimeFactor * longest)
                                       : kMaxRestartTime;
    for (const std::size_t member : snapshot.notable()) {
        const MemberStatus& status = snapshot.status(member);
        // Whom the cluster has forgotten already was away for longer than we have looked.
        if (!status.history()->currentAbsence || status.isSwimscope() ||
            status.verdict() == Verdict::Left || status.reapedSince() ||
            snapshot.now() >= status.history()->currentAbsence->from + timeout) {
            continue;
        }
        // A process that is there and hangs is no restart. Neither is a refusal by this host.
        const Reachability* reach = snapshot.reachability().find(status.name());
        if (!reach || !reach->isFailing() ||
            (reach->failureKind != poller::FetchError::Unresponsive && !reach->refusedByThisHost)) {
            restarts.down.emplace_back(status.name());
            restarts.slow =
                restarts.slow ||
                snapshot.now() >= status.history()->currentAbsence->from + kMaxRestartTime;
        }
    }
    return restarts;
}

FindingBuilder makeRestartFinding(const Restarts& restarts) {
    FindingBuilder finding(CauseCode::Restarting,
                           restarts.slow ? Severity::Warning : Severity::Info, "");
    if (restarts.down.empty()) {
        finding.advice(phrase("Nothing needs to be done."));
    } else if (restarts.restarted.empty() || !restarts.isRolling) {
        finding.advice(
            phrase("If nobody restarts it, look at its host and its log now: unless it is back "
                   "within seconds, it is reported as dead."));
    } else {
        finding.advice(
            phrase("Unless somebody restarts {0} now, look at its host and its log; whoever "
                   "stays away twice as long as those before is reported as dead.",
                   formatList(restarts.down)));
    }
    for (const std::string& name : restarts.down) {
        finding.culprit(name);
    }
    finding.nodes(restarts.restarted);
    return finding;
}

/// Somebody has just begun to doubt it: while members are restarted in turn, it is probably next.
bool isLikelyNextToRestart(const RuleContext& context, std::size_t member) {
    const ClusterSnapshot& snapshot = context.snapshot;
    const base::Instant cutoff = snapshot.now() - ClusterSnapshot::kRefuteTime;
    const auto suspicions = context.suspicions.openSuspicions(snapshot.memberName(member));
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
        return snapshot.since(member, responder) > cutoff;
    });
}

void proposeRollingRestart(const RuleContext& context, Hypotheses& out) {
    const ClusterSnapshot& snapshot = context.snapshot;
    const Restarts restarts = collectRestarts(snapshot);
    std::vector<std::string> next;
    for (const std::size_t member : snapshot.notable()) {
        if (!restarts.restarted.empty() && !snapshot.status(member).isSwimscope() &&
            isLikelyNextToRestart(context, member)) {
            next.emplace_back(snapshot.memberName(member));
        }
    }
    // Several that go at once are no restart in turn, unless as many came back before.
    if (restarts.down.size() > std::max<std::size_t>(restarts.restarted.size(), 1)) {
        return;
    }
    const bool over = restarts.down.empty();
    if (!restarts.restarted.empty() &&
        snapshot.now() <= restarts.lastReturnAt + kRestartReportTime) {
        FindingBuilder finding = makeRestartFinding(restarts);
        finding
            .text(plural(restarts.restarted.size(), "{0} member was restarted: {1}",
                         "{0} members were restarted: {1}", restarts.restarted.size(),
                         formatList(restarts.restarted)))
            .nodes(next);
        // Whoever went a moment ago shows nothing yet, and the others were restarted all the same.
        over ? out.prove(finding.build()) : out.note(finding.build());
    }
    if (over) {
        return;
    }
    FindingBuilder finding = makeRestartFinding(restarts);
    finding.text(restarts.restarted.empty() || !restarts.isRolling
                     ? phrase("{0} went away a moment ago: it died, or is being restarted",
                              formatList(restarts.down))
                     : phrase("members are restarted in turn; back so far: {0}, still away: {1}",
                              restarts.restarted.size(), formatList(restarts.down)));
    std::vector<std::string> explained = restarts.down;
    explained.insert(explained.end(), restarts.recentlyRestarted.begin(),
                     restarts.recentlyRestarted.end());
    explained.insert(explained.end(), next.begin(), next.end());
    out.propose(finding.build(), std::move(explained));
}

void proposeCrashLoops(const RuleContext& context, Hypotheses& out) {
    const ClusterSnapshot& snapshot = context.snapshot;
    for (const std::size_t member : snapshot.notable()) {
        const MemberStatus& status = snapshot.status(member);
        const auto recentCount =
            std::count_if(status.history()->absences.begin(), status.history()->absences.end(),
                          [&](const Absence& absence) {
                              return absence.refused && !absence.graceful &&
                                     snapshot.now() < absence.until + kRestartWindow;
                          });
        // Two processes at one address seem to be one that begins anew.
        if (recentCount < kCrashLoopRestarts || status.isSwimscope() ||
            hasSharedAddress(snapshot, context.names, member)) {
            continue;
        }
        FindingBuilder finding(CauseCode::CrashLoop, Severity::Critical, status.name());
        finding.text(phrase("{0} ends and starts again and again", status.name()))
            .evidence(phrase("its port was closed and open again {0} times in ten minutes",
                             static_cast<std::uint64_t>(recentCount)))
            .advice(phrase("Read the log of {0} from before it ended.", status.name()))
            .culprit(status.name())
            .sinceEarliest(status.history()->absences.front().from);
        out.prove(finding.build());
    }
}

/// It goes on answering us, and others lose it and find it again. While they are apart it doubts
/// them as well, so that they refute too; who has to do so most often is the cause.
void proposeFlapping(const RuleContext& context, Hypotheses& out) {
    const ClusterSnapshot& snapshot = context.snapshot;
    if (snapshot.hasAnyPacketLoss()) {
        return;
    }
    std::vector<std::string> flappingNodes;
    std::optional<std::size_t> worst;
    std::int64_t second = 0;
    for (const std::size_t member : snapshot.notable()) {
        if (!snapshot.isFlapping(member)) {
            continue;
        }
        flappingNodes.emplace_back(snapshot.memberName(member));
        const std::int64_t recoveries = snapshot.recoveryCount(member);
        if (!worst || recoveries > snapshot.recoveryCount(*worst)) {
            second = worst ? snapshot.recoveryCount(*worst) : 0;
            worst = member;
        } else {
            second = std::max(second, recoveries);
        }
    }
    // Whom one member alone doubts, as it doubts others, is its victim.
    const bool isFalselySuspected =
        worst && context.suspicions.refutedSuspecters(snapshot.memberName(*worst)).size() == 1 &&
        2 * second > snapshot.recoveryCount(*worst);
    if (!worst || isFalselySuspected) {
        return;
    }
    const MemberStatus& status = snapshot.status(*worst);
    FindingBuilder finding(CauseCode::Flapping, Severity::Critical, status.name());
    finding
        .text(phrase("{0} is dead and alive in turn for the others: it is doubted again and "
                     "again, and refutes each time",
                     status.name()))
        .advice(phrase("Measure the links of {0}: packets to it or from it are lost, or it is "
                       "too busy to answer in time.",
                       status.name()))
        .culprit(status.name());
    if (!status.suspectedBy().empty()) {
        finding.evidence(phrase("the last doubts came from {0}", formatList(status.suspectedBy())));
    }
    out.propose(finding.build(), flappingNodes);
}

}  // namespace

void proposeRestarts(const RuleContext& context, Hypotheses& out) {
    if (!context.snapshot.isOneShot()) {
        proposeRollingRestart(context, out);
    }
    proposeCrashLoops(context, out);
    proposeFlapping(context, out);
}

}  // namespace swimscope::diagnosis
