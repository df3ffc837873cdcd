#include "gui/models/nodes/node_store.h"

#include <algorithm>
#include <numeric>
#include <span>
#include <utility>

#include "engine/app_protocols/display_tags.h"
#include "engine/diagnosis/cluster_status.h"
#include "gui/models/common/event_access.h"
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

/// Copies the address, incarnation, versions and metadata. Returns the NodeStore::Field bits of
/// those that changed.
unsigned copyIdentity(NodeRecord& record, const diagnosis::MemberStatus& status) {
    const wire::Identity& identity = *status.identity();
    const QString address = !status.wasEverListed() && identity.address().ip.empty()
                                ? QString()
                                : TextFormat::escapeForDisplay(identity.address().toString());
    const bool wasKnown = !record.address.isEmpty();
    unsigned changed = 0;
    if (std::exchange(record.address, address) != address) {
        changed |= NodeStore::Address;
    }
    if (std::exchange(record.incarnation, status.incarnation()) != status.incarnation()) {
        changed |= NodeStore::Incarnation;
    }
    if (!base::equal(record.meta, identity.meta())) {
        record.meta = base::toBytes(identity.meta());
        changed |= NodeStore::Metadata;
    }
    record.versions = identity.versions();
    return wasKnown ? changed : 0;
}

/// Products such as Loki publish their properties in hash rings instead of node metadata, so ring
/// data is merged into the tags.
void updateTags(NodeRecord& record, const diagnosis::MemberStatus& status) {
    record.tags = app_protocols::readDisplayTags(record.meta);
    record.tags.insert(status.productTags()->begin(), status.productTags()->end());
}

/// Returns true if `status` differs from the record of a polled node only in its response time.
bool isOnlyNewResponse(const NodeRecord& record, const diagnosis::MemberStatus& status) {
    if (!record.isPolled || !record.memberStatus || !status.lastResponseTime() ||
        record.suspecterCount > 0 || record.memberStatus->identity() != status.identity()) {
        return false;
    }
    diagnosis::NodeEvaluation previous = *record.memberStatus->evaluation();
    previous.lastResponse = status.lastResponseTime();
    return previous == *status.evaluation();
}

}  // namespace

void NodeStore::apply(const events::EventRecord& report) {
    m_clock = WallClock::fromEvent(report);
    m_now = std::max(m_now, m_clock.wall);
    if (const auto* update = eventAs<events::StatusUpdated>(report)) {
        applyStatus(*update);
    } else if (const auto* suspected = eventAs<diagnosis::SuspectedNode>(report)) {
        applySuspicions(*suspected);
    } else if (const auto* started = eventAs<events::SessionStarted>(report)) {
        setLocalName(started->name);
        m_hasLeft = false;
    } else if (const auto* state = eventAs<events::ConnectionState>(report)) {
        m_isRefused = state->kind == events::ConnectionState::Kind::Refused;
        if (const int index = m_localName ? find(*m_localName) : -1; index >= 0) {
            m_records[static_cast<std::size_t>(index)].isLocal = isLocalNode(at(index));
            markTouched(index);
        }
    } else if (const auto* pinged = eventAs<poller::PingCompleted>(report)) {
        addSample(pinged->node, pinged->rtt, pinged->viaTcp ? nullptr : &pinged->payload);
    } else if (std::holds_alternative<swim::Event>(report.event)) {
        applyNodeEvent(report);
    }
}

NodeStore::Changes NodeStore::takeChanges() {
    for (const int index : m_changes.touched) {
        m_touchedFlags[static_cast<std::size_t>(index)] = false;
    }
    std::sort(m_changes.touched.begin(), m_changes.touched.end());
    return std::exchange(m_changes, {});
}

