#include "gui/app/controllers/send_controller.h"

#include <QCryptographicHash>
#include <QMainWindow>
#include <QStatusBar>
#include <QToolButton>
#include <algorithm>
#include <iterator>
#include <tuple>
#include <utility>

#include "engine/monitor/diagnosis/product/product_list.h"
#include "gui/app/controllers/confirmations.h"
#include "gui/app/controllers/connection_controller.h"
#include "gui/app/window/window_widgets.h"
#include "gui/bridge/session_bridge.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/pages/compare/compare_page.h"
#include "gui/pages/console/console_pane.h"
#include "gui/pages/console/message_composer.h"
#include "gui/pages/frame/session_pages.h"
#include "gui/pages/timeline/timeline_page.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

diagnosis::Recipient findRecipient(const NodeRecord& record, const diagnosis::Product& cluster) {
    const wire::Identity& node = *record.status.identity();
    const bool hasRole = !app_protocols::isSwimscope(node);
    return diagnosis::findRecipient(
        diagnosis::knownProducts(), cluster, record.name().wireBytes(),
        hasRole ? *record.status.role() : diagnosis::knownProducts().describeMember(node));
}

/// Returns RecipientScope::route. A digest keeps the route's command out of saved messages.
QString digestRoute(const ConnectionSettings& settings) {
    const QString text = TextFormat::escapeName(settings.remoteCommand()) + u'\n' +
                         TextFormat::escapeName(settings.label);
    return QString::fromLatin1(
        QCryptographicHash::hash(text.toUtf8(), QCryptographicHash::Sha256).toHex());
}

}  // namespace

SendController::SendController(SessionBridge& bridge, const WindowWidgets& parts,
                               ConnectionController& connections, QMainWindow& window)
    : QObject(&window),
      m_bridge(bridge),
      m_widgets(parts),
      m_connections(connections),
      m_window(window),
      m_allowSending(makeWidget<QToolButton>(&window, QStringLiteral("sendingPill"))) {
    m_allowSending->setProperty("kind", QStringLiteral("pill"));
    m_allowSending->setCheckable(true);
    m_allowSending->setFont(fontForRole(FontRole::Small));
    m_allowSending->setFocusPolicy(Qt::TabFocus);
    window.statusBar()->addPermanentWidget(m_allowSending);
    connect(m_allowSending, &QToolButton::clicked, this, &SendController::setSendingAllowed);
    ConsolePane& console = parts.pages->messages();
    console.composer().setScopeLookup([this] { return findRecipientScope(); });
    connect(&console, &ConsolePane::sendRequested, this, &SendController::send);
    connect(&console, &ConsolePane::unlockRequested, this, &SendController::applyRemedy);
    connect(&parts.pages->compare(), &ComparePage::measureRequested, this,
            &SendController::measureConnectivity);
    connect(&parts.pages->timeline(), &TimelinePage::measureRequested, this,
            &SendController::measureConnectivity);
    connect(&bridge.nodes(), &NodeTableModel::countsChanged, this,
            &SendController::updateRecipients);
    // The peers' application (such as Serf) is detected only after the node list has arrived, so
    // update the recipients again when it changes.
    connect(&bridge, &SessionBridge::updated, this,
            [this, last = std::tuple(false, std::string_view(), -1)]() mutable {
                const SessionStatus& status = m_bridge.status();
                const std::tuple now(status.sendContext().usesSerfProtocol(),
                                     status.cluster().product().traits().id,
                                     static_cast<int>(status.connectionState().kind));
                if (last != now) {
                    last = now;
                    updateRecipients();
                }
            });
    connect(&bridge, &SessionBridge::started, this, [this] { setSendingAllowed(false); });
    connect(&connections, &ConnectionController::started, &console, [&console](bool isSameCluster) {
        if (!isSameCluster) {
            console.clearDraft();
        }
    });
    connect(&connections, &ConnectionController::clusterReplaced, &console.composer(),
            &MessageComposer::clearRecipients);
}

void SendController::refresh() {
    const SessionStatus& status = m_bridge.status();
    const bool isAllowed = m_allowSending->isChecked();
    const std::optional<SendLock> lock = findLock(events::Delivery::Reliable);
    const bool isLockedByUser = lock && lock->remedy == SendLock::Remedy::Allow;
    m_allowSending->setVisible(isLockedByUser || (isAllowed && m_bridge.isRunning()));
    m_allowSending->setText(isAllowed ? tr("Sending allowed") : tr("Allow sending"));
    m_allowSending->setToolTip(
        isAllowed ? tr("Message sending is unlocked. Click to lock it.")
                  : tr("Message sending is locked. Click to unlock it for this session."));

    ConsolePane& console = m_widgets.pages->messages();
    console.setSendContext(status.sendContext());
    console.setSendLocks(lock, findLock(events::Delivery::Broadcast));
}

