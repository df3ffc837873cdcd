#pragma once

#include <QWidget>

class QPushButton;
class QStackedWidget;

namespace swimscope::gui {

class MemberViewsModel;
class MemberViewsPage;
class EventLogModel;
class EventsPage;
class FailureBanner;
class FindingsModel;
class FindingsPage;
class ConnectivityModel;
class ConnectivityPage;
class MessageLogModel;
class MessagesPage;
class NodesPage;
class NodeTableModel;
class RowMenu;
class SelectionSummary;
class SessionStatus;
class TablePage;

/// What the pages show; all of it outlives them.
struct PageModels {
    NodeTableModel& nodes;
    MemberViewsModel& memberViews;
    ConnectivityModel& connectivity;
    FindingsModel& findings;
    EventLogModel& events;
    MessageLogModel& messages;
    const SessionStatus& status;
};

/// The middle of the window during a session: notice, the chosen view, the line about the selected
/// node, and the bar that opens the console.
class SessionPages final : public QWidget {
    Q_OBJECT

public:
    explicit SessionPages(const PageModels& models, QWidget* parent = nullptr);

    NodesPage& nodes() { return *m_nodes; }
    MemberViewsPage& memberViews() { return *m_memberViews; }
    ConnectivityPage& connectivity() { return *m_connectivity; }
    FindingsPage& findings() { return *m_findings; }
    EventsPage& events() { return *m_events; }
    MessagesPage& messages() { return *m_messages; }
    SelectionSummary& summary() { return *m_summary; }
    FailureBanner& failure() { return *m_failure; }
    RowMenu& rowMenu() { return *m_rowMenu; }
    /// The parent for further views. A widget that changes its parent is styled anew with all that
    /// is in it, so that a page made elsewhere costs much of the program's start.
    QStackedWidget& views() { return *m_stack; }
    /// Behind those that are there; its number is the next one of SideBar::View.
    void addView(QWidget* view);
    /// A value of SideBar::View.
    void setView(int view);
    int view() const;
    QWidget* current() const;
    /// The shown view; null when it has no rows.
    TablePage* table() const;
    /// Without the lines below the view.
    void setFooterHidden(bool hidden);
    /// Gives the keyboard to what the shown view is about.
    void focusView();
    void setConsoleOpen(bool open);

Q_SIGNALS:
    void consoleRequested();

private:
    QWidget* makeConsoleBar();
    void retranslate();

    NodesPage* m_nodes;
    MemberViewsPage* m_memberViews;
    ConnectivityPage* m_connectivity;
    FindingsPage* m_findings;
    EventsPage* m_events;
    MessagesPage* m_messages;
    RowMenu* m_rowMenu;
    FailureBanner* m_failure;
    QStackedWidget* m_stack;
    SelectionSummary* m_summary;
    bool m_footerHidden = false;
    bool m_consoleIsOpen = false;
    QWidget* m_consoleBar;
    QPushButton* m_consoleButton;
    QPushButton* m_consoleOpen;
};

}  // namespace swimscope::gui
