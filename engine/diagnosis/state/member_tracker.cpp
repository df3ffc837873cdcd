#include "engine/diagnosis/state/member_tracker.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "engine/apps/app_protocol.h"
#include "engine/diagnosis/formatting.h"
#include "engine/diagnosis/limits.h"
#include "engine/diagnosis/state/cluster_snapshot.h"

namespace swimscope::diagnosis {

namespace {

using namespace std::chrono_literals;

/// A member that has left, or a failed member that Serf has removed, stays visible for this long
/// after all observers have reaped it.
constexpr base::Duration kLeftRetention = 60s;
/// Time that it takes to detect a link failure. Failures reported within this time after a node
/// returns may stem from its downtime and are ignored.
constexpr base::Duration kLinkFailureDelay = 3s;
/// If at most one in this many rows needs evaluation, only those rows are visited instead of the
/// whole table.
constexpr std::size_t kIncrementalRatio = 16;
/// At least this many simultaneous joins are reported as one change.
constexpr std::size_t kJoinBatchSize = 16;

template <typename T>
void appendBounded(std::vector<T>& all, const T& item, std::size_t limit) {
    if (all.size() >= limit) {
        all.erase(all.begin());
    }
    all.push_back(item);
}

std::string formatTagValue(const std::string& value) {
    return value.empty() ? "\"\"" : base::truncateText(value, 80);
}

/// Formats the added, changed and removed tags with their old and new values.
Phrase formatTagChanges(base::BytesView before, base::BytesView now) {
    const apps::Tags old = apps::readTags(before);
    const apps::Tags added = apps::readTags(now);
    std::vector<Phrase> parts;
    for (const auto& [key, value] : added) {
        const auto was = old.find(key);
        if (was == old.end()) {
            parts.push_back(phrase("added {0}={1}", key, formatTagValue(value)));
        } else if (was->second != value) {
            parts.push_back(phrase("changed {0} from {1} to {2}", key, formatTagValue(was->second),
                                   formatTagValue(value)));
        }
    }
    for (const auto& [key, value] : old) {
        if (added.count(key) == 0) {
            parts.push_back(phrase("removed {0}={1}", key, formatTagValue(value)));
        }
    }
    if (parts.empty()) {
        return phrase("metadata changed from {0} to {1} bytes", before.size(), now.size());
    }
    return formatList(std::move(parts));
}

/// Returns the entry with the highest incarnation that any observer has for a member. For the local
/// node, returns the node's own entry, because peers may still have a higher incarnation from an
/// earlier run under the same name.
const poller::ViewRow* selectNewestEntry(const MemberTracker::Inputs& inputs, std::size_t row) {
    const std::string_view name = inputs.matrix.members()[row];
    const bool isLocal = !name.empty() && name == inputs.self;
    const auto column = isLocal ? inputs.matrix.findObserver(name) : std::nullopt;
    const poller::ViewRow* selfEntry = column ? inputs.matrix.row(row, *column) : nullptr;
    return selfEntry ? selfEntry : inputs.matrix.newestEntry(row);
}

}  // namespace

MemberTracker::MemberTracker(MemberStatuses evaluated) : m_members(std::move(evaluated)) {
    for (std::size_t row = 0; row < m_members.size(); ++row) {
        m_nontrivialRows.push_back(row);
        m_traits.push_back(m_traitsBuilder.build(m_members[row]));
    }
    m_memberIndex.emplace(m_traits);
}

const MemberStatuses& MemberTracker::evaluate(const Inputs& inputs) {
    const bool hasResponders = inputs.matrix.responderCount() > 0;
    m_columnReaders.clear();
    for (std::size_t i = 0; i < inputs.matrix.observers().size(); ++i) {
        if (inputs.matrix.isResponding(i)) {
            m_columnReaders.emplace_back(&inputs.matrix.observers()[i],
                                         inputs.matrix.columnReader(i));
        }
    }
    const EvaluationSettings mode{inputs.self, inputs.isPolling, inputs.hasCompletedRound,
                                  inputs.serfKnown, m_hasBaseline};
    const bool sameMode = std::exchange(m_settings, mode) == mode;
    std::vector<std::size_t> rows = rowsWithOtherEvidence(inputs);
    m_hasExtraData.assign(inputs.matrix.members().size(), false);
    for (const std::size_t row : rows) {
        m_hasExtraData[row] = true;
    }
    rows.insert(rows.end(), m_unstableRows.begin(), m_unstableRows.end());
    m_unstableRows.clear();
    const bool sameViews =
        std::exchange(m_matrixRevision, inputs.matrix.revision()) == inputs.matrix.revision();
    if (sameMode && sameViews && inputs.rings.empty() &&
        kIncrementalRatio * rows.size() <= m_members.size()) {
        std::sort(rows.begin(), rows.end());
        rows.erase(std::unique(rows.begin(), rows.end()), rows.end());
        for (const std::size_t row : rows) {
            evaluate(inputs, row);
        }
        updateNontrivialRows(rows);
    } else {
        evaluateAll(inputs, sameMode);
    }
    if (!m_memberIndex) {
        m_memberIndex.emplace(m_traits);
    }
    m_hasBaseline = m_hasBaseline || (hasResponders && inputs.hasCompletedRound);
    return m_members;
}

void MemberTracker::evaluateAll(const Inputs& inputs, bool sameMode) {
    syncRows(inputs.matrix.members());
    insertRestoredMembers(inputs.matrix);
    m_nontrivialRows.clear();
    std::optional<CachedResult> cached;
    for (std::size_t row = 0; row < m_members.size(); ++row) {
        const bool wasStable = m_tracking[row] && m_tracking[row]->stable;
        const bool done =
            (sameMode && wasStable && isStillTriviallyAlive(inputs, row, m_members[row])) ||
            (cached && reuseEvaluation(inputs, row, *cached));
        if (!done) {
            CachedResult next{row, m_tracking[row]};
            evaluate(inputs, row);
            if (m_tracking[row]->stable && (wasStable || !next.before)) {
                cached = std::move(next);
            }
        }
        if (isNontrivialRow(row)) {
            m_nontrivialRows.push_back(row);
        }
    }
}

bool MemberTracker::isNontrivialRow(std::size_t row) const {
    return !m_tracking[row]->stable || m_members[row].history() != base::Shared<MemberHistory>();
}

void MemberTracker::updateNontrivialRows(const std::vector<std::size_t>& evaluated) {
    std::vector<std::size_t> unchangedRows;
    std::set_difference(m_nontrivialRows.begin(), m_nontrivialRows.end(), evaluated.begin(),
                        evaluated.end(), std::back_inserter(unchangedRows));
    std::vector<std::size_t> now;
    std::copy_if(evaluated.begin(), evaluated.end(), std::back_inserter(now),
                 [this](std::size_t row) { return isNontrivialRow(row); });
    m_nontrivialRows.clear();
    std::merge(unchangedRows.begin(), unchangedRows.end(), now.begin(), now.end(),
               std::back_inserter(m_nontrivialRows));
}

std::vector<std::size_t> MemberTracker::rowsWithOtherEvidence(const Inputs& inputs) {
    std::vector<std::size_t> rows;
    const auto add = [&](std::string_view name) {
        if (const auto row = inputs.matrix.findMember(name)) {
            rows.push_back(*row);
        }
    };
    const auto addKeys = [&add](const auto& byName) {
        for (const auto& entry : byName) {
            add(entry.first);
        }
    };
    add(inputs.self);
    for (const std::string_view suspected : inputs.suspicions.trackedNodes()) {
        add(suspected);
    }
    addKeys(inputs.reachability.all());
    addKeys(inputs.serf);
    addKeys(inputs.states);
    return rows;
}

/// Aligns the tracked rows with the rows of the matrix. New rows have no tracking state yet.
void MemberTracker::syncRows(const MemberNames& names) {
    const auto isSame = [&](std::size_t oldRow, std::size_t row) {
        return m_members[oldRow].identity() == names.identity(row) ||
               m_members[oldRow].name() == names[row];
    };
    bool unchanged = m_members.size() == names.size();
    for (std::size_t row = 0; unchanged && row < names.size(); ++row) {
        unchanged = isSame(row, row);
    }
    if (unchanged) {
        return;
    }
    MemberStatuses members;
    members.grow(names.size());
    std::vector<base::Ref<TrackingState>> trackings(names.size());
    std::vector<MemberTraits> traits(names.size());
    for (std::size_t oldRow = 0, row = 0; oldRow < m_members.size() && row < names.size();) {
        if (isSame(oldRow, row)) {
            members.edit(row) = m_members[oldRow];
            trackings[row] = std::move(m_tracking[oldRow]);
            traits[row++] = m_traits[oldRow++];
        } else {
            ++(m_members[oldRow].name() < names[row] ? oldRow : row);
        }
    }
    m_members = std::move(members);
    m_tracking = std::move(trackings);
    m_traits = std::move(traits);
    m_memberIndex.reset();
}

void MemberTracker::insertRestoredMembers(const ViewMatrix& matrix) {
    for (MemberStatus& status : std::exchange(m_restored, {})) {
        if (const auto row = matrix.findMember(status.name())) {
            m_tracking[*row] = base::Ref<TrackingState>::make();
            setStatus(*row, std::move(status));
        }
    }
}

void MemberTracker::setStatus(std::size_t row, MemberStatus status) {
    const MemberTraits traits = m_traitsBuilder.build(status);
    if (std::exchange(m_traits[row], traits) != traits) {
        m_memberIndex.reset();
    }
    m_members.edit(row) = std::move(status);
}

base::Ref<NodeEvaluation> MemberTracker::internEvaluation(NodeEvaluation evaluation) {
    // The hash only selects a cache slot, and the full comparison follows. The incarnation and the
    // role (such as server or client) are enough, because members of a healthy cluster differ only
    // in these fields.
    const std::size_t hash =
        evaluation.incarnation + std::hash<std::string>()(evaluation.role->role);
    base::Ref<NodeEvaluation>& last = m_evaluationCache[hash % m_evaluationCache.size()];
    if (!last || *last != evaluation) {
        last = base::Ref<NodeEvaluation>::make(std::move(evaluation));
    }
    return last;
}

MemberTracker::RowUpdate MemberTracker::beginUpdate(const Inputs& inputs, std::size_t row) const {
    RowUpdate update;
    update.row = row;
    update.name = inputs.matrix.members()[row];
    update.reach = inputs.reachability.find(update.name);
    if (m_tracking[row] && !m_tracking[row]->removed) {
        update.tracking = *m_tracking[row];
        update.before = &m_members[row];
        update.lastKnown = update.before->verdict() == Verdict::Unknown
                               ? update.tracking.lastKnown
                               : update.before->evaluation();
    }
    return update;
}

void MemberTracker::evaluate(const Inputs& inputs, std::size_t row) {
    RowUpdate update = beginUpdate(inputs, row);
    computeEvaluation(inputs, update);
    checkExpiry(inputs, update);
    const bool isNew = update.before == nullptr;
    const bool same = !isNew && update.before->identity() == update.identity &&
                      *update.before->evaluation() == update.evaluation;
    if (!same) {
        MemberStatus now(std::move(update.identity),
                         internEvaluation(std::move(update.evaluation)));
        emitChanges(inputs.now, update, now);
        setStatus(row, std::move(now));
    }
    TrackingState& tracking = update.tracking;
    const bool unknown = m_members[row].verdict() == Verdict::Unknown;
    tracking.lastKnown = unknown ? update.lastKnown : nullptr;
    // Later evaluations can skip a member that is marked stable. Mark the member only if this
    // evaluation changed nothing. A new member also qualifies, because evaluating it again would
    // give the same result.
    tracking.stable = (same || isNew) && isStillTriviallyAlive(inputs, row, m_members[row]);
    if (!tracking.stable) {
        m_unstableRows.push_back(row);
    }
    if (unknown || !(m_hasBaseline || inputs.hasCompletedRound)) {
        tracking.observedSince.reset();
    } else {
        tracking.observedSince = tracking.observedSince.value_or(inputs.now);
    }
    if (isNew || *m_tracking[row] != tracking) {
        if (!m_lastTracking || *m_lastTracking != tracking) {
            m_lastTracking = base::Ref<TrackingState>::make(std::move(tracking));
        }
        m_tracking[row] = m_lastTracking;
    }
}

bool MemberTracker::reuseEvaluation(const Inputs& inputs, std::size_t row,
                                    const CachedResult& cached) {
    const MemberStatus& other = m_members[cached.row];
    const poller::ViewRow* newest = inputs.matrix.newestEntry(row);
    if (!newest || m_tracking[row] != cached.before) {
        return false;
    }
    if (cached.before) {
        if (m_members[row].evaluation() != other.evaluation() ||
            !isStillTriviallyAlive(inputs, row, m_members[row])) {
            return false;
        }
    } else {
        MemberStatus status(newest->identity, other.evaluation());
        if (!base::equal(newest->identity->meta(), other.identity()->meta()) ||
            !isStillTriviallyAlive(inputs, row, status)) {
            return false;
        }
        emitJoin(inputs.now, status);
        setStatus(row, std::move(status));
    }
    m_tracking[row] = m_tracking[cached.row];
    return true;
}

/// Marks the member as expired if its row is no longer needed.
void MemberTracker::checkExpiry(const Inputs& inputs, RowUpdate& update) {
    const NodeEvaluation& now = update.evaluation;
    const bool unlisted = inputs.matrix.responderCount() > 0 &&
                          inputs.matrix.tally(update.row).listedCount() == 0 &&
                          !inputs.serf.contains(update.name);
    const auto column = inputs.matrix.selfColumn(update.row);
    const bool answers = column && inputs.matrix.isResponding(*column);
    const bool left = now.verdict() == Verdict::Left && now.reapedSince && !answers &&
                      inputs.now > *now.reapedSince + kLeftRetention;
    const bool serfReaped = updateSerfReapState(inputs, unlisted, update);
    if (serfReaped) {
        addChange(Change::Kind::Left, Severity::Info, inputs.now, update.name,
                  phrase("Failed node {0} was reaped by all agents", update.name));
    }
    if (serfReaped || (unlisted && left)) {
        m_expired.emplace_back(update.name);
    }
}

/// Tracks how long a failed member has been missing from all Serf member lists, and returns true
/// once that exceeds kLeftRetention. Serf keeps failed nodes for a day, so an earlier removal means
/// that an operator pruned the node or all agents restarted.
bool MemberTracker::updateSerfReapState(const Inputs& inputs, bool unlisted, RowUpdate& update) {
    TrackingState& tracking = update.tracking;
    tracking.wasFailedInSerf = tracking.wasFailedInSerf || update.evaluation.serfStatus == "failed";
    if (!unlisted || !tracking.wasFailedInSerf || update.evaluation.verdict() != Verdict::Dead) {
        tracking.serfReapedSince.reset();
        return false;
    }
    tracking.serfReapedSince = tracking.serfReapedSince.value_or(inputs.now);
    return inputs.hasCompletedRound && inputs.now > *tracking.serfReapedSince + kLeftRetention;
}

bool MemberTracker::isStillTriviallyAlive(const Inputs& inputs, std::size_t row,
                                          const MemberStatus& status) const {
    const Tally tally = inputs.matrix.tally(row);
    const poller::ViewRow* newest = inputs.matrix.newestEntry(row);
    return newest && isSameIdentity(newest->identity, status.identity()) &&
           newest->incarnation == status.incarnation() && tally.alive > 0 &&
           tally.alive == tally.total() && tally.total() == status.observerCount() &&
           !m_hasExtraData[row] && !inputs.matrix.selfColumn(row) && status.ringTags()->empty() &&
           (inputs.rings.empty() || inputs.rings.memberTags(status.name()).empty());
}

std::string MemberTracker::findUniqueMemberByAddress(const base::Endpoint& address) const {
    std::string found;
    for (const MemberStatus& member : m_members) {
        if (member.address() == address && member.verdict() != Verdict::Left) {
            if (!found.empty()) {
                return {};
            }
            found = member.name();
        }
    }
    return found;
}

std::optional<std::size_t> MemberTracker::findRow(std::string_view member) const {
    std::size_t first = 0;
    for (std::size_t end = m_members.size(); first < end;) {
        const std::size_t middle = first + (end - first) / 2;
        if (m_members[middle].name() < member) {
            first = middle + 1;
        } else {
            end = middle;
        }
    }
    return first < m_members.size() && m_members[first].name() == member ? std::optional(first)
                                                                         : std::nullopt;
}

void MemberTracker::remove(const std::string& member) {
    if (const auto row = findRow(member)) {
        m_tracking[*row] = base::Ref<TrackingState>::make();
        m_tracking[*row].edit().removed = true;
        m_matrixRevision.reset();
    }
}

bool MemberTracker::acknowledge(std::string_view member, bool acknowledged) {
    const auto row = findRow(member);
    if (!row || !(acknowledged ? m_members[*row].verdict() == Verdict::Dead
                               : m_tracking[*row]->acknowledged)) {
        return false;
    }
    m_tracking[*row].edit().acknowledged = acknowledged;
    return true;
}

void MemberTracker::restore(MemberStatus status) {
    m_restored.push_back(std::move(status));
    m_matrixRevision.reset();
}

std::vector<Change> MemberTracker::takeChanges() {
    std::vector<Change> all;
    for (Change& change : std::exchange(m_changes, {})) {
        if (change.kind != Change::Kind::Joined || change.newcomers.size() >= kJoinBatchSize) {
            all.push_back(std::move(change));
            continue;
        }
        for (const wire::IdentityRef& newcomer : change.newcomers) {
            all.push_back(makeJoinChange(*newcomer, change.at));
        }
    }
    return all;
}

/// Returns true if the member joined so recently that some peers may not list it yet.
bool MemberTracker::isRecentJoin(const Inputs& inputs, const MemberStatus* before) const {
    if (!before) {
        return m_hasBaseline;
    }
    return before->joinedAt() &&
           inputs.now < *before->joinedAt() + ClusterSnapshot::estimateAntiEntropyTime(
                                                  inputs.matrix.members().size());
}

bool MemberTracker::isStartTimeUnknown(base::Instant now, const RowUpdate& update) const {
    const bool arrives =
        m_hasBaseline && !update.before && update.evaluation.verdict() == Verdict::Alive;
    return !arrives && !(update.tracking.observedSince && *update.tracking.observedSince < now);
}

VerdictInputs MemberTracker::collectVerdictInputs(const Inputs& inputs, RowUpdate& update) const {
    const std::size_t row = update.row;
    const std::string_view name = update.name;
    const Reachability* reach = update.reach;
    TrackingState& tracking = update.tracking;
    VerdictInputs votes;
    votes.tally = inputs.matrix.tally(row);
    if (reach) {
        const auto last = reach->lastResponseTime();
        votes.responds = last && *last >= inputs.freshnessCutoff && !reach->isUnresponsive();
    }
    votes.responds = votes.responds || (!name.empty() && name == inputs.self);
    votes.isRecentJoin = isRecentJoin(inputs, update.before) && !(reach && reach->isFetchFailing());
    votes.reportsSelfAsLeft = diagnosis::reportsSelfAsLeft(inputs.matrix, row);
    if (const auto counts = inputs.serf.find(name); counts != inputs.serf.end()) {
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
        votes.hasLeft = update.lastKnown->verdict() == Verdict::Left &&
                        (!newest || newest->incarnation <= update.lastKnown->incarnation);
    }
    if (!name.empty() && name == inputs.self) {
        // This member is the running local node. Any leave recorded under its name belongs to an
        // earlier local node, so ignore that leave.
        votes.hasLeft = false;
        votes.reportsSelfAsLeft = false;
    }
    if (!hasConflict(votes.tally, votes.responds)) {
        tracking.conflictSince.reset();
        tracking.reportedGone = false;
        return votes;
    }
    tracking.conflictSince = tracking.conflictSince.value_or(inputs.now);
    const std::size_t members = inputs.matrix.members().size();
    tracking.reportedGone = tracking.reportedGone || votes.tally.dead + votes.tally.left > 0;
    const base::Duration timeout = tracking.reportedGone
                                       ? ClusterSnapshot::estimateGossipPropagationTime(members)
                                       : ClusterSnapshot::estimateAntiEntropyTime(members);
    votes.hasPersistentConflict = inputs.topology != Topology::SeparateClusters &&
                                  (inputs.topology == Topology::Partitioned ||
                                   inputs.now >= *tracking.conflictSince + timeout);
    return votes;
}

void MemberTracker::computeEvaluation(const Inputs& inputs, RowUpdate& update) {
    const NodeEvaluation* before = update.before ? &*update.before->evaluation() : nullptr;
    const VerdictInputs votes = collectVerdictInputs(inputs, update);
    NodeEvaluation& now = update.evaluation;
    TrackingState& tracking = update.tracking;
    updateIdentity(selectNewestEntry(inputs, update.row), update);
    if (const apps::Tags& ring = inputs.rings.memberTags(update.name); !ring.empty()) {
        now.ringTags = ring;
        now.role.modify([&ring](apps::MemberRole& role) { applyRingTags(ring, role); });
    }
    if (const auto state = inputs.states.find(update.name); state != inputs.states.end()) {
        now.undecodedParts = state->second.undecoded;
        if (const std::string& product = state->second.product; !product.empty()) {
            now.role.modify([&product](apps::MemberRole& role) { role.product = product; });
        }
    }
    // During the first poll round, few member lists are available. Leave the member's state unknown
    // until the member itself has been polled.
    const bool early =
        inputs.isPolling && !inputs.hasCompletedRound && !votes.responds && !update.reach;
    now.nodeVerdict = early ? NodeVerdict() : diagnosis::computeVerdict(votes);
    // The user's acknowledgment applies only to the current outage of the member. Keep it while the
    // verdict is unknown, which happens when the connection to the cluster is lost.
    tracking.acknowledged = tracking.acknowledged &&
                            (now.verdict() == Verdict::Dead || now.verdict() == Verdict::Unknown);
    now.isAcknowledged = tracking.acknowledged;
    const NodeEvaluation* known = update.lastKnown ? &*update.lastKnown : nullptr;
    const NodeEvaluation* last = now.verdict() == Verdict::Unknown ? before : known;
    const bool same = last && last->verdict() == now.verdict() &&
                      last->nodeVerdict.disputed == now.nodeVerdict.disputed;
    now.since = same ? last->since : inputs.now;
    now.isStartTimeEstimated =
        same ? last->isStartTimeEstimated : isStartTimeUnknown(inputs.now, update);
    now.flapCount = before ? before->flapCount : 0;
    now.joinedAt = before          ? before->joinedAt
                   : m_hasBaseline ? std::optional(inputs.now)
                                   : std::nullopt;
    const bool back = known && now.verdict() == Verdict::Alive &&
                      (known->verdict() == Verdict::Dead || known->verdict() == Verdict::Suspect);
    now.flapCount += back ? 1 : 0;
    countAgreeingObservers(inputs, votes, update);
    if (inputs.serfKnown) {
        now.serfStatus = votes.serfLeft > votes.serfFailed ? "left"
                         : votes.serfFailed > 0            ? "failed"
                         : votes.tally.liveCount() > 0     ? "alive"
                                                           : "";
    }
    const bool isReaped =
        inputs.matrix.responderCount() > 0 && votes.tally.listedCount() == 0 && !votes.responds;
    if (isReaped) {
        const bool longer = before && before->reapedSince;
        now.reapedSince = longer ? before->reapedSince : inputs.now;
        now.isReapTimeEstimated =
            longer ? before->isReapTimeEstimated : isStartTimeUnknown(inputs.now, update);
    }
    if (update.reach) {
        now.lastResponse = update.reach->lastResponseTime();
        now.lossRate = update.reach->lossRate();
    }
    now.isSwimscopeNode =
        now.isSwimscopeNode || (!update.name.empty() && update.name == inputs.self);
    MemberHistory history = before ? *before->history : MemberHistory();
    history.firstSuspicion = inputs.suspicions.firstSuspicion(update.name);
    updateAbsence(inputs, update, history);
    updateDispute(inputs, votes.tally, update, history);
    now.history = before && *before->history == history
                      ? before->history
                      : base::Shared<MemberHistory>(std::move(history));
    updateLinkFailureCutoff(update);
}

void MemberTracker::updateAbsence(const Inputs& inputs, const RowUpdate& update,
                                  MemberHistory& history) {
    const Reachability* reach = update.reach;
    const MemberStatus* before = update.before;
    const NodeEvaluation& now = update.evaluation;
    if (now.verdict() == Verdict::Left) {
        history.currentAbsence.reset();
        return;
    }
    // The member left and rejoined. Only a higher incarnation overrides a leave.
    if (before && before->verdict() == Verdict::Left && now.verdict() == Verdict::Alive &&
        now.incarnation > before->incarnation()) {
        appendBounded(
            history.absences,
            Absence{before->verdictSince(), inputs.now, /*refused=*/true, /*graceful=*/true},
            kMaxAbsences);
        return;
    }
    // Failed polls count as downtime only for a member that has responded before. Exclude a member
    // that responded at an address that it does not advertise, because its later polls are expected
    // to fail even while it runs.
    const bool silent = reach && reach->lastResponseTime() && reach->isUnresponsive() &&
                        !reach->unadvertisedAddress;
    const bool isUnknown = now.verdict() == Verdict::Unknown;
    if (now.verdict() == Verdict::Dead || (silent && !isUnknown)) {
        history.currentAbsence = history.currentAbsence.value_or(
            Absence{silent ? reach->unresponsiveSince() : now.since, base::Instant{}, false});
        history.currentAbsence->refused =
            history.currentAbsence->refused ||
            (reach && reach->isFetchFailing() && reach->failureKind == poller::FetchError::Refused);
        return;
    }
    if (history.currentAbsence && now.verdict() == Verdict::Alive && !now.nodeVerdict.indirect) {
        history.currentAbsence->until = inputs.now;
        if (!inputs.reachability.wasLocalOutage(history.currentAbsence->from, inputs.now)) {
            appendBounded(history.absences, *history.currentAbsence, kMaxAbsences);
        }
        history.currentAbsence.reset();
        return;
    }
    const bool restarted =
        reach && reach->restartedAt &&
        (history.absences.empty() || *reach->restartedAt > history.absences.back().until);
    if (restarted) {
        appendBounded(history.absences, Absence{*reach->restartedAt, *reach->restartedAt, true},
                      kMaxAbsences);
        return;
    }
    const bool refuted = before && before->identity() == update.identity &&
                         before->incarnation() > 0 && now.incarnation > before->incarnation() &&
                         now.verdict() == Verdict::Alive;
    if (refuted) {
        appendBounded(history.refutations, inputs.now, kMaxRefutations);
    }
}

/// Sets the time up to which failed probes to or from the member are ignored, so that its downtime
/// is not reported as broken links. The cutoff is shortly after the member's last outage ended. For
/// a node run by Swimscope, it is shortly after the node's last state change instead, because such
/// nodes often rejoin from a different address.
void MemberTracker::updateLinkFailureCutoff(RowUpdate& update) {
    const Reachability* reach = update.reach;
    NodeEvaluation& now = update.evaluation;
    const base::Instant back = now.isSwimscopeNode ? now.since
                               : reach             ? reach->returnedAt
                                                   : base::Instant::min();
    if (back != base::Instant::min()) {
        now.linkFailureCutoff = back + kLinkFailureDelay;
    }
}

void MemberTracker::updateDispute(const Inputs& inputs, const Tally& tally, const RowUpdate& update,
                                  MemberHistory& history) const {
    const NodeEvaluation& now = update.evaluation;
    // Peers need time to learn about a member that has just joined or returned. Until then, a
    // member list that omits the member does not count as disagreement.
    const base::Duration propagationTime =
        ClusterSnapshot::estimateAntiEntropyTime(inputs.matrix.members().size());
    const bool isNew =
        isRecentJoin(inputs, update.before) ||
        (!history.absences.empty() && inputs.now < history.absences.back().until + propagationTime);
    const std::uint32_t against = tally.dead + tally.suspect + (isNew ? 0 : tally.absent);
    const bool answers = now.verdict() == Verdict::Alive && !now.nodeVerdict.indirect;
    if (answers && against > 0 && 2 * against >= tally.total()) {
        history.disputedSince = history.disputedSince.value_or(inputs.now);
    } else if (history.disputedSince) {
        appendBounded(history.disputes, Absence{*history.disputedSince, inputs.now, false},
                      kMaxAbsences);
        history.disputedSince.reset();
    }
}

void MemberTracker::updateIdentity(const poller::ViewRow* newest, RowUpdate& update) {
    const MemberStatus* before = update.before;
    NodeEvaluation& now = update.evaluation;
    if (newest) {
        const bool same = before && before->wasEverListed() &&
                          isSameIdentity(before->identity(), newest->identity);
        update.identity = same ? before->identity() : newest->identity;
        now.incarnation = newest->incarnation;
    } else if (before) {
        update.identity = before->identity();
        now.incarnation = before->incarnation();
    }
    now.wasEverListed = newest || (before && before->wasEverListed());
    if (!now.wasEverListed) {
        const base::Endpoint polledAddress =
            update.reach ? update.reach->address : base::Endpoint{};
        if (!before || (update.reach && before->address() != polledAddress)) {
            update.identity = wire::Identity::create(update.name, polledAddress, {}, {});
        }
        return;
    }
    // The role (such as server or client) is decoded from the member's metadata, so reuse it if the
    // identity is unchanged. Decode it again if it includes hash ring data, which can change
    // independently. Also decode it again for a node run by Swimscope, because another node may
    // have taken that name.
    if (before && before->identity() == update.identity && before->ringTags()->empty() &&
        !before->isSwimscopeNode()) {
        now.role = before->role();
        return;
    }
    if (!m_roleIdentity || !base::equal(m_roleIdentity->meta(), update.identity->meta())) {
        m_roleIdentity = update.identity;
        m_role = apps::describeMember(update.identity->meta());
    }
    now.role = m_role;
    now.isSwimscopeNode = apps::isSwimscope(update.identity->meta());
}

void MemberTracker::countAgreeingObservers(const Inputs& inputs, const VerdictInputs& votes,
                                           RowUpdate& update) const {
    const std::size_t row = update.row;
    NodeEvaluation& now = update.evaluation;
    const Tally& tally = votes.tally;
    const auto column = inputs.matrix.selfColumn(row);
    const std::uint32_t selfVote = column && inputs.matrix.isResponding(*column) ? 1 : 0;
    now.observerCount = tally.total() + selfVote;
    switch (now.verdict()) {
        case Verdict::Alive:
            now.agreeingObserverCount = tally.alive + selfVote;
            break;
        case Verdict::Suspect:
            now.agreeingObserverCount = tally.suspect;
            break;
        case Verdict::Dead:
            now.agreeingObserverCount = tally.dead + tally.absent;
            break;
        case Verdict::Left:
            now.agreeingObserverCount = tally.left + tally.absent;
            break;
        case Verdict::Unknown:
            break;
    }
    now.suspectedBy = inputs.suspicions.suspectedBy(update.name);
    if (tally.suspect + tally.dead == 0) {
        return;
    }
    const std::size_t gossipedCount = now.suspectedBy.size();
    now.suspectedBy.reserve(
        std::min<std::size_t>(kMaxNamedSuspecters, gossipedCount + tally.suspect + tally.dead));
    for (const auto& [name, reader] : m_columnReaders) {
        if (now.suspectedBy.size() >= kMaxNamedSuspecters) {
            break;
        }
        const auto reported = reader.state(row);
        const auto known = now.suspectedBy.begin() + static_cast<std::ptrdiff_t>(gossipedCount);
        if ((reported == wire::NodeState::Suspect || reported == wire::NodeState::Dead) &&
            std::find(now.suspectedBy.begin(), known, *name) == known) {
            now.suspectedBy.push_back(*name);
        }
    }
}

void MemberTracker::emitJoin(base::Instant at, const MemberStatus& now) {
    if (!m_hasBaseline || now.verdict() == Verdict::Left || now.verdict() == Verdict::Unknown) {
        return;
    }
    if (m_changes.empty() || m_changes.back().kind != Change::Kind::Joined) {
        addChange(Change::Kind::Joined, Severity::Info, at, {}, {});
    }
    m_changes.back().newcomers.push_back(now.identity());
}

void MemberTracker::emitChanges(base::Instant at, const RowUpdate& update,
                                const MemberStatus& now) {
    const MemberStatus* before = update.before;
    if (!before) {
        return emitJoin(at, now);
    }
    if (update.lastKnown && update.lastKnown->verdict() != now.verdict()) {
        emitVerdictChange(update.lastKnown->verdict(), now);
    }
    if (now.nodeVerdict().disputed && !before->nodeVerdict().disputed) {
        addChange(
            Change::Kind::Disputed, Severity::Warning, at, now.name(),
            phrase("Inconsistent views: {2} of {3} nodes report {0} as {1}", now.name(),
                   formatVerdict(now.verdict()), now.agreeingObserverCount(), now.observerCount()));
    } else if (before->nodeVerdict().disputed && !now.nodeVerdict().disputed &&
               before->verdict() == now.verdict()) {
        addChange(Change::Kind::Returned, Severity::Info, at, now.name(),
                  phrase("Views consistent again: all nodes report {0} as {1}", now.name(),
                         formatVerdict(now.verdict())));
    }
    if (before->wasEverListed() && before->identity() != now.identity()) {
        emitIdentityChange(at, *before->identity(), *now.identity());
    }
}

void MemberTracker::emitVerdictChange(Verdict before, const MemberStatus& now) {
    switch (now.verdict()) {
        case Verdict::Unknown:
            break;
        case Verdict::Alive:
            addChange(Change::Kind::Returned, Severity::Info, now.verdictSince(), now.name(),
                      phrase("{0} recovered (was {1})", now.name(), formatVerdict(before)));
            break;
        case Verdict::Suspect:
            addChange(Change::Kind::Suspected, Severity::Warning, now.verdictSince(), now.name(),
                      now.suspectedBy().empty() ? phrase("{0} is suspected", now.name())
                                                : phrase("{0} is suspected by {1}", now.name(),
                                                         formatList(now.suspectedBy())));
            break;
        case Verdict::Dead:
            addChange(Change::Kind::Died, Severity::Critical, now.verdictSince(), now.name(),
                      phrase("{0} was marked dead by {1} of {2} nodes", now.name(),
                             now.agreeingObserverCount(), now.observerCount()));
            break;
        case Verdict::Left:
            addChange(Change::Kind::Left, Severity::Info, now.verdictSince(), now.name(),
                      phrase("{0} left", now.name()));
            break;
    }
}

void MemberTracker::emitIdentityChange(base::Instant at, const wire::Identity& before,
                                       const wire::Identity& now) {
    if (!isSameMetadata(before.meta(), now.meta())) {
        addChange(Change::Kind::TagsChanged, Severity::Info, at, now.name(),
                  phrase("Tags updated on {0}: {1}", now.name(),
                         formatTagChanges(before.meta(), now.meta())));
    }
    if (!before.address().isSameAddress(now.address())) {
        addChange(Change::Kind::Moved, Severity::Info, at, now.name(),
                  phrase("{0} moved from {1} to {2}", now.name(), before.address().toString(),
                         now.address().toString()));
    }
}

void MemberTracker::addChange(Change::Kind kind, Severity severity, base::Instant at,
                              std::string_view node, base::Phrase text) {
    m_changes.push_back({kind, at, std::string(node), severity, std::move(text)});
}

}  // namespace swimscope::diagnosis
