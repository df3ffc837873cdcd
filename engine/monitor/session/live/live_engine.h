#pragma once

#include <optional>
#include <vector>

#include "engine/monitor/session/live/command_runner.h"
#include "engine/monitor/session/live/key_reloader.h"
#include "engine/monitor/session/live/peer_capture.h"
#include "engine/monitor/session/settings/session_state.h"

namespace swimscope::session {

/// The logic of a live session: a ClusterMonitor, and a local node in Join mode. It has no clock,
/// socket, thread or entropy of its own, so the same code runs on a LiveDriver and in the
/// simulator. After each input, the caller drains takeEvents() and then reads deadline(). `now`
/// must never decrease.
///
/// ModeMachine owns the JoinSupervisor, which creates and destroys the LocalNode. CommandRunner
/// executes commands, and EventOutbox collects the events. ClusterMonitor returns its inputs for
/// the local node to drain(), so the monitor never calls back into a running node.
class LiveEngine {
public:
    /// `environment` must outlive the engine. The constructor uses only its clocks and entropy.
    LiveEngine(base::Instant now, SessionConfig config, Environment& environment);
    LiveEngine(const LiveEngine&) = delete;

    /// Binds all sockets. Must succeed before any other call.
    base::Status bind();
    void start(base::Instant now);
    void execute(base::Instant now, swim::CommandId id, SessionCommand command);
    /// See ClusterMonitor::restore().
    void restore(base::Instant now, const diagnosis::HistoryRestored& history);
    /// Replaces SessionContext::pods.
    void setPods(base::Instant now, const diagnosis::PodsListed& pods);
    /// Reports a notice of the driver.
    void notify(events::SessionNotice notice) { m_outbox.report(std::move(notice)); }
    /// Leaves the cluster if necessary and waits briefly for open TCP connections; see hasEnded().
    void finish(base::Instant now);
    /// Handles the events of the poller and the local node; see Transport.
    void drain(base::Instant now);
    /// Early or repeated calls are harmless. Never call this while a transport is delivering input.
    void expire(base::Instant now);
    /// Returns when expire() must be called next, which can be in the past.
    base::Instant deadline() const;
    std::vector<events::EventRecord> takeEvents() { return m_outbox.take(); }
    /// See capture::Tap::Sources::inspect. A transport may call this during any other input.
    bool inspectPacket(base::Instant now, capture::Packet& packet);
    bool inspectsAllDatagrams() const { return m_peerCapture.isRunning(); }
    /// Reports the source of an outbound TCP connection.
    void addOwnConnection(base::Instant now, const base::Endpoint& source);

    bool hasEnded() const { return m_modes.hasEnded(); }
    SessionState state() const;
    LiveAnalyzer& analyzer() { return m_monitor.analyzer(); }

private:
    /// Returns true if the joined cluster is unchanged and there has been no recent command or
    /// non-routine node event; see LiveSettings::emitMetrics.
    bool isIdle(base::Instant now);
    /// Precedes each input that could use the outdated member list of the local node.
    void checkForSuspend(base::Instant now);
    void tick(base::Instant now);

    CurrentSettings m_settings;
    const Environment& m_environment;
    EventOutbox m_outbox;
    ClusterMonitor m_monitor;
    ModeMachine m_modes;
    LocalNodeSampler m_sampler{m_modes, m_outbox};
    PeerCapture m_peerCapture;
    CommandRunner m_commands;
    KeyReloader m_keys;
    ClockJumpDetector m_clocks;
    base::Instant m_nextTick{};
    /// Time of the last command or non-routine node event, and of the last periodic work.
    base::Instant m_lastActivity{};
    base::Instant m_lastRefresh{};
};

}  // namespace swimscope::session
