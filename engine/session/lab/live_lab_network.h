#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <vector>

#include "engine/base/random.h"
#include "engine/net/traffic_gate.h"
#include "engine/sim/cluster/statistics.h"
#include "engine/sim/network/network.h"
#include "engine/sim/network/packet_pool.h"

namespace swimscope::session {

/// A UDP packet or TCP segment, recorded for display.
struct LiveMessage {
    /// Serial number that identifies a UDP packet. Always 0 for a TCP segment.
    std::uint64_t serial = 0;
    sim::MessageKind kind = sim::MessageKind::Opaque;
    sim::HostId from = sim::kNoHost;
    sim::HostId to = sim::kNoHost;
    base::Instant sent{};
    /// Time at which the message stops being displayed. Loopback delivery is too fast to see, so
    /// this time is later than the real arrival unless the link has a delay.
    base::Instant arrival{};
    std::size_t size = 0;
    base::Bytes bytes;
};

/// Applies injected link faults, cuts and partitions to the real traffic of a live lab, using the
/// simulator's network model. Each node's net::TrafficGate asks this class what to do with a
/// packet. A packet between two lab nodes is evaluated once, at the sender. Traffic between
/// external nodes (user programs that joined the lab) does not pass through this class. An external
/// node may use more sockets than the one it advertises, so cutting it off also blocks unidentified
/// traffic from its IP address. The operating system still accepts TCP connections from such a
/// node, but no data passes. To that node, the lab nodes therefore appear to hang.
class LiveNetwork {
public:
    /// Returns true if `from` is the source address of a TCP connection opened by a lab node.
    using DialCheck = std::function<bool(const base::Endpoint& from)>;

    LiveNetwork(sim::Link defaultLink, std::uint64_t seed, DialCheck isDialedByLabNode);

    sim::Network& network() { return m_network; }
    const sim::Network& network() const { return m_network; }
    base::Random& random() { return m_random; }
    /// Assigns an address to a host, replacing its previous one.
    void attach(sim::HostId host, const base::Endpoint& address, bool external);
    /// Returns the host at `address`, or kNoHost if it is unknown. In a loopback lab, an external
    /// node may send from a different local IP address than it advertises. Such a node is
    /// identified by its port.
    sim::HostId findHostByAddress(const base::Endpoint& address) const;
    bool isExternal(sim::HostId host) const { return m_external.contains(host); }

    /// Returns the messages to display at `now`, oldest first.
    const std::deque<LiveMessage>& messagesInFlight(base::Instant now) const;
    /// Returns null if the message is no longer displayed.
    LiveMessage* findMessage(std::uint64_t serial);
    /// Stops displaying a message that the user has dropped.
    void removeMessage(std::uint64_t serial);
    const sim::Traffic& traffic() const { return m_traffic; }

    std::unique_ptr<net::TrafficGate> makeGate(sim::HostId host,
                                               const sim::Latency& processingDelay);

private:
    friend class LiveTrafficGate;

    net::PacketDecision routePacket(base::Instant now, sim::HostId from, sim::HostId to,
                                    base::BytesView bytes);
    net::PacketDecision routeUnknownPacket(sim::HostId self, const base::IpAddress& peerIp,
                                           base::BytesView bytes);
    net::StreamPeerId identifyPeer(const base::Endpoint& peer, bool dialed);
    std::optional<base::Duration> routeSegment(base::Instant now, sim::HostId self,
                                               sim::HostId other, bool leaving, std::size_t bytes);
    /// Returns true if traffic passes in both directions.
    bool isReachable(sim::HostId self, net::StreamPeerId peerId) const;
    net::StreamPeerId identifyInboundPeer(const base::IpAddress& ip) const;
    std::vector<sim::HostId> findExternalHosts(const base::IpAddress& ip) const;
    std::vector<sim::HostId> resolvePeerHosts(net::StreamPeerId peerId) const;
    void recordMessage(LiveMessage message);

    sim::Network m_network;
    base::Random m_random;
    DialCheck m_isDialedByLabNode;
    std::map<sim::HostId, base::Endpoint> m_addresses;
    std::set<sim::HostId> m_external;
    /// True if other hosts can reach the lab nodes.
    bool m_openToNetwork = false;
    /// Mutable because messagesInFlight() removes expired entries.
    mutable std::deque<LiveMessage> m_inFlight;
    std::uint64_t m_serial = 0;
    sim::Traffic m_traffic;
};

}  // namespace swimscope::session
