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

/// A datagram or a piece of a stream, as it is drawn.
struct LiveMessage {
    /// 0 for a piece of a stream.
    std::uint64_t serial = 0;
    sim::MessageKind kind = sim::MessageKind::Opaque;
    sim::HostId from = sim::kNoHost;
    sim::HostId to = sim::kNoHost;
    base::Instant sent{};
    /// When it is no longer drawn. The wire is quicker than the eye, so that is later than it
    /// really arrives unless a delay was put on it.
    base::Instant arrival{};
    std::size_t size = 0;
    base::Bytes bytes;
};

/// What lies between the nodes of a live lab, and between them and programs from outside: real
/// loopback sockets, and on top of them what a person puts there. Links, cuts and partitions are
/// the simulation's; the gates ask here what becomes of each datagram. Between two nodes of ours it
/// is judged once, where it leaves. What programs from outside say to each other does not pass
/// here.
///
/// A program from outside may have more sockets than the one that it announces. Whatever comes from
/// its address and is nobody's that we know is cut off with it. Its streams are still accepted by
/// this computer and then nothing passes, so that to a program that is cut off our nodes seem to
/// hang.
class LiveNetwork {
public:
    struct Listener {
        std::function<void(sim::MessageKind kind, bool lost)> sent;
        /// Whether a stream that one of our nodes dialled comes from that address.
        std::function<bool(const base::Endpoint& from)> isDialedByLabNode;
    };

    LiveNetwork(sim::Link defaultLink, std::uint64_t seed, Listener listener);

    sim::Network& network() { return m_network; }
    const sim::Network& network() const { return m_network; }
    base::Random& random() { return m_random; }
    /// The host is found at that address, and no longer at its former one.
    void attach(sim::HostId host, const base::Endpoint& address, bool external);
    /// kNoHost for a stranger. Where all are on this computer, a program from outside that sends
    /// from another address of it than it announces is known by its port.
    sim::HostId hostAt(const base::Endpoint& address) const;
    bool isExternal(sim::HostId host) const { return m_external.contains(host); }

    /// What is drawn at that time, oldest first.
    const std::deque<LiveMessage>& inFlight(base::Instant now) const;
    /// Null when it is not drawn any more.
    LiveMessage* findMessage(std::uint64_t serial);
    /// Somebody took it out of the air.
    void removeMessage(std::uint64_t serial);
    const sim::Traffic& traffic() const { return m_traffic; }

    std::unique_ptr<net::TrafficGate> makeGate(sim::HostId host,
                                               const sim::Latency& processingDelay);

private:
    friend class LiveGate;

    net::PacketDecision routePacket(base::Instant now, sim::HostId from, sim::HostId to,
                                    base::BytesView bytes);
    net::PacketDecision routeUnknownPacket(sim::HostId self, const base::IpAddress& peerIp,
                                           base::BytesView bytes);
    net::StreamPeerId identifyPeer(const base::Endpoint& peer, bool dialed);
    std::optional<base::Duration> routeSegment(base::Instant now, sim::HostId self,
                                               sim::HostId other, bool leaving, std::size_t bytes);
    /// Both ways.
    bool isReachable(sim::HostId self, net::StreamPeerId party) const;
    net::StreamPeerId identifyCaller(const base::IpAddress& ip) const;
    std::vector<sim::HostId> externalHostsAt(const base::IpAddress& ip) const;
    std::vector<sim::HostId> resolveParty(net::StreamPeerId party) const;
    void recordMessage(LiveMessage message);

    sim::Network m_network;
    base::Random m_random;
    Listener m_listener;
    std::map<sim::HostId, base::Endpoint> m_addresses;
    std::set<sim::HostId> m_external;
    /// Our nodes can be reached from other computers.
    bool m_openToNetwork = false;
    /// Those that are no longer drawn are forgotten when somebody looks.
    mutable std::deque<LiveMessage> m_inFlight;
    std::uint64_t m_serial = 0;
    sim::Traffic m_traffic;
};

}  // namespace swimscope::session
