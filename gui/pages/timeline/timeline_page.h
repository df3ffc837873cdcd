#pragma once

#include <QList>
#include <optional>
#include <string>

#include "engine/common/base/time.h"
#include "gui/pages/table_page.h"
#include "gui/pages/timeline/incident_table.h"

class QMenu;
class QPushButton;
class QSplitter;
class QToolButton;

namespace swimscope::gui {

class FindingCard;
class HistoryModel;

/// The recorded history of the cluster above its incidents. A recording opens on this page.
class TimelinePage final : public TablePage {
    Q_OBJECT

public:
    /// The models must outlive the page.
    TimelinePage(HistoryModel& history, FindingsModel& findings, QWidget* parent = nullptr);

    TimelineView& timeline() { return *m_timeline; }
    IncidentTable& list() { return *m_list; }
    FindingCard& details() { return *m_card; }
    /// Selects a finding and its incident, also while the page is hidden. Returns false if the
    /// finding is not listed.
    bool selectFinding(const QString& id);
    void clearNodeSelection();
    void setPollEnabled(bool enabled);
    /// Sets the reason why a finding cannot be acknowledged now. An empty string allows it.
    void setAcknowledgeDisabledReason(const QString& reason);
    void tick(base::WallTime now);
    /// Restores the default range and arrangement.
    void resetView();
    ExportTable exportRows(RowScope which) const override;
    RowContext rowContext() const override;
    /// Returns the selected incident as plain text, suitable for a ticket.
    QString selectedText() const override;
    QSize minimumSizeHint() const override { return {320, 200}; }

Q_SIGNALS:
    /// Emitted to export an incident report of HistoryModel::range().
    void reportRequested();
    void nodeSelected(const NodeName& name);
    /// Emitted to show the details of a node.
    void nodeActivated(const NodeName& name);
    /// Emitted to show the nodes of the selected incident.
    void nodesRequested(const NodeNames& names);
    /// Emitted to show the cluster at the time at which a finding was detected.
    void findingStartRequested(const QString& id);
    void pollRequested();
    /// Emitted to measure the connectivity again.
    void measureRequested();
    void acknowledgeRequested(const std::string& findingId, bool acknowledged);

private:
    QWidget* makeControls();
    void connectSelection();
    void forwardSignals();
    /// Divides the height between the lanes and the list, unless the user has done so.
    void balanceHeights();
    void showSelectedIncident();
    /// Returns the tag that groups the lanes, or an empty string.
    std::string groupTag() const;
    void fillArrangementMenu(QMenu& menu);
    void updateArrangement();
    void updateRangeButtons();

    HistoryModel& m_history;
    FindingsModel& m_findings;
    QList<QToolButton*> m_rangeButtons;
    QPushButton* m_arrangement = nullptr;
    QPushButton* m_export = nullptr;
    QSplitter* m_splitter = nullptr;
    TimelineView* m_timeline = nullptr;
    IncidentTable* m_list = nullptr;
    FindingCard* m_card = nullptr;
    /// Unset until the user selects a tag.
    std::optional<std::string> m_selectedTag;
    bool m_isSplitterMoved = false;
    bool m_problemsFirst = true;
};

}  // namespace swimscope::gui
