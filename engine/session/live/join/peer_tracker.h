#pragma once

#include <optional>
#include <string>
#include <vector>

#include "engine/diagnosis/member_status.h"
#include "engine/session/live/join/cluster_filter.h"
#include "engine/session/live/join/join_action.h"
#include "engine/session/live/join/join_state.h"
#include "engine/session/live/join/node_address.h"

namespace swimscope::session {

/// Returns true if `member` is alive, has responded to the poller and is not the local node.
bool isRespondingPeer(const diagnosis::MemberStatus& member, const JoinContext& context);

/// Tracks the local node's peers and how their member lists show the local node.
class PeerTracker {
public:
    PeerTracker(const NodeAddress& address, JoinActions& actions)
        : m_address(address), m_actions(actions) {}

    /// Returns the number of peers that the local node considers alive. If the node has ever had a
    /// peer on another host, peers on this host are not counted. Otherwise, nodes on this host that
    /// lose the network together would keep each other as live peers and never rejoin.
    std::size_t countLive(const swim::Node& node) const;
    /// Returns true if the node has live peers, but countLive() counts none of them.
    bool hasOnlyColocatedPeers(const swim::Node& node) const;
    /// Returns true if `event` is a push/pull that the node has completed after leaving. This
    /// counts as an acknowledgment, because memberlist does not acknowledge the leave message
    /// itself. A peer on this host counts only if all other nodes are known to be down.
    bool isLeaveAck(const JoinContext& context, const swim::Event& event) const;
    bool hadPeers() const { return m_hadPeers; }
    /// Returns the addresses of the most recently seen live peers, which serve as additional seeds.
    const std::vector<std::string>& lastKnown() const { return m_lastKnown; }
    /// Adds the members that respond to the poller to lastKnown(), so that the cluster observed so
    /// far is joined even if its seeds are dead.
    void addResponding(const JoinContext& context);

    void handleNodeEvent(const swim::Event& event);
    void handleRestart() { m_ownEntry = {}; }
    /// Updates lastKnown() and returns the inputs that derive from the member lists.
    JoinStateInputs update(const JoinContext& context);
    /// Polls early while `isAwaitingListing`, instead of waiting for the next round. If peers list
    /// the local node's name at a different address, checks whether a node responds there.
    void verifyListing(const JoinContext& context, bool isAwaitingListing);
    /// Returns the addresses of the cluster's nodes through which to rejoin, once, when all of them
    /// have dropped the local node's entry. This happens if the cluster restarts. The local node
    /// may still have live peers, because probes succeed again or because of other Swimscope nodes.
    std::vector<std::string> detectRemoval(const JoinContext& context, const ClusterFilter& filter);

private:
    /// What the running node has learned about the peers' entry for its name.
    struct OwnEntry {
        /// The entry's address, if it is not the local node's.
        std::optional<base::Endpoint> owner;
        bool doesOwnerRespond = false;
        /// True if the entry is suspected at the maximum incarnation.
        bool isUnrefutable = false;
    };

    /// Returns true if the peer at `ip` runs on this host, although the cluster has other hosts.
    bool isColocated(const base::IpAddress& ip) const {
        return m_hadRemotePeers && m_address.isOnThisHost(ip);
    }
    bool areRemoteNodesDown(const diagnosis::ClusterStatus& status) const;
    void updateLastKnown(const swim::Node& node);
    void countListings(const JoinContext& context, JoinStateInputs& inputs) const;

    const NodeAddress& m_address;
    JoinActions& m_actions;
    std::vector<std::string> m_lastKnown;
    bool m_hadPeers = false;
    bool m_hadRemotePeers = false;
    bool m_wasListed = false;
    OwnEntry m_ownEntry;
    base::Instant m_nextPoll{};
    base::Duration m_pollDelay{};
};

}  // namespace swimscope::session
