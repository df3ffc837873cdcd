#pragma once

#include <cstdint>
#include <optional>

#include "engine/common/base/time.h"
#include "engine/monitor/diagnosis/ping/ping_classifier.h"
#include "engine/monitor/diagnosis/thresholds.h"
#include "engine/monitor/poller/event.h"

namespace swimscope::diagnosis {

/// How well this host reaches one node. Polls and UDP pings each have a state.
///
///     Polls:  Untested --> Succeeding <--> Failing    (the last poll decides)
///
///     Pings:  Untested --> Acked --> Losing --> Silent --> TcpOnly
///                            ^---------+----------+----------+   (any ack)
///
/// Pings become Silent after kSilentPings consecutive losses. They become TcpOnly if a poll then
/// succeeds and pings that were sent after that poll are lost too. A poll that succeeds after
/// failed ones ends the run of losses instead, because the whole node was down.
///
/// These states change at the timeout of a ping. Only lossRate() and lateAckRtt() wait for its
/// final result.
///
/// Invariants, which checkInvariants() tests:
///  - A PollFailure exists exactly in the state Failing, and counts at least one poll.
///  - A run of lost pings has a start and at least one ping.
///  - A node that responds at its advertised address has been polled successfully.
class Reachability {
public:
    enum class PollState : std::uint8_t { Untested, Succeeding, Failing };
    enum class PingState : std::uint8_t { Untested, Acked, Losing, Silent, TcpOnly };

    /// The polls that have failed since the last successful one.
    struct PollFailure {
        base::Instant since{};
        base::Instant lastAt{};
        std::uint32_t count = 0;
        /// Number of consecutive connection attempts that timed out.
        std::uint32_t timeouts = 0;
        poller::FetchError kind = poller::FetchError::Other;
        base::LocalizedText reason = {};
        /// True if this host refused the last connection, because it has the node's address too.
        /// That is no evidence about the node, so `kind` is Other.
        bool isRefusedByThisHost = false;
        /// When the host last accepted or refused a connection.
        base::Instant contactAt{};
    };
    /// The two reverse probes between which the node's sequence numbers were reset.
    struct Restart {
        base::Instant after{};
        base::Instant before{};
    };

    // Transitions, which only ReachabilityTracker calls.
    void handleView(const poller::MemberView& view);
    void handlePollFailure(base::Instant now, const poller::FetchFailed& failure,
                           bool isRefusedByThisHost);
    /// Records a failed poll at an address for which respondsElsewhere() is true.
    void handleFailureElsewhere(const base::Endpoint& address);
    void handlePing(base::Instant now, const poller::PingCompleted& ping);
    /// Counts the timeouts as losses whose acks can no longer arrive.
    void settlePings(base::Instant now);
    /// Records the latest ack of a series as a response, and a series without acks as a run of
    /// lost pings. The individual pings do not enter the ping statistics, because their high rate
    /// would turn packet loss into apparent downtime.
    void handleSeries(const poller::PingSeriesCompleted& series);
    void handleReverseProbe(base::Instant now, bool hasRestarted);
    /// Records that another node has responded at `address`. If that is this node's address, the
    /// node is assumed to have exited until it responds again.
    void handleOtherResponder(base::Instant now, const base::Endpoint& address);
    /// Records evidence other than a direct ack that the node's UDP port is open.
    void handleOpenUdpPort() { m_pings.tcpOnly.reset(); }
    /// Discards the current run of lost pings after an outage of this host.
    void discardOutageLosses(base::Instant now);

    PollState pollState() const;
    PingState pingState() const;
    bool checkInvariants() const;

    // Addresses

    /// Returns the address of the last poll, and that of the last successful poll.
    const base::Endpoint& address() const { return m_addresses.polled; }
    const base::Endpoint& fetchedFrom() const { return m_addresses.fetched; }
    /// Returns an address at which the node responded but which it does not advertise.
    const std::optional<base::Endpoint>& unadvertisedAddress() const {
        return m_addresses.unadvertised;
    }
    bool respondsAsAdvertised() const { return m_addresses.respondsAsAdvertised; }
    /// Returns the number of polls of the advertised address that failed while the node responded
    /// at another address.
    std::uint32_t advertisedFailures() const { return m_addresses.advertisedFailures; }
    /// Returns true if the node has responded only at another address than the one it advertises,
    /// and the first poll of the advertised address may still succeed.
    bool awaitsAdvertisedPoll(base::Instant now) const;
    /// Returns true if pings to the node's address may reach a different node.
    bool hasAmbiguousAddress() const { return m_addresses.unadvertised || m_addresses.isShared; }
    /// Returns true if the node has recently responded at an address other than `address`.
    bool respondsElsewhere(base::Instant now, const base::Endpoint& address) const;

    // Polls

