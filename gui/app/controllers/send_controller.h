#pragma once

#include <QObject>

#include "gui/pages/console/message_composer.h"

class QMainWindow;
class QToolButton;

namespace swimscope::gui {

class ConnectionController;
class SessionBridge;
class WindowWidgets;

/// Submits messages from the composer and connectivity measurements, and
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
    /// Decides whether a message may be sent with `method`. Returns nullopt if so.
    std::optional<SendLock> findLock(events::Delivery method) const;
    void applyRemedy(SendLock::Remedy remedy);
    RecipientScope findRecipientScope() const;
    bool isProduction() const;
    /// Allowing requires confirmation.
    void setSendingAllowed(bool allowed);
    void updateRecipients();
    void measureConnectivity();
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
