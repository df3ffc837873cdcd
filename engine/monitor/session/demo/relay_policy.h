#pragma once

#include <deque>
#include <map>
#include <set>
#include <string>

#include "engine/common/base/bytes.h"
#include "engine/common/base/time.h"

namespace swimscope::session {

/// Decides for all demo nodes which raw broadcasts they gossip again.
///
/// A raw broadcast has no ID, so each node relays equal bytes once. The bytes are a new broadcast
/// when a guest sends them again after a pause. A copy from a demo node never is, so the nodes
/// cannot relay a message endlessly. Use only on the cluster's thread.
class RelayPolicy {
public:
    /// Exceeds the time between two retransmissions with every timing preset.
    static constexpr base::Duration kPause = std::chrono::milliseconds(800);

    bool isEnabled() const { return m_isEnabled; }
    void setEnabled(bool isEnabled) { m_isEnabled = isEnabled; }
    /// Records that `node` has a copy. Returns true for its first copy of the broadcast.
    bool addCopy(base::Instant now, const std::string& node, const base::Bytes& bytes,
                 bool isFromGuest);
    /// Records that the session is about to send `bytes` to `node` alone.
    void expectDirectMessage(base::Instant now, const std::string& node, const base::Bytes& bytes);
    /// Returns true once for each expected message that arrives within kPause.
    bool takeDirectMessage(base::Instant now, const std::string& node, const base::Bytes& bytes);

private:
    struct Broadcast {
        base::Instant lastGuestCopy;
        std::set<std::string> nodes{};
    };
    struct DirectMessage {
        base::Instant expiresAt;
        std::string node;
        base::Bytes bytes;
    };
    using Broadcasts = std::map<base::Bytes, Broadcast>;

    bool m_isEnabled = true;
    std::deque<DirectMessage> m_directMessages;
    Broadcasts m_broadcasts;
    /// Oldest first, at most kMaxDemoBroadcasts.
    std::deque<Broadcasts::iterator> m_order;
};

}  // namespace swimscope::session
