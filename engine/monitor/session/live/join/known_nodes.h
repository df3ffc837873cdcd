#pragma once

#include <cstdint>
#include <span>
#include <string_view>
#include <unordered_set>
#include <vector>

#include "engine/monitor/poller/member_view.h"
#include "engine/node/wire/message.h"

namespace swimscope::session {

/// One entry of a member list. The name is borrowed from the list.
struct ListedNode {
    std::string_view name;
    base::Endpoint address;
    /// True if the node is alive or suspect.
    bool isLive = false;
    bool isSwimscope = false;

    /// Returns true for a live node that runs the cluster's application.
    bool isLiveApplicationNode() const { return isLive && !isSwimscope; }
};
/// Return the entries of a member list, except for the one named `self`.
std::vector<ListedNode> listPeers(const poller::MemberView& view, std::string_view self);
std::vector<ListedNode> listPeers(std::span<const wire::PushNodeState> rows, std::string_view self);

/// Returns the entries that identify the cluster of a list, which are its live nodes. Swimscope
/// nodes count only if there is no other live node, because they move between clusters. Dead nodes
/// count only if there is no live node.
std::vector<ListedNode> selectIdentifyingNodes(std::span<const ListedNode> list);

/// Hashes that stand for an address and for a node. A node is identified by its name and address
/// together, because two clusters often use the same names.
std::size_t hashAddress(const base::Endpoint& address);
std::size_t hashNode(std::string_view name, const base::Endpoint& address);

/// The nodes of one cluster, in any state. Keeps at least the kMaxKnownNodes nodes that were added
/// last.
class KnownNodes {
public:
    void add(const ListedNode& node);
    void add(std::span<const ListedNode> nodes);

    /// Returns the number of nodes that have been added, including those that are no longer kept.
    std::size_t size() const { return m_size; }
    bool isEmpty() const { return m_size == 0; }
    /// Returns true if the node that was added first is not a Swimscope node. A cluster of
    /// Swimscope nodes remains one when a program joins later.
    bool isApplicationCluster() const { return m_isApplicationCluster; }
    bool contains(std::string_view name, const base::Endpoint& address) const;
    /// Returns true if a node other than a Swimscope node has this name, at any address.
    bool containsName(std::string_view name) const;
    /// Returns the number of the list's identifying nodes that are known.
    std::size_t countShared(std::span<const ListedNode> list) const;
    /// Returns true if the list has a known node in any state, other than a Swimscope node. The
    /// groups of a partition list each other as dead.
    bool isNamedIn(std::span<const ListedNode> list) const;

private:
    void insert(std::size_t key);
    bool hasKey(std::size_t key) const { return m_recent.contains(key) || m_older.contains(key); }

    /// Hashes of nodes and of names. A full `m_recent` replaces `m_older`.
    std::unordered_set<std::size_t> m_recent;
    std::unordered_set<std::size_t> m_older;
    std::size_t m_size = 0;
    bool m_isApplicationCluster = false;
};

}  // namespace swimscope::session
