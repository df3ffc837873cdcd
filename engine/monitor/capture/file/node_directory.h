#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <unordered_map>
#include <utility>
#include <vector>

#include "engine/common/base/address.h"
#include "engine/common/base/endpoint_hash.h"
#include "engine/common/base/time.h"
#include "engine/node/wire/node_state.h"

namespace swimscope::capture {

/// A name at an address, and what the capture has shown about it. One of the two can be empty.
struct OverheardNode {
    std::string name{};
    base::Endpoint address{};
    wire::NodeState state = wire::NodeState::Unknown;
    std::uint32_t incarnation = 0;
    /// Time of the packet that first showed `state`.
    base::WallTime since{};
    /// Unset until an alive message or a push/pull has the node.
    std::optional<base::Bytes> meta{};
    base::Bytes versions{};
    /// Set if the capture has the node's first join request.
    std::optional<base::WallTime> joinedAt{};
    /// When the capture last showed a new process of the node.
    std::optional<base::WallTime> restartedAt{};
    base::WallTime lastPingAt{};
    /// True if the node has sent a ping since it was last declared dead, as in a partition.
    bool isDisputed = false;
    /// The latest suspect and dead messages: incarnation, state and author.
    std::set<std::tuple<std::uint32_t, wire::NodeState, std::string>> reports{};
    /// True unless an earlier node has the name. NodeDirectory sets it.
    bool isFirstWithName = false;
    /// Another node of the same cluster, or null for the root of this union-find tree.
    mutable const OverheardNode* clusterParent = nullptr;
};

/// Maps the names and addresses in a capture to nodes.
///
///  - One name at two addresses is two nodes, because duplicate names are a common fault. All but
///    the first are displayed with their address.
///  - An address belongs to the node that has last sent a ping from it, or else to the first one
///    with that address. Gossip about a former node therefore cannot rename its successor.
///  - A capture can contain several clusters, such as the LAN and WAN pools of Consul. Two nodes
///    are in the same cluster if gossip connects them.
///
/// Pointers stay valid as long as the directory. The functions that add a node return null beyond
/// the limits in limits.h, and all functions with pointer parameters accept null.
class NodeDirectory {
public:
    using NodesByName = std::multimap<std::string, OverheardNode*, std::less<>>;

    /// Returns the node at `address`, which has no name if it is new.
    OverheardNode* addAddress(const base::Endpoint& address);
    OverheardNode* add(std::string_view name, const base::Endpoint& address);
    /// Returns the nodes that `name` can mean in the cluster of `peer`. Adds one if there is none.
    /// Examines only the newest kMaxCandidateNodes.
    std::vector<OverheardNode*> addName(std::string_view name, const OverheardNode* peer);
    /// Records that `node` sends from `source`, which differs from its address behind NAT.
    void setSource(OverheardNode* node, const base::Endpoint& source);
    static void connect(const OverheardNode* a, const OverheardNode* b);
    static bool isSameCluster(const OverheardNode* a, const OverheardNode* b);

    OverheardNode* find(const base::Endpoint& address) const;
    /// Returns the gossip address of the only node on `host` that is in the cluster of `peer`.
    std::optional<base::Endpoint> findDialer(const base::IpAddress& host,
                                             const base::Endpoint& listener,
                                             const OverheardNode* peer) const;
    /// Returns the nodes by their display names.
    const NodesByName& list() const { return m_byDisplayName; }
    std::string displayName(const OverheardNode& node) const;
    /// Increases whenever list() or a display name changes.
    std::uint64_t version() const { return m_version; }

private:
    OverheardNode* create(std::string_view name, const base::Endpoint& address);
    void unlist(OverheardNode* node);

    std::deque<OverheardNode> m_nodes;
    /// The nodes without a name have the empty key.
    NodesByName m_byName;
    NodesByName m_byDisplayName;
    /// The entries of m_byName by name and advertised address.
    std::map<std::pair<std::string_view, base::Endpoint>, NodesByName::iterator> m_byIdentity;
    std::unordered_map<base::Endpoint, OverheardNode*, base::EndpointHash> m_byAddress;
    /// The keys of m_byAddress, in which the ports of a host are adjacent.
    std::set<base::Endpoint> m_addresses;
    std::uint64_t m_version = 0;
};

}  // namespace swimscope::capture
