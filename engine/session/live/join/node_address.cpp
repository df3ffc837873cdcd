#include "engine/session/live/join/node_address.h"

#include <algorithm>

namespace swimscope::session {

std::vector<base::Endpoint> NodeAddress::listenAddresses(std::uint16_t port) const {
    std::vector<base::Endpoint> listen = m_listen;
    listen.front().port = port;
    return listen;
}

void NodeAddress::setBound(const base::Endpoint& bound, bool keepsLostAddress) {
    m_bound = bound;
    if (keepsLostAddress && isAutomatic() && !hasInterface(advertised().ip)) {
        m_choice.address.port = bound.port;
    } else {
        m_choice = select();
    }
}

AddressChoice NodeAddress::select() const {
    AddressChoice choice = chooseAddress(
        m_bound, m_config.advertise, m_environment.interfaces(), !m_config.settings.keys.empty(),
        m_clusterIp, m_clusterIp ? m_environment.findRoute(*m_clusterIp) : std::nullopt);
    if (m_adopted && m_adopted->port == m_bound.port && hasInterface(m_adopted->ip)) {
        choice.address = *m_adopted;
    }
    return choice;
}

bool NodeAddress::matchFamily(const base::IpAddress& member) {
    if (!m_clusterIp && isAutomatic()) {
        m_clusterIp = member.unmapped();
        if (m_config.settings.bind.empty() && !m_clusterIp->isV4()) {
            m_listen.front().ip = *base::IpAddress::parse("::");
        }
    }
    return select().address != advertised();
}

bool NodeAddress::adopt(const base::Endpoint& listed) {
    // If the node listens on all interfaces, any address of this host with the node's port belongs
    // to the node. No other program can respond there.
    const bool isAlternative =
        isAutomatic() && listed.port == m_bound.port && listed != advertised();
    const bool isOwn = isAlternative && !listed.ip.isLoopback() && hasInterface(listed.ip);
    if (isOwn) {
        m_adopted = listed;
    }
    return isOwn;
}

bool NodeAddress::isAdoptionPending() const {
    return m_adopted && *m_adopted != advertised() && select().address == *m_adopted;
}

std::optional<base::Endpoint> NodeAddress::findReplacement() const {
    // A node that was started without a network advertises loopback until there is one.
    const base::IpAddress& current = advertised().ip;
    if (!isAutomatic() || (!current.isLoopback() && hasInterface(current))) {
        return std::nullopt;
    }
    const base::Endpoint next = select().address;
    return next.ip.isLoopback() || next.ip == current ? std::nullopt : std::optional(next);
}

bool NodeAddress::hasInterface(const base::IpAddress& ip) const {
    return std::ranges::any_of(m_environment.interfaces(), [&ip](const base::IpAddress& own) {
        return own.unmapped() == ip.unmapped();
    });
}

bool NodeAddress::isOnThisHost(const base::IpAddress& ip) const {
    return ip.isLoopback() || ip == advertised().ip || hasInterface(ip);
}

bool NodeAddress::isOnline() const {
    // Any connected interface gets a link-local address, which does not prove that the network is
    // up.
    const base::IpAddress& self = advertised().ip;
    return self.isLoopback() ||
           std::ranges::any_of(m_environment.interfaces(), [&self](const base::IpAddress& ip) {
               return !ip.isLoopback() && (!ip.isLinkLocal() || self.isLinkLocal());
           });
}

}  // namespace swimscope::session
