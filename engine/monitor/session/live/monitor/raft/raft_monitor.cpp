#include "engine/monitor/session/live/monitor/raft/raft_monitor.h"

#include <algorithm>

#include "engine/monitor/diagnosis/input/raft_timing.h"
#include "engine/monitor/diagnosis/limits.h"
#include "engine/monitor/diagnosis/status/cluster_status.h"

namespace swimscope::session {

namespace {

using diagnosis::kRaftQueryInterval;

constexpr base::Duration kMaxRaftBackoff = std::chrono::minutes(5);
constexpr base::Duration kMaxKnownRaftApiBackoff = std::chrono::seconds(20);
constexpr base::Duration kFirstRaftQueryTimeout = std::chrono::milliseconds(1500);
constexpr base::Duration kRaftQueryTimeout = std::chrono::seconds(5);

bool hasRaftServers(const diagnosis::ClusterStatus& status) {
    return std::ranges::any_of(status.pools, &diagnosis::PoolSummary::hasServers);
}

/// Returns the gossip address of an agent on this host, or an empty address.
base::Endpoint findLocalAgent(const diagnosis::ClusterStatus& status,
                              std::span<const base::IpAddress> localAddresses) {
    for (const diagnosis::MemberStatus& member : status.members) {
        const base::IpAddress ip = member.address().ip.unmapped();
        const bool isLocal = ip.isLoopback() || std::ranges::count(localAddresses, ip) > 0;
        if (isLocal && member.role()->isAgent && !member.isVisitor()) {
            return member.address();
        }
    }
    return {};
}

}  // namespace

void RaftMonitor::start(base::Instant now) {
    if (m_settings.autoStart && m_settings.raftApi != kRaftApiOff) {
        m_state = {.isEnabled = true, .isStarting = true};
        m_analyzer.apply(now, m_state);
    }
}

std::vector<RaftTarget> RaftMonitor::listTargets() const {
    if (!hasRaftServers(m_analyzer.status())) {
        return {};
    }
    if (const std::optional<RaftTarget> target = parseRaftUrl(m_settings.raftApi)) {
        return {*target};
    }
    return listRaftTargets(m_analyzer.status(), m_contacts, m_environment.interfaces(),
                           m_settings.agent.httpPort);
}

void RaftMonitor::tick(base::Instant now) {
    if (!m_state.isEnabled || m_analyzer.isClosed()) {
        return;
    }
    if (!m_transport) {
        if (!hasRaftServers(m_analyzer.status())) {
            return;
        }
        m_transport = m_environment.openClientTransport(m_client);
    }
    const std::vector<RaftTarget> targets = listTargets();
    std::erase_if(m_schedules, [&](const auto& entry) {
        return now >= entry.second.queriedAt + kRaftQueryInterval &&
               std::ranges::count(targets, entry.first, &RaftTarget::agent) == 0;
    });
    for (const RaftTarget& target : targets) {
        const auto known = m_schedules.find(target.agent);
        const bool isDue = known == m_schedules.end()
                               ? m_schedules.size() < diagnosis::kMaxRaftTargets
                               : now >= known->second.queriedAt + known->second.interval;
        if (!isDue) {
            continue;
        }
        Schedule& schedule = m_schedules[target.agent];
        schedule.queriedAt = now;
        schedule.interval = std::max<base::Duration>(schedule.interval, kRaftQueryInterval);
        m_client.query(now, target,
                       m_state.isStarting ? kFirstRaftQueryTimeout : kRaftQueryTimeout);
    }
    m_transport->flush();
}

void RaftMonitor::updateSchedule(const diagnosis::RaftQueried& result) {
    Schedule& schedule = m_schedules[result.agent];
    if (!result.error) {
        schedule.hasAnswered = true;
        schedule.interval = kRaftQueryInterval;
        return;
    }
    const bool isKnownApi = schedule.hasAnswered || result.isFromUrl();
    schedule.interval =
        std::min(2 * schedule.interval, isKnownApi ? kMaxKnownRaftApiBackoff : kMaxRaftBackoff);
}

void RaftMonitor::drain(base::Instant now) {
    for (diagnosis::RaftQueried& result : m_client.takeResults()) {
        if (result.isFromUrl() && result.isFromLoopback) {
            result.urlHost = findLocalAgent(m_analyzer.status(), m_environment.interfaces());
        }
        updateSchedule(result);
        m_analyzer.apply(now, result);
    }
    if (m_state.isStarting && m_transport && m_client.isIdle()) {
        m_state.isStarting = false;
        m_analyzer.apply(now, m_state);
        m_analyzer.evaluateIfChanged(now);
    }
}

}  // namespace swimscope::session
