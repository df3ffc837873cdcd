#include "engine/session/lab/live_lab_network.h"

#include <algorithm>
#include <iterator>
#include <utility>

#include "engine/session/limits.h"
#include "engine/sim/limits.h"

namespace swimscope::session {

namespace {

/// A StreamPeerId identifies the remote end of a TCP connection for fault injection. It is normally
/// a host ID, but these values are special. kLabNodePeer means that one of the lab's own nodes
/// opened the connection. That node applies the faults for both ends. kAnyExternalPeer means an
/// external node (a user program that joined the lab) that could not be identified.
/// kSharedAddressFlag is combined with a host ID and means any external node that has the IP
/// address of that host.
constexpr net::StreamPeerId kLabNodePeer = UINT32_MAX;
constexpr net::StreamPeerId kAnyExternalPeer = UINT32_MAX - 1;
constexpr net::StreamPeerId kSharedAddressFlag = 1u << 31;

bool isHostId(net::StreamPeerId peerId) {
    return peerId != sim::kNoHost && peerId < kSharedAddressFlag;
}

}  // namespace

/// Decides the injected loss and delay of one node's traffic. It delegates to LiveNetwork with the
/// node's host ID.
class LiveTrafficGate final : public net::TrafficGate {
public:
    LiveTrafficGate(LiveNetwork& network, sim::HostId self, const sim::Latency& processingDelay)
        : m_network(network), m_self(self), m_processingDelay(processingDelay) {}

