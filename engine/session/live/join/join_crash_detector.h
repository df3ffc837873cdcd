#pragma once

#include <optional>
#include <string>
#include <vector>

#include "engine/base/address.h"
#include "engine/base/time.h"
#include "engine/diagnosis/cluster_status_ref.h"
#include "engine/poller/event.h"
#include "engine/poller/member_view.h"
#include "engine/swim/event.h"

namespace swimscope::session {

/// Detects that a join has crashed nodes of an unknown program. Performs no I/O.
///
/// A *join* is a push/pull that the local node has completed in order to join, and its other side
/// is a *contacted* peer. A peer is *watched* if it has returned a member list at most
/// kWatchedPeerAge before the join, and all later polls show it alive, or if it responds
/// after the join. A watched peer has *crashed* if its port refuses a connection within
/// kJoinCrashWindow after the join, unless it has left.
///
/// 1. The join is the likely cause if all contacted peers have crashed, or at least two peers and
///    a quarter of the watched ones. Fewer crashes are ordinary failures of a running cluster.
/// 2. A timeout is no evidence, because it also occurs when this host loses the network.
/// 3. A crash still counts after the port has opened again, because a supervisor may restart the
///    program at once. For the same reason, the contacted peers are polled right after the join.
/// 4. Every join starts a new window, including an automatic rejoin. The restarted program may be
///    a different version.
class JoinCrashDetector {
public:
    /// Call these two for all polls of the session, also while it has no local node. `self` is the
    /// name of the local node.
    void handleView(base::Instant now, const poller::MemberView& view, const std::string& self);
    void handleFailure(base::Instant now, const poller::FetchFailed& failure);
    /// Starts or extends the window if `event` is a join.
    void handleNodeEvent(base::Instant now, const swim::Event& event);
    /// Ends the window without a result.
    void cancel();

    /// Returns when the next two functions must be called.
    std::optional<base::Instant> deadline() const;
    /// Returns the addresses to poll now.
    std::vector<base::Endpoint> takeDuePolls(base::Instant now);
    /// Returns the names of the crashed peers once the join is the likely cause, and ends the
    /// window. Otherwise, returns no names.
    std::vector<std::string> takeCrashedPeers(base::Instant now,
                                              const diagnosis::ClusterStatus& status);

private:
    struct Peer {
        base::Endpoint address;
        /// The node's name, or its address if the name is unknown.
        std::string name;
        base::Instant respondedAt;
        bool isContacted = false;
        bool isClosed = false;
    };

    Peer* findPeer(const base::Endpoint& address);
    /// Ends the window if its time has passed and its evidence has been evaluated.
    void expireWindow(base::Instant now);

    /// At most kMaxWatchedPeers. Outside a window, these are the peers that responded last.
    std::vector<Peer> m_peers;
    /// Time of the last join. Empty outside a window.
    std::optional<base::Instant> m_joinedAt;
    std::optional<base::Instant> m_nextPoll;
    /// Time at which the closed ports are evaluated. A peer's leave may arrive until then.
    std::optional<base::Instant> m_nextEvaluation;
};

}  // namespace swimscope::session
