#include "engine/diagnosis/state/member_evaluation.h"

#include <algorithm>
#include <utility>

#include "engine/app_protocols/member_role.h"
#include "engine/diagnosis/limits.h"
#include "engine/diagnosis/state/propagation.h"
#include "engine/diagnosis/thresholds.h"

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

/// Returns the entry with the highest incarnation that any observer has for a member. For the local
/// node, returns the node's own entry, because peers may still have a higher incarnation from an
/// earlier run under the same name.
const poller::ViewRow* selectNewestEntry(const EvaluationInputs& inputs, std::size_t row) {
    const std::string_view name = inputs.matrix.members()[row];
    const bool isLocal = !name.empty() && name == inputs.self;
    const auto column = isLocal ? inputs.matrix.findObserver(name) : std::nullopt;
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
    const Verdict listed = update.before->verdict();
    const bool wasDown = listed == Verdict::Dead || listed == Verdict::Left;
    return wasDown && update.before->isStartTimeEstimated() &&
           update.evaluation.verdict() == Verdict::Alive;
}

bool isStartTimeUnknown(const EvaluationInputs& inputs, const RowUpdate& update) {
    if (inputs.isAfterGap || isPreexistingDispute(inputs, update) ||
        isFoundRunning(inputs, update)) {
        return true;
    }
    const bool arrives =
        update.hasBaseline && !update.before && update.evaluation.verdict() == Verdict::Alive;
    return !arrives &&
           !(update.tracking.observedSince && *update.tracking.observedSince < inputs.now);
}

