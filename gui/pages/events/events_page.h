#pragma once

#include "engine/base/time.h"
#include "gui/models/common/node_name.h"
#include "gui/pages/table_page.h"

class QLabel;
class QPushButton;
class QTableView;
class QToolButton;

namespace swimscope::gui {

class EventLogModel;
class FilterBar;

/// The Events page: the event log with the newest event at the bottom. It scrolls automatically
/// until the user scrolls up; a button then shows the number of new events.
class EventsPage final : public TablePage {
    Q_OBJECT

public:
    explicit EventsPage(EventLogModel& model, QWidget* parent = nullptr);
    ~EventsPage() override;
    QTableView& table() { return *m_table; }
    ExportTable exportRows(RowScope which) const override;
    RowContext rowContext() const override;
    bool isFollowingTail() const { return m_followingTail; }

Q_SIGNALS:
    void nodeActivated(const std::optional<NodeName>& name);
    void findingsRequested();
    /// Emitted to go to the time of an activated event.
    void timeRequested(base::WallTime time);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void addCategoryButtons();
    void onRowsInserted(int count);
    void onScrolled();
    void followTail();
    void refresh();

    EventLogModel& m_model;
    FilterBar* m_filter;
    /// Indexed by EventLogModel::Group.
    QList<QToolButton*> m_groups;
    QTableView* m_table;
    QLabel* m_historyNote;
    QLabel* m_empty;
    QPushButton* m_newEventsButton;
    int m_unseen = 0;
    bool m_followingTail = true;
    bool m_inserting = false;
};

}  // namespace swimscope::gui
