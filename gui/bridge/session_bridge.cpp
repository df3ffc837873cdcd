#include "gui/bridge/session_bridge.h"

#include <QFileInfo>
#include <system_error>
#include <utility>
#include <variant>

#include "engine/common/net/shared_clock.h"
#include "engine/monitor/capture/packet_queue.h"
#include "engine/monitor/events/prepared_message.h"
#include "engine/monitor/session/host/peer_traffic.h"
#include "engine/monitor/session/settings/settings.h"
#include "gui/bridge/background_task.h"
#include "gui/bridge/settings_mapping.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/models/common/wall_clock.h"

namespace swimscope::gui {

namespace {

/// Interval at which the GUI fetches session events. 20 updates per second look smooth, and a fixed
/// rate limits repainting under heavy traffic.
constexpr std::chrono::milliseconds kDrainInterval{50};

/// Slightly longer than the engine's own timeout for a graceful leave.
constexpr std::chrono::seconds kLeaveTimeout{7};

/// Checks `settings` without starting a session. Returns an error message, or an empty string if
/// they are valid.
QString validateSettings(const ConnectionSettings& settings) {
    if (settings.file()) {
        const auto security = session::makeSecurity(settings.keys, settings.label);
        return security ? QString() : translatePhrase(security.error().phrase());
    }
    const auto mapped = applyConsents(settings);
    if (!mapped) {
        return translatePhrase(mapped.error().phrase());
    }
    if (settings.attach()) {
        return {};
    }
    const auto checked = session::checkSettings(*mapped);
    return checked ? QString() : translatePhrase(checked.error().phrase());
}

/// Empty wake-up callback for the session. A timer polls for events instead, so a busy engine
/// causes no more wake-ups than an idle one.
void ignoreWakeUp() {}

base::Result<std::unique_ptr<session::Session>> createSession(
    const ConnectionSettings& settings, std::shared_ptr<net::SharedClock> clock) {
    auto mapped = applyConsents(settings);
    if (!mapped) {
        return mapped.error();
    }
    return session::startLive(*std::move(mapped), ignoreWakeUp,
                              {.packets = settings.packets,
                               .peerTraffic = settings.peerTraffic,
                               .clock = std::move(clock),
                               .askpassEnvironment = settings.askpassEnvironment});
}

std::shared_ptr<capture::PacketQueue> makePacketQueue(events::Capabilities::Packets packets) {
    if (packets == events::Capabilities::Packets::None) {
        return nullptr;
    }
    auto queue = std::make_shared<capture::PacketQueue>();
    queue->setBackground(true);
    queue->setEnabled(packets == events::Capabilities::Packets::Background);
    return queue;
}

/// Returns true if `command` neither acts on the cluster nor depends on what the pages show.
bool isAllowedDuringReplay(const session::SessionCommand& command) {
    if (const auto* capture = std::get_if<session::CaptureCommand>(&command)) {
        return !capture->isEnabled;
    }
    return std::holds_alternative<session::LeaveCommand>(command) ||
           std::holds_alternative<session::SetPollingCommand>(command);
}

/// Returns why `command` must not be submitted, or an empty string.
QString refusalReason(const SessionStatus& status, const session::SessionCommand& command) {
    if (std::holds_alternative<session::ApproveCommand>(command) ||
        std::holds_alternative<session::WatchCommand>(command)) {
        return {};
    }
    return isAllowedDuringReplay(command) ? status.sourceBlockReason()
                                          : status.commandBlockReason();
}

}  // namespace

SessionBridge::SessionBridge(QObject* parent)
    : QObject(parent), m_factory([this](const ConnectionSettings& settings) {
          return createSession(settings, m_clock);
      }) {
    connect(&m_timer, &QTimer::timeout, this, &SessionBridge::processSessionEvents);
    m_leaveTimer.setSingleShot(true);
    m_leaveTimer.setInterval(kLeaveTimeout);
    connect(&m_leaveTimer, &QTimer::timeout, this, &SessionBridge::shutdownAsync);
    m_tasks.setMaxThreadCount(1);
    m_models.memberViews.setTaskExecutor(
        [this](std::function<void()> job, std::function<void()> done) {
            runInBackground(
                m_tasks,
                [job = std::move(job)] {
                    job();
                    return true;
                },
                *this, [done = std::move(done)](bool) { done(); });
        });
    connect(&m_packets, &PacketLogModel::captureChanged, this, &SessionBridge::updateCapture);
    connect(&m_status, &SessionStatus::changed, this, [this] {
        m_packets.setJoinMode(m_status.connectionState().mode == AccessMode::Join);
        m_packets.setLocalName(m_status.nodeName());
        // The background keeps too few packets for the messages of a capture.
        const bool isCapturing =
            m_status.capture().kind == events::CaptureState::Kind::Running && !m_status.isDemo();
        if (isCapturing && m_packets.capture() == PacketLogModel::Capture::NotRequested) {
            m_packets.setCapture(PacketLogModel::Capture::Running);
        }
    });
    connect(&m_captureBridge, &CaptureBridge::stepRead, this, &SessionBridge::applyCaptureStep);
    connectHistory();
    connect(&m_decoding, &DecodingModel::schemaChanged, this, &SessionBridge::applyDecoding);
    connect(&m_decoding, &DecodingModel::columnsChanged, this, &SessionBridge::applyDecoding);
}

void SessionBridge::connectHistory() {
    connect(&m_recorder, &RecordingBridge::changeRecorded, &m_historyBridge,
            &HistoryBridge::refresh);
    connect(&m_recorder, &RecordingBridge::databaseChanged, this,
            [this] { m_historyBridge.open(m_recorder.state().location); });
    const auto showHistory = [this] {
        m_models.findings.setHistory(m_history);
        m_models.console.setRange(m_history.listedRange());
    };
    connect(&m_history, &HistoryModel::summaryChanged, this, showHistory);
    connect(&m_history, &HistoryModel::selectionChanged, this, showHistory);
    connect(this, &SessionBridge::timeChanged, this, showHistory);
    connect(&m_history, &HistoryModel::cursorChanged, this, [this] {
        setFrozen(false);
        m_models.findings.setHistory(m_history);
        if (const std::optional<base::WallTime> cursor = m_history.cursor()) {
            m_models.suspendLive();
            m_status.clock().setReplayTime(cursor);
            return;
        }
        m_models.resumeLive();
        m_status.clock().setReplayTime(std::nullopt);
        Q_EMIT timeChanged();
        Q_EMIT updated();
    });
    connect(&m_historyBridge, &HistoryBridge::replayed, this,
            [this](const recording::ReplayStep& step) {
                m_models.show(step.records, step.isReset);
                Q_EMIT timeChanged();
                Q_EMIT updated();
            });
}

void SessionBridge::setFrozen(bool isFrozen) {
    const bool canFreeze = isRunning() && !m_history.cursor();
    if (isFrozen == this->isFrozen() || (isFrozen && !canFreeze)) {
        return;
    }
    if (isFrozen) {
        m_models.suspendLive();
    } else {
        m_models.resumeLive();
    }
    m_historyBridge.setSuspended(isFrozen);
    m_status.clock().setFrozen(isFrozen);
    if (!isFrozen) {
        Q_EMIT timeChanged();
        Q_EMIT updated();
    }
}

void SessionBridge::goLive() {
    setFrozen(false);
    m_history.goLive();
}

void SessionBridge::setClock(std::shared_ptr<net::SharedClock> clock) {
    m_clock = std::move(clock);
    if (m_clock) {
        m_status.clock().setDemoSource([clock = m_clock] { return clock->wallTime(); });
    } else {
        m_status.clock().setDemoSource({});
    }
}

SessionBridge::~SessionBridge() {
    shutdown();
}

void SessionBridge::shutdown() {
    m_captureBridge.close();
    m_timer.stop();
    m_feed.clear();
    // The window may already be gone.
    const QSignalBlocker blocker(m_recorder);
    m_recorder.detach();
    m_session.reset();
    if (m_shutdownThread.joinable()) {
        m_shutdownThread.join();
    }
    if (m_state != State::Idle) {
        m_state = State::Draining;
    }
}

bool SessionBridge::isRunning() const {
    return m_state == State::Running || m_state == State::LeaveSubmitted;
}

bool SessionBridge::isMonitoring() const {
    return isRunning() && m_status.hasReachedCluster() && !m_status.isDemo();
}

QString SessionBridge::start(const ConnectionSettings& settings, bool keepsMessages) {
    // Validate first, so that a typo does not end the running session.
    if (QString error = validateSettings(settings); !error.isEmpty()) {
        return error;
    }
    m_keepsMessages = keepsMessages;
    stop();
    if (m_state != State::Idle) {
        m_pendingSettings = settings;
        maybeFinishShutdown();
        return {};
    }
    return startSession(settings);
}

QString SessionBridge::startSession(ConnectionSettings settings) {
    if (settings.file()) {
        setClock(nullptr);
        openFile(settings);
        return {};
    }
    settings.packets = makePacketQueue(settings.capabilities().packets);
    std::unique_ptr<session::DemoCluster> demo;
    if (settings.isDemo()) {
        auto cluster = m_demoFactory(settings);
        if (!cluster) {
            return translatePhrase(cluster.error().phrase());
        }
        demo = *std::move(cluster);
        static_cast<session::LiveSettings&>(settings) = demo->sessionSettings(settings);
    }
    setClock(demo ? demo->clock() : nullptr);
    settings.peerTraffic = demo ? demo->traffic() : nullptr;
    if (!settings.capture.empty()) {
        if (!m_pipeTraffic) {
            auto traffic = session::PeerTraffic::readPipe(settings.capture);
            if (!traffic) {
                return translatePhrase(traffic.error().phrase());
            }
            m_pipeTraffic = *std::move(traffic);
        }
        // Discards the packets from before this session.
        m_pipeTraffic->take();
        settings.peerTraffic = m_pipeTraffic;
    }
    settings.recording = m_recorder.makeSettings(settings);
    auto session = m_factory(settings);
    if (!session) {
        return translatePhrase(session.error().phrase());
    }
    resetModels(settings);
    m_state = State::Running;
    m_demoCluster = std::move(demo);
    m_session = *std::move(session);
    m_recorder.attach(*m_session, settings);
    m_history.setSource(HistoryModel::Source::RunningSession);
    m_historyBridge.setGrowing(true);
    m_timer.start(kDrainInterval);
    Q_EMIT started();
    return {};
}

void SessionBridge::openFile(const ConnectionSettings& settings) {
    resetModels(settings);
    m_history.setSource(HistoryModel::Source::File);
    if (settings.isCapture) {
        m_captureBridge.open(settings);
        if (!m_captureBridge.isPipe()) {
            m_packets.markEnded();
        }
    } else {
        const QFileInfo file(QFile::decodeName(settings.file()->path.c_str()));
        m_historyBridge.open(QFile::encodeName(file.absoluteFilePath()).toStdString());
    }
    Q_EMIT started();
}

void SessionBridge::applyCaptureStep(capture::CaptureStep& step) {
    m_status.clock().stopAt(step.summary.until);
    applyFeed(step.records);
    m_status.setTraffic(step.summary.traffic);
    m_packets.append({std::move(step.packets)}, m_models.findings.status());
    if (step.summary.isFinished) {
        m_packets.markEnded();
        Q_EMIT timeChanged();
    }
    Q_EMIT updated();
}

void SessionBridge::applyDecoding() {
    const payload::SchemaRef& schema = m_decoding.schema();
    m_models.console.setDecoding(schema, m_decoding.columns(payload::PayloadRole::Message));
    m_models.nodes.setDecoding(schema, m_decoding.columns(payload::PayloadRole::State));
    m_packets.setSchema(schema);
}

void SessionBridge::resetModels(const ConnectionSettings& settings) {
    DecodingChoices choices = DecodingChoices::fromSettings(settings);
    if (settings.file()) {
        choices.fillFrom(m_decoding.choices());
    }
    m_decoding.setChoices(choices);
    m_pendingMessage.reset();
    m_captureBridge.close();
    m_models.reset(settings.capabilities(), m_keepsMessages && !settings.file());
    m_packetQueue = settings.packets;
    m_packets.reset(settings.capabilities().packets);
    m_recorder.reset();
    m_historyBridge.open({});
    m_feed.clear();
    m_status.setStarting(settings);
}

void SessionBridge::fail(const QString& reason) {
    if (isRunning()) {
        m_failure = reason;
        stop();
    }
}

void SessionBridge::stop() {
    m_pendingSettings.reset();
    if (!isRunning()) {
        return;
    }
    setFrozen(false);
    if (m_demoCluster) {
        // A leave needs the timers of the nodes.
        m_demoCluster->setSlowMotion(false);
        m_demoCluster->setPlaying(true);
    }
    fetchFeed();
    if (m_feed.hasEnded()) {
        // The session has already ended by itself.
        shutdownAsync();
        return;
    }
    const bool member = m_status.connectionState().mode == AccessMode::Join &&
                        m_status.sourceBlockReason().isEmpty();
    if (m_state == State::Running && member) {
        submit(session::LeaveCommand{});
    }
    m_state = State::Leaving;
    m_status.setLeaving();
    if (!member) {
        // There is no leave to wait for, because there is no local node or it is unreachable.
        shutdownAsync();
        return;
    }
    m_leaveTimer.start();
}

void SessionBridge::narrate(const OutgoingMessage& message) {
    if (!m_demoCluster || !m_status.commandBlockReason().isEmpty()) {
        return;
    }
    // A Serf event or query can consist of its name.
    const QByteArray content = message.payload.isEmpty() ? message.name.toUtf8() : message.payload;
    session::DemoMessage followed{"Swimscope", {}, base::toBytes(toBytesView(content))};
    if (m_status.isMember() && m_status.nodeName()) {
        followed.sender = m_status.nodeName()->wireBytes();
    }
    for (const NodeName& node : message.nodes) {
        followed.recipients.push_back(node.wireBytes());
    }
    m_demoCluster->followMessage(std::move(followed));
}

void SessionBridge::send(const OutgoingMessage& message) {
    narrate(message);
    const base::Bytes payload = base::toBytes(toBytesView(message.payload));
    const char* type = events::selectContentType(payload);
    if (message.delivery == events::Delivery::Query) {
        submit(session::QueryCommand{message.toQuery()});
    } else if (message.delivery == events::Delivery::UserEvent) {
        submit(session::UserEventCommand{message.name.toStdString(), payload, message.coalesce});
    } else if (message.delivery == events::Delivery::Broadcast) {
        submit(session::BroadcastCommand{payload, type, message.envelope, message.wasSeen});
    } else {
        const bool reliable = message.delivery == events::Delivery::Reliable;
        swim::CommandId group = 0;
        for (const NodeName& node : message.nodes) {
            const swim::CommandId id = submit(session::SendCommand{
                node.wireBytes(), payload, type, reliable, message.envelope, group});
            if (group == 0) {
                group = id;
            }
        }
        m_pendingMessage = {group, message};
    }
}

swim::CommandId SessionBridge::ping(const NodeName& node) {
    return submit(session::PingCommand{node.wireBytes()});
}

void SessionBridge::pollNow() {
    submit(session::RefreshCommand{});
}

void SessionBridge::setPolling(const session::SetPollingCommand& command) {
    submit(command);
}

void SessionBridge::includeSkippedNodes() {
    // A PollCluster command without seeds uses the session's seeds and interval.
    submit(poller::PollerCommand{poller::PollCluster{{}, {}, /*anySubnet=*/true}});
}

void SessionBridge::setAccessMode(AccessMode mode) {
    submit(session::SetModeCommand{mode});
}

void SessionBridge::setAcknowledged(const NodeNames& nodes, bool acknowledged) {
    for (const NodeName& node : nodes) {
        submit(session::AcknowledgeCommand{node.wireBytes(), acknowledged});
    }
}

void SessionBridge::setFindingAcknowledged(const std::string& findingId, bool acknowledged) {
    submit(session::AcknowledgeCommand{findingId, acknowledged});
}

swim::CommandId SessionBridge::submit(session::SessionCommand command) {
    if (const QString reason = refusalReason(m_status, command); !reason.isEmpty()) {
        Q_EMIT commandRefused(reason);
        return 0;
    }
    if (!isRunning()) {
        return 0;
    }
    if (std::holds_alternative<session::LeaveCommand>(command)) {
        m_state = State::LeaveSubmitted;
    }
    const auto* send = std::get_if<session::SendCommand>(&command);
    if (m_demoCluster && send != nullptr && !send->reliable) {
        m_demoCluster->expectDirectMessage(send->node, send->payload);
    }
    const bool isMeasurement = std::holds_alternative<session::ConnectivityCommand>(command);
    const swim::CommandId id = m_session->submit(std::move(command));
    if (isMeasurement) {
        m_models.beginMeasurement(id);
    }
    return id;
}

void SessionBridge::processSessionEvents() {
    // During a leave, fetch new events even if the feed is not empty yet, so that the session's
    // final event is detected promptly.
    if (m_feed.isEmpty() || m_state == State::Leaving) {
        fetchFeed();
    }
    if (!m_feed.isEmpty()) {
        applyFeed(m_feed.takeBatch());
        Q_EMIT updated();
    }
    fetchPackets();
    const bool isLeaveInterrupted = m_state == State::Leaving && !m_status.remote().isConnected();
    if ((m_feed.hasEnded() || isLeaveInterrupted) && m_session) {
        shutdownAsync();
    }
    if (m_timer.isActive()) {
        m_timer.start(m_feed.isEmpty() ? kDrainInterval : std::chrono::milliseconds::zero());
    }
    maybeFinishShutdown();
}

bool SessionBridge::hasPendingWork() const {
    const bool isWorkerBusy = m_models.memberViews.isUpdating() || m_historyBridge.isLoading() ||
                              m_state == State::ShuttingDown;
    return !m_feed.isEmpty() || isWorkerBusy;
}

void SessionBridge::fetchFeed() {
    if (m_session) {
        m_feed.fetchFeed(*m_session);
        m_recorder.poll();
    }
}

const capture::FrameLog* SessionBridge::frames() const {
    return m_packetQueue ? &m_packetQueue->frames() : nullptr;
}

void SessionBridge::fetchPackets() {
    if (!m_packetQueue || isFrozen()) {
        return;
    }
    const diagnosis::ClusterStatusRef& latest = m_models.liveHeadline().status();
    if (m_packets.capture() != PacketLogModel::Capture::NotRequested) {
        m_packets.append(m_packetQueue->take(), latest);
    } else if (m_packets.isPreviewWanted()) {
        // Older packets were captured before the preview began.
        constexpr std::chrono::seconds kMaxAge{1};
        const base::WallTime since = m_status.clock().liveTime() - kMaxAge;
        m_packets.preview(m_packetQueue->copyAfter(m_packets.lastAnnounced(), since), latest);
    }
}

void SessionBridge::updateCapture() {
    if (m_packetQueue) {
        // The background packets can exceed the regular limit of the queue, so they are taken
        // first.
        fetchPackets();
        m_packetQueue->setBackground(false);
        m_packetQueue->setEnabled(m_packets.capture() == PacketLogModel::Capture::Running);
    }
}

void SessionBridge::applyFeed(const std::vector<events::FeedRecord>& records) {
    RemoteStatus remote = m_status.remote();
    std::optional<std::ptrdiff_t> reattachedAt;
    for (const events::FeedRecord& record : records) {
        const bool wasReconnecting = remote.state() == RemoteStatus::State::Reconnecting;
        remote.apply(record);
        if (wasReconnecting && remote.isConnected() && remote.isAttached()) {
            reattachedAt = &record - records.data();
        }
    }
    if (reattachedAt) {
        // The service may have restarted, and its instants are then unrelated to the earlier ones.
        goLive();
        m_models.receive({records.begin(), records.begin() + *reattachedAt});
        m_models.resetExceptConsole();
        m_models.receive({records.begin() + *reattachedAt, records.end()});
    } else {
        m_models.receive(records);
    }
    m_status.apply(records);
    for (const events::FeedRecord& record : records) {
        emitSignals(record);
    }
}

void SessionBridge::emitSignals(const events::FeedRecord& record) {
    Q_EMIT recordReceived(record);
    if (const auto* result = record.as<events::CommandResult>()) {
        if (result->final) {
            Q_EMIT commandFinished(*result);
        }
        if (result->final && m_pendingMessage && m_pendingMessage->first == result->id) {
            const OutgoingMessage message = std::exchange(m_pendingMessage, std::nullopt)->second;
            if (result->isRejected) {
                Q_EMIT sendNeedsApproval(message);
            }
        }
    } else if (record.as<events::Suspicion>()) {
        m_historyBridge.noteChange(wallTime(record));
    } else if (const auto* update = record.as<events::StatusUpdate>()) {
        if (!update->changes.empty() || !update->findingEvents.empty()) {
            m_historyBridge.noteChange(wallTime(record));
        }
        for (const diagnosis::FindingEvent& event : update->findingEvents) {
            Q_EMIT findingChanged(event);
        }
    } else if (const auto* sample = record.as<events::LocalNodeSample>(); sample && !isFrozen()) {
        Q_EMIT localNodeSampled(*sample);
    }
}

void SessionBridge::shutdownAsync() {
    m_leaveTimer.stop();
    setFrozen(false);
    fetchFeed();
    m_recorder.detach();
    m_state = State::ShuttingDown;
    const auto notify = [this] {
        QMetaObject::invokeMethod(this, &SessionBridge::onShutdownFinished, Qt::QueuedConnection);
    };
    try {
        m_shutdownThread = std::thread([notify, ending = std::move(m_session)]() mutable {
            ending.reset();
            notify();
        });
    } catch (const std::system_error& error) {
        // The thread did not start, so its lambda was discarded. That has already destroyed the
        // session synchronously on the GUI thread.
        qWarning("Cannot start the shutdown thread: %s", error.what());
        notify();
    }
}

void SessionBridge::onShutdownFinished() {
    if (m_shutdownThread.joinable()) {
        m_shutdownThread.join();
    }
    if (m_state == State::ShuttingDown) {
        m_state = State::Draining;
    }
    fetchPackets();
    m_packets.markEnded();
    m_demoCluster.reset();
    m_historyBridge.setGrowing(false);
    m_historyBridge.refresh();
    m_history.setSource(HistoryModel::Source::EndedSession);
    Q_EMIT sessionDestroyed();
    maybeFinishShutdown();
}

void SessionBridge::maybeFinishShutdown() {
    const bool awaitsEvents = !m_feed.isEmpty() && !m_pendingSettings;
    if (m_state != State::Draining || awaitsEvents) {
        return;
    }
    m_state = State::Idle;
    m_timer.stop();
    const QString failure = std::exchange(m_failure, {});
    // A session that ended by itself has already reported the reason.
    if (m_status.phase() != SessionStatus::Phase::Ended) {
        m_status.setEnded(failure);
    }
    m_models.markEnded();
    Q_EMIT stopped();
    // A slot connected to stopped() may already have started a session.
    if (!m_pendingSettings || !isIdle()) {
        return;
    }
    const ConnectionSettings next = *std::exchange(m_pendingSettings, std::nullopt);
    const QString error = startSession(next);
    if (!error.isEmpty()) {
        m_status.setEnded(error);
    }
}

}  // namespace swimscope::gui

#include "moc_session_bridge.cpp"
