#pragma once

#include <memory>
#include <optional>
#include <utility>
#include <vector>

#include "engine/monitor/poller/poller.h"
#include "engine/monitor/session/outbox/event_outbox.h"
#include "engine/monitor/session/settings/settings.h"

namespace swimscope::session {

/// Owns the poller and its transport, queues its commands and selects the address at which members
/// can ping it.
class PollerHost {
public:
    PollerHost(const SessionConfig& config, Environment& environment)
        : m_config(config), m_environment(environment), m_clusterIp(config.clusterIp) {}

    /// Binds the sockets and creates the poller. Must succeed before any other call.
    base::Status bind();
    poller::Poller& poller() { return *m_poller; }
    Transport& transport() { return *m_transport; }
    /// Returns the contact policy of the session. Available before bind().
    const std::shared_ptr<io::ContactPolicy>& contacts() const { return m_contacts; }
    const base::Endpoint& address() const { return m_address; }
    /// Selects the address again, in case this host has moved to another network.
    void updateAddress();
    /// The IP address of a node, which selects the interface that faces the cluster. Unset until a
    /// seed that has only a host name has responded.
    const std::optional<base::IpAddress>& clusterIp() const { return m_clusterIp; }
    void setClusterIp(const base::IpAddress& ip) { m_clusterIp = ip; }

    /// Passes the keys and the verification flags of the settings to the poller if they have
    /// changed.
    void updateSecurity();
    /// Returns the poller's keys, in the order to which the key indexes of its events refer.
    const std::vector<base::Bytes>& keys() const { return m_security.keys; }

    void submit(poller::PollerCommandId id, poller::PollerCommand command) {
        m_commands.emplace_back(id, std::move(command));
    }
    poller::PollerCommandId nextInternalId() { return ++m_lastInternalId; }
    /// Queues a command whose result is not reported, and returns its ID.
    poller::PollerCommandId submitInternal(poller::PollerCommand command) {
        submit(nextInternalId(), std::move(command));
        return m_lastInternalId;
    }
    /// Passes the queued commands to the poller and returns its events.
    std::vector<poller::PollerEvent> takeEvents(base::Instant now);
    bool hasQueuedCommands() const { return !m_commands.empty(); }
    /// Adds the growth of the local node's counters to the total traffic.
    void addLocalNodeTraffic(const swim::Counters& before, const swim::Counters& after);
    /// Returns the traffic counters if they have changed since the last call.
    std::optional<events::PollerMetrics> takeMetrics();

    /// Returns true if one of `seeds` stands for `address`; see poller::Poller::isAddressOf().
    bool isAddressOf(const std::vector<std::string>& seeds, const base::Endpoint& address) const;

private:
    struct InstalledSecurity {
        std::vector<base::Bytes> keys;
        bool verifyIncoming = true;
        bool verifyOutgoing = true;

        bool operator==(const InstalledSecurity&) const = default;
    };

    InstalledSecurity readSecuritySettings() const;
    void updateMemberIp(const poller::MemberView& view);
    base::Result<std::unique_ptr<Transport>> openTransport();
    base::Endpoint selectAddress() const;
    std::optional<base::Endpoint> selectSecondaryAddress() const;

    const SessionConfig& m_config;
    Environment& m_environment;
    const std::shared_ptr<io::ContactPolicy> m_contacts = std::make_shared<io::ContactPolicy>();
    std::unique_ptr<poller::Poller> m_poller;
    std::unique_ptr<Transport> m_transport;
    InstalledSecurity m_security;
    base::Endpoint m_address;
    std::optional<base::IpAddress> m_clusterIp;
    /// Set if a loopback seed leads to a cluster outside loopback. Its nodes cannot ping the source
    /// address of the route to that seed, so the route to this member applies instead.
    std::optional<base::IpAddress> m_memberIp;
    std::vector<std::pair<poller::PollerCommandId, poller::PollerCommand>> m_commands;
    poller::PollerCommandId m_lastInternalId = kInternalIds;
    poller::Poller::Counters m_lastCounters;
    std::uint64_t m_localBytesSent = 0;
    std::uint64_t m_localBytesReceived = 0;
};

}  // namespace swimscope::session
