#pragma once

#include <QObject>

namespace swimscope::gui {

class LabController;
class PageNavigator;
class SessionBridge;
class WindowLayout;
class WindowMenus;
class WindowWidgets;

/// Enables and disables the actions in the menus and on the pages, and gives each disabled action a
/// reason.
class ActionEnabler final : public QObject {
    Q_OBJECT

public:
    ActionEnabler(SessionBridge& bridge, const WindowWidgets& parts, const WindowMenus& menus,
                  const WindowLayout& layout, const PageNavigator& pages, const LabController& labs,
                  QObject* parent);
    /// Updates all actions. Call after the session, the start page's visibility or the language
    /// changes.
    void refresh();

private:
    void refreshSessionActions();
    void refreshPageActions();
    void refreshAccessModes();
    /// Updates the actions that poll or measure the cluster.
    void refreshPollActions();
    void refreshNodeActions();
    void refreshKillAndRestart();
    void refreshLabActions();

    SessionBridge& m_bridge;
    const WindowWidgets& m_widgets;
    const WindowMenus& m_menus;
    const WindowLayout& m_layout;
    const PageNavigator& m_pages;
    const LabController& m_labs;
};

}  // namespace swimscope::gui
