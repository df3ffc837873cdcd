#pragma once

#include <optional>
#include <vector>

#include "engine/monitor/session/host/address_choice.h"
#include "engine/monitor/session/host/environment.h"
#include "engine/monitor/session/live/join/join_planner.h"
#include "engine/monitor/session/settings/settings.h"

namespace swimscope::session {

/// Selects the listen and advertise addresses of each local node of a JoinSupervisor. Unless
/// an IP address is configured, a node in another program's cluster listens only on the address
/// through which this host reaches that cluster.
class NodeAddress {
public:
    /// Both references must outlive the object.
    NodeAddress(const SessionConfig& config, Environment& environment)
        : m_config(config),
          m_environment(environment),
          m_listen(config.listen),
          m_clusterIp(config.clusterIp) {}

    /// Binds the sockets of a node and selects its advertise address. Later calls use the same
    /// port. If the port is in use, only the first call with a configured address fails. The other
    /// calls take a free port.
    base::Result<std::unique_ptr<Transport>> bind(const NodeSetup& setup);
    /// Makes the next bind() select the address that faces the cluster of `view`. A seed's host
    /// name may resolve to either IP family.
    void setCluster(const poller::MemberView& view);

    const AddressChoice& choice() const { return m_choice; }
    const base::Endpoint& advertised() const { return m_choice.address; }
    const base::Endpoint& bound() const { return m_bound; }
    /// Returns the address to advertise instead if this host has moved to another network.
    std::optional<base::Endpoint> findReplacement() const;
    /// Returns true for a loopback address, the address of an interface and the advertised one.
    bool isOnThisHost(const base::IpAddress& ip) const;
    /// Like isOnThisHost(), but false for the address of a NAT, which other hosts share.
    bool isOwnIp(const base::IpAddress& ip) const;
    /// Returns true if this host has a reachable address, or the local node runs on loopback.
    bool isOnline() const;

private:
    AddressChoice select(const base::Endpoint& bound,
                         const std::optional<base::Endpoint>& advertise) const;
    base::IpAddress selectListenIp(const NodeSetup& setup) const;
    bool hasInterface(const base::IpAddress& ip) const;

    const SessionConfig& m_config;
    Environment& m_environment;
    std::vector<base::Endpoint> m_listen;
    std::optional<base::IpAddress> m_clusterIp;
    base::Endpoint m_bound;
    AddressChoice m_choice;
    /// True if the advertise address depends on the network that this host is in.
    bool m_isAutomatic = false;
};

}  // namespace swimscope::session
