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

#include "engine/base/time.h"
#include "engine/diagnosis/thresholds.h"
#include "engine/poller/event.h"

namespace swimscope::diagnosis {

class Archive;

/// Tracks how well this host reaches one node, for both member list fetches and pings.
struct Reachability {
    /// The address at which the node was last polled.
    base::Endpoint address;
    /// The address at which the node responds consistently, and when it last responded there.
    /// Occasional responses at another address, such as a load balancer's, do not change it.
    std::optional<base::Endpoint> stableAddress;
    base::Instant stableAddressSeenAt{};
    /// When another node responded at this node's address. This node is then assumed to have
    /// exited, unless it responds again.
    std::optional<base::Instant> replacedAt;
    /// True if the node responded again after being replaced, so two nodes run at one address.
    bool sharesAddress = false;
    /// An address at which the node responded but which it does not advertise.
    std::optional<base::Endpoint> unadvertisedAddress;
    /// True if the node has responded at its advertised address.
    bool respondsAsAdvertised = false;
    /// Time and address of the last successful member list fetch, and the failures since then.
    std::optional<base::Instant> fetchedAt;
    base::Endpoint fetchedFrom;
    std::optional<base::Instant> failedSince;
    base::Instant lastFailureAt{};
    std::uint32_t failures = 0;
    /// Number of consecutive connection attempts that timed out.
    std::uint32_t timeouts = 0;
    poller::FetchError failureKind = poller::FetchError::Other;
    /// True if this host, not the node's host, refused the last connection. This happens if the
    /// node advertises an address that this host also has, such as Docker's bridge address. The
    /// refusal is no evidence about the node, so `failureKind` is Other instead of Refused.
    bool refusedByThisHost = false;
    base::LocalizedText failureReason;
    /// Time of the last ack to a UDP ping.
    std::optional<base::Instant> udpAckAt;
    /// Number of consecutive TCP pings that were acked since the last successful fetch.
    std::uint32_t consecutiveTcpAcks = 0;
    std::optional<base::Instant> lostSince;
    base::Instant lastLossAt{};
    std::uint32_t consecutiveLosses = 0;
    /// `tcpOnlySince` is the time at which a fetch succeeded although UDP pings were being lost.
    /// `lossesSinceTcpOnly` counts the lost pings that were sent after that time.
    std::optional<base::Instant> tcpOnlySince;
    std::uint32_t lossesSinceTcpOnly = 0;
    /// When the node last resumed responding after being unresponsive.
    base::Instant returnedAt = base::Instant::min();
    /// Results of the last 64 pings, newest in the lowest bit. A set bit is a lost ping.
    std::uint64_t lostBits = 0;
    std::uint32_t pings = 0;

    /// Time of the last ack to a TCP ping.
    std::optional<base::Instant> tcpAckAt;

    /// When the node's ping sequence numbers were last reset, which indicates a new process.
    std::optional<base::Instant> restartedAt;
    /// The last reverse probe of the process before that one, and the latest reverse probe.
    base::Instant restartedAfter{};
    base::Instant reverseProbeAt{};

    /// Returns the time of the last response of any kind. Returns nullopt if there is none, or if
    /// another node has since responded at this node's address.
    std::optional<base::Instant> lastResponseTime() const;
    /// Returns true if the last member list fetch failed.
    bool isFetchFailing() const { return failures > 0; }
    /// Returns true if several fetches in a row have failed, so that chance is unlikely.
    bool isFetchFailingPersistently(base::Instant now) const {
        return failures >= kMinFetchFailures && now >= *failedSince + kMinFetchFailureTime;
    }
    /// Returns true if the last failure shows that the host is up, such as a refused connection, a
    /// hung process or an undecodable response.
    bool isHostReachable() const;
    /// Returns true if the node has acked a UDP ping since its fetches began to fail.
    bool hasUdpAckSinceFailure() const {
        return isFetchFailing() && udpAckAt && *udpAckAt >= *failedSince;
    }
    /// Returns true if the node's host refuses connections and the node has not acked a ping since.
    bool isConnectionRefused() const {
        return isFetchFailing() && failureKind == poller::FetchError::Refused &&
               !hasUdpAckSinceFailure();
    }
    /// Returns true if the node has acked a TCP ping since its fetches began to fail.
    bool hasTcpAckSinceFailure() const {
        return isFetchFailing() && tcpAckAt && *tcpAckAt >= *failedSince;
    }
    /// Returns true if the node no longer responds over any transport.
    bool isUnresponsive() const;
    /// Returns when the node stopped responding. Requires isUnresponsive().
    base::Instant unresponsiveSince() const { return isFetchFailing() ? *failedSince : *lostSince; }
    /// Returns true if the node's address is unreliable, so pings may reach a different node.
    bool hasAmbiguousAddress() const { return unadvertisedAddress || sharesAddress; }
    /// Returns true if the node loses significantly more pings than kNormalLoss, not counting
    /// downtime.
    bool hasPacketLoss() const;
    /// Returns true if the node has acked a recent ping and has not gone down since.
    bool isAckingPings() const;
    /// Returns true if fetches succeed while UDP pings are lost both before and after them.
    bool isTcpOnly() const;
    /// Clears the ping statistics, which are stale once the node is no longer pinged.
    void resetPingStats();
    /// Returns true if recent pings were lost. The longest run of consecutive losses is not
    /// counted, because a single run indicates downtime rather than packet loss.
    bool hasRecentLoss() const;
    /// Returns the fraction of recent pings that were lost, or nullopt if there are too few.
    /// Returns 1 while the node acks none.
    std::optional<double> lossRate() const;
    /// Discards the current run of lost pings after an outage of this host.
    void discardOutageLosses(base::Instant now);
};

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
    /// Records the latest ack of a series as a response, and a series without acks as a run of
    /// lost pings. The individual pings do not enter the ping statistics, because their high rate
    /// would turn packet loss into apparent downtime.
    void handleSeries(const poller::PingSeriesCompleted& series);
    /// Records a lost direct ping that was followed by an indirect ack, which shows that the node's
    /// UDP port is open.
    void handleIndirectAck(base::Instant now, const poller::PingCompleted& lost);
    void handleReverseProbe(base::Instant now, const poller::ReverseProbeReceived& probe);
    void remove(std::string_view member);
    /// Adds current or former addresses of this host. Loopback addresses are ignored.
    void addLocalAddresses(const std::vector<base::IpAddress>& addresses);

    /// Returns true if the node runs on this host, so its responses do not show that the network
    /// works.
    bool isOnThisHost(const Reachability& reach) const;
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
    friend void transfer(Archive&, ReachabilityTracker&);

    Reachability* findOrAdd(const std::string& member);
    /// Returns true if `ip` is in the same subnet (/24 for IPv4, /64 for IPv6) as a node that has
    /// responded at its advertised address.
    bool isInClusterNetwork(const base::IpAddress& ip) const;
    /// Records a response from a node, which ends any outage of this host.
    void recordResponse(base::Instant now, const std::string& member, const Reachability& reach);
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
