#include "engine/session/live/join/known_nodes.h"

#include <algorithm>
#include <utility>

#include "engine/apps/member_role.h"
#include "engine/base/endpoint_hash.h"
#include "engine/session/limits.h"

namespace swimscope::session {

namespace {

std::size_t hashAddress(const base::Endpoint& address) {
    return base::EndpointHash()({address.ip.unmapped(), address.port});
}

std::size_t hashNode(std::string_view name, const base::Endpoint& address) {
    return 31 * hashAddress(address) + std::hash<std::string_view>()(name);
}

/// Returns a higher number for an entry that identifies the cluster of its list more reliably.
int rankAsEvidence(const ListedNode& node) {
    if (!node.isLive) {
        return 0;
    }
    return node.isSwimscope ? 1 : 2;
}

}  // namespace

std::vector<ListedNode> listPeers(const poller::MemberView& view, std::string_view self) {
    std::vector<ListedNode> peers;
    for (const poller::ViewRow& row : view.rows) {
        if (row.name() != self) {
            peers.push_back({row.name(), row.identity->address(), wire::isLiveState(row.state),
                             apps::isSwimscope(row.identity->meta())});
        }
    }
    return peers;
}

void KnownNodes::add(std::string_view name, const base::Endpoint& address) {
    m_hasNodes = true;
    insert(hashNode(name, address));
    addSource(address);
}

void KnownNodes::add(std::span<const ListedNode> nodes) {
    for (const ListedNode& node : nodes) {
        add(node.name, node.address);
    }
}

void KnownNodes::addSource(const base::Endpoint& address) {
    insert(hashAddress(address));
}

bool KnownNodes::contains(std::string_view name, const base::Endpoint& address) const {
    return hasKey(hashNode(name, address));
}

bool KnownNodes::containsAddress(const base::Endpoint& address) const {
    return hasKey(hashAddress(address));
}

bool KnownNodes::sharesNodeWith(std::span<const ListedNode> list) const {
    int best = 0;
    for (const ListedNode& node : list) {
        best = std::max(best, rankAsEvidence(node));
    }
    return std::ranges::any_of(list, [&](const ListedNode& node) {
        return rankAsEvidence(node) == best && contains(node.name, node.address);
    });
}

void KnownNodes::insert(std::size_t key) {
    if (m_recent.size() >= 2 * kMaxKnownNodes) {
        m_older = std::exchange(m_recent, {});
    }
    m_recent.insert(key);
}

}  // namespace swimscope::session
