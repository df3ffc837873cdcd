#pragma once

#include <QObject>

#include "gui/models/connection/outgoing_message.h"

class QWidget;

namespace swimscope::gui {

class ConnectionController;
class SessionBridge;
class WindowWidgets;

/// Handles messages from the composer and commands from the console. Blocks sending until the user
/// has allowed it in the status bar, and asks for confirmation before sending to several nodes.
class SendController final : public QObject {
    Q_OBJECT

public:
    SendController(SessionBridge& bridge, const WindowWidgets& parts,
                   ConnectionController& connections, QWidget& window);

    /// Runs `line` as if it had been typed into the console.
    void submitLine(const QString& line);
    /// Updates the composer's limits and enabled state. Call after the session or the language
    /// changes.
    void refresh();

private:
    void send(const OutgoingMessage& message);
    /// Starts whichever step is still required before the user can send: joining the cluster,
    /// allowing sending in the status bar, or opening the connection dialog.
    void promptToEnableSending();
    bool needsJoinToSend() const;
    QString noRecipientsReason() const;
    void onSendingAllowedChanged(bool allowed);
    void updateRecipients();
    void measureConnectivity(bool confirmed);
    /// Returns true if a message may be sent to `count` nodes, where 0 means all nodes. Asks for
    /// confirmation unless there is one recipient or the cluster is a lab.
    bool confirmRecipients(qsizetype count);

    SessionBridge& m_bridge;
    const WindowWidgets& m_widgets;
    ConnectionController& m_connections;
    QWidget& m_window;
};

}  // namespace swimscope::gui
