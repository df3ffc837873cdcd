#include "engine/session/live/lost_members.h"

#include <utility>
#include <variant>

#include "engine/dialect/peek_state.h"
#include "engine/dialect/serf_places.h"
#include "engine/session/limits.h"

namespace swimscope::session {

bool LostMembers::look(const diagnosis::ClusterStatus& status) {
    std::map<std::string, base::Instant> lost;
    if (status.counts.dead + status.counts.disputed == 0) {
        m_all.clear();
        return false;
    }
    for (const diagnosis::MemberStatus& member : status.members) {
        if (member.lost() && lost.size() < kMaxLostAsked) {
            const auto known = m_all.find(std::string(member.name()));
            lost.emplace(member.name(), known == m_all.end() ? base::Instant{} : known->second);
        }
    }
    m_all = std::move(lost);
    return !m_all.empty();
}

std::vector<watch::Enquire> LostMembers::ask(base::Instant now, const base::Endpoint& answerTo) {
    std::vector<watch::Enquire> questions;
    if (!m_view) {
        return questions;
    }
    const auto state = dialect::readPeekState(m_view->userState);
    const auto* serf = std::get_if<dialect::SerfPushPull>(&state);
    if (serf == nullptr) {
        return questions;
    }
    for (auto& [name, again] : m_all) {
        if (again <= now && serf->statusLTimes.contains(name)) {
            again = now + kLostAskedAgain;
            questions.push_back({m_view->asked,
                                 dialect::askForPlace(name, serf->queryLTime, ++m_lastId, answerTo),
                                 static_cast<std::uint8_t>(dialect::SerfType::QueryResponse)});
        }
    }
    return questions;
}

std::optional<watch::SeekMember> LostMembers::heard(const watch::Heard& heard) {
    if (heard.kind != watch::GossipKind::User) {
        return std::nullopt;
    }
    const auto place = dialect::readPlace(heard.bytes);
    if (!place || m_all.erase(place->name) == 0) {
        return std::nullopt;
    }
    return watch::SeekMember{place->name, place->address};
}

}  // namespace swimscope::session
