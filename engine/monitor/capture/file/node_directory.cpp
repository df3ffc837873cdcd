#include "engine/monitor/capture/file/node_directory.h"

#include <algorithm>
#include <utility>

#include "engine/monitor/capture/file/limits.h"

namespace swimscope::capture {

namespace {

const OverheardNode* findClusterRoot(const OverheardNode* node) {
    while (const OverheardNode* parent = node->clusterParent) {
        if (parent->clusterParent != nullptr) {
            node->clusterParent = parent->clusterParent;
        }
        node = parent;
    }
    return node;
}

bool isUsableName(std::string_view name) {
    return !name.empty() && name.size() <= kMaxCaptureNameBytes;
}

std::string formatNameWithAddress(const OverheardNode& node) {
    return node.name + " (" + node.address.toString() + ")";
}

/// Returns false if `nodes` does not have `node` under `name`.
bool eraseNode(NodeDirectory::NodesByName& nodes, const std::string& name,
               const OverheardNode* node) {
    for (auto [entry, end] = nodes.equal_range(name); entry != end; ++entry) {
        if (entry->second == node) {
            nodes.erase(entry);
            return true;
        }
    }
    return false;
}

}  // namespace

OverheardNode* NodeDirectory::addAddress(const base::Endpoint& address) {
    OverheardNode* node = find(address);
    if (node == nullptr) {
        node = create({}, address);
        setSource(node, address);
    }
    return node;
}

OverheardNode* NodeDirectory::add(std::string_view name, const base::Endpoint& address) {
    if (!isUsableName(name) || address.ip.empty()) {
        return nullptr;
    }
    OverheardNode* const owner = find(address);
    if (owner != nullptr && owner->name == name) {
        return owner;
    }
    if (const auto known = m_byIdentity.find({name, address}); known != m_byIdentity.end()) {
        return known->second->second;
    }
    OverheardNode* node = nullptr;
    if (const auto nameOnly = m_byIdentity.extract({name, base::Endpoint()})) {
        node = nameOnly.mapped()->second;
        node->address = address;
        m_byIdentity[{node->name, address}] = nameOnly.mapped();
        ++m_version;
    } else {
        node = create(name, address);
    }
    if (owner == nullptr || owner->name.empty()) {
        setSource(node, address);
    }
    return node;
}

std::vector<OverheardNode*> NodeDirectory::addName(std::string_view name,
                                                   const OverheardNode* peer) {
    if (!isUsableName(name)) {
        return {};
    }
    if (!m_byName.contains(name)) {
        connect(create(name, {}), peer);
    }
    // equal_range() is linear in libstdc++ if the key has another type.
    const auto first = m_byName.lower_bound(name);
    auto entry = m_byName.upper_bound(name);
    std::vector<OverheardNode*> nodes;
    while (entry != first && nodes.size() < kMaxCandidateNodes) {
        --entry;
        nodes.push_back(entry->second);
    }
    std::ranges::reverse(nodes);
    if (nodes.size() > 1) {
        std::erase_if(nodes,
                      [peer](const OverheardNode* node) { return !isSameCluster(node, peer); });
    }
    return nodes;
}

void NodeDirectory::setSource(OverheardNode* node, const base::Endpoint& source) {
    OverheardNode* const previous = find(source);
    if (node == nullptr || node == previous || m_byAddress.size() >= kMaxCaptureAddresses) {
        return;
    }
    m_byAddress[source] = node;
    m_addresses.insert(source);
    if (previous == nullptr || previous->state != wire::NodeState::Unknown) {
        return;
    }
    // The earlier entry was only a guess from the packets to `source`.
    if (previous->name.empty() || previous->name == node->name) {
        connect(previous, node);
        unlist(previous);
    }
}

void NodeDirectory::connect(const OverheardNode* a, const OverheardNode* b) {
    if (a != nullptr && b != nullptr && !isSameCluster(a, b)) {
        findClusterRoot(a)->clusterParent = findClusterRoot(b);
    }
}

bool NodeDirectory::isSameCluster(const OverheardNode* a, const OverheardNode* b) {
    return a != nullptr && b != nullptr && findClusterRoot(a) == findClusterRoot(b);
}

OverheardNode* NodeDirectory::find(const base::Endpoint& address) const {
    const auto found = m_byAddress.find(address);
    return found == m_byAddress.end() ? nullptr : found->second;
}

std::optional<base::Endpoint> NodeDirectory::findDialer(const base::IpAddress& host,
                                                        const base::Endpoint& listener,
                                                        const OverheardNode* peer) const {
    if (host.isLoopback() || host == listener.ip) {
        // A node that is bound to 127.0.0.2 also dials from 127.0.0.1.
        return std::nullopt;
    }
    std::optional<base::Endpoint> dialer;
    std::size_t examined = 0;
    for (auto address = m_addresses.lower_bound({host, 0});
         address != m_addresses.end() && address->ip == host; ++address) {
        ++examined;
        if (examined > kMaxCandidateNodes) {
            return std::nullopt;
        }
        if (!isSameCluster(find(*address), peer)) {
            continue;
        }
        if (dialer) {
            return std::nullopt;
        }
        dialer = *address;
    }
    return dialer;
}

std::string NodeDirectory::displayName(const OverheardNode& node) const {
    if (node.name.empty()) {
        return node.address.toString();
    }
    return node.isFirstWithName ? node.name : formatNameWithAddress(node);
}

OverheardNode* NodeDirectory::create(std::string_view name, const base::Endpoint& address) {
    if (m_nodes.size() >= kMaxCaptureNodes) {
        return nullptr;
    }
    m_nodes.push_back({.name = std::string(name),
                       .address = address,
                       .isFirstWithName = !m_byName.contains(name)});
    OverheardNode* const node = &m_nodes.back();
    m_byIdentity[{node->name, address}] = m_byName.emplace(name, node);
    m_byDisplayName.emplace(displayName(*node), node);
    ++m_version;
    return node;
}

void NodeDirectory::unlist(OverheardNode* node) {
    if (!eraseNode(m_byDisplayName, displayName(*node), node)) {
        return;
    }
    const auto next = m_byName.erase(m_byIdentity.at({node->name, node->address}));
    m_byIdentity.erase({node->name, node->address});
    ++m_version;
    const bool wasFirst = std::exchange(node->isFirstWithName, false);
    if (!wasFirst || next == m_byName.end() || next->first != node->name) {
        return;
    }
    OverheardNode* const successor = next->second;
    successor->isFirstWithName = true;
    if (eraseNode(m_byDisplayName, formatNameWithAddress(*successor), successor)) {
        m_byDisplayName.emplace(displayName(*successor), successor);
    }
}

}  // namespace swimscope::capture
