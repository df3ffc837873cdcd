#pragma once

#include <optional>
#include <vector>

#include "engine/session/live/address_choice.h"
#include "engine/session/live/environment.h"
#include "engine/session/settings.h"

namespace swimscope::session {

/// Selects the local node's listen and advertise addresses across restarts and network changes.
class NodeAddress {
public:
    NodeAddress(const SessionConfig& config, const Environment& environment)
        : m_config(config),
          m_environment(environment),
          m_listen(config.listen),
          m_clusterIp(config.clusterIp) {}

    const AddressChoice& choice() const { return m_choice; }
    const base::Endpoint& advertised() const { return m_choice.address; }
    const base::Endpoint& bound() const { return m_bound; }
    /// Returns the listen addresses, with `port` as the port of the first one.
    std::vector<base::Endpoint> listenAddresses(std::uint16_t port) const;
    /// Selects the advertise address for newly bound sockets. With `keepsLostAddress`, an address
    /// that this host no longer has stays in use, because peers know the node by that address.
    void setBound(const base::Endpoint& bound, bool keepsLostAddress);

    /// Switches to the IP family of `member`, because a seed's host name may resolve to a family
    /// that the node does not listen on. Returns true if the node needs another address.
    bool matchFamily(const base::IpAddress& member);
    /// If `listed` is another address of the local node, advertises it from the next restart on and
    /// returns true. Peers reject a new address for a name as long as the old address responds.
    bool adopt(const base::Endpoint& listed);
    /// Returns true if the next setBound() switches to an adopted address.
    bool isAdoptionPending() const;
    /// Returns the address to advertise instead if this host has moved to another network.
    std::optional<base::Endpoint> findReplacement() const;
    bool isOnThisHost(const base::IpAddress& ip) const;
    /// Returns true if this host has a reachable address, or the local node runs on loopback.
    bool isOnline() const;

private:
    AddressChoice select() const;
    bool isAutomatic() const { return !m_config.advertise && m_bound.ip.isUnspecified(); }
    bool hasInterface(const base::IpAddress& ip) const;

    const SessionConfig& m_config;
    const Environment& m_environment;
    std::vector<base::Endpoint> m_listen;
    std::optional<base::IpAddress> m_clusterIp;
    base::Endpoint m_bound;
    AddressChoice m_choice;
    std::optional<base::Endpoint> m_adopted;
};

}  // namespace swimscope::session
