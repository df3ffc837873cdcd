#pragma once

#include <QFrame>

namespace swimscope::gui {

/// The details of one kind of item, such as a node or a message. The page on which the user selects
/// such items creates and fills the view, and the Inspector displays it.
///
/// A view scrolls its own content, never changes its own visibility, and fits kMinWidth.
class InspectorView : public QFrame {
    Q_OBJECT

public:
    /// In pixels at 100% zoom.
    static constexpr int kMinWidth = 280;
    static constexpr int kMargin = 16;

    explicit InspectorView(QWidget* parent = nullptr);

Q_SIGNALS:
    /// Makes the view's item the current one. An update of the item must not emit this signal.
    void itemSelected();
    /// Reports that the view has no item anymore.
    void itemCleared();
    /// Like itemSelected(), and also opens a hidden inspector. Emit it for Enter or a double click.
    void itemActivated();
    /// Reports that the work continues in the page, which an overlay must therefore uncover.
    void pageRequested();
    /// Emitted by the Inspector when the view's item is no longer the current one. The page then
    /// clears its selection.
    void dismissed();

protected:
    /// Makes setFocus() focus `child`. A focus proxy would make the view a stop in the tab order,
    /// from which the Tab key never leaves the view.
    void forwardFocusTo(QWidget& child);
};

}  // namespace swimscope::gui
