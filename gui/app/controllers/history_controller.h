#pragma once

#include <QObject>

#include "gui/models/history/history_player.h"

namespace swimscope::gui {

class HistoryBar;
class PageNavigator;
class ReplayBanner;
class SessionBridge;
class WindowLayout;
class WindowMenus;
class WindowWidgets;

/// Creates the time bar and the replay banner, and connects them and the History menu to the
/// history. Also moves the cursor when the user activates a finding or an event.
class HistoryController final : public QObject {
    Q_OBJECT

public:
    HistoryController(SessionBridge& bridge, const WindowMenus& menus, const WindowWidgets& widgets,
                      const WindowLayout& layout, const PageNavigator& navigator, QObject* parent);

private:
    void connectPages();
    /// Returns true if the pages advance, either live or during playback.
    bool isAdvancing() const;
    void togglePlayback();
    void refresh();
    void refreshBanner();

    SessionBridge& m_bridge;
    const WindowMenus& m_menus;
    const WindowWidgets& m_widgets;
    const WindowLayout& m_layout;
    HistoryPlayer m_player;
    HistoryBar* m_timeBar;
    ReplayBanner* m_banner;
    /// True if the play action shows the pause icon.
    bool m_showsPause = false;
};

}  // namespace swimscope::gui
