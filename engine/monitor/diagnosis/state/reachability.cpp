#include "engine/monitor/diagnosis/state/reachability.h"

#include <algorithm>
#include <bit>
#include <cmath>

namespace swimscope::diagnosis {

namespace {

constexpr std::uint32_t kPingWindow = 64;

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

std::uint64_t clearNewestLosses(std::uint64_t lost, std::size_t count) {
    for (std::size_t i = 0; i < count; ++i) {
        // This clears the lowest set bit.
        lost &= lost - 1;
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

void Reachability::handleView(const poller::MemberView& view) {
    const base::Instant now = view.receivedAt;
    updateAddresses(view);
    m_fetchedAt = now;
    m_consecutiveTcpAcks = 0;
    if (now > std::max(m_udpAckAt.value_or(base::Instant{}), m_lastLossAt) + kPingStatsTtl) {
        m_pings = {};
    }
    if (m_failure) {
        m_failure.reset();
        m_pings.losses.reset();
        m_returnedAt = now;
    } else if (pingState() == PingState::Silent && !m_pings.tcpOnly) {
        m_pings.tcpOnly = LossRun{now, 0};
    }
}

void Reachability::updateAddresses(const poller::MemberView& view) {
    Addresses& known = m_addresses;
    known.polled = view.address;
    known.fetched = view.address;
    if (known.takenAt) {
        known.isShared = true;
    }
    known.takenAt.reset();
    if (!known.stable || view.address == *known.stable ||
        view.receivedAt > known.stableSeenAt + kAddressMoveTime) {
        known.stable = view.address;
        known.stableSeenAt = view.receivedAt;
    }
    const poller::ViewRow* selfRow = view.find(view.observer);
    if (selfRow && selfRow->identity->address() != known.selfReported) {
        known.selfReported = selfRow->identity->address();
        known.selfReportedAt = view.receivedAt;
        known.advertisedFailures = 0;
    }
    if (selfRow && selfRow->identity->address().isSameAddress(view.address)) {
        known.respondsAsAdvertised = true;
        known.advertised = view.address;
    } else if (selfRow) {
        known.unadvertised = view.address;
        // The node has restarted with another advertise address.
        if (view.address == known.advertised) {
            known.respondsAsAdvertised = false;
        }
    }
}

void Reachability::handlePollFailure(base::Instant now, const poller::FetchFailed& failure,
                                     bool isRefusedByThisHost) {
    using poller::FetchError;
    m_addresses.polled = failure.address;
    if (!m_failure) {
        m_failure = PollFailure{now};
    }
    const bool isTimeout = failure.error == FetchError::TimedOut;
    m_failure->lastAt = now;
    ++m_failure->count;
    m_failure->timeouts = isTimeout ? m_failure->timeouts + 1 : 0;
    m_failure->isRefusedByThisHost = isRefusedByThisHost;
    // A timeout is the least informative error, so two reasons outlast it. A firewall on this host
    // that rejects pings also drops TCP, and a hung process fills its accept queue.
    const bool mayBeHung =
        failsWith(FetchError::Unresponsive) && m_failure->timeouts < kMaxDialTimeouts;
    if (isTimeout && (failsWith(FetchError::Forbidden) || mayBeHung)) {
        return;
    }
    m_failure->kind = failure.error;
    m_failure->reason = failure.reason;
    if (isRefusedByThisHost) {
        m_failure->kind = FetchError::Other;
        m_failure->reason = base::phrase(
            "the node's IP address also belongs to this host, which refused the connection");
    }
    if (isHostReachable()) {
        m_failure->contactAt = now;
    }
}

void Reachability::handleFailureElsewhere(const base::Endpoint& address) {
    if (address.isSameAddress(m_addresses.selfReported)) {
        ++m_addresses.advertisedFailures;
    }
}

void Reachability::handlePing(base::Instant now, const poller::PingCompleted& ping) {
    if (ping.viaTcp) {
        handleTcpPing(now, ping);
        return;
    }
    const std::optional<PingResult> report = readPing(now, ping);
    m_pings.classifier.add(*report);
    settlePings(now);
    if (ping.failure == io::Failure::Forbidden && m_failure) {
        m_failure->kind = poller::FetchError::Forbidden;
        m_failure->reason = base::phrase("this host blocks outbound pings");
    }
    if (report->outcome == PingOutcome::Late) {
        m_pings.lostBits = clearNewestLosses(m_pings.lostBits, 1);
    } else {
        ++m_pings.sent;
        m_pings.lostBits = m_pings.lostBits << 1 | (ping.rtt ? 0 : 1);
    }
    if (ping.rtt) {
        m_udpAckAt = now;
        endLossRun(now);
        handleOpenUdpPort();
        return;
    }
    m_lastLossAt = now;
    m_pings.losses = LossRun{lostSince().value_or(now), consecutiveLosses() + 1};
    // A ping that was in flight during the poll does not count, because the whole node may have
    // been unreachable when it was sent.
    if (m_pings.tcpOnly && now > m_pings.tcpOnly->since + kLostPingDelay) {
        ++m_pings.tcpOnly->count;
    }
}

void Reachability::handleTcpPing(base::Instant now, const poller::PingCompleted& ping) {
    if (!ping.rtt) {
        m_consecutiveTcpAcks = 0;
        return;
    }
    m_tcpAckAt = now;
    if (!ping.isTcpSample) {
        ++m_consecutiveTcpAcks;
    }
}

void Reachability::settlePings(base::Instant now) {
    for (const PingResult& result : m_pings.classifier.takeResults(now)) {
        if (result.outcome == PingOutcome::Late) {
            m_pings.lateAckRtt = result.rtt;
        } else if (result.at >= m_udpAckAt) {
            m_pings.lateAckRtt.reset();
        }
    }
}

void Reachability::handleSeries(const poller::PingSeriesCompleted& series) {
    if (series.pings.empty()) {
        return;
    }
    for (const poller::PingSample& ping : series.pings) {
        if (ping.rtt) {
            m_udpAckAt = std::max(m_udpAckAt, std::optional(ping.sentAt + *ping.rtt));
        }
    }
    const base::Instant from = series.pings.front().sentAt;
    if (const poller::PingSample& last = series.pings.back(); last.rtt) {
        endLossRun(last.sentAt + *last.rtt);
        handleOpenUdpPort();
    } else if (m_pings.losses && m_udpAckAt < from) {
        // The local node pings each peer too rarely to reveal blocked UDP in time.
        m_pings.losses->count = std::max(m_pings.losses->count, kSilentPings);
        if (m_pings.tcpOnly && from > m_pings.tcpOnly->since) {
            m_pings.tcpOnly->count += kSilentPings;
            // Without routine pings, only the series keep these statistics from expiring.
            m_lastLossAt = std::max(m_lastLossAt, last.sentAt);
        }
    }
    // Routine pings are so rare that their losses would otherwise outlast the fault by minutes.
    if (std::ranges::all_of(series.pings, [](const auto& ping) { return ping.rtt.has_value(); })) {
        m_pings.lostBits = 0;
    }
}

void Reachability::handleReverseProbe(base::Instant now, bool hasRestarted) {
    if (hasRestarted && now > m_reverseProbeAt) {
        m_restart = Restart{m_reverseProbeAt, now};
    }
    m_reverseProbeAt = now;
}

void Reachability::handleOtherResponder(base::Instant now, const base::Endpoint& address) {
    if (m_addresses.stable == address && !m_addresses.isShared) {
        m_addresses.takenAt = now;
    }
}

void Reachability::discardOutageLosses(base::Instant now) {
    const std::uint32_t lost = std::min(consecutiveLosses(), m_pings.sent);
    m_pings.lostBits = lost < kPingWindow ? m_pings.lostBits >> lost : 0;
    m_pings.sent -= lost;
    endLossRun(now);
}

void Reachability::endLossRun(base::Instant now) {
    if (consecutiveLosses() >= kSilentPings) {
        m_returnedAt = now;
    }
    m_pings.losses.reset();
}

Reachability::PollState Reachability::pollState() const {
    if (m_failure) {
        return PollState::Failing;
    }
    return m_fetchedAt ? PollState::Succeeding : PollState::Untested;
}

Reachability::PingState Reachability::pingState() const {
    if (!m_failure && m_pings.tcpOnly && m_pings.tcpOnly->count > 1) {
        return PingState::TcpOnly;
    }
    if (m_pings.losses) {
        return m_pings.losses->count < kSilentPings ? PingState::Losing : PingState::Silent;
    }
    return m_udpAckAt ? PingState::Acked : PingState::Untested;
}

bool Reachability::checkInvariants() const {
    const bool isFailureValid = !m_failure || m_failure->count > 0;
    const bool isLossRunValid = !m_pings.losses || m_pings.losses->count > 0;
    const bool isAddressValid = !respondsAsAdvertised() || m_fetchedAt;
    return isFailureValid && isLossRunValid && isAddressValid;
}

bool Reachability::awaitsAdvertisedPoll(base::Instant now) const {
    const bool hasResult = respondsAsAdvertised() || advertisedFailures() > 0;
    // The contact policy may refuse the address, so that no result follows.
    return unadvertisedAddress() && !hasResult && now < m_addresses.selfReportedAt + kPollRoundTime;
}

bool Reachability::respondsElsewhere(base::Instant now, const base::Endpoint& address) const {
    return m_fetchedAt && address != fetchedFrom() && now < *m_fetchedAt + kAddressMoveTime;
}

std::optional<base::Instant> Reachability::failedSince() const {
    return m_failure ? std::optional(m_failure->since) : std::nullopt;
}

bool Reachability::isFetchFailingPersistently(base::Instant now) const {
    return m_failure && m_failure->count >= kMinFetchFailures &&
           now >= m_failure->since + kMinFetchFailureTime;
}

bool Reachability::isHostReachable() const {
    using enum poller::FetchError;
    const bool hasSentData =
        failsWith(Truncated) || failsWith(KeyMismatch) || failsWith(InvalidResponse);
    const bool hasAccepted = failsWith(Unresponsive) || failsWith(Closed) || hasSentData;
    return hasAccepted || failsWith(Refused);
}

std::optional<base::Instant> Reachability::lostSince() const {
    return m_pings.losses ? std::optional(m_pings.losses->since) : std::nullopt;
}

std::optional<base::Instant> Reachability::tcpOnlySince() const {
    return m_pings.tcpOnly ? std::optional(m_pings.tcpOnly->since) : std::nullopt;
}

bool Reachability::isAckingPings() const {
    const bool hasGoneDown = m_failure && !hasUdpAckSinceFailure();
    return m_udpAckAt && consecutiveLosses() < kSilentPings && !hasGoneDown;
}

bool Reachability::hasRecentLoss() const {
    constexpr std::uint64_t kRecentMask = 0xffff;
    return clearLongestRun(m_pings.lostBits & kRecentMask) != 0;
}

bool Reachability::hasPacketLoss() const {
    const double typical = kNormalLoss * std::min(m_pings.sent, kPingWindow);
    // A single run of losses, however short, does not indicate persistent packet loss.
    const std::uint64_t rest = clearDowntimeRuns(m_pings.lostBits);
    return std::popcount(rest == m_pings.lostBits ? clearLongestRun(rest) : rest) >=
           2 + typical + 4 * std::sqrt(typical);
}

std::optional<double> Reachability::lossRate() const {
    const std::size_t pending = m_pings.classifier.pendingCount();
    const bool acksNoPing = consecutiveLosses() >= kAbsenceRunLength || isTcpOnly();
    if (acksNoPing && consecutiveLosses() > pending) {
        return 1;
    }
    if (m_pings.sent < kMinPingsForLoss) {
        return std::nullopt;
    }
    // Once the node responds again, exclude long runs of lost pings. They mean that the node or
    // this host was down, which is not packet loss.
    const std::uint64_t lost =
        m_pings.losses ? m_pings.lostBits : clearDowntimeRuns(m_pings.lostBits);
    const std::uint64_t pendingBits =
        m_pings.lostBits ^ clearNewestLosses(m_pings.lostBits, pending);
    const int settledCount =
        static_cast<int>(std::min(m_pings.sent, kPingWindow)) - std::popcount(pendingBits);
    if (settledCount <= 0) {
        return std::nullopt;
    }
    return static_cast<double>(std::popcount(lost & ~pendingBits)) / settledCount;
}

std::optional<base::Instant> Reachability::lastResponseTime() const {
    // An empty optional compares less than any time.
    const auto last = std::max({m_fetchedAt, m_udpAckAt, m_tcpAckAt});
    return last <= m_addresses.takenAt ? std::nullopt : last;
}

bool Reachability::isUnresponsive() const {
    const bool isPollOutdated = !m_fetchedAt || m_lastLossAt > *m_fetchedAt + kFetchValidity;
    const bool arePingsLost =
        pingState() == PingState::Silent && !m_pings.tcpOnly && isPollOutdated;
    const bool hasGoneDown = m_failure && !hasUdpAckSinceFailure();
    return !hasTcpAckSinceFailure() && (hasGoneDown || arePingsLost);
}

}  // namespace swimscope::diagnosis
