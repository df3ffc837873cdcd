#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include "engine/base/address.h"
#include "engine/sim/ids.h"
#include "engine/sim/network/link.h"

namespace swimscope::sim {

/// What a message travels in.
enum class Transport : std::uint8_t { Datagram, Stream };

/// Who is where, and what lies between: addresses, links, cuts, partitions. Knows nothing of time
/// or of bytes; the cluster asks it once for every packet.
class Network {
public:
    explicit Network(Link defaultLink) : m_defaultLink(defaultLink) {}

    /// A host, or a host's further life, is found at `address` from now on.
    void attach(HostId host, const base::Endpoint& address);
    void detach(const base::Endpoint& address);
    /// The host at an address, kNoHost when there is none.
    HostId at(const base::Endpoint& address) const;

    /// The link of a packet: the one set for the pair, else for the sender, else for all.
    const Link& link(HostId from, HostId to) const;
    const Link& defaultLink() const { return m_defaultLink; }
    void setDefaultLink(Link link) { m_defaultLink = link; }
    /// Every packet that the host sends or receives; towards another such host the slower counts.
    void setHostLink(HostId host, Link link);
    /// What setHostLink set, or the link everywhere.
    const Link& hostLink(HostId host) const {
        const auto found = m_hostLinks.find(host);
        return found == m_hostLinks.end() ? m_defaultLink : found->second;
    }
    void setPairLink(HostId from, HostId to, Link link);
    void resetLinksOf(HostId host);
    void resetLinks();

    /// Nothing passes from `from` to `to` any more.
    void cut(HostId from, HostId to);
    void heal(HostId from, HostId to);
    /// Hosts hear only their own group; hosts in no group form one more.
    void partition(const std::vector<std::vector<HostId>>& groups);
    /// Nothing that travels so passes between the two in either direction, or gets to or from
    /// `one` when `other` is kNoHost, or anywhere when both are.
    void block(Transport transport, HostId host, HostId other, bool on);
    /// The sender's own system refuses what it sends, and says so.
    void setSendRejected(HostId sender, bool on);
    bool isSendRejected(HostId sender) const {
        return !m_rejectedSenders.empty() && m_rejectedSenders.contains(sender);
    }
    /// No cut, no partition and no block is left; links stay.
    void healAll();

    using Pair = std::pair<HostId, HostId>;
    /// From whom to whom nothing passes, a partition aside.
    const std::set<Pair>& cuts() const { return m_cuts; }
    /// By the index of a host, 0 for the rest that those beyond the end belong to as well; empty
    /// without a partition.
    const std::vector<std::uint32_t>& groups() const { return m_groups; }
    /// What setHostLink and setPairLink set.
    const std::map<HostId, Link>& hostLinks() const { return m_hostLinks; }
    const std::map<Pair, Link>& pairLinks() const { return m_pairLinks; }

    /// Nothing is cut, nothing blocked and nobody is apart.
    bool isFullyConnected() const { return m_groups.empty() && m_cuts.empty() && m_blocks.empty(); }
    /// A partition splits hosts; outside machines reach all of its groups.
    bool canReach(HostId from, HostId to) const {
        return (m_groups.empty() || isAttached(from) || isAttached(to) ||
                groupOf(from) == groupOf(to)) &&
               (m_cuts.empty() || !m_cuts.contains({from, to}));
    }
    bool canReach(HostId from, HostId to, Transport transport) const {
        return canReach(from, to) && (m_blocks.empty() || !isBlocked(from, to, transport));
    }

private:
    bool isBlocked(HostId from, HostId to, Transport transport) const;
    std::uint32_t groupOf(HostId host) const {
        return indexOf(host) < m_groups.size() ? m_groups[indexOf(host)] : 0;
    }

    Link m_defaultLink;
    /// Hosts at 10.x.y.z:7946, where nearly all are, by the lower 24 bits of the address.
    std::vector<HostId> m_byNumber;
    std::map<base::Endpoint, HostId> m_byAddress;
    std::map<HostId, Link> m_hostLinks;
    std::map<Pair, Link> m_pairLinks;
    std::set<Pair> m_cuts;
    /// The smaller id first.
    std::set<std::pair<Transport, Pair>> m_blocks;
    std::set<HostId> m_rejectedSenders;
    std::vector<std::uint32_t> m_groups;
};

/// The usual port of a simulated host.
inline constexpr std::uint16_t kSimPort = 7946;

/// 10.x.y.z:7946 for numbers from 1 to 2^24 - 1.
base::Endpoint makeSimAddress(std::uint32_t number);

}  // namespace swimscope::sim