RecipientScope SendController::findRecipientScope() const {
    const diagnosis::ClusterStatusRef& status = m_bridge.findings().status();
    if (!status || m_connections.isShowingFile()) {
        return {};
    }
    const ClusterProfile& cluster = m_connections.clusterProfile();
    const std::optional<NodeName>& local = m_bridge.status().nodeName();
    return {cluster.id, digestRoute(cluster.settings),
            recording::listRunningNodes(*status, local ? local->wireBytes() : "")};
}

bool SendController::isProduction() const {
    return m_connections.clusterProfile().production;
}

std::optional<SendLock> SendController::findLock(events::Delivery method) const {
    using Remedy = SendLock::Remedy;
    const SessionStatus& status = m_bridge.status();
    const events::ConnectionState& state = status.connectionState();
    if (const QString reason = status.readOnlyReason(); m_bridge.isRunning() && !reason.isEmpty()) {
        return SendLock{.reason = reason, .isPermanent = true};
    }
    if (status.clock().isReplaying()) {
        return SendLock{tr("Sending is off while viewing the past.")};
    }
    if (!m_bridge.isRunning()) {
        return SendLock{tr("Connect to a cluster to send messages."), Remedy::Connect};
    }
    if (!status.commandBlockReason().isEmpty()) {
        return SendLock{status.commandBlockReason()};
    }
    if (status.isObserving() || state.kind == events::ConnectionState::Kind::Refused) {
        if (const QString reason = status.nonMemberSendReason(); !reason.isEmpty()) {
            const bool isSerf = status.cluster().product().traits().usesSerfProtocol();
            return SendLock{reason, isSerf ? Remedy::Join : Remedy::None};
        }
        if (!isDirectDelivery(method)) {
            return SendLock{tr("Join the cluster to send a broadcast."), Remedy::Join};
        }
    } else if (!status.isMember() && !state.text.empty()) {
        return SendLock{translatePhrase(state.text)};
    } else if (state.kind == events::ConnectionState::Kind::Alone ||
               m_connections.confirmationContext().livePeers == 0) {
        return SendLock{tr("Sending needs a connected peer.")};
    }
    if (isProduction() && !m_allowSending->isChecked()) {
        return SendLock{tr("Sending is locked. Click “Allow sending” in the status bar."),
                        Remedy::Allow};
    }
    return std::nullopt;
}

void SendController::updateRecipients() {
    NodeNames peers = m_bridge.nodes().nodeNames();
    if (const std::optional<NodeName>& local = m_bridge.status().nodeName()) {
        peers.removeAll(*local);
    }
    // Nodes that left or were reaped stay in the table but cannot receive messages. Those of an
    // alarm remain recipients, so that a send to a filter reports them as failed.
    const auto isUnavailable = [this](const NodeName& name) {
        const NodeRecord* record = m_bridge.nodes().record(name);
        if (record == nullptr || record->state() == MemberState::Left) {
            return true;
        }
        return record->reapedAt && !record->hasUnacknowledgedAlarm;
    };
    NodeNames unavailable;
    std::ranges::copy_if(peers, std::back_inserter(unavailable), isUnavailable);
    peers.removeIf(isUnavailable);
    m_widgets.pages->messages().composer().setUnavailableNodes(unavailable);
    const diagnosis::Product& cluster = m_bridge.status().cluster().product();
    NodeApplicationMap applications;
    for (const NodeName& name : std::as_const(peers)) {
        const NodeRecord& record = *m_bridge.nodes().record(name);
        applications.insert(name, findRecipient(record, cluster));
    }
    m_widgets.pages->messages().setRecipients(peers, applications);
    refresh();
}

void SendController::setSendingAllowed(bool allowed) {
    // The click has already checked the button, but sending stays locked until the user confirms.
    m_allowSending->setChecked(false);
    m_allowSending->setChecked(allowed &&
                               confirmAllowSending(m_connections.confirmationContext(), &m_window));
    refresh();
}

void SendController::applyRemedy(SendLock::Remedy remedy) {
    switch (remedy) {
        case SendLock::Remedy::None:
            break;
        case SendLock::Remedy::Connect:
            m_connections.editCurrentConnection();
            break;
        case SendLock::Remedy::Join:
            m_connections.setAccessMode(AccessMode::Join);
            break;
        case SendLock::Remedy::Allow:
            setSendingAllowed(true);
            break;
    }
}

bool SendController::confirmRecipients(qsizetype count) {
    if (count == 1 || !isProduction() || !m_bridge.isRunning()) {
        return true;
    }
    const ConfirmationContext cluster = m_connections.confirmationContext();
    return count == 0 ? confirmBroadcast(cluster, &m_window)
                      : confirmSendToNodes(cluster, static_cast<int>(count), &m_window);
}

void SendController::send(const OutgoingMessage& message) {
    if (confirmRecipients(message.nodes.size())) {
        m_bridge.send(message);
    }
}

void SendController::measureConnectivity() {
    if (m_connections.confirmMeasurement()) {
        m_bridge.submit(session::ConnectivityCommand{/*confirmed=*/true});
    }
}

}  // namespace swimscope::gui

#include "moc_send_controller.cpp"
