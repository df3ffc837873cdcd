#pragma once

#include "gui/models/common/node_name.h"
#include "gui/pages/table_page.h"

class QLabel;
class QPushButton;
class QToolButton;

namespace swimscope::gui {

class FilterBar;
class NodeDetailsView;
class NodeTableModel;
class NodeTableView;

/// The Nodes pane: a filter bar and the node table, with a placeholder message when the table is
/// empty. The node details open in place of both.
class NodesPane final : public TablePage {
    Q_OBJECT

public:
    explicit NodesPane(NodeTableModel& model, QWidget* parent = nullptr);
    NodeTableView& table() { return *m_table; }
    NodeDetailsView& details() { return *m_details; }
    bool isShowingDetails() const;
    void setShowingDetails(bool isShowing);
    void focusFilter() override;
    void setFilter(const QString& text);
    /// Clears the filter if it hides the named node.
    void revealNode(const NodeName& name);
    ExportTable exportRows(RowScope which) const override;
    RowContext rowContext() const override;
    NodeNames selectedNodes() const override;
    /// Returns the visible columns of the selected rows, as displayed.
    QString selectedText() const override;

Q_SIGNALS:
    void showingDetailsChanged();

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void refresh();

    NodeTableModel& m_model;
    FilterBar* m_filter;
    NodeTableView* m_table;
    NodeDetailsView* m_details;
    QToolButton* m_notAlive;
    QToolButton* m_suspects;
    QToolButton* m_columns;
    QWidget* m_empty;
    QLabel* m_emptyText;
    QPushButton* m_clearFilter;
};

}  // namespace swimscope::gui
