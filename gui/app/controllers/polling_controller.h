#pragma once

#include <QObject>
#include <QTimer>

#include "engine/monitor/events/feed.h"

class QAction;

namespace swimscope::gui {

class Banner;
class SessionBridge;
class WindowMenus;
class WindowWidgets;

/// Defines the controls for refresh, pause, the poll interval, the rate limit and the UDP test, and
/// enables the buttons of the pages that depend on polling. The controls show the state that the
/// session reports.
class PollingController final : public QObject {
    Q_OBJECT

public:
    PollingController(SessionBridge& bridge, WindowMenus& menus, const WindowWidgets& widgets,
                      QObject* parent);

private:
    void addActions(WindowMenus& menus);
    void addUdpTestAction(WindowMenus& menus);
    events::PollingState state() const;
    void refresh();
    /// Shows a banner while polling is paused or skips nodes, because the pages are incomplete.
    void refreshBanner();

    SessionBridge& m_bridge;
    const WindowWidgets& m_widgets;
    Banner* m_banner;
    QAction* m_resume;
    QAction* m_includeSkipped;
    /// Updates the age of the data while polling is paused.
    QTimer m_ageTimer;
};

}  // namespace swimscope::gui
