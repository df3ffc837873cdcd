#pragma once

#include <cstdint>
#include <span>
#include <string_view>
#include <unordered_set>
#include <vector>

#include "engine/poller/member_view.h"

namespace swimscope::session {

/// One entry of a member list. The name is borrowed from the list.
struct ListedNode {
    std::string_view name;
    base::Endpoint address;
    /// True if the node is alive or suspect.
    bool isLive = false;
    bool isSwimscope = false;
};
/// Returns the entries of `view`, except for the one named `self`.
std::vector<ListedNode> listPeers(const poller::MemberView& view, std::string_view self);

/// The nodes of one cluster, each identified by its name and address together, because two clusters
/// often use the same names. Keeps at least the kMaxKnownNodes nodes that were added last.
class KnownNodes {
public:
    void add(std::string_view name, const base::Endpoint& address);
    void add(std::span<const ListedNode> nodes);
    /// Adds an address from which a known node sends packets.
    void addSource(const base::Endpoint& address);

    /// Returns true if a node has been added by name.
    bool hasNodes() const { return m_hasNodes; }
    bool contains(std::string_view name, const base::Endpoint& address) const;
    bool containsAddress(const base::Endpoint& address) const;
    /// Returns true if the list belongs to this cluster. Its live nodes decide. Swimscope nodes
    /// count only if there is no other live node, because they move between clusters.
    bool sharesNodeWith(std::span<const ListedNode> list) const;

private:
    void insert(std::size_t key);
    bool hasKey(std::size_t key) const { return m_recent.contains(key) || m_older.contains(key); }

    /// Hashes of nodes and of addresses. A full `m_recent` replaces `m_older`.
    std::unordered_set<std::size_t> m_recent;
    std::unordered_set<std::size_t> m_older;
    bool m_hasNodes = false;
};

}  // namespace swimscope::session
