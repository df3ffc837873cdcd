#include "engine/sim/tracking/state_recorder.h"

#include <algorithm>
#include <map>

#include "engine/sim/limits.h"
#include "engine/swim/membership/member_table.h"

namespace swimscope::sim {

namespace {

bool isSameState(const TraceStateChange& first, const TraceStateChange& other) {
    return first.state == other.state && first.incarnation == other.incarnation;
}

/// Returns the entries within the time window, ordered by time. The result begins with the entry
/// that was current for each host at the start of the window.
template <typename Entry>
std::vector<Entry> sliceWindow(const std::vector<Entry>& all, base::Instant from,
                               base::Instant until, HostId Entry::*hostField) {
    std::map<HostId, Entry> first;
    std::vector<Entry> later;
    for (const Entry& entry : all) {
        if (entry.at <= from) {
            first.insert_or_assign(entry.*hostField, entry);
        } else if (entry.at <= until) {
            later.push_back(entry);
        }
    }
    std::vector<Entry> result;
    for (auto& [host, entry] : first) {
        entry.at = from;
        result.push_back(entry);
    }
    result.insert(result.end(), later.begin(), later.end());
    return result;
}

}  // namespace

StateRecorder::StateRecorder(const Cluster& cluster, HostId subject)
    : m_cluster(cluster), m_subject(subject) {
    scanAllHosts();
}

void StateRecorder::update() {
    for (const HostId host : m_dirty) {
        if (!isAttachedMachine(host)) {
            updateState(host);
        }
    }
    m_dirty.clear();
    if (m_cluster.now() >= m_nextFullScan) {
        scanAllHosts();
    }
}

TraceStateChange StateRecorder::lookUpState(HostId id) const {
    TraceStateChange entry{m_cluster.now(), id, std::nullopt, 0};
    if (isAttachedMachine(id) || !m_cluster.host(id).isRunning()) {
        return entry;
    }
    const swim::MemberTable& table = m_cluster.host(id).node().table();
    if (const swim::Slot slot = table.find(m_name); slot != swim::MemberTable::kNone) {
        entry.state = table.state(slot);
        entry.incarnation = table.incarnation(slot);
    }
    return entry;
}

void StateRecorder::updateState(HostId host) {
    const TraceStateChange now = lookUpState(host);
    const std::size_t index = indexOf(host);
    if (index < m_lastStates.size() && isSameState(m_lastStates[index], now)) {
        return;
    }
    if (index >= m_lastStates.size()) {
        m_lastStates.resize(index + 1);
    }
    m_lastStates[index] = now;
    if (m_stateChanges.size() < kMaxTraceChanges) {
        m_stateChanges.push_back(now);
        ++m_changes;
    }
}

void StateRecorder::scanAllHosts() {
    recordHostStatusChanges();
    // The subject may be added to the cluster after recording has started.
    if (m_name.empty() && indexOf(m_subject) < m_cluster.size()) {
        m_name = m_cluster.host(m_subject).name();
    }
    m_nextFullScan = m_cluster.now() + kCoverageInterval;
    for (std::size_t i = 0; i < m_cluster.size(); ++i) {
        updateState(static_cast<HostId>(i + 1));
    }
}

void StateRecorder::recordHostStatusChanges() {
    for (std::size_t i = 0; i < m_cluster.size(); ++i) {
        const auto host = static_cast<HostId>(i + 1);
        const HostStatus now = hostStatus(m_cluster, host);
        if (i < m_lastStatuses.size() && m_lastStatuses[i] == now) {
            continue;
        }
        m_lastStatuses.resize(std::max(m_lastStatuses.size(), i + 1));
        m_lastStatuses[i] = now;
        if (m_statusChanges.size() < kMaxTraceChanges) {
            m_statusChanges.push_back({m_cluster.now(), host, now});
            ++m_changes;
        }
    }
}

void StateRecorder::discardBefore(base::Instant when) {
    m_stateChanges =
        sliceWindow(m_stateChanges, when, base::Instant::max(), &TraceStateChange::observer);
    m_statusChanges =
        sliceWindow(m_statusChanges, when, base::Instant::max(), &TraceStatusChange::host);
}

void StateRecorder::fillTrace(MessageTrace& trace) const {
    const base::Instant from = trace.window.from;
    trace.stateChanges =
        sliceWindow(m_stateChanges, from, trace.until, &TraceStateChange::observer);
    trace.statusChanges = sliceWindow(m_statusChanges, from, trace.until, &TraceStatusChange::host);
}

}  // namespace swimscope::sim
