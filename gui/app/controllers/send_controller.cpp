#include "gui/app/controllers/send_controller.h"

#include <QDateTime>
#include <optional>
#include <utility>
#include <variant>

#include "engine/apps/delivery.h"
#include "engine/session/console.h"
#include "engine/session/sent_message.h"
#include "gui/app/controllers/confirmations.h"
#include "gui/app/controllers/connection_controller.h"
#include "gui/app/window/window_widgets.h"
#include "gui/bridge/session_bridge.h"
#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/pages/frame/console_view.h"
#include "gui/pages/frame/session_pages.h"
#include "gui/pages/frame/status_line.h"
#include "gui/pages/messages/message_composer.h"
#include "gui/pages/messages/messages_page.h"

namespace swimscope::gui {
namespace {

/// Parses a console line to determine whether it needs confirmation. Uses the session's own parser,
/// so that unusual quoting or whitespace cannot bypass the confirmation. Returns nullopt for an
/// invalid line, which is safe because the session rejects that line too.
std::optional<session::SessionCommand> parseSessionCommand(const QString& line) {
    auto parsed = session::parseConsoleLine(line.toStdString());
    auto* command = parsed ? std::get_if<session::SessionCommand>(&*parsed) : nullptr;
    return command == nullptr ? std::nullopt : std::optional(std::move(*command));
}

apps::Application detectNodeApplication(const NodeRecord& record, bool serf) {
    apps::MemberRole role =
        record.memberStatus ? *record.memberStatus->role() : apps::describeMember(record.meta);
    if (apps::isSwimscope(record.meta)) {
        role.product = "Swimscope";
    }
    const bool inRing = record.memberStatus && !record.memberStatus->ringTags()->empty();
    const char* stateName = serf ? "serf" : inRing ? "dskit" : "";
    return apps::detectApplication(TextFormat::unescapeNodeName(record.name), role, stateName);
}

}  // namespace

SendController::SendController(SessionBridge& bridge, const WindowWidgets& parts,
                               ConnectionController& connections, QWidget& window)
    : QObject(&window),
      m_bridge(bridge),
      m_widgets(parts),
      m_connections(connections),
      m_window(window) {
    MessageComposer& composer = parts.pages->messages().composer();
    composer.setNodeMatcher([&bridge](const NodeFilter& filter, const QString& name) {
        const NodeRecord* record = bridge.nodes().record(name);
        return record != nullptr && filter.matches(*record, QDateTime::currentMSecsSinceEpoch());
    });
    connect(&composer, &MessageComposer::sendRequested, this, &SendController::send);
    connect(&composer, &MessageComposer::unlockRequested, this,
            &SendController::promptToEnableSending);
    connect(parts.console, &ConsoleView::lineEntered, this, &SendController::submitLine);
    parts.console->setCompleter(
        [&bridge](const QString& line) { return bridge.completionsForLine(line); });
    connect(parts.status, &StatusLine::sendingAllowedChanged, this,
            &SendController::onSendingAllowedChanged);
    connect(&bridge.nodes(), &NodeTableModel::countsChanged, this,
            &SendController::updateRecipients);
    // The peers' application (such as Serf) is detected only after the node list has arrived, so
    // update the recipients again when it changes.
    connect(&bridge, &SessionBridge::updated, this, [this, last = std::pair(false, -1)]() mutable {
        const SessionStatus& status = m_bridge.status();
        const std::pair now(status.rawPayloadLimits().broadcastIsUserEvent,
                            static_cast<int>(status.connectionState().kind));
        if (std::exchange(last, now) != now) {
            updateRecipients();
        }
    });
    connect(&bridge, &SessionBridge::started, this, [this] {
        // Sending is unlocked by default only for a lab.
        m_widgets.status->setSendingAllowed(m_bridge.status().hasLab());
    });
}

void SendController::refresh() {
    const SessionStatus& status = m_bridge.status();
    const bool joined = status.phase() == SessionStatus::Phase::Joined;
    const QString noRecipients = noRecipientsReason();
    if (status.isObserving() && m_widgets.status->isSendingAllowed()) {
        // The session is no longer joined. Revoke the permission to send, so that the user must
        // grant it again after rejoining.
        m_widgets.status->setSendingAllowed(false);
    }
    MessageComposer& composer = m_widgets.pages->messages().composer();
    composer.setPayloadLimits(status.rawPayloadLimits(), status.envelopePayloadLimits());
    if (status.clock().isReplaying()) {
        return composer.setSendingAllowed(false, tr("Sending is off while viewing the past."), {});
    }
    if (const QString reason = status.commandBlockReason();
        m_bridge.isRunning() && !reason.isEmpty()) {
        return composer.setSendingAllowed(false, reason, {});
    }
    composer.setSendingAllowed(
        joined && noRecipients.isEmpty() && m_widgets.status->isSendingAllowed(),
        status.isObserving() ? tr("Join the cluster to send messages.")
        : !joined            ? tr("Connect to a cluster to send messages.")
        : !noRecipients.isEmpty()
            ? noRecipients
            : tr("Sending is locked. Click “Allow sending” in the status bar."),
        needsJoinToSend()        ? tr("Join…")
        : !joined                ? tr("Connect…")
        : noRecipients.isEmpty() ? tr("Allow sending…")
                                 : QString());
}

/// Returns true if the session is in Observe mode or its join was refused.
bool SendController::needsJoinToSend() const {
    const SessionStatus& status = m_bridge.status();
    return m_bridge.isRunning() &&
           (status.isObserving() ||
            status.connectionState().kind == events::ConnectionState::Kind::Refused);
}

/// Returns the reason why a message from the running local node would reach no peer, or an empty
/// string.
QString SendController::noRecipientsReason() const {
    const SessionStatus& status = m_bridge.status();
    if (status.phase() != SessionStatus::Phase::Joined || status.isLabView()) {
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
    QStringList peers = m_bridge.nodes().nodeNames();
    peers.removeAll(m_bridge.status().nodeName());
    // Nodes that left or were reaped stay in the table but cannot receive messages.
    peers.removeIf([this](const QString& name) {
        const NodeRecord* record = m_bridge.nodes().record(name);
        return record == nullptr || record->state() == MemberState::Left || record->reapedAt;
    });
    const bool serf = m_bridge.status().rawPayloadLimits().broadcastIsUserEvent;
    NodeApplicationMap applications;
    for (const QString& name : std::as_const(peers)) {
        applications.insert(name, detectNodeApplication(*m_bridge.nodes().record(name), serf));
    }
    m_widgets.pages->messages().composer().setNodes(peers, applications);
    refresh();
}

void SendController::onSendingAllowedChanged(bool allowed) {
    if (allowed && !m_bridge.status().hasLab() &&
        !confirmAllowSending(m_connections.confirmationContext(), &m_window)) {
        m_widgets.status->setSendingAllowed(false);
    }
    refresh();
}

void SendController::promptToEnableSending() {
    if (needsJoinToSend()) {
        m_connections.setAccessMode(AccessMode::Join);
    } else if (m_bridge.status().phase() == SessionStatus::Phase::Joined) {
        m_widgets.status->setSendingAllowed(true);
    } else {
        m_connections.editCurrentConnection();
    }
}

bool SendController::confirmRecipients(qsizetype count) {
    const SessionStatus& status = m_bridge.status();
    if (count == 1 || status.hasLab() || !m_bridge.isRunning()) {
        return true;
    }
    ConfirmationContext cluster = m_connections.confirmationContext();
    cluster.serf = status.rawPayloadLimits().broadcastIsUserEvent;
    return count == 0 ? confirmBroadcast(cluster, &m_window)
                      : confirmSendToNodes(cluster, static_cast<int>(count), &m_window);
}

void SendController::send(const OutgoingMessage& message) {
    if (confirmRecipients(message.nodes.size())) {
        m_bridge.send(message);
    }
}

void SendController::measureConnectivity(bool confirmed) {
    if (!confirmed && !m_connections.confirmMeasurement()) {
        return;
    }
    // Pass the confirmation on to the session, as --yes does in the CLI.
    m_bridge.submitLine(QStringLiteral("connectivity --yes"));
}

void SendController::submitLine(const QString& line) {
    if (!m_bridge.status().commandBlockReason().isEmpty()) {
        // The bridge refuses every command that would need a confirmation.
        return m_bridge.submitLine(line);
    }
    const std::optional<session::SessionCommand> command = parseSessionCommand(line);
    if (const auto* links =
            command ? std::get_if<session::ConnectivityCommand>(&*command) : nullptr) {
        return measureConnectivity(links->confirmed);
    }
    const auto* setMode = command ? std::get_if<session::SetModeCommand>(&*command) : nullptr;
    if (setMode != nullptr && setMode->mode == AccessMode::Join && m_bridge.isRunning() &&
        !confirmJoin(m_connections.confirmationContext(), &m_window)) {
        return;
    }
    const auto message = command ? session::describeSentMessage(0, *command) : std::nullopt;
    const QString blockedReason =
        !message || !m_bridge.isRunning() ? QString()
        : !m_widgets.status->isSendingAllowed()
            ? tr("Sending is locked. Click “Allow sending” in the status bar.")
            : noRecipientsReason();
    if (!blockedReason.isEmpty()) {
        m_bridge.console().add(ConsoleModel::Input, line);
        m_bridge.console().add(ConsoleModel::Failure, blockedReason);
        return;
    }
    if (!message || confirmRecipients(std::ssize(message->nodes))) {
        m_bridge.submitLine(line);
    }
}

}  // namespace swimscope::gui

#include "moc_send_controller.cpp"
