#pragma once

#include <QTableView>
#include <QTimer>
#include <QVariantMap>
#include <optional>

#include "engine/payload/field_path.h"
#include "gui/models/common/node_name.h"

namespace swimscope::gui {

class ColumnFitter;
class NodeTableModel;

/// Table of the cluster's nodes. It freezes the row order while the pointer moves over it.
///
/// State, name, address and RTT are always shown, and other default columns while they fit. The
/// user's choices override both, and apply to every cluster that has the column.
class NodeTableView final : public QTableView {
    Q_OBJECT

public:
    explicit NodeTableView(QWidget* parent = nullptr);
    void setNodeModel(NodeTableModel* model);

    /// Returns the user's choices of visibility, order, width and sorting, for the settings.
    QVariantMap columnStates() const;
    void setColumnStates(const QVariantMap& states);
    /// Shows or hides a column at the user's request.
    void setColumnShown(int column, bool isShown);

    /// Returns the titles of the columns that are omitted because the table is too narrow.
    QStringList droppedColumnTitles() const;

    /// Returns the node of the current row, if there is one.
    std::optional<NodeName> selectedNode() const;
    /// Clears the selection if the table does not list the node. Does not emit nodeSelected().
    void selectNode(const std::optional<NodeName>& name);

Q_SIGNALS:
    void nodeSelected(const NodeName& name);
    void detailsRequested(const std::optional<NodeName>& name);
    void columnsFitted();
    /// Emitted instead of hiding a column of the application state.
    void stateColumnRemoved(const swimscope::payload::FieldPath& path);

public Q_SLOTS:
    void showColumnMenu(const QPoint& globalPos);

protected:
    void mouseMoveEvent(QMouseEvent* event) override;
    void leaveEvent(QEvent* event) override;
    void currentChanged(const QModelIndex& current, const QModelIndex& previous) override;
    void selectionChanged(const QItemSelection& selected,
                          const QItemSelection& deselected) override;
    void dataChanged(const QModelIndex& first, const QModelIndex& last,
                     const QList<int>& roles) override;
    void focusInEvent(QFocusEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    void setOrderFrozen(bool frozen);
    void emitNodeSelected();
    /// Returns the key of a column in the settings.
    QString columnId(int column) const;
    bool isShownByDefault(int column) const;
    void trackHeaderChanges();
    /// Applies the defaults and m_choices to the columns that have data.
    void arrangeColumns();
    void applyVisibilityAndWidths();

    NodeTableModel* m_model = nullptr;
    ColumnFitter* m_fitter = nullptr;
    /// Columns are identified by columnId().
    struct ColumnChoices {
        QVariantMap visibility;
        QVariantMap widths;
        QStringList order;
        QString sortColumn;
        bool isDescending = false;
    };
    ColumnChoices m_choices;
    /// True while header changes come from arrangeColumns() and not from the user.
    bool m_isArranging = false;
    /// True if the current row only shows the keyboard focus, and the user has not chosen it.
    bool m_isCurrentRowTentative = false;
    QTimer m_unfreezeTimer;
    QTimer m_highlightTimer;
    /// True while a change passes between the window and the selection model.
    bool m_isSyncing = false;
};

}  // namespace swimscope::gui
