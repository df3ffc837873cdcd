// Evaluates one member. computeEvaluation() shows the order of the steps.
//
// Terms:
// - `before` is the result of the previous evaluation, and `after` is the result of this one.
// - `lastKnown` is the latest result with a verdict other than Unknown. A verdict continues from
//   it, so a lost connection neither restarts an outage nor counts as a recovery.
// - The votes are the current reports about the member. computeVerdict() combines them.
// - A conflict is a disagreement among the votes. It becomes a dispute once gossip has had time to
//   settle it.
// - An absence is a period in which the member was dead, had left or did not respond.
//
// An evaluation writes only to its RowUpdate, so the members can be evaluated in any order.
#include "engine/monitor/diagnosis/state/member_evaluation.h"

#include <algorithm>
#include <utility>

#include "engine/monitor/diagnosis/limits.h"
#include "engine/monitor/diagnosis/state/propagation.h"
#include "engine/monitor/diagnosis/thresholds.h"
#include "engine/node/app_protocols/member_role.h"

namespace swimscope::diagnosis {

namespace {

using namespace std::chrono_literals;

/// A member that has left, or a failed member that Serf has removed, stays visible for this long
/// after all observers have reaped it.
constexpr base::Duration kLeftRetention = 60s;
/// Without Serf, a dead member stays for this long after all observers have reaped it.
constexpr base::Duration kDeadRetention = 1h;
/// Time that it takes to detect a link failure. Failures reported within this time after a node
/// returns may stem from its downtime and are ignored.
constexpr base::Duration kLinkFailureDelay = 3s;

template <typename T>
void appendBounded(std::vector<T>& all, const T& item, std::size_t limit) {
    if (all.size() >= limit) {
        all.erase(all.begin());
    }
    all.push_back(item);
}

bool isLocalMember(const EvaluationInputs& inputs, std::string_view name) {
    return !name.empty() && name == inputs.self;
}

bool isDeadOrLeftVerdict(Verdict verdict) {
    return verdict == Verdict::Dead || verdict == Verdict::Left;
}

bool isSuspectOrDeadVerdict(Verdict verdict) {
    return verdict == Verdict::Suspect || verdict == Verdict::Dead;
}

/// Returns true if the member is alive by its own response, and not only by the reports of peers.
bool isDirectlyAlive(const NodeEvaluation& evaluation) {
    return evaluation.verdict() == Verdict::Alive && !evaluation.nodeVerdict.indirect;
}

/// Returns the entry with the highest incarnation that any observer has for a member. For the local
/// node, returns the node's own entry, because peers may still have a higher incarnation from an
/// earlier run under the same name.
const poller::ViewRow* selectNewestEntry(const EvaluationInputs& inputs, std::size_t row) {
    const std::string_view name = inputs.matrix.members()[row];
    const auto column =
        isLocalMember(inputs, name) ? inputs.matrix.findObserver(name) : std::nullopt;
    const poller::ViewRow* selfEntry = column ? inputs.matrix.row(row, *column) : nullptr;
    return selfEntry ? selfEntry : inputs.matrix.newestEntry(row);
}

/// Returns true if the member joined so recently that some peers may not list it yet.
bool isRecentJoin(const EvaluationInputs& inputs, const RowUpdate& update) {
    const MemberStatus* before = update.before;
    if (!before) {
        return update.hasBaseline;
    }
    return before->joinedAt() &&
           inputs.now <
               *before->joinedAt() + estimateAntiEntropyTime(inputs.matrix.members().size());
}

/// Returns true if no observer has changed its entry for the member since its first member list.
bool hasOnlyInitialEntries(const ViewMatrix& matrix, std::size_t row) {
    for (std::size_t observer = 0; observer < matrix.observers().size(); ++observer) {
        if (matrix.isResponding(observer) && !matrix.cell(row, observer).isStartTimeEstimated) {
            return false;
        }
    }
    return true;
}

/// Returns true for a dispute whose conflict already existed when the observation of the member
/// began. A conflict becomes a dispute only after a delay, so the verdict itself changes later.
bool isPreexistingDispute(const EvaluationInputs& inputs, const RowUpdate& update) {
    const TrackingState& tracking = update.tracking;
    if (!update.evaluation.nodeVerdict.disputed || !tracking.conflictSince) {
        return false;
    }
    // The first poll round misses the nodes that the seed has reaped.
    if (inputs.isAwaitingFirstContacts && hasOnlyInitialEntries(inputs.matrix, update.row)) {
        return true;
    }
    if (!update.before) {
        return false;
    }
    const bool beganWithJoin = update.before->joinedAt() == tracking.observedSince;
    return !beganWithJoin && tracking.conflictSince <= tracking.observedSince;
}

/// Returns true if the first contact with a member shows that it is running, although the first
/// member lists had it as dead or left. They come from one side of a partition.
bool isFoundRunning(const EvaluationInputs& inputs, const RowUpdate& update) {
    if (!inputs.isAwaitingFirstContacts || !update.before) {
        return false;
    }
    return isDeadOrLeftVerdict(update.before->verdict()) && update.before->isStartTimeEstimated() &&
           update.evaluation.verdict() == Verdict::Alive;
}

/// Returns true if a change that this evaluation finds may have happened earlier.
bool isStartTimeUnknown(const EvaluationInputs& inputs, const RowUpdate& update) {
    if (inputs.isAfterGap || isPreexistingDispute(inputs, update) ||
        isFoundRunning(inputs, update)) {
        return true;
    }
    const bool isObservedJoin =
        update.hasBaseline && !update.before && update.evaluation.verdict() == Verdict::Alive;
    const std::optional<base::Instant>& observedSince = update.tracking.observedSince;
    const bool wasMonitored = observedSince && *observedSince < inputs.now;
    return !isObservedJoin && !wasMonitored;
}

/// Returns true if the member is itself an observer with a current member list.
bool isRespondingObserver(const EvaluationInputs& inputs, std::size_t row) {
    const auto column = inputs.matrix.selfColumn(row);
    return column && inputs.matrix.isResponding(*column);
}

/// Returns 1 if the member is a responding observer, whose own entry no tally counts, or else 0.
std::uint32_t countSelfVote(const EvaluationInputs& inputs, std::size_t row) {
    return isRespondingObserver(inputs, row) ? 1 : 0;
}

/// Returns true if the cluster is partitioned and only the largest group has as many nodes as list
/// the member as alive.
bool isInLargestGroup(const EvaluationInputs& inputs, std::size_t row, const Tally& tally) {
    return inputs.topology.kind == Topology::Kind::Partitioned &&
           tally.alive + countSelfVote(inputs, row) > inputs.topology.secondGroupSize;
}

bool isAbsentFromAllLists(const VerdictInputs& votes) {
    return votes.tally.absent > 0 && votes.tally.listedCount() + votes.serfFailed == 0;
}

/// Returns true if the member's last response to this host still shows that it runs.
bool hasValidResponse(const EvaluationInputs& inputs, const Reachability* reach,
                      const Tally& tally) {
    if (!reach || !reach->lastResponseTime() || reach->isUnresponsive()) {
        return false;
    }
    // In a sampled cluster, a node may wait minutes for its next poll or ping. Its last response
    // stays valid for as long as all current views report the node alive.
    const bool isUncontested = inputs.isSampled && tally.alive > 0 && tally.alive == tally.total();
    return isUncontested || *reach->lastResponseTime() >= inputs.freshnessCutoff;
}

/// Returns true if the member had left in an earlier evaluation and has not rejoined since.
bool hasStandingLeave(const EvaluationInputs& inputs, const RowUpdate& update, const Tally& tally) {
    if (!update.lastKnown || update.lastKnown->verdict() != Verdict::Left) {
        return false;
    }
    // The history has no incarnations, so the member lists decide about a restored member.
    const bool isRestored = update.lastKnown->incarnation == 0;
    if (isRestored) {
        return 2 * tally.alive <= tally.total();
    }
    const poller::ViewRow* newest = inputs.matrix.newestEntry(update.row);
    return !newest || newest->incarnation <= update.lastKnown->incarnation;
}

/// Tracks how long the votes have been in conflict. Returns true once the conflict is a dispute.
bool trackConflict(const EvaluationInputs& inputs, const VerdictInputs& votes, RowUpdate& update) {
    TrackingState& tracking = update.tracking;
    if (!hasConflict(votes.tally, votes.responds) ||
        isInLargestGroup(inputs, update.row, votes.tally)) {
        tracking.conflictSince.reset();
        tracking.reportedGone = false;
        return false;
    }
    tracking.conflictSince = tracking.conflictSince.value_or(inputs.now);
    if (votes.tally.dead + votes.tally.left > 0) {
        tracking.reportedGone = true;
    }
    switch (inputs.topology.kind) {
        case Topology::Kind::SeparateClusters:
            return false;
        case Topology::Kind::Partitioned:
            return true;
        case Topology::Kind::Connected:
            break;
    }
    const std::size_t members = inputs.matrix.members().size();
    const base::Duration timeout = tracking.reportedGone ? estimateGossipPropagationTime(members)
                                                         : estimateAntiEntropyTime(members);
    return inputs.now >= *tracking.conflictSince + timeout;
}

/// Returns true for a dead node that is not a visitor, such as a local node after Crash.
bool isFailedMember(const base::Ref<NodeEvaluation>& evaluation) {
    return evaluation && evaluation->verdict() == Verdict::Dead && !evaluation->isVisitor;
}

VerdictInputs collectVerdictInputs(const EvaluationInputs& inputs, RowUpdate& update) {
    const Reachability* reach = update.reach;
    TrackingState& tracking = update.tracking;
    const bool isLocal = isLocalMember(inputs, update.name);
    VerdictInputs votes;
    votes.tally = inputs.matrix.tally(update.row);
    votes.responds = isLocal || hasValidResponse(inputs, reach, votes.tally);
    const bool isPollFailing = reach && reach->isFetchFailing();
    votes.isRecentJoin = isRecentJoin(inputs, update) && !isPollFailing;
    votes.reportsSelfAsLeft = reportsSelfAsLeft(inputs.matrix, update.row);
    if (const auto counts = inputs.retained.find(update.name); counts != inputs.retained.end()) {
        votes.serfFailed = counts->second.failed;
        votes.serfLeft = counts->second.left;
    }
    // Use the previous verdict only after all nodes have been polled. An earlier verdict is based
    // on too few member lists.
    if (update.lastKnown && inputs.isPolling && inputs.hasCompletedRound) {
        votes.previous = update.lastKnown->verdict();
    }
    votes.hasLeft = hasStandingLeave(inputs, update, votes.tally);
    if (isLocal) {
        // This member is the running local node. Any leave recorded under its name belongs to an
        // earlier local node, so ignore that leave.
        votes.hasLeft = false;
        votes.reportsSelfAsLeft = false;
        tracking.wasLocalNode = true;
    } else if (votes.responds || isFailedMember(update.lastKnown)) {
        tracking.wasLocalNode = false;
    } else if (tracking.wasLocalNode && isAbsentFromAllLists(votes)) {
        // The local node has not failed, even if no peer was running to receive its leave.
        votes.hasLeft = true;
    }
    votes.hasPersistentConflict = trackConflict(inputs, votes, update);
    return votes;
}

void updateIdentity(const AppStateTracker& states, const poller::ViewRow* newest,
                    RowUpdate& update) {
    const MemberStatus* before = update.before;
    NodeEvaluation& after = update.evaluation;
    if (newest) {
        const bool isUnchanged = before && before->wasEverListed() &&
                                 isSameIdentity(before->identity(), newest->identity);
        update.identity = isUnchanged ? before->identity() : newest->identity;
        after.incarnation = newest->incarnation;
    } else if (before) {
        update.identity = before->identity();
        after.incarnation = before->incarnation();
    }
    after.wasEverListed = newest || (before && before->wasEverListed());
    if (!after.wasEverListed) {
        const base::Endpoint polledAddress =
            update.reach ? update.reach->address() : base::Endpoint{};
        const RetainedMembers* retained = states.retainedMembers();
        if (const wire::IdentityRef found =
                retained ? retained->findIdentity(update.name) : wire::IdentityRef()) {
            update.identity = found;
        } else if (!before || (update.reach && before->address() != polledAddress)) {
            update.identity = wire::Identity::create(update.name, polledAddress, {}, {});
        }
        return;
    }
    // The role (such as server or client) is decoded from the member's metadata, so reuse it if the
    // identity is unchanged. Decode it again if it includes registry data, which can change
    // independently. Also decode it again for a node run by Swimscope, because another node may
    // have taken that name.
    const bool isIdentityUnchanged =
        before && before->wasEverListed() && before->identity() == update.identity;
    if (isIdentityUnchanged && !before->isRegistered() && !before->isVisitor()) {
        after.role = before->role();
        return;
    }
    after.role = states.products().describeMember(*update.identity);
    after.isVisitor =
        after.role->isSwimscope && !app_protocols::isInSwimscopeCluster(*update.identity);
}

/// Returns true for a new node that only a stale member list has. The observer that reported the
/// node may stop before the others are polled again, and their older lists show no failure.
bool isUnconfirmedArrival(const EvaluationInputs& inputs, const VerdictInputs& votes,
                          const RowUpdate& update) {
    const bool isListed =
        votes.localState || votes.tally.listedCount() > 0 || votes.serfFailed + votes.serfLeft > 0;
    if (!votes.isRecentJoin || isListed) {
        return false;
    }
    const poller::ViewRow* newest = inputs.matrix.newestEntry(update.row);
    const bool wasNewOrAlive = !update.before || update.before->verdict() == Verdict::Alive;
    return newest && newest->state == wire::NodeState::Alive && wasNewOrAlive;
}

bool isKnownToCluster(const EvaluationInputs& inputs, const VerdictInputs& votes,
                      const RowUpdate& update) {
    const bool isKnownToMemberlist = votes.localState || inputs.matrix.newestEntry(update.row);
    const bool isKnownToApplication =
        inputs.retained.contains(update.name) || update.evaluation.isRegistered;
    return votes.responds || isKnownToMemberlist || isKnownToApplication;
}

/// Tracks whether all that is known about a live member predates a gap in the observation.
void trackObservationGap(const EvaluationInputs& inputs, const VerdictInputs& votes,
                         RowUpdate& update) {
    const bool isListed = votes.localState || votes.tally.listedCount() > 0;
    const bool isKnownToApplication =
        inputs.retained.contains(update.name) || update.evaluation.isRegistered;
    if (votes.responds || isListed || isKnownToApplication) {
        update.tracking.wasAliveBeforeGap = false;
    } else if (inputs.isAfterGap && update.before && update.before->verdict() == Verdict::Alive) {
        update.tracking.wasAliveBeforeGap = true;
    }
}

void countAgreeingObservers(const EvaluationInputs& inputs, const VerdictInputs& votes,
                            RowUpdate& update) {
    const std::size_t row = update.row;
    NodeEvaluation& after = update.evaluation;
    // An observer that has never listed the member does not confirm its verdict.
    Tally tally = update.tracking.isOnlyRestored ? Tally() : votes.tally;
    const std::uint32_t selfVote = countSelfVote(inputs, row);
    // The nodes of another pool are not expected to list the member.
    if (inputs.topology.kind == Topology::Kind::SeparateClusters &&
        tally.listedCount() + selfVote > 0) {
        tally.absent = 0;
    }
    // Each observer reaps a departed node at its own time, and then reports no state for it.
    const bool isListedOnlyAsDeparted = tally.listedCount() > 0 && tally.liveCount() == 0;
    if (isDeadOrLeftVerdict(after.verdict()) && isListedOnlyAsDeparted && !votes.responds) {
        tally.absent = 0;
    }
    after.observerCount = tally.total() + selfVote;
    switch (after.verdict()) {
        case Verdict::Alive:
            after.agreeingObserverCount = tally.alive + selfVote;
            break;
        case Verdict::Suspect:
            after.agreeingObserverCount = tally.suspect;
            break;
        case Verdict::Dead:
            after.agreeingObserverCount = tally.dead + tally.absent;
            break;
        case Verdict::Left:
            after.agreeingObserverCount = tally.left + tally.absent;
            // A forced leave changes only Serf's status. memberlist keeps the node as dead.
            if (votes.serfLeft > 0) {
                after.agreeingObserverCount += tally.dead - std::min(tally.dead, votes.serfFailed);
            }
            break;
        case Verdict::Unknown:
            break;
    }
}

/// Lists the nodes that suspect the member: first those that gossip names, and then the observers
/// whose member lists have the member as suspect or dead.
void updateSuspecters(const EvaluationInputs& inputs, const Tally& tally, RowUpdate& update) {
    NodeEvaluation& after = update.evaluation;
    const base::Instant failureStart =
        inputs.suspicions.findFailureStart(update.name, after.verdict(), update.reach);
    after.suspectedBy = inputs.suspicions.suspectedBy(update.name, failureStart);
    if (update.tracking.isOnlyRestored || tally.suspect + tally.dead == 0) {
        return;
    }
    // A dead entry from before the last response is outdated too if it has an older incarnation.
    base::Instant deathStart = base::Instant::min();
    if (update.reach && isSuspectOrDeadVerdict(after.verdict())) {
        deathStart = update.reach->lastResponseTime().value_or(deathStart);
    }
    const std::vector<ObserverKey>& observers = inputs.matrix.observers();
    for (std::size_t i = 0; i < observers.size() && after.suspectedBy.size() < kMaxNamedSuspecters;
         ++i) {
        if (!inputs.matrix.isResponding(i)) {
            continue;
        }
        const auto reported = inputs.matrix.columnReader(i).state(update.row);
        if (reported != wire::NodeState::Suspect && reported != wire::NodeState::Dead) {
            continue;
        }
        const base::Instant from = reported == wire::NodeState::Dead ? deathStart : failureStart;
        const bool isCurrent = inputs.matrix.columnReader(i).reportStartTime(update.row) >= from;
        if (isCurrent && std::ranges::count(after.suspectedBy, observers[i].text()) == 0) {
            after.suspectedBy.push_back(observers[i].text());
        }
    }
}

/// Returns the absence of a member that is back after a leave. A member that was removed may only
/// have been cut off.
Absence makeAbsenceOfLeave(base::Instant now, const RowUpdate& update) {
    const MemberStatus& before = *update.before;
    if (before.wasRemoved()) {
        return {*before.history()->failedAt, now, update.tracking.hasExitedBeforeLeave};
    }
    const bool mayHaveBeenRemoved =
        before.isStartTimeEstimated() && update.evaluation.role->isServer();
    return {before.verdictSince(), now, /*refused=*/!mayHaveBeenRemoved, /*graceful=*/true};
}

/// Returns true if the member does not respond. Ignores the failed polls of the previous process,
/// because gossip can report a restart before the next poll.
bool isSilentAfterLastRestart(const Reachability& reach, const MemberHistory& history) {
    if (!reach.isUnresponsive()) {
        return false;
    }
    const bool hasRestarted = !history.absences.empty() && history.absences.back().refused;
    return !hasRestarted || reach.unresponsiveSince() >= history.absences.back().until;
}

/// Records a new incarnation of a member that was not absent as a refutation, unless a leave or a
/// change of the metadata explains the new incarnation.
void recordRefutation(const EvaluationInputs& inputs, RowUpdate& update, MemberHistory& history) {
    const MemberStatus* before = update.before;
    const NodeEvaluation& after = update.evaluation;
    const bool hasRaisedIncarnation =
        before && before->incarnation() > 0 && after.incarnation > before->incarnation();
    if (!hasRaisedIncarnation) {
        return;
    }
    if (!std::ranges::equal(before->identity()->meta(), update.identity->meta())) {
        update.tracking.metaChangedAt = inputs.now;
    }
    const bool isRefutation =
        before->identity() == update.identity && after.verdict() == Verdict::Alive;
    // A restarted node refutes its own leave, even if no poll has found it absent.
    const bool hasJustLeft = update.tracking.leaveSeenAt >= inputs.now - kRejoinTime;
    // A metadata update that changes nothing, or is undone before the next poll, also raises the
    // incarnation.
    const bool wasSuspected = before->verdict() != Verdict::Alive || !before->suspectedBy().empty();
    const bool mayBeMetaUpdate =
        !wasSuspected && update.tracking.metaChangedAt > inputs.now - kFlapWindow;
    if (isRefutation && !hasJustLeft && !mayBeMetaUpdate) {
        appendBounded(history.refutations, inputs.now, kMaxRefutations);
    }
}

/// Records the first of these that applies: a leave, a return after a leave, an ongoing absence,
/// the end of an absence, a restart between two polls, or a refutation.
void updateAbsence(const EvaluationInputs& inputs, RowUpdate& update, MemberHistory& history) {
    const Reachability* reach = update.reach;
    const MemberStatus* before = update.before;
    const NodeEvaluation& after = update.evaluation;
    if (after.verdict() == Verdict::Left) {
        if (history.currentAbsence) {
            update.tracking.hasExitedBeforeLeave = history.currentAbsence->refused;
        }
        history.currentAbsence.reset();
        return;
    }
    // The member left and was restarted. The new process can respond before it has refuted the
    // leave with a higher incarnation, which shows a restart only if the leave was observed.
    const bool isBackAfterLeave =
        before && before->verdict() == Verdict::Left && after.verdict() == Verdict::Alive;
    if (isBackAfterLeave &&
        (after.incarnation > before->incarnation() || !before->isStartTimeEstimated())) {
        appendBounded(history.absences, makeAbsenceOfLeave(inputs.now, update), kMaxAbsences);
        update.tracking.hasExitedBeforeLeave = false;
        return;
    }
    // Failed polls count as downtime only for a member that has responded before. Exclude a member
    // that responded at an address that it does not advertise, because its later polls are expected
    // to fail even while it runs.
    const bool shouldRespond = reach && reach->lastResponseTime() && !reach->unadvertisedAddress();
    const bool isSilent = shouldRespond && isSilentAfterLastRestart(*reach, history);
    const bool isUnknown = after.verdict() == Verdict::Unknown;
    if (after.verdict() == Verdict::Dead || (isSilent && !isUnknown)) {
        if (!history.currentAbsence) {
            const base::Instant from = isSilent ? reach->unresponsiveSince() : after.since;
            history.currentAbsence = Absence{from, base::Instant{}, /*refused=*/false};
        }
        if (reach && reach->failsWith(poller::FetchError::Refused)) {
            history.currentAbsence->refused = true;
        }
        return;
    }
    if (history.currentAbsence && isDirectlyAlive(after)) {
        history.currentAbsence->until = inputs.now;
        history.currentAbsence->graceful =
            update.tracking.leaveSeenAt >= history.currentAbsence->from - kRejoinTime;
        if (!inputs.reachability.wasLocalOutage(history.currentAbsence->from, inputs.now)) {
            appendBounded(history.absences, *history.currentAbsence, kMaxAbsences);
        }
        history.currentAbsence.reset();
        return;
    }
    // A reverse probe reveals a new process late, so it can repeat a restart that polls have shown.
    const bool hasRestarted = reach && reach->lastRestart();
    const bool isNewRestart =
        hasRestarted &&
        (history.absences.empty() || reach->lastRestart()->after >= history.absences.back().until);
    if (isNewRestart) {
        const base::Instant at = reach->lastRestart()->before;
        const bool isGraceful = update.tracking.leaveSeenAt >= reach->lastRestart()->after;
        appendBounded(history.absences, Absence{at, at, /*refused=*/true, isGraceful},
                      kMaxAbsences);
        return;
    }
    recordRefutation(inputs, update, history);
}

/// Records when the member failed, which distinguishes a forced leave from a graceful one.
void updateFailureTime(const EvaluationInputs& inputs, const RowUpdate& update,
                       MemberHistory& history) {
    const NodeEvaluation& after = update.evaluation;
    const bool isReaped =
        after.verdict() == Verdict::Dead && after.reapedSince && !after.serfStatus;
    if (after.verdict() == Verdict::Alive) {
        history.failedAt.reset();
    } else if (after.verdict() == Verdict::Suspect || after.serfStatus == SerfStatus::Failed) {
        history.failedAt = history.failedAt.value_or(inputs.now);
    } else if (isReaped && !update.tracking.wasAliveBeforeGap) {
        // A leave would have been observed.
        history.failedAt = history.failedAt.value_or(after.since);
    }
}

/// Records the periods in which a responding member is not alive in at least half of the lists.
void updateDisagreement(const EvaluationInputs& inputs, const Tally& tally, const RowUpdate& update,
                        MemberHistory& history) {
    const NodeEvaluation& after = update.evaluation;
    // Peers need time to learn about a member that has just joined or returned. Until then, a
    // member list that omits the member does not count as disagreement.
    const base::Duration propagationTime = estimateAntiEntropyTime(inputs.matrix.members().size());
    const bool hasJustReturned =
        !history.absences.empty() && inputs.now < history.absences.back().until + propagationTime;
    const bool isNew = isRecentJoin(inputs, update) || hasJustReturned;
    // A node that peers have reaped has not returned, even if Swimscope has only just reached it.
    const bool isReaped = tally.listedCount() == 0 &&
                          (history.disputedSince || after.serfStatus == SerfStatus::Failed);
    std::uint32_t against = tally.dead + tally.suspect;
    if (!isNew || isReaped) {
        against += tally.absent;
    }
    if (isDirectlyAlive(after) && against > 0 && 2 * against >= tally.total()) {
        history.disputedSince = history.disputedSince.value_or(inputs.now);
    } else if (history.disputedSince) {
        appendBounded(history.disputes,
                      Absence{*history.disputedSince, inputs.now, /*refused=*/false}, kMaxAbsences);
        history.disputedSince.reset();
    }
}

/// Sets the time up to which failed probes to or from the member are ignored, so that its downtime
/// is not reported as broken links. The cutoff is shortly after the member's last outage ended. For
/// a node run by Swimscope, it is shortly after the node's last state change instead, because such
/// nodes often rejoin from a different address.
void updateLinkFailureCutoff(RowUpdate& update) {
    const Reachability* reach = update.reach;
    NodeEvaluation& after = update.evaluation;
    base::Instant returnedAt = base::Instant::min();
    if (after.isVisitor) {
        returnedAt = after.since;
    } else if (reach) {
        returnedAt = reach->returnedAt();
        // An ack can end an absence before the next poll has succeeded.
        if (!after.history->absences.empty()) {
            returnedAt = std::max(returnedAt, after.history->absences.back().until);
        }
    }
    if (returnedAt != base::Instant::min()) {
        after.linkFailureCutoff = returnedAt + kLinkFailureDelay;
    }
}

/// Adds what the application state shows about the member.
void applyProductData(const AppStateTracker& states, RowUpdate& update) {
    NodeEvaluation& after = update.evaluation;
    const RetainedMembers* retained = states.retainedMembers();
    if (const app_protocols::MemberRole* role =
            retained && !after.wasEverListed ? retained->findRole(update.name) : nullptr) {
        after.role = *role;
        after.isVisitor = role->isSwimscope;
    }
    app_protocols::Tags tags = states.registryTags(update.name);
    after.isRegistered = !tags.empty();
    tags.merge(states.product().decodeTags(update.identity->meta()));
    if (!tags.empty()) {
        after.productTags = std::move(tags);
    }
    if (auto role = states.refineRole(update.name, *after.role)) {
        after.role = *std::move(role);
    }
    if (const auto parts = states.undecodedParts().find(update.name);
        parts != states.undecodedParts().end()) {
        after.undecodedParts = parts->second;
    }
}

/// Returns true if polls fail although the node's process still accepts connections.
bool isListeningWithoutResponding(const Reachability& reach) {
    return reach.isFetchFailing() && reach.isHostReachable() && !reach.isConnectionRefused();
}

/// Tracks how long a dead member has been missing from all lists, and returns true once it is gone.
/// Serf keeps failed nodes for a day, so their removal is final. memberlist reaps them within a
/// minute, which leaves an operator no time to notice the failure.
bool updateReapState(const EvaluationInputs& inputs, bool isUnlisted, RowUpdate& update) {
    TrackingState& tracking = update.tracking;
    const NodeEvaluation& after = update.evaluation;
    const bool isReaped =
        isUnlisted && after.verdict() == Verdict::Dead && inputs.hasCompletedRound;
    const bool mayStillRun =
        !after.isAcknowledged && update.reach && isListeningWithoutResponding(*update.reach);
    if (!isReaped || mayStillRun || !inputs.apps.registryTags(update.name).empty()) {
        tracking.unlistedSince.reset();
        return false;
    }
    tracking.unlistedSince = tracking.unlistedSince.value_or(inputs.now);
    const bool isFinal = inputs.apps.retainedMembers() || after.isAcknowledged;
    const bool isForgotten = tracking.isOnlyRestored && after.isAcknowledged;
    return isForgotten ||
           inputs.now > *tracking.unlistedSince + (isFinal ? kLeftRetention : kDeadRetention);
}

std::optional<SerfStatus> decideSerfStatus(const VerdictInputs& votes) {
    if (votes.serfLeft > votes.serfFailed) {
        return SerfStatus::Left;
    }
    if (votes.serfFailed > 0) {
        return SerfStatus::Failed;
    }
    if (votes.tally.liveCount() > 0) {
        return SerfStatus::Alive;
    }
    return std::nullopt;
}

/// Returns the verdict of the votes, corrected for member lists that are not available yet.
NodeVerdict decideVerdict(const EvaluationInputs& inputs, const VerdictInputs& votes,
                          const RowUpdate& update) {
    if (inputs.hasLocalNodeLeft && isLocalMember(inputs, update.name)) {
        return {Verdict::Left};
    }
    // During the first poll round, few member lists are available. Leave the member's state unknown
    // until the member itself has been polled.
    const bool isFirstRound = inputs.isPolling && !inputs.hasCompletedRound;
    const bool awaitsFirstPoll = isFirstRound && !votes.responds && !update.reach;
    NodeVerdict result = awaitsFirstPoll ? NodeVerdict() : computeVerdict(votes);
    if (result.verdict == Verdict::Dead && isUnconfirmedArrival(inputs, votes, update)) {
        return {.verdict = Verdict::Alive, .indirect = true};
    }
    // The seed may be the node that is cut off, so its dead peers are contacted first.
    const bool isUncontacted = !update.reach && !update.lastKnown && inputs.isAwaitingFirstContacts;
    // The only list with a new node can be discarded before it is evaluated.
    const bool isUnreported =
        votes.isRecentJoin && !update.lastKnown && !isKnownToCluster(inputs, votes, update);
    if (result.verdict == Verdict::Dead && (isUncontacted || isUnreported)) {
        result = {};
    }
    const MemberStatus* before = update.before;
    if (!before || result.verdict != Verdict::Unknown || inputs.hasCompletedRound) {
        return result;
    }
    // A restored member stays down during the first round, unless a member list contradicts that.
    const bool wasDown = isDeadOrLeftVerdict(before->verdict());
    const bool isUnobserved = awaitsFirstPoll || before->incarnation() == 0;
    if (wasDown && isUnobserved && votes.tally.liveCount() == 0) {
        return before->nodeVerdict();
    }
    return result;
}

/// The user's acknowledgment applies only to the current outage of the member. It is kept while the
/// verdict is unknown, which happens when the connection to the cluster is lost.
void updateMemberAcknowledgment(RowUpdate& update) {
    const Verdict verdict = update.evaluation.verdict();
    if (verdict != Verdict::Dead && verdict != Verdict::Unknown) {
        update.tracking.acknowledged = false;
    }
    update.evaluation.isAcknowledged = update.tracking.acknowledged;
}

/// Keeps the start time of a verdict that continues, and starts any other verdict now.
void updateVerdictStart(const EvaluationInputs& inputs, RowUpdate& update) {
    NodeEvaluation& after = update.evaluation;
    const NodeEvaluation* last = nullptr;
    if (after.verdict() == Verdict::Unknown && update.before) {
        last = &*update.before->evaluation();
    } else if (after.verdict() != Verdict::Unknown && update.lastKnown) {
        last = &*update.lastKnown;
    }
    const bool isUnchanged = last && last->verdict() == after.verdict() &&
                             last->nodeVerdict.disputed == after.nodeVerdict.disputed;
    if (isUnchanged) {
        after.since = last->since;
        after.isStartTimeEstimated = last->isStartTimeEstimated;
    } else {
        after.since = inputs.now;
        after.isStartTimeEstimated = isStartTimeUnknown(inputs, update);
    }
}

void updateJoinTimeAndFlaps(base::Instant now, RowUpdate& update) {
    NodeEvaluation& after = update.evaluation;
    if (update.before) {
        after.joinedAt = update.before->evaluation()->joinedAt;
        after.flapCount = update.before->evaluation()->flapCount;
    } else if (update.hasBaseline) {
        after.joinedAt = now;
    }
    const bool wasFailing = update.lastKnown && isSuspectOrDeadVerdict(update.lastKnown->verdict());
    if (wasFailing && after.verdict() == Verdict::Alive) {
        ++after.flapCount;
    }
}

/// Records since when no current member list has included the member.
void updateReapTime(const EvaluationInputs& inputs, const VerdictInputs& votes, RowUpdate& update) {
    const bool isReaped =
        inputs.matrix.responderCount() > 0 && votes.tally.listedCount() == 0 && !votes.responds;
    if (!isReaped) {
        return;
    }
    NodeEvaluation& after = update.evaluation;
    if (update.before && update.before->reapedSince()) {
        after.reapedSince = update.before->reapedSince();
        after.isReapTimeEstimated = update.before->evaluation()->isReapTimeEstimated;
    } else {
        after.reapedSince = inputs.now;
        after.isReapTimeEstimated = isStartTimeUnknown(inputs, update);
    }
}

/// Marks the running local node and a stopped visitor as visitors. With raw metadata, nothing else
/// identifies their entries.
void markVisitor(const EvaluationInputs& inputs, const VerdictInputs& votes, RowUpdate& update) {
    if (app_protocols::isInSwimscopeCluster(*update.identity)) {
        return;
    }
    const MemberStatus* before = update.before;
    const bool wasVisitor =
        before && before->isVisitor() && before->address() == update.identity->address();
    if (isLocalMember(inputs, update.name) || (wasVisitor && !votes.responds)) {
        update.evaluation.isVisitor = true;
    }
}

void updateLeaveTime(const EvaluationInputs& inputs, const VerdictInputs& votes,
                     RowUpdate& update) {
    std::optional<base::Instant>& seenAt = update.tracking.leaveSeenAt;
    const bool isListedAsLeft = votes.tally.left + votes.serfLeft > 0;
    if (isListedAsLeft && update.evaluation.verdict() != Verdict::Left) {
        seenAt = inputs.now;
    } else {
        seenAt = std::max(seenAt, inputs.suspicions.findLastLeave(update.name));
    }
}

void updateMemberHistory(const EvaluationInputs& inputs, const Tally& tally, RowUpdate& update) {
    const NodeEvaluation* before = update.before ? &*update.before->evaluation() : nullptr;
    MemberHistory history = before ? *before->history : MemberHistory();
    history.firstSuspicion = inputs.suspicions.firstSuspicion(update.name);
    updateAbsence(inputs, update, history);
    updateFailureTime(inputs, update, history);
    updateDisagreement(inputs, tally, update, history);
    // An unchanged history is shared, which saves an allocation for each member.
    if (before && *before->history == history) {
        update.evaluation.history = before->history;
    } else {
        update.evaluation.history = base::Shared<MemberHistory>(std::move(history));
    }
}

}  // namespace

void computeEvaluation(const EvaluationInputs& inputs, RowUpdate& update) {
    NodeEvaluation& after = update.evaluation;

    // 1. The inputs of the verdict: the votes, the identity and the product's data.
    VerdictInputs votes = collectVerdictInputs(inputs, update);
    applyLocalReport(inputs, update, votes);
    updateIdentity(inputs.apps, selectNewestEntry(inputs, update.row), update);
    applyProductData(inputs.apps, update);

    // 2. The verdict, which no later step changes.
    after.nodeVerdict = decideVerdict(inputs, votes, update);

    // 3. The details of the verdict.
    updateMemberAcknowledgment(update);
    updateVerdictStart(inputs, update);
    updateJoinTimeAndFlaps(inputs.now, update);
    if (update.tracking.isOnlyRestored && isKnownToCluster(inputs, votes, update)) {
        update.tracking.isOnlyRestored = false;
    }
    trackObservationGap(inputs, votes, update);
    countAgreeingObservers(inputs, votes, update);
    updateSuspecters(inputs, votes.tally, update);
    if (inputs.apps.retainedMembers()) {
        after.serfStatus = decideSerfStatus(votes);
    }
    updateReapTime(inputs, votes, update);
    if (update.reach) {
        after.lastResponse = update.reach->lastResponseTime();
        after.lossRate = update.reach->lossRate();
    }
    markVisitor(inputs, votes, update);

    // 4. The history, which reads those details.
    updateLeaveTime(inputs, votes, update);
    updateMemberHistory(inputs, votes.tally, update);
    updateLinkFailureCutoff(update);
}

Expiry updateExpiry(const EvaluationInputs& inputs, RowUpdate& update) {
    const NodeEvaluation& after = update.evaluation;
    const bool isUnlisted = inputs.matrix.responderCount() > 0 &&
                            inputs.matrix.tally(update.row).listedCount() == 0 &&
                            !inputs.retained.contains(update.name);
    const bool hasLeft =
        after.verdict() == Verdict::Left && !isRespondingObserver(inputs, update.row);
    const bool isLeaveExpired =
        hasLeft && after.reapedSince && inputs.now > *after.reapedSince + kLeftRetention;
    if (updateReapState(inputs, isUnlisted, update)) {
        return Expiry::Reaped;
    }
    return isUnlisted && isLeaveExpired ? Expiry::Left : Expiry::None;
}

}  // namespace swimscope::diagnosis
