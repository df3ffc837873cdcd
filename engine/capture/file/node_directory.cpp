#include "engine/capture/file/node_directory.h"

#include "engine/capture/file/limits.h"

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
    OverheardNode* node = nullptr;
    for (auto [entry, end] = m_byName.equal_range(name); entry != end; ++entry) {
        if (entry->second->address == address) {
            return entry->second;
        }
        if (entry->second->address.ip.empty()) {
            node = entry->second;
        }
    }
    if (node != nullptr) {
        node->address = address;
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
    const bool isUnique = m_byName.count(name) == 1;
    std::vector<OverheardNode*> nodes;
    for (auto [entry, end] = m_byName.equal_range(name); entry != end; ++entry) {
        if (isUnique || isSameCluster(entry->second, peer)) {
            nodes.push_back(entry->second);
        }
    }
    return nodes;
}

void NodeDirectory::setSource(OverheardNode* node, const base::Endpoint& source) {
    const OverheardNode* const previous = find(source);
    if (node == nullptr || node == previous || m_byAddress.size() >= kMaxCaptureAddresses) {
        return;
    }
    m_byAddress[source] = node;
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
    for (auto entry = m_byAddress.lower_bound({host, 0});
         entry != m_byAddress.end() && entry->first.ip == host; ++entry) {
        if (!isSameCluster(entry->second, peer)) {
            continue;
        }
        if (dialer) {
            return std::nullopt;
        }
        dialer = entry->first;
    }
    return dialer;
}

std::vector<const OverheardNode*> NodeDirectory::list() const {
    std::vector<const OverheardNode*> nodes;
    for (const auto& [name, node] : m_byName) {
        nodes.push_back(node);
    }
    return nodes;
}

std::string NodeDirectory::displayName(const OverheardNode& node) const {
    if (node.name.empty()) {
        return node.address.toString();
    }
    const auto first = m_byName.lower_bound(node.name);
    if (first != m_byName.end() && first->second == &node) {
        return node.name;
    }
    return node.name + " (" + node.address.toString() + ")";
}

OverheardNode* NodeDirectory::create(std::string_view name, const base::Endpoint& address) {
    if (m_nodes.size() >= kMaxCaptureNodes) {
        return nullptr;
    }
    m_nodes.push_back({.name = std::string(name), .address = address});
    m_byName.emplace(name, &m_nodes.back());
    ++m_version;
    return &m_nodes.back();
}

void NodeDirectory::unlist(const OverheardNode* node) {
    for (auto [entry, end] = m_byName.equal_range(node->name); entry != end; ++entry) {
        if (entry->second == node) {
            m_byName.erase(entry);
            ++m_version;
            return;
        }
    }
}

}  // namespace swimscope::capture
