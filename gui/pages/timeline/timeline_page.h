#pragma once

#include <QList>
#include <optional>
#include <string>
#include <vector>

#include "gui/pages/page.h"

class QComboBox;
class QLabel;
class QPushButton;
class QStackedLayout;
class QToolButton;

namespace swimscope::gui {

class HistoryModel;
class TimelineView;

/// The recorded history of the cluster. A recording opens on this page.
class TimelinePage final : public Page {
    Q_OBJECT

public:
    /// `history` must outlive the page.
    TimelinePage(HistoryModel& history, QWidget* parent = nullptr);

    TimelineView& timeline() { return *m_timeline; }
    /// Shows the timeline, or a note that no node has responded yet.
    void setContentVisible(bool visible);
    QSize minimumSizeHint() const override { return {320, 200}; }

Q_SIGNALS:
    /// Emitted to export an incident report of HistoryModel::range().
    void reportRequested();

private:
    QLayout* makeControls();
    /// Offers the tags of the recorded nodes, and applies the selected arrangement to the timeline.
    void updateArrangement();
    /// Hides the least important controls if the page is too narrow for all of them.
    void fitControls();
    void updateRangeButtons();

    HistoryModel& m_history;
    QStackedLayout* m_layout = nullptr;
    QLabel* m_title = nullptr;
    QComboBox* m_groupBy = nullptr;
    QComboBox* m_sortBy = nullptr;
    QList<QToolButton*> m_rangeButtons;
    QPushButton* m_export = nullptr;
    TimelineView* m_timeline = nullptr;
    /// The tag of each entry of m_groupBy. The first one is empty.
    std::vector<std::string> m_groupTags;
    /// Unset until the user selects a tag.
    std::optional<std::string> m_selectedTag;
};

}  // namespace swimscope::gui
