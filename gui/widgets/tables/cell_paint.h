#pragma once

#include <QColor>
#include <QFont>
#include <QRect>
#include <QString>
#include <QStyledItemDelegate>
#include <QVector>

class QPainter;
class QStyleOptionViewItem;
class QTableView;

namespace swimscope::gui {

/// A run of text in one color and font. Table cells are painted from a list of runs.
struct TextRun {
    QString text;
    QColor color;
    QFont font;
};

inline constexpr int kRowHeight = 26;
inline constexpr int kCellPadding = 8;

/// Paints a row's selection or hover tint, and marks a focused row that is not selected.
void paintRowBackground(QPainter& painter, const QStyleOptionViewItem& option);
/// Paints the runs left-aligned on one baseline. Text that does not fit is shortened with
/// elideText().
void paintRuns(QPainter& painter, const QRect& rect, const QVector<TextRun>& runs);
/// Like paintRuns(), but right-aligned.
void paintRunsRightAligned(QPainter& painter, const QRect& rect, const QVector<TextRun>& runs);
/// Returns the cell's rectangle without its padding.
QRect cellContentRect(const QRect& cell);
/// Returns the size of a cell that shows `text` without eliding it.
QSize textCellSize(const QString& text, const QFont& font);
/// Applies the common table setup: no grid, no alternating row colors, fixed row height, whole-row
/// selection and a subdued header.
void setUpTable(QTableView& table, const QString& objectName);

/// Paints plain-text rows in the application's style. Base class for delegates with richer content.
class RowDelegate : public QStyledItemDelegate {
    Q_OBJECT

public:
    using QStyledItemDelegate::QStyledItemDelegate;
    void paint(QPainter* painter, const QStyleOptionViewItem& option,
               const QModelIndex& index) const override;
    QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override;

protected:
    /// Returns true if the value changed recently, in which case the cell is highlighted.
    virtual bool isRecentlyChanged(const QModelIndex&) const { return false; }
    /// Paints the cell's content over the already painted background.
    virtual void paintContent(QPainter& painter, const QRect& content,
                              const QModelIndex& index) const;
};

}  // namespace swimscope::gui
