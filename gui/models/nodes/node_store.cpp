#include "gui/models/nodes/node_store.h"

#include <QSet>
#include <algorithm>
#include <chrono>
#include <numeric>
#include <utility>

#include "engine/apps/app_protocol.h"
#include "gui/models/common/text_format.h"
#include "gui/models/nodes/node_order.h"

namespace swimscope::gui {

namespace {

qint64 wholeMilliseconds(base::Duration duration) {
    return std::chrono::duration_cast<std::chrono::milliseconds>(duration).count();
}

diagnosis::NodeVerdict stateToVerdict(swim::State state) {
    switch (state) {
        case swim::State::Alive:
            return {diagnosis::Verdict::Alive};
        case swim::State::Suspect:
            return {diagnosis::Verdict::Suspect};
        case swim::State::Dead:
            return {diagnosis::Verdict::Dead};
        case swim::State::Left:
            return {diagnosis::Verdict::Left};
        case swim::State::Unknown:
            break;
    }
    return {};
}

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

}  // namespace

qint64 wallTime(const events::EventRecord& report) {
    return std::chrono::duration_cast<std::chrono::milliseconds>(report.wallTime.time_since_epoch())
        .count();
}

void NodeStore::apply(const events::EventRecord& report) {
    m_clock = WallClock::fromEvent(report);
    m_now = std::max(m_now, m_clock.wall);
    std::visit([&](const auto& event) { handle(report, event); }, report.event);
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
    const auto before = [this](int a, int b) { return compareNatural(at(a).name, at(b).name) < 0; };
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

std::vector<bool> NodeStore::oldestReapedMask(int count) const {
    std::vector<int> reaped;
    for (int i = 0; i < size(); ++i) {
        if (at(i).reapedAt) {
            reaped.push_back(i);
        }
    }
    std::stable_sort(reaped.begin(), reaped.end(),
                     [this](int a, int b) { return *at(a).reapedAt < *at(b).reapedAt; });
    reaped.resize(std::min(reaped.size(), static_cast<std::size_t>(std::max(0, count))));
    std::vector<bool> marked(m_records.size(), false);
    for (const int index : reaped) {
        marked[static_cast<std::size_t>(index)] = true;
    }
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

void NodeStore::handle(const events::EventRecord& report, const swim::Event& event) {
    if (report.observer == 0) {
        std::visit([&](const auto& inner) { handle(report, inner); }, event);
    }
}

void NodeStore::handle(const events::EventRecord& report, const apps::AppEvent& event) {
    if (report.observer == 0) {
        std::visit([&](const auto& inner) { handle(report, inner); }, event);
    }
}

void NodeStore::handle(const events::EventRecord& report, const events::SessionStarted& event) {
    if (report.observer != 0) {
        return;
    }
    m_localName = event.name.empty() ? QString() : TextFormat::nodeName(event.name);
    m_hasLeft = false;
    for (NodeRecord& record : m_records) {
        record.isLocal = isLocalNode(record);
    }
    if (NodeRecord* record = findForUpdate(event.name);
        record && record->state() == MemberState::Left) {
        // The record is marked as left because the local node left earlier under the same name. The
        // local node is running again, so mark it as alive.
        setVerdict(*record, stateToVerdict(swim::State::Alive), wallTime(report));
    }
}

void NodeStore::handle(const events::EventRecord&, const events::ConnectionState& event) {
    m_isRefused = event.kind == events::ConnectionState::Kind::Refused;
    if (const int index = find(m_localName); index >= 0) {
        NodeRecord& record = m_records[static_cast<std::size_t>(index)];
        if (record.isLocal != isLocalNode(record)) {
            record.isLocal = !record.isLocal;
            markTouched(index);
        }
    }
}

/// Returns true if `record` describes the local node. After a refused join, a record with the local
/// node's name usually describes another node that already uses that name.
bool NodeStore::isLocalNode(const NodeRecord& record) const {
    return isLocalName(record.name) &&
           !(m_isRefused && record.memberStatus && !record.memberStatus->isSwimscopeNode());
}

qint64 NodeStore::toWallTime(base::Instant instant) const {
    return m_clock.wall == 0 ? 0 : m_clock.toWallTime(instant);
}

void NodeStore::handle(const events::EventRecord& report, const events::ViewpointChanged& event) {
    m_localName = event.name.empty() ? QString() : TextFormat::nodeName(event.name);
    m_viewpointChanged = true;
    m_now = wallTime(report);
    for (NodeRecord& record : m_records) {
        record.isLocal = isLocalName(record.name);
        if (event.reason == events::ViewpointChanged::Reason::OtherView) {
            record.clearViewpointData();
        } else if (event.undoneFrom != base::Instant::max()) {
            record.rewindHistory(toWallTime(event.undoneFrom));
        }
        markTouched(find(record.name));
    }
    m_changes.rttsChanged = true;
    m_changes.statesChanged = true;
}

void NodeStore::handle(const events::EventRecord& report, const events::MemberListing& event) {
    if (!event.resync || report.observer != 0 || hasClusterStatus()) {
        return;
    }
    const bool viewpointChanged = std::exchange(m_viewpointChanged, false);
    QSet<QString> present;
    for (const swim::Member& member : event.members) {
        const qint64 at = wallTime(report) -
                          std::max<qint64>(0, wholeMilliseconds(report.instant - member.since));
        NodeRecord& record = *upsertMember(member, at);
        present.insert(record.name);
        setVerdict(record, stateToVerdict(member.state), at);
    }
    for (int i = 0; i < size(); ++i) {
        NodeRecord& record = m_records[static_cast<std::size_t>(i)];
        if (present.contains(record.name)) {
            continue;
        }
        if (viewpointChanged) {
            // The table has just switched to another lab node's member list. A node missing from
            // that list may never have been known to the new lab node, so remove its record instead
            // of marking it as reaped.
            markForRemoval(i);
        } else if (!record.reapedAt) {
            record.reapedAt = wallTime(report);
            m_changes.statesChanged = true;
            markTouched(i);
        }
    }
}

void NodeStore::handle(const events::EventRecord&, const events::DemoNode& event) {
    m_demo.insert(TextFormat::nodeName(event.name), event.running);
    if (NodeRecord* record = findForUpdate(event.name)) {
        record->demo = true;
        record->running = event.running;
    }
}

void NodeStore::handle(const events::EventRecord& report, const swim::NodeJoined& event) {
    applyMemberState(report, event.member);
}

void NodeStore::handle(const events::EventRecord& report, const swim::NodeRefuted& event) {
    applyMemberState(report, event.member);
}

void NodeStore::handle(const events::EventRecord& report, const swim::NodeSuspected& event) {
    if (NodeRecord* record = hasClusterStatus() ? nullptr : findForUpdate(event.member.name())) {
        record->clearSuspecters();
    }
    applySuspicion(report, event.member, event.from, event.deadline);
}

void NodeStore::handle(const events::EventRecord& report, const swim::SuspicionConfirmed& event) {
    applySuspicion(report, event.member, event.from, event.deadline);
}

void NodeStore::handle(const events::EventRecord& report, const swim::NodeDied& event) {
    applyMemberState(report, event.member);
    if (NodeRecord* record = findForUpdate(event.member.name());
        record && event.from != event.member.name()) {
        addSuspecter(*record, event.from, /*dead=*/true);
    }
}

void NodeStore::handle(const events::EventRecord& report, const swim::NodeLeft& event) {
    applyMemberState(report, event.member);
}

void NodeStore::handle(const events::EventRecord& report, const swim::NodeUpdated& event) {
    upsertMember(event.member, wallTime(report));
}

void NodeStore::handle(const events::EventRecord& report, const swim::NodeReaped& event) {
    NodeRecord* record = hasClusterStatus() ? nullptr : findForUpdate(event.name);
    if (record) {
        record->reapedAt = wallTime(report);
        m_changes.statesChanged = true;
    }
}

void NodeStore::handle(const events::EventRecord& report, const swim::ProbeAnswered& event) {
    updateLastSeen(event.node, wallTime(report));
    if (event.rtt) {
        addSample(event.node, wallTime(report), event.rtt);
    }
}

void NodeStore::handle(const events::EventRecord& report, const swim::ProbeFailed& event) {
    addSample(event.node, wallTime(report), std::nullopt);
}

void NodeStore::handle(const events::EventRecord& report, const swim::UdpBlocked& event) {
    addSample(event.node, wallTime(report), std::nullopt);
}

void NodeStore::addSample(const std::string& node, qint64 at, std::optional<base::Duration> time) {
    NodeRecord* record = findForUpdate(node);
    if (!record) {
        return;
    }
    const double rtt = time ? base::toMilliseconds(*time) : -1;
    const auto before = record->currentRtt();
    record->addSample({at, rtt});
    const auto now = record->currentRtt();
    // Highlight the cell only if the rounded value changes.
    if (before && (!now || qRound(*before * 10) != qRound(*now * 10))) {
        markChanged(*record, Rtt);
    }
    m_changes.rttsChanged = true;
}

void NodeStore::handle(const events::EventRecord&, const apps::StatusChanged& event) {
    if (NodeRecord* record = hasClusterStatus() ? nullptr : findForUpdate(event.node)) {
        record->serfStatus = TextFormat::escapeForDisplay(event.status);
    }
}

NodeRecord& NodeStore::findOrCreate(std::string_view wireName,
                                    const diagnosis::NodeVerdict& verdict, qint64 at) {
    const QString name = TextFormat::nodeName(wireName);
    int index = find(name);
    if (index < 0) {
        index = size();
        NodeRecord record;
        record.name = name;
        record.isLocal = isLocalName(name);
        record.demo = m_demo.contains(name);
        record.running = m_demo.value(name, true);
        record.firstSeen = at;
        record.since = at;
        record.verdict = verdict;
        record.addStateSpan({at, verdict, 0});
        m_records.push_back(std::move(record));
        m_touchedFlags.push_back(false);
        m_index.insert(name, index);
        m_changes.statesChanged = true;
    }
    NodeRecord& record = m_records[static_cast<std::size_t>(index)];
    record.pendingRemoval = false;
    markTouched(index);
    return record;
}

NodeRecord* NodeStore::findForUpdate(std::string_view name) {
    const int index = find(TextFormat::nodeName(name));
    if (index < 0) {
        return nullptr;
    }
    markTouched(index);
    return &m_records[static_cast<std::size_t>(index)];
}

NodeRecord* NodeStore::upsertMember(const swim::Member& member, qint64 at) {
    if (hasClusterStatus()) {
        return findForUpdate(member.name());
    }
    NodeRecord& record = findOrCreate(member.name(), stateToVerdict(member.state), at);
    m_changes.statesChanged = m_changes.statesChanged || record.reapedAt;
    record.reapedAt.reset();
    copyMemberFields(record, member);
    return &record;
}

void NodeStore::copyMemberFields(NodeRecord& record, const swim::Member& member) {
    const QString address = TextFormat::escapeForDisplay(member.identity->address().toString());
    const bool isNew = record.address.isEmpty();
    if (!isNew && record.address != address) {
        markChanged(record, Address);
    }
    if (!isNew && record.incarnation != member.incarnation) {
        markChanged(record, Incarnation);
    }
    record.address = address;
    record.incarnation = member.incarnation;
    if (isNew && record.history.size() == 1) {
        record.history.front().incarnation = member.incarnation;
    }
    record.versions = member.identity->versions();
    if (!base::equal(record.meta, member.identity->meta())) {
        if (!isNew) {
            markChanged(record, Metadata);
        }
        record.meta = base::toBytes(member.identity->meta());
        updateTags(record);
    }
}

/// Products such as Loki publish their properties in hash rings instead of node metadata, so ring
/// data is merged into the tags.
void NodeStore::updateTags(NodeRecord& record) {
    record.tags = apps::readTags(record.meta);
    if (record.memberStatus) {
        record.tags.insert(record.memberStatus->ringTags()->begin(),
                           record.memberStatus->ringTags()->end());
    }
}

void NodeStore::setVerdict(NodeRecord& record, const diagnosis::NodeVerdict& verdict, qint64 at) {
    const MemberState state = toMemberState(verdict);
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

void NodeStore::applyMemberState(const events::EventRecord& report, const swim::Member& member) {
    NodeRecord* record = upsertMember(member, wallTime(report));
    if (!record) {
        return;
    }
    if (member.state != swim::State::Suspect) {
        record->suspicionDeadline.reset();
    }
    // If the engine supplies a cluster status, node states come from that status and this event is
    // ignored. The exception is the local node's own leave, which is applied immediately.
    const bool localNodeLeft = record->isLocal && member.state == swim::State::Left;
    m_hasLeft = m_hasLeft || localNodeLeft;
    if (hasClusterStatus() && !localNodeLeft) {
        return;
    }
    if (member.state == swim::State::Alive || member.state == swim::State::Left) {
        record->clearSuspecters();
    }
    setVerdict(*record, stateToVerdict(member.state), wallTime(report));
}

/// Records that `from` suspects the node or declared it dead. Does nothing if the engine supplies a
/// cluster status. The suspicion's source is Direct if `from` is the local node, and Gossip
/// otherwise.
void NodeStore::addSuspecter(NodeRecord& record, const std::string& from, bool dead) {
    if (!hasClusterStatus() && !from.empty()) {
        const QString suspecter = TextFormat::nodeName(from);
        record.addSuspecter(
            {suspecter,
             isLocalName(suspecter) ? Suspecter::Source::Direct : Suspecter::Source::Gossip, dead});
    }
}

void NodeStore::applySuspicion(const events::EventRecord& report, const swim::Member& member,
                               const std::string& from, base::Instant deadline) {
    applyMemberState(report, member);
    if (NodeRecord* record = findForUpdate(member.name())) {
        addSuspecter(*record, from, /*dead=*/false);
        record->suspicionDeadline = wallTime(report) + wholeMilliseconds(deadline - report.instant);
    }
}

void NodeStore::handle(const events::EventRecord& report, const poller::PollerEvent& event) {
    if (const auto* pinged = std::get_if<poller::PingCompleted>(&event)) {
        if (pinged->rtt) {
            updateLastSeen(pinged->node, wallTime(report));
        }
        addSample(pinged->node, wallTime(report), pinged->rtt);
    }
}

/// Compares the new status with the previous one in a single pass, which is possible because both
/// member lists are sorted by name. An unchanged member is the same object in both lists, so a
/// pointer comparison is enough to skip it.
void NodeStore::handle(const events::EventRecord&, const events::StatusUpdated& event) {
    const diagnosis::ClusterStatusRef before = std::exchange(m_status, event.status);
    const std::vector<int> recordIndices = std::exchange(m_recordIndices, {});
    m_recordIndices.reserve(m_status->members.size());
    std::size_t old = 0;
    const auto dropUntil = [&](std::optional<std::string_view> name) {
        while (old < recordIndices.size() && (!name || before->members[old].name() < *name)) {
            markForRemoval(recordIndices[old++]);
        }
    };
    for (const diagnosis::MemberStatus& status : m_status->members) {
        if (old < recordIndices.size() && before->members[old] == status) {
            m_recordIndices.push_back(recordIndices[old++]);
            continue;
        }
        dropUntil(status.name());
        old += old < recordIndices.size() && before->members[old].name() == status.name() ? 1 : 0;
        NodeRecord& record =
            findOrCreate(status.name(), status.nodeVerdict(), toWallTime(status.verdictSince()));
        m_recordIndices.push_back(static_cast<int>(&record - m_records.data()));
        // Do not let the cluster status change whether the local node is shown as left. Only the
        // local node's own events decide that, because peers may still list it as left after it has
        // rejoined.
        if (!record.isLocal || (!m_hasLeft && status.verdict() != diagnosis::Verdict::Left)) {
            applyStatus(record, status);
        }
    }
    dropUntil(std::nullopt);
    if (!before) {
        for (int i = 0; i < size(); ++i) {
            if (!at(i).memberStatus) {
                markForRemoval(i);
            }
        }
    }
    m_changes.connectionChanged =
        m_changes.connectionChanged ||
        m_connectionLostSince.has_value() != m_status->connectionLostSince.has_value();
    m_connectionLostSince = m_status->connectionLostSince
                                ? std::optional(toWallTime(*m_status->connectionLostSince))
                                : std::nullopt;
}

void NodeStore::applyStatus(NodeRecord& record, const diagnosis::MemberStatus& status) {
    const std::optional<diagnosis::MemberStatus> before =
        std::exchange(record.memberStatus, status);
    record.isPolled = m_localName.isEmpty();
    record.isLocal = isLocalNode(record);
    record.serfStatus = TextFormat::escapeForDisplay(std::string(status.serfStatus()));
    const bool same = before && before->identity() == status.identity() &&
                      before->incarnation() == status.incarnation();
    if (status.wasEverListed() && !same) {
        copyMemberFields(record, swim::Member{status.identity(), status.incarnation()});
    } else if (!status.wasEverListed()) {
        record.address = status.address().ip.empty()
                             ? QString()
                             : TextFormat::escapeForDisplay(status.address().toString());
        record.incarnation = status.incarnation();
    }
    if (!(status.ringTags() == (before ? before->ringTags() : base::Shared<apps::Tags>()))) {
        updateTags(record);
        if (before) {
            markChanged(record, Metadata);
        }
    }
    m_changes.statesChanged =
        m_changes.statesChanged || record.reapedAt.has_value() != status.reapedSince().has_value();
    record.reapedAt =
        status.reapedSince() ? std::optional(toWallTime(*status.reapedSince())) : std::nullopt;
    record.isReapTimeEstimated = status.isReapTimeEstimated();
    if (status.lastResponseTime()) {
        const qint64 at = toWallTime(*status.lastResponseTime());
        record.lastSeen = std::max(record.lastSeen.value_or(at), at);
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

void NodeStore::markForRemoval(int index) {
    if (index >= 0) {
        m_records[static_cast<std::size_t>(index)].pendingRemoval = true;
        m_changes.pendingRemovalMask = true;
        markTouched(index);
    }
}

void NodeStore::handle(const events::EventRecord&, const diagnosis::SuspectedNode& event) {
    if (event.suspicions.empty()) {
        m_suspicions.erase(event.node);
    } else {
        m_suspicions[event.node] = event.suspicions;
    }
    if (NodeRecord* record = findForUpdate(event.node); record && record->memberStatus) {
        updateSuspecters(*record);
    }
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
                record.addSuspecter({TextFormat::nodeName(suspicion.suspecter),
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
            {TextFormat::nodeName(suspecter),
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

void NodeStore::updateLastSeen(const std::string& node, qint64 at) {
    if (NodeRecord* record = findForUpdate(node)) {
        record->lastSeen = std::max(record->lastSeen.value_or(at), at);
    }
}

std::vector<ReportedStateRow> NodeStore::reportedStates(const QString& name) const {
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

void NodeStore::markChanged(const NodeRecord& record, Field field) {
    m_changes.changedFields[static_cast<int>(&record - m_records.data())] |= field;
}

void NodeStore::markTouched(int index) {
    if (!m_touchedFlags[static_cast<std::size_t>(index)]) {
        m_touchedFlags[static_cast<std::size_t>(index)] = true;
        m_changes.touched.push_back(index);
    }
}

}  // namespace swimscope::gui
