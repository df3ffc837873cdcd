#pragma once

#include <QObject>

#include "gui/models/history/history_player.h"
#include "gui/pages/history/history_bar.h"

class QLabel;

namespace swimscope::gui {

class Banner;
class SessionBridge;
class WindowLayout;
class WindowMenus;
class WindowWidgets;

/// Creates the time bar, the history banners and the playback actions of the History
/// menu, including Freeze display. Also moves the cursor when the user activates a finding or an
/// event.
class HistoryController final : public QObject {
    Q_OBJECT

public:
    HistoryController(SessionBridge& bridge, WindowMenus& menus, const WindowWidgets& widgets,
                      const WindowLayout& layout, QObject* parent);

    /// Returns why the actions on the history are disabled, or an empty string.
    QString unavailableReason() const;

private:
    HistoryActions addActions();
    /// Returns why the cursor cannot move forward, or an empty string.
    QString atEndReason() const;
    void connectPages();
    /// Returns true if the pages show a running session, live or frozen.
    bool canFreeze() const;
    /// Returns true if the pages advance, either live or during playback.
    bool isAdvancing() const;
    void togglePlayback();
    void refresh();
    void refreshBanner();

    SessionBridge& m_bridge;
    WindowMenus& m_menus;
    const WindowWidgets& m_widgets;
    const WindowLayout& m_layout;
    HistoryPlayer m_player;
    HistoryActions m_actions;
    HistoryBar* m_timeBar;
    Banner* m_banner;
    /// The headline of the running session, shown in the replay banner.
    QLabel* m_liveHeadline;
    /// True if the play action shows the pause icon.
    bool m_showsPause = false;
};

}  // namespace swimscope::gui
