#pragma once

#include <QString>
#include <optional>

#include "engine/monitor/events/capabilities.h"
#include "gui/pages/compare/cell_details_view.h"
#include "gui/pages/compare/link_comparison.h"
#include "gui/pages/compare/view_comparison.h"
#include "gui/pages/table_page.h"
#include "gui/widgets/tables/matrix_view.h"

class QCheckBox;
class QLabel;
class QPushButton;
class QStackedWidget;
class QToolButton;

namespace swimscope::gui {

class MatrixLegend;
class SessionClock;
class StatePage;

/// The Compare tab: one matrix for the states, links and metadata that the nodes report, and the
/// application state. Hiding the page clears the selected cell.
class ComparePage final : public TablePage {
    Q_OBJECT

public:
    enum class View { States, Links, Metadata, ApplicationState };

    ComparePage(MemberViewsModel& views, ConnectivityModel& links, const FindingsModel& findings,
                const SessionClock& clock, QWidget* parent = nullptr);

    MatrixView& matrix() { return *m_matrix; }
    InspectorView& details() { return *m_details; }
    StatePage& state() { return *m_state; }
    View view() const { return m_view; }
    /// Ignores a view that the source cannot fill.
    void setView(View view);
    /// Shows the states of all nodes.
    void resetView();

    /// Shows the states, and selects the first entry that does not report the node as alive.
    void selectNode(const NodeName& name) { selectCell(name, std::nullopt); }
    /// Like selectNode(), but prefers the entry of `observer`.
    void selectCell(const NodeName& node, const std::optional<NodeName>& observer);
    /// Shows the links, and selects one.
    void selectPair(const NodeName& from, const NodeName& to);
    ExportTable exportRows(RowScope which) const override;
    RowContext rowContext() const override;

    /// Sets the time from which ages are measured.
    void tick(base::WallTime now);
    void setPollEnabled(bool enabled);
    /// Sets the reason why links cannot be measured now. An empty string enables measuring.
    void setUnavailableReason(const QString& reason);
    void setCapabilities(const events::Capabilities& capabilities);

Q_SIGNALS:
    void viewChanged();
    void pollRequested();
    void measureRequested();
    void nodeRequested(const NodeName& name);
    /// Emitted to fetch the application state of the node at `address`.
    void fetchRequested(const QString& address);

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    QWidget* makeBar();
    QWidget* makeMatrixPage();
    const Comparison& comparison() const;
    /// Returns why the matrix has no cells, or an empty string.
    QString describeEmptyMatrix() const;
    void refresh();
    void updateControls();
    /// Replaces a matrix of equal metadata with a sentence.
    void updateAgreement();
    void updateDetails();
    void clearSelection();
    void selectNextFailure();

    MemberViewsModel& m_views;
    const ConnectivityModel& m_links;
    const StateComparison m_stateComparison;
    const LinkComparison m_linkComparison;
    const MetaComparison m_metaComparison;
    View m_view = View::States;
    events::Capabilities m_capabilities;
    QString m_unavailableReason;
    base::WallTime m_now{};
    QList<QToolButton*> m_viewButtons;
    QCheckBox* m_disagreementsOnly;
    QPushButton* m_failures;
    QPushButton* m_poll;
    QPushButton* m_measure;
    QStackedWidget* m_stack;
    MatrixView* m_matrix;
    QLabel* m_empty;
    QLabel* m_agreement;
    MatrixLegend* m_legend;
    QLabel* m_coverage;
    StatePage* m_state;
    CellDetailsView* m_details;
};

}  // namespace swimscope::gui
