#pragma once

#include <QObject>
#include <QString>
#include <QStringList>

#include "gui/views/view_rail.h"

class QAbstractButton;
class QAbstractScrollArea;
class QMenu;

namespace swimscope::gui {

class BeliefsModel;
class NodeTableModel;
class SessionStatus;
class TablePage;
struct DeadNodes;
struct NodeRecord;

/// The menu of a row, the same on every page: what can be done with the members that the row is
/// about, then with the row. Opens by a right click, the menu key and Shift+F10, and Ctrl+C copies.
/// What cannot be done says why.
class RowMenu final : public QObject {
    Q_OBJECT

public:
    RowMenu(const NodeTableModel& nodes, const BeliefsModel& beliefs, const SessionStatus& status,
            QObject* parent);
    /// `view` shows the rows of `page`, which is `place`.
    void serve(QAbstractScrollArea& view, TablePage& page, ViewRail::View place);
    enum class Form { Text, Json };
    /// The chosen rows into the clipboard; it stays as it is when there are none.
    static void copyRows(const TablePage& page, Form form);
    /// Sets the text and tooltip of an Acknowledge button. Hides it if `nodes` is empty.
    static void updateAcknowledgeButton(QAbstractButton& button, const DeadNodes& nodes);

Q_SIGNALS:
    void detailsRequested(const QString& member);
    void nodeRequested(const QString& member);
    void beliefsRequested(const QString& member);
    /// To read its table now.
    void peekRequested(const QString& member);
    void pingRequested(const QString& member);
    void messageRequested(const QString& member);
    void killRequested(const QString& member);
    void restartRequested(const QString& member);
    void acknowledgeRequested(const QStringList& nodes, bool acknowledged);

private:
    using Request = void (RowMenu::*)(const QString&);

    void open(QAbstractScrollArea& view, TablePage& page, ViewRail::View place, const QPoint& at);
    void addMember(QMenu& menu, const QString& member, ViewRail::View place);
    /// Adds Acknowledge and its undo for the dead nodes among `members`, where they apply.
    void addAcknowledge(QMenu& menu, const QStringList& members);
    static QString acknowledgeTip();
    void addRow(QMenu& menu, TablePage& page) const;
    static QString noAddress();
    QString noSession() const;
    /// Why it cannot be done with this node; empty when it can.
    QString whyNoPeek(const NodeRecord& node) const;
    QString whyNoPing(const NodeRecord& node) const;
    QString whyNoMessage(const NodeRecord& node) const;

    const NodeTableModel& m_nodes;
    const BeliefsModel& m_beliefs;
    const SessionStatus& m_status;
};

}  // namespace swimscope::gui
