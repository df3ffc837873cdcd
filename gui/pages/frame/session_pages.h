#pragma once

#include <QWidget>
#include <optional>

#include "gui/models/common/node_name.h"
#include "gui/pages/frame/tab.h"

class QMenu;
class QStackedWidget;

namespace swimscope::gui {

class DecodingModel;
class ClusterPage;
class ComparePage;
class Inspector;
class OverviewView;
class MemberViewsModel;
class FindingsModel;
class HistoryModel;
class ConnectivityModel;
class ConsoleModel;
class ConsolePane;
class NodesPane;
class NoResponseView;
class NodeTableModel;
class TimelinePage;
class PacketLogModel;
class PacketsPage;
class Page;
class RowMenu;
class SessionStatus;
class TablePage;

/// The models that the pages display. All of them must outlive the pages.
struct PageModels {
    NodeTableModel& nodes;
    MemberViewsModel& memberViews;
    ConnectivityModel& connectivity;
    FindingsModel& findings;
    ConsoleModel& console;
    PacketLogModel& packets;
    const SessionStatus& status;
    HistoryModel& history;
    DecodingModel& decoding;
};

/// Central area of the window during a session: the current page and the inspector. It
/// connects the pages to each other, and keeps the selected node the same on all of them.
class SessionPages final : public QWidget {
    Q_OBJECT

public:
    explicit SessionPages(const PageModels& models, QWidget* parent = nullptr);

    TimelinePage& timeline() { return *m_timeline; }
    ClusterPage& cluster() { return *m_cluster; }
    NodesPane& nodes();
    ComparePage& compare() { return *m_compare; }
    ConsolePane& messages();
    PacketsPage& packets() { return *m_packets; }
    Inspector& inspector() { return *m_inspector; }
    OverviewView& overview() { return *m_overview; }
    NoResponseView& noResponse() { return *m_noResponse; }
    /// Shows noResponse() instead of the current page and the inspector.
    void setNoResponseVisible(bool visible);
    /// Focuses the current page, or the editor that replaces it.
    void focusMainView();
    /// Discards the filters, selections and other choices that concern one cluster.
    void resetViews();
    /// Inserts the time bar below the pages.
    void addTimeBar(QWidget* bar);
    void setCurrentTab(Tab tab);
    Tab currentTab() const;
    Page& currentPage() const;
    /// Returns the current page or its focused pane.
    TablePage& currentTablePage() const;

    void selectNode(const std::optional<NodeName>& name);
    /// Selects those of `names` that the cluster still has, even if a filter hides them. The
    /// inspector shows the first one.
    void selectNodes(const NodeNames& names);
    /// Returns to the overview.
    void clearSelection();
    bool isInspectingOverview() const;
    bool isInspectingMessage() const;

Q_SIGNALS:
    /// Emitted when NodesPane::selectedNode() may have changed.
    void selectedNodeChanged();
    /// Emitted when the user selects a finding in the overview.
    void findingRequested(const QString& id);
    /// Emitted to show the list of all incidents.
    void incidentListRequested();
    /// Emitted to let the receiver add its actions to the context menu of a row of `page`.
    void rowMenuAboutToShow(QMenu* menu, const swimscope::gui::TablePage* page);

private:
    void connectSelection();
    void updateInspector();

    const NodeTableModel& m_nodeModel;
    ClusterPage* m_cluster;
    TimelinePage* m_timeline;
    ComparePage* m_compare;
    PacketsPage* m_packets;
    RowMenu* m_rowMenu;
    QStackedWidget* m_stack;
    OverviewView* m_overview;
    Inspector* m_inspector;
    NoResponseView* m_noResponse;
};

}  // namespace swimscope::gui
