#pragma once

#include <QVariantMap>
#include <optional>

#include "gui/pages/cluster/cluster_pane.h"
#include "gui/pages/page.h"

class QSplitter;

namespace swimscope::gui {

class ClusterMap;
class ConsolePane;
class NodesPane;
class NodeTableModel;
class TablePage;
class ViewSwitch;

struct PageModels;

/// The Cluster tab: the node table, the map or both, above the Console.
class ClusterPage final : public Page {
    Q_OBJECT

public:
    explicit ClusterPage(const PageModels& models, QWidget* parent = nullptr);

    NodesPane& nodes() const { return *m_nodes; }
    ClusterMap& map() const { return *m_map; }
    ConsolePane& messages() const { return *m_messages; }

    /// Shows `pane` and gives it the focus, unless the user has chosen a view without it.
    void showPane(ClusterPane pane);
    /// Like showPane(), at the user's request, which replaces an earlier choice.
    void choosePane(ClusterPane pane);
    /// Hides an empty node filter. Below a map, the latest messages replace the Console's list.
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
    bool isPaneShown(ClusterPane pane) const;
    void updateViews();
    /// Fits the panes to the current number of nodes.
    void fitToNodes();
    /// Divides the height, unless the user has dragged the splitter. A short table gets its rows
    /// and two spare ones, which yield to the first six rows of the Console. A large cluster lowers
    /// the Console. The content of the Console has no effect, so a new row moves nothing.
    void balanceHeights();

    const NodeTableModel& m_nodeModel;
    QSplitter* m_rows;
    NodesPane* m_nodes;
    ClusterMap* m_map;
    ConsolePane* m_messages;
    ViewSwitch* m_viewSwitch;
    bool m_isProjectorMode = false;
    bool m_isSplitterDragged = false;
    /// The number of nodes after connecting or when the editor last opened, so that nothing moves
    /// when a node joins. Unset while connecting. 0 for a new cluster, whose size is still unknown.
    std::optional<int> m_fittedNodeCount;
};

}  // namespace swimscope::gui
