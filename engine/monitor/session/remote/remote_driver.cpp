#include "engine/monitor/session/remote/remote_driver.h"

#include <algorithm>
#include <utility>

#include "engine/common/base/format.h"
#include "engine/monitor/capture/packet_queue.h"
#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/monitor/session/settings/key_sources.h"

namespace swimscope::session::remote {

namespace {

using StateKind = events::ConnectionState::Kind;

base::WallTime readWallClock() {
    return std::chrono::system_clock::now();
}

/// The protocol has only the poller commands that a front end sends.
bool canRunRemotely(const SessionCommand& command) {
    const auto* polling = std::get_if<poller::PollerCommand>(&command);
    const bool isPoll = std::get_if<poller::FetchMembers>(polling) ||
                        std::get_if<poller::PollCluster>(polling) ||
                        std::get_if<poller::StopPolling>(polling);
    const bool isProbe =
        std::get_if<poller::SampleGossip>(polling) || std::get_if<poller::CheckEndpoint>(polling);
    const bool isFault = std::holds_alternative<SetFaultCommand>(command);
    return polling ? isPoll || isProbe : !isFault;
}

std::unique_ptr<Recorder> makeRecorder(const LiveSettings& settings) {
    if (!settings.recording) {
        return nullptr;
    }
    // An attached session records to memory until the service's history has arrived.
    return std::make_unique<Recorder>(settings.attach() ? recording::RecordingSettings()
                                                        : *settings.recording);
}

}  // namespace

RemoteDriver::RemoteDriver(net::Loop& loop, SessionConfig config, Sink sink)
    : m_loop(loop),
      m_sink(std::move(sink)),
      m_request{std::move(config.settings)},
      m_askpassEnvironment(std::move(config.context.askpassEnvironment)),
      m_packets(settings().attach() ? nullptr : std::move(config.context.packets)),
      m_recorder(makeRecorder(m_request.settings)),
      m_follower(m_request.settings.recording, settings().attach() != nullptr, m_recorder.get(),
                 readWallClock()),
      m_timer(loop) {}

void RemoteDriver::start() {
    if (settings().kube()) {
        m_router.emplace(m_loop, *settings().kube(), m_askpassEnvironment,
                         KubeRouter::Handlers{std::bind_front(&RemoteDriver::handlePods, this),
                                              std::bind_front(&RemoteDriver::reportProgress, this),
                                              std::bind_front(&RemoteDriver::launch, this)});
        reportProgress(base::phrase("Listing the pods of {0}.", settings().kube()->target));
    } else {
        reportProgress(settings().via().empty() ? base::phrase("Connecting to the service.")
                                                : base::phrase("Connecting to the remote host."));
    }
    connect();
}

void RemoteDriver::connect() {
    m_phase = Phase::Launching;
    if (m_router) {
        m_router->search();
    } else {
        launch(Route{settings().via()});
    }
}

void RemoteDriver::launch(base::Result<Route> route) {
    if (!route) {
        handleClosed({route.error().phrase()});
        return;
    }
    if (!route->pod.empty()) {
        reportProgress(base::phrase("Connecting to pod {0}.", route->pod));
    }
    const auto onMessage = [this](const Message& message) {
        const base::Status status = handleMessage(message);
        if (!status) {
            handleClosed({status.error().phrase()});
        } else if (decideToLeavePod()) {
            handleClosed({base::phrase("Pod {0} reaches no other pod. Checking from another pod.",
                                       m_request.pods.enginePod)});
        } else {
            deliverEvents();
        }
    };
    const Launcher::Settings launcherSettings{
        settings().attach() ? settings().attach()->socket : "", m_askpassEnvironment,
        settings().allowUpload};
    m_launcher.emplace(
        m_loop, launcherSettings, *std::move(route),
        m_hasConnected ? kRestartTimeout : kFirstStartTimeout,
        Launcher::Handlers{std::bind_front(&RemoteDriver::reportProgress, this),
                           [this] { sendRequest(); }, onMessage,
                           [this](const Launcher::Failure& failure) { handleClosed(failure); }});
}

void RemoteDriver::handlePods(const diagnosis::PodsListed& pods) {
    m_request.pods = pods;
    if (m_phase == Phase::Requested || m_phase == Phase::Streaming) {
        m_launcher->send(pods);
    }
}

bool RemoteDriver::decideToLeavePod() {
    const diagnosis::ClusterStatus& status = m_follower.status();
    // A single poll and a local node cannot continue in another engine.
    const bool isMonitoring = settings().pollInterval > base::Duration() &&
                              m_follower.connection().mode != AccessMode::Join;
    const bool isActive = isMonitoring && !status.isPaused && !m_onFinished;
    if (!m_router || !isActive) {
        return false;
    }
    if (!status.isEnginePodIsolated) {
        if (status.matrix.responderCount() >= 2) {
            m_hasLeftPod = false;
        }
        return false;
    }
    if (m_hasLeftPod) {
        return false;
    }
    m_hasLeftPod = true;
    return m_router->avoidLastPod(settings().allowUpload);
}

void RemoteDriver::approve(swim::CommandId id) {
    const Approval approval = m_follower.connection().approval;
    if (approval == Approval::None) {
        reply(id, false, base::phrase("No step is waiting for an approval"));
        deliverEvents();
        return;
    }
    reply(id, true, base::phrase("Approved"));
    reportProgress(base::phrase("Connecting to the remote host."));
    if (approval == Approval::Upload) {
        m_request.settings.allowUpload = true;
        m_launcher->approveUpload();
    } else {
        m_router->setApproved(true);
        m_router->search();
    }
}

void RemoteDriver::sendRequest() {
    if (m_router) {
        m_router->setApproved(false);
    }
    m_phase = Phase::Requested;
    m_isCatchingUp = m_hasConnected;
    m_lag = {};
    watchResults();
    m_request.history = m_follower.beginConnection(readWallClock());
    if (m_follower.status().isEnginePodIsolated) {
        // The member list of an isolated pod does not describe the cluster.
        m_request.history.members.clear();
    }
    if (settings().attach()) {
        AttachRequest attach{*settings().attach()};
        if (!m_recorder || !m_history.beginDownload()) {
            attach.settings.history = {};
        }
        m_launcher->send(attach);
        return;
    }
    m_isCapturing = false;
    updateCapture();
    m_request.sentAt = readWallClock();
    m_launcher->send(m_request);
    if (m_watch != WatchCommand()) {
        m_launcher->send(CommandRequest{kInternalIds, m_watch});
    }
    // These commands were submitted during the first attempt to connect.
    for (const auto& [id, command] : m_pending.all()) {
        m_launcher->send(CommandRequest{id, command});
    }
}

base::Status RemoteDriver::handleMessage(const Message& message) {
    if (const auto* refusal = std::get_if<Refusal>(&message)) {
        return base::Error{refusal->reason};
    }
    if (const auto* chunk = std::get_if<HistoryChunk>(&message); chunk && settings().attach()) {
        return handleHistory(*chunk);
    }
    if (const auto* report = std::get_if<StateReport>(&message); report && !settings().attach()) {
        handleState(*report);
        return {};
    }
    if (std::holds_alternative<KeyRequest>(message) && !settings().attach()) {
        if (const auto keys = rereadKeyFile(m_request.settings.keyFile); keys && !keys->empty()) {
            m_launcher->send(KeyList{*keys});
        }
        return {};
    }
    if (const auto* batch = std::get_if<capture::PacketBatch>(&message); batch && m_packets) {
        for (const capture::Packet& packet : batch->packets) {
            m_packets->add(packet);
        }
        m_packets->addDropped(batch->dropped);
        return {};
    }
    const auto* block = std::get_if<EntryBlock>(&message);
    if (!block) {
        return protocolError();
    }
    const base::Instant before = m_follower.entryTime();
    base::Status status = m_follower.applyBlock(base::asBytes(block->data), readWallClock());
    if (auto history = m_follower.takeLateHistory()) {
        m_launcher->send(*std::move(history));
    }
    // The additional percent keeps a slow remote clock from accumulating a lag.
    const base::Duration covered = std::max(m_follower.entryTime() - before, {});
    m_lag -= std::min(covered + covered / 100, m_lag);
    if (status && m_phase == Phase::Requested) {
        m_phase = Phase::Streaming;
        m_hasConnected = true;
    }
    return status;
}

base::Status RemoteDriver::handleHistory(const HistoryChunk& chunk) {
    HistoryDownload* download = m_history.download();
    if (chunk.data.empty()) {
        if (download) {
            m_history.beginImport();
        }
        return {};
    }
    if (!download) {
        return protocolError();
    }
    m_launcher->send(ChunkRequest{});
    if (download->receivedBytes() == 0 && chunk.totalBytes > chunk.data.size()) {
        m_follower.report(events::SessionNotice{events::SessionNotice::Severity::Info,
                                                base::phrase("Downloading the history ({0}).",
                                                             base::formatSize(chunk.totalBytes))},
                          readWallClock());
    }
    return download->append(chunk);
}

void RemoteDriver::adoptHistory() {
    const std::optional<base::Status> status = m_history.takeImportResult();
    if (!status) {
        return;
    }
    if (!*status) {
        m_follower.report(
            events::SessionNotice{
                events::SessionNotice::Severity::Warning,
                base::phrase("Cannot load the service's history: {0}", status->error().text)},
            readWallClock());
    }
    // The history has the times of the service's clock, which may be ahead.
    m_recorder->reconfigure({.file = m_history.path(),
                             .clusterName = settings().attach()->cluster,
                             .retention = {std::chrono::seconds(0), kMaxHistoryBytes},
                             .clockTolerance = std::chrono::hours(24),
                             .isLiveCopy = true},
                            /*clear=*/false);
}

void RemoteDriver::watchResults() {
    m_timer.after(kTickInterval, [this] {
        const bool expectsResults =
            m_phase != Phase::Ended && !isPollingPaused() && !m_history.download();
        m_lag = expectsResults ? m_lag + kTickInterval : base::Duration();
        if (m_lag > kMaxResultLag) {
            handleClosed({base::phrase("No current results have arrived for {0}",
                                       base::formatDuration(kMaxResultLag))});
        } else {
            updateCapture();
            watchResults();
        }
    });
}

void RemoteDriver::updateCapture() {
    const bool isEnabled = m_packets && m_packets->isEnabled();
    if (m_launcher && m_isCapturing != isEnabled) {
        m_isCapturing = isEnabled;
        m_launcher->send(CaptureRequest{isEnabled});
    }
}

void RemoteDriver::handleState(StateReport report) {
    // A new engine is paused only after its first poll round.
    if (m_isCatchingUp && isPollingPaused()) {
        report.state.isPollingPaused = true;
    }
    m_request.previous = std::move(report);
}

void RemoteDriver::handleClosed(const Launcher::Failure& failure) {
    m_timer.cancel();
    m_launcher.reset();
    m_history.cancelDownload();
    // A queued SessionEnded event must be handled first, because it prevents a reconnection.
    deliverEvents();
    if (m_onFinished || m_phase == Phase::Ended) {
        m_phase = Phase::Ended;
        if (m_router) {
            m_router->stop();
        }
        deliverEvents();
        if (m_onFinished) {
            std::exchange(m_onFinished, {})();
        }
        return;
    }
    if (m_router && failure.kind == Launcher::Failure::Kind::Unsuitable) {
        m_router->rejectRoute(failure.reason);
        return;
    }
    if (!m_hasConnected) {
        end(base::phrase("Cannot connect: {0}", failure.reason));
        return;
    }
    // Ctrl-C in a terminal causes a leave and also terminates the command.
    if (const auto leave = m_pending.findLeave()) {
        endByLeave(*leave);
        return;
    }
    m_phase = Phase::Waiting;
    m_follower.endConnection();
    failPendingCommands(
        base::phrase("The connection was lost. The command may have been executed."));
    // Repeated attempts could lock the account.
    if (failure.kind == Launcher::Failure::Kind::Authentication) {
        end(base::phrase("Cannot reconnect: {0}", failure.reason));
        return;
    }
    const base::Duration delay = m_reconnectDelay;
    m_reconnectDelay = std::min(2 * delay, kMaxReconnectDelay);
    m_timer.after(delay, [this] { connect(); });
    reportProgress(
        base::phrase("{0} (retry interval: {1})", failure.reason, base::formatDuration(delay)));
}

void RemoteDriver::end(const base::Phrase& reason) {
    m_phase = Phase::Ended;
    m_timer.cancel();
    m_launcher.reset();
    if (m_router) {
        m_router->stop();
    }
    m_follower.report(events::SessionEnded{reason}, readWallClock());
    failPendingCommands(reason);
}

void RemoteDriver::failPendingCommands(const base::Phrase& reason) {
    for (events::MessageRef& sent : m_pending.abandonMessages(readWallClock(), reason)) {
        m_follower.report(std::move(sent), readWallClock());
    }
    for (const auto& pending : m_pending.all()) {
        reply(pending.first, false, reason);
    }
    deliverEvents();
}

void RemoteDriver::endByLeave(swim::CommandId id) {
    reply(id, true,
          base::phrase("The leave is not confirmed, because the connection is closed. A remote "
                       "engine leaves by itself when its connection ends."));
    deliverEvents();
    end(base::phrase("Disconnected from the remote host"));
}

void RemoteDriver::execute(swim::CommandId id, SessionCommand command) {
    if (std::holds_alternative<ApproveCommand>(command) && m_phase == Phase::Launching) {
        approve(id);
        return;
    }
    const bool isConnected = m_phase == Phase::Requested || m_phase == Phase::Streaming;
    if (const auto* watch = std::get_if<WatchCommand>(&command)) {
        m_watch = *watch;
        if (isConnected && !settings().attach()) {
            m_launcher->send(CommandRequest{id, m_watch});
        }
        return;
    }
    if (std::holds_alternative<CaptureCommand>(command)) {
        reply(id, false,
              base::phrase("Cannot capture in a remote or attached session. Run tcpdump on the "
                           "host of a node, and open its file."));
        deliverEvents();
        return;
    }
    if (!canRunRemotely(command)) {
        reply(id, false, base::phrase("Cannot run this command on a remote host"));
        deliverEvents();
        return;
    }
    const bool isStarting = m_phase == Phase::Launching && !m_hasConnected;
    if (!isConnected && m_phase != Phase::Ended && std::holds_alternative<LeaveCommand>(command)) {
        endByLeave(id);
        return;
    }
    if (!settings().attach() && (isConnected || isStarting)) {
        m_pending.add(id, command);
        if (isConnected) {
            m_launcher->send(CommandRequest{id, std::move(command)});
        }
        return;
    }
    const base::Phrase reason =
        settings().attach() ? base::phrase("A session that is attached to a service is read-only")
                            : base::phrase("The remote host is not connected");
    if (events::MessageRef sent = m_pending.failMessage(readWallClock(), id, command, reason)) {
        m_follower.report(std::move(sent), readWallClock());
    }
    reply(id, false, reason);
    deliverEvents();
}

void RemoteDriver::finish(std::function<void()> done) {
    m_onFinished = std::move(done);
    m_timer.cancel();
    const bool hasEngine = m_launcher && m_phase != Phase::Launching && !settings().attach();
    if (hasEngine) {
        m_launcher->closeOutput();
    } else {
        handleClosed({});
    }
}

void RemoteDriver::reportProgress(base::Phrase text, Approval approval) {
    const StateKind kind = m_hasConnected ? StateKind::Reconnecting : StateKind::Connecting;
    const auto now = readWallClock();
    const events::ConnectionState& previous = m_follower.connection();
    events::ConnectionState state;
    state.mode = m_request.previous ? m_request.previous->state.mode : m_request.settings.mode;
    if (settings().attach()) {
        state.mode = AccessMode::Observe;
    }
    state.kind = kind;
    state.since = previous.kind == kind ? previous.since : m_follower.timeAt(now);
    state.text = std::move(text);
    state.approval = approval;
    if (state != previous) {
        m_follower.report(std::move(state), now);
    }
    deliverEvents();
}

void RemoteDriver::reply(swim::CommandId id, bool ok, base::Phrase text) {
    m_follower.report(swim::Event(swim::CommandResult{id, /*final=*/true, ok, std::move(text), {}}),
                      readWallClock());
}

void RemoteDriver::deliverEvents() {
    adoptHistory();
    if (auto notice = m_recorder ? m_recorder->takeNotice() : std::nullopt) {
        m_follower.report(*std::move(notice), readWallClock());
    }
    if (auto history = m_recorder ? m_recorder->takeJournalHistory() : std::nullopt) {
        const base::WallTime now = readWallClock();
        m_sink({0, m_follower.timeAt(now), now, *std::move(history)});
    }
    for (events::EventRecord& record : m_follower.takeEvents()) {
        m_pending.handleEvent(record.event);
        const auto* round =
            std::get_if<poller::PollProgress>(std::get_if<poller::PollerEvent>(&record.event));
        const bool hasCaughtUp = m_isCatchingUp && round && round->done;
        if (std::holds_alternative<events::SessionEnded>(record.event)) {
            m_phase = Phase::Ended;
        } else if (hasCaughtUp && m_launcher) {
            m_isCatchingUp = false;
            m_reconnectDelay = kMinReconnectDelay;
            if (isPollingPaused()) {
                m_launcher->send(CommandRequest{kInternalIds, SetPollingCommand{.paused = true}});
            }
        }
        m_sink(std::move(record));
    }
}

}  // namespace swimscope::session::remote
