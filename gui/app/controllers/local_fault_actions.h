#pragma once

#include <QObject>

#include "engine/monitor/session/command.h"

class QAction;

namespace swimscope::gui {

class SessionBridge;
class WindowMenus;

/// Owns the actions that make the local node fail: Crash, which then becomes Restart, and Freeze,
/// which then becomes Resume. They are visible only in a Swimscope cluster and in the demo.
class LocalFaultActions final : public QObject {
    Q_OBJECT

public:
    LocalFaultActions(SessionBridge& bridge, WindowMenus& menus, QObject* parent);

    QAction& crash() const { return *m_crash; }
    QAction& freeze() const { return *m_freeze; }

private:
    /// Causes `fault`, or ends it if the connection is in the state `faulted`.
    void toggle(session::SetFaultCommand::Fault fault, events::ConnectionState::Kind faulted);
    void updateActions();

    SessionBridge& m_bridge;
    QAction* m_crash;
    QAction* m_freeze;
};

}  // namespace swimscope::gui
