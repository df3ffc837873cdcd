#pragma once

#include <algorithm>
#include <cstddef>
#include <deque>
#include <limits>
#include <string>
#include <tuple>
#include <utility>

#include "engine/apps/event.h"

namespace swimscope::session {

/// The user events that this session has told or sent. Whoever joins again is handed what members
/// remember once more (protocol.md 8.2), and nothing of that is news.
class UserEventDeduplicator {
public:
    /// False when it was told before, or is our own that comes back.
    bool add(const apps::UserEvent& event) {
        Key key(event.lamport, event.name, std::string(base::asText(event.payload)));
        if (event.historical && std::find(m_seen.begin(), m_seen.end(), key) != m_seen.end()) {
            return false;
        }
        const Key local(kUnknownTime, std::get<1>(key), std::get<2>(key));
        const auto match =
            event.historical ? std::find(m_seen.begin(), m_seen.end(), local) : m_seen.end();
        const bool isNew = match == m_seen.end();
        if (!isNew) {
            m_seen.erase(match);
        }
        remember(std::move(key));
        return isNew;
    }
    /// We sent it; when by Serf's clock is not known.
    void recordSent(const std::string& name, base::BytesView payload) {
        remember({kUnknownTime, name, std::string(base::asText(payload))});
    }

private:
    using Key = std::tuple<std::uint64_t, std::string, std::string>;
    /// No event has this time.
    static constexpr std::uint64_t kUnknownTime = std::numeric_limits<std::uint64_t>::max();
    /// As many as a Serf agent remembers.
    static constexpr std::size_t kCapacity = 512;

    void remember(Key key) {
        m_seen.push_back(std::move(key));
        if (m_seen.size() > kCapacity) {
            m_seen.pop_front();
        }
    }

    std::deque<Key> m_seen;
};

/// What a session tells once.
struct OneTimeState {
    UserEventDeduplicator userEvents;
    /// What measuring links sends, to whoever only peeks.
    bool measurementConfirmed = false;
};

}  // namespace swimscope::session
