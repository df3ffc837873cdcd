#include "gui/app/controllers/send_controller.h"

#include <QMainWindow>
#include <QStatusBar>
#include <QToolButton>
#include <utility>
#include <variant>

#include "engine/products/products.h"
#include "engine/session/sent_message.h"
#include "gui/app/controllers/confirmations.h"
#include "gui/app/controllers/connection_controller.h"
#include "gui/app/window/window_widgets.h"
#include "gui/bridge/session_bridge.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/models/common/wall_clock.h"
#include "gui/pages/cluster/cluster_page.h"
#include "gui/pages/connectivity/connectivity_page.h"
#include "gui/pages/findings/findings_page.h"
#include "gui/pages/frame/console_view.h"
#include "gui/pages/frame/session_pages.h"
#include "gui/pages/messages/message_composer.h"
#include "gui/pages/messages/messages_pane.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

diagnosis::Recipient findRecipient(const NodeRecord& record, const diagnosis::Product& cluster) {
    const bool hasRole = !app_protocols::isSwimscope(record.meta());
    return diagnosis::findRecipient(
        products::all(), cluster, record.name().wireBytes(),
        hasRole ? *record.status.role() : products::all().describeMember(record.meta()));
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
    MessageComposer& composer = parts.pages->messages().composer();
    composer.setNodeMatcher([&bridge](const NodeFilter& filter, const NodeName& name) {
        const NodeRecord* record = bridge.nodes().record(name);
        return record != nullptr && filter.matches(*record, currentWallTime());
    });
    connect(&composer, &MessageComposer::sendRequested, this, &SendController::send);
    connect(&composer, &MessageComposer::unlockRequested, this,
            &SendController::promptToEnableSending);
    connect(&composer, &MessageComposer::joinRequested, this,
            [this] { m_connections.setAccessMode(AccessMode::Join); });
    connect(&parts.pages->connectivity(), &ConnectivityPage::measureRequested, this,
            &SendController::measureConnectivity);
    connect(&parts.pages->findings(), &FindingsPage::measureRequested, this,
            &SendController::measureConnectivity);
    connect(parts.console, &ConsoleView::lineEntered, this, [this](const QString& line) {
        m_bridge.submitLine(line, [this](session::SessionCommand& command) {
            return approveConsoleCommand(command);
        });
    });
    parts.console->setCompleter(
        [&bridge](const QString& line) { return bridge.completionsForLine(line); });
    connect(&bridge.nodes(), &NodeTableModel::countsChanged, this,
            &SendController::updateRecipients);
    // The peers' application (such as Serf) is detected only after the node list has arrived, so
    // update the recipients again when it changes.
    connect(&bridge, &SessionBridge::updated, this, [this, last = std::pair(false, -1)]() mutable {
        const SessionStatus& status = m_bridge.status();
        const std::pair now(status.rawPayloadLimits().broadcastIsUserEvent,
                            static_cast<int>(status.connectionState().kind));
        if (last != now) {
            last = now;
            updateRecipients();
        }
    });
    connect(&bridge, &SessionBridge::started, this, [this] {
        m_widgets.pages->cluster().setMessagesDeferred(true);
        setSendingAllowed(false);
    });
    connect(&bridge, &SessionBridge::updated, this, [this] {
        // The application, which determines what a non-member can send, arrives with the first
        // nodes.
        const bool isApplicationKnown = m_bridge.nodes().totalCount() > 0;
        if (isApplicationKnown && canSend() && m_bridge.status().commandBlockReason().isEmpty()) {
            m_widgets.pages->cluster().setMessagesDeferred(false);
        }
    });
    connect(&connections, &ConnectionController::started, &composer,
            [&composer](bool isSameCluster) {
                if (!isSameCluster) {
                    composer.clearDraft();
                }
            });
}

void SendController::refresh() {
    const SessionStatus& status = m_bridge.status();
    const bool isAllowed = m_allowSending->isChecked();
    m_allowSending->setVisible(isProduction() && canSend() && !status.remote().isAttached());
    m_allowSending->setText(isAllowed ? tr("Sending allowed") : tr("Allow sending"));
    m_allowSending->setToolTip(
        isAllowed ? tr("Message sending is unlocked. Click to lock it.")
                  : tr("Message sending is locked. Click to unlock it for this session."));

    MessageComposer& composer = m_widgets.pages->messages().composer();
    composer.setPayloadLimits(status.rawPayloadLimits(), status.envelopePayloadLimits());
    composer.setMember(!isNonMember());
    if (status.clock().isReplaying()) {
        composer.setSendingAllowed(false, tr("Sending is off while viewing the past."));
    } else if (m_bridge.isRunning() && !status.commandBlockReason().isEmpty()) {
        composer.setSendingAllowed(false, status.commandBlockReason());
    } else if (isNonMember() && !canSend()) {
        composer.setSendingAllowed(
            false, status.nonMemberSendReason(),
            status.cluster().product().traits().usesSerfProtocol() ? tr("Join") : QString());
    } else if (!isNonMember() && status.phase() != SessionStatus::Phase::Joined) {
        composer.setSendingAllowed(false, tr("Connect to a cluster to send messages."),
                                   tr("Connect…"));
    } else if (const QString reason = noRecipientsReason(); !reason.isEmpty()) {
        composer.setSendingAllowed(false, reason);
    } else {
        composer.setSendingAllowed(lockReason().isEmpty(), lockReason(), tr("Allow sending…"));
    }
}

