#pragma once

#include <QObject>
#include <QString>
#include <QThreadPool>
#include <QTimer>
#include <functional>
#include <memory>
#include <optional>
#include <thread>
#include <utility>

#include "engine/common/base/result.h"
#include "engine/monitor/capture/pcap/frame_log.h"
#include "engine/monitor/session/demo/demo_cluster.h"
#include "engine/monitor/session/session.h"
#include "gui/bridge/capture_bridge.h"
#include "gui/bridge/feed_buffer.h"
#include "gui/bridge/history_bridge.h"
#include "gui/bridge/recording_bridge.h"
#include "gui/bridge/session_models.h"
#include "gui/models/common/node_name.h"
#include "gui/models/connection/connection_settings.h"
#include "gui/models/connection/outgoing_message.h"
#include "gui/models/history/history_model.h"
#include "gui/models/logs/packet_log_model.h"
#include "gui/models/payload/decoding_model.h"
#include "gui/models/status/session_status.h"

namespace swimscope::gui {

/// Connects the GUI to a session. It starts and stops the session, delivers
/// its feed to the models in batches, and turns requests from the views into commands. While the
/// history has a cursor, the models show that instant, but status() and packets() stay
/// live. GUI thread only.
class SessionBridge final : public QObject {
    Q_OBJECT

public:
    /// Creates and starts a session, or returns an error.
    using SessionFactory =
        std::function<base::Result<std::unique_ptr<session::Session>>(const ConnectionSettings&)>;
    /// Starts the nodes of a demo session, or returns an error.
    using DemoFactory = std::function<decltype(session::DemoCluster::start)>;

    explicit SessionBridge(QObject* parent = nullptr);
    ~SessionBridge() override;

    /// Replaces session::startLive() for later sessions.
    void setSessionFactory(SessionFactory factory) { m_factory = std::move(factory); }
    /// Replaces session::DemoCluster::start() for later sessions.
    void setDemoFactory(DemoFactory factory) { m_demoFactory = std::move(factory); }

    NodeTableModel& nodes() { return m_models.nodes; }
    ConsoleModel& console() { return m_models.console; }
    DecodingModel& decoding() { return m_decoding; }
    PacketLogModel& packets() { return m_packets; }
    /// Returns the frames of the session's captures, also after its end, or null.
    const capture::FrameLog* frames() const;
    events::MessagePayloads listPayloads() const { return m_models.listPayloads(); }
    SessionStatus& status() { return m_status; }
    MemberViewsModel& memberViews() { return m_models.memberViews; }
    FindingsModel& findings() { return m_models.findings; }
    ConnectivityModel& connectivity() { return m_models.connectivity; }
    HistoryModel& history() { return m_history; }
    HistoryBridge& historyBridge() { return m_historyBridge; }
    RecordingBridge& recorder() { return m_recorder; }
    CaptureBridge& captureBridge() { return m_captureBridge; }
    /// Returns the headline of the live session, also while the models show a replay.
    const ClusterHeadline& liveHeadline() const { return m_models.liveHeadline(); }

    /// Returns the nodes of a demo session, or null. They run from started() until
    /// sessionDestroyed().
    session::DemoCluster* demoCluster() { return m_demoCluster.get(); }

    /// While frozen, the models, the packets and the history keep what they show, and commands that
    /// act on the cluster are refused. The session continues, and status() stays live. A replay or
    /// the end of the session unfreezes.
    void setFrozen(bool isFrozen);
    bool isFrozen() const { return m_status.clock().isFrozen(); }
    /// Ends a freeze or a replay.
    void goLive();

    bool isRunning() const;
    /// Returns true while a session runs that has reached a real cluster.
    bool isMonitoring() const;
    /// Returns true if no session is running or shutting down.
    bool isIdle() const { return m_state == State::Idle || m_state == State::Draining; }
    /// Validates `settings` and starts a session, or opens a file without checking it. A
    /// running session is stopped first, because it may use the same port. The new one then starts
    /// asynchronously, and a failure appears in the status. Returns an error message, or an empty
    /// string if the session has started or is pending.
    /// With `keepsMessages`, the Console keeps the messages of the previous sessions.
    QString start(const ConnectionSettings& settings, bool keepsMessages = false);
    /// Removes the messages that start() has kept.
    void discardEarlierMessages() { m_models.discardEarlierMessages(); }
    /// Leaves gracefully in the background. Emits sessionDestroyed(), and then stopped() once all
    /// events have reached the models.
    void stop();
    /// Like stop(), and then shows `reason` as the error that ended the session.
    void fail(const QString& reason);
    /// Ends the session and discards its pending events. Blocks until the session is destroyed.
    void shutdown();
    /// Fetches new events from the session and applies one batch to the models. A timer calls this
    /// function while a session runs.
    void processSessionEvents();
    /// Returns true if fetched events have not reached the models yet, or if a worker thread is
    /// comparing member views, reading the history or destroying a session.
    bool hasPendingWork() const;

