#pragma once

#include <QObject>

namespace swimscope::gui {

class LabController;
class PageNavigator;
class SessionBridge;
class WindowLayout;
class WindowMenus;
class WindowWidgets;

/// What can be done now, in the menus and on the pages; what cannot says why.
class ActionEnabler final : public QObject {
    Q_OBJECT

public:
    ActionEnabler(SessionBridge& bridge, const WindowWidgets& parts, const WindowMenus& menus,
                  const WindowLayout& layout, const PageNavigator& pages, const LabController& labs,
                  QObject* parent);
    /// After a change of the session, the start page or the language.
    void refresh();

private:
    void refreshSession();
    void refreshPages();
    void refreshAccessModes();
    /// What asks the members of the cluster.
    void refreshPollActions();
    void refreshNode();
    void refreshLabNode();
    /// To kill and restart a node of ours; `foreign` says why it is none.
    void refreshKillAndRestart(const QString& disabledReason, bool isRunning, bool isDown);
    void refreshLab();

    SessionBridge& m_bridge;
    const WindowWidgets& m_parts;
    const WindowMenus& m_menus;
    const WindowLayout& m_layout;
    const PageNavigator& m_pages;
    const LabController& m_labs;
};

}  // namespace swimscope::gui
