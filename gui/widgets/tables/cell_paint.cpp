#include "gui/widgets/tables/cell_paint.h"

#include <QEvent>
#include <QFontMetrics>
#include <QHeaderView>
#include <QPainter>
#include <QTableView>

#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/type_scale.h"
#include "gui/widgets/style/zoom.h"

namespace swimscope::gui {
namespace {

constexpr int kHeaderHeight = 28;
constexpr int kSlack = 2;
constexpr char kHoverRow[] = "hoverRow";

/// Returns whether the pointer is over the cell's row; Qt itself marks only the hovered cell. The
/// style option has no index until it is initialized, so the row is found by position.
bool isHovered(const QStyleOptionViewItem& option) {
    const auto* table = qobject_cast<const QTableView*>(option.widget);
    if (table == nullptr) {
        return false;
    }
    const QVariant row = table->property(kHoverRow);
    return row.isValid() && row.toInt() >= 0 &&
           row.toInt() == table->rowAt(option.rect.center().y());
}

class HoverTracker final : public QObject {
public:
    explicit HoverTracker(QTableView& table) : QObject(&table), m_table(table) {
        connect(&table, &QTableView::entered, this,
                [this](const QModelIndex& index) { setRow(index.row()); });
        table.viewport()->installEventFilter(this);
    }

protected:
    bool eventFilter(QObject* watched, QEvent* event) override {
        if (event->type() == QEvent::Leave) {
            setRow(-1);
        }
        return QObject::eventFilter(watched, event);
    }

private:
    void setRow(int row) {
        m_table.setProperty(kHoverRow, row);
        m_table.viewport()->update();
    }

