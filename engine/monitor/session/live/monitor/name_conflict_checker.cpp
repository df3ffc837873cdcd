#include "engine/monitor/session/live/monitor/name_conflict_checker.h"

#include <algorithm>

#include "engine/monitor/poller/doctor/check_analysis.h"

namespace swimscope::session {

void NameConflictChecker::handleConflict(base::Instant now,
                                         const swim::NodeNameConflict& conflict) {
    if (m_conflicts.size() < kMaxConflicts && m_poller.contacts()->canContact(conflict.other)) {
        m_conflicts.try_emplace({std::string(conflict.existing.name()), conflict.other},
                                Conflict{conflict.existing.identity->address(), now});
    }
}

void NameConflictChecker::handleCheck(const poller::EndpointChecked& checked) {
    const auto found = std::ranges::find_if(m_conflicts, [&checked](const auto& item) {
        return item.second.pendingCheck == checked.id;
    });
    if (found == m_conflicts.end()) {
        return;
    }
    const auto& [name, claimedAddress] = found->first;
    Conflict& conflict = found->second;
    if (!poller::isExpectedNodeConfirmed(*checked.result)) {
        return;
    }
    if (checked.result->address == claimedAddress) {
        conflict.remainingRounds = kMaxFailedRounds;
    } else if (admitHost(claimedAddress.ip)) {
        conflict.pendingCheck = check(name, claimedAddress);
    }
}

void NameConflictChecker::tick(base::Instant now) {
    std::erase_if(m_conflicts, [now](const auto& item) {
        return item.second.remainingRounds == 0 && now >= item.second.due + kCooldown;
    });
    const auto next = std::ranges::find_if(m_conflicts, [now](const auto& item) {
        return item.second.remainingRounds > 0 && now >= item.second.due;
    });
    if (next == m_conflicts.end()) {
        return;
    }
    Conflict& conflict = next->second;
    // A round counts as failed until it succeeds, because the poller can refuse or cancel a check.
    --conflict.remainingRounds;
    conflict.due = now + kRoundInterval;
    conflict.pendingCheck = check(next->first.first, conflict.memberAddress);
}

poller::PollerCommandId NameConflictChecker::check(const std::string& name,
                                                   const base::Endpoint& address) {
    return m_poller.submitInternal(poller::CheckEndpoint{
        .address = address.toString(), .name = name, .scope = poller::CheckScope::Protocol});
}

bool NameConflictChecker::admitHost(const base::IpAddress& ip) {
    if (m_contactedHosts.size() < kMaxHosts) {
        m_contactedHosts.insert(ip);
    }
    return m_contactedHosts.contains(ip);
}

}  // namespace swimscope::session
