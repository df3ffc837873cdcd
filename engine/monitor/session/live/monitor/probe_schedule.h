#pragma once

#include <optional>
#include <set>
#include <string>
#include <variant>

#include "engine/monitor/session/live/monitor/live_analyzer.h"
#include "engine/monitor/session/live/monitor/poller_host.h"

namespace swimscope::session {

/// Schedules the poller's UDP traffic and reports the connection state of the Observe modes, which
/// describes that traffic. It consists of link samples, connectivity measurements and the pings
/// that sample piggybacked gossip.
///
/// | Sampling | Input or condition                 | New state |
/// |----------|------------------------------------|-----------|
/// | Off      | startSampling(), SampleGossip      | On        |
/// | On       | no node acks UDP pings             | Retrying  |
/// | Retrying | any UDP ack, startSampling()       | On        |
/// | any      | StopPolling, negative SampleGossip | Off       |
///
/// While UDP is withheld, the pings use TCP, and there are no link samples or reverse probes.
///
/// A UDP test allows UDP for diagnosis::kUdpTestTime. The user starts it. In TCP only mode, so does
/// a connectivity measurement that encounters a fault, unless UDP is withheld.
class ProbeSchedule {
public:
    ProbeSchedule(const LiveSettings& settings, PollerHost& poller, const LiveAnalyzer& analyzer,
                  EventOutbox& outbox)
        : m_settings(settings), m_poller(poller), m_analyzer(analyzer), m_outbox(outbox) {}

    /// Starts the pings and reverse probes of Observe mode.
    void startSampling();
    /// Applies the decision of the BroadcastGuard.
    void setUdpAllowed(bool isAllowed);
    /// Starts or prolongs a UDP test, whose end is reported with a notice.
    void testUdp(base::Instant now);
    /// See diagnosis::ClusterStatus::isUdpWithheld.
    bool isUdpWithheld() const { return !m_isUdpAllowed && !m_test; }
    /// Returns true if any node has acked a UDP ping of the poller in this session.
    bool hasReceivedAck() const { return m_hasReceivedAck; }
    /// Tracks a command that is passed to the poller.
    void handleCommand(poller::PollerCommandId id, const poller::PollerCommand& command);
    void handleEvent(base::Instant now, const poller::PollerEvent& event);
    void tick(base::Instant now);
    /// Reports the connection state as having begun at `now`. Does nothing in Join mode.
    void reportNewState(base::Instant now);
    /// Returns true if the analyzer's UDP probes may be sent.
    bool canSendUdpProbes() const;
    /// Returns the number of members that are alive or suspect.
    std::size_t liveCount() const;

private:
    struct Off {};
    struct On {
        poller::SampleGossip rate;
    };
    /// Only occasional pings are sent, to detect when UDP works again.
    struct Retrying {
        poller::SampleGossip requestedRate;
    };
    struct Measurement {
        poller::PollerCommandId id = 0;
        /// Nodes at either end of a link that has failed.
        std::set<std::string> failedLinkNodes = {};
    };

    struct UdpTest {
        base::Instant end;
        bool isRequested = false;
    };

    void startTest(UdpTest test);
    void endTest();
    void reportTestResult();
    /// Starts or stops the UDP probes after a change of isUdpWithheld().
    void applyUdpPermission();
    void startRetrying(poller::SampleGossip requestedRate);
    void startReverseProbes();
    void updateLinkSampling();
    void measure(poller::MeasureConnectivity command);
    void handleMeasuredLink(base::Instant now, const poller::LinkProbed& link);
    void handleMeasurementResult(const poller::PollerResult& result);
    void reportState();

    const LiveSettings& m_settings;
    PollerHost& m_poller;
    const LiveAnalyzer& m_analyzer;
    EventOutbox& m_outbox;
    std::variant<Off, On, Retrying> m_sampling;
    base::Instant m_stateSince{};
    Measurement m_measurement;
    std::optional<UdpTest> m_test;
    bool m_isUdpAllowed = true;
    bool m_hasReceivedAck = false;
    bool m_isMeasuring = false;
    bool m_isSamplingLinks = false;
    bool m_isReverseProbing = false;
    /// ID of a StopPolling command without a result yet, or 0. Earlier events are still arriving.
    poller::PollerCommandId m_pendingStop = 0;
};

}  // namespace swimscope::session
