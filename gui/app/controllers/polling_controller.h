#pragma once

#include <QObject>

namespace swimscope::gui {

class SessionBridge;
class WindowMenus;
class WindowWidgets;

/// Connects the controls for refresh, pause, the poll interval and the rate limit to the session.
/// The controls show the state that the session reports.
class PollingController final : public QObject {
    Q_OBJECT

public:
    PollingController(SessionBridge& bridge, const WindowMenus& menus, const WindowWidgets& widgets,
                      QObject* parent);

private:
    void refresh();

    SessionBridge& m_bridge;
    const WindowMenus& m_menus;
    const WindowWidgets& m_widgets;
};

}  // namespace swimscope::gui
