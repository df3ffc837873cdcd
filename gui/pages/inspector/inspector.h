#pragma once

#include <QFrame>
#include <QPointer>
#include <QVariantMap>

class QSplitter;

namespace swimscope::gui {

class InspectorView;

/// Shows the window's one current item, or the overview if there is none.
///
/// In a wide window, the inspector is docked beside the page unless the user hides it. In a narrow
/// window, it covers the page on request. A selection changes only its content.
class Inspector final : public QFrame {
    Q_OBJECT

public:
    /// `splitter` has the pages as its only widget. Its parent receives the overlay.
    Inspector(InspectorView& overview, QSplitter& splitter);

    /// Takes ownership of `view`, and follows its signals.
    void addView(InspectorView& view);
    InspectorView& currentView() const { return *m_current; }
    /// Ends the overlay above `footer`, a widget at the bottom of a page, while that is visible.
    void keepAbove(QWidget& footer);
    /// Dismisses the current item and closes the overlay.
    void reset();

    /// Shows the inspector. An overlay takes the focus until it closes.
    void open() { setOpen(true); }
    void setOpen(bool open);
    bool isOpen() const;
    void closeOverlay();
    /// Hides the inspector for a page that needs the full width.
    void setAvailable(bool available);
    bool isAvailable() const { return m_isAvailable; }

    QVariantMap saveLayout() const;
    /// Ignores invalid values.
    void restoreLayout(const QVariantMap& state);

Q_SIGNALS:
    /// Emitted when isOpen() or isAvailable() may have changed.
    void layoutChanged();

private:
    void showView(InspectorView& view);
    bool isOverlay() const;
    void arrange();
    /// Does nothing while the inspector is docked.
    void placeOverlay();

    InspectorView& m_overview;
    QSplitter& m_splitter;
    InspectorView* m_current;
    QPointer<QWidget> m_footer;
    /// The docked width in pixels at 100% zoom.
    int m_width;
    bool m_isAvailable = true;
    bool m_isDockOpen = true;
    bool m_isOverlayOpen = false;
    /// The widget that had the focus before the overlay.
    QPointer<QWidget> m_previousFocus;
};

}  // namespace swimscope::gui
