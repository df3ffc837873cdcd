#pragma once

#include <QObject>

#include "gui/models/connection/outgoing_message.h"

class QWidget;

namespace swimscope::gui {

class ConnectionController;
class SessionBridge;
class WindowWidgets;

/// What a person sends, from the composer or the console: nothing while the strip has it locked,
/// and what everybody shall hear after a question.
class SendController final : public QObject {
    Q_OBJECT

public:
    SendController(SessionBridge& bridge, const WindowWidgets& parts,
                   ConnectionController& connections, QWidget& window);

    /// As if it was typed into the console.
    void submitLine(const QString& line);
    /// Says what is allowed, in the session's and the window's language.
    void refresh();

private:
    void send(const OutgoingMessage& message);
    /// Whoever is locked out is led to what unlocks: the strip, joining, or a session.
    void unlock();
    bool needsJoinToSend() const;
    QString noRecipientsReason() const;
    void onSendingAllowedChanged(bool allowed);
    void updateRecipients();
    void measureConnectivity(bool confirmed);
    /// A broadcast to a cluster of others is asked about first.
    bool confirmBroadcastIfNeeded();

    SessionBridge& m_bridge;
    const WindowWidgets& m_parts;
    ConnectionController& m_connections;
    QWidget& m_window;
};

}  // namespace swimscope::gui
