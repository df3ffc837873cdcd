#include "engine/monitor/session/live/join/known_nodes.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "engine/common/base/endpoint_hash.h"
#include "engine/monitor/session/limits.h"
#include "engine/node/app_protocols/member_role.h"

namespace swimscope::session {

namespace {

std::size_t hashName(std::string_view name) {
    return std::hash<std::string_view>()(name);
}

/// Returns a higher number for an entry that identifies the cluster of its list more reliably.
int rankAsEvidence(const ListedNode& node) {
    if (!node.isLive) {
        return 0;
    }
    return node.isSwimscope ? 1 : 2;
}

}  // namespace

std::size_t hashAddress(const base::Endpoint& address) {
    return base::EndpointHash()({address.ip.unmapped(), address.port});
}

std::size_t hashNode(std::string_view name, const base::Endpoint& address) {
    return 31 * hashAddress(address) + hashName(name);
}

std::vector<ListedNode> listPeers(const poller::MemberView& view, std::string_view self) {
    std::vector<ListedNode> peers;
    for (const poller::ViewRow& row : view.rows) {
        if (row.name() != self) {
            peers.push_back({row.name(), row.identity->address(), wire::isLiveState(row.state),
                             app_protocols::isSwimscope(*row.identity)});
        }
    }
    return peers;
}

std::vector<ListedNode> listPeers(std::span<const wire::PushNodeState> rows,
                                  std::string_view self) {
    std::vector<ListedNode> peers;
    for (const wire::PushNodeState& row : rows) {
        if (row.name != self) {
            const auto ip = base::IpAddress::fromBytes(row.addr).value_or(base::IpAddress());
            peers.push_back({row.name, base::Endpoint{ip, row.port},
                             wire::isLiveState(wire::parseNodeState(row.state)),
                             app_protocols::isSwimscope(row.meta, row.vsn)});
        }
    }
    return peers;
}

std::vector<ListedNode> selectIdentifyingNodes(std::span<const ListedNode> list) {
    int best = 0;
    for (const ListedNode& node : list) {
        best = std::max(best, rankAsEvidence(node));
    }
    std::vector<ListedNode> selected;
    std::ranges::copy_if(list, std::back_inserter(selected),
                         [best](const ListedNode& node) { return rankAsEvidence(node) == best; });
    return selected;
}

void KnownNodes::add(const ListedNode& node) {
    if (isEmpty()) {
        m_isApplicationCluster = !node.isSwimscope;
    }
    if (!contains(node.name, node.address)) {
        ++m_size;
    }
    insert(hashNode(node.name, node.address));
    if (!node.isSwimscope) {
        insert(hashName(node.name));
    }
}

void KnownNodes::add(std::span<const ListedNode> nodes) {
    for (const ListedNode& node : nodes) {
        add(node);
    }
}

bool KnownNodes::contains(std::string_view name, const base::Endpoint& address) const {
    return hasKey(hashNode(name, address));
}

bool KnownNodes::containsName(std::string_view name) const {
    return hasKey(hashName(name));
}

std::size_t KnownNodes::countShared(std::span<const ListedNode> list) const {
    return static_cast<std::size_t>(std::ranges::count_if(
        selectIdentifyingNodes(list),
        [this](const ListedNode& node) { return contains(node.name, node.address); }));
}

bool KnownNodes::isNamedIn(std::span<const ListedNode> list) const {
    return std::ranges::any_of(list, [this](const ListedNode& node) {
        return !node.isSwimscope && contains(node.name, node.address);
    });
}

void KnownNodes::insert(std::size_t key) {
    if (m_recent.size() >= 2 * kMaxKnownNodes) {
        m_older = std::exchange(m_recent, {});
    }
    m_recent.insert(key);
}

}  // namespace swimscope::session
