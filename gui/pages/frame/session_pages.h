#pragma once

#include <QWidget>

class QStackedWidget;

namespace swimscope::gui {

class ClusterPage;
class MemberViewsModel;
class MemberViewsPage;
class FindingsModel;
class FindingsPage;
class HistoryModel;
class ConnectivityModel;
class ConnectivityPage;
class ConsoleModel;
class ConsolePane;
class NodesPane;
class NodeTableModel;
class TimelinePage;
class PacketLogModel;
class PacketsPage;
class Page;
class RowMenu;
class SelectionSummary;
class SessionStatus;
class StatePage;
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
};

/// Central area of the window during a session: the current page and the summary of
/// the selected node.
class SessionPages final : public QWidget {
    Q_OBJECT

public:
    explicit SessionPages(const PageModels& models, QWidget* parent = nullptr);

    TimelinePage& timeline();
    ClusterPage& cluster() { return *m_cluster; }
    NodesPane& nodes();
    MemberViewsPage& memberViews() { return *m_memberViews; }
    ConnectivityPage& connectivity() { return *m_connectivity; }
    StatePage& state() { return *m_state; }
    FindingsPage& findings() { return *m_findings; }
    ConsolePane& messages();
    PacketsPage& packets() { return *m_packets; }
    SelectionSummary& selectionSummary() { return *m_selectionSummary; }
    RowMenu& rowMenu() { return *m_rowMenu; }
    /// Inserts the time bar below the pages.
    void addTimeBar(QWidget* bar);
    /// Shows a page. `view` is a value of SideBar::View.
    void setCurrentIndex(int view);
    int currentIndex() const;
    Page& currentPage() const;
    /// Returns the current page or its focused pane, or null if it is not a TablePage.
    TablePage* currentTablePage() const;

private:
    ClusterPage* m_cluster;
    MemberViewsPage* m_memberViews;
    ConnectivityPage* m_connectivity;
    StatePage* m_state;
    FindingsPage* m_findings;
    PacketsPage* m_packets;
    RowMenu* m_rowMenu;
    QStackedWidget* m_stack;
    SelectionSummary* m_selectionSummary;
};

}  // namespace swimscope::gui
