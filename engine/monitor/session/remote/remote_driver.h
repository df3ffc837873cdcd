#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <vector>

#include "engine/monitor/session/outbox/recorder.h"
#include "engine/monitor/session/remote/history_download.h"
#include "engine/monitor/session/remote/kube/kube_router.h"
#include "engine/monitor/session/remote/launcher.h"
#include "engine/monitor/session/remote/pending_commands.h"
#include "engine/monitor/session/remote/stream_follower.h"
#include "engine/monitor/session/settings/settings.h"

namespace swimscope::session::remote {

/// The counterpart of LiveDriver for an engine in another process. A failure of the first
/// connection ends the session, and a later one leads to a reconnection. Only the engine
/// executes commands, and the next engine starts in the state that it last reported. Use only on
/// the loop's thread, except where noted.
class RemoteDriver {
public:
    using Sink = std::function<void(events::EventRecord)>;

    RemoteDriver(net::Loop& loop, SessionConfig config, Sink sink);
    /// Completes the recording, also if finish() has timed out.
    ~RemoteDriver() { m_follower.finishJournal(); }

    base::Status bind() { return {}; }
    void start();
    void execute(swim::CommandId id, SessionCommand command);
    /// Closes the connection, waits until the remote engine has exited and then calls `done`.
    void finish(std::function<void()> done);
    void setDroppedEventCounter(const std::function<std::uint64_t()>&) {}
    /// Returns null if the session is not recorded. Thread-safe.
    Recorder* history() const { return m_recorder.get(); }

private:
    enum class Phase : std::uint8_t { Launching, Requested, Streaming, Waiting, Ended };

    const LiveSettings& settings() const { return m_request.settings; }
    bool isPollingPaused() const {
        return m_request.previous && m_request.previous->state.isPollingPaused;
    }
    void connect();
    void launch(base::Result<Route> route);
    void handlePods(const diagnosis::PodsListed& pods);
    /// Returns true if the engine's pod reaches no other pod and the router has an alternative. If
    /// the second pod is isolated too, the engine stays there, so that it does not enter every pod.
    bool decideToLeavePod();
    void approve(swim::CommandId id);
    void sendRequest();
    base::Status handleMessage(const Message& message);
    base::Status handleHistory(const HistoryChunk& chunk);
    /// Continues the recording in the imported history, if the import has finished.
    void adoptHistory();
    /// Ends the connection once `m_lag` exceeds kMaxResultLag. Heartbeats and parts of a message
    /// show only that the transport works.
    void watchResults();
    /// Sends a CaptureRequest if the consumer has started or paused the capture.
    void updateCapture();
    void handleState(StateReport report);
    void handleClosed(const Launcher::Failure& failure);
    void end(const base::Phrase& reason);
    void failPendingCommands(const base::Phrase& reason);
    /// Completes a leave without a connection, and ends the session.
    void endByLeave(swim::CommandId id);
    /// Reports the state of the connection to the engine, as opposed to the cluster.
    void reportProgress(base::Phrase text, Approval approval = Approval::None);
    void reply(swim::CommandId id, bool ok, base::Phrase text);
    void deliverEvents();

    net::Loop& m_loop;
    const Sink m_sink;
    StartRequest m_request;
    const std::vector<std::string> m_askpassEnvironment;
    /// Null if the session cannot capture.
    const std::shared_ptr<capture::PacketQueue> m_packets;
    /// The last CaptureRequest of this connection.
    bool m_isCapturing = false;
    PendingCommands m_pending;
    /// Sent again to each new engine.
    WatchCommand m_watch;
    /// Outlives the recorder that writes to it.
    AttachedHistory m_history;
    const std::unique_ptr<Recorder> m_recorder;
    StreamFollower m_follower;
    std::optional<KubeRouter> m_router;
    std::optional<Launcher> m_launcher;
    std::function<void()> m_onFinished;
    net::TimerSet m_timer;
    Phase m_phase = Phase::Launching;
    /// True once any connection has delivered an entry.
    bool m_hasConnected = false;
    /// True from an attempt to leave an isolated pod until several nodes respond.
    bool m_hasLeftPod = false;
    base::Duration m_reconnectDelay = kMinReconnectDelay;
    /// True until the first poll round after a reconnection has ended.
    bool m_isCatchingUp = false;
    /// Time that has passed on this host, minus the time that the entries cover. It is counted in
    /// timer intervals, so that a suspend or a clock jump does not increase it.
    base::Duration m_lag{};
};

}  // namespace swimscope::session::remote
