#pragma once

#include <optional>
#include <string>
#include <vector>

#include "engine/monitor/diagnosis/status/member_status.h"
#include "engine/monitor/session/live/join/cluster_filter.h"
#include "engine/monitor/session/live/join/join_state.h"
#include "engine/monitor/session/live/join/local_node.h"
#include "engine/monitor/session/live/join/node_address.h"
#include "engine/monitor/session/live/monitor/cluster_monitor.h"

namespace swimscope::session {

/// Returns true if `member` is alive, has responded to the poller and is not named `self`.
bool isRespondingPeer(const diagnosis::MemberStatus& member, std::string_view self);

/// Tracks the local node's peers and how their member lists show the local node.
class PeerTracker {
public:
    /// All references must outlive the tracker.
    PeerTracker(const LiveSettings& settings, const NodeAddress& address, ClusterMonitor& monitor)
        : m_settings(settings), m_address(address), m_monitor(monitor) {}

    /// Returns the number of peers that the local node considers alive. If the node has ever had a
    /// peer on another host, peers on this host are not counted. Otherwise, nodes on this host that
    /// lose the network together would keep each other as live peers and never rejoin.
    std::size_t countLive(const swim::Node& node) const;
    /// Returns true if the sender of `view` runs outside this host, and the node has no live or
    /// suspected peer there. In a cluster on one host, returns true if the node has no peer.
    bool isSeparatedFrom(const swim::Node& node, const poller::MemberView& view) const;
    bool hadPeers() const { return m_hadPeers; }
    /// Returns the addresses of the most recently seen live peers, which serve as additional seeds.
    const std::vector<std::string>& lastKnown() const { return m_lastKnown; }
    void updateLastKnown(const swim::Node& node);
    /// Adds those of `members` that respond to the poller to lastKnown(), so that their cluster is
    /// joined again even if its seeds are dead.
    void addResponding(const KnownNodes& members);
    /// Returns true if one of `members` responds to the poller.
    bool hasRespondingPeer(const KnownNodes& members) const;

    /// Returns the responding peers that are trusted or list the local node. Random members may not
    /// exist if the member list contains thousands of bogus entries.
    std::vector<base::Endpoint> selectLeaveRecipients(const ClusterFilter& filter) const;
    /// Returns true if the node has started `exchange` and has left. This counts as an
    /// acknowledgment, because memberlist does not acknowledge the leave message itself. A peer on
    /// this host counts only if all other nodes are known to be down.
    bool isLeaveAck(const swim::Node& node, const swim::PushPullDone& exchange) const;

    void handleNodeEvent(const swim::Event& event);
    void handleNodeStop() { m_ownEntry = {}; }
    /// Updates lastKnown() and returns the inputs that derive from the member lists. `node` is null
    /// between attempts.
    JoinStateInputs update(const swim::Node* node);
    /// Polls early while `isAwaitingListing`, instead of waiting for the next round.
    void verifyListing(base::Instant now, bool isAwaitingListing);
    /// Starts a push/pull with the sender of the matching list `view` if that member has missed the
    /// local node's alive message. Gossip is not enough, because the ClusterFilter of a Swimscope
    /// peer drops the packets of a node that is unknown, dead or left, including its refutation.
    void announceIfUnlisted(base::Instant now, LocalNode& node, const poller::MemberView& view);
    /// Returns true once when all responding nodes of the cluster have dropped the entry with the
    /// local node's name. This happens if the cluster restarts or reaps an old entry. The local
    /// node may still have live peers, because probes succeed or because of other Swimscope nodes.
    bool detectRemoval(base::Instant now, const ClusterFilter& filter);
    /// Enables detectRemoval() if the peers have crashed before a poll could show the entry.
    void assumeListed(base::Instant now) { m_ownEntry.listedSince = now; }

private:
    /// What the running node has learned about the peers' entry for its name.
    struct OwnEntry {
        /// The entry's address, if it is not the local node's.
        std::optional<base::Endpoint> owner;
        /// When a polled list first had the entry.
        std::optional<base::Instant> listedSince;
        /// The earliest time of the next push/pull of announceIfUnlisted().
        base::Instant nextAnnouncement{};
        /// True if the entry is suspected at the maximum incarnation.
        bool isUnrefutable = false;
    };

    /// Returns true if the peer at `ip` runs on this host, although the cluster has other hosts.
    bool isColocated(const base::IpAddress& ip) const {
        return m_hadRemotePeers && m_address.isOnThisHost(ip);
    }
    bool areRemoteNodesDown() const;
    bool listsLocalNode(std::string_view peer) const;
    void countListings(JoinStateInputs& inputs) const;

    const LiveSettings& m_settings;
    const NodeAddress& m_address;
    ClusterMonitor& m_monitor;
    std::vector<std::string> m_lastKnown;
    bool m_hadPeers = false;
    bool m_hadRemotePeers = false;
    OwnEntry m_ownEntry;
    base::Instant m_nextPoll{};
    base::Duration m_pollDelay{};
};

}  // namespace swimscope::session
