#pragma once

#include <QObject>

#include "engine/events/event_record.h"

class QAction;

namespace swimscope::gui {

class SessionBridge;
class WindowMenus;
class WindowWidgets;

/// Defines the controls for refresh, pause, the poll interval and the rate limit, and enables the
/// buttons of the pages that depend on polling. The controls show the state that the session
/// reports.
class PollingController final : public QObject {
    Q_OBJECT

public:
    PollingController(SessionBridge& bridge, WindowMenus& menus, const WindowWidgets& widgets,
                      QObject* parent);

private:
    void addActions(WindowMenus& menus);
    events::PollingState state() const;
    void refresh();

    SessionBridge& m_bridge;
    const WindowWidgets& m_widgets;
    QAction* m_refresh = nullptr;
};

}  // namespace swimscope::gui
