#pragma once

#include "engine/base/time.h"
#include "gui/models/common/node_name.h"
#include "gui/pages/table_page.h"

class QLabel;
class QListView;
class QToolButton;

namespace swimscope::gui {

class ChecksPanel;
class FindingCard;
class FindingsModel;

/// The Findings page: a list of active and resolved incidents, and the findings of the selected
/// one. The checks take their place on request and while no incident is listed.
class FindingsPage final : public TablePage {
    Q_OBJECT

public:
    enum StatusFilter { All, Active, Resolved, Checks };

    explicit FindingsPage(FindingsModel& model, QWidget* parent = nullptr);
    void select(int row);
    void showChecks();
    QListView& list() { return *m_list; }
    ExportTable exportRows(RowScope which) const override;
    RowContext rowContext() const override;
    /// Returns the selected incident as plain text, suitable for a ticket.
    QString selectedText() const override;
    void tick(base::WallTime now);
    void setPollEnabled(bool enabled);
    /// Disables the Acknowledge button with `reason` as its tooltip. An empty string enables it.
    void setAcknowledgeDisabledReason(const QString& reason);

Q_SIGNALS:
    void nodesRequested(const NodeNames& names);
    /// Emitted to go to the start of a finding.
    void startRequested(const QString& id);
    void pollRequested();
    void measureRequested();
    void acknowledgeRequested(const std::string& findingId, bool acknowledged);

protected:
    void showEvent(QShowEvent* event) override;

private:
    QWidget* makeToolBar();
    void refresh();
    void applyFilter();
    void showSelectedIncident();
    int selectedRow() const;

    FindingsModel& m_model;
    QList<QToolButton*> m_filterButtons;
    QList<QLabel*> m_counts;
    QLabel* m_checked;
    QListView* m_list;
    FindingCard* m_card;
    ChecksPanel* m_checks;
    /// The finding to select again once the replay has reached it. Its row is removed in between.
    std::optional<QString> m_replayedId;
    base::WallTime m_now{};
};

}  // namespace swimscope::gui
