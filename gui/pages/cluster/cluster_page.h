#pragma once

#include <QVariantMap>

#include "gui/pages/cluster/cluster_pane.h"
#include "gui/pages/page.h"

class QSplitter;
class QToolButton;

namespace swimscope::gui {

class ClusterMap;
class ConsolePane;
class NodesPane;
class NodeTableModel;
class TablePage;

struct PageModels;

/// The Cluster tab: the node table or the map, above the Console. A wide page shows both.
class ClusterPage final : public Page {
    Q_OBJECT

public:
    explicit ClusterPage(const PageModels& models, QWidget* parent = nullptr);

    NodesPane& nodes() const { return *m_nodes; }
    ClusterMap& map() const { return *m_map; }
    ConsolePane& messages() const { return *m_messages; }

    /// Makes `pane` visible and gives it the focus.
    void showPane(ClusterPane pane);
    /// Hides an empty node filter, and gives the height of the Console's rows to a visible map.
    void setProjectorMode(bool isOn);
    /// Returns the target of Copy and Export. The map shares the rows of the node table.
    TablePage& currentTable() const;
    /// Focuses the table or the map.
    void focusMainView() override;
    void focusFilter() override;

    /// Discards the user's choices that are not saved, and lets the Console start low again.
    void resetView();

    QVariantMap saveLayout() const;
    void restoreLayout(const QVariantMap& state);

private:
    void makeViewSwitch();
    void updateViews();
    /// Lowers an almost empty Console while the node table needs the height. The Console returns
    /// to its share only once, so that a filter does not move the panes.
    void balanceHeights();

    const NodeTableModel& m_nodeModel;
    QSplitter* m_rows;
    NodesPane* m_nodes;
    ClusterMap* m_map;
    ConsolePane* m_messages;
    QWidget* m_viewSwitch;
    QToolButton* m_tableButton;
    QToolButton* m_mapButton;
    bool m_isProjectorMode = false;
    /// False after the Console has filled or the user has moved the splitter.
    bool m_canLowerConsole = true;
    /// The state of m_rows before the Console was lowered. Empty unless the Console is lowered.
    QByteArray m_regularRows;
};

}  // namespace swimscope::gui
