#include "gui/app/controllers/banner_controller.h"

#include <QAction>
#include <utility>

#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "gui/app/controllers/connection_controller.h"
#include "gui/app/controllers/page_navigator.h"
#include "gui/app/window/window_widgets.h"
#include "gui/bridge/background_task.h"
#include "gui/bridge/session_bridge.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/pages/connect/diagnosis_message.h"
#include "gui/pages/connect/no_response_view.h"
#include "gui/pages/frame/headline_bar.h"
#include "gui/pages/frame/notice_bar.h"
#include "gui/pages/frame/session_pages.h"
#include "gui/widgets/disabled_reason.h"

namespace swimscope::gui {

BannerController::BannerController(SessionBridge& bridge, ConnectionController& connections,
                                   const WindowWidgets& widgets, PageNavigator& navigator,
                                   QObject* parent)
    : QObject(parent),
      m_bridge(bridge),
      m_status(bridge.status()),
      m_connections(connections),
      m_widgets(widgets),
      m_connection(widgets.addBanner(QStringLiteral("connectionBanner"))),
      m_notice(widgets.addBanner(QStringLiteral("noticeBanner"))),
      m_noResponse(widgets.pages->noResponse()) {
    addButtons(navigator);
    connect(&navigator, &PageNavigator::pageShown, this, &BannerController::refresh);
    connect(&connections, &ConnectionController::started, this, [this] {
        m_noResponse.setEditedField(std::nullopt, {});
        m_search.reset();
        m_savedCluster.reset();
        refresh();
    });
    connect(&bridge.nodes(), &NodeTableModel::countsChanged, this, &BannerController::refresh);
    connect(&m_bridge.history(), &HistoryModel::summaryChanged, this, &BannerController::refresh);
    connect(&bridge, &SessionBridge::findingChanged, this, &BannerController::refresh,
            Qt::QueuedConnection);
    connect(&bridge.findings(), &FindingsModel::statusUpdated, this, &BannerController::refresh);
    connect(&m_noResponse, &NoResponseView::edited, this, &BannerController::refresh);
    connect(&m_noResponse, &NoResponseView::retryRequested, m_retry, &QAction::trigger);
    connect(&m_status, &SessionStatus::changed, this, &BannerController::refresh);
    connect(&connections.joinPrompt(), &JoinPrompt::openChanged, this, &BannerController::refresh);
    connect(&connections, &ConnectionController::diagnosingChanged, this,
            &BannerController::refresh);
    refresh();
}

void BannerController::addButtons(PageNavigator& navigator) {
    m_retry = m_connection->addButton("retry", tr("Retry"));
    m_reconnect = m_connection->addButton("reconnect", tr("Reconnect"));
    m_approve = m_connection->addButton("reviewApproval", {});
    m_join = m_connection->addButton("reviewJoin", tr("Join…"));
    m_observe = m_connection->addButton("observeInstead", tr("Observe"));
    m_diagnose = m_connection->addButton("diagnose", tr("Diagnose"));
    m_edit = m_connection->addButton("editConnection", tr("Edit connection…"));
    m_endFault = m_connection->addButton("endFault", {});
    m_showHistory = new QAction(tr("Show saved history"), this);
    m_observeSaved = new QAction(tr("Observe saved cluster"), this);
    m_noResponse.addButton("Retry", *m_retry);
    m_noResponse.addButton("SavedCluster", *m_observeSaved);
    m_noResponse.addButton("Reconnect", *m_reconnect);
    m_noResponse.addButton("Approve", *m_approve);
    m_noResponse.addButton("Join", *m_join);
    m_noResponse.addButton("Observe", *m_observe);
    m_noResponse.addButton("Diagnose", *m_diagnose);
    m_noResponse.addButton("Edit", *m_edit);
    m_noResponse.addButton("History", *m_showHistory);

    connect(m_retry, &QAction::triggered, this, &BannerController::retry);
    connect(m_endFault, &QAction::triggered, this,
            [this] { m_bridge.submit(session::SetFaultCommand{}); });
    connect(m_reconnect, &QAction::triggered, this,
            [this] { m_connections.reconnect(m_connections.clusterProfile().settings); });
    connect(m_join, &QAction::triggered, this,
            [this] { m_connections.setAccessMode(AccessMode::Join); });
    connect(m_observe, &QAction::triggered, this,
            [this] { m_connections.setAccessMode(AccessMode::Observe); });
    connect(m_approve, &QAction::triggered, &m_connections, &ConnectionController::reviewApproval);
    connect(m_diagnose, &QAction::triggered, &m_connections, &ConnectionController::diagnose);
    connect(m_edit, &QAction::triggered, &m_connections,
            &ConnectionController::editCurrentConnection);
    connect(m_observeSaved, &QAction::triggered, this, &BannerController::observeSavedCluster);
    connect(m_showHistory, &QAction::triggered, this,
            [&navigator] { navigator.showTab(Tab::Timeline); });
}

const diagnosis::EndpointDiagnosis* BannerController::findFailure() const {
    const diagnosis::EndpointDiagnosis* failure = m_status.notices().failure();
    const bool isSessionActive = m_bridge.isRunning() && m_status.remote().isConnected() &&
                                 m_status.phase() != SessionStatus::Phase::Ended;
    if (failure == nullptr || !isSessionActive) {
        return nullptr;
    }
    // The headline reports an outage, and an address that has worked needs no correction.
    const ClusterHeadline& headline = m_bridge.liveHeadline();
    const bool isOutage =
        headline.isAlarm() && m_status.hasReachedCluster() && m_status.isObserving();
    if (isOutage && findFaultyField(*failure, m_connections.clusterProfile().settings) ==
                        ConnectionForm::Field::Seeds) {
        return nullptr;
    }
    return m_status.isJoinRefused() && !diagnosis::preventsJoin(*failure) ? nullptr : failure;
}

bool BannerController::canReconnect() const {
    return m_status.phase() == SessionStatus::Phase::Ended && m_status.capabilities().isRealTime;
}

bool BannerController::isAwaitingSeeds() const {
    const bool isConnecting =
        m_bridge.isRunning() && m_connections.clusterProfile().settings.hasSeeds();
    const bool hasResult = m_status.hasReachedCluster() || m_status.isJoinRefused();
    return isConnecting && !hasResult && m_bridge.nodes().totalCount() == 0;
}

bool BannerController::hasHistory() const {
    return !m_bridge.history().summary()->nodes.empty();
}

bool BannerController::hasDataWithoutResponse() const {
    if (m_status.clock().isReplaying()) {
        return true;
    }
    const Tab tab = m_widgets.pages->currentTab();
    // The packets show what was sent and what could not be decoded.
    return tab == Tab::Packets || (tab == Tab::Timeline && hasHistory());
}

Banner::Message BannerController::describeConnection() const {
    using Phase = SessionStatus::Phase;
    const RemoteStatus& remote = m_status.remote();
    if (!remote.isConnected() && m_status.phase() == Phase::Starting) {
        const QString text = translatePhrase(m_status.connectionState().text);
        if (remote.state() == RemoteStatus::State::Reconnecting) {
            const QString age =
                tr("Showing data as of %1.").arg(TextFormat::shortTime(*remote.lostSince()));
            return {Banner::Severity::Error, tr("Connection lost"),
                    m_status.clock().isReplaying() ? text : age + QLatin1Char('\n') + text};
        }
        // The progress text names the step, so a title would repeat the text.
        return {Banner::Severity::Info, text.isEmpty() ? tr("Connecting") : QString(), text};
    }
    if (const diagnosis::EndpointDiagnosis* failure = findFailure()) {
        Banner::Message message = makeDiagnosisMessage(*failure);
        message.isDismissible = m_status.hasReachedCluster();
        return message;
    }
    if (m_status.clock().isReplaying() && canReconnect()) {
        return {Banner::Severity::Info, tr("Disconnected"), {}};
    }
    if (m_status.clock().isReplaying() || m_status.phase() == Phase::Offline) {
        return {};
    }
    if (m_status.phase() == Phase::Ended) {
        const bool wasConnectionLost = remote.state() == RemoteStatus::State::Reconnecting;
        const base::WallTime until =
            wasConnectionLost ? *remote.lostSince() : m_status.clock().liveTime();
        QString detail;
        if (m_status.hasReachedCluster()) {
            detail = tr("Showing data as of %1.").arg(TextFormat::shortTime(until));
        } else {
            detail = tr("No connection was established.");
        }
        return {Banner::Severity::Info, tr("Disconnected"), detail};
    }
    return m_status.isObserving() ? Banner::Message() : describeJoin();
}

Banner::Message BannerController::describeJoin() const {
    using Kind = events::ConnectionState::Kind;
    const events::ConnectionState& state = m_status.connectionState();
    if (m_status.phase() == SessionStatus::Phase::Leaving || state.kind == Kind::Leaving) {
        return {Banner::Severity::Info, tr("Leaving"),
                tr("%1 is leaving the cluster.").arg(escapeOrEmpty(m_status.nodeName()))};
    }
    const QString reason = translateCapitalized(state.text);
    switch (state.kind) {
        case Kind::Connecting:
        case Kind::Joining:
            return {Banner::Severity::Info, tr("Joining"), reason};
        case Kind::Refused:
            return {Banner::Severity::Warning, tr("Not joined"), reason};
        case Kind::Alone:
            // The headline has the address to join, or else what has happened to the peers.
            if (m_bridge.liveHeadline().health() == diagnosis::Health::Alone ||
                m_bridge.liveHeadline().isAlarm()) {
                return {};
            }
            return {Banner::Severity::Info, {}, reason};
        case Kind::Offline:
            return {Banner::Severity::Warning, tr("No network"), reason};
        case Kind::Crashed:
        case Kind::Frozen: {
            // Such a banner and the alarm that the fault causes do not hide each other.
            Banner::Message message{Banner::Severity::Warning, {}, reason};
            message.isDismissible = true;
            return message;
        }
        case Kind::Left:
            return {Banner::Severity::Info, tr("Disconnected"), reason};
        default:
            return {};
    }
}

void BannerController::searchSavedCluster() {
    if (m_search) {
        return;
    }
    m_search = std::make_unique<QObject>();
    runInBackground(
        *QThreadPool::globalInstance(),
        [settings = m_bridge.recorder().makeSettings(m_connections.clusterProfile().settings)] {
            return recording::findClusterOfSeeds(settings, session::kDefaultPort);
        },
        *m_search,
        [this](std::optional<recording::SavedCluster> cluster) {
            m_savedCluster = std::move(cluster);
            refresh();
        });
}

void BannerController::observeSavedCluster() {
    if (m_savedCluster) {
        ConnectionSettings settings = m_connections.clusterProfile().settings;
        settings.seeds = m_savedCluster->seeds;
        // The agent's addresses are no longer among the seeds.
        settings.agent.location = diagnosis::ConfiguredAgent::Location::None;
        m_connections.reconnect(settings);
    }
}

void BannerController::refresh() {
    const diagnosis::EndpointDiagnosis* failure = findFailure();
    const bool isRefused = m_status.isJoinRefused() && failure == nullptr;
    // Until a node has responded, the error replaces the empty summary of the cluster.
    const bool isBlocked = failure != nullptr && !m_status.hasReachedCluster();
    const bool isWaiting = failure == nullptr && isAwaitingSeeds();
    const bool hasEndedEmpty = canReconnect() && !m_status.hasReachedCluster();
    const bool isEmpty = isBlocked || isWaiting || hasEndedEmpty;
    const bool replacesPage = isEmpty && !hasDataWithoutResponse();
    // The headline would repeat the banner about the lost connection, unless it has the cause.
    const auto& cluster = m_bridge.findings().status();
    const bool isCauseKnown = cluster && cluster->isEnginePodIsolated;
    const bool isHeadlineRedundant =
        m_status.remote().state() == RemoteStatus::State::Reconnecting &&
        !m_status.clock().isReplaying() && !isCauseKnown;
    m_widgets.headline->setVisible(m_bridge.findings().headline().isAvailable() && !isEmpty &&
                                   !isHeadlineRedundant);

    m_showHistory->setVisible(hasHistory());
    m_diagnose->setVisible(failure != nullptr && !m_status.isDemo());
    m_join->setVisible(isRefused && m_status.connectionState().plan->needsConsent());
    m_observe->setVisible(isRefused);
    const bool isFrozen = m_status.connectionState().kind == events::ConnectionState::Kind::Frozen;
    m_endFault->setText(isFrozen ? tr("Resume") : tr("Restart"));
    m_endFault->setVisible(m_status.hasLocalFault());
    m_reconnect->setVisible(canReconnect());
    m_approve->setVisible(m_status.awaitsApproval());
    if (m_status.connectionState().approval == events::ConnectionState::Approval::Upload) {
        m_approve->setText(tr("Upload…"));
    } else {
        m_approve->setText(tr("Add debug container…"));
    }
    m_edit->setVisible(failure != nullptr || isRefused);
    ConnectionSettings edited = m_connections.clusterProfile().settings;
    std::optional<ConnectionForm::Field> field;
    if (isBlocked) {
        field = findFaultyField(*failure, edited);
    } else if (isWaiting && m_status.remote().isConnected()) {
        field = m_noResponse.editedField().value_or(edited.kube() ? ConnectionForm::Field::Kube
                                                                  : ConnectionForm::Field::Seeds);
    }
    const bool isSeedDown =
        isBlocked && !failure->responds && field == ConnectionForm::Field::Seeds;
    const bool canOfferCluster = isSeedDown && m_status.isObserving() && replacesPage;
    if (canOfferCluster) {
        searchSavedCluster();
    }
    m_observeSaved->setVisible(canOfferCluster && m_savedCluster.has_value());
    m_widgets.pages->setNoResponseVisible(replacesPage);
    m_widgets.notices->setKeepsEmptyRow(!replacesPage);
    m_noResponse.setEditedField(field, edited);
    m_retry->setVisible(failure != nullptr || (replacesPage && field));
    const QString inputError = m_noResponse.isEdited() ? m_noResponse.applyEdit(edited) : QString();
    m_noResponse.setEditInvalid(!inputError.isEmpty());
    const QString blockReason = m_status.sourceBlockReason();
    m_retry->setText(m_noResponse.isEdited() ? tr("Connect") : tr("Retry"));
    setDisabledReason(*m_retry, inputError.isEmpty() ? blockReason : inputError);
    setDisabledReason(*m_join, blockReason);
    setDisabledReason(*m_observe, blockReason);
    setDisabledReason(
        *m_diagnose, m_connections.isDiagnosing() ? tr("A diagnosis is in progress") : blockReason);
    Banner::Message message = describeConnection();
    if (isWaiting && message == Banner::Message()) {
        message.title = tr("Waiting for a response");
    }
    if (canOfferCluster && m_savedCluster) {
        message.text +=
            QLatin1String("\n\n") +
            tr("The saved history of a cluster lists this address. That cluster was last observed "
               "at %1, with the nodes %2.")
                .arg(TextFormat::shortTime(m_savedCluster->observedUntil),
                     translatePhrase(base::formatList(m_savedCluster->nodeNames)));
    }
    if (!inputError.isEmpty()) {
        message.text = inputError;
    }

    // A failure explains the same problem as a warning, in more detail.
    const SessionNotices& notices = m_status.notices();
    QString notice = failure == nullptr || notices.isError() ? notices.text() : QString();
    // A failed remote connection has one banner, with the reason next to the Reconnect button.
    if (canReconnect() && !m_status.remote().isConnected() && !notice.isEmpty()) {
        message.severity = Banner::Severity::Error;
        message.text =
            m_status.hasReachedCluster() ? message.text + QLatin1Char('\n') + notice : notice;
        notice.clear();
    }
    // The banners would repeat the risks that the dialog lists.
    if (m_connections.joinPrompt().isOpen()) {
        message = {};
        notice.clear();
    }
    m_connection->setMessage(replacesPage ? Banner::Message() : message);
    m_noResponse.setMessage(replacesPage ? message : Banner::Message(),
                            /*isRetrying=*/isBlocked);
    m_notice->setMessage(
        {.severity = notices.isError() ? Banner::Severity::Error : Banner::Severity::Warning,
         .text = notice,
         .isDismissible = true});
}

void BannerController::retry() {
    if (!m_noResponse.isEdited()) {
        m_connections.retry();
        return;
    }
    ConnectionSettings settings = m_connections.clusterProfile().settings;
    if (m_noResponse.applyEdit(settings).isEmpty()) {
        m_connections.reconnect(settings);
    }
}

}  // namespace swimscope::gui

#include "moc_banner_controller.cpp"