    net::PacketDecision filterOutgoing(base::Instant now, const base::Endpoint& to,
                                       base::BytesView bytes) override {
        const sim::HostId receiver = m_network.findHostByAddress(to);
        return receiver == sim::kNoHost ? m_network.routeUnknownPacket(m_self, to.ip, bytes)
                                        : m_network.routePacket(now, m_self, receiver, bytes);
    }
    net::PacketDecision filterIncoming(base::Instant now, const base::Endpoint& from,
                                       base::BytesView bytes) override {
        const sim::HostId sender = m_network.findHostByAddress(from);
        if (sender == sim::kNoHost) {
            return m_network.routeUnknownPacket(m_self, from.ip, bytes);
        }
        if (!m_network.isExternal(sender)) {
            return {};
        }
        return m_network.routePacket(now, sender, m_self, bytes);
    }
    net::StreamPeerId identifyPeer(const base::Endpoint& peer, bool dialed) override {
        return m_network.identifyPeer(peer, dialed);
    }
    std::optional<base::Duration> segmentDelay(base::Instant now, net::StreamPeerId peerId,
                                               bool leaving, std::size_t bytes) override {
        if (!m_network.isReachable(m_self, peerId)) {
            return std::nullopt;
        }
        return m_network.routeSegment(now, m_self, isHostId(peerId) ? peerId : sim::kNoHost,
                                      leaving, bytes);
    }
    base::Duration inputDelay() override { return m_processingDelay.draw(m_network.m_random); }

private:
    LiveNetwork& m_network;
    sim::HostId m_self;
    const sim::Latency& m_processingDelay;
};

LiveNetwork::LiveNetwork(sim::Link defaultLink, std::uint64_t seed, DialCheck isDialedByLabNode)
    : m_network(defaultLink), m_random(seed), m_isDialedByLabNode(std::move(isDialedByLabNode)) {}

void LiveNetwork::attach(sim::HostId host, const base::Endpoint& address, bool external) {
    const auto former = m_addresses.find(host);
    if (former != m_addresses.end() && m_network.hostAt(former->second) == host) {
        m_network.detach(former->second);
    }
    m_addresses[host] = address;
    m_network.attach(host, address);
    if (external) {
        m_external.insert(host);
    } else {
        m_openToNetwork = !address.ip.isLoopback();
    }
}

sim::HostId LiveNetwork::findHostByAddress(const base::Endpoint& address) const {
    if (const sim::HostId host = m_network.hostAt(address); host != sim::kNoHost) {
        return host;
    }
    sim::HostId found = sim::kNoHost;
    if (m_openToNetwork) {
        return found;
    }
    for (const sim::HostId host : m_external) {
        if (m_addresses.at(host).port == address.port) {
            if (found != sim::kNoHost) {
                return sim::kNoHost;
            }
            found = host;
        }
    }
    return found;
}

net::PacketDecision LiveNetwork::routePacket(base::Instant now, sim::HostId from, sim::HostId to,
                                             base::BytesView bytes) {
    ++m_traffic.datagrams;
    m_traffic.datagramBytes += bytes.size();
    const sim::MessageKind kind = sim::classifyPacket(bytes);
    const auto queued = m_network.canReach(from, to)
                            ? m_network.admit(now, from, to, sim::Transport::Datagram, bytes.size())
                            : std::nullopt;
    sim::PacketDelivery passage{.lost = true};
    if (queued) {
        passage = sim::sampleDelivery(m_network.link(from, to), m_random);
        passage.delay += *queued;
        passage.secondDelay += *queued;
    }
    if (passage.lost) {
        ++m_traffic.datagramsLost;
        return {/*lost=*/true, {}, {}, 0};
    }
    LiveMessage message{++m_serial,   kind,
                        from,         to,
                        now,          now + std::max(passage.delay, kMinDisplayTime),
                        bytes.size(), base::Bytes(bytes.begin(), bytes.end())};
    net::PacketDecision result{false, passage.delay, {}, m_serial};
    if (passage.duplicated) {
        ++m_traffic.datagramsDuplicated;
        result.duplicateDelay = passage.secondDelay;
    }
    recordMessage(std::move(message));
    return result;
}

/// Decides whether to drop a packet to or from an address that no known node advertises. Injected
/// latency and loss do not apply, because the link is unknown. The packet is dropped only if the IP
/// address may belong to an external program whose link the user has cut, because that program
/// could be using a second socket.
net::PacketDecision LiveNetwork::routeUnknownPacket(sim::HostId self, const base::IpAddress& peerIp,
                                                    base::BytesView bytes) {
    ++m_traffic.datagrams;
    m_traffic.datagramBytes += bytes.size();
    const bool lost = !isReachable(self, identifyInboundPeer(peerIp));
    m_traffic.datagramsLost += lost ? 1 : 0;
    return {lost, {}, {}, 0};
}

net::StreamPeerId LiveNetwork::identifyPeer(const base::Endpoint& peer, bool dialed) {
    if (dialed) {
        ++m_traffic.streams;
        return findHostByAddress(peer);
    }
    if (m_isDialedByLabNode(peer)) {
        return kLabNodePeer;
    }
    ++m_traffic.streams;
    return identifyInboundPeer(peer.ip);
}

/// Identifies the source of an inbound connection by its IP address alone, because the source port
/// is ephemeral. In a loopback lab, a program may listen on one loopback address and connect from
/// another.
net::StreamPeerId LiveNetwork::identifyInboundPeer(const base::IpAddress& ip) const {
    const std::vector<sim::HostId> hosts = findExternalHosts(ip);
    if (!hosts.empty()) {
        return hosts.size() == 1 ? hosts.front() : kSharedAddressFlag | hosts.front();
    }
    if (m_openToNetwork || m_external.empty()) {
        return sim::kNoHost;
    }
    return m_external.size() == 1 ? *m_external.begin() : kAnyExternalPeer;
}

std::vector<sim::HostId> LiveNetwork::findExternalHosts(const base::IpAddress& ip) const {
    std::vector<sim::HostId> hosts;
    std::copy_if(
        m_external.begin(), m_external.end(), std::back_inserter(hosts),
        [&](sim::HostId host) { return m_addresses.at(host).ip.unmapped() == ip.unmapped(); });
    return hosts;
}

std::vector<sim::HostId> LiveNetwork::resolvePeerHosts(net::StreamPeerId peerId) const {
    if (peerId == kLabNodePeer || peerId == sim::kNoHost) {
        return {};
    }
    if (peerId == kAnyExternalPeer) {
        return {m_external.begin(), m_external.end()};
    }
    return isHostId(peerId) ? std::vector{peerId}
                            : findExternalHosts(m_addresses.at(peerId & ~kSharedAddressFlag).ip);
}

/// An inbound TCP connection is identified by its IP address alone, so `peerId` may stand for
/// several external nodes. Traffic then passes only if it is allowed for all of them, so that
/// nothing crosses a link that the user has cut. The other external nodes can still communicate
/// through their advertised addresses, which identify them unambiguously.
bool LiveNetwork::isReachable(sim::HostId self, net::StreamPeerId peerId) const {
    const std::vector<sim::HostId> hosts = resolvePeerHosts(peerId);
    return std::all_of(hosts.begin(), hosts.end(), [this, self](sim::HostId other) {
        return m_network.canReach(self, other) && m_network.canReach(other, self);
    });
}

std::optional<base::Duration> LiveNetwork::routeSegment(base::Instant now, sim::HostId self,
                                                        sim::HostId other, bool leaving,
                                                        std::size_t bytes) {
    if (other == sim::kNoHost) {
        return base::Duration{};
    }
    const sim::HostId from = leaving ? self : other;
    const sim::HostId to = leaving ? other : self;
    const auto queued = m_network.admit(now, from, to, sim::Transport::Stream, bytes);
    if (!queued) {
        return std::nullopt;
    }
    const sim::Link& link = m_network.link(from, to);
    base::Duration delay = *queued + link.latency.draw(m_random);
    if (sim::occursWithProbability(link.loss, m_random)) {
        delay += sim::kFirstRetry;
    }
    if (bytes > 0) {
        ++m_traffic.streamMessages;
        m_traffic.streamBytes += bytes;
        recordMessage({0,
                       sim::MessageKind::Stream,
                       from,
                       to,
                       now,
                       now + std::max(delay, kMinDisplayTime),
                       bytes,
                       {}});
    }
    return delay;
}

void LiveNetwork::recordMessage(LiveMessage message) {
    if (m_inFlight.size() >= kMaxLiveMessages) {
        m_inFlight.pop_front();
    }
    m_inFlight.push_back(std::move(message));
}

const std::deque<LiveMessage>& LiveNetwork::messagesInFlight(base::Instant now) const {
    std::erase_if(m_inFlight, [now](const LiveMessage& message) { return message.arrival <= now; });
    return m_inFlight;
}

LiveMessage* LiveNetwork::findMessage(std::uint64_t serial) {
    const auto found =
        std::find_if(m_inFlight.begin(), m_inFlight.end(),
                     [serial](const LiveMessage& message) { return message.serial == serial; });
    return serial == 0 || found == m_inFlight.end() ? nullptr : &*found;
}

void LiveNetwork::removeMessage(std::uint64_t serial) {
    std::erase_if(m_inFlight,
                  [serial](const LiveMessage& message) { return message.serial == serial; });
}

std::unique_ptr<net::TrafficGate> LiveNetwork::makeGate(sim::HostId host,
                                                        const sim::Latency& processingDelay) {
    return std::make_unique<LiveTrafficGate>(*this, host, processingDelay);
}

}  // namespace swimscope::session
