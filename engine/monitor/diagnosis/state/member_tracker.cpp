#include "engine/monitor/diagnosis/state/member_tracker.h"

#include <algorithm>
#include <functional>
#include <utility>

#include "engine/monitor/diagnosis/limits.h"

namespace swimscope::diagnosis {

namespace {

/// If at most one in this many rows needs evaluation, only those rows are visited instead of the
/// whole table.
constexpr std::size_t kIncrementalRatio = 16;

}  // namespace

MemberTracker::MemberTracker(MemberStatuses evaluated) : m_members(std::move(evaluated)) {
    for (std::size_t row = 0; row < m_members.size(); ++row) {
        m_nontrivialRows.push_back(row);
    }
}

void MemberTracker::evaluate(const EvaluationInputs& inputs) {
    const EvaluationSettings mode{inputs.self,
                                  inputs.isPolling,
                                  inputs.hasCompletedRound,
                                  inputs.apps.retainedMembers() != nullptr,
                                  m_hasBaseline,
                                  &inputs.apps.product()};
    const bool sameMode = std::exchange(m_settings, mode) == mode;
    std::vector<std::size_t> rows = rowsWithOtherEvidence(inputs);
    m_hasOtherEvidence.assign(inputs.matrix.members().size(), false);
    for (const std::size_t row : rows) {
        m_hasOtherEvidence[row] = true;
    }
    rows.insert(rows.end(), m_nontrivialRows.begin(), m_nontrivialRows.end());
    std::sort(rows.begin(), rows.end());
    rows.erase(std::unique(rows.begin(), rows.end()), rows.end());
    m_nontrivialRows.clear();
    const bool sameViews = m_matrixRevision == inputs.matrix.revision();
    m_matrixRevision = inputs.matrix.revision();
    const bool canSkipOtherRows = sameMode && sameViews && !inputs.apps.instances();
    if (canSkipOtherRows && kIncrementalRatio * rows.size() <= m_members.size()) {
        for (const std::size_t row : rows) {
            evaluate(inputs, row);
            if (isNontrivialRow(row)) {
                m_nontrivialRows.push_back(row);
            }
        }
    } else {
        evaluateAll(inputs, sameMode);
    }
    expireUnlistedMembers(inputs);
    if (!m_memberIndex) {
        m_memberIndex.emplace(m_members);
    }
    m_hasBaseline =
        m_hasBaseline || (inputs.matrix.responderCount() > 0 && inputs.hasCompletedRound);
}

void MemberTracker::evaluateAll(const EvaluationInputs& inputs, bool sameMode) {
    syncRows(inputs.matrix.members());
    insertRestoredMembers(inputs.now, inputs.matrix);
    std::optional<CachedResult> cached;
    for (std::size_t row = 0; row < m_members.size(); ++row) {
        const bool wasStable = m_tracking[row] && m_tracking[row]->stable;
        bool isUpToDate =
            sameMode && wasStable && isStillTriviallyAlive(inputs, row, m_members[row]);
        if (!isUpToDate && cached) {
            isUpToDate = reuseEvaluation(inputs, row, *cached);
        }
        if (!isUpToDate) {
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

void MemberTracker::expireUnlistedMembers(const EvaluationInputs& inputs) {
    if (inputs.matrix.responderCount() == 0) {
        return;
    }
    std::vector<std::size_t> unlisted;
    for (const std::size_t row : m_nontrivialRows) {
        if (inputs.matrix.tally(row).listedCount() == 0 && !inputs.matrix.selfColumn(row) &&
            !inputs.retained.contains(m_members[row].name())) {
            unlisted.push_back(row);
        }
    }
    std::ranges::stable_sort(unlisted, std::greater(),
                             [this](std::size_t row) { return m_members[row].verdictSince(); });
    std::size_t bytes = 0;
    for (const std::size_t row : unlisted) {
        const MemberStatus& member = m_members[row];
        bytes += member.name().size() + member.identity()->meta().size() + kMemberOverheadBytes;
        if (bytes > kMaxUnlistedBytes) {
            m_expired.emplace_back(member.name());
        }
    }
}

bool MemberTracker::isNontrivialRow(std::size_t row) const {
    return !m_tracking[row]->stable || m_members[row].history() != base::Shared<MemberHistory>();
}

std::vector<std::size_t> MemberTracker::rowsWithOtherEvidence(const EvaluationInputs& inputs) {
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
    addKeys(inputs.retained);
    addKeys(inputs.apps.undecodedParts());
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
    for (std::size_t oldRow = 0, row = 0; oldRow < m_members.size() && row < names.size();) {
        if (isSame(oldRow, row)) {
            members.edit(row) = m_members[oldRow];
            trackings[row++] = std::move(m_tracking[oldRow++]);
        } else {
            ++(m_members[oldRow].name() < names[row] ? oldRow : row);
        }
    }
    m_members = std::move(members);
    m_tracking = std::move(trackings);
    m_memberIndex.reset();
}

void MemberTracker::insertRestoredMembers(base::Instant now, const ViewMatrix& matrix) {
    for (MemberStatus& status : std::exchange(m_restored, {})) {
        const auto row = matrix.findMember(status.name());
        if (!row) {
            // A member list that arrives later may still have the entry of an earlier local node.
            if (status.isVisitor()) {
                m_restored.push_back(std::move(status));
            }
            continue;
        }
        const poller::ViewRow* entry = matrix.newestEntry(*row);
        const bool isAtOtherAddress = entry && entry->identity->address() != status.address();
        if (status.isVisitor() && isAtOtherAddress) {
            // Another node has taken the name.
            continue;
        }
        if (m_tracking[*row] && m_members[*row].verdict() != status.verdict()) {
            // The node was restored earlier, and now counts as left because it is in another
            // cluster.
            m_changes.addChanges(now, m_members[*row], m_members[*row].evaluation(), status);
        }
        m_tracking[*row] = base::Ref<TrackingState>::make();
        m_tracking[*row].edit().acknowledged = status.isAcknowledged();
        m_tracking[*row].edit().isOnlyRestored = true;
        m_tracking[*row].edit().wasAliveBeforeGap = status.verdict() == Verdict::Alive;
        setStatus(*row, std::move(status));
    }
}

void MemberTracker::setStatus(std::size_t row, MemberStatus status) {
    if (m_memberIndex && MemberIndex::isAffected(m_members[row], status)) {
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

RowUpdate MemberTracker::beginUpdate(const EvaluationInputs& inputs, std::size_t row) const {
    RowUpdate update;
    update.row = row;
    update.hasBaseline = m_hasBaseline;
    update.name = inputs.matrix.members()[row];
    update.reach = inputs.reachability.find(update.name);
    if (m_tracking[row]) {
        update.tracking = *m_tracking[row];
        update.before = &m_members[row];
        update.lastKnown = update.before->verdict() == Verdict::Unknown
                               ? update.tracking.lastKnown
                               : update.before->evaluation();
    }
    return update;
}

void MemberTracker::evaluate(const EvaluationInputs& inputs, std::size_t row) {
    RowUpdate update = beginUpdate(inputs, row);
    computeEvaluation(inputs, update);
    const Expiry expiry = updateExpiry(inputs, update);
    // A change of the topology evaluates the member again before its row is removed.
    if (expiry == Expiry::Reaped && !update.tracking.isReapReported) {
        update.tracking.isReapReported = true;
        m_changes.addReap(inputs.now, update.name, update.tracking.isOnlyRestored);
    }
    if (expiry != Expiry::None) {
        m_expired.emplace_back(update.name);
    }
    const bool isNew = update.before == nullptr;
    const bool same = !isNew && update.before->identity() == update.identity &&
                      *update.before->evaluation() == update.evaluation;
    if (!same) {
        MemberStatus after(std::move(update.identity),
                           internEvaluation(std::move(update.evaluation)));
        if (!isNew) {
            m_changes.addChanges(inputs.now, *update.before, update.lastKnown, after);
        } else if (m_hasBaseline) {
            m_changes.addJoin(inputs.now, after);
        }
        setStatus(row, std::move(after));
    }
    TrackingState& tracking = update.tracking;
    const bool unknown = m_members[row].verdict() == Verdict::Unknown;
    tracking.lastKnown = unknown ? update.lastKnown : nullptr;
    // Later evaluations can skip a member that is marked stable. Mark the member only if this
    // evaluation changed nothing. A new member also qualifies, because evaluating it again would
    // give the same result.
    tracking.stable = (same || isNew) && isStillTriviallyAlive(inputs, row, m_members[row]);
    const bool isStateJustFound =
        m_members[row].isStartTimeEstimated() && m_members[row].verdictSince() == inputs.now;
    if (unknown || !(m_hasBaseline || inputs.hasCompletedRound)) {
        tracking.observedSince.reset();
    } else if (inputs.isAfterGap || isStateJustFound) {
        tracking.observedSince = inputs.now;
    } else {
        tracking.observedSince = tracking.observedSince.value_or(inputs.now);
    }
    if (isNew || *m_tracking[row] != tracking) {
        m_tracking[row] = base::Ref<TrackingState>::make(std::move(tracking));
    }
}

bool MemberTracker::reuseEvaluation(const EvaluationInputs& inputs, std::size_t row,
                                    const CachedResult& cached) {
    const MemberStatus& other = m_members[cached.row];
    const poller::ViewRow* newest = inputs.matrix.newestEntry(row);
    const bool areBothTracked = m_tracking[row] && cached.before;
    const bool isSameTracking =
        m_tracking[row] == cached.before || (areBothTracked && *m_tracking[row] == *cached.before);
    if (!newest || !isSameTracking) {
        return false;
    }
    if (cached.before) {
        if (m_members[row].evaluation() != other.evaluation() ||
            !isStillTriviallyAlive(inputs, row, m_members[row])) {
            return false;
        }
    } else {
        MemberStatus status(newest->identity, other.evaluation());
        const bool hasSameRole = base::equal(newest->identity->meta(), other.identity()->meta()) &&
                                 newest->identity->versions() == other.identity()->versions();
        if (!hasSameRole || !isStillTriviallyAlive(inputs, row, status)) {
            return false;
        }
        if (m_hasBaseline) {
            m_changes.addJoin(inputs.now, status);
        }
        setStatus(row, std::move(status));
    }
    m_tracking[row] = m_tracking[cached.row];
    return true;
}

bool MemberTracker::isStillTriviallyAlive(const EvaluationInputs& inputs, std::size_t row,
                                          const MemberStatus& status) const {
    const Tally tally = inputs.matrix.tally(row);
    const poller::ViewRow* newest = inputs.matrix.newestEntry(row);
    const bool isEntryUnchanged = newest && isSameIdentity(newest->identity, status.identity()) &&
                                  newest->incarnation == status.incarnation();
    const bool isStillUnanimous =
        tally.alive > 0 && tally.alive == tally.total() && tally.total() == status.observerCount();
    if (!isEntryUnchanged || !isStillUnanimous) {
        return false;
    }
    if (m_hasOtherEvidence[row] || inputs.matrix.selfColumn(row)) {
        return false;
    }
    return !status.isRegistered() && inputs.apps.registryTags(status.name()).empty();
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
        m_tracking[*row] = nullptr;
        m_matrixRevision.reset();
    }
}

bool MemberTracker::acknowledge(std::string_view member, bool acknowledged) {
    const auto row = findRow(member);
    if (!row || !m_tracking[*row] ||
        !(acknowledged ? m_members[*row].verdict() == Verdict::Dead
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

}  // namespace swimscope::diagnosis
