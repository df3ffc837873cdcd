#pragma once

#include <QObject>
#include <optional>

class QAction;
class QMainWindow;
class QShortcut;

namespace swimscope::gui {

class WindowMenus;
class WindowWidgets;

/// Controls which parts of the window are visible, based on the session and projector mode.
class WindowLayout final : public QObject {
    Q_OBJECT

public:
    WindowLayout(const WindowWidgets& parts, WindowMenus& menus, QMainWindow& window);

    /// Returns true if the session pages are shown instead of the start page. They stay visible
    /// after the session ends.
    bool isSessionVisible() const { return m_sessionVisible; }
    void setSessionVisible(bool visible);
    /// Returns why actions on the session pages are disabled, or an empty string.
    QString noPagesReason() const;
    /// Toggles projector mode: large text, high contrast, and only the page, the connection banner
    /// and the time controls. The start page ends the mode, because it has no button to exit.
    void setProjectorMode(bool on);
    bool isProjectorMode() const { return m_isProjectorMode; }

Q_SIGNALS:
    /// Emitted by every call to setSessionVisible().
    void sessionVisibilityChanged();

private:
    void addActions();
    void setFullScreen(bool on);

    const WindowWidgets& m_widgets;
    WindowMenus& m_menus;
    QMainWindow& m_window;
    bool m_sessionVisible = false;
    bool m_isProjectorMode = false;
    QShortcut* m_exitProjectorShortcut;
    QAction* m_exitProjectorAction;
};

}  // namespace swimscope::gui
