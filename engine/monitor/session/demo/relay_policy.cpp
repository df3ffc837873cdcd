#include "engine/monitor/session/demo/relay_policy.h"

#include <algorithm>

#include "engine/monitor/session/limits.h"

namespace swimscope::session {

bool RelayPolicy::addCopy(base::Instant now, const std::string& node, const base::Bytes& bytes,
                          bool isFromGuest) {
    const auto [entry, isNew] = m_broadcasts.try_emplace(bytes, Broadcast{now});
    if (isNew) {
        m_order.push_back(entry);
    }
    if (m_order.size() > kMaxDemoBroadcasts) {
        m_broadcasts.erase(m_order.front());
        m_order.pop_front();
    }
    Broadcast& broadcast = entry->second;
    if (isFromGuest) {
        if (now >= broadcast.lastGuestCopy + kPause) {
            broadcast.nodes.clear();
        }
        broadcast.lastGuestCopy = now;
    }
    return broadcast.nodes.insert(node).second;
}

void RelayPolicy::expectDirectMessage(base::Instant now, const std::string& node,
                                      const base::Bytes& bytes) {
    std::erase_if(m_directMessages,
                  [now](const DirectMessage& old) { return now > old.expiresAt; });
    m_directMessages.push_back({now + kPause, node, bytes});
}

bool RelayPolicy::takeDirectMessage(base::Instant now, const std::string& node,
                                    const base::Bytes& bytes) {
    const auto found = std::ranges::find_if(m_directMessages, [&](const DirectMessage& expected) {
        return now <= expected.expiresAt && expected.node == node && expected.bytes == bytes;
    });
    if (found == m_directMessages.end()) {
        return false;
    }
    m_directMessages.erase(found);
    return true;
}

}  // namespace swimscope::session
