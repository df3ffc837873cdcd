#include "engine/monitor/session/live/monitor/probe_schedule.h"

#include <algorithm>
#include <utility>

#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/monitor/diagnosis/status/udp_testing.h"
#include "engine/monitor/session/limits.h"

namespace swimscope::session {

namespace {

/// Minimum rate of the pings per second that detect a recovery while no node acks.
constexpr double kMinUdpRetryRate = 0.2;
/// Time in which those pings reach every node once. The analyzer keeps ping results for much longer
/// than this, so the udp-blocked finding stays active.
constexpr double kUdpRetryCycleSeconds = 200;

}  // namespace

void ProbeSchedule::startSampling() {
    if (const auto* retrying = std::get_if<Retrying>(&m_sampling)) {
        m_sampling = On{retrying->requestedRate};
    } else if (std::holds_alternative<Off>(m_sampling)) {
        m_sampling = On{};
    }
    m_poller.submitInternal(std::get<On>(m_sampling).rate);
    startReverseProbes();
}

void ProbeSchedule::setUdpAllowed(bool isAllowed) {
    const bool wasWithheld = isUdpWithheld();
    m_isUdpAllowed = isAllowed;
    if (isUdpWithheld() != wasWithheld) {
        applyUdpPermission();
    }
}

void ProbeSchedule::applyUdpPermission() {
    m_poller.poller().setUdpAllowed(!isUdpWithheld());
    if (isUdpWithheld()) {
        m_isReverseProbing = false;
        m_isSamplingLinks = false;
    }
    if (m_settings.mode == AccessMode::Observe && !std::holds_alternative<Off>(m_sampling)) {
        startSampling();
    }
}

void ProbeSchedule::testUdp(base::Instant now) {
    startTest({now + diagnosis::kUdpTestTime, /*isRequested=*/true});
}

void ProbeSchedule::startTest(UdpTest test) {
    const bool wasWithheld = isUdpWithheld();
    const std::optional<UdpTest> running = std::exchange(m_test, test);
    if (running) {
        m_test->isRequested = test.isRequested || running->isRequested;
        return;
    }
    if (wasWithheld) {
        applyUdpPermission();
    }
    if (std::holds_alternative<Off>(m_sampling)) {
        m_poller.submitInternal(poller::SampleGossip{});
    }
}

void ProbeSchedule::endTest() {
    m_test.reset();
    if (isUdpWithheld()) {
        applyUdpPermission();
    }
    if (std::holds_alternative<Off>(m_sampling)) {
        m_poller.submitInternal(poller::SampleGossip{-1});
    }
}

/// The status reverts to "UDP not checked" after the test, so only this notice keeps its result.
void ProbeSchedule::reportTestResult() {
    using diagnosis::Check;
    base::Phrase text = base::phrase("The UDP test has ended.");
    for (const Check& check : m_analyzer.status().checks) {
        if (check.kind == Check::Kind::Udp || check.kind == Check::Kind::Links) {
            text = base::phrase("{0} {1}.", text, check.text);
        }
    }
    m_outbox.notify(events::SessionNotice::Severity::Info, text);
}

void ProbeSchedule::startReverseProbes() {
    if (isUdpWithheld()) {
        return;
    }
    m_poller.submitInternal(poller::RunReverseProbes{.spacing = kSteadyReverseProbeSpacing});
    m_isReverseProbing = true;
}

void ProbeSchedule::handleCommand(poller::PollerCommandId id,
                                  const poller::PollerCommand& command) {
    if (std::holds_alternative<poller::MeasureConnectivity>(command)) {
        m_measurement = {id};
    } else if (std::holds_alternative<poller::StopPolling>(command)) {
        m_measurement.failedLinkNodes.clear();
        m_sampling = Off{};
        if (m_test) {
            endTest();
        }
        m_isSamplingLinks = false;
        m_isReverseProbing = false;
        m_pendingStop = id;
    } else if (const auto* reverse = std::get_if<poller::RunReverseProbes>(&command)) {
        m_isReverseProbing = reverse->interval >= base::Duration::zero();
    } else if (const auto* sample = std::get_if<poller::SampleGossip>(&command)) {
        if (sample->perSecond < 0) {
            m_sampling = Off{};
        } else if (!std::holds_alternative<Retrying>(m_sampling)) {
            m_sampling = On{*sample};
        }
    }
}

void ProbeSchedule::handleEvent(base::Instant now, const poller::PollerEvent& event) {
    const auto* result = std::get_if<poller::PollerResult>(&event);
    const auto* link = std::get_if<poller::LinkProbed>(&event);
    const auto* progress = std::get_if<poller::PollProgress>(&event);
    const auto* ping = std::get_if<poller::PingCompleted>(&event);
    const bool isUdpAck = ping && ping->rtt && !ping->viaTcp;
    if (isUdpAck) {
        m_hasReceivedAck = true;
    }
    if (isUdpAck && !m_isSamplingLinks && std::holds_alternative<On>(m_sampling)) {
        updateLinkSampling();
    }
    if (result && result->id == m_measurement.id) {
        handleMeasurementResult(*result);
    } else if (result && result->id == m_pendingStop) {
        m_pendingStop = 0;
    } else if (progress && progress->answered > 0 && m_pendingStop == 0) {
        // Links are sampled for as long as poll rounds run.
        updateLinkSampling();
        // The local node pings its peers itself, but only reverse probes reveal their settings.
        if (m_settings.mode == AccessMode::Join && m_isSamplingLinks && !m_isReverseProbing) {
            // One probe per second would leave the demo's first page without RTTs.
            if (m_settings.isDemo()) {
                startSampling();
            } else {
                startReverseProbes();
            }
        }
    } else if (link && !link->isAutomatic && m_pendingStop == 0) {
        handleMeasuredLink(now, *link);
    } else if (isUdpAck && std::holds_alternative<Retrying>(m_sampling)) {
        startSampling();
        m_outbox.notify(
            events::SessionNotice::Severity::Info,
            base::phrase("Nodes respond over UDP again, so Swimscope resumed measuring RTT."));
    }
}

void ProbeSchedule::handleMeasuredLink(base::Instant now, const poller::LinkProbed& link) {
    using enum poller::LinkProbed::Verdict;
    if (link.verdict == Unreachable) {
        m_measurement.failedLinkNodes.insert({link.from, link.to});
    }
    const bool lacksPings = m_settings.mode == AccessMode::ObserveTcp && m_isUdpAllowed;
    if (lacksPings && (link.verdict != Reachable || m_analyzer.status().hasUndecidedCause())) {
        startTest({now + diagnosis::kUdpTestTime});
    }
}

bool ProbeSchedule::canSendUdpProbes() const {
    return m_test || (m_isUdpAllowed && m_settings.mode != AccessMode::ObserveTcp);
}

void ProbeSchedule::handleMeasurementResult(const poller::PollerResult& result) {
    const bool isMeasuring = !result.final;
    if (m_isMeasuring != isMeasuring) {
        m_isMeasuring = isMeasuring;
        reportState();
    }
    // A single lost ack does not prove that a link is down. After a measurement that the user
    // requested, measure the failed links again.
    if (result.final && result.id < kInternalIds && !m_measurement.failedLinkNodes.empty()) {
        measure({m_measurement.failedLinkNodes});
    }
}

void ProbeSchedule::measure(poller::MeasureConnectivity command) {
    m_measurement = {m_poller.submitInternal(std::move(command))};
}

void ProbeSchedule::tick(base::Instant now) {
    if (m_isSamplingLinks) {
        updateLinkSampling();
    }
    if (m_test && now >= m_test->end) {
        if (m_test->isRequested) {
            reportTestResult();
        }
        endTest();
    }
    const auto* on = std::get_if<On>(&m_sampling);
    if (on && m_isUdpAllowed && m_analyzer.isUdpUnavailable()) {
        startRetrying(on->rate);
    }
}

void ProbeSchedule::updateLinkSampling() {
    const bool usesUdp =
        m_settings.mode != AccessMode::ObserveTcp && !std::holds_alternative<Retrying>(m_sampling);
    // During a JoinTrial, the probes would carry the local node from the first member to the
    // others.
    using enum events::ConnectionState::Kind;
    const events::ConnectionState::Kind state = m_outbox.connection().kind;
    const bool isJoining =
        m_settings.mode == AccessMode::Join && (state == Connecting || state == Joining);
    // The result of an indirect probe takes the same path as an ack.
    const bool awaitsAck = m_settings.mode == AccessMode::Observe && !m_hasReceivedAck;
    const bool isAllowed = !isUdpWithheld() && !isJoining && !awaitsAck;
    const bool isWanted = m_settings.autoStart && usesUdp && isAllowed;
    if (m_isSamplingLinks != isWanted) {
        m_isSamplingLinks = isWanted;
        m_poller.submitInternal(poller::SampleLinks{isWanted});
    }
}

void ProbeSchedule::startRetrying(poller::SampleGossip requestedRate) {
    m_sampling = Retrying{requestedRate};
    m_poller.submitInternal(poller::RunReverseProbes{base::Duration(-1)});
    m_poller.submitInternal(poller::SampleGossip{
        std::clamp(static_cast<double>(liveCount()) / kUdpRetryCycleSeconds, kMinUdpRetryRate,
                   poller::PollerOptions().samplesPerSecond)});
    m_outbox.notify(
        events::SessionNotice::Severity::Warning,
        base::phrase(
            "No node responds over UDP, so RTT is unavailable. Swimscope keeps retrying."));
}

std::size_t ProbeSchedule::liveCount() const {
    const auto& members = m_analyzer.status().members;
    return static_cast<std::size_t>(
        std::count_if(members.begin(), members.end(), [](const auto& member) {
            return member.verdict() == diagnosis::Verdict::Alive ||
                   member.verdict() == diagnosis::Verdict::Suspect;
        }));
}

void ProbeSchedule::reportNewState(base::Instant now) {
    m_stateSince = now;
    reportState();
}

void ProbeSchedule::reportState() {
    if (m_settings.mode == AccessMode::Join) {
        return;
    }
    events::ConnectionState state;
    state.mode = m_settings.mode;
    state.since = m_stateSince;
    if (m_isMeasuring) {
        state.measuredNodes = static_cast<std::uint32_t>(liveCount());
        state.text = base::phrase(
            "Measuring connectivity between {0} nodes with direct and indirect probes. Swimscope "
            "is not a cluster member.",
            state.measuredNodes);
    } else if (state.mode == AccessMode::Observe) {
        state.text = base::phrase(
            "Polling member lists and pinging nodes. Swimscope is not a cluster member.");
    } else {
        state.text =
            base::phrase("Polling member lists over TCP. Swimscope is not a cluster member.");
    }
    m_outbox.report(std::move(state));
}

}  // namespace swimscope::session
