#pragma once

#include <QVariantMap>
#include <optional>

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

    /// Discards the user's choices that are not saved, and fits the panes to the next cluster.
    void resetView();

    QVariantMap saveLayout() const;
    void restoreLayout(const QVariantMap& state);

private:
    void makeViewSwitch();
    void updateViews();
    /// Fits the panes to the current number of nodes.
    void fitToNodes();
    /// Divides the height, unless the user has dragged the splitter. A short table gets its rows
    /// and two spare ones, which yield to the first six rows of the Console. A long table lowers an
    /// almost empty Console, but only once, so that a filter does not move the panes.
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
    /// False after the Console has filled.
    bool m_canLowerConsole = true;
    bool m_isSplitterDragged = false;
    /// The number of nodes after connecting or when the editor last opened, so that nothing moves
    /// when a node joins. Unset while connecting. 0 for a new cluster, whose size is still unknown.
    std::optional<int> m_fittedNodeCount;
};

}  // namespace swimscope::gui
