#include "gui/app/controllers/connection_controller.h"

#include <QApplication>
#include <QWidget>
#include <algorithm>
#include <utility>

#include "engine/node/app_protocols/member_role.h"
#include "engine/payload/payload.h"
#include "gui/app/controllers/confirmations.h"
#include "gui/bridge/session_bridge.h"
#include "gui/bridge/settings_mapping.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/models/common/wall_clock.h"
#include "gui/models/connection/key_store.h"
#include "gui/pages/connect/connection_check.h"
#include "gui/pages/connect/connection_dialog.h"
#include "gui/pages/connect/diagnosis_message.h"
#include "gui/widgets/confirm_dialog.h"

namespace swimscope::gui {

ConnectionController::ConnectionController(SessionBridge& bridge, ProfileStore& store,
                                           KeyStore& keyStore, QWidget& window)
    : QObject(&window),
      m_bridge(bridge),
      m_store(store),
      m_keyStore(keyStore),
      m_window(window),
      m_recents(store),
      m_cluster(makeDefaultProfile()) {
    connect(&keyStore, &KeyStore::fetched, this, &ConnectionController::onKeysFetched);
    connect(&m_sessionDoctor, &ConnectionDoctor::finished, this,
            [this](const diagnosis::EndpointDiagnoses& findings) {
                Q_EMIT diagnosingChanged();
                const diagnosis::EndpointDiagnosis& worst = diagnosis::worstDiagnosis(findings);
                if (m_bridge.isRunning() && !worst.isHealthy()) {
                    m_bridge.status().notices().setFailure(worst);
                } else if (m_bridge.isRunning()) {
                    m_bridge.status().notices().clearFailures();
                }
            });
    connect(&m_sessionDoctor, &ConnectionDoctor::failed, this, [this](const QString& reason) {
        Q_EMIT diagnosingChanged();
        ConfirmDialog::showError(m_window, tr("Cannot diagnose the connection"), reason);
    });
    connect(&bridge, &SessionBridge::updated, this, &ConnectionController::rememberCluster);
    connect(&bridge, &SessionBridge::updated, this, [this] {
        if (!m_awaitsResponse && m_bridge.isMonitoring() &&
            !m_bridge.status().clock().isReplaying()) {
            checkForReplacedCluster();
            rememberFounder();
            rememberClusterSize();
        }
    });
    // A dialog must not open while the bridge is still completing the shutdown.
    connect(&bridge, &SessionBridge::stopped, this, &ConnectionController::onSessionStopped,
            Qt::QueuedConnection);
    connectPrompts();
}

void ConnectionController::connectPrompts() {
    m_joinPrompt.setMetadataSource([this] { return findTypedMetadata(); });
    connect(&m_joinPrompt, &JoinPrompt::renamed, this, &ConnectionController::rememberNodeName);
    connect(&m_joinPrompt, &JoinPrompt::consented, this,
            &ConnectionController::rememberJoinConsent);
    connect(&m_bridge.status().notices(), &SessionNotices::joinAborted, this,
            &ConnectionController::withdrawJoinConsent);
    connect(&m_joinPrompt, &JoinPrompt::declined, this, [this] { setAccessMode(m_observeMode); });
    connect(&m_bridge.status(), &SessionStatus::changed, this,
            &ConnectionController::updateApproval);
    connect(&m_sessionPrompts, &RemotePrompts::approved, this,
            [this] { m_bridge.submit(session::ApproveCommand{}); });
    connect(&m_sessionPrompts, &RemotePrompts::authenticationCanceled, &m_bridge,
            &SessionBridge::stop);
    connect(&m_sessionPrompts, &RemotePrompts::authenticationAbandoned, this,
            &ConnectionController::stopReconnecting);
    connect(&m_sessionPrompts, &RemotePrompts::declined, this, [this] {
        m_hasDeclined = true;
        if (m_bridge.status().remote().state() == RemoteStatus::State::Connecting) {
            m_bridge.stop();
        }
        updateApproval();
    });
    const auto connectDoctor = [this](ConnectionDoctor& doctor, RemotePrompts& prompts) {
        const auto cancel = [this, &doctor] {
            doctor.cancel();
            Q_EMIT diagnosingChanged();
        };
        connect(&doctor, &ConnectionDoctor::stateChanged, &prompts, &RemotePrompts::showApproval);
        connect(&prompts, &RemotePrompts::approved, &doctor, &ConnectionDoctor::approve);
        connect(&prompts, &RemotePrompts::declined, this, cancel);
        connect(&prompts, &RemotePrompts::authenticationCanceled, this, cancel);
    };
    connectDoctor(m_sessionDoctor, m_diagnosisPrompts);
    connectDoctor(m_testDoctor, m_testPrompts);
}

/// Repeated abandoned logins could lock the account.
void ConnectionController::stopReconnecting() {
    if (m_bridge.status().remote().state() == RemoteStatus::State::Reconnecting) {
        m_bridge.fail(tr("Cannot reconnect: the login prompt was not answered"));
    }
}

void ConnectionController::updateApproval() {
    const SessionStatus& status = m_bridge.status();
    m_hasDeclined &= status.remote().state() == RemoteStatus::State::Reconnecting;
    m_sessionPrompts.showApproval(status.awaitsApproval() && !m_hasDeclined
                                      ? status.connectionState()
                                      : events::ConnectionState());
}

void ConnectionController::reviewApproval() {
    m_hasDeclined = false;
    updateApproval();
}

void ConnectionController::onSessionStopped() {
    const SessionStatus& status = m_bridge.status();
    // There is no notice if the user has disconnected.
    const QString reason = status.notices().text();
    const bool hasFailedToConnect =
        status.remote().state() == RemoteStatus::State::Connecting && !reason.isEmpty();
    if (m_bridge.isIdle() && hasFailedToConnect && QApplication::activeModalWidget() == nullptr) {
        using Field = ConnectionForm::Field;
        openDialog(m_cluster, reason, m_cluster.settings.kube() ? Field::Kube : Field::Via);
    }
}

bool ConnectionController::approveCommand(ClusterProfile& cluster, QWidget& parent) {
    ConnectionSettings& settings = cluster.settings;
    if (settings.needsApproval() && confirmRunCommand(ConfirmationContext(cluster), &parent)) {
        settings.approveCommand();
        m_store.approveCommand(cluster.id, QString::fromStdString(settings.remoteCommand()));
    }
    return !settings.needsApproval();
}

QString ConnectionController::clusterName() const {
    const bool isNamedByFounder = m_cluster.name.isEmpty() && !m_storedDetails.founder.isEmpty();
    return isNamedByFounder ? m_storedDetails.founder : profileDisplayName(m_cluster);
}

bool ConnectionController::wouldEndMonitoring(const ClusterProfile& cluster) const {
    const bool isSameProfile = !cluster.id.isEmpty() && cluster.id == m_cluster.id;
    return m_bridge.isMonitoring() && !isSameProfile &&
           describeTarget(cluster.settings) != describeTarget(m_cluster.settings);
}

bool ConnectionController::hasCurrentTarget(const ClusterProfile& cluster) const {
    return cluster.settings.hasSeeds() &&
           describeTarget(cluster.settings) == describeTarget(m_cluster.settings);
}

bool ConnectionController::isShowingCluster(const ClusterProfile& cluster) const {
    // Two profiles can have the same private address in different networks.
    const bool isOtherProfile =
        !cluster.id.isEmpty() && !m_cluster.id.isEmpty() && cluster.id != m_cluster.id;
    if (isShowingFile() || isOtherProfile || !hasCurrentTarget(cluster)) {
        return false;
    }
    // After a failed attempt, the comparison is with the session before it.
    return m_bridge.status().hasReachedCluster() || !m_previousPeers.isEmpty();
}

ClusterProfile ConnectionController::completeSettings(ClusterProfile cluster) const {
    ConnectionSettings& settings = cluster.settings;
    resolveKubeContext(settings);
    // Neither the dialog nor a profile stores --capture, so a reconnection keeps the previous pipe.
    if (settings.capture.empty() && hasCurrentTarget(cluster)) {
        settings.capture = m_cluster.settings.capture;
    }
    if (cluster.id.isEmpty() && !settings.isDemo()) {
        DecodingChoices choices = DecodingChoices::fromSettings(settings);
        choices.fillFrom(DecodingChoices::fromSettings(m_recents.findSettings(settings)));
        choices.applyTo(settings);
    }
    settings.profileId = cluster.id;
    settings.isProduction = cluster.production;
    if (!settings.joinConsent) {
        settings.joinConsent = m_store.findJoinConsent(cluster);
    }
    settings.clusterName = settings.isDemo() ? tr("Demo cluster") : profileDisplayName(cluster);
    return cluster;
}

StartResult ConnectionController::start(const ClusterProfile& cluster) {
    // This request supersedes an earlier one that is still waiting for its keys.
    m_pendingProfile.reset();
    if (m_openWindow && wouldEndMonitoring(cluster)) {
        switch (chooseWindow(clusterName(), &m_window)) {
            case WindowChoice::New:
                m_openWindow(cluster);
                return {StartResult::Kind::OpenedInNewWindow};
            case WindowChoice::Canceled:
                return {StartResult::Kind::Canceled};
            case WindowChoice::Current:
                break;
        }
    }
    return replaceSession(completeSettings(cluster));
}

StartResult ConnectionController::replaceSession(const ClusterProfile& cluster) {
    const bool isSameCluster = isShowingCluster(cluster);
    const NodeNames previousPeers = m_previousPeers.isEmpty() ? listPeers() : m_previousPeers;
    // The bridge emits started() before start() returns, and its receivers read the cluster.
    const ClusterProfile before = std::exchange(m_cluster, cluster);
    const QString error = m_bridge.start(m_sessionPrompts.prepare(cluster.settings), isSameCluster);
    m_cluster.settings.clearPermissions();
    if (!error.isEmpty() && m_bridge.isRunning()) {
        // The previous session continues, so its prompts must show its own command again.
        m_cluster = before;
        m_sessionPrompts.prepare(before.settings);
        return {StartResult::Kind::Failed, error};
    }

    // The previous session has ended, even if the new one has failed.
    m_sessionDoctor.cancel();
    Q_EMIT diagnosingChanged();
    m_measurementConfirmed = false;
    if (!error.isEmpty()) {
        return {StartResult::Kind::Failed, error};
    }

    m_joinConsent = m_cluster.settings.joinConsent.value_or(JoinConsent());
    m_requestedMode = cluster.settings.mode;
    m_observeMode = m_requestedMode == AccessMode::Join ? AccessMode::Observe : m_requestedMode;
    m_awaitsResponse = cluster.settings.hasSeeds() || cluster.settings.attach() ||
                       cluster.settings.startsCluster();
    m_previousPeers = isSameCluster ? previousPeers : NodeNames();
    m_storedDetails = {};
    Q_EMIT started(isSameCluster);
    return {StartResult::Kind::Started};
}

void ConnectionController::rememberCluster() {
    const SessionStatus& status = m_bridge.status();
    // While the previous session is leaving, the status still describes that session.
    if (!m_awaitsResponse || !m_bridge.isRunning() || !status.hasReachedCluster()) {
        return;
    }
    m_awaitsResponse = false;
    m_workingKeys[describeTarget(m_cluster.settings)] = m_cluster.settings.keys;
    addToRecents();
}

void ConnectionController::reloadRecents() {
    if (m_persistent) {
        m_recents.restore();
    }
}

void ConnectionController::editRecents(const std::function<void(RecentClusters&)>& edit) {
    reloadRecents();
    edit(m_recents);
    if (m_persistent) {
        m_recents.save();
    }
}

void ConnectionController::addToRecents() {
    ConnectionSettings settings = m_cluster.settings;
    settings.mode = m_requestedMode;
    editRecents(
        [&](RecentClusters& recents) { recents.add(m_cluster.id, settings, currentWallTime()); });
}

void ConnectionController::editRecentDetails(const std::function<void(RecentDetails&)>& edit) {
    editRecents([&](RecentClusters& recents) {
        RecentDetails details = recents.findDetails(m_cluster.id, m_cluster.settings);
        edit(details);
        recents.setDetails(m_cluster.id, m_cluster.settings, details);
    });
}

void ConnectionController::rememberClusterSize() {
    constexpr std::chrono::seconds kSizeUpdateInterval(10);
    const QString product =
        QString::fromStdString(std::string(m_bridge.status().cluster().product().traits().name));
    const int peers = confirmationContext().livePeers;
    // The local node belongs to a Swimscope cluster, but not to another program's.
    const bool countsLocalNode = !m_storedDetails.founder.isEmpty() && m_bridge.status().isMember();
    const int count = peers > 0 && countsLocalNode ? peers + 1 : peers;
    const bool isNewProduct = m_storedDetails.nodeCount == 0 || product != m_storedDetails.product;
    const bool isNewSize = count != m_storedDetails.nodeCount && m_nextSizeUpdate.hasExpired();
    if (count == 0 || (!isNewProduct && !isNewSize)) {
        return;
    }
    if (m_storedDetails.nodeCount == 0) {
        restoreDecodingOfNodes();
    }
    m_storedDetails.product = product;
    m_storedDetails.nodeCount = count;
    m_nextSizeUpdate.setRemainingTime(kSizeUpdateInterval);
    editRecentDetails([&](RecentDetails& details) {
        details.product = product;
        // Another cluster may run at the same address by now.
        details.founder = m_storedDetails.founder;
        details.nodeCount = count;
    });
}

void ConnectionController::rememberFounder() {
    const diagnosis::ClusterStatusRef& status = m_bridge.findings().status();
    if (!status || !m_storedDetails.founder.isEmpty() || status->at == m_searchedStatusTime) {
        return;
    }
    m_searchedStatusTime = status->at;
    for (const diagnosis::MemberStatus& member : status->members) {
        if (app_protocols::isFounder(*member.identity())) {
            m_storedDetails.founder = TextFormat::escapeName(std::string(member.name()));
            editRecentDetails(
                [this](RecentDetails& details) { details.founder = m_storedDetails.founder; });
            Q_EMIT nameChanged();
            return;
        }
    }
}

std::optional<base::Bytes> ConnectionController::findTypedMetadata() {
    // Another window may have withdrawn the metadata after a crash.
    reloadRecents();
    return m_recents.findDetails(m_cluster.id, m_cluster.settings).joinMeta;
}

NodeNames ConnectionController::listPeers() const {
    NodeNames peers = m_bridge.nodes().nodeNames();
    if (const std::optional<NodeName>& local = m_bridge.status().nodeName()) {
        peers.removeAll(*local);
    }
    return peers;
}

void ConnectionController::checkForReplacedCluster() {
    if (m_previousPeers.isEmpty()) {
        return;
    }
    NodeNames running = listPeers();
    running.removeIf([this](const NodeName& name) {
        const NodeRecord* node = m_bridge.nodes().record(name);
        return node == nullptr || node->state() != MemberState::Alive;
    });
    if (running.isEmpty()) {
        return;
    }
    NodeNames previous = std::exchange(m_previousPeers, {});
    std::sort(previous.begin(), previous.end());
    const auto wasListed = [&previous](const NodeName& name) {
        return std::binary_search(previous.begin(), previous.end(), name);
    };
    if (std::ranges::none_of(running, wasListed)) {
        m_bridge.discardEarlierMessages();
        Q_EMIT clusterReplaced();
    }
}

void ConnectionController::rememberNodeName(const std::string& name) {
    rememberSetting([&name](ConnectionSettings& settings) { settings.name = name; });
}

void ConnectionController::setAlwaysPing(bool isEnabled) {
    rememberSetting([isEnabled](ConnectionSettings& settings) { settings.alwaysPing = isEnabled; });
    m_bridge.setPolling({.alwaysPing = isEnabled});
}

/// The user may have made the choices while connected through another node.
void ConnectionController::restoreDecodingOfNodes() {
    if (!m_cluster.id.isEmpty() || isShowingFile() || m_cluster.settings.isDemo()) {
        return;
    }
    QStringList addresses;
    for (const NodeName& name : m_bridge.nodes().nodeNames()) {
        addresses << m_bridge.nodes().record(name)->addressText();
    }
    DecodingChoices choices = m_bridge.decoding().choices();
    for (const ConnectionSettings& other :
         m_recents.listSettingsOfNodes(m_cluster.settings, addresses)) {
        if (choices == DecodingChoices()) {
            choices = DecodingChoices::fromSettings(other);
        }
    }
    m_bridge.decoding().setChoices(choices);
    choices.applyTo(m_cluster.settings);
}

void ConnectionController::rememberDecoding(const DecodingChoices& choices) {
    if (!isShowingFile() && !m_cluster.settings.isDemo()) {
        rememberSetting([&choices](ConnectionSettings& settings) { choices.applyTo(settings); });
    }
}

void ConnectionController::rememberSetting(const std::function<void(ConnectionSettings&)>& edit) {
    edit(m_cluster.settings);
    if (const ClusterProfile* saved = m_store.find(m_cluster.id)) {
        ClusterProfile profile = *saved;
        edit(profile.settings);
        if (const QString error = m_store.save(profile); !error.isEmpty()) {
            m_bridge.status().notices().setNotice(error, /*isError=*/true);
        }
    }
    addToRecents();
}

void ConnectionController::rememberJoinConsent(const events::JoinPlan& plan,
                                               const session::AcceptJoinCommand& consent) {
    for (const events::JoinRisk::Kind risk : events::listProgramRisks()) {
        if (consent.risks->contains(risk)) {
            m_joinConsent.risks.insert(risk);
        }
    }
    for (const events::JoinRisk& risk : plan.risks) {
        risk.addFieldsTo(m_joinConsent.fields);
    }
    consent.withdrawReplacedRisks(m_joinConsent.risks);
    if (consent.meta) {
        m_joinConsent.meta = consent.meta;
    }
    if (consent.ackPayload) {
        m_joinConsent.ackPayload = consent.ackPayload;
    }
    m_store.saveJoinConsent(m_cluster, m_joinConsent);
    editRecentDetails([&](RecentDetails& details) {
        // A plan that already has the typed metadata needs no edit to keep it.
        if (consent.meta || details.joinMeta != plan.meta) {
            details.joinMeta = consent.meta;
        }
        if (details.joinMeta && payload::containsKnownKeyInFields(*details.joinMeta)) {
            details.joinMeta.reset();
        }
    });
    m_cluster.settings.joinConsent = m_joinConsent;
}

void ConnectionController::withdrawJoinConsent() {
    m_joinConsent.risks.clear();
    m_store.removeJoinConsent(m_cluster.id);
    editRecentDetails([](RecentDetails& details) { details.joinMeta.reset(); });
    m_cluster.settings.joinConsent.reset();
    noteAccessMode(AccessMode::Observe);
}

void ConnectionController::restoreKeys(ConnectionSettings& settings) const {
    if (settings.keys.empty()) {
        settings.keys = m_workingKeys.value(describeTarget(settings));
    }
}

void ConnectionController::reconnect(const ConnectionSettings& settings) {
    ClusterProfile cluster = m_cluster;
    cluster.settings = settings;
    cluster.settings.mode = m_requestedMode;
    // The user has agreed to join only through the earlier seeds.
    if (describeTarget(settings) != describeTarget(m_cluster.settings)) {
        cluster.settings.joinConsent.reset();
        cluster.settings.isOneClick = true;
    }
    if (const StartResult result = start(cluster); result.kind == StartResult::Kind::Failed) {
        openDialog(cluster, result.error);
    }
}

void ConnectionController::startSavedProfile(const QString& id) {
    if (const ClusterProfile* found = m_store.find(id)) {
        startProfile(*found);
    }
}

void ConnectionController::startProfile(ClusterProfile profile) {
    if (!profile.settings.keys.empty()) {
        startOrOpenDialog(std::move(profile));
        return;
    }
    m_pendingProfile = profile;
    m_keyStore.fetch(profile.id);
}

void ConnectionController::onKeysFetched(const QString& id, const QVector<QByteArray>& keys) {
    if (!m_pendingProfile || m_pendingProfile->id != id || !m_store.find(id)) {
        return;
    }
    ClusterProfile cluster = *std::exchange(m_pendingProfile, std::nullopt);
    cluster.settings.keys = toSessionKeys(keys);
    startOrOpenDialog(cluster);
}

void ConnectionController::startOrOpenDialog(ClusterProfile cluster) {
    if (!approveCommand(cluster, m_window)) {
        return;
    }
    cluster.settings.isOneClick = true;
    restoreKeys(cluster.settings);
    if (cluster.settings.isMissingKeys()) {
        openDialog(cluster, tr("Enter the encryption key for this connection"));
        return;
    }
    if (const StartResult result = start(cluster); result.kind == StartResult::Kind::Failed) {
        openDialog(cluster, result.error);
    }
}

void ConnectionController::startRecentCluster(const RecentCluster& recent) {
    if (!recent.profile.isEmpty()) {
        startSavedProfile(recent.profile);
        return;
    }
    ClusterProfile cluster;
    cluster.settings = recent.settings;
    startOrOpenDialog(cluster);
}

void ConnectionController::openDialog() {
    openDialog(makeDefaultProfile());
}

bool ConnectionController::isShowingFile() const {
    return m_bridge.history().source() == HistoryModel::Source::File;
}

void ConnectionController::editCurrentConnection() {
    ClusterProfile cluster = m_cluster.settings.isDemo() ? makeDefaultProfile() : m_cluster;
    // Prefer the stored profile, which may have been edited since the session began.
    if (const ClusterProfile* saved = m_store.find(cluster.id)) {
        const auto keys = cluster.settings.keys;
        cluster = *saved;
        cluster.settings.keys = keys;
    } else {
        cluster.id.clear();
    }
    // The mode can have changed since the session started. With the initial mode, accepting the
    // dialog would make the local node join or leave.
    if (m_bridge.isMonitoring()) {
        cluster.settings.mode = m_requestedMode;
    }
    const diagnosis::EndpointDiagnosis* failure = m_bridge.status().notices().failure();
    openDialog(cluster, {},
               failure ? std::optional(findFaultyField(*failure, cluster.settings)) : std::nullopt);
}

void ConnectionController::manageProfiles() {
    if (const ClusterProfile* profile = m_store.find(m_cluster.id)) {
        openDialog(*profile);
    } else {
        openDialog(m_store.profiles().empty() ? makeDefaultProfile() : m_store.profiles().first());
    }
}

void ConnectionController::openDialog(ClusterProfile cluster, const QString& failure,
                                      std::optional<ConnectionForm::Field> focus) {
    QString problem = failure;
    while (true) {
        ConnectionDialog dialog(m_store, m_keyStore, &m_window);
        connectDialogSignals(dialog);
        dialog.editProfile(cluster);
        dialog.showConnectionError(problem);
        if (focus) {
            dialog.focusField(*focus);
        }
        if (dialog.exec() != QDialog::Accepted) {
            return;
        }
        cluster = dialog.profile();
        cluster.settings.joinConsent.reset();
        bool confirmed = true;
        if (cluster.settings.isMissingKeys()) {
            confirmed = confirmConnectWithoutKey(ConfirmationContext(cluster), &m_window);
            cluster.settings.encrypted = !confirmed;
        }
        if (confirmed && hasUnconfirmedServerRole(cluster.settings)) {
            confirmed = confirmServerRole(QString::fromStdString(cluster.settings.tags.at("role")),
                                          &m_window);
            cluster.settings.allowServerTags = confirmed;
        }
        if (confirmed) {
            confirmed = approveCommand(cluster, m_window);
        }
        using Kind = StartResult::Kind;
        const StartResult result = confirmed ? start(cluster) : StartResult{Kind::Canceled};
        if (result.kind == Kind::Started || result.kind == Kind::OpenedInNewWindow) {
            return;
        }
        // The dialog opens again with the user's input.
        problem = result.error;
    }
}

void ConnectionController::connectDialogSignals(ConnectionDialog& dialog) {
    // A profile without a context would follow kubectl's current context to another cluster.
    connect(&dialog, &ConnectionDialog::aboutToSave, &dialog, [&dialog] {
        if (ConnectionSettings settings = dialog.settings(); settings.kube()) {
            resolveKubeContext(settings);
            dialog.setKubeContext(QString::fromStdString(settings.kube()->context));
        }
    });
    connect(&dialog, &ConnectionDialog::testRequested, &dialog,
            [this, &dialog] { testConnection(dialog); });
    connect(&m_testDoctor, &ConnectionDoctor::failed, &dialog, &ConnectionDialog::showTestError);
    connect(
        &m_testDoctor, &ConnectionDoctor::stateChanged, &dialog,
        [&dialog](const events::ConnectionState& state) {
            if (state.kind == events::ConnectionState::Kind::Connecting && !state.text.empty()) {
                dialog.check().showConnecting(translatePhrase(state.text));
            }
        });
    for (const auto signal : {&RemotePrompts::declined, &RemotePrompts::authenticationCanceled}) {
        connect(&m_testPrompts, signal, &dialog.check(), &ConnectionCheck::reset);
    }
    connect(&dialog, &ConnectionDialog::testCancelled, &m_testDoctor, &ConnectionDoctor::cancel);
    connect(&m_testDoctor, &ConnectionDoctor::progress, &dialog, &ConnectionDialog::showProgress);
    connect(&m_testDoctor, &ConnectionDoctor::finished, &dialog, &ConnectionDialog::showDiagnoses);
}

void ConnectionController::testConnection(ConnectionDialog& dialog) {
    ClusterProfile cluster = dialog.profile();
    if (cluster.settings.needsApproval() && approveCommand(cluster, dialog)) {
        dialog.approveCommand();
    }
    resolveKubeContext(cluster.settings);
    const QString error = m_testDoctor.checkSeeds(m_testPrompts.prepare(cluster.settings));
    if (!error.isEmpty()) {
        dialog.showTestError(error);
    }
}

void ConnectionController::retry() {
    if (m_bridge.status().isObserving()) {
        m_bridge.pollNow();
    } else {
        m_bridge.setAccessMode(AccessMode::Join);
    }
}

ConfirmationContext ConnectionController::confirmationContext() const {
    const NodeTableModel& nodes = m_bridge.nodes();
    const NodeRecord* localNode = nodes.record(m_bridge.status().nodeName());
    int livePeers = 0;
    for (const MemberState state :
         {MemberState::Alive, MemberState::Suspect, MemberState::Disputed}) {
        livePeers += nodes.countByState(state);
        if (localNode != nullptr && localNode->state() == state) {
            --livePeers;
        }
    }
    ConfirmationContext context(m_cluster, livePeers);
    context.usesSerfProtocol = m_bridge.status().cluster().product().traits().usesSerfProtocol();
    return context;
}

/// Ignores a request to join if the session has already joined. The reported mode alone cannot show
/// this, because it lags behind the user's requests. The last requested mode must be Join as well.
void ConnectionController::setAccessMode(AccessMode mode) {
    const events::ConnectionState& state = m_bridge.status().connectionState();
    const bool joined = m_requestedMode == AccessMode::Join && state.mode == AccessMode::Join &&
                        state.kind != events::ConnectionState::Kind::Refused;
    if (mode == AccessMode::Join && joined) {
        return;
    }
    noteAccessMode(mode);
    m_bridge.setAccessMode(mode);
}

void ConnectionController::noteAccessMode(AccessMode mode) {
    m_requestedMode = mode;
    if (mode == AccessMode::Join) {
        m_joinPrompt.request();
    } else {
        m_observeMode = mode;
    }
    const SessionStatus& status = m_bridge.status();
    if (m_bridge.isRunning() && status.hasReachedCluster() && m_cluster.settings.hasSeeds()) {
        addToRecents();
    }
}

bool ConnectionController::confirmMeasurement() {
    const bool tcpOnlyMode =
        m_bridge.isRunning() && m_bridge.status().connectionState().mode == AccessMode::ObserveTcp;
    const ConfirmationContext cluster = confirmationContext();
    // Ask only in TCP-only Observe mode, and only once per session. Do not ask if the measurement
    // would send nothing, which is the case with fewer than two peers or in a cluster that does not
    // use UDP.
    const bool sendsNothing = cluster.livePeers < 2 || m_bridge.status().cluster().isTcpOnly;
    if (!tcpOnlyMode || m_measurementConfirmed || sendsNothing) {
        return true;
    }
    m_measurementConfirmed = gui::confirmMeasureConnectivity(cluster, &m_window);
    return m_measurementConfirmed;
}

void ConnectionController::diagnose() {
    const QString error =
        m_sessionDoctor.checkSeeds(m_diagnosisPrompts.prepare(m_cluster.settings));
    if (error.isEmpty()) {
        Q_EMIT diagnosingChanged();
    } else {
        ConfirmDialog::showError(m_window, tr("Cannot diagnose the connection"), error);
    }
}

void ConnectionController::restore() {
    m_recents.restore();
    m_persistent = true;
}

}  // namespace swimscope::gui

#include "moc_connection_controller.cpp"