const std::vector<int>& NodeStore::nameRanks() const {
    if (m_nameRanks.size() == m_records.size()) {
        return m_nameRanks;
    }
    const auto before = [this](int a, int b) {
        return compareNatural(at(a).name.escaped(), at(b).name.escaped()) < 0;
    };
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

std::vector<int> NodeStore::remove(const std::vector<bool>& marked) {
    std::vector<int> moved(m_records.size(), -1);
    std::vector<NodeRecord> retained;
    m_index.clear();
    for (std::size_t i = 0; i < m_records.size(); ++i) {
        if (marked[i]) {
            continue;
        }
        moved[i] = static_cast<int>(retained.size());
        m_index.insert(m_records[i].name, moved[i]);
        retained.push_back(std::move(m_records[i]));
    }
    m_records = std::move(retained);
    m_touchedFlags.assign(m_records.size(), false);
    for (int& recordIndex : m_recordIndices) {
        recordIndex = recordIndex < 0 ? recordIndex : moved[static_cast<std::size_t>(recordIndex)];
    }
    m_nameRanks.clear();
    m_changes = {};
    return moved;
}

void NodeStore::clear() {
    *this = NodeStore();
}

void NodeStore::applyNodeEvent(const events::EventRecord& report) {
    const auto setDeadline = [this](const swim::Member& member,
                                    std::optional<base::WallTime> deadline) {
        if (NodeRecord* record = findForUpdate(member.name())) {
            record->suspicionDeadline = deadline;
        }
    };
    // A local node that has only started may still wait for the consent to join.
    const auto handleJoins = [this](std::span<const swim::Member> members) {
        if (m_localName && std::ranges::find(members, m_localName->wireBytes(),
                                             &swim::Member::name) != members.end()) {
            setLocalNodeLeft(false);
        }
    };
    if (const auto* answered = eventAs<swim::ProbeAnswered>(report)) {
        if (answered->rtt) {
            addSample(answered->node, answered->rtt, &answered->payload);
        } else if (NodeRecord* record = findForUpdate(answered->node)) {
            updateLastSeen(*record, m_clock.wall);
        }
    } else if (const auto* failed = eventAs<swim::ProbeFailed>(report)) {
        addSample(failed->node, std::nullopt);
    } else if (const auto* blocked = eventAs<swim::UdpBlocked>(report)) {
        addSample(blocked->node, std::nullopt);
    } else if (const auto* suspected = eventAs<swim::NodeSuspected>(report)) {
        setDeadline(suspected->member, toWallTime(suspected->deadline));
    } else if (const auto* confirmed = eventAs<swim::SuspicionConfirmed>(report)) {
        setDeadline(confirmed->member, toWallTime(confirmed->deadline));
    } else if (const auto* refuted = eventAs<swim::NodeRefuted>(report)) {
        setDeadline(refuted->member, std::nullopt);
    } else if (const auto* died = eventAs<swim::NodeDied>(report)) {
        setDeadline(died->member, std::nullopt);
    } else if (const auto* joined = eventAs<swim::NodeJoined>(report)) {
        handleJoins({&joined->member, 1});
    } else if (const auto* batch = eventAs<swim::NodeJoinBatch>(report)) {
        handleJoins(batch->members);
    } else if (const auto* left = eventAs<swim::NodeLeft>(report)) {
        setDeadline(left->member, std::nullopt);
        if (isLocalName(NodeName(left->member.name()))) {
            setLocalNodeLeft(true);
        }
    }
}

/// Compares the new status with the previous one in a single pass, which is possible because both
/// member lists are sorted by name. An unchanged member is the same object in both lists, so a
/// pointer comparison is enough to skip it.
void NodeStore::applyStatus(const events::StatusUpdated& event) {
    const diagnosis::ClusterStatusRef before = std::exchange(m_status, event.status);
    const std::vector<int> recordIndices = std::exchange(m_recordIndices, {});
    m_recordIndices.reserve(m_status->members.size());
    std::size_t old = 0;
    const auto dropUntil = [&](std::optional<std::string_view> name) {
        while (old < recordIndices.size() && (!name || before->members[old].name() < *name)) {
            if (const int index = recordIndices[old++]; index >= 0) {
                m_records[static_cast<std::size_t>(index)].pendingRemoval = true;
                m_changes.hasPendingRemovals = true;
                markTouched(index);
            }
        }
    };
    for (const diagnosis::MemberStatus& status : m_status->members) {
        if (old < recordIndices.size() && before->members[old] == status) {
            m_recordIndices.push_back(recordIndices[old++]);
            continue;
        }
        if (old < recordIndices.size() && recordIndices[old] >= 0 && !m_localName) {
            // The next tick shows the time, so a poll does not repaint every row.
            NodeRecord& record = m_records[static_cast<std::size_t>(recordIndices[old])];
            if (isOnlyNewResponse(record, status)) {
                record.memberStatus = status;
                updateLastSeen(record, toWallTime(*status.lastResponseTime()));
                m_changes.rttsChanged = true;
                m_recordIndices.push_back(recordIndices[old++]);
                continue;
            }
        }
        dropUntil(status.name());
        old += old < recordIndices.size() && before->members[old].name() == status.name() ? 1 : 0;
        m_recordIndices.push_back(findOrCreate(status));
        NodeRecord& record = m_records[static_cast<std::size_t>(m_recordIndices.back())];
        // Only the local node's own events decide whether it is shown as left, because peers may
        // still list it as left after it has rejoined.
        const bool isLeft = m_hasLeft || status.verdict() == diagnosis::Verdict::Left;
        if (!record.isLocal || !isLeft || !record.memberStatus) {
            applyMemberStatus(record, status);
        }
    }
    dropUntil(std::nullopt);
    if (!before || before->successors != m_status->successors) {
        for (int i = 0; i < size(); ++i) {
            if (std::exchange(m_records[static_cast<std::size_t>(i)].successor, {})) {
                markTouched(i);
            }
        }
        for (const auto& [name, successor] : m_status->successors) {
            if (NodeRecord* record = findForUpdate(name)) {
                record->successor = NodeName(successor);
            }
        }
    }
    updateFindingMarks(before.get());
    if (!m_status->podNames.empty() || (before && !before->podNames.empty())) {
        updatePodNames();
    }
    m_changes.connectionChanged =
        m_changes.connectionChanged ||
        m_connectionLostSince.has_value() != m_status->connectionLostSince.has_value();
    m_connectionLostSince = m_status->connectionLostSince
                                ? std::optional(toWallTime(*m_status->connectionLostSince))
                                : std::nullopt;
}

void NodeStore::updateFindingMarks(const diagnosis::ClusterStatus* before) {
    std::map<std::string_view, diagnosis::Severity> severities;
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
            severity = finding.isAlarm() ? std::max(severity, finding.severity) : severity;
        }
    }
    for (const auto& [name, severity] : severities) {
        if (const int index = find(NodeName(name));
            index >= 0 && at(index).findingSeverity != severity) {
            findForUpdate(name)->findingSeverity = severity;
        }
    }
}

