#pragma once

#include <QPointer>

#include "gui/bridge/askpass.h"
#include "gui/models/connection/connection_settings.h"
#include "gui/widgets/confirm_dialog.h"

namespace swimscope::gui {

/// Shows the questions of one remote connection: the prompts of ssh, and the approval of an upload
/// or a debug container. A dialog closes by itself when its question is obsolete.
class RemotePrompts final : public QObject {
    Q_OBJECT

public:
    explicit RemotePrompts(QWidget& window);

    /// Returns `settings` with the environment that directs the prompts of ssh to this object.
    ConnectionSettings prepare(ConnectionSettings settings);
    /// Asks for the approval that `state` waits for, unless the previous state had that question.
    void showApproval(const events::ConnectionState& state);

Q_SIGNALS:
    void approved();
    void declined();
    void authenticationCanceled();
    /// Emitted if the command stops waiting for an answer that the user has not given.
    void authenticationAbandoned();

private:
    ConfirmDialog* open(Confirmation question);
    void showRequest(AskpassRequest* request);

    QWidget& m_window;
    AskpassServer m_askpass;
    QString m_command;
    bool m_usesKube = false;
    QString m_approvalText;
    QPointer<ConfirmDialog> m_approvalDialog;
};

}  // namespace swimscope::gui
