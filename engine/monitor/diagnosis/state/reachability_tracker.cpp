#include "engine/monitor/diagnosis/state/reachability_tracker.h"

#include <algorithm>
#include <utility>

#include "engine/common/base/allow_list.h"
#include "engine/monitor/diagnosis/limits.h"
#include "engine/monitor/diagnosis/status/observer_key.h"

namespace swimscope::diagnosis {

namespace {

constexpr std::size_t kMaxMissed = 64;
constexpr std::size_t kMaxOutages = 32;

/// Applies the rule of ReachabilityTracker::isUdpUnavailable() to `nodes`.
bool areTcpOnly(const std::vector<const ReachabilityTracker::Entry*>& nodes) {
    std::size_t responding = 0;
    std::size_t tcpOnlyCount = 0;
    for (const ReachabilityTracker::Entry* node : nodes) {
        const Reachability& reach = node->second;
        if (reach.isAckingPings()) {
            return false;
        }
        if (reach.fetchedAt() && !reach.isFetchFailing()) {
            ++responding;
        }
        if (reach.isTcpOnly()) {
            ++tcpOnlyCount;
        }
    }
    return tcpOnlyCount > 1 || (responding == 1 && tcpOnlyCount == 1);
}

}  // namespace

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

bool ReachabilityTracker::isOnThisHost(const base::Endpoint& address) const {
    const base::IpAddress& ip = address.ip;
    return ip.isLoopback() || m_localAddresses.contains(ip.unmapped());
}

bool ReachabilityTracker::isInClusterNetwork(const base::IpAddress& ip) const {
    // The netmask of the cluster is unknown, so assume a small network. If the real network is
    // larger, the only effect is that some of its addresses are not recognized.
    const std::uint8_t v4Bits = ip.isLoopback() ? 8 : 24;
    const base::Cidr network{ip, ip.isV4() ? v4Bits : std::uint8_t{64}};
    return std::any_of(m_members.begin(), m_members.end(), [&network](const Entry& entry) {
        const Reachability& reach = entry.second;
        return reach.respondsAsAdvertised() && reach.fetchedFrom() != reach.unadvertisedAddress() &&
               network.contains(reach.fetchedFrom().ip);
    });
}

std::vector<const ReachabilityTracker::Entry*> ReachabilityTracker::referenceNodes() const {
    std::vector<const Entry*> remote;
    std::vector<const Entry*> all;
    bool answered = false;
    for (const Entry& entry : m_members) {
        all.push_back(&entry);
        if (!isOnThisHost(entry.second.address())) {
            remote.push_back(&entry);
            if (entry.second.lastResponseTime()) {
                answered = true;
            }
        }
    }
    return answered ? remote : all;
}

void ReachabilityTracker::recordResponse(base::Instant now, const std::string& member,
                                         const base::Endpoint& address) {
    if (isOnThisHost(address)) {
        return;
    }
    const bool mayHaveMissedMember = m_missed.contains(member) || m_missed.size() >= kMaxMissed;
    if (m_missed.size() > 1 && mayHaveMissedMember && now > m_lastResponseAt + kMinLocalOutage) {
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
    const auto isAcking = [](const Entry& node) { return node.second.isAckingPings(); };
    return std::ranges::none_of(m_members, isAcking) && areTcpOnly(referenceNodes());
}

void ReachabilityTracker::handleUdpRestored(base::Instant now) {
    // A node on this host may have acked throughout the block, so it does not count.
    if (!areTcpOnly(referenceNodes())) {
        return;
    }
    for (auto& [name, entry] : m_members) {
        if (!entry.isFetchFailing()) {
            entry.discardOutageLosses(now);
            entry.handleOpenUdpPort();
        }
    }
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
        if (resident != view.observer && before != m_members.end()) {
            before->second.handleOtherResponder(view.receivedAt, view.address);
        }
        resident = view.observer;
    }
    const ObserverKey observer(view);
    if (Reachability* reach = findOrAdd(observer.text())) {
        if (!reach->isFetchFailing() && !isOnThisHost(view.address)) {
            // TCP never failed, so the lost pings may be due to blocked UDP instead of an outage.
            m_missed.clear();
        }
        recordResponse(view.receivedAt, observer.text(), view.address);
        reach->handleView(view);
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
    if (reach->respondsElsewhere(now, failure.address)) {
        reach->handleFailureElsewhere(failure.address);
        return;
    }
    // Many hosts have the same local addresses, such as 172.17.0.1 (Docker's bridge). A connection
    // to such an address never leaves this host, so a refusal is no evidence about the node.
    const bool isNamedPollRefused =
        failure.error == poller::FetchError::Refused && !failure.name.empty();
    const bool isRefusedByThisHost = isNamedPollRefused && isOnThisHost(failure.address) &&
                                     !isInClusterNetwork(failure.address.ip);
    reach->handlePollFailure(now, failure, isRefusedByThisHost);
}

void ReachabilityTracker::handlePing(base::Instant now, const poller::PingCompleted& ping) {
    Reachability* reach = findOrAdd(ping.node);
    if (!reach) {
        return;
    }
    // Ignore a lost ping to the node's previous address.
    if (!ping.rtt && reach->respondsAsAdvertised() && reach->respondsElsewhere(now, ping.address)) {
        return;
    }
    const base::Instant sent = now - kLostPingDelay;
    if (ping.rtt) {
        recordResponse(now, ping.node, reach->address());
    } else if (!m_outages.empty() && sent <= m_outages.back().until) {
        return;
    } else if (sent > m_lastResponseAt && m_missed.size() < kMaxMissed &&
               !isOnThisHost(reach->address())) {
        m_missed.insert(ping.node);
    }
    if (ping.rtt && !ping.viaTcp && reach->consecutiveLosses() >= kSilentPings) {
        handleUdpRestored(now);
    }
    reach->handlePing(now, ping);
}

void ReachabilityTracker::settlePings(base::Instant now) {
    for (auto& [name, reach] : m_members) {
        reach.settlePings(now);
    }
}

void ReachabilityTracker::handleSeries(const poller::PingSeriesCompleted& series) {
    if (const auto known = m_byName.find(series.node); known != m_byName.end()) {
        known->second->handleSeries(series);
    }
}

void ReachabilityTracker::handleIndirectAck(base::Instant now, const poller::PingCompleted& lost) {
    Reachability* reach = findOrAdd(lost.node);
    if (!reach) {
        return;
    }
    // An indirect ack also shows that this host's network works.
    recordResponse(now, lost.node, reach->address());
    handlePing(now, lost);

    // A node on this host relays acks even if a firewall blocks the local node's port. The ack
    // therefore rules out a block only if a node on another host still acks direct pings.
    const bool isOwnPortOpen = std::ranges::any_of(referenceNodes(), [reach](const Entry* node) {
        return node->second.udpAckAt() >= reach->lostSince();
    });
    if (isOwnPortOpen) {
        reach->handleOpenUdpPort();
    }
}

void ReachabilityTracker::handleReverseProbe(base::Instant now,
                                             const poller::ReverseProbeReceived& probe) {
    if (Reachability* reach = findOrAdd(probe.node)) {
        reach->handleReverseProbe(now, probe.restarted);
    }
}

void ReachabilityTracker::remove(std::string_view member) {
    if (const auto known = m_members.find(member); known != m_members.end()) {
        m_byName.erase(known->first);
        m_members.erase(known);
    }
}

void ReachabilityTracker::prune(const PruneCriteria& criteria) {
    std::vector<std::string> departed;
    for (const auto& [name, reach] : m_members) {
        base::Instant updatedAt = reach.lastResponseTime().value_or(base::Instant::min());
        if (reach.failure()) {
            updatedAt = std::max(updatedAt, reach.failure()->lastAt);
        }
        if (criteria.matches(name, updatedAt)) {
            departed.push_back(name);
        }
    }
    for (const std::string& name : departed) {
        remove(name);
    }
    std::erase_if(m_lastNameByAddress, [this](const auto& entry) { return !find(entry.second); });
}

const Reachability* ReachabilityTracker::find(std::string_view member) const {
    const auto known = m_byName.find(member);
    return known == m_byName.end() ? nullptr : known->second;
}

}  // namespace swimscope::diagnosis
