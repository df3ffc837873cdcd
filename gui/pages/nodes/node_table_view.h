#pragma once

#include <QTableView>
#include <QTimer>
#include <QVariantMap>
#include <optional>

#include "gui/models/common/node_name.h"

class QMenu;

namespace swimscope::gui {

class ColumnFitter;
class NodeTableModel;

/// Table of the cluster's nodes. It freezes the row order while the pointer moves over it.
class NodeTableView final : public QTableView {
    Q_OBJECT

public:
    explicit NodeTableView(QWidget* parent = nullptr);
    void setNodeModel(NodeTableModel* model);

    /// Returns the visibility, order and widths of the columns, for saving in the settings.
    QVariantMap columnStates() const;
    void setColumnStates(const QVariantMap& states);

    /// Returns the node of the current row, if there is one.
    std::optional<NodeName> selectedNode() const;
    /// Clears the selection if the table does not list the node. Does not emit nodeSelected().
    void selectNode(const std::optional<NodeName>& name);

Q_SIGNALS:
    void nodeSelected(const NodeName& name);
    void detailsRequested(const std::optional<NodeName>& name);

public Q_SLOTS:
    void showColumnMenu(const QPoint& globalPos);

protected:
    void mouseMoveEvent(QMouseEvent* event) override;
    void leaveEvent(QEvent* event) override;
    void currentChanged(const QModelIndex& current, const QModelIndex& previous) override;
    void dataChanged(const QModelIndex& first, const QModelIndex& last,
                     const QList<int>& roles) override;
    void focusInEvent(QFocusEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    void addTagColumnMenu(QMenu& menu);
    void setTagColumnShown(const QString& key, bool shown);
    void setOrderFrozen(bool frozen);
    void resetColumns();
    bool isColumnOffered(int column) const;
    /// Switches to or from the extra columns of Consul and Nomad clusters, whose layout is stored
    /// separately.
    void updateAppSpecificColumns();
    void restoreColumns();

    NodeTableModel* m_model = nullptr;
    ColumnFitter* m_fitter = nullptr;
    /// Identifies a stored column layout.
    struct ColumnLayoutId {
        /// True for a Consul or Nomad cluster.
        bool product = false;
        /// True if the name of some node differs from that of its pod.
        bool pods = false;
        /// True if the source has no measurements.
        bool unmeasured = false;

        bool operator==(const ColumnLayoutId&) const = default;
        QString key() const;
        /// Returns the settings key of the columns that the user has resized.
        QString pinnedKey() const;
    };
    ColumnLayoutId m_columnLayoutId;
    QVariantMap m_columnStates;
    QTimer m_unfreezeTimer;
    QTimer m_highlightTimer;
    /// True while a change passes between the window and the selection model.
    bool m_isSyncing = false;
};

}  // namespace swimscope::gui
