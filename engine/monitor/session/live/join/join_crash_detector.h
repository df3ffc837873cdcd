#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "engine/common/base/address.h"
#include "engine/common/base/time.h"
#include "engine/monitor/diagnosis/status/cluster_status_ref.h"
#include "engine/monitor/poller/event.h"
#include "engine/monitor/poller/member_view.h"
#include "engine/monitor/session/live/join/join_planner.h"
#include "engine/node/swim/node.h"

namespace swimscope::session {

/// Detects that the local node has crashed peers. Performs no I/O.
///
/// Every join, rejoin and metadata edit starts a *window* of kJoinCrashWindow. The *contacted*
/// peers are the other sides of a join's push/pulls, or a sample of the members for an edit. A peer
/// is *watched* if it was recently known to be alive, or responds during the window. A watched peer
/// has *crashed* if its port refuses a connection during the window, unless it has left. The
/// cluster has *survived* a plan if a peer still lists the local node after a window that passed.
///
/// 1. A window fails if all contacted peers have crashed, or at least two peers and a quarter of
///    the watched ones. Fewer crashes are ordinary failures of a running cluster.
/// 2. A timeout is no evidence, because it also occurs when this host loses the network.
/// 3. A crash still counts after the port has opened again, because a supervisor may restart the
///    program at once. For the same reason, the contacted peers are polled right away.
/// 4. The local node is the likely cause of a failed window. If the cluster has survived the plan,
///    or runs a known program, an ordinary restart is more likely. Two consecutive windows must
///    then fail.
class JoinCrashDetector {
public:
    /// Call these two for all polls of the session, also while it has no local node. `self` is the
    /// name of the local node.
    void handleView(base::Instant now, const poller::MemberView& view, const std::string& self);
    void handleFailure(base::Instant now, const poller::FetchFailed& failure);
    /// These two start or extend the window for a node that exposes `values`.
    void watchJoin(base::Instant now, const base::Endpoint& contacted, ExposedValues values,
                   bool isProgramKnown);
    void watchEdit(base::Instant now, const swim::Node& node, ExposedValues values,
                   bool isProgramKnown);
    /// Ends the window without a result.
    void cancel();

    /// Returns when the next two functions must be called.
    std::optional<base::Instant> deadline() const;
    /// Returns the addresses to poll now.
    std::vector<base::Endpoint> takeDuePolls(base::Instant now);
    /// Returns the names of the crashed peers once the local node is the likely cause, and ends the
    /// window. Otherwise, returns no names.
    std::vector<std::string> takeCrashedPeers(base::Instant now,
                                              const diagnosis::ClusterStatus& status);
    /// Returns true from such a result until the cluster has survived a plan.
    bool hasSuspectedCrash() const { return m_hasSuspectedCrash; }
    /// Returns true once after a failed window that rule 4 attributes to an ordinary restart.
    bool takeToleratedFailure() { return std::exchange(m_hasToleratedFailure, false); }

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
    void startWindow(base::Instant now, ExposedValues values, bool isProgramKnown);
    void endWindow();
    /// Ends the window if its time has passed and its evidence has been evaluated.
    void expireWindow(base::Instant now);

    /// At most kMaxWatchedPeers. Outside a window, these are the peers that responded last.
    std::vector<Peer> m_peers;
    /// Time of the last join or edit. Empty outside a window.
    std::optional<base::Instant> m_startedAt;
    std::optional<base::Instant> m_nextPoll;
    /// Time at which the closed ports are evaluated. A peer's leave may arrive until then.
    std::optional<base::Instant> m_nextEvaluation;
    /// The plan of the last window, unless that window has failed or was canceled.
    std::optional<ExposedValues> m_watchedPlan;
    std::optional<ExposedValues> m_survivedPlan;
    /// Number of windows that have failed in a row, and the number that the last plan may fail.
    int m_failures = 0;
    int m_toleratedFailures = 0;
    bool m_hasSuspectedCrash = false;
    bool m_hasToleratedFailure = false;
};

}  // namespace swimscope::session
