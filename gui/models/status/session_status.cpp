#include "gui/models/status/session_status.h"

#include "engine/monitor/diagnosis/product/product_list.h"
#include "engine/monitor/diagnosis/product/recipient.h"
#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/models/common/wall_clock.h"

namespace swimscope::gui {

namespace {

/// Returns the application that the local node runs, or would run after a join.
const diagnosis::Product& findSendingProduct(const SessionStatus& status) {
    if (status.isObserving()) {
        return status.cluster().product();
    }
    return diagnosis::knownProducts().find(status.cluster().application.toStdString());
}

void updateFromStart(ClusterProperties& cluster, const events::SessionStarted& event) {
    // After a switch from Join mode to Observe mode, the session reports the cluster's application
    // as "auto". Keep the application that was already detected, such as Serf.
    if (event.app != "auto" || cluster.application.isEmpty()) {
        cluster.application = TextFormat::escapeForDisplay(event.app);
    }
    cluster.label = TextFormat::escapeForDisplay(event.label);
    cluster.isEncrypted = event.encrypted;
    if (diagnosis::knownProducts().find(event.app).traits().isTcpOnly) {
        cluster.isTcpOnly = true;
    }
}

/// Returns true if a property has changed.
bool updateFromStatus(ClusterProperties& cluster, const diagnosis::ClusterStatus& status) {
    const int skipped = static_cast<int>(status.skippedNodeCount);
    // A status has no pools while no node responds, so the last pools stay.
    const bool hasNewPools = !status.pools.empty() && status.pools != cluster.pools;
    const bool hasNewDeployment =
        cluster.productId != status.productId || cluster.enginePod != status.enginePod;
    const bool hasNewCoverage =
        cluster.skippedNodeCount != skipped || cluster.isUdpWithheld != status.isUdpWithheld;
    const bool hasChanged = hasNewPools || hasNewDeployment || hasNewCoverage;
    if (hasNewPools) {
        cluster.pools = status.pools;
    }
    cluster.productId = status.productId;
    cluster.enginePod = status.enginePod;
    cluster.skippedNodeCount = skipped;
    cluster.isUdpWithheld = status.isUdpWithheld;
    return hasChanged;
}

void updateFromView(ClusterProperties& cluster, const poller::MemberView& view) {
    cluster.isEncrypted = view.encrypted;
    cluster.isTcpOnly = view.tcpOnly;
}

}  // namespace

const diagnosis::Product& ClusterProperties::product() const {
    const diagnosis::Product& detected = diagnosis::knownProducts().find(productId);
    return &detected == &diagnosis::knownProducts().plain()
               ? diagnosis::knownProducts().find(application.toStdString())
               : detected;
}

SessionStatus::SessionStatus(QObject* parent) : QObject(parent) {
    connect(&m_notices, &SessionNotices::failuresChanged, this, &SessionStatus::changed);
    connect(&m_clock, &SessionClock::replayingChanged, this, &SessionStatus::changed);
    connect(&m_clock, &SessionClock::frozenChanged, this, &SessionStatus::changed);
}

bool SessionStatus::isMember() const {
    using Kind = events::ConnectionState::Kind;
    const Kind kind = m_connectionState.kind;
    return m_phase == Phase::Joined && (kind == Kind::Joined || kind == Kind::Alone);
}

bool SessionStatus::hasLocalFault() const {
    using Kind = events::ConnectionState::Kind;
    const Kind kind = m_connectionState.kind;
    return m_phase == Phase::Joined && (kind == Kind::Crashed || kind == Kind::Frozen);
}

bool SessionStatus::isJoinRefused() const {
    return m_phase == Phase::Joined &&
           m_connectionState.kind == events::ConnectionState::Kind::Refused;
}

QString SessionStatus::sourceBlockReason() const {
    if (!m_capabilities.acceptsCommands()) {
        return translatePhrase(m_capabilities.commandBlockReason);
    }
    return m_remote.isConnected() ? QString() : tr("Not connected to the remote host");
}

QString SessionStatus::commandBlockReason() const {
    const QString reason = m_clock.replayReason();
    return reason.isEmpty() ? sourceBlockReason() : reason;
}

QString SessionStatus::readOnlyReason() const {
    const base::Status status = diagnosis::Recipient{&m_cluster.product()}.checkWritable();
    return status ? QString() : translatePhrase(status.error().phrase());
}

QString SessionStatus::nonMemberSendReason() const {
    if (m_cluster.product().traits().usesSerfProtocol()) {
        return tr("Join the cluster to send user events and queries.");
    }
    return m_hasReachedCluster ? QString() : tr("No node has responded yet.");
}

events::SendContext SessionStatus::sendContext() const {
    return {.cluster = &findSendingProduct(*this),
            .limits = m_payloadLimits,
            .localName = nodeName() ? nodeName()->wireBytes() : std::string(),
            .isMember = isMember()};
}

QString SessionStatus::captureBlockReason() const {
    if (isDemo() || !m_settings.capture.empty()) {
        return tr("This session already has the packets between the nodes");
    }
    return m_settings.isRemote() ? tr("Not available in a remote session") : QString();
}

void SessionStatus::setStarting(const ConnectionSettings& settings) {
    m_settings = settings;
    m_remote = RemoteStatus(settings);
    m_connectionState = {};
    const bool isFile = settings.file() != nullptr;
    m_connectionState.mode = isFile ? AccessMode::Observe : settings.mode;
    if (!isObserving()) {
        m_connectionState.kind = events::ConnectionState::Kind::Connecting;
    }
    m_connectionStateStartTime.reset();
    m_clock.start();
    m_phase = isFile ? Phase::Offline : Phase::Starting;
    m_hasReachedCluster = isFile;
    m_capabilities = settings.capabilities();
    if (!m_capabilities.isRealTime) {
        m_clock.stopAt({});
    }
    m_name = NodeName::fromOptionalField(settings.name);
    m_address.clear();
    m_cluster = {};
    m_capture = {};
    if (settings.isCapture) {
        m_capture.kind = events::CaptureState::Kind::Running;
    }
    m_metrics = {};
    m_notices.clear();
    Q_EMIT changed();
}

void SessionStatus::setTraffic(const events::TrafficSummary& traffic) {
    if (m_capture.traffic != traffic) {
        m_capture.traffic = traffic;
        Q_EMIT changed();
    }
}

void SessionStatus::setLeaving() {
    m_phase = Phase::Leaving;
    Q_EMIT changed();
}

void SessionStatus::setEnded(const QString& reason) {
    markEnded();
    m_notices.setNotice(reason, /*isError=*/true);
    Q_EMIT changed();
}

void SessionStatus::apply(const std::vector<events::FeedRecord>& reports) {
    bool hasChanged = false;
    for (const events::FeedRecord& report : reports) {
        m_remote.apply(report);
        hasChanged |= applyRecord(report);
        hasChanged |= m_metrics.apply(report);
        hasChanged |= m_notices.apply(report);
    }
    if (hasChanged) {
        Q_EMIT changed();
    }
}

bool SessionStatus::applyRecord(const events::FeedRecord& report) {
    using Part = events::SessionUpdate::Part;
    if (const auto* start = report.asChangeOf(Part::Start)) {
        const events::SessionStarted& started = *start->started;
        // In Observe mode, the session counts as connected only after a node has responded.
        advancePhase(isObserving() ? Phase::Starting : Phase::Joined);
        m_name = NodeName::fromOptionalField(started.name);
        m_address = TextFormat::escapeForDisplay(started.address.toString());
        m_isMembersOnly = started.isMembersOnly;
        m_payloadLimits = started.payloadLimits;
        updateFromStart(m_cluster, started);
        m_hasReachedCluster |= m_remote.isAttached();
    } else if (const auto* state = report.asChangeOf(Part::Connection)) {
        m_connectionStateStartTime =
            WallClock::fromRecord(report).toWallTime(state->connection.since);
        applyConnectionState(state->connection);
        m_hasReachedCluster |= isMember();
    } else if (const auto* captured = report.asChangeOf(Part::Capture)) {
        m_capture = *captured->capture;
    } else if (const auto* fetched = report.as<events::PolledList>()) {
        // Only in Observe mode does a successful poll mean that the session is connected. Polls
        // also run after a refused join, and must not change the phase then.
        if (isObserving()) {
            advancePhase(Phase::Observing);
        }
        updateFromView(m_cluster, *fetched->view);
        m_hasReachedCluster |=
            isObserving() || NodeName::fromOptionalField(fetched->view->observer) != m_name;
    } else if (const auto* update = report.as<events::StatusUpdate>()) {
        return updateFromStatus(m_cluster, *update->status);
    } else if (const auto* metrics = report.as<events::NodeMetrics>()) {
        m_cluster.isEncrypted = metrics->encrypted;
        m_payloadLimits = metrics->payloadLimits;
    } else if (const auto* ended = report.asChangeOf(Part::End);
               ended != nullptr && m_phase != Phase::Leaving) {
        // After a leave that the user requested, the bridge calls setEnded() without a notice.
        markEnded();
        m_notices.setNotice(translatePhrase(*ended->endReason));
    } else {
        return false;
    }
    return true;
}

void SessionStatus::applyConnectionState(const events::ConnectionState& state) {
    const bool wasObserving = isObserving();
    m_connectionState = state;
    if (m_remote.isConnected() && !isObserving()) {
        advancePhase(Phase::Joined);
    } else if (!m_remote.isConnected() || !wasObserving) {
        advancePhase(Phase::Starting);
    }
}

void SessionStatus::advancePhase(Phase phase) {
    if (m_phase != Phase::Leaving && m_phase != Phase::Ended) {
        m_phase = phase;
    }
}

void SessionStatus::markEnded() {
    m_phase = Phase::Ended;
    m_capture.kind = events::CaptureState::Kind::Off;
    m_clock.stop();
    m_metrics.markEnded();
}

}  // namespace swimscope::gui

#include "moc_session_status.cpp"
