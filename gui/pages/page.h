#pragma once

#include <QFrame>

namespace swimscope::gui {

class FilterBar;

/// A page of the main window. The window derives its actions and docks from traits(). A page whose
/// rows can be copied and exported derives from TablePage.
class Page : public QFrame {
public:
    /// How the selected node is shown next to the page. Details falls back to the one-line summary
    /// if the dock is closed.
    enum class NodeInfo { None, Summary, Details };
    struct Traits {
        /// Receives the keyboard focus when the page opens, if it is visible.
        QWidget* mainView = nullptr;
        /// The target of Find. Null if the page has no filter.
        FilterBar* filterBar = nullptr;
        NodeInfo nodeInfo = NodeInfo::None;
    };

    using QFrame::QFrame;
    const Traits& traits() const { return m_traits; }

protected:
    /// Call this in the constructor.
    void setTraits(const Traits& declared) { m_traits = declared; }

private:
    Traits m_traits;
};

}  // namespace swimscope::gui
