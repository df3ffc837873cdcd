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
#include "engine/poller/event.h"

namespace swimscope::diagnosis {

/// The share of round trips that ordinary networks lose at most.
inline constexpr double kNormalLoss = 0.04;

/// How our own contact with one member goes: whether its table could be read, and whether it
/// answers pings.
struct Reachability {
    /// Where it was asked last.
    base::Endpoint address;
    /// Where it answers all the time, and when it last did; an address that it shares with another
    /// one leads to it now and then only.
    std::optional<base::Endpoint> stableAddress;
    base::Instant stableAddressSeenAt{};
    /// Another member answered there: then its process has ended, unless it answers again.
    std::optional<base::Instant> replacedAt;
    /// It did: both go on.
    bool sharesAddress = false;
    /// Where it answered and said that it is somewhere else.
    std::optional<base::Endpoint> unadvertisedAddress;
    /// It answered where it says that it is.
    bool respondsAsAdvertised = false;
    /// Its table: the last answer, from where, and the failures since.
    std::optional<base::Instant> fetchedAt;
    base::Endpoint fetchedFrom;
    std::optional<base::Instant> failedSince;
    base::Instant lastFailureAt{};
    std::uint32_t failures = 0;
    /// Diallings in a row to which nobody said anything.
    std::uint32_t timeouts = 0;
    poller::FetchError failureKind = poller::FetchError::Other;
    /// The last connection was refused by this host, which has the node's address but is not known
    /// to be the node's host. `how` is Other then.
    bool refusedByThisHost = false;
    base::LocalizedText failureReason;
    /// Pings by datagram: the last answer, and those lost in a row since.
    std::optional<base::Instant> udpAckAt;
    /// How often its table failed again after it had answered a ping.
    std::uint32_t failuresAfterUdpAck = 0;
    /// The same after a ping by stream.
    std::uint32_t failuresAfterTcpAck = 0;
    std::optional<base::Instant> lostSince;
    base::Instant lastLossAt{};
    std::uint32_t consecutiveLosses = 0;
    /// Its table came though its pings had been lost; and how many were sent and lost since.
    std::optional<base::Instant> tcpOnlySince;
    std::uint32_t lossesSinceTcpOnly = 0;
    /// When it last answered after a silence.
    base::Instant returnedAt = base::Instant::min();
    /// The newest 64 pings, the last one lowest: 1 is lost.
    std::uint64_t lostBits = 0;
    std::uint32_t pings = 0;

    /// The last ping over a stream of its own that it answered.
    std::optional<base::Instant> tcpAckAt;

    /// Its pings began to count anew: another process runs there.
    std::optional<base::Instant> restartedAt;

    /// The last thing that proved that it lives.
    std::optional<base::Instant> lastResponse() const;
    /// Its table was asked for in vain since it was last read.
    bool isFailing() const { return failures > 0; }
    /// Its host is there: it refuses, or accepts for a process that hangs, or says what we cannot
    /// read.
    bool isHostReachable() const;
    /// Answered by datagram after its table could not be read.
    bool hasUdpAckSinceFailure() const {
        return isFailing() && udpAckAt && *udpAckAt >= *failedSince;
    }
    /// Its host is there and says that nothing listens, after the last proof of life.
    bool isRefusing() const {
        return isFailing() && failureKind == poller::FetchError::Refused &&
               !hasUdpAckSinceFailure();
    }
    /// Answered a ping by stream after its table could not be read.
    bool hasTcpAckSinceFailure() const {
        return isFailing() && tcpAckAt && *tcpAckAt >= *failedSince;
    }
    /// It answers in no way any more.
    bool isSilent() const;
    /// Since when; without a meaning unless silent().
    base::Instant silentSince() const { return isFailing() ? *failedSince : *lostSince; }
    /// It is not only where it says that it is, so pings to there may be another one's.
    bool hasAmbiguousAddress() const { return unadvertisedAddress || sharesAddress; }
    /// More of its pings are lost than an ordinary network loses, and it is there.
    bool hasPacketLoss() const;
    /// It has answered one of its last pings, and has not gone since.
    bool respondsToPings() const;
    /// Its tables come, and its pings are lost before and after.
    bool isTcpOnly() const;
    /// What its pings showed is past: nobody pings it any more.
    void resetPingStats();
    /// Some of its last pings were lost.
    bool hasRecentLoss() const;
    /// Share of the last pings without an answer; nothing before enough of them. All of them while
    /// it answers none.
    std::optional<double> loss() const;
    /// It was this computer that was away, and is back.
    void discardOutageLosses(base::Instant now);
};

/// Of the members that we ping, so many answer, and so many take streams only: it is at our end
/// that UDP is closed.
inline bool isUdpBlockedLocally(std::size_t ackingCount, std::size_t tcpOnlyCount) {
    return ackingCount == 0 && tcpOnlyCount > 1;
}

/// A time in which nobody beyond this computer was heard, though several were asked: what they did
/// not answer then says nothing of them.
struct Outage {
    base::Instant from{};
    base::Instant until{};
};

/// Our contacts, by member; by address where nobody could be named.
class ReachabilityTracker {
public:
    void handleView(const poller::MemberView& view);
    void handleFetchFailure(base::Instant now, const poller::FetchFailed& failure);
    void handlePing(base::Instant now, const poller::PingCompleted& ping);
    /// A ping of ours was lost, and others had an answer from the member: its port takes datagrams.
    void handleIndirectAck(base::Instant now, const poller::PingCompleted& lost);
    void handleReverseProbe(base::Instant now, const poller::ReverseProbeReceived& probe);
    void remove(std::string_view member);
    /// Addresses that this computer has or had, loopback aside.
    void addLocalAddresses(const std::vector<base::IpAddress>& addresses);

    /// Runs on this computer, and shares the fate of its network.
    bool isOnThisHost(const Reachability& reach) const;
    using Entry = std::pair<const std::string, Reachability>;
    /// Those who show by their silence that this computer is cut off: members on others, once one
    /// of them has answered, or else all.
    std::vector<const Entry*> referenceNodes() const;
    /// Somebody was away from then to then, and so were all others beyond this computer.
    bool wasLocalOutage(base::Instant from, base::Instant until) const;

    const Reachability* find(std::string_view member) const;
    const std::map<std::string, Reachability, std::less<>>& all() const { return m_members; }

private:
    Reachability* findOrAdd(const std::string& member);
    /// Whether a node has answered at its advertised address in the same network as `ip`.
    bool isInClusterNetwork(const base::IpAddress& ip) const;
    /// Ends an outage of ours, if there was one.
    void recordResponse(base::Instant now, const std::string& member, const Reachability& reach);
    /// An ack has come. What was lost while UDP was closed at our end is held against nobody.
    void handleUdpRestored(base::Instant now);

    std::map<std::string, Reachability, std::less<>> m_members;
    /// The same for find(), which every cause calls for every member.
    std::unordered_map<std::string_view, Reachability*> m_byName;
    std::set<base::IpAddress> m_localAddresses;
    /// Who answered last at an address.
    std::map<base::Endpoint, std::string> m_lastNameByAddress;
    /// When anybody beyond this computer was heard last, and whose pings were lost since.
    base::Instant m_lastResponseAt{};
    std::set<std::string> m_missed;
    /// The newest last.
    std::vector<Outage> m_outages;
};

}  // namespace swimscope::diagnosis
