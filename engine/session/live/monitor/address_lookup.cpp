#include "engine/session/live/monitor/address_lookup.h"

#include <utility>
#include <variant>

#include "engine/apps/user_state.h"
#include "engine/session/limits.h"

namespace swimscope::session {

bool AddressLookup::update(const diagnosis::ClusterStatus& status) {
    std::map<std::string, base::Instant> pending;
    if (status.counts.dead + status.counts.disputed == 0) {
        m_nextQuery.clear();
        return false;
    }
    for (const diagnosis::MemberStatus& member : status.members) {
        if (member.isDeadWithoutAddress() && pending.size() < kMaxLookups) {
            const auto known = m_nextQuery.find(std::string(member.name()));
            pending.emplace(member.name(),
                            known == m_nextQuery.end() ? base::Instant{} : known->second);
        }
    }
    m_nextQuery = std::move(pending);
    return !m_nextQuery.empty();
}

std::vector<poller::SendAppQuery> AddressLookup::takeDueQueries(base::Instant now,
                                                                const base::Endpoint& replyTo) {
    std::vector<poller::SendAppQuery> queries;
    if (!m_view) {
        return queries;
    }
    const auto state = apps::decodeUserState(m_view->userState);
    const auto* serf = std::get_if<apps::SerfPushPull>(&state);
    if (serf == nullptr) {
        return queries;
    }
    for (auto& [name, due] : m_nextQuery) {
        if (due <= now && serf->statusLTimes.contains(name)) {
            due = now + kLookupRetry;
            queries.push_back(
                {m_view->address,
                 apps::encodeAddressQuery(name, serf->queryLTime, ++m_lastId, replyTo),
                 static_cast<std::uint8_t>(apps::SerfType::QueryResponse)});
        }
    }
    return queries;
}

std::optional<poller::AddFormerMember> AddressLookup::handleResponse(
    const apps::SerfMemberAddress& member) {
    if (m_nextQuery.erase(member.name) == 0) {
        return std::nullopt;
    }
    return poller::AddFormerMember{member.name, member.address};
}

}  // namespace swimscope::session