/// Returns 1 if the member is a responding observer, whose own entry no tally counts, or else 0.
std::uint32_t countSelfVote(const EvaluationInputs& inputs, std::size_t row) {
    const auto column = inputs.matrix.selfColumn(row);
    return column && inputs.matrix.isResponding(*column) ? 1 : 0;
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

VerdictInputs collectVerdictInputs(const EvaluationInputs& inputs, RowUpdate& update) {
    const std::size_t row = update.row;
    const std::string_view name = update.name;
    const Reachability* reach = update.reach;
    TrackingState& tracking = update.tracking;
    VerdictInputs votes;
    votes.tally = inputs.matrix.tally(row);
    if (reach) {
        const auto last = reach->lastResponseTime();
        // In a sampled cluster, a node may wait minutes for its next poll or ping. Its last
        // response stays valid for as long as all current views report the node alive.
        const bool isUncontested =
            inputs.isSampled && votes.tally.alive > 0 && votes.tally.alive == votes.tally.total();
        const bool hasValidResponse = last && (*last >= inputs.freshnessCutoff || isUncontested);
        votes.responds = hasValidResponse && !reach->isUnresponsive();
    }
    if (!name.empty() && name == inputs.self) {
        votes.responds = true;
    }
    votes.isRecentJoin = isRecentJoin(inputs, update) && !(reach && reach->isFetchFailing());
    votes.reportsSelfAsLeft = reportsSelfAsLeft(inputs.matrix, row);
    if (const auto counts = inputs.retained.find(name); counts != inputs.retained.end()) {
        votes.serfFailed = counts->second.failed;
        votes.serfLeft = counts->second.left;
    }
    if (update.lastKnown) {
        // Use the previous verdict only after all nodes have been polled. An earlier verdict is
        // based on too few member lists.
        if (inputs.isPolling && inputs.hasCompletedRound) {
            votes.previous = update.lastKnown->verdict();
        }
        const poller::ViewRow* newest = inputs.matrix.newestEntry(row);
        // The history has no incarnations, so the member lists decide about a restored member.
        const bool isRestored = update.lastKnown->incarnation == 0;
        const bool hasRejoined =
            isRestored ? 2 * votes.tally.alive > votes.tally.total()
                       : newest && newest->incarnation > update.lastKnown->incarnation;
        votes.hasLeft = update.lastKnown->verdict() == Verdict::Left && !hasRejoined;
    }
    if (!name.empty() && name == inputs.self) {
        // This member is the running local node. Any leave recorded under its name belongs to an
        // earlier local node, so ignore that leave.
        votes.hasLeft = false;
        votes.reportsSelfAsLeft = false;
        tracking.wasLocalNode = true;
    } else if (votes.responds) {
        tracking.wasLocalNode = false;
    } else if (tracking.wasLocalNode && isAbsentFromAllLists(votes)) {
        // The local node has not failed, even if no peer was running to receive its leave.
        votes.hasLeft = true;
    }
    if (!hasConflict(votes.tally, votes.responds) || isInLargestGroup(inputs, row, votes.tally)) {
        tracking.conflictSince.reset();
        tracking.reportedGone = false;
        return votes;
    }
    tracking.conflictSince = tracking.conflictSince.value_or(inputs.now);
    const std::size_t members = inputs.matrix.members().size();
    if (votes.tally.dead + votes.tally.left > 0) {
        tracking.reportedGone = true;
    }
    const base::Duration timeout = tracking.reportedGone ? estimateGossipPropagationTime(members)
                                                         : estimateAntiEntropyTime(members);
    votes.hasPersistentConflict = inputs.topology.kind != Topology::Kind::SeparateClusters &&
                                  (inputs.topology.kind == Topology::Kind::Partitioned ||
                                   inputs.now >= *tracking.conflictSince + timeout);
    return votes;
}

void updateIdentity(const AppStateTracker& states, const poller::ViewRow* newest,
                    RowUpdate& update) {
    const MemberStatus* before = update.before;
    NodeEvaluation& after = update.evaluation;
    if (newest) {
        const bool same = before && before->wasEverListed() &&
                          isSameIdentity(before->identity(), newest->identity);
        update.identity = same ? before->identity() : newest->identity;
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
    if (isIdentityUnchanged && !before->isRegistered() && !before->isSwimscopeNode()) {
        after.role = before->role();
        return;
    }
    after.role = states.products().describeMember(update.identity->meta());
    after.isSwimscopeNode = after.role->isSwimscope;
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
    const bool hasDeparted = after.verdict() == Verdict::Dead || after.verdict() == Verdict::Left;
    const bool isListedOnlyAsDeparted = tally.listedCount() > 0 && tally.liveCount() == 0;
    if (hasDeparted && isListedOnlyAsDeparted && !votes.responds) {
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
    const base::Instant failureStart =
        inputs.suspicions.findFailureStart(update.name, after.verdict(), update.reach);
    after.suspectedBy = inputs.suspicions.suspectedBy(update.name, failureStart);
    if (tally.suspect + tally.dead == 0) {
        return;
    }
    // A dead entry from before the last response is outdated too if it has an older incarnation.
    base::Instant deathStart = base::Instant::min();
    if (update.reach && (after.verdict() == Verdict::Suspect || after.verdict() == Verdict::Dead)) {
        deathStart = update.reach->lastResponseTime().value_or(deathStart);
    }
    const std::size_t gossipedCount = after.suspectedBy.size();
    const std::vector<ObserverKey>& observers = inputs.matrix.observers();
    for (std::size_t i = 0; i < observers.size() && after.suspectedBy.size() < kMaxNamedSuspecters;
         ++i) {
        const auto reported =
            inputs.matrix.isResponding(i) ? inputs.matrix.columnReader(i).state(row) : std::nullopt;
        const auto known = after.suspectedBy.begin() + static_cast<std::ptrdiff_t>(gossipedCount);
        const bool isDown =
            reported == wire::NodeState::Suspect || reported == wire::NodeState::Dead;
        const base::Instant from = reported == wire::NodeState::Dead ? deathStart : failureStart;
        const bool isCurrent = isDown && inputs.matrix.columnReader(i).reportStartTime(row) >= from;
        if (isCurrent &&
            std::find(after.suspectedBy.begin(), known, observers[i].text()) == known) {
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

/// Ignores the failed polls of the previous process, because gossip can report a restart before the
/// next poll.
bool isSilentAfterLastRestart(const Reachability& reach, const MemberHistory& history) {
    if (!reach.isUnresponsive()) {
        return false;
    }
    const bool hasRestarted = !history.absences.empty() && history.absences.back().refused;
    return !hasRestarted || reach.unresponsiveSince() >= history.absences.back().until;
}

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
    const bool silent = shouldRespond && isSilentAfterLastRestart(*reach, history);
    const bool isUnknown = after.verdict() == Verdict::Unknown;
    if (after.verdict() == Verdict::Dead || (silent && !isUnknown)) {
        history.currentAbsence = history.currentAbsence.value_or(
            Absence{silent ? reach->unresponsiveSince() : after.since, base::Instant{}, false});
        if (reach && reach->failsWith(poller::FetchError::Refused)) {
            history.currentAbsence->refused = true;
        }
        return;
    }
    if (history.currentAbsence && after.verdict() == Verdict::Alive &&
        !after.nodeVerdict.indirect) {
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
    const bool hasRaisedIncarnation =
        before && before->incarnation() > 0 && after.incarnation > before->incarnation();
    const bool refuted = hasRaisedIncarnation && before->identity() == update.identity &&
                         after.verdict() == Verdict::Alive;
    // A restarted node refutes its own leave, even if no poll has found it absent.
    const bool hasJustLeft = update.tracking.leaveSeenAt >= inputs.now - kRejoinTime;
    if (hasRaisedIncarnation &&
        !std::ranges::equal(before->identity()->meta(), update.identity->meta())) {
        update.tracking.metaChangedAt = inputs.now;
    }
    // A metadata update that changes nothing, or is undone before the next poll, also raises the
    // incarnation.
    const bool wasSuspected =
        before && (before->verdict() != Verdict::Alive || !before->suspectedBy().empty());
    const bool mayBeMetaUpdate =
        !wasSuspected && update.tracking.metaChangedAt > inputs.now - kFlapWindow;
    if (refuted && !hasJustLeft && !mayBeMetaUpdate) {
        appendBounded(history.refutations, inputs.now, kMaxRefutations);
    }
}

/// Records the history that the checks of Consul and Nomad agents need.
void updateAgentHistory(const EvaluationInputs& inputs, const RowUpdate& update,
                        MemberHistory& history) {
    const NodeEvaluation& after = update.evaluation;
    if (after.verdict() == Verdict::Alive) {
        history.failedAt.reset();
    } else if (after.verdict() == Verdict::Suspect || after.serfStatus == SerfStatus::Failed) {
        history.failedAt = history.failedAt.value_or(inputs.now);
    }
}

void updateDisagreement(const EvaluationInputs& inputs, const Tally& tally, const RowUpdate& update,
                        MemberHistory& history) {
    const NodeEvaluation& after = update.evaluation;
    // Peers need time to learn about a member that has just joined or returned. Until then, a
    // member list that omits the member does not count as disagreement.
    const base::Duration propagationTime = estimateAntiEntropyTime(inputs.matrix.members().size());
    const bool isNew =
        isRecentJoin(inputs, update) ||
        (!history.absences.empty() && inputs.now < history.absences.back().until + propagationTime);
    // A node that peers have reaped has not returned, even if Swimscope has only just reached it.
    const bool isReaped = tally.listedCount() == 0 &&
                          (history.disputedSince || after.serfStatus == SerfStatus::Failed);
    const std::uint32_t against =
        tally.dead + tally.suspect + (isNew && !isReaped ? 0 : tally.absent);
    const bool answers = after.verdict() == Verdict::Alive && !after.nodeVerdict.indirect;
    if (answers && against > 0 && 2 * against >= tally.total()) {
        history.disputedSince = history.disputedSince.value_or(inputs.now);
    } else if (history.disputedSince) {
        appendBounded(history.disputes, Absence{*history.disputedSince, inputs.now, false},
                      kMaxAbsences);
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
    base::Instant back = base::Instant::min();
    if (after.isSwimscopeNode) {
        back = after.since;
    } else if (reach) {
        back = reach->returnedAt();
        // An ack can end an absence before the next poll has succeeded.
        if (!after.history->absences.empty()) {
            back = std::max(back, after.history->absences.back().until);
        }
    }
    if (back != base::Instant::min()) {
        after.linkFailureCutoff = back + kLinkFailureDelay;
    }
}

/// Adds what the application state shows about the member.
void applyProductData(const AppStateTracker& states, RowUpdate& update) {
    NodeEvaluation& after = update.evaluation;
    const RetainedMembers* retained = states.retainedMembers();
    if (const app_protocols::MemberRole* role =
            retained && !after.wasEverListed ? retained->findRole(update.name) : nullptr) {
        after.role = *role;
        after.isSwimscopeNode = role->isSwimscope;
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
bool updateReapState(const EvaluationInputs& inputs, bool unlisted, RowUpdate& update) {
    TrackingState& tracking = update.tracking;
    const NodeEvaluation& after = update.evaluation;
    const bool isReaped = unlisted && after.verdict() == Verdict::Dead && inputs.hasCompletedRound;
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
    if (inputs.hasLocalNodeLeft && !inputs.self.empty() && update.name == inputs.self) {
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
    const bool wasDown = before->verdict() == Verdict::Dead || before->verdict() == Verdict::Left;
    const bool isUnobserved = awaitsFirstPoll || before->incarnation() == 0;
    if (wasDown && isUnobserved && votes.tally.liveCount() == 0) {
        return before->nodeVerdict();
    }
    return result;
}

}  // namespace

void computeEvaluation(const EvaluationInputs& inputs, RowUpdate& update) {
    const NodeEvaluation* before = update.before ? &*update.before->evaluation() : nullptr;
    VerdictInputs votes = collectVerdictInputs(inputs, update);
    applyLocalReport(inputs, update, votes);
    NodeEvaluation& after = update.evaluation;
    TrackingState& tracking = update.tracking;
    updateIdentity(inputs.apps, selectNewestEntry(inputs, update.row), update);
    applyProductData(inputs.apps, update);
    after.nodeVerdict = decideVerdict(inputs, votes, update);
    // The user's acknowledgment applies only to the current outage of the member. Keep it while the
    // verdict is unknown, which happens when the connection to the cluster is lost.
    if (after.verdict() != Verdict::Dead && after.verdict() != Verdict::Unknown) {
        tracking.acknowledged = false;
    }
    after.isAcknowledged = tracking.acknowledged;
    const NodeEvaluation* known = update.lastKnown ? &*update.lastKnown : nullptr;
    const NodeEvaluation* last = after.verdict() == Verdict::Unknown ? before : known;
    const bool same = last && last->verdict() == after.verdict() &&
                      last->nodeVerdict.disputed == after.nodeVerdict.disputed;
    after.since = same ? last->since : inputs.now;
    after.isStartTimeEstimated =
        same ? last->isStartTimeEstimated : isStartTimeUnknown(inputs, update);
    after.flapCount = before ? before->flapCount : 0;
    if (before) {
        after.joinedAt = before->joinedAt;
    } else {
        after.joinedAt = update.hasBaseline ? std::optional(inputs.now) : std::nullopt;
    }
    const bool wasFailing =
        known && (known->verdict() == Verdict::Dead || known->verdict() == Verdict::Suspect);
    if (wasFailing && after.verdict() == Verdict::Alive) {
        ++after.flapCount;
    }
    if (tracking.isOnlyRestored && isKnownToCluster(inputs, votes, update)) {
        tracking.isOnlyRestored = false;
    }
    countAgreeingObservers(inputs, votes, update);
    if (inputs.apps.retainedMembers()) {
        after.serfStatus = decideSerfStatus(votes);
    }
    const bool isReaped =
        inputs.matrix.responderCount() > 0 && votes.tally.listedCount() == 0 && !votes.responds;
    if (isReaped) {
        if (before && before->reapedSince) {
            after.reapedSince = before->reapedSince;
            after.isReapTimeEstimated = before->isReapTimeEstimated;
        } else {
            after.reapedSince = inputs.now;
            after.isReapTimeEstimated = isStartTimeUnknown(inputs, update);
        }
    }
    if (update.reach) {
        after.lastResponse = update.reach->lastResponseTime();
        after.lossRate = update.reach->lossRate();
    }
    // With raw metadata, nothing else identifies the entry of a local node that has stopped.
    const bool wasSwimscopeNode =
        before && before->isSwimscopeNode && update.before->address() == update.identity->address();
    const bool isLocalNode = !update.name.empty() && update.name == inputs.self;
    if (isLocalNode || (wasSwimscopeNode && !votes.responds)) {
        after.isSwimscopeNode = true;
    }
    MemberHistory history = before ? *before->history : MemberHistory();
    history.firstSuspicion = inputs.suspicions.firstSuspicion(update.name);
    const bool isListedAsLeft =
        votes.tally.left + votes.serfLeft > 0 && after.verdict() != Verdict::Left;
    if (isListedAsLeft) {
        tracking.leaveSeenAt = inputs.now;
    } else {
        tracking.leaveSeenAt =
            std::max(tracking.leaveSeenAt, inputs.suspicions.findLastLeave(update.name));
    }
    updateAbsence(inputs, update, history);
    updateAgentHistory(inputs, update, history);
    updateDisagreement(inputs, votes.tally, update, history);
    if (before && *before->history == history) {
        after.history = before->history;
    } else {
        after.history = base::Shared<MemberHistory>(std::move(history));
    }
    updateLinkFailureCutoff(update);
}

Expiry updateExpiry(const EvaluationInputs& inputs, RowUpdate& update) {
    const NodeEvaluation& after = update.evaluation;
    const bool unlisted = inputs.matrix.responderCount() > 0 &&
                          inputs.matrix.tally(update.row).listedCount() == 0 &&
                          !inputs.retained.contains(update.name);
    const auto column = inputs.matrix.selfColumn(update.row);
    const bool answers = column && inputs.matrix.isResponding(*column);
    const bool hasLeft = after.verdict() == Verdict::Left && !answers;
    const bool isLeaveExpired =
        hasLeft && after.reapedSince && inputs.now > *after.reapedSince + kLeftRetention;
    if (updateReapState(inputs, unlisted, update)) {
        return Expiry::Reaped;
    }
    return unlisted && isLeaveExpired ? Expiry::Left : Expiry::None;
}

}  // namespace swimscope::diagnosis
