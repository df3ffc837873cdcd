#pragma once

#include <QVariantMap>
#include <map>

#include "engine/events/capabilities.h"
#include "gui/pages/cluster/pane_layout.h"
#include "gui/pages/page.h"

class QBoxLayout;
class QLabel;
class QPushButton;
class QSplitter;
class QTabBar;
class QToolButton;

namespace swimscope::gui {

class ConsoleModel;
class ConsolePane;
class NodesPane;
class NodeTableModel;
class TablePage;

/// The Cluster page: the map and the node table above the messages, or three tabs in a small
/// window. A line below the map has the hidden panes, the selected node and the statistics. The
/// height of that line is fixed, so a selection never moves the nodes of the map.
class ClusterPage final : public Page {
    Q_OBJECT

public:
    ClusterPage(NodeTableModel& nodeModel, ConsoleModel& consoleModel, QWidget* parent = nullptr);
    ~ClusterPage() override;

    NodesPane& nodes() const { return *m_nodes; }
    ConsolePane& messages() const { return *m_messages; }
    /// Fills the map's pane. `controls` is placed in the header.
    void setMap(QWidget* map, QWidget* controls);
    void setStatistics(QWidget* statistics);
    void setSelectionSummary(QWidget* summary);

    /// Makes `pane` visible and gives it the focus.
    void showPane(ClusterPane pane);
    /// Like showPane(), for the node table, unless the map is the only visible view of the nodes.
    void showNodes();
    /// Returns the target of Copy and Export. The map shares the rows of the node table.
    TablePage& currentTable() const;
    void focusMainView() override;
    void focusFilter() override;

    /// Shows the panes as tabs, even if the page has space for all of them.
    void setCompact(bool isCompact);
    /// Expands the Console without moving the focus or changing the tab.
    void openConsole();
    /// Hides what the source does not provide.
    void setCapabilities(const events::Capabilities& capabilities);
    QVariantMap saveLayout() const;
    void restoreLayout(const QVariantMap& state);

private:
    struct PaneWidgets {
        QWidget* content = nullptr;
        QWidget* mainView = nullptr;
        QLabel* title = nullptr;
        /// Contains `collapse` and `maximize`.
        QWidget* buttons = nullptr;
        QToolButton* collapse = nullptr;
        QToolButton* maximize = nullptr;
        /// Represents the pane while it is hidden.
        QPushButton* expand = nullptr;
    };

    QWidget* makeMapPane();
    /// Adds the title and the buttons of a pane to its `header`.
    void addPane(ClusterPane pane, QWidget* content, QWidget* mainView, QBoxLayout& header);
    /// Moves the buttons of the Nodes pane to the header of the table or of the details.
    void followNodesView();
    void trackFocus(const QWidget* focused);
    void updateTabbed();
    void placeStatistics();
    void applyLayout();
    void updateUnreadCount();
    void updateFilteredCount(const NodeTableModel& nodes);
    /// Sets the text of the tab and of the button that represent a hidden pane.
    void setPaneCaption(ClusterPane pane, const QString& text);

    const ConsoleModel& m_consoleModel;
    PaneLayout m_layout;
    std::map<ClusterPane, PaneWidgets> m_panes;
    NodesPane* m_nodes;
    ConsolePane* m_messages;
    QFrame* m_tabLine;
    QTabBar* m_tabs;
    QSplitter* m_rows;
    QSplitter* m_columns;
    QBoxLayout* m_mapHeader;
    QFrame* m_infoLine;
    QBoxLayout* m_expandButtons;
    QWidget* m_summarySlot;
    QWidget* m_statisticsSlot;
    bool m_isCompact = false;
};

}  // namespace swimscope::gui