    void send(const OutgoingMessage& message);
    swim::CommandId ping(const NodeName& node);
    /// Returns the ID that commandFinished() will report, or 0 if the command was not submitted.
    swim::CommandId submit(session::SessionCommand command);
    /// Polls all nodes once, even while polling is paused.
    void pollNow();
    void setPolling(const session::SetPollingCommand& command);
    /// Polls the nodes outside the seeds' subnets too, for the rest of the session.
    void includeSkippedNodes();
    /// Changes the access mode of the running session. In Join mode, this contacts the seeds again.
    void setAccessMode(AccessMode mode);
    /// Sets or clears the acknowledgment of dead nodes.
    void setAcknowledged(const NodeNames& nodes, bool acknowledged);
    void setFindingAcknowledged(const std::string& findingId, bool acknowledged);

Q_SIGNALS:
    void started();
    /// Emitted when the session has ended and was destroyed. Its last events may not have reached
    /// the models yet.
    void sessionDestroyed();
    void stopped();
    /// Emitted after a batch of events has been applied to all models.
    void updated();
    /// Emitted after the models have moved to a replayed instant or back to the live session.
    void timeChanged();
    /// Emitted for the findings of the live session, also during a replay.
    void findingChanged(const diagnosis::FindingEvent& event);
    /// Emitted while a session::WatchCommand requests samples.
    void localNodeSampled(const events::LocalNodeSample& sample);
    /// Emitted instead of submitting a command that acts on the cluster, if
    /// SessionStatus::commandBlockReason() applies.
    void commandRefused(const QString& reason);
    /// Emitted for each record of the live session, in order.
    void recordReceived(const events::FeedRecord& record);
    /// Emitted for the final result of each command.
    void commandFinished(const events::CommandResult& result);
    /// Emitted if the session has refused the last direct message until session::ApproveCommand.
    void sendNeedsApproval(const OutgoingMessage& message);

private:
    /// Life cycle of a session, in order. The two leave states can be skipped.
    enum class State {
        /// No session exists. A recording or a capture may be open.
        Idle,
        Running,
        /// Still running, but a leave was submitted. The session would reject a second one.
        LeaveSubmitted,
        /// stop() was called, and the graceful leave is in progress.
        Leaving,
        /// m_shutdownThread is destroying the session.
        ShuttingDown,
        /// The session is destroyed. stopped() follows once its last events have reached the
        /// models.
        Draining,
    };

    void connectHistory();
    void applyDecoding();
    QString startSession(ConnectionSettings settings);
    void openFile(const ConnectionSettings& settings);
    void applyCaptureStep(capture::CaptureStep& step);
    /// Clears everything that belongs to the previous session or recording.
    void resetModels(const ConnectionSettings& settings);
    /// Makes the GUI and the next session follow `clock`, or real time if it is null.
    void setClock(std::shared_ptr<net::SharedClock> clock);
    /// Makes the captions of a demo follow `message`.
    void narrate(const OutgoingMessage& message);
    void fetchFeed();
    void fetchPackets();
    void updateCapture();
    /// Applies the next records of a session or a capture.
    void applyFeed(const std::vector<events::FeedRecord>& records);
    void emitSignals(const events::FeedRecord& record);
    /// Destroys the session on a separate thread, because a graceful leave can take seconds.
    void shutdownAsync();
    void onShutdownFinished();
    /// Completes a shutdown: emits stopped() and starts the pending session, if any. Does nothing
    /// until the old session is destroyed. Without a pending session, it also waits until the old
    /// session's events have reached the models.
    void maybeFinishShutdown();

    SessionModels m_models;
    PacketLogModel m_packets;
    DecodingModel m_decoding;
    /// Null if the session cannot capture. It outlives the session, because the packets of a
    /// background capture can be requested later.
    std::shared_ptr<capture::PacketQueue> m_packetQueue;
    SessionStatus m_status;
    HistoryModel m_history;
    HistoryBridge m_historyBridge{m_history};
    RecordingBridge m_recorder;
    CaptureBridge m_captureBridge;
    /// Runs the tasks of the models in order. Declared after them, so it is destroyed first.
    QThreadPool m_tasks;
    QTimer m_timer;
    /// Forces the shutdown if a leave takes too long.
    QTimer m_leaveTimer;
    SessionFactory m_factory;
    DemoFactory m_demoFactory = session::DemoCluster::start;
    /// Outlives the session, so that the local node can leave gracefully.
    std::unique_ptr<session::DemoCluster> m_demoCluster;
    /// The clock of the current or the last session, or null for real time.
    std::shared_ptr<net::SharedClock> m_clock;
    /// The reader of session::LiveSettings::capture. It outlives a session, because a pipe cannot
    /// be read again from its start.
    std::shared_ptr<session::PeerTraffic> m_pipeTraffic;
    std::unique_ptr<session::Session> m_session;
    FeedBuffer m_feed;
    State m_state = State::Idle;
    std::thread m_shutdownThread;
    std::optional<ConnectionSettings> m_pendingSettings;
    /// The argument of the latest start().
    bool m_keepsMessages = false;
    /// The last direct message and the ID of its first command, until that command has a result.
    std::optional<std::pair<swim::CommandId, OutgoingMessage>> m_pendingMessage;
    /// See fail().
    QString m_failure;
};

}  // namespace swimscope::gui
