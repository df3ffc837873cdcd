#include "engine/sim/tracking/coverage_counter.h"

#include <utility>
#include <variant>

#include "engine/sim/limits.h"
#include "engine/swim/membership/member_table.h"

namespace swimscope::sim {

CoverageCounter::CoverageCounter(const Cluster& cluster, TrackedUpdate tracked)
    : m_cluster(cluster),
      m_update(std::move(tracked)),
      m_statuses(cluster.size(), UpdateStatus::Missing) {
    if (m_update.kind == UpdateKind::Text) {
        m_statuses[indexOf(m_update.origin)] = UpdateStatus::Received;
    }
    recount();
    recordSample();
}

void CoverageCounter::handleEvent(HostId observer, const swim::Event& event) {
    markDirty(observer);
    const auto* text = std::get_if<swim::MessageReceived>(&event);
    if (m_update.kind == UpdateKind::Text && text != nullptr &&
        base::asText(text->bytes) == m_update.text && indexOf(observer) < m_statuses.size()) {
        UpdateStatus& status = m_statuses[indexOf(observer)];
        m_informed +=
            status == UpdateStatus::Missing && m_cluster.truth().host(observer).isActive() ? 1 : 0;
        status = UpdateStatus::Received;
    }
}

void CoverageCounter::markDirty(HostId host) {
    if (indexOf(host) < m_statuses.size() && m_statuses[indexOf(host)] == UpdateStatus::Missing) {
        m_dirty.push_back(host);
    }
}

CoverageCounter::UpdateStatus CoverageCounter::lookUpStatus(HostId host) const {
    const swim::MemberTable& table = m_cluster.host(host).node().table();
    const swim::Slot slot = table.find(m_update.subjectName);
    return slot == swim::MemberTable::kNone
               ? UpdateStatus::Missing
               : classifyEntry(host, table.state(slot), table.incarnation(slot));
}

CoverageCounter::UpdateStatus CoverageCounter::classifyEntry(HostId host, swim::State state,
                                                             std::uint32_t incarnation) const {
    if (incarnation < m_update.incarnation) {
        return UpdateStatus::Missing;
    }
    const bool newer = incarnation > m_update.incarnation;
    // If the host lists the member with a higher incarnation than the tracked update has, count the
    // update as superseded, not received. The exception is the member itself: it raises its
    // incarnation to refute the update, so it must have received it.
    UpdateStatus other = UpdateStatus::Missing;
    if (newer) {
        other = host == m_update.subject ? UpdateStatus::Received : UpdateStatus::Superseded;
    }
    const bool deadOrLeft = state == swim::State::Dead || state == swim::State::Left;
    switch (m_update.kind) {
        case UpdateKind::Alive:
        case UpdateKind::Meta:
            return UpdateStatus::Received;
        case UpdateKind::Suspect:
            return !newer && (deadOrLeft || state == swim::State::Suspect) ? UpdateStatus::Received
                                                                           : other;
        case UpdateKind::Dead:
        case UpdateKind::Left:
            return deadOrLeft ? UpdateStatus::Received : other;
        case UpdateKind::Text:
            break;
    }
    return UpdateStatus::Missing;
}

void CoverageCounter::recount() {
    m_recount = false;
    m_nextCount = m_cluster.now() + kCoverageInterval;
    m_statuses.resize(m_cluster.size(), UpdateStatus::Missing);
    m_informed = 0;
    m_members = 0;
    m_superseded = 0;
    for (std::size_t i = 0; i < m_statuses.size(); ++i) {
        const auto host = static_cast<HostId>(i + 1);
        if (!m_cluster.truth().host(host).isActive()) {
            m_statuses[i] = UpdateStatus::Missing;
            continue;
        }
        if (m_statuses[i] != UpdateStatus::Received && m_update.kind != UpdateKind::Text) {
            m_statuses[i] = lookUpStatus(host);
        }
        ++m_members;
        m_informed += m_statuses[i] == UpdateStatus::Received ? 1 : 0;
        m_superseded += m_statuses[i] == UpdateStatus::Superseded ? 1 : 0;
    }
}

std::vector<HostId> CoverageCounter::informedHosts() const {
    std::vector<HostId> found;
    for (std::size_t i = 0; i < m_statuses.size(); ++i) {
        if (m_statuses[i] == UpdateStatus::Received) {
            found.push_back(static_cast<HostId>(i + 1));
        }
    }
    return found;
}

void CoverageCounter::update() {
    if (m_recount || m_cluster.now() >= m_nextCount) {
        m_dirty.clear();
        recount();
        return recordSample();
    }
    for (const HostId host : m_dirty) {
        UpdateStatus& status = m_statuses[indexOf(host)];
        if (status != UpdateStatus::Missing || m_update.kind == UpdateKind::Text ||
            !m_cluster.truth().host(host).isActive()) {
            continue;
        }
        status = lookUpStatus(host);
        m_informed += status == UpdateStatus::Received ? 1 : 0;
        m_superseded += status == UpdateStatus::Superseded ? 1 : 0;
    }
    m_dirty.clear();
    recordSample();
}

void CoverageCounter::recordSample() {
    const CoverageSample now{m_cluster.now() - m_update.startedAt, m_informed, m_members};
    if (!m_samples.empty() && m_samples.back().informed == now.informed &&
        m_samples.back().members == now.members) {
        return;
    }
    if (!m_samples.empty() && m_samples.back().elapsed == now.elapsed) {
        m_samples.back() = now;
    } else {
        m_samples.push_back(now);
    }
}

}  // namespace swimscope::sim
