#include "engine/session/live/join/node_address.h"

#include <algorithm>

namespace swimscope::session {

base::Result<std::unique_ptr<Transport>> NodeAddress::bind(
    const std::optional<base::IpAddress>& loopbackIp) {
    std::vector<base::Endpoint> listen = m_listen;
    if (loopbackIp) {
        listen.front().ip = *loopbackIp;
    }
    auto transport = m_environment.openTransport(listen);
    if (!transport && (m_config.settings.bind.empty() || m_bound.port != 0)) {
        // An agent on this host may be using the default port, or another process may have taken
        // the port between two attempts.
        listen.front().port = 0;
        transport = m_environment.openTransport(listen);
    }
    if (transport) {
        m_bound = (*transport)->localEndpoint();
        m_listen.front().port = m_bound.port;
        m_choice = select();
    }
    return transport;
}

AddressChoice NodeAddress::select() const {
    return chooseAddress(m_bound, m_config.advertise, m_environment.interfaces(),
                         !m_config.settings.keys.empty(), m_clusterIp,
                         m_clusterIp ? m_environment.findRoute(*m_clusterIp) : std::nullopt);
}

void NodeAddress::selectFor(const base::IpAddress& member,
                            const std::optional<base::IpAddress>& loopbackIp) {
    if (!m_clusterIp && isAutomatic()) {
        m_clusterIp = member.unmapped();
        if (m_config.settings.bind.empty() && !m_clusterIp->isV4()) {
            m_listen.front().ip = *base::IpAddress::parse("::");
        }
    }
    // Another process may have taken the port. An error recurs when the node is created.
    (void)bind(loopbackIp);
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
