#include "engine/monitor/session/live/join/node_address.h"

#include <algorithm>

namespace swimscope::session {

base::Result<std::unique_ptr<Transport>> NodeAddress::bind(const NodeSetup& setup) {
    std::vector<base::Endpoint> listen = m_listen;
    listen.front().ip = selectListenIp(setup);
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
        m_choice = select(m_bound, m_config.advertise);
        m_isAutomatic =
            !m_config.advertise && !setup.loopbackIp && m_listen.front().ip.isUnspecified();
    }
    return transport;
}

AddressChoice NodeAddress::select(const base::Endpoint& bound,
                                  const std::optional<base::Endpoint>& advertise) const {
    return chooseAddress(bound, advertise, m_environment.interfaces(),
                         !m_config.settings.keys.empty(), m_clusterIp,
                         m_clusterIp ? m_environment.findRoute(*m_clusterIp) : std::nullopt);
}

base::IpAddress NodeAddress::selectListenIp(const NodeSetup& setup) const {
    if (setup.loopbackIp) {
        return *setup.loopbackIp;
    }
    if (!setup.isInProgramCluster || hasBindIp(m_config.settings)) {
        return m_listen.front().ip;
    }
    // Peers send to the advertise address. A NAT forwards that to the address that faces them.
    const bool isAdvertisedHere = m_config.advertise && isOwnIp(m_config.advertise->ip);
    return select(m_listen.front(), isAdvertisedHere ? m_config.advertise : std::nullopt)
        .address.ip;
}

void NodeAddress::setCluster(const poller::MemberView& view) {
    m_clusterIp = view.address.ip.unmapped();
    // A seed on loopback, such as the local agent, does not show the network of its peers.
    for (const poller::ViewRow& row : view.rows) {
        const bool isPeer = wire::isLiveState(row.state) && row.name() != m_config.settings.name;
        const base::IpAddress ip = row.identity->address().ip.unmapped();
        const bool isOnNetwork = !ip.isLoopback() && !ip.isUnspecified();
        if (m_clusterIp->isLoopback() && isPeer && isOnNetwork) {
            m_clusterIp = ip;
        }
    }
    if (!hasBindIp(m_config.settings) && m_clusterIp->isV6()) {
        m_listen.front().ip = *base::IpAddress::parse("::");
    }
}

std::optional<base::Endpoint> NodeAddress::findReplacement() const {
    // A node that was started without a network advertises loopback until there is one.
    const base::IpAddress& current = advertised().ip;
    if (!m_isAutomatic || (!current.isLoopback() && hasInterface(current))) {
        return std::nullopt;
    }
    const base::Endpoint next = select(m_listen.front(), std::nullopt).address;
    return next.ip.isLoopback() || next.ip == current ? std::nullopt : std::optional(next);
}

bool NodeAddress::hasInterface(const base::IpAddress& ip) const {
    return std::ranges::any_of(m_environment.interfaces(), [&ip](const base::IpAddress& own) {
        return own.unmapped() == ip.unmapped();
    });
}

bool NodeAddress::isOnThisHost(const base::IpAddress& ip) const {
    return ip == advertised().ip || isOwnIp(ip);
}

bool NodeAddress::isOwnIp(const base::IpAddress& ip) const {
    return ip.isLoopback() || hasInterface(ip);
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
