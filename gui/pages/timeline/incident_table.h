#pragma once

#include <QSortFilterProxyModel>
#include <QTableView>

namespace swimscope::gui {

class FindingsModel;
class TimelineView;

/// The sortable list of incidents below the timeline. Each row starts with the number of its band.
class IncidentTable final : public QTableView {
    Q_OBJECT

public:
    /// `findings` and `timeline` must outlive the table.
    IncidentTable(FindingsModel& findings, const TimelineView& timeline, QWidget* parent);

    /// Converts a displayed row to a row of the FindingsModel, which the other functions use.
    int toIncidentRow(int row) const;
    /// Returns -1 if nothing is selected.
    int selectedIncident() const;
    void selectIncident(int incidentRow);

private:
    /// Gives the title the width that the other columns leave, so that no time is elided.
    void fitColumns();

    QSortFilterProxyModel* m_sorted;
};

}  // namespace swimscope::gui
