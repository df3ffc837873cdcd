#pragma once

#include <QVariantMap>
#include <optional>

#include "engine/monitor/events/local_node_sample.h"
#include "gui/models/common/node_name.h"
#include "gui/pages/table_page.h"

class QLabel;
class QPushButton;
class QSplitter;

namespace swimscope::gui {

class DecodingModel;
class FilterBar;
struct LocalNodeActions;
class NodeDetailsView;
class NodeTableModel;
class NodeTableView;

/// The Nodes pane: a filter bar and the node table, with a placeholder message when the table is
/// empty. The pane also fills the details of the selected node, which the Inspector displays.
class NodesPane final : public TablePage {
    Q_OBJECT

public:
    explicit NodesPane(NodeTableModel& model, QWidget* parent = nullptr);
    NodeTableView& table() { return *m_table; }
    NodeDetailsView& details() { return *m_details; }
    /// Returns the area below the filter bar, which the table shares with the map.
    QSplitter& views() { return *m_views; }
    /// `model` must outlive the widget.
    void setDecoding(DecodingModel& model);
    void setTableVisible(bool visible);
    void setFilter(const QString& text);
    /// Clears the filter if it hides the named node.
    void revealNode(const NodeName& name);
    /// Appends `tool` to the filter bar.
    void addTool(QWidget* tool);

    /// Returns the node of the details. The table may have no row for that node.
    std::optional<NodeName> selectedNode() const;
    /// Selects the node's row and makes the node the inspector's current item. Does not emit
    /// nodeSelected().
    void selectNode(const std::optional<NodeName>& name);
    /// Replaces the selected rows with those of `names`, which the table must list. Does not change
    /// the current row.
    void selectRows(const NodeNames& names);
    /// Selects the row of selectedNode() again if the table has no current row.
    void restoreSelection();
    /// Returns the nodes whose rows are in the viewport, or none while the table is hidden.
    NodeNames nodesInViewport() const;

    /// Binds the buttons in the details of a peer.
    void setPeerActions(QAction& ping, QAction& message);
    /// Binds the buttons in the details of the local node.
    void setLocalNodeActions(const LocalNodeActions& actions);
    bool isShowingDetails() const;
    /// Shows `text` in the details until another node is selected.
    void showPingResult(const QString& text, bool failed);
    /// Returns true if the details of the local node are visible in a window that is not minimized.
    bool isShowingLocalNode() const;
    void showLocalNodeSample(const events::LocalNodeSample& sample);
    /// Replaces the sample with `reason`, which may be empty.
    void clearLocalNodeSample(const QString& reason);
    /// Refreshes the time-dependent text of the details.
    void tick();

    /// See NodeTableView::columnStates().
    QVariantMap columnStates() const;
    void setColumnStates(const QVariantMap& states);
    QStringList filterHistory() const;
    void setFilterHistory(const QStringList& filters);

    ExportTable exportRows(RowScope which) const override;
    RowContext rowContext() const override;
    NodeNames selectedNodes() const override;
    /// Returns the visible columns of the selected rows, as displayed.
    QString selectedText() const override;

Q_SIGNALS:
    /// Emitted when the user selects a node in the table or on the map.
    void nodeSelected(const NodeName& name);
    /// Emitted when the selected node is no longer the inspector's current item.
    void nodeDismissed();
    void detailsRequested();
    /// See NodeDetailsView::memberViewRequested().
    void memberViewRequested(const NodeName& node, const std::optional<NodeName>& observer);
    /// Emitted from the event loop after the rows have scrolled or moved, or the details of the
    /// local node have been shown or hidden.
    void displayChanged();

private:
    void forwardSignals();
    void refresh();
    void labelColumnsButton();

    NodeTableModel& m_model;
    FilterBar* m_filter;
    NodeTableView* m_table;
    NodeDetailsView* m_details;
    QSplitter* m_views;
    QPushButton* m_columns;
    QWidget* m_empty;
    QLabel* m_emptyText;
    QPushButton* m_clearFilter;
};

}  // namespace swimscope::gui
