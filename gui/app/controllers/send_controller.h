#pragma once

#include <QObject>

#include "engine/session/command.h"
#include "gui/models/connection/outgoing_message.h"

class QMainWindow;
class QToolButton;

namespace swimscope::gui {

class ConnectionController;
class SessionBridge;
class WindowWidgets;

/// Submits messages from the composer, commands from the console and connectivity measurements, and
/// asks for the confirmations that they need. For a profile marked as production, sending is locked
/// until the user allows it.
class SendController final : public QObject {
    Q_OBJECT

public:
    SendController(SessionBridge& bridge, const WindowWidgets& parts,
                   ConnectionController& connections, QMainWindow& window);

    /// Updates the composer's limits and enabled state. Call after the session changes.
    void refresh();

private:
    void send(const OutgoingMessage& message);
    /// Starts whichever step is still required before the user can send: joining the cluster,
    /// allowing sending, or opening the connection dialog.
    void promptToEnableSending();
    bool isNonMember() const;
    /// Returns true if the session can send some kind of message, apart from the production lock.
    bool canSend() const;
    QString noRecipientsReason() const;
    bool isProduction() const;
    /// Returns why sending is locked, or an empty string.
    QString lockReason() const;
    /// Allowing requires confirmation.
    void setSendingAllowed(bool allowed);
    void updateRecipients();
    void measureConnectivity();
    /// Returns true if the command may be submitted, and records a confirmation in it.
    bool approveConsoleCommand(session::SessionCommand& command);
    /// Returns true if a message may be sent to `count` nodes, where 0 means all nodes. Asks for
    /// confirmation only for several recipients in a production cluster.
    bool confirmRecipients(qsizetype count);

    SessionBridge& m_bridge;
    const WindowWidgets& m_widgets;
    ConnectionController& m_connections;
    QMainWindow& m_window;
    /// Checked while sending to a production cluster is allowed.
    QToolButton* m_allowSending;
};

}  // namespace swimscope::gui