    QTableView& m_table;
};

/// Header view that draws the sort indicator next to the column title, in the accent color.
class TableHeader final : public QHeaderView {
public:
    explicit TableHeader(QWidget* parent) : QHeaderView(Qt::Horizontal, parent) {
        setSectionsClickable(true);
    }

protected:
    void paintSection(QPainter* painter, const QRect& rect, int section) const override {
        QHeaderView::paintSection(painter, rect, section);
        if (!isSortIndicatorShown() || section != sortIndicatorSection()) {
            return;
        }
        const QString text = model()->headerData(section, orientation()).toString();
        const int align =
            model()->headerData(section, orientation(), Qt::TextAlignmentRole).toInt();
        const int width = QFontMetrics(fontForRole(FontRole::Small)).horizontalAdvance(text);
        const bool right = align & Qt::AlignRight;
        const double x = right ? rect.right() - kCellPadding - width - kMarkGap - kMarkSize
                               : rect.left() + kCellPadding + width + kMarkGap;
        const double y = rect.center().y() + 0.5;
        const double tip = sortIndicatorOrder() == Qt::AscendingOrder ? -2.5 : 2.5;
        painter->save();
        // Reset the clip region. Drawing the section with a style sheet leaves it empty, which
        // would hide the sort indicator.
        painter->setClipRect(rect);
        painter->setRenderHint(QPainter::Antialiasing);
        painter->setPen(Qt::NoPen);
        painter->setBrush(theme().accent);
        painter->drawPolygon(QPolygonF{{QPointF(x, y - tip), QPointF(x + kMarkSize, y - tip),
                                        QPointF(x + kMarkSize / 2.0, y + tip)}});
        painter->restore();
    }

private:
    static constexpr int kMarkGap = 8;
    static constexpr int kMarkSize = 6;
};

QColor backgroundColor(const QStyleOptionViewItem& option) {
    if (option.state.testFlag(QStyle::State_Selected)) {
        return option.state.testFlag(QStyle::State_Active) ? theme().selection
                                                           : theme().selectionInactive;
    }
    return isHovered(option) ? theme().hover : theme().surface;
}

/// Returns whether the row has keyboard focus but is not selected, for example after tabbing into
/// the table.
bool isUnselectedCurrentRow(const QStyleOptionViewItem& option) {
    const auto* view = qobject_cast<const QAbstractItemView*>(option.widget);
    if (view == nullptr || !view->hasFocus()) {
        return false;
    }
    return !option.state.testFlag(QStyle::State_Selected) &&
           view->currentIndex().row() == option.index.row();
}

int totalWidth(const QVector<TextRun>& runs) {
    int width = 0;
    for (const TextRun& run : runs) {
        width += QFontMetrics(run.font).horizontalAdvance(run.text);
    }
    return width;
}

}  // namespace

void paintRowBackground(QPainter& painter, const QStyleOptionViewItem& option) {
    painter.fillRect(option.rect, backgroundColor(option));
    if (isUnselectedCurrentRow(option)) {
        const QRect row = option.rect;
        painter.setPen(QPen(theme().focus, 2));
        painter.drawLine(row.left(), row.top() + 1, row.right() + 1, row.top() + 1);
        painter.drawLine(row.left(), row.bottom(), row.right() + 1, row.bottom());
    }
}

void paintRuns(QPainter& painter, const QRect& rect, const QVector<TextRun>& runs) {
    int left = rect.left();
    for (const TextRun& run : runs) {
        const int available = rect.right() + 1 - left;
        if (available <= 0) {
            return;
        }
        const QFontMetrics metrics(run.font);
        const QString text = elideText(run.text, run.font, available);
        painter.setFont(run.font);
        painter.setPen(run.color);
        painter.drawText(QRect(left, rect.top(), available, rect.height()),
                         Qt::AlignLeft | Qt::AlignVCenter | Qt::TextSingleLine, text);
        if (text != run.text) {
            return;
        }
        left += metrics.horizontalAdvance(text);
    }
}

void paintRunsRightAligned(QPainter& painter, const QRect& rect, const QVector<TextRun>& runs) {
    // Add a few pixels, because measured text widths are rounded. Otherwise a number that just fits
    // could be elided.
    const int width = qMin(totalWidth(runs) + kSlack, rect.width());
    paintRuns(painter, QRect(rect.right() + 1 - width, rect.top(), width, rect.height()), runs);
}

QRect cellContentRect(const QRect& cell) {
    return cell.adjusted(kCellPadding, 0, -kCellPadding, -1);
}

QSize textCellSize(const QString& text, const QFont& font) {
    return {QFontMetrics(font).horizontalAdvance(text) + kSlack + 2 * kCellPadding,
            scaled(kRowHeight)};
}

void setUpTable(QTableView& table, const QString& objectName) {
    table.setObjectName(objectName);
    table.setHorizontalHeader(new TableHeader(&table));
    new HoverTracker(table);
    table.setShowGrid(false);
    table.setFrameShape(QFrame::NoFrame);
    table.setAlternatingRowColors(false);
    table.setSelectionBehavior(QAbstractItemView::SelectRows);
    table.setEditTriggers(QAbstractItemView::NoEditTriggers);
    table.setHorizontalScrollMode(QAbstractItemView::ScrollPerPixel);
    table.setWordWrap(false);
    table.setMouseTracking(true);
    table.setTabKeyNavigation(false);
    table.verticalHeader()->hide();
    table.verticalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    table.verticalHeader()->setMinimumSectionSize(18);
    table.verticalHeader()->setDefaultSectionSize(scaled(kRowHeight));
    QHeaderView* header = table.horizontalHeader();
    header->setObjectName(objectName + QStringLiteral("Header"));
    header->setDefaultAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    header->setHighlightSections(false);
    header->setStretchLastSection(true);
    setScaledHeight(*header, kHeaderHeight);
    header->setFont(fontForRole(FontRole::Small));
    header->setMinimumSectionSize(40);
    QObject::connect(&Zoom::instance(), &Zoom::changed, &table, [&table](double ratio) {
        table.verticalHeader()->setDefaultSectionSize(scaled(kRowHeight));
        QHeaderView* columns = table.horizontalHeader();
        for (int column = 0; column < columns->count(); ++column) {
            if (!columns->isSectionHidden(column)) {
                columns->resizeSection(column, qRound(columns->sectionSize(column) * ratio));
            }
        }
    });
}

void RowDelegate::paint(QPainter* painter, const QStyleOptionViewItem& option,
                        const QModelIndex& index) const {
    painter->save();
    QStyleOptionViewItem background = option;
    background.state &= ~QStyle::State_HasFocus;
    background.index = index;
    paintRowBackground(*painter, background);
    if (isRecentlyChanged(index)) {
        painter->fillRect(option.rect.adjusted(0, 0, 0, -1), theme().warningTint);
    }
    paintContent(*painter, cellContentRect(option.rect), index);
    painter->restore();
}

QSize RowDelegate::sizeHint(const QStyleOptionViewItem&, const QModelIndex& index) const {
    return textCellSize(index.data(Qt::DisplayRole).toString(), fontForRole(FontRole::Body));
}

void RowDelegate::paintContent(QPainter& painter, const QRect& content,
                               const QModelIndex& index) const {
    const QVector<TextRun> run{
        {index.data(Qt::DisplayRole).toString(), theme().text, fontForRole(FontRole::Body)}};
    const bool right = index.data(Qt::TextAlignmentRole).toInt() & Qt::AlignRight;
    if (right) {
        paintRunsRightAligned(painter, content, run);
    } else {
        paintRuns(painter, content, run);
    }
}

}  // namespace swimscope::gui

#include "moc_cell_paint.cpp"
