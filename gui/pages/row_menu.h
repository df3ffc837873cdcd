#pragma once

#include <QObject>
#include <QString>

class QAbstractButton;
class QAbstractScrollArea;
class QMenu;

namespace swimscope::gui {

class TablePage;
struct Acknowledgment;

/// Context menu for table rows, shared by all pages. It lists actions for the row's nodes, followed
/// by actions for the row itself. It opens on a right click, the menu key or Shift+F10; Ctrl+C
/// copies the selection. Disabled actions explain the reason.
class RowMenu final : public QObject {
    Q_OBJECT

public:
    explicit RowMenu(QObject* parent);
    /// Installs the menu on `view`, which shows the rows of `page`.
    void attach(QAbstractScrollArea& view, TablePage& page);
    enum class CopyFormat { Text, Json };
    /// Copies the selected rows to the clipboard. Leaves the clipboard unchanged if no row is
    /// selected.
    static void copyRows(const TablePage& page, CopyFormat format);
    /// Sets the text and tooltip of an Acknowledge button. Hides it without a finding.
    static void updateAcknowledgeButton(QAbstractButton& button, const Acknowledgment& state);
    static QString acknowledgeToolTip(bool isOnlyInHistory);
    /// Prepares text received from a peer for a menu: escapes mnemonics and elides the text.
    static QString toItemText(const QMenu& menu, const QString& text);

Q_SIGNALS:
    /// Emitted with the empty menu, so that the receiver can add the actions for the row's nodes.
    void aboutToShow(QMenu* menu, const swimscope::gui::TablePage* page);

private:
    void open(QAbstractScrollArea& view, TablePage& page, const QPoint& at);
    void addRowActions(QMenu& menu, TablePage& page) const;
};

}  // namespace swimscope::gui
