#include "engine/monitor/session/live/live_engine.h"

#include <algorithm>
#include <utility>

#include "engine/monitor/session/limits.h"

namespace swimscope::session {

LiveEngine::LiveEngine(base::Instant now, SessionConfig config, Environment& environment)
    : m_settings(std::move(config)),
      m_environment(environment),
      m_outbox(environment),
      m_monitor(now, m_settings, environment, m_outbox),
      m_modes(m_settings, environment, m_monitor, m_outbox),
      m_peerCapture(m_settings.config(), environment, m_monitor, m_modes, m_outbox),
      m_commands(m_settings, environment, m_monitor, m_modes, m_sampler, m_peerCapture, m_outbox),
      m_keys(m_settings, m_monitor, m_modes, m_outbox),
      m_clocks(environment.clocksAt(now)) {}

base::Status LiveEngine::bind() {
    const base::Status status = m_modes.bind();
    return status ? m_monitor.poller().bind() : status;
}

void LiveEngine::start(base::Instant now) {
    m_outbox.setTime(now);
    m_peerCapture.startFromContext();
    m_modes.start(now);
    m_monitor.start(now);
    drain(now);
    tick(now);
}

void LiveEngine::execute(base::Instant now, swim::CommandId id, SessionCommand command) {
    m_outbox.setTime(now);
    checkForSuspend(now);
    m_lastActivity = now;
    m_commands.run(now, id, std::move(command));
    drain(now);
    m_sampler.sample(now);
}

void LiveEngine::restore(base::Instant now, const diagnosis::HistoryRestored& history) {
    m_outbox.setTime(now);
    m_monitor.restore(now, history);
    drain(now);
}

void LiveEngine::setPods(base::Instant now, const diagnosis::PodsListed& pods) {
    m_outbox.setTime(now);
    m_monitor.setPods(now, pods);
    drain(now);
}

void LiveEngine::finish(base::Instant now) {
    m_outbox.setTime(now);
    checkForSuspend(now);
    m_peerCapture.finish();
    m_modes.finish(now);
    drain(now);
}

void LiveEngine::drain(base::Instant now) {
    m_outbox.setTime(now);
    do {
        ClusterMonitor::Output output = m_monitor.drain(now);
        m_keys.handlePolls(now, output);
        m_modes.handlePolls(now, output.inputs);
        if (LocalNode* node = m_modes.localNode()) {
            if (!m_modes.supervisor()->hasFault()) {
                node->injectGossip(now, output.gossip);
            }
            const bool wasActive = node->drain(now, isIdle(now));
            if (wasActive) {
                m_lastActivity = now;
            }
        }
    } while (m_monitor.poller().hasQueuedCommands());
    if (hasEnded()) {
        m_outbox.finish();
    }
}

bool LiveEngine::inspectPacket(base::Instant now, capture::Packet& packet) {
    if (m_peerCapture.isRunning()) {
        return m_peerCapture.inspectOwnPacket(now, packet);
    }
    m_outbox.tagger().tag(now, packet);
    return true;
}

void LiveEngine::addOwnConnection(base::Instant now, const base::Endpoint& source) {
    m_peerCapture.addOwnConnection(now, source);
}

base::Instant LiveEngine::deadline() const {
    return std::min(
        {m_nextTick, m_modes.deadline().value_or(m_nextTick),
         m_monitor.deadline().value_or(m_nextTick), m_sampler.deadline().value_or(m_nextTick),
         m_outbox.deadline().value_or(m_nextTick), m_peerCapture.deadline().value_or(m_nextTick),
         m_outbox.recipients().deadline().value_or(m_nextTick)});
}

void LiveEngine::expire(base::Instant now) {
    m_outbox.setTime(now);
    checkForSuspend(now);
    const auto isDue = [now](std::optional<base::Instant> time) { return time && now >= *time; };
    if (isDue(m_outbox.deadline())) {
        m_outbox.flush();
    }
    if (isDue(m_outbox.recipients().deadline())) {
        PollSchedule& polls = m_monitor.polls();
        polls.checkRecipients(m_outbox.recipients().expire(now, polls.isRunning()));
        m_outbox.flush();
        drain(now);
    }
    if (isDue(m_peerCapture.deadline())) {
        m_peerCapture.expire(now);
    }
    if (isDue(m_modes.deadline())) {
        m_modes.expire(now);
        drain(now);
    }
    if (isDue(m_monitor.deadline())) {
        m_monitor.analyzer().evaluate(now);
    }
    // The tick detects a new local node.
    if (isDue(m_sampler.deadline().value_or(m_nextTick))) {
        m_sampler.sample(now);
    }
    if (isDue(m_nextTick)) {
        tick(now);
    }
}

SessionState LiveEngine::state() const {
    const LiveSettings& settings = m_settings.get();
    const JoinSupervisor* join = m_modes.supervisor();
    return {.mode = m_modes.selectedMode(),
            .seeds = settings.seeds,
            .keys = settings.keys,
            .verifyIncoming = settings.verifyIncoming,
            .verifyOutgoing = settings.verifyOutgoing,
            .tags = settings.tags,
            .meta = settings.meta,
            .ackPayload = settings.ackPayload,
            .acceptedRisks = m_modes.listInheritableRisks(),
            .acceptedFields = settings.acceptedFields,
            .pollInterval = settings.pollInterval,
            .rateLimit = settings.rateLimit,
            .allowAnySubnet = settings.allowAnySubnet,
            .alwaysPing = settings.alwaysPing,
            .isPollingPaused = m_monitor.polls().isPaused(),
            .peers = join ? join->listRecentPeers() : std::vector<std::string>()};
}

bool LiveEngine::isIdle(base::Instant now) {
    if (m_settings.get().emitMetrics || !m_monitor.hasLocalNode()) {
        return false;
    }
    return m_monitor.polls().isIdle(m_monitor.status()) && now >= m_lastActivity + kHealthyInterval;
}

void LiveEngine::checkForSuspend(base::Instant now) {
    if (m_clocks.detectSuspend(m_environment.clocksAt(now))) {
        m_monitor.polls().widen();
        if (m_modes.supervisor()) {
            m_modes.supervisor()->handleResume(now);
        }
    }
}

void LiveEngine::tick(base::Instant now) {
    m_keys.tick(now);
    if (!isIdle(now) || now >= m_lastRefresh + kHealthyInterval - kTickInterval / 2) {
        m_lastRefresh = now;
        m_monitor.tick(now);
        m_modes.tick(now);
        m_outbox.flush();
    }
    drain(now);
    LocalNode* node = m_modes.localNode();
    m_nextTick = now + (node ? node->prepareNextTick(now) : kTickInterval);
}

}  // namespace swimscope::session
