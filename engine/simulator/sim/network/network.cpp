#include "engine/simulator/sim/network/network.h"

#include <algorithm>
#include <optional>

#include "engine/simulator/sim/limits.h"

namespace swimscope::sim {

namespace {

/// Inverse of makeSimAddress(). Returns nullopt for other addresses.
std::optional<std::uint32_t> simAddressNumber(const base::Endpoint& address) {
    const base::BytesView bytes = address.ip.bytes();
    if (address.port != kSimPort || bytes.size() != 4 || bytes[0] != 10) {
        return std::nullopt;
    }
    return static_cast<std::uint32_t>(bytes[1]) << 16 | static_cast<std::uint32_t>(bytes[2]) << 8 |
           bytes[3];
}

}  // namespace

base::Endpoint makeSimAddress(std::uint32_t number) {
    return {base::IpAddress::v4(10, static_cast<std::uint8_t>(number >> 16),
                                static_cast<std::uint8_t>(number >> 8),
                                static_cast<std::uint8_t>(number)),
            kSimPort};
}

void Network::attach(HostId host, const base::Endpoint& address) {
    const auto number = simAddressNumber(address);
    if (!number) {
        m_byAddress[address] = host;
        return;
    }
    if (m_byNumber.size() <= *number) {
        m_byNumber.resize(*number + 1, kNoHost);
    }
    m_byNumber[*number] = host;
}

void Network::detach(const base::Endpoint& address) {
    const auto number = simAddressNumber(address);
    if (!number) {
        m_byAddress.erase(address);
    } else if (*number < m_byNumber.size()) {
        m_byNumber[*number] = kNoHost;
    }
}

HostId Network::hostAt(const base::Endpoint& address) const {
    if (const auto number = simAddressNumber(address)) {
        return *number < m_byNumber.size() ? m_byNumber[*number] : kNoHost;
    }
    const auto found = m_byAddress.find(address);
    return found == m_byAddress.end() ? kNoHost : found->second;
}

const Link& Network::link(HostId from, HostId to) const {
    if (!m_pairLinks.empty()) {
        if (const auto found = m_pairLinks.find({from, to}); found != m_pairLinks.end()) {
            return found->second;
        }
    }
    if (!m_hostLinks.empty()) {
        const auto sender = m_hostLinks.find(from);
        const auto receiver = m_hostLinks.find(to);
        if (sender != m_hostLinks.end() && receiver != m_hostLinks.end()) {
            const bool slower = receiver->second.latency.high() > sender->second.latency.high();
            return slower ? receiver->second : sender->second;
        }
        if (sender != m_hostLinks.end()) {
            return sender->second;
        }
        if (receiver != m_hostLinks.end()) {
            return receiver->second;
        }
    }
    return m_defaultLink;
}

void Network::setHostLink(HostId host, Link link) {
    m_hostLinks[host] = link;
}

void Network::setPairLink(HostId from, HostId to, Link link) {
    m_pairLinks[{from, to}] = link;
}

void Network::resetLinks() {
    m_hostLinks.clear();
    m_pairLinks.clear();
    m_busyUntil.clear();
}

std::optional<base::Duration> Network::admit(base::Instant now, HostId from, HostId to,
                                             Transport transport, std::size_t bytes) {
    bytes += transport == Transport::Datagram ? kUdpHeaderBytes : kTcpHeaderBytes;
    if (const auto pair = m_pairLinks.find({from, to}); pair != m_pairLinks.end()) {
        return enqueue(now, pair->first, pair->second, bytes);
    }
    const auto outbound = enqueue(now, {from, kNoHost}, hostLink(from), bytes);
    const auto inbound = outbound ? enqueue(now, {kNoHost, to}, hostLink(to), bytes) : std::nullopt;
    return inbound ? std::max(outbound, inbound) : std::nullopt;
}

std::optional<base::Duration> Network::enqueue(base::Instant now, const Pair& queue,
                                               const Link& link, std::size_t bytes) {
    if (link.mtu != 0 && std::min(bytes, kInterfaceMtu) > link.mtu) {
        return std::nullopt;
    }
    if (link.rateLimit == 0) {
        return base::Duration{};
    }
    base::Instant& busyUntil = m_busyUntil[queue];
    if (busyUntil > now + kMaxQueueDelay) {
        return std::nullopt;
    }
    constexpr std::uint64_t kNanosecondsPerSecond = 1'000'000'000;
    busyUntil = std::max(busyUntil, now) +
                std::chrono::nanoseconds(bytes * kNanosecondsPerSecond / link.rateLimit);
    return busyUntil - now;
}

void Network::cut(HostId from, HostId to) {
    m_cuts.insert({from, to});
}

void Network::restoreLink(HostId from, HostId to) {
    m_cuts.erase({from, to});
}

void Network::partition(const std::vector<std::vector<HostId>>& groups) {
    m_groups.clear();
    std::uint32_t number = 0;
    for (const auto& group : groups) {
        ++number;
        for (const HostId host : group) {
            if (m_groups.size() <= indexOf(host)) {
                m_groups.resize(indexOf(host) + 1, 0);
            }
            m_groups[indexOf(host)] = number;
        }
    }
}

void Network::block(Transport transport, HostId host, HostId other, bool on) {
    const std::pair entry(transport, Pair(std::minmax(host, other)));
    if (on) {
        m_blocks.insert(entry);
    } else {
        m_blocks.erase(entry);
    }
}

void Network::setSendRejected(HostId sender, bool on) {
    if (on) {
        m_rejectedSenders.insert(sender);
    } else {
        m_rejectedSenders.erase(sender);
    }
}

bool Network::isBlocked(HostId from, HostId to, Transport transport) const {
    const bool isBlockedEverywhere = m_blocks.contains({transport, {kNoHost, kNoHost}});
    const bool isEitherHostBlocked = m_blocks.contains({transport, {kNoHost, from}}) ||
                                     m_blocks.contains({transport, {kNoHost, to}});
    return isBlockedEverywhere || isEitherHostBlocked ||
           m_blocks.contains({transport, std::minmax(from, to)});
}

void Network::healAll() {
    m_cuts.clear();
    m_blocks.clear();
    m_rejectedSenders.clear();
    m_groups.clear();
}

}  // namespace swimscope::sim