bool SendController::isProduction() const {
    return m_connections.clusterProfile().production;
}

QString SendController::lockReason() const {
    return reasonIf(isProduction() && !m_allowSending->isChecked(),
                    tr("Sending is locked. Click “Allow sending” in the status bar."));
}

bool SendController::canSend() const {
    const SessionStatus& status = m_bridge.status();
    return isNonMember() ? status.nonMemberSendReason().isEmpty() : status.isMember();
}

/// Returns true if the session is in Observe mode or its join was refused.
bool SendController::isNonMember() const {
    const SessionStatus& status = m_bridge.status();
    return m_bridge.isRunning() &&
           (status.isObserving() ||
            status.connectionState().kind == events::ConnectionState::Kind::Refused);
}

/// Returns the reason why a message from the running local node would reach no peer, or an empty
/// string.
QString SendController::noRecipientsReason() const {
    const SessionStatus& status = m_bridge.status();
    if (status.phase() != SessionStatus::Phase::Joined || isNonMember()) {
        return {};
    }
    const events::ConnectionState& state = status.connectionState();
    const QString notJoinedReason = state.kind == events::ConnectionState::Kind::Joined
                                        ? QString()
                                        : translatePhrase(state.text);
    return !notJoinedReason.isEmpty() || m_connections.confirmationContext().livePeers > 0
               ? notJoinedReason
               : tr("There are no other live nodes to send to.");
}

void SendController::updateRecipients() {
    NodeNames peers = m_bridge.nodes().nodeNames();
    if (const std::optional<NodeName>& local = m_bridge.status().nodeName()) {
        peers.removeAll(*local);
    }
    // Nodes that left or were reaped stay in the table but cannot receive messages.
    peers.removeIf([this](const NodeName& name) {
        const NodeRecord* record = m_bridge.nodes().record(name);
        return record == nullptr || record->state() == MemberState::Left || record->reapedAt;
    });
    const diagnosis::Product& cluster = m_bridge.status().cluster().product();
    NodeApplicationMap applications;
    for (const NodeName& name : std::as_const(peers)) {
        applications.insert(name, findRecipient(*m_bridge.nodes().record(name), cluster));
    }
    m_widgets.pages->messages().composer().setNodes(peers, applications);
    refresh();
}

void SendController::setSendingAllowed(bool allowed) {
    // The click has already checked the button, but sending stays locked until the user confirms.
    m_allowSending->setChecked(false);
    m_allowSending->setChecked(allowed &&
                               confirmAllowSending(m_connections.confirmationContext(), &m_window));
    refresh();
}

void SendController::promptToEnableSending() {
    if (canSend()) {
        setSendingAllowed(true);
    } else if (isNonMember()) {
        m_connections.setAccessMode(AccessMode::Join);
    } else {
        m_connections.editCurrentConnection();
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

bool SendController::approveConsoleCommand(session::SessionCommand& command) {
    if (auto* measure = std::get_if<session::ConnectivityCommand>(&command)) {
        measure->confirmed = measure->confirmed || m_connections.confirmMeasurement();
        return measure->confirmed;
    }
    if (const auto* setMode = std::get_if<session::SetModeCommand>(&command)) {
        if (setMode->mode) {
            m_connections.noteAccessMode(*setMode->mode);
        }
        return true;
    }
    if (const auto* join = std::get_if<session::JoinCommand>(&command)) {
        if (join->allowMerge && !confirmMerge(m_connections.confirmationContext(), &m_window)) {
            return false;
        }
        m_connections.noteAccessMode(AccessMode::Join);
        return true;
    }
    if (std::holds_alternative<session::AcceptJoinCommand>(command) && isProduction()) {
        // A production cluster is joined only through the dialog, which asks for its name.
        if (m_bridge.status().isJoinRefused()) {
            m_connections.noteAccessMode(AccessMode::Join);
            return false;
        }
        return m_bridge.status().isMember();
    }
    const auto message = session::describeSentMessage(0, command);
    if (!message) {
        return true;
    }
    if (const QString reason = firstReason({lockReason(), noRecipientsReason()});
        !reason.isEmpty()) {
        m_bridge.console().add(ConsoleModel::Failure, reason);
        return false;
    }
    // In Observe mode, the session accepts only a message to one node.
    return m_bridge.status().isObserving() || confirmRecipients(std::ssize(message->nodes));
}

}  // namespace swimscope::gui

#include "moc_send_controller.cpp"
