#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "engine/common/base/address.h"
#include "engine/simulator/sim/ids.h"
#include "engine/simulator/sim/network/link.h"

namespace swimscope::sim {

/// The transport that carries a message: UDP or TCP.
enum class Transport : std::uint8_t { Datagram, Stream };

/// Network topology: addresses, links, cuts and partitions. It is queried once per packet.
class Network {
public:
    explicit Network(Link defaultLink) : m_defaultLink(defaultLink) {}

    /// Assigns `address` to a host.
    void attach(HostId host, const base::Endpoint& address);
    void detach(const base::Endpoint& address);
    /// Returns the host at an address, or kNoHost if there is none.
    HostId hostAt(const base::Endpoint& address) const;

    /// Returns the link for a packet. A pair's link takes precedence over a host's link, which
    /// takes precedence over the default.
    const Link& link(HostId from, HostId to) const;
    const Link& defaultLink() const { return m_defaultLink; }
    void setDefaultLink(Link link) { m_defaultLink = link; }
    /// Sets the link for all packets that the host sends or receives. If both the sender and the
    /// receiver have such a link, the slower one applies.
    void setHostLink(HostId host, Link link);
    /// Returns the link set with setHostLink(), or the default link.
    const Link& hostLink(HostId host) const {
        const auto found = m_hostLinks.find(host);
        return found == m_hostLinks.end() ? m_defaultLink : found->second;
    }
    void setPairLink(HostId from, HostId to, Link link);
    void resetLinks();
    /// Applies the MTU and the rate limits to a packet or a TCP write with `bytes` of payload.
    /// Returns the time that it spends in queues, or nullopt if it is dropped. The limits of the
    /// sender's and the receiver's link both apply, unless the pair has its own link. All traffic
    /// of a host in one direction shares one queue.
    std::optional<base::Duration> admit(base::Instant now, HostId from, HostId to,
                                        Transport transport, std::size_t bytes);

    /// Drops all traffic from `from` to `to`.
    void cut(HostId from, HostId to);
    void restoreLink(HostId from, HostId to);
    /// Restricts hosts to their own group. Unlisted hosts form one additional group.
    void partition(const std::vector<std::vector<HostId>>& groups);
    /// Blocks a transport in both directions between two hosts. If `other` is kNoHost, blocks it to
    /// and from `host`. If both are kNoHost, blocks it everywhere.
    void block(Transport transport, HostId host, HostId other, bool on);
    /// Makes the sender's operating system reject all outgoing traffic with an error.
    void setSendRejected(HostId sender, bool on);
    bool isSendRejected(HostId sender) const {
        return !m_rejectedSenders.empty() && m_rejectedSenders.contains(sender);
    }
    /// Removes all cuts, partitions and blocks. Link settings are unchanged.
    void healAll();

    using Pair = std::pair<HostId, HostId>;
    /// Returns the cut links as (from, to) pairs, not including partitions.
    const std::set<Pair>& cuts() const { return m_cuts; }
    /// Returns the partition group of each host, by host index. A host is in group 0 if partition()
    /// did not list it or if its index is beyond the end of the vector. Empty if there is no
    /// partition.
    const std::vector<std::uint32_t>& groups() const { return m_groups; }
    /// Links set with setHostLink() and setPairLink().
    const std::map<HostId, Link>& hostLinks() const { return m_hostLinks; }
    const std::map<Pair, Link>& pairLinks() const { return m_pairLinks; }

    /// Returns true if there are no cuts, blocks or partitions.
    bool isFullyConnected() const { return m_groups.empty() && m_cuts.empty() && m_blocks.empty(); }
    /// Returns whether traffic passes from one host to another. Partitions divide only the
    /// cluster's hosts, so a non-member on the simulated network, such as a poller, can reach every
    /// group.
    bool canReach(HostId from, HostId to) const {
        const bool isSubjectToPartition =
            !m_groups.empty() && !isAttachedMachine(from) && !isAttachedMachine(to);
        if (isSubjectToPartition && groupOf(from) != groupOf(to)) {
            return false;
        }
        return m_cuts.empty() || !m_cuts.contains({from, to});
    }
    bool canReach(HostId from, HostId to, Transport transport) const {
        return canReach(from, to) && (m_blocks.empty() || !isBlocked(from, to, transport));
    }

private:
    bool isBlocked(HostId from, HostId to, Transport transport) const;
    std::optional<base::Duration> enqueue(base::Instant now, const Pair& queue, const Link& link,
                                          std::size_t bytes);
    std::uint32_t groupOf(HostId host) const {
        return indexOf(host) < m_groups.size() ? m_groups[indexOf(host)] : 0;
    }

    Link m_defaultLink;
    /// Hosts at 10.x.y.z:7946 (the common case), indexed by the lower 24 bits of the address.
    std::vector<HostId> m_byNumber;
    std::map<base::Endpoint, HostId> m_byAddress;
    std::map<HostId, Link> m_hostLinks;
    std::map<Pair, Link> m_pairLinks;
    /// Time at which the queue of each rate-limited link is empty. The queues of a host have
    /// kNoHost as the other end.
    std::map<Pair, base::Instant> m_busyUntil;
    std::set<Pair> m_cuts;
    /// Each pair stores the smaller ID first.
    std::set<std::pair<Transport, Pair>> m_blocks;
    std::set<HostId> m_rejectedSenders;
    std::vector<std::uint32_t> m_groups;
};

/// Default port of a simulated host.
inline constexpr std::uint16_t kSimPort = 7946;

/// Returns the address 10.x.y.z:7946 for a number from 1 to 2^24 - 1.
base::Endpoint makeSimAddress(std::uint32_t number);

}  // namespace swimscope::sim