    const std::optional<base::Instant>& fetchedAt() const { return m_fetchedAt; }
    const std::optional<PollFailure>& failure() const { return m_failure; }
    bool isFetchFailing() const { return pollState() == PollState::Failing; }
    bool failsWith(poller::FetchError kind) const { return m_failure && m_failure->kind == kind; }
    std::optional<base::Instant> failedSince() const;
    /// Returns true if several polls in a row have failed, so that chance is unlikely.
    bool isFetchFailingPersistently(base::Instant now) const;
    /// Returns true if polls fail in a way that shows that the host is up, such as a refused
    /// connection, a hung process or an undecodable response.
    bool isHostReachable() const;
    /// Returns true if the node's host refuses connections and the node has not acked a ping since.
    bool isConnectionRefused() const {
        return failsWith(poller::FetchError::Refused) && !hasUdpAckSinceFailure();
    }

    // Pings

    const std::optional<base::Instant>& udpAckAt() const { return m_udpAckAt; }
    const std::optional<base::Instant>& tcpAckAt() const { return m_tcpAckAt; }
    bool hasUdpAckSinceFailure() const { return m_failure && m_udpAckAt >= m_failure->since; }
    bool hasTcpAckSinceFailure() const { return m_failure && m_tcpAckAt >= m_failure->since; }
    /// Returns the number of consecutive TCP pings that were acked since the last successful poll.
    /// RTT samples do not count, because they may predate a failure.
    std::uint32_t consecutiveTcpAcks() const { return m_consecutiveTcpAcks; }
    std::uint32_t consecutiveLosses() const { return m_pings.losses ? m_pings.losses->count : 0; }
    std::optional<base::Instant> lostSince() const;
    base::Instant lastLossAt() const { return m_lastLossAt; }
    /// Returns when a poll first succeeded although the pings were Silent.
    std::optional<base::Instant> tcpOnlySince() const;
    bool isTcpOnly() const { return pingState() == PingState::TcpOnly; }
    /// Returns true if the node has acked a recent ping and has not gone down since.
    bool isAckingPings() const;
    /// Returns true if any of the last 64 pings was lost.
    bool hasAnyLoss() const { return m_pings.lostBits != 0; }
    /// Returns true if some of the last 16 pings were lost, not counting the longest run, which
    /// indicates downtime.
    bool hasRecentLoss() const;
    /// Returns true if the loss significantly exceeds kNormalLoss, not counting downtime.
    bool hasPacketLoss() const;
    /// Returns the fraction of recent pings that were lost, or nullopt if there are too few.
    /// Returns 1 while the node acks none.
    std::optional<double> lossRate() const;
    /// Returns the RTT of the newest ping that has a result, if its ack was late.
    const std::optional<base::Duration>& lateAckRtt() const { return m_pings.lateAckRtt; }

    // All transports

    /// Returns the time of the last response of any kind. Returns nullopt if there is none, or if
    /// another node has since responded at this node's address.
    std::optional<base::Instant> lastResponseTime() const;
    bool isUnresponsive() const;
    /// Returns when the node stopped responding. Requires isUnresponsive().
    base::Instant unresponsiveSince() const { return m_failure ? m_failure->since : *lostSince(); }
    /// Returns when the node last resumed responding, or Instant::min().
    base::Instant returnedAt() const { return m_returnedAt; }
    const std::optional<Restart>& lastRestart() const { return m_restart; }

private:
    struct Addresses {
        base::Endpoint polled;
        base::Endpoint fetched;
        /// The address at which the node responds consistently, and when it last responded there.
        /// Occasional responses at another address, such as a load balancer's, do not change it.
        std::optional<base::Endpoint> stable;
        base::Instant stableSeenAt{};
        std::optional<base::Endpoint> unadvertised;
        /// The last address at which the node responded and which it advertised.
        base::Endpoint advertised;
        bool respondsAsAdvertised = false;
        /// The address in the node's own entry, whether or not it responds there, and since when.
        base::Endpoint selfReported;
        base::Instant selfReportedAt{};
        std::uint32_t advertisedFailures = 0;
        /// When another node responded at the stable address.
        std::optional<base::Instant> takenAt;
        /// True if this node responded again after that, so two nodes run at one address.
        bool isShared = false;
    };
    /// A number of lost pings and the time from which they are counted.
    struct LossRun {
        base::Instant since{};
        std::uint32_t count = 0;
    };
    struct PingHistory {
        std::uint32_t sent = 0;
        /// Results of the last 64 pings, newest in the lowest bit. A set bit is a lost ping or a
        /// pending timeout.
        std::uint64_t lostBits = 0;
        PingClassifier classifier;
        std::optional<base::Duration> lateAckRtt;
        /// The losses since the last ack, and those since a poll succeeded in the state Silent.
        std::optional<LossRun> losses;
        std::optional<LossRun> tcpOnly;
    };

    void updateAddresses(const poller::MemberView& view);
    void handleTcpPing(base::Instant now, const poller::PingCompleted& ping);
    void endLossRun(base::Instant now);

    Addresses m_addresses;
    std::optional<base::Instant> m_fetchedAt;
    std::optional<PollFailure> m_failure;
    PingHistory m_pings;
    std::optional<base::Instant> m_udpAckAt;
    base::Instant m_lastLossAt{};
    std::optional<base::Instant> m_tcpAckAt;
    std::uint32_t m_consecutiveTcpAcks = 0;
    base::Instant m_returnedAt = base::Instant::min();
    base::Instant m_reverseProbeAt{};
    std::optional<Restart> m_restart;
};

}  // namespace swimscope::diagnosis
