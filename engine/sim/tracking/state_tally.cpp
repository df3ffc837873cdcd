#include "engine/sim/tracking/state_tally.h"

#include <algorithm>

#include "engine/sim/limits.h"

namespace swimscope::sim {

void StateTally::setState(HostId observer, HostId subject, swim::State state) {
    if (m_states.size() < observer) {
        m_states.resize(observer);
    }
    if (m_stateCounts.size() < subject) {
        m_stateCounts.resize(subject);
    }
    auto& states = m_states[indexOf(observer)];
    auto& counts = m_stateCounts[indexOf(subject)];
    const auto found = states.find(subject);
    if (found != states.end()) {
        --counts[static_cast<std::size_t>(found->second)];
        --m_size;
        states.erase(found);
    }
    markListed(observer, subject);
    ++m_changes;
    if (state == swim::State::Alive) {
        return;
    }
    if (m_size >= kMaxTrackedStates) {
        m_overflowed = true;
        return;
    }
    states.emplace(subject, state);
    ++counts[static_cast<std::size_t>(state)];
    ++m_size;
}

void StateTally::markUnlisted(HostId observer, HostId subject) {
    setState(observer, subject, swim::State::Alive);
    if (m_size >= kMaxTrackedStates) {
        m_overflowed = true;
        return;
    }
    m_unlistedBy.resize(std::max<std::size_t>(m_unlistedBy.size(), observer));
    m_unlisted.resize(std::max<std::size_t>(m_unlisted.size(), subject));
    m_unlistedBy[indexOf(observer)].insert(subject);
    ++m_unlisted[indexOf(subject)];
    ++m_size;
}

void StateTally::markNotYetListed(HostId observer, HostId subject) {
    m_newcomers.insert(subject);
    markUnlisted(observer, subject);
}

void StateTally::markListed(HostId observer, HostId subject) {
    if (observer <= m_unlistedBy.size() && m_unlistedBy[indexOf(observer)].erase(subject) > 0) {
        --m_unlisted[indexOf(subject)];
        --m_size;
    }
}

void StateTally::clearObserver(HostId observer) {
    if (observer <= m_unlistedBy.size()) {
        auto& subjects = m_unlistedBy[indexOf(observer)];
        for (const HostId subject : subjects) {
            --m_unlisted[indexOf(subject)];
        }
        m_size -= subjects.size();
        m_changes += subjects.size();
        subjects.clear();
    }
    if (observer > m_states.size()) {
        return;
    }
    auto& states = m_states[indexOf(observer)];
    for (const auto& [subject, state] : states) {
        --m_stateCounts[indexOf(subject)][static_cast<std::size_t>(state)];
    }
    m_size -= states.size();
    m_changes += states.size();
    states.clear();
}

const std::array<std::uint32_t, 4>& StateTally::stateCounts(HostId subject) const {
    static constexpr std::array<std::uint32_t, 4> kNone{};
    return indexOf(subject) < m_stateCounts.size() ? m_stateCounts[indexOf(subject)] : kNone;
}

std::uint32_t StateTally::unlistedCount(HostId subject) const {
    return indexOf(subject) < m_unlisted.size() ? m_unlisted[indexOf(subject)] : 0;
}

const std::map<HostId, swim::State>& StateTally::reportedStates(HostId observer) const {
    static const std::map<HostId, swim::State> kNone;
    return indexOf(observer) < m_states.size() ? m_states[indexOf(observer)] : kNone;
}

const std::set<HostId>& StateTally::unlistedMembers(HostId observer) const {
    static const std::set<HostId> kNone;
    return indexOf(observer) < m_unlistedBy.size() ? m_unlistedBy[indexOf(observer)] : kNone;
}

}  // namespace swimscope::sim
