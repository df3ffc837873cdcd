#pragma once

#include "engine/monitor/session/live/join/local_node.h"

namespace swimscope::session {

/// Limits the harm of a first join to one member. A program can crash or hang when it parses the
/// name or metadata of a stranger, and the local node's gossip would repeat that on every node.
///
/// While the object exists, the node sends and answers probes, but starts no periodic push/pull and
/// keeps its broadcasts queued. A peer then learns of it only from a join or from another peer.
///
/// The trial has *passed* once a peer lists the node in a poll that began kTrialTime after the last
/// join. A response alone proves nothing, because a supervisor may have restarted the peer. The
/// trial has no timeout: if no peer lists the node, the connection state becomes Refused, and
/// only the user starts another trial.
///
/// The trial cannot protect the other members if the first one gossips before it crashes.
class JoinTrial {
public:
    /// Create the trial before the node dials. `node` must outlive it.
    JoinTrial(base::Instant now, LocalNode& node);
    JoinTrial(const JoinTrial&) = delete;
    ~JoinTrial();

    /// Call this after each push/pull of a join.
    void handleJoin(base::Instant now);
    /// Returns true if this list of a peer passes the trial.
    bool isPassedBy(const poller::MemberView& view) const;

private:
    LocalNode& m_node;
    base::Instant m_joinedAt;
};

}  // namespace swimscope::session
