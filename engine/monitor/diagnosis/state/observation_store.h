#pragma once

#include <chrono>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "engine/common/base/time.h"
#include "engine/monitor/diagnosis/input/input.h"
#include "engine/monitor/diagnosis/state/address_history.h"
#include "engine/monitor/diagnosis/state/agent_tracker.h"
#include "engine/monitor/diagnosis/state/conclusions.h"
#include "engine/monitor/diagnosis/state/gossip_lag_tracker.h"
#include "engine/monitor/diagnosis/state/link_tracker.h"
#include "engine/monitor/diagnosis/state/local_port_tracker.h"
#include "engine/monitor/diagnosis/state/member_tracker.h"
#include "engine/monitor/diagnosis/state/path_tracker.h"
#include "engine/monitor/diagnosis/state/pod_tracker.h"
#include "engine/monitor/diagnosis/state/poll_cadence.h"
#include "engine/monitor/diagnosis/state/protocol_check_tracker.h"
#include "engine/monitor/diagnosis/state/raft_answers.h"
#include "engine/monitor/diagnosis/state/seed_tracker.h"

namespace swimscope::diagnosis {

/// The state that the analyzer has accumulated from its inputs. It passes each input to the
/// trackers that use it, and decides which of the stored data is still current.
///
/// Stored data has three ages:
/// 1. Current. A response counts until freshnessCutoff() passes it, and a member list until
///    viewCutoff() does. Only the current list of a responding node votes (updateResponders()).
/// 2. Stale. The data no longer votes, but still provides the addresses and the past of the nodes.
/// 3. Removed. pruneStaleState() and pruneDepartedNodes() bound the memory. A member keeps its row
///    and its measurements while a stored member list includes it.
///
/// The local node's member list is stored like any other, but is never a response: it arrives even
/// while this host is cut off.
struct ObservationStore {
    /// `products` must outlive the store.
    explicit ObservationStore(const ProductList& products) : appStates(products) {}

    /// Stores an input. Returns true if it requires a new evaluation.
    bool apply(base::Instant now, const Input& input);

    /// Returns the time before which responses count as stale.
    base::Instant freshnessCutoff(base::Instant now) const;
    /// Returns the time before which member views are stale and do not vote.
    base::Instant viewCutoff(base::Instant now) const;
    bool isLocalNodeDegraded() const { return unansweredProbes.size() > 1 || inboundUdpBlocked; }
    /// Returns true while the nodes that were marked dead before monitoring began are being
    /// contacted.
    bool isAwaitingFirstContacts(base::Instant now) const;
    /// Marks each observer in `matrix` as responding or not.
    void updateResponders(base::Instant now);
    /// Removes the member lists of nodes that have long stopped responding, and expired members.
    void pruneStaleState(base::Instant now);
    /// Discards the measurements of names without a row, and of the reaped members beyond
    /// kMaxMeasuredReapedNodes. Call it directly after an evaluation, about once a minute.
    void pruneDepartedNodes(base::Instant now);
    /// Removes the lone nodes (see PodTracker) that have stopped responding. They were never
    /// members, so they are not dead nodes of the cluster.
    void removeFailedLoneNodes();
    /// Returns how the responding nodes list the failed and left members; see RetainedMembers.
    RetainedMembers::StatusCounts countRetainedMembers() const;
    /// Adds and removes the rows of registered instances; see InstanceRegistry.
    void updateInstances(base::Instant now, const Conclusions& previous);
    /// Removes the member list and application state that the observer has returned.
    void removeView(const ObserverKey& observer);
    /// Removes all data about the nodes, except for those that a stored member list includes.
    void removeNodes(const std::vector<std::string>& nodes);
    /// Returns the time of the last response if no node responds any longer, and otherwise nullopt.
    std::optional<base::Instant> connectionLostSince(base::Instant now) const;
    /// Returns the polled addresses that do not respond and whose node is unknown.
    std::vector<base::Endpoint> unreachableAddresses(base::Instant now) const;
    /// Returns true if no current or former node has had the address.
    bool isUnknownAddress(const base::Endpoint& address) const;
    void rememberAddress(const base::Endpoint& address);
    /// Converts an untrusted time from the history. The result is not later than `now`.
    base::Instant toPastInstant(base::WallTime time, base::Instant now) const;
    base::WallTime toWallTime(base::Instant instant) const;
    /// Like toWallTime(), but returns nullopt before the first WallClockSynced.
    std::optional<base::WallTime> findWallTime(base::Instant instant) const;

    ViewMatrix matrix;
    ReachabilityTracker reachability;
    ProtocolCheckTracker protocolChecks;
    PathTracker paths;
    AppStateTracker appStates;
    GossipLagTracker gossipLags;
    SuspicionTracker suspicions;
    AddressHistory names;
    LinkTracker links;
    LocalPortTracker localPort;
    PollCadence cadence;
    MemberTracker tracker;
    std::set<CauseCode> disabledRules;
    /// Name of the local node, or empty if not joined.
    std::string self;
    bool hasLocalNodeLeft = false;
    /// Address of another node that uses the local node's name, and when that node last responded.
    struct {
        base::Endpoint address;
        std::optional<base::Instant> seenAt;
    } nameConflict;
    /// True if nodes were asked to ping this host and no ping arrived.
    bool inboundUdpBlocked = false;
    /// The first two nodes whose probes have failed without a nack since the local node last
    /// received an ack or a peer's suspicion. Two show that the local node is cut off. One does
    /// not, because with memberlist's LAN timing a nack often arrives after the end of the probe.
    std::set<std::string> unansweredProbes;
    /// When the first member list arrived.
    std::optional<base::Instant> firstResponseAt;
    /// Time since which the session sends UDP probes, or nullopt if it sends none.
    std::optional<base::Instant> probingSince;
    /// See ClusterStatus::isUdpWithheld.
    bool isUdpWithheld = false;
    bool isPaused = false;
    /// The same moment on the monotonic clock and on the wall clock.
    base::Instant wallInstant{};
    base::WallTime wallTime;
    /// See NodeCountExpected.
    std::uint32_t expectedNodeCount = 0;
    /// Addresses at which nodes have responded or were listed earlier. At most kMaxTracked.
    std::set<base::Endpoint> formerAddresses;
    SeedTracker seeds;
    AgentTracker agent;
    PodTracker pods;
    RaftAnswers raft;
};

}  // namespace swimscope::diagnosis
