#pragma once

#include <QTableView>
#include <QTimer>
#include <QVariantMap>

#include "gui/models/connection/connection_settings.h"

namespace swimscope::gui {

class NodeTableModel;

/// The members as rows. Keeps its selection by name, since rows move, and their order while a
/// pointer moves over them.
class NodeTableView final : public QTableView {
    Q_OBJECT

public:
    explicit NodeTableView(QWidget* parent = nullptr);
    void setNodeModel(NodeTableModel* model);

    /// Columns shown, their widths and order are remembered for each contact level, since none
    /// fills them all.
    void setMode(AccessMode mode);
    /// For the settings: a header state by contact level, and what was chosen by hand.
    QVariantMap columnStates() const;
    void setColumnStates(const QVariantMap& states);

    QString selectedNode() const { return m_selected; }
    void selectNode(const QString& name);

Q_SIGNALS:
    void nodeSelected(const QString& name);
    void detailsRequested(const QString& name);

public Q_SLOTS:
    void showColumnMenu(const QPoint& globalPos);

protected:
    void mouseMoveEvent(QMouseEvent* event) override;
    void leaveEvent(QEvent* event) override;
    void currentChanged(const QModelIndex& current, const QModelIndex& previous) override;
    /// Qt would choose the neighbour of a node that goes, whom nobody asked for.
    void rowsAboutToBeRemoved(const QModelIndex& parent, int first, int last) override;
    void keyPressEvent(QKeyEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void freezeOrder(bool frozen);
    void resetColumns();
    int defaultWidth(int column) const;
    /// Accusers are several long names: they get half of what all columns leave, unless somebody
    /// has dragged them, and the last column the rest. It also yields first, before the table
    /// scrolls.
    void fitColumns();
    /// Consul's and Nomad's clusters have columns of their own, remembered apart.
    void updateProductColumns();
    void restoreColumns();
    void restoreSelection();
    void retranslate();

    NodeTableModel* m_model = nullptr;
    /// What the columns are those of.
    struct ColumnSet {
        AccessMode mode = AccessMode::Join;
        /// A cluster of Consul or Nomad.
        bool product = false;

        QString key() const;
        /// Stands for that the accusers' width was chosen by hand.
        QString userResizedKey() const;
    };
    ColumnSet m_columnSet;
    QVariantMap m_columnStates;
    QString m_selected;
    QTimer m_unfreezeTimer;
    QTimer m_highlightTimer;
    bool m_restoring = false;
    bool m_fitting = false;
};

}  // namespace swimscope::gui