void NodeStore::updatePodNames() {
    for (int i = 0; i < size(); ++i) {
        NodeRecord& record = m_records[static_cast<std::size_t>(i)];
        const auto found = m_status->podNames.find(record.name.wireBytes());
        const QString pod =
            found == m_status->podNames.end() ? QString() : TextFormat::escapeName(found->second);
        if (std::exchange(record.pod, pod) != pod) {
            markTouched(i);
            m_changes.statesChanged = true;
        }
    }
}

void NodeStore::applyMemberStatus(NodeRecord& record, const diagnosis::MemberStatus& status) {
    const std::optional<diagnosis::MemberStatus> before =
        std::exchange(record.memberStatus, status);
    record.isPolled = !m_localName;
    record.isLocal = isLocalNode(record);
    const auto serfStatus = status.serfStatus();
    record.serfStatus = serfStatus ? QString::fromLatin1(serfStatusName(*serfStatus)) : QString();
    const bool hasNewProductTags = before && !(status.productTags() == before->productTags());
    if (!before || hasNewProductTags || before->identity() != status.identity() ||
        before->incarnation() != status.incarnation()) {
        markChanged(record, copyIdentity(record, status) | (hasNewProductTags ? Metadata : 0u));
        updateTags(record, status);
    }
    m_changes.statesChanged =
        m_changes.statesChanged || record.reapedAt.has_value() != status.reapedSince().has_value();
    record.reapedAt =
        status.reapedSince() ? std::optional(toWallTime(*status.reapedSince())) : std::nullopt;
    record.isReapTimeEstimated = status.isReapTimeEstimated();
    if (status.lastResponseTime()) {
        updateLastSeen(record, toWallTime(*status.lastResponseTime()));
    }
    // Highlight only if the number of dissenting observers changes.
    if (before && before->observerCount() - before->agreeingObserverCount() !=
                      status.observerCount() - status.agreeingObserverCount()) {
        markChanged(record, Agreement);
    }
    setVerdict(record, status.nodeVerdict(), toWallTime(status.verdictSince()));
    record.since = toWallTime(status.verdictSince());
    record.isStartTimeEstimated = status.isStartTimeEstimated();
    updateSuspecters(record);
}

void NodeStore::applySuspicions(const diagnosis::SuspectedNode& event) {
    if (event.suspicions.empty()) {
        m_suspicions.erase(event.node);
    } else {
        m_suspicions[event.node] = event.suspicions;
    }
    if (NodeRecord* record = findForUpdate(event.node); record && record->memberStatus) {
        updateSuspecters(*record);
    }
}

void NodeStore::setLocalName(const std::string& name) {
    m_localName = NodeName::fromOptionalField(name);
    for (NodeRecord& record : m_records) {
        record.isLocal = isLocalNode(record);
    }
}

void NodeStore::setLocalNodeLeft(bool left) {
    m_hasLeft = left;
    const int index = m_localName ? find(*m_localName) : -1;
    if (index >= 0 && at(index).isLocal && (at(index).state() == MemberState::Left) != left) {
        NodeRecord& record = m_records[static_cast<std::size_t>(index)];
        record.clearSuspecters();
        setVerdict(record, {left ? diagnosis::Verdict::Left : diagnosis::Verdict::Alive},
                   m_clock.wall);
        markTouched(index);
    }
}

