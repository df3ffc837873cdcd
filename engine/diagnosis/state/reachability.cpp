#include "engine/diagnosis/state/reachability.h"

#include <algorithm>
#include <bit>
#include <cmath>
#include <utility>

#include "engine/base/allow_list.h"
#include "engine/diagnosis/formatting.h"
#include "engine/diagnosis/limits.h"
#include "engine/diagnosis/state/view_matrix.h"

namespace swimscope::diagnosis {

namespace {

constexpr std::uint32_t kPingWindow = 64;
constexpr std::size_t kMaxMissed = 64;
constexpr std::size_t kMaxOutages = 32;

/// Clears the longest run of lost pings, which indicates downtime rather than packet loss.
std::uint64_t clearLongestRun(std::uint64_t lost) {
    // Each step shortens every run by one bit, until only the longest run is left.
    std::uint64_t last = lost;
    int length = 0;
    for (std::uint64_t left = lost; left != 0; left &= left >> 1) {
        last = left;
        ++length;
    }
    const int from = std::countr_zero(last);
    for (int bit = from; bit < from + length; ++bit) {
        lost &= ~(std::uint64_t{1} << bit);
    }
    return lost;
}

/// Clears every run of lost pings that is long enough to count as downtime.
std::uint64_t clearDowntimeRuns(std::uint64_t lost) {
    std::uint64_t rest = clearLongestRun(lost);
    while (std::popcount(lost) - std::popcount(rest) >= static_cast<int>(kAbsenceRunLength)) {
        lost = rest;
        rest = clearLongestRun(lost);
    }
    return lost;
}

}  // namespace

std::optional<base::Instant> Reachability::lastResponseTime() const {
    // Take the latest of the three response times. std::max ignores unset ones, because an empty
    // optional compares less than any time.
    const auto last = std::max({fetchedAt, udpAckAt, tcpAckAt});
    return replacedAt && last <= replacedAt ? std::nullopt : last;
}

bool Reachability::isHostReachable() const {
    using poller::FetchError;
    switch (failureKind) {
        case FetchError::Refused:
        case FetchError::Unresponsive:
        case FetchError::Closed:
        case FetchError::Truncated:
        case FetchError::KeyMismatch:
        case FetchError::InvalidResponse:
            return true;
        default:
            return false;
    }
}

bool Reachability::isUnresponsive() const {
    const bool pingsLost = consecutiveLosses >= kSilentPings && !tcpOnlySince &&
                           (!fetchedAt || lastLossAt > *fetchedAt + kFetchValidity);
    return !hasTcpAckSinceFailure() &&
           ((isFetchFailing() && !hasUdpAckSinceFailure()) || pingsLost);
}

std::optional<double> Reachability::lossRate() const {
    if (consecutiveLosses >= kAbsenceRunLength || isTcpOnly()) {
        return 1;
    }
    if (pings < kMinPingsForLoss) {
        return std::nullopt;
    }
    // Once the node responds again, exclude long runs of lost pings. They mean that the node or
    // this host was down, which is not packet loss.
    const std::uint64_t lost = consecutiveLosses == 0 ? clearDowntimeRuns(lostBits) : lostBits;
    return double(std::popcount(lost)) / double(std::min(pings, kPingWindow));
}

bool Reachability::hasPacketLoss() const {
    const double of = std::min(pings, kPingWindow);
    const double typical = kNormalLoss * of;
    // A single run of losses, however short, does not indicate persistent packet loss.
    const std::uint64_t rest = clearDowntimeRuns(lostBits);
    return std::popcount(rest == lostBits ? clearLongestRun(rest) : rest) >=
           2 + typical + 4 * std::sqrt(typical);
}

bool Reachability::isAckingPings() const {
    return udpAckAt && consecutiveLosses < kSilentPings &&
           (!isFetchFailing() || hasUdpAckSinceFailure());
}

bool Reachability::isTcpOnly() const {
    return !isFetchFailing() && tcpOnlySince && lossesSinceTcpOnly > 1;
}

void Reachability::resetPingStats() {
    lostBits = 0;
    pings = 0;
    consecutiveLosses = 0;
    lostSince.reset();
    tcpOnlySince.reset();
    lossesSinceTcpOnly = 0;
}

bool Reachability::hasRecentLoss() const {
    constexpr std::uint64_t kRecentMask = 0xffff;
    return std::popcount(clearLongestRun(lostBits & kRecentMask)) > 0;
}

Reachability* ReachabilityTracker::findOrAdd(const std::string& member) {
    if (const auto known = m_byName.find(member); known != m_byName.end()) {
        return known->second;
    }
    if (m_members.size() >= kMaxTracked) {
        return nullptr;
    }
    const auto added = m_members.try_emplace(member).first;
    m_byName.emplace(added->first, &added->second);
    return &added->second;
}

void ReachabilityTracker::addLocalAddresses(const std::vector<base::IpAddress>& addresses) {
    for (const base::IpAddress& ip : addresses) {
        if (!ip.isLoopback()) {
            m_localAddresses.insert(ip.unmapped());
        }
    }
}

bool ReachabilityTracker::isOnThisHost(const Reachability& reach) const {
    const base::IpAddress& ip = reach.address.ip;
    return ip.isLoopback() || m_localAddresses.contains(ip.unmapped());
}

bool ReachabilityTracker::isInClusterNetwork(const base::IpAddress& ip) const {
    // The netmask of the cluster is unknown, so assume a small network. If the real network is
    // larger, the only effect is that some of its addresses are not recognized.
    const std::uint8_t v4Bits = ip.isLoopback() ? 8 : 24;
    const base::Cidr network{ip, ip.isV4() ? v4Bits : std::uint8_t{64}};
    return std::any_of(m_members.begin(), m_members.end(), [&network](const Entry& entry) {
        const Reachability& reach = entry.second;
        return reach.respondsAsAdvertised && reach.fetchedFrom != reach.unadvertisedAddress &&
               network.contains(reach.fetchedFrom.ip);
    });
}

std::vector<const ReachabilityTracker::Entry*> ReachabilityTracker::referenceNodes() const {
    std::vector<const Entry*> remote;
    std::vector<const Entry*> all;
    bool answered = false;
    for (const Entry& entry : m_members) {
        all.push_back(&entry);
        if (!isOnThisHost(entry.second)) {
            remote.push_back(&entry);
            answered = answered || entry.second.lastResponseTime();
        }
    }
    return answered ? remote : all;
}

void ReachabilityTracker::recordResponse(base::Instant now, const std::string& member,
                                         const Reachability& reach) {
    if (isOnThisHost(reach)) {
        return;
    }
    const bool several = m_missed.size() > 1;
    if (several && (m_missed.contains(member) || m_missed.size() >= kMaxMissed) &&
        now > m_lastResponseAt + kMinLocalOutage) {
        m_outages.push_back({m_lastResponseAt, now});
        m_outages.erase(m_outages.begin(), m_outages.end() - static_cast<std::ptrdiff_t>(std::min(
                                                                 m_outages.size(), kMaxOutages)));
        for (auto& [name, entry] : m_members) {
            entry.discardOutageLosses(now);
        }
    }
    m_lastResponseAt = now;
    m_missed.clear();
}

bool ReachabilityTracker::isUdpUnavailable() const {
    std::size_t responding = 0;
    std::size_t tcpOnlyCount = 0;
    for (const auto& [name, reach] : m_members) {
        if (reach.isAckingPings()) {
            return false;
        }
        responding += reach.fetchedAt && !reach.isFetchFailing() ? 1 : 0;
        tcpOnlyCount += reach.isTcpOnly() ? 1 : 0;
    }
    return tcpOnlyCount > 1 || (responding == 1 && tcpOnlyCount == 1);
}

void ReachabilityTracker::handleUdpRestored(base::Instant now) {
    if (!isUdpUnavailable()) {
        return;
    }
    for (auto& [name, entry] : m_members) {
        if (!entry.isFetchFailing()) {
            entry.discardOutageLosses(now);
            entry.tcpOnlySince.reset();
        }
    }
}

void Reachability::discardOutageLosses(base::Instant now) {
    const std::uint32_t lost = std::min(consecutiveLosses, pings);
    lostBits = lost < kPingWindow ? lostBits >> lost : 0;
    pings -= lost;
    returnedAt = consecutiveLosses >= kSilentPings ? now : returnedAt;
    consecutiveLosses = 0;
    lostSince.reset();
}

bool ReachabilityTracker::wasLocalOutage(base::Instant from, base::Instant until) const {
    return std::any_of(m_outages.begin(), m_outages.end(), [&](const Outage& outage) {
        return from + kLostPingDelay >= outage.from && from <= outage.until + kLostPingDelay &&
               until <= outage.until + kOutageRecoveryTime;
    });
}

void ReachabilityTracker::handleView(const poller::MemberView& view) {
    if (!view.observer.empty()) {
        // A push/pull response does not name its sender, so the node was tracked under its address
        // until its name was found. Remove that placeholder entry.
        remove(view.address.toString());
        std::string& resident = m_lastNameByAddress[view.address];
        const auto before = m_members.find(resident);
        if (resident != view.observer && before != m_members.end() &&
            before->second.stableAddress == view.address && !before->second.sharesAddress) {
            before->second.replacedAt = view.receivedAt;
        }
        resident = view.observer;
    }
    if (Reachability* reach = findOrAdd(observerKey(view))) {
        reach->address = view.address;
        if (!reach->isFetchFailing() && !isOnThisHost(*reach)) {
            // TCP never failed, so the lost pings may be due to blocked UDP instead of an outage.
            m_missed.clear();
        }
        recordResponse(view.receivedAt, observerKey(view), *reach);
        reach->sharesAddress = reach->sharesAddress || reach->replacedAt;
        reach->replacedAt.reset();
        if (!reach->stableAddress || view.address == *reach->stableAddress ||
            view.receivedAt > reach->stableAddressSeenAt + kAddressMoveTime) {
            reach->stableAddress = view.address;
            reach->stableAddressSeenAt = view.receivedAt;
        }
        const poller::ViewRow* selfRow = view.find(view.observer);
        if (selfRow && selfRow->identity->address().isSameAddress(view.address)) {
            reach->respondsAsAdvertised = true;
        } else if (selfRow) {
            reach->unadvertisedAddress = view.address;
        }
        reach->fetchedAt = view.receivedAt;
        reach->fetchedFrom = view.address;
        reach->failedSince.reset();
        if (view.receivedAt >
            std::max(reach->udpAckAt.value_or(base::Instant{}), reach->lastLossAt) +
                kPingStatsTtl) {
            reach->resetPingStats();
        }
        // A successful fetch marks the end of an outage only if earlier fetches had failed. If only
        // UDP pings were lost, the next ack sets `returnedAt` instead.
        if (std::exchange(reach->failures, 0) > 0) {
            reach->returnedAt = view.receivedAt;
            // Pings lost while the node was down are no longer relevant.
            reach->consecutiveLosses = 0;
            reach->lostSince.reset();
        } else if (reach->consecutiveLosses >= kSilentPings && !reach->tcpOnlySince) {
            reach->tcpOnlySince = view.receivedAt;
            reach->lossesSinceTcpOnly = 0;
        }
        reach->consecutiveTcpAcks = 0;
    }
}

void ReachabilityTracker::handleFetchFailure(base::Instant now,
                                             const poller::FetchFailed& failure) {
    if (failure.error == poller::FetchError::Skipped) {
        return;
    }
    Reachability* reach =
        findOrAdd(failure.name.empty() ? failure.address.toString() : failure.name);
    if (!reach) {
        return;
    }
    if (!failure.name.empty()) {
        remove(failure.address.toString());
    }
    // Ignore a failure at an address other than the one where the node recently responded. Examples
    // are an outdated seed, and the advertised address of a node that is reachable only through a
    // port forward.
    if (reach->fetchedAt && failure.address != reach->fetchedFrom &&
        now < *reach->fetchedAt + kAddressMoveTime) {
        return;
    }
    reach->address = failure.address;
    reach->failedSince = reach->failedSince.value_or(now);
    reach->lastFailureAt = now;
    ++reach->failures;
    // A timeout is the least informative error, so keep the earlier failure reason in two cases.
    // First, a firewall on this host rejected a ping. That firewall also drops TCP silently, so it
    // explains the timeout. Second, the node's host was accepting connections until now, and one or
    // two timeouts do not prove that it is gone.
    const bool timedOut = failure.error == poller::FetchError::TimedOut;
    reach->timeouts = timedOut ? reach->timeouts + 1 : 0;
    const bool keepReason = reach->failures > 1 && timedOut &&
                            (reach->failureKind == poller::FetchError::Forbidden ||
                             (reach->failureKind == poller::FetchError::Unresponsive &&
                              reach->timeouts < kMaxDialTimeouts));
    if (!keepReason) {
        reach->failureKind = failure.error;
        reach->failureReason = failure.reason;
    }
    // Many hosts have the same local addresses, such as 172.17.0.1 (Docker's bridge). A connection
    // to such an address never leaves this host, so a refusal is no evidence about the node.
    reach->refusedByThisHost = failure.error == poller::FetchError::Refused &&
                               !failure.name.empty() && isOnThisHost(*reach) &&
                               !isInClusterNetwork(failure.address.ip);
    if (reach->refusedByThisHost) {
        reach->failureKind = poller::FetchError::Other;
        reach->failureReason =
            phrase("the node's IP address also belongs to this host, which refused the connection");
    }
}

void ReachabilityTracker::handlePing(base::Instant now, const poller::PingCompleted& ping) {
    Reachability* reach = findOrAdd(ping.node);
    if (!reach) {
        return;
    }
    // Ignore a lost ping to the node's previous address.
    if (!ping.rtt && reach->respondsAsAdvertised && ping.address != reach->fetchedFrom &&
        now < *reach->fetchedAt + kAddressMoveTime) {
        return;
    }
    const base::Instant sent = now - kLostPingDelay;
    if (ping.rtt) {
        recordResponse(now, ping.node, *reach);
    } else if (!m_outages.empty() && sent <= m_outages.back().until) {
        return;
    } else if (sent > m_lastResponseAt && m_missed.size() < kMaxMissed && !isOnThisHost(*reach)) {
        m_missed.insert(ping.node);
    }
    if (ping.viaTcp) {
        reach->tcpAckAt = ping.rtt ? std::optional(now) : reach->tcpAckAt;
        reach->consecutiveTcpAcks = ping.rtt ? reach->consecutiveTcpAcks + 1 : 0;
        return;
    }
    if (ping.failure == io::Failure::Forbidden && reach->isFetchFailing()) {
        reach->failureKind = poller::FetchError::Forbidden;
        reach->failureReason = phrase("this host blocks outbound pings");
    }
    if (ping.rtt && reach->consecutiveLosses >= kSilentPings) {
        handleUdpRestored(now);
    }
    if (ping.isLate) {
        // Withdraw the most recent loss.
        reach->lostBits &= reach->lostBits - 1;
    } else {
        ++reach->pings;
        reach->lostBits = reach->lostBits << 1 | (ping.rtt ? 0 : 1);
    }
    if (ping.rtt) {
        reach->tcpOnlySince.reset();
        if (reach->consecutiveLosses >= kSilentPings) {
            reach->returnedAt = now;
        }
        reach->udpAckAt = now;
        reach->lostSince.reset();
        reach->consecutiveLosses = 0;
    } else {
        reach->lostSince = reach->lostSince.value_or(now);
        reach->lastLossAt = now;
        ++reach->consecutiveLosses;
        // Only a ping that is sent and lost after a successful TCP fetch shows that UDP alone is
        // blocked. Do not count a ping that was already in flight, because the whole node may have
        // been unreachable when it was sent.
        const bool after = reach->tcpOnlySince && now > *reach->tcpOnlySince + kLostPingDelay;
        reach->lossesSinceTcpOnly += after ? 1 : 0;
    }
}

void ReachabilityTracker::handleSeries(const poller::PingSeriesCompleted& series) {
    const auto known = m_byName.find(series.node);
    if (known == m_byName.end() || series.pings.empty()) {
        return;
    }
    Reachability& reach = *known->second;
    for (const poller::PingSample& ping : series.pings) {
        if (ping.rtt) {
            reach.udpAckAt = std::max(reach.udpAckAt, std::optional(ping.sentAt + *ping.rtt));
        }
    }
    if (!series.pings.back().rtt) {
        // The local node pings each peer too rarely to reveal blocked UDP in time.
        const base::Instant from = series.pings.front().sentAt;
        if (reach.consecutiveLosses > 0 && reach.udpAckAt < from) {
            reach.consecutiveLosses = std::max(reach.consecutiveLosses, kSilentPings);
            reach.lossesSinceTcpOnly +=
                reach.tcpOnlySince && from > *reach.tcpOnlySince ? kSilentPings : 0;
        }
        return;
    }
    const base::Instant ackAt = series.pings.back().sentAt + *series.pings.back().rtt;
    reach.returnedAt = reach.consecutiveLosses >= kSilentPings ? ackAt : reach.returnedAt;
    reach.consecutiveLosses = 0;
    reach.lostSince.reset();
    reach.tcpOnlySince.reset();
    // Routine pings are so rare that their losses would otherwise outlast the fault by minutes.
    if (std::ranges::all_of(series.pings, [](const auto& ping) { return ping.rtt.has_value(); })) {
        reach.lostBits = 0;
    }
}

void ReachabilityTracker::handleIndirectAck(base::Instant now, const poller::PingCompleted& lost) {
    Reachability* reach = findOrAdd(lost.node);
    if (!reach) {
        return;
    }
    // An indirect ack also shows that this host's network works.
    recordResponse(now, lost.node, *reach);
    handlePing(now, lost);
    reach->tcpOnlySince.reset();
    reach->lossesSinceTcpOnly = 0;
}

void ReachabilityTracker::handleReverseProbe(base::Instant now,
                                             const poller::ReverseProbeReceived& probe) {
    Reachability* reach = findOrAdd(probe.node);
    if (reach && probe.restarted) {
        reach->restartedAt = now;
        reach->restartedAfter = std::min(reach->reverseProbeAt, now - base::Duration(1));
    }
    if (reach) {
        reach->reverseProbeAt = now;
    }
}

void ReachabilityTracker::remove(std::string_view member) {
    if (const auto known = m_members.find(member); known != m_members.end()) {
        m_byName.erase(known->first);
        m_members.erase(known);
    }
}

const Reachability* ReachabilityTracker::find(std::string_view member) const {
    const auto known = m_byName.find(member);
    return known == m_byName.end() ? nullptr : known->second;
}

}  // namespace swimscope::diagnosis
