#pragma once

#include "engine/base/time.h"
#include "gui/models/common/node_name.h"
#include "gui/pages/table_page.h"

class QCheckBox;
class QLabel;
class QPushButton;
class QStackedWidget;
class QToolButton;

namespace swimscope::gui {

class CellDetailsPanel;
class MemberViewsMatrix;
class MemberViewsModel;

/// The Member views page: the matrix of reported states, its display options and the details of the
/// selected cell.
class MemberViewsPage final : public TablePage {
    Q_OBJECT

public:
    explicit MemberViewsPage(MemberViewsModel& model, QWidget* parent = nullptr);
    MemberViewsMatrix& matrix() { return *m_matrix; }
    /// Selects the node's row, in the column of the first observer that does not report the node as
    /// alive.
    void selectNode(const NodeName& name);
    /// Selects a cell, turning the filter off if it hides the node. Falls back to selectNode() if
    /// the observer is unset or unknown.
    void selectCell(const NodeName& node, const std::optional<NodeName>& observer);
    ExportTable exportRows(RowScope which) const override;
    RowContext rowContext() const override;
    /// Sets the current time used to display ages.
    void tick(base::WallTime now);
    /// Enables the buttons that request a new poll. Only a polling session supports this.
    void setPollEnabled(bool enabled);

Q_SIGNALS:
    void pollRequested();
    void nodeRequested(const NodeName& name);

protected:
    void showEvent(QShowEvent* event) override;

private:
    QWidget* makeToolBar();
    QWidget* makeEmptyView();
    void refresh();
    void showCellDetails();

    MemberViewsModel& m_model;
    QList<QToolButton*> m_modes;
    QCheckBox* m_disagreementsOnly;
    QLabel* m_progress;
    QPushButton* m_pollButton;
    QStackedWidget* m_stack;
    MemberViewsMatrix* m_matrix;
    QLabel* m_empty;
    QPushButton* m_emptyPollButton;
    CellDetailsPanel* m_panel;
    base::WallTime m_now{};
};

}  // namespace swimscope::gui
