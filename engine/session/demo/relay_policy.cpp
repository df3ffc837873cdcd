#include "engine/session/demo/relay_policy.h"

#include "engine/session/limits.h"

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

}  // namespace swimscope::session
