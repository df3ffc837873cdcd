#pragma once

#include <QObject>
#include <optional>

class QMainWindow;
class QShortcut;

namespace swimscope::gui {

class WindowMenus;
class WindowWidgets;

/// Which parts of the window are seen: by the page that is open, the width that there is, what a
/// person wants, and the projector.
class WindowLayout final : public QObject {
    Q_OBJECT

public:
    WindowLayout(const WindowWidgets& parts, const WindowMenus& menus, QMainWindow& window);

    /// The pages of a session are shown, which also outlives it; else the start page.
    bool isSessionVisible() const { return m_sessionVisible; }
    void setSessionVisible(bool visible);
    /// After another page was opened. The node's details have no room beside each.
    void updateDocks();
    /// After another width or zoom.
    void fitToWidth();

    void setConsoleVisible(bool visible);
    void setDetailsVisible(bool visible);
    bool isDetailsEnabled() const { return m_detailsEnabled; }
    /// Shows nothing yet.
    void setDetailsEnabled(bool enabled) { m_detailsEnabled = enabled; }

    /// Large type, high contrast, and nothing but the view, the strip and the time.
    void setProjectorMode(bool on);
    bool isProjectorMode() const { return m_zoomBeforeProjector.has_value(); }
    /// In percent, as it is without the projector.
    int zoom() const;

Q_SIGNALS:
    /// isOpen() was set.
    void sessionVisibilityChanged();

private:
    void connectMenus(const WindowMenus& menus);
    void connectDocks();
    void reset();
    bool shouldShowDetails() const;
    void updateSummary();

    const WindowWidgets& m_parts;
    const WindowMenus& m_menus;
    QMainWindow& m_window;
    bool m_sessionVisible = false;
    bool m_detailsEnabled = true;
    /// What the zoom was before the projector.
    std::optional<int> m_zoomBeforeProjector;
    QShortcut* m_exitProjectorShortcut;
};

}  // namespace swimscope::gui
