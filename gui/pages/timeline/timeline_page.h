#pragma once

#include <QList>
#include <optional>
#include <string>
#include <vector>

#include "gui/models/common/node_name.h"
#include "gui/pages/page.h"

class QComboBox;
class QHBoxLayout;
class QLabel;
class QPushButton;
class QStackedLayout;
class QToolButton;

namespace swimscope::gui {

class FindingsModel;
class HistoryModel;
class TimelineView;
class TileButton;

/// The landing page: summary tiles and the timeline of the recorded history.
class TimelinePage final : public Page {
    Q_OBJECT

public:
    /// `findings` supplies the cluster status at the cursor. Both models must outlive the page.
    TimelinePage(HistoryModel& history, const FindingsModel& findings, QWidget* parent = nullptr);

    TimelineView& timeline() { return *m_timeline; }
    /// Shows the tiles and the timeline, or a note that no node has responded yet.
    void setContentVisible(bool visible);
    QSize minimumSizeHint() const override { return {320, 200}; }

Q_SIGNALS:
    /// Emitted to export an incident report of HistoryModel::range().
    void reportRequested();
    /// Emitted when a tile is clicked. `page` is a SideBar::View value, and `node` is the node to
    /// select, if any.
    void pageRequested(int page, const std::optional<NodeName>& node);

private:
    void makeTiles();
    QLayout* makeControls();
    void updateTiles();
    /// Offers the tags of the recorded nodes, and applies the selected arrangement to the timeline.
    void updateArrangement();
    /// Hides the least important controls if the page is too narrow for all of them.
    void fitControls();
    void updateRangeButtons();

    HistoryModel& m_history;
    const FindingsModel& m_findings;
    QStackedLayout* m_layout = nullptr;
    QHBoxLayout* m_tileRow = nullptr;
    QList<TileButton*> m_tiles;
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
