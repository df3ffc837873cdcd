#pragma once

#include <QObject>
#include <QPointer>
#include <functional>
#include <optional>

#include "engine/monitor/session/command.h"
#include "gui/models/connection/profile_store.h"
#include "gui/pages/connect/join_dialog.h"

namespace swimscope::gui {

class SessionBridge;

/// Shows the join plan that the session waits for, once per request to join, and submits the
/// consent. A plan that arises later, as when UDP becomes blocked, does not interrupt the user.
class JoinPrompt final : public QObject {
    Q_OBJECT

public:
    /// `cluster` is the profile of the current session. All references must outlive the prompt.
    JoinPrompt(SessionBridge& bridge, const ClusterProfile& cluster, QWidget& window);

    /// Shows the waiting plan, or else the next one that precedes the join.
    void request();
    /// Sets the action that the dialog offers instead of a join. It must outlive the dialogs.
    void setCaptureAction(QAction& action) { m_captureAction = &action; }
    using MetadataSource = std::function<std::optional<base::Bytes>()>;
    /// Sets the function that returns the metadata with which a dialog is prefilled.
    void setMetadataSource(MetadataSource source) { m_metadataSource = std::move(source); }
    bool isOpen() const { return m_dialog && m_dialog->isVisible(); }

Q_SIGNALS:
    /// The user has agreed to join an unknown program.
    void consented(const events::JoinPlan& plan, const session::AcceptJoinCommand& consent);
    /// The user has agreed to join under another name than that of the plan.
    void renamed(const std::string& name);
    void declined();
    void openChanged();

private:
    void update();
    void accept();

    SessionBridge& m_bridge;
    const ClusterProfile& m_cluster;
    QWidget& m_window;
    QAction* m_captureAction = nullptr;
    MetadataSource m_metadataSource;
    bool m_isRequested = false;
    QPointer<JoinDialog> m_dialog;
    /// The plan in the open dialog, or the accepted plan until the session withdraws it.
    events::JoinPlan m_plan;
};

}  // namespace swimscope::gui
