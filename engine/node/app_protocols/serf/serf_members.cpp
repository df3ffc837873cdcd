#include "engine/node/app_protocols/serf/serf_members.h"

#include <iterator>

#include "engine/node/app_protocols/limits.h"
#include "engine/node/swim/limits.h"

namespace swimscope::app_protocols {

namespace {

constexpr base::Duration kRecentIntentTimeout = std::chrono::minutes(5);
/// How long a member is retained after memberlist has reaped it. The period spans several push/pull
/// intervals, so that peers can still learn that the member left.
constexpr base::Duration kReapedRetention = std::chrono::minutes(5);

bool isLiveStatus(SerfStatus status) {
    return status == SerfStatus::Alive || status == SerfStatus::Leaving;
}

}  // namespace

void SerfMembers::setStatus(const std::string& name, Row& row, SerfStatus status) {
    if (row.status == status) {
        return;
    }
    m_liveCount = m_liveCount + (isLiveStatus(status) ? 1 : 0) - (isLiveStatus(row.status) ? 1 : 0);
    row.status = status;
    m_changes.push_back({name, status});
}

void SerfMembers::handleJoined(base::Instant now, const std::string& name) {
    const auto known = m_members.find(name);
    if (known != m_members.end()) {
        known->second.reapedAt.reset();
        known->second.pruned = false;
        setStatus(name, known->second, SerfStatus::Alive);
        return;
    }
    if (m_members.size() >= kMaxSerfMembers) {
        pruneReapedMembers(now);
    }
    if (m_members.size() >= kMaxSerfMembers) {
        return;
    }
    Row row;
    expireIntents(now);
    if (const auto recent = m_recent.find(name); recent != m_recent.end()) {
        row.ltime = recent->second.ltime;
        row.status = recent->second.leave ? SerfStatus::Leaving : SerfStatus::Alive;
        m_recent.erase(recent);
    }
    ++m_liveCount;
    m_changes.push_back({name, row.status});
    m_members.emplace(name, row);
}

void SerfMembers::handleDeadOrLeft(const std::string& name) {
    const auto known = m_members.find(name);
    if (known == m_members.end()) {
        return;
    }
    if (known->second.status == SerfStatus::Leaving) {
        setStatus(name, known->second, SerfStatus::Left);
    } else if (known->second.status == SerfStatus::Alive) {
        setStatus(name, known->second, SerfStatus::Failed);
    }
}

void SerfMembers::handleReaped(base::Instant now, const std::string& name) {
    if (const auto known = m_members.find(name); known != m_members.end()) {
        known->second.reapedAt = now;
    }
}

void SerfMembers::pruneReapedMembers(base::Instant now) {
    std::erase_if(m_members, [now](const auto& entry) {
        return entry.second.reapedAt && now - *entry.second.reapedAt > kReapedRetention;
    });
}

std::map<std::string, std::uint64_t> SerfMembers::leftMembers(base::Instant now,
                                                              std::size_t limit) {
    pruneReapedMembers(now);
    std::map<std::string, std::uint64_t> all;
    for (const auto& [name, row] : m_members) {
        if (row.status == SerfStatus::Left && !row.pruned && all.size() < limit) {
            all.emplace(name, row.ltime);
        }
    }
    return all;
}

SerfMembers::IntentAction SerfMembers::handleLeaveIntent(base::Instant now,
                                                         const SerfLeave& intent) {
    if (intent.node.size() > swim::kMaxNameBytes) {
        return IntentAction::Ignore;
    }
    const auto known = m_members.find(intent.node);
    if (known == m_members.end()) {
        return bufferIntent(now, intent.node, intent.ltime, /*leave=*/true);
    }
    Row& row = known->second;
    if (intent.ltime <= row.ltime) {
        return IntentAction::Ignore;
    }
    if (intent.node == m_self && row.status == SerfStatus::Alive) {
        return IntentAction::Refute;
    }
    row.ltime = intent.ltime;
    if (intent.prune) {
        row.pruned = true;
    }
    if (row.status == SerfStatus::Alive) {
        setStatus(intent.node, row, SerfStatus::Leaving);
    } else if (row.status == SerfStatus::Failed) {
        setStatus(intent.node, row, SerfStatus::Left);
    }
    return IntentAction::Rebroadcast;
}

SerfMembers::IntentAction SerfMembers::handleJoinIntent(base::Instant now, const SerfJoin& intent) {
    if (intent.node.size() > swim::kMaxNameBytes) {
        return IntentAction::Ignore;
    }
    const auto known = m_members.find(intent.node);
    if (known == m_members.end()) {
        return bufferIntent(now, intent.node, intent.ltime, /*leave=*/false);
    }
    Row& row = known->second;
    if (intent.ltime <= row.ltime) {
        return IntentAction::Ignore;
    }
    row.ltime = intent.ltime;
    if (row.status == SerfStatus::Leaving && intent.node != m_self) {
        row.pruned = false;
        setStatus(intent.node, row, SerfStatus::Alive);
    }
    return IntentAction::Rebroadcast;
}

void SerfMembers::markSelfLeaving(std::uint64_t ltime) {
    const auto self = m_members.find(m_self);
    if (self != m_members.end()) {
        self->second.ltime = ltime;
        setStatus(m_self, self->second, SerfStatus::Leaving);
    }
}

SerfMembers::IntentAction SerfMembers::bufferIntent(base::Instant now, const std::string& name,
                                                    std::uint64_t ltime, bool leave) {
    if (name.size() > kMaxSerfNameBytes) {
        return IntentAction::Ignore;
    }
    // One push/pull state can contain many thousands of intents.
    if (m_intentsExpiredAt != now) {
        m_intentsExpiredAt = now;
        expireIntents(now);
    }
    const auto known = m_recent.find(name);
    const bool exceedsLimit = known == m_recent.end() && m_recent.size() >= kMaxRecentIntents;
    const bool isStale = known != m_recent.end() && ltime <= known->second.ltime;
    if (exceedsLimit || isStale) {
        return IntentAction::Ignore;
    }
    m_recent[name] = RecentIntent{ltime, leave, now};
    return IntentAction::Rebroadcast;
}

void SerfMembers::expireIntents(base::Instant now) {
    std::erase_if(m_recent, [now](const auto& entry) {
        return now - entry.second.receivedAt > kRecentIntentTimeout;
    });
}

std::optional<SerfStatus> SerfMembers::status(std::string_view name) const {
    const auto known = m_members.find(name);
    if (known == m_members.end()) {
        return std::nullopt;
    }
    return known->second.status;
}

std::uint64_t SerfMembers::statusLTime(std::string_view name) const {
    const auto known = m_members.find(name);
    return known == m_members.end() ? 0 : known->second.ltime;
}

bool SerfMembers::hasLivePeers() const {
    const auto self = m_members.find(m_self);
    const bool selfIsLive = self != m_members.end() && isLiveStatus(self->second.status);
    return m_liveCount > (selfIsLive ? 1u : 0u);
}

std::vector<std::string> SerfMembers::livePeers(std::size_t limit) const {
    std::vector<std::string> names;
    for (const auto& [name, row] : m_members) {
        if (names.size() < limit && name != m_self && isLiveStatus(row.status)) {
            names.push_back(name);
        }
    }
    return names;
}

void SerfMembers::takeChanges(std::vector<AppEvent>& out) {
    out.insert(out.end(), std::make_move_iterator(m_changes.begin()),
               std::make_move_iterator(m_changes.end()));
    m_changes.clear();
}

}  // namespace swimscope::app_protocols
