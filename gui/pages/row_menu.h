#pragma once

#include <QObject>
#include <QString>
#include <QStringList>

#include "gui/pages/frame/side_bar.h"

class QAbstractButton;
class QAbstractScrollArea;
class QMenu;

namespace swimscope::gui {

class LabModel;
class MemberViewsModel;
class NodeTableModel;
class SessionStatus;
class TablePage;
struct DeadNodes;
struct NodeRecord;

/// Context menu for table rows, shared by all pages. It lists actions for the row's nodes, followed
/// by actions for the row itself. It opens on a right click, the menu key or Shift+F10; Ctrl+C
/// copies the selection. Disabled actions explain the reason.
class RowMenu final : public QObject {
    Q_OBJECT

public:
    RowMenu(const NodeTableModel& nodes, const MemberViewsModel& memberViews,
            const SessionStatus& status, const LabModel& lab, QObject* parent);
    /// Installs the menu on `view`, which shows the rows of `page`. `pageId` identifies that page
    /// in the sidebar.
    void attach(QAbstractScrollArea& view, TablePage& page, SideBar::View pageId);
    enum class CopyFormat { Text, Json };
    /// Copies the selected rows to the clipboard. Leaves the clipboard unchanged if no row is
    /// selected.
    static void copyRows(const TablePage& page, CopyFormat format);
    /// Sets the text and tooltip of an Acknowledge button. Hides it if `nodes` is empty.
    static void updateAcknowledgeButton(QAbstractButton& button, const DeadNodes& nodes);

Q_SIGNALS:
    void detailsRequested(const QString& member);
    void nodeRequested(const QString& member);
    void memberViewsRequested(const QString& member);
    /// Emitted to fetch the node's member list now.
    void fetchMemberListRequested(const QString& member);
    void pingRequested(const QString& member);
    void messageRequested(const QString& member);
    void killRequested(const QString& member);
    void restartRequested(const QString& member);
    void acknowledgeRequested(const QStringList& nodes, bool acknowledged);

private:
    using Request = void (RowMenu::*)(const QString&);

    void open(QAbstractScrollArea& view, TablePage& page, SideBar::View pageId, const QPoint& at);
    void addNodeActions(QMenu& menu, const QString& member, SideBar::View pageId);
    /// Adds the Acknowledge action if `members` includes unacknowledged dead nodes. Adds the Undo
    /// acknowledgment action if it includes acknowledged dead nodes.
    void addAcknowledgeActions(QMenu& menu, const QStringList& members);
    static QString acknowledgeToolTip();
    void addRowActions(QMenu& menu, TablePage& page) const;
    static QString unknownAddressMessage();
    QString noSessionReason() const;
    /// Each returns why the action is unavailable for `node`, or an empty string if it is
    /// available.
    QString fetchDisabledReason(const NodeRecord& node) const;
    QString pingDisabledReason(const NodeRecord& node) const;
    QString messageDisabledReason(const NodeRecord& node) const;

    const NodeTableModel& m_nodes;
    const MemberViewsModel& m_memberViews;
    const SessionStatus& m_status;
    const LabModel& m_lab;
};

}  // namespace swimscope::gui
