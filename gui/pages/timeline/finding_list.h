#pragma once

#include <QTreeWidget>

namespace swimscope::gui {

class TimelineView;

/// The numbered incidents of a timeline, each with its lead and its other active causes. The
/// unresolved ones come first, and then the newest. The list is hidden while it is empty.
class FindingList final : public QTreeWidget {
    Q_OBJECT

public:
    /// `timeline` must outlive the list.
    FindingList(TimelineView& timeline, QWidget* parent);

private:
    void refresh();

    TimelineView& m_timeline;
};

}  // namespace swimscope::gui
