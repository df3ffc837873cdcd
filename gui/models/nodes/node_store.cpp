#include "gui/models/nodes/node_store.h"

#include <algorithm>
#include <numeric>
#include <set>
#include <utility>

#include "engine/monitor/diagnosis/findings/node_label.h"
#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "gui/models/common/node_label.h"
#include "gui/models/common/text_format.h"
#include "gui/models/nodes/node_order.h"

namespace swimscope::gui {

namespace {

Suspecter::Source toSuspecterSource(diagnosis::SuspicionSource source) {
    switch (source) {
        case diagnosis::SuspicionSource::Direct:
            return Suspecter::Source::Direct;
        case diagnosis::SuspicionSource::Relayed:
            return Suspecter::Source::Gossip;
        case diagnosis::SuspicionSource::PushPull:
            break;
    }
    return Suspecter::Source::SecondHand;
}

void updateLastSeen(NodeRecord& record, base::WallTime at) {
    record.lastSeen = std::max(record.lastSeen.value_or(at), at);
}

/// Returns the NodeStore::Field bits for changes of the address, incarnation and metadata.
unsigned compareIdentity(const diagnosis::MemberStatus& before,
                         const diagnosis::MemberStatus& after) {
    // The first identity that becomes known is not a change.
    if (!hasKnownAddress(before)) {
        return 0;
    }
    unsigned changed = 0;
    if (before.address() != after.address()) {
        changed |= NodeStore::Address;
    }
    if (before.incarnation() != after.incarnation()) {
        changed |= NodeStore::Incarnation;
    }
    if (!base::equal(before.identity()->meta(), after.identity()->meta())) {
        changed |= NodeStore::Metadata;
    }
    return changed;
}

std::uint32_t countDissentingObservers(const diagnosis::MemberStatus& status) {
    return status.observerCount() - status.agreeingObserverCount();
}

/// Describes the suspecter `name` according to its member list's entry for `member`.
Suspecter makePolledSuspecter(const diagnosis::ViewMatrix& matrix,
                              std::optional<std::size_t> member, const std::string& name) {
    Suspecter suspecter{NodeName(name), Suspecter::Source::SecondHand};
    const auto observer = matrix.findObserver(name);
    if (!member || !observer) {
        return suspecter;
    }
    if (const poller::ViewRow* row = matrix.row(*member, *observer)) {
        suspecter.declaredDead = row->state == wire::NodeState::Dead;
        if (suspecter.declaredDead || row->state == wire::NodeState::Suspect) {
            suspecter.source = Suspecter::Source::MemberList;
        }
    }
    return suspecter;
}

/// Returns true if `status` differs from the record of a polled node only in its response time.
bool isOnlyNewResponse(const NodeRecord& record, const diagnosis::MemberStatus& status) {
    if (!record.isPolled || record.suspecterCount > 0) {
        return false;
    }
    if (!status.lastResponseTime() || record.status.identity() != status.identity()) {
        return false;
    }
    diagnosis::NodeEvaluation previous = *record.status.evaluation();
    previous.lastResponse = status.lastResponseTime();
    return previous == *status.evaluation();
}

}  // namespace

void NodeStore::apply(const events::FeedRecord& report) {
    m_clock = WallClock::fromRecord(report);
    m_now = std::max(m_now, m_clock.wall);
    if (const auto* update = report.as<events::StatusUpdate>()) {
        applyStatus(*update);
    } else if (const auto* suspected = report.as<events::Suspicion>()) {
        applySuspicions(*suspected);
    } else if (const auto* start = report.asChangeOf(events::SessionUpdate::Part::Start)) {
        setLocalName(start->started->name);
    } else if (const auto* state = report.asChangeOf(events::SessionUpdate::Part::Connection)) {
        m_connectionKind = state->connection.kind;
        m_isObservingWithPings = state->connection.mode == events::AccessMode::Observe;
        if (const std::optional<int> index = indexOfLocalName()) {
            mutableAt(*index).isLocal = isLocalNode(at(*index));
            markTouched(*index);
        }
    } else if (const auto* ping = report.as<events::Ping>()) {
        applyPing(*ping);
    }
}

NodeStore::Changes NodeStore::takeChanges() {
    for (const int index : m_changes.touched) {
        m_touchedFlags[static_cast<std::size_t>(index)] = false;
    }
    std::sort(m_changes.touched.begin(), m_changes.touched.end());
    return std::exchange(m_changes, {});
}

std::optional<int> NodeStore::indexOf(const NodeName& name) const {
    const auto found = m_index.constFind(name);
    if (found == m_index.constEnd()) {
        return std::nullopt;
    }
    return *found;
}

const NodeRecord* NodeStore::find(const NodeName& name) const {
    const std::optional<int> index = indexOf(name);
    return index ? &at(*index) : nullptr;
}

bool NodeStore::hasTag(const QString& key) const {
    for (const NodeRecord& record : m_records) {
        for (const auto& [name, value] : record.tags) {
            if (TextFormat::escapeForDisplay(name).compare(key, Qt::CaseInsensitive) == 0) {
                return true;
            }
        }
    }
    return false;
}

std::optional<int> NodeStore::indexOfLocalName() const {
    return m_localName ? indexOf(*m_localName) : std::nullopt;
}

const std::vector<int>& NodeStore::nameRanks() const {
    if (m_nameRanks.size() == m_records.size()) {
        return m_nameRanks;
    }
    QStringList names;
    for (const NodeRecord& record : m_records) {
        names << labelNode(record.name(), record.status.address());
    }
    const auto before = [&names](int a, int b) { return compareNatural(names[a], names[b]) < 0; };
    // Records are only appended, so the existing records keep their relative order. Sort only the
    // new records and merge them in.
    std::vector<int> order(m_records.size());
    const auto firstNew = order.begin() + static_cast<std::ptrdiff_t>(m_nameRanks.size());
    for (std::size_t i = 0; i < m_nameRanks.size(); ++i) {
        order[static_cast<std::size_t>(m_nameRanks[i])] = static_cast<int>(i);
    }
    std::iota(firstNew, order.end(), static_cast<int>(m_nameRanks.size()));
    std::sort(firstNew, order.end(), before);
    std::inplace_merge(order.begin(), firstNew, order.end(), before);
    m_nameRanks.resize(m_records.size());
    for (std::size_t i = 0; i < order.size(); ++i) {
        m_nameRanks[static_cast<std::size_t>(order[i])] = static_cast<int>(i);
    }
    return m_nameRanks;
}

std::vector<bool> NodeStore::pendingRemovalMask() const {
    std::vector<bool> marked(m_records.size());
    std::transform(m_records.begin(), m_records.end(), marked.begin(),
                   [](const NodeRecord& record) { return record.pendingRemoval; });
    return marked;
}

std::vector<std::optional<int>> NodeStore::remove(const std::vector<bool>& marked) {
    std::vector<std::optional<int>> moved(m_records.size());
    std::vector<NodeRecord> retained;
    m_index.clear();
    for (std::size_t i = 0; i < m_records.size(); ++i) {
        if (marked[i]) {
            continue;
        }
        moved[i] = static_cast<int>(retained.size());
        m_index.insert(m_records[i].name(), *moved[i]);
        retained.push_back(std::move(m_records[i]));
    }
    m_records = std::move(retained);
    m_touchedFlags.assign(m_records.size(), false);
    for (std::optional<int>& index : m_recordIndices) {
        if (index) {
            index = moved[static_cast<std::size_t>(*index)];
        }
    }
    m_nameRanks.clear();
    m_changes = {};
    return moved;
}

static bool hasRaftAnswers(const diagnosis::ClusterStatus* status) {
    return status &&
           std::ranges::any_of(status->pools, [](const auto& pool) { return !pool.raft.empty(); });
}

void NodeStore::applyStatus(const events::StatusUpdate& event) {
    const diagnosis::ClusterStatusRef before = std::exchange(m_status, event.status);
    m_domain = SharedDomain(m_status.get());
    updateRecords(before.get());
    updateSuccessors(before.get());
    updateFindingMarks(before.get());
    const bool hadPods = before && !before->podNames.empty();
    if (hadPods || !m_status->podNames.empty()) {
        updatePodNames();
    }
    if (hasRaftAnswers(before.get()) || hasRaftAnswers(m_status.get())) {
        updateRaftRoles();
    }
    const bool isUdpUnchecked = std::ranges::any_of(m_status->checks, [](const auto& check) {
        using diagnosis::Check;
        return check.kind == Check::Kind::Udp && check.state == Check::State::NotChecked;
    });
    const bool pingsOverTcp = m_status->isUdpWithheld && m_isObservingWithPings;
    // In Join mode, the routine pings are the probes of the local node.
    const bool hasLocalFault = m_connectionKind == events::ConnectionState::Kind::Crashed ||
                               m_connectionKind == events::ConnectionState::Kind::Frozen;
    if (hasLocalFault || (isUdpUnchecked && !pingsOverTcp)) {
        markRttsAsOld();
    }
    updateConnectionLoss();
}

void NodeStore::markRttsAsOld() {
    for (int i = 0; i < size(); ++i) {
        if (!at(i).isRttOld) {
            mutableAt(i).isRttOld = true;
            markTouched(i);
        }
    }
}

/// Compares the new status with the previous one in a single pass, which is possible because both
/// member lists are sorted by name. An unchanged member is the same object in both lists, so a
/// pointer comparison is enough to skip it.
void NodeStore::updateRecords(const diagnosis::ClusterStatus* before) {
    const std::vector<std::optional<int>> oldIndices = std::exchange(m_recordIndices, {});
    m_recordIndices.reserve(m_status->members.size());
    std::size_t old = 0;
    const auto hasOld = [&] { return old < oldIndices.size(); };
    const auto dropOld = [&] {
        if (const std::optional<int> index = oldIndices[old]) {
            markForRemoval(*index);
        }
        ++old;
    };
    const auto keepOld = [&] {
        m_recordIndices.push_back(oldIndices[old]);
        ++old;
    };
    for (const diagnosis::MemberStatus& status : m_status->members) {
        if (hasOld() && before->members[old] == status) {
            keepOld();
            continue;
        }
        if (hasOld() && oldIndices[old] && !m_localName) {
            NodeRecord& record = mutableAt(*oldIndices[old]);
            if (isOnlyNewResponse(record, status)) {
                // The next tick shows the time, so a poll does not repaint every row.
                record.status = status;
                updateLastSeen(record, toWallTime(*status.lastResponseTime()));
                m_changes.rttsChanged = true;
                keepOld();
                continue;
            }
        }
        while (hasOld() && before->members[old].name() < status.name()) {
            dropOld();
        }
        if (hasOld() && before->members[old].name() == status.name()) {
            ++old;
        }
        m_recordIndices.emplace_back(updateRecord(status));
    }
    while (hasOld()) {
        dropOld();
    }
}

int NodeStore::updateRecord(const diagnosis::MemberStatus& status) {
    const std::optional<int> index = indexOf(NodeName(status.name()));
    if (!index) {
        return addRecord(status);
    }
    NodeRecord& record = mutableAt(*index);
    record.pendingRemoval = false;
    markTouched(*index);
    applyMemberStatus(record, status);
    return *index;
}

void NodeStore::updateSuccessors(const diagnosis::ClusterStatus* before) {
    if (before != nullptr && before->successors == m_status->successors) {
        return;
    }
    for (int i = 0; i < size(); ++i) {
        if (at(i).successor) {
            mutableAt(i).successor.reset();
            markTouched(i);
        }
    }
    for (const auto& [name, successor] : m_status->successors) {
        if (NodeRecord* record = findForUpdate(name)) {
            record->successor = NodeName::fromOptionalField(successor);
        }
    }
}

void NodeStore::updateConnectionLoss() {
    const std::optional<base::Instant>& lostSince = m_status->connectionLostSince;
    if (m_connectionLostSince.has_value() != lostSince.has_value()) {
        m_changes.connectionChanged = true;
    }
    m_connectionLostSince = lostSince ? std::optional(toWallTime(*lostSince)) : std::nullopt;
}

void NodeStore::updateFindingMarks(const diagnosis::ClusterStatus* before) {
    std::map<std::string_view, diagnosis::Severity> severities;
    std::set<std::string_view> unacknowledged;
    std::set<std::string_view> hung;
    if (before != nullptr) {
        for (const diagnosis::Finding& finding : before->findings) {
            for (const std::string& name : finding.nodes) {
                severities[name] = diagnosis::Severity::Info;
            }
        }
    }
    for (const diagnosis::Finding& finding : m_status->findings) {
        for (const std::string& name : finding.nodes) {
            diagnosis::Severity& severity =
                severities.try_emplace(name, diagnosis::Severity::Info).first->second;
            if (finding.isAlarm()) {
                severity = std::max(severity, finding.severity);
            }
            if (finding.isAlarm() && !finding.isAcknowledged) {
                unacknowledged.insert(name);
            }
            if (finding.cause == diagnosis::CauseCode::Hung) {
                hung.insert(name);
            }
        }
    }
    for (const auto& [name, severity] : severities) {
        const NodeRecord* record = find(NodeName(name));
        if (record == nullptr) {
            continue;
        }
        if (record->findingSeverity != severity) {
            findForUpdate(name)->findingSeverity = severity;
        }
        if (record->isHung != hung.contains(name)) {
            findForUpdate(name)->isHung = hung.contains(name);
        }
        const bool hasAlarm = unacknowledged.contains(name) && !record->status.isAcknowledged();
        if (record->hasUnacknowledgedAlarm != hasAlarm) {
            findForUpdate(name)->hasUnacknowledgedAlarm = hasAlarm;
            m_changes.statesChanged = true;
        }
    }
}

void NodeStore::updatePodNames() {
    for (int i = 0; i < size(); ++i) {
        NodeRecord& record = mutableAt(i);
        const auto found = m_status->podNames.find(record.name().wireBytes());
        const QString pod =
            found == m_status->podNames.end() ? QString() : TextFormat::escapeName(found->second);
        if (record.pod != pod) {
            record.pod = pod;
            markTouched(i);
            m_changes.statesChanged = true;
        }
    }
}

/// Only a leader knows the current peers.
static std::optional<diagnosis::RaftRole> findKnownRaftRole(const diagnosis::ClusterStatus& status,
                                                            const NodeRecord& record) {
    const app_protocols::MemberRole& role = *record.status.role();
    for (const diagnosis::PoolSummary& pool : status.pools) {
        for (const diagnosis::RaftSummary& raft : pool.raft) {
            if (role.isServer() && raft.site == role.site() && raft.leader.empty()) {
                return std::nullopt;
            }
        }
    }
    return status.findRaftRole(record.name().wireBytes());
}

void NodeStore::updateRaftRoles() {
    for (int i = 0; i < size(); ++i) {
        NodeRecord& record = mutableAt(i);
        const std::optional<diagnosis::RaftRole> role = findKnownRaftRole(*m_status, record);
        if (record.raftRole != role) {
            record.raftRole = role;
            markTouched(i);
            m_changes.statesChanged = true;
        }
    }
}

void NodeStore::applyMemberStatus(NodeRecord& record, const diagnosis::MemberStatus& status) {
    const diagnosis::MemberStatus before = std::exchange(record.status, status);
    record.isPolled = !m_localName;
    record.isLocal = isLocalNode(record);
    markChanged(record, compareIdentity(before, status));
    if (before.address() != status.address() && diagnosis::isGeneratedName(status.name())) {
        m_nameRanks.clear();
    }
    const bool hasNewProductTags = before.productTags() != status.productTags();
    if (hasNewProductTags) {
        markChanged(record, Metadata);
    }
    if (hasNewProductTags || !base::equal(before.identity()->meta(), record.meta())) {
        record.updateTags();
        m_changes.tagsChanged = true;
    }
    const std::optional<base::Instant>& reapedSince = status.reapedSince();
    if (record.reapedAt.has_value() != reapedSince.has_value()) {
        m_changes.statesChanged = true;
    }
    record.reapedAt = reapedSince ? std::optional(toWallTime(*reapedSince)) : std::nullopt;
    if (status.lastResponseTime()) {
        updateLastSeen(record, toWallTime(*status.lastResponseTime()));
    }
    if (countDissentingObservers(before) != countDissentingObservers(status)) {
        markChanged(record, Agreement);
    }
    if (before.nodeVerdict().state() != record.state()) {
        markChanged(record, State);
    }
    record.since = toWallTime(status.verdictSince());
    updateStateHistory(record);
    updateSuspecters(record);
}

void NodeStore::applySuspicions(const events::Suspicion& event) {
    if (event.hasEnded()) {
        m_suspicions.erase(event.node);
    } else {
        m_suspicions[event.node] = {
            event.suspicions,
            event.deadline ? std::optional(toWallTime(*event.deadline)) : std::nullopt};
    }
    if (NodeRecord* record = findForUpdate(event.node)) {
        updateSuspecters(*record);
    }
}

void NodeStore::setLocalName(const std::string& name) {
    m_localName = NodeName::fromOptionalField(name);
    for (NodeRecord& record : m_records) {
        if (record.isLocal) {
            record.wasLocal = true;
        }
        record.isPolled = !m_localName;
        record.isLocal = isLocalNode(record);
    }
}

/// Returns true if `record` describes the local node. After a refused join, a record with the local
/// node's name usually describes another node that already uses that name.
bool NodeStore::isLocalNode(const NodeRecord& record) const {
    if (record.name() != m_localName) {
        return false;
    }
    return m_connectionKind != events::ConnectionState::Kind::Refused || record.status.isVisitor();
}

base::WallTime NodeStore::toWallTime(base::Instant instant) const {
    return m_clock.toWallTime(instant);
}

/// Rebuilds the list of suspecters. Gossip identifies the nodes that raised a suspicion, and the
/// member lists identify those that currently report it.
void NodeStore::updateSuspecters(NodeRecord& record) {
    const diagnosis::MemberStatus& status = record.status;
    const int before = record.suspecterCount;
    record.clearSuspecters();
    record.suspicionDeadline.reset();
    if (status.verdict() == diagnosis::Verdict::Left) {
        return;
    }
    if (const auto found = m_suspicions.find(status.name()); found != m_suspicions.end()) {
        record.suspicionDeadline = found->second.deadline;
        for (const diagnosis::SuspicionRecord& suspicion : found->second.suspicions) {
            if (suspicion.incarnation >= status.incarnation()) {
                record.addSuspecter({NodeName(suspicion.suspecter),
                                     toSuspecterSource(suspicion.source), suspicion.dead});
            }
        }
    }
    const diagnosis::ViewMatrix& matrix = m_status->matrix;
    const auto member = matrix.findMember(status.name());
    for (const std::string& suspecter : status.suspectedBy()) {
        record.addSuspecter(makePolledSuspecter(matrix, member, suspecter));
    }
    if (member && !status.suspectedBy().empty()) {
        const diagnosis::Tally tally = matrix.tally(*member);
        record.suspecterCount =
            std::max(record.suspecterCount, static_cast<int>(tally.suspect + tally.dead));
    }
    if (record.suspecterCount > before) {
        markChanged(record, Suspicion);
    }
}

/// Does not mark the record as touched. An idle cluster produces several samples per second, so the
/// table shows them on its next tick instead of repainting a row for each one.
void NodeStore::applyPing(const events::Ping& ping) {
    const std::optional<int> index = indexOf(NodeName(ping.result.node));
    if (!index) {
        return;
    }
    NodeRecord& record = mutableAt(*index);
    const base::WallTime time = toWallTime(ping.result.at);
    if (ping.kind == events::Ping::Kind::Result) {
        record.addSample({time, ping.result.rtt});
        record.isRttOld = false;
        record.isRttOverTcp = ping.result.viaTcp;
    }
    if (ping.hasResponse()) {
        updateLastSeen(record, time);
    }
    if (ping.ackPayload) {
        record.ackPayload = *ping.ackPayload;
    }
    m_changes.rttsChanged = true;
}

void NodeStore::updateStateHistory(NodeRecord& record) {
    if (record.history.empty() || record.history.back().state() != record.state()) {
        record.addStateSpan({record.since, record.verdict(), record.status.incarnation()});
        m_changes.statesChanged = true;
    }
}

void NodeStore::setSchema(payload::SchemaRef schema) {
    m_schema = std::move(schema);
    for (int i = 0; i < size(); ++i) {
        NodeRecord& record = mutableAt(i);
        record.schema = m_schema;
        // The node has not changed its tags.
        record.tags.clear();
        record.replacedTags.clear();
        record.updateTags();
        markTouched(i);
    }
    m_changes.tagsChanged = true;
}

int NodeStore::addRecord(const diagnosis::MemberStatus& status) {
    const int index = size();
    NodeRecord& record = m_records.emplace_back(status, m_schema);
    record.isMeasured = m_capabilities.hasMeasurements;
    m_touchedFlags.push_back(false);
    m_index.insert(record.name(), index);
    m_changes.statesChanged = true;
    markTouched(index);
    applyMemberStatus(record, status);
    return index;
}

void NodeStore::markForRemoval(int index) {
    mutableAt(index).pendingRemoval = true;
    m_changes.hasPendingRemovals = true;
    markTouched(index);
}

NodeRecord* NodeStore::findForUpdate(std::string_view name) {
    const std::optional<int> index = indexOf(NodeName(name));
    if (!index) {
        return nullptr;
    }
    markTouched(*index);
    return &mutableAt(*index);
}

std::vector<ReportedStateRow> NodeStore::reportedStates(const NodeName& name) const {
    const NodeRecord* record = find(name);
    if (record == nullptr) {
        return {};
    }
    const auto member = m_status->matrix.findMember(name.wireBytes());
    if (!member) {
        return {};
    }
    std::vector<ReportedStateRow> rows =
        collectReportedStates(m_status->matrix, *member, *record,
                              [this](base::Instant instant) { return toWallTime(instant); });
    for (ReportedStateRow& row : rows) {
        row.label = labelNode(row.observer, m_status.get());
    }
    return rows;
}

void NodeStore::markChanged(const NodeRecord& record, unsigned fields) {
    if (fields != 0) {
        m_changes.changedFields[static_cast<int>(&record - m_records.data())] |= fields;
    }
}

void NodeStore::markTouched(int index) {
    if (!m_touchedFlags[static_cast<std::size_t>(index)]) {
        m_touchedFlags[static_cast<std::size_t>(index)] = true;
        m_changes.touched.push_back(index);
    }
}

}  // namespace swimscope::gui