/// Returns true if `record` describes the local node. After a refused join, a record with the local
/// node's name usually describes another node that already uses that name.
bool NodeStore::isLocalNode(const NodeRecord& record) const {
    return isLocalName(record.name) &&
           !(m_isRefused && record.memberStatus && !record.memberStatus->isSwimscopeNode());
}

base::WallTime NodeStore::toWallTime(base::Instant instant) const {
    return m_clock.toWallTime(instant);
}

/// Rebuilds the list of suspecters. Gossip identifies the nodes that raised a suspicion, and the
/// member lists identify those that currently report it.
void NodeStore::updateSuspecters(NodeRecord& record) {
    const diagnosis::MemberStatus& status = *record.memberStatus;
    const int before = record.suspecterCount;
    record.clearSuspecters();
    if (status.verdict() == diagnosis::Verdict::Left) {
        return;
    }
    if (const auto found = m_suspicions.find(status.name()); found != m_suspicions.end()) {
        for (const diagnosis::SuspicionRecord& suspicion : found->second) {
            if (suspicion.incarnation >= status.incarnation()) {
                record.addSuspecter({NodeName(suspicion.suspecter),
                                     toSuspecterSource(suspicion.source), suspicion.dead});
            }
        }
    }
    const diagnosis::ViewMatrix& matrix = m_status->matrix;
    const auto member = matrix.findMember(status.name());
    for (const std::string& suspecter : status.suspectedBy()) {
        const auto observer = matrix.findObserver(suspecter);
        const poller::ViewRow* row = member && observer ? matrix.row(*member, *observer) : nullptr;
        const bool dead = row && row->state == wire::NodeState::Dead;
        const bool inMemberList = dead || (row && row->state == wire::NodeState::Suspect);
        record.addSuspecter(
            {NodeName(suspecter),
             inMemberList ? Suspecter::Source::MemberList : Suspecter::Source::SecondHand, dead});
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
void NodeStore::addSample(const std::string& node, std::optional<base::Duration> rtt,
                          const base::Bytes* ackPayload) {
    const int index = find(NodeName(node));
    if (index < 0) {
        return;
    }
    NodeRecord& record = m_records[static_cast<std::size_t>(index)];
    if (rtt) {
        updateLastSeen(record, m_clock.wall);
    }
    if (rtt && ackPayload) {
        record.ackPayload = *ackPayload;
    }
    record.addSample({m_clock.wall, rtt});
    m_changes.rttsChanged = true;
}

void NodeStore::setVerdict(NodeRecord& record, const diagnosis::NodeVerdict& verdict,
                           base::WallTime at) {
    const MemberState state = verdict.state();
    if (record.history.empty() || record.history.back().state() != state) {
        record.addStateSpan({at, verdict, record.incarnation});
        record.since = at;
        m_changes.statesChanged = true;
    }
    if (record.state() != state) {
        markChanged(record, State);
        m_changes.statesChanged = true;
    }
    record.verdict = verdict;
}

int NodeStore::findOrCreate(const diagnosis::MemberStatus& status) {
    const NodeName name = NodeName(status.name());
    int index = find(name);
    if (index < 0) {
        index = size();
        NodeRecord record;
        record.name = name;
        record.isLocal = isLocalName(name);
        record.since = toWallTime(status.verdictSince());
        record.verdict = status.nodeVerdict();
        record.addStateSpan({record.since, record.verdict, status.incarnation()});
        m_records.push_back(std::move(record));
        m_touchedFlags.push_back(false);
        m_index.insert(name, index);
        m_changes.statesChanged = true;
    }
    m_records[static_cast<std::size_t>(index)].pendingRemoval = false;
    markTouched(index);
    return index;
}

NodeRecord* NodeStore::findForUpdate(std::string_view name) {
    const int index = find(NodeName(name));
    if (index < 0) {
        return nullptr;
    }
    markTouched(index);
    return &m_records[static_cast<std::size_t>(index)];
}

std::vector<ReportedStateRow> NodeStore::reportedStates(const NodeName& name) const {
    const int index = find(name);
    const auto member = m_status && index >= 0 && at(index).memberStatus
                            ? m_status->matrix.findMember(at(index).memberStatus->name())
                            : std::nullopt;
    if (!member) {
        return {};
    }
    return collectReportedStates(m_status->matrix, *member, at(index),
                                 [this](base::Instant instant) { return toWallTime(instant); });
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
