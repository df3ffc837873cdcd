#pragma once

#include <QObject>
#include <optional>

class QMainWindow;
class QShortcut;

namespace swimscope::gui {

class WindowMenus;
class WindowParts;

/// Which parts of the window are seen: by the page that is open, the width that there is, what a
/// person wants, and the projector.
class WindowLayout final : public QObject {
    Q_OBJECT

public:
    WindowLayout(const WindowParts& parts, const WindowMenus& menus, QMainWindow& window);

    /// The pages of a session are shown, which also outlives it; else the start page.
    bool isOpen() const { return m_open; }
    void setOpen(bool open);
    /// After another page was opened. The node's details have no room beside each.
    void arrange();
    /// After another width or zoom.
    void fitToWidth();

    void setConsoleShown(bool shown);
    void setDetailsShown(bool shown);
    bool detailsWanted() const { return m_detailsWanted; }
    /// Shows nothing yet.
    void wantDetails(bool wanted) { m_detailsWanted = wanted; }

    /// Large type, high contrast, and nothing but the view, the strip and the time.
    void setProjector(bool on);
    bool isProjecting() const { return m_zoomBefore.has_value(); }
    /// In percent, as it is without the projector.
    int zoom() const;

Q_SIGNALS:
    /// isOpen() was set.
    void opened();

private:
    void connectMenus(const WindowMenus& menus);
    void connectDocks();
    void reset();
    bool detailsFit() const;
    void fitSummary();

    const WindowParts& m_parts;
    const WindowMenus& m_menus;
    QMainWindow& m_window;
    bool m_open = false;
    bool m_detailsWanted = true;
    /// What the zoom was before the projector.
    std::optional<int> m_zoomBefore;
    QShortcut* m_leaveProjector;
};

}  // namespace swimscope::gui
