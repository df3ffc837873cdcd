#pragma once

#include <algorithm>
#include <cstddef>
#include <deque>
#include <limits>
#include <string>
#include <tuple>
#include <utility>

#include "engine/node/app_protocols/event.h"

namespace swimscope::session {

/// Tracks the user events that this session has reported or sent. Serf replays recent events to a
/// node that rejoins (protocol.md 8.2), and those must not be reported again.
class UserEventDeduplicator {
public:
    /// Records an event. Returns false if the event is a replay of one that this session has
    /// already reported or sent.
    bool add(const app_protocols::UserEvent& event) {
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
        insert(std::move(key));
        return isNew;
    }
    /// Records an event sent by this session. Its Lamport time is not known yet.
    void recordSent(const std::string& name, base::BytesView payload) {
        insert({kUnknownTime, name, std::string(base::asText(payload))});
    }

private:
    using Key = std::tuple<std::uint64_t, std::string, std::string>;
    /// Placeholder Lamport time for sent events. No real event has this value.
    static constexpr std::uint64_t kUnknownTime = std::numeric_limits<std::uint64_t>::max();
    /// Matches the size of a Serf agent's event buffer.
    static constexpr std::size_t kCapacity = 512;

    void insert(Key key) {
        m_seen.push_back(std::move(key));
        if (m_seen.size() > kCapacity) {
            m_seen.pop_front();
        }
    }

    std::deque<Key> m_seen;
};

}  // namespace swimscope::session
