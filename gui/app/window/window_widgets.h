#pragma once

#include <QCoreApplication>

class QDockWidget;
class QMainWindow;
class QPushButton;
class QStackedWidget;
class QToolBar;

namespace swimscope::gui {

class ConnectionController;
class ConsoleView;
class HeadlineBar;
class LabPage;
class NodeDetailsView;
class ConnectionBanner;
class SessionBridge;
class SessionPages;
class StateCounts;
class StatusLine;
class SideBar;
class WelcomePage;
class WindowMenus;

/// The widgets of the window, where each stands and what it is called. Knows no behaviour: when a
/// part is seen, and what follows from a press on it, is for others to say.
class WindowWidgets final {
    Q_DECLARE_TR_FUNCTIONS(WindowWidgets)

public:
    WindowWidgets(QMainWindow& window, SessionBridge& bridge, const WindowMenus& menus,
                  ConnectionController& connections);
    void retranslate();

    /// At the top: ways to a session, what the cluster is called, how many members are how.
    QToolBar* toolBar;
    QPushButton* cluster;
    StateCounts* counts;
    /// Below it, while there is a session: what may be sent, and how the cluster is.
    QToolBar* bannerBar;
    ConnectionBanner* banner;
    HeadlineBar* headline;
    /// At the left.
    QToolBar* sideToolBar;
    SideBar* sideBar;
    /// In the middle: the start page, or the pages of a session.
    QStackedWidget* centralStack;
    WelcomePage* welcome;
    SessionPages* pages;
    /// Half of all widgets, so it is made when the first lab begins (SessionBridge::labStarting).
    LabPage* lab = nullptr;
    /// At the right and below, or wherever a person puts them.
    QDockWidget* detailsDock;
    NodeDetailsView* details;
    QDockWidget* consoleDock;
    ConsoleView* console;
    StatusLine* status;

private:
    void makeToolRow(QMainWindow& window, SessionBridge& bridge, const WindowMenus& menus,
                     ConnectionController& connections);
    void makeBars(QMainWindow& window, SessionBridge& bridge);
    void makeCentralWidget(QMainWindow& window, SessionBridge& bridge);
    void makeDocks(QMainWindow& window, SessionBridge& bridge);
};

}  // namespace swimscope::gui
