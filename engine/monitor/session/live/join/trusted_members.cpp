#include "engine/monitor/session/live/join/trusted_members.h"

#include "engine/monitor/session/limits.h"

namespace swimscope::session {

namespace {

std::size_t hashHost(const base::IpAddress& ip) {
    return hashAddress({ip, 0});
}

}  // namespace

void TrustedMembers::add(const ListedNode& node) {
    if (!m_members.emplace(hashNode(node.name, node.address), node.isSwimscope).second) {
        return;
    }
    Address& address = m_addresses[hashAddress(node.address)];
    ++address.memberCount;
    address.isWithdrawn = false;
    ++m_hosts[hashHost(node.address.ip)];
    m_sources.erase(hashAddress(node.address));
    if (!node.isSwimscope) {
        ++m_applicationNodeCount;
    }
}

void TrustedMembers::remove(std::string_view name, const base::Endpoint& address) {
    const auto member = m_members.extract(hashNode(name, address));
    if (!member) {
        return;
    }
    const bool isSwimscope = member.mapped();
    if (!isSwimscope) {
        --m_applicationNodeCount;
    }
    const std::size_t host = hashHost(address.ip);
    --m_hosts[host];
    if (m_hosts[host] == 0) {
        m_hosts.erase(host);
    }
    const auto entry = m_addresses.find(hashAddress(address));
    if (entry == m_addresses.end()) {
        return;
    }
    --entry->second.memberCount;
    if (entry->second.memberCount == 0) {
        m_addresses.erase(entry);
    }
}

void TrustedMembers::setWithdrawn(const base::Endpoint& address, bool isWithdrawn) {
    if (const auto entry = m_addresses.find(hashAddress(address)); entry != m_addresses.end()) {
        entry->second.isWithdrawn = isWithdrawn;
    }
}

void TrustedMembers::addSource(const base::Endpoint& source, const base::Endpoint& advertised) {
    if (m_addresses.contains(hashAddress(source))) {
        return;
    }
    if (m_sources.size() >= kMaxKnownNodes || m_sourceHosts.size() >= kMaxKnownNodes) {
        m_sources.clear();
        m_sourceHosts.clear();
    }
    m_sources[hashAddress(source)] = hashAddress(advertised);
    m_sourceHosts[hashHost(source.ip)] = hashAddress(advertised);
}

bool TrustedMembers::isTrusted(std::string_view name, const base::Endpoint& address) const {
    return m_members.contains(hashNode(name, address)) && isTrustedKey(hashAddress(address));
}

bool TrustedMembers::isTrustedAddress(const base::Endpoint& address) const {
    const std::size_t key = hashAddress(address);
    const auto source = m_sources.find(key);
    return isTrustedKey(source == m_sources.end() ? key : source->second);
}

bool TrustedMembers::hasHost(const base::IpAddress& ip) const {
    const auto source = m_sourceHosts.find(hashHost(ip));
    return m_hosts.contains(hashHost(ip)) ||
           (source != m_sourceHosts.end() && m_addresses.contains(source->second));
}

bool TrustedMembers::isTrustedKey(std::size_t addressHash) const {
    const auto entry = m_addresses.find(addressHash);
    return entry != m_addresses.end() && !entry->second.isWithdrawn;
}

}  // namespace swimscope::session
