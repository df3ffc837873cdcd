#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

#include "engine/common/base/time.h"
#include "engine/monitor/diagnosis/state/prune_criteria.h"
#include "engine/monitor/diagnosis/state/reachability.h"
#include "engine/monitor/poller/event.h"

namespace swimscope::diagnosis {

/// A period in which no remote node responded although several were pinged. Losses in this period
/// are not attributed to the nodes.
struct Outage {
    base::Instant from{};
    base::Instant until{};
};

/// Tracks the Reachability of each node by name, or by address if the node is unidentified.
class ReachabilityTracker {
public:
    void handleView(const poller::MemberView& view);
    void handleFetchFailure(base::Instant now, const poller::FetchFailed& failure);
    void handlePing(base::Instant now, const poller::PingCompleted& ping);
    /// Call this before each evaluation. See Reachability::settlePings().
    void settlePings(base::Instant now);
    void handleSeries(const poller::PingSeriesCompleted& series);
    /// Records a lost direct ping that was followed by an indirect ack, which shows that the node's
    /// UDP port is open.
    void handleIndirectAck(base::Instant now, const poller::PingCompleted& lost);
    void handleReverseProbe(base::Instant now, const poller::ReverseProbeReceived& probe);
    void remove(std::string_view member);
    void prune(const PruneCriteria& criteria);
    /// Adds current or former addresses of this host. Loopback addresses are ignored.
    void addLocalAddresses(const std::vector<base::IpAddress>& addresses);

    /// Returns true if a node at `address` runs on this host, so its responses do not show that the
    /// network works.
    bool isOnThisHost(const base::Endpoint& address) const;
    using Entry = std::pair<const std::string, Reachability>;
    /// Returns the nodes that are used to decide whether this host has lost its connection to the
    /// cluster. These are the nodes on other hosts or, if none of those has ever responded, all
    /// nodes.
    std::vector<const Entry*> referenceNodes() const;
    /// Returns true if a node's absence from `from` to `until` coincides with an outage of this
    /// host.
    bool wasLocalOutage(base::Instant from, base::Instant until) const;
    /// Returns true if no node acks UDP pings although nodes respond over TCP. Two such nodes are
    /// required, because a single one may itself be at fault. One is enough if it is the only node
    /// that responds at all, as through a port forward.
    bool isUdpUnavailable() const;

    const Reachability* find(std::string_view member) const;
    const std::map<std::string, Reachability, std::less<>>& all() const { return m_members; }

private:
    Reachability* findOrAdd(const std::string& member);
    /// Returns true if `ip` is in the same subnet (/24 for IPv4, /64 for IPv6) as a node that has
    /// responded at its advertised address.
    bool isInClusterNetwork(const base::IpAddress& ip) const;
    /// Records a response from a node, which ends any outage of this host.
    void recordResponse(base::Instant now, const std::string& member,
                        const base::Endpoint& address);
    /// Called on an ack. If UDP was blocked at this host, discards the losses from that period.
    void handleUdpRestored(base::Instant now);

    std::map<std::string, Reachability, std::less<>> m_members;
    /// Hash index into m_members for find(), which every rule calls for every member. Without it,
    /// an evaluation of 1,000 nodes is over 15% slower (tests/bench/diagnosis_bench.cpp).
    std::unordered_map<std::string_view, Reachability*> m_byName;
    std::set<base::IpAddress> m_localAddresses;
    /// The name that last responded at each address.
    std::map<base::Endpoint, std::string> m_lastNameByAddress;
    /// When any remote node last responded, and the nodes whose pings have been lost since.
    base::Instant m_lastResponseAt{};
    std::set<std::string> m_missed;
    /// Oldest first.
    std::vector<Outage> m_outages;
};

}  // namespace swimscope::diagnosis
