#include "gui/widgets/tables/matrix_view.h"

#include <QAccessible>
#include <QHelpEvent>
#include <QKeyEvent>
#include <QPainter>
#include <QScrollBar>
#include <QToolTip>
#include <algorithm>
#include <cmath>

#include "gui/models/common/text_format.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/type_scale.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/tables/matrix_accessible.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

constexpr QSize kMinCellSize{24, 19};
constexpr int kBreakGap = 10;
constexpr int kMargin = 14;
/// Longer row names and slanted headers are elided unless the cells leave space for them.
constexpr int kBaseNameWidth = 150;
constexpr int kBaseHeaderWidth = 110;
/// Column width that has priority over long row names.
constexpr int kPreferredCellWidth = 48;
constexpr int kNoteHeight = 17;
constexpr int kNoteWidth = 64;
constexpr int kAxisTitleHeight = 18;
constexpr double kHeaderAngle = 60;
constexpr int kHeaderMargin = 14;
/// Maximum number of row or column names whose width is measured to size the margins.
constexpr int kMeasuredNames = 400;

}  // namespace

MatrixView::MatrixView(MatrixModel& model, QWidget* parent)
    : QAbstractScrollArea(parent), m_cells(model), m_selection(&model) {
    installMatrixAccessible();
    setFrameShape(QFrame::NoFrame);
    setFocusPolicy(Qt::StrongFocus);
    setMouseTracking(true);
    viewport()->setMouseTracking(true);
    onWidgetEvents(*this, {QEvent::FocusIn, QEvent::FocusOut}, [this] { viewport()->update(); });
    viewport()->setBackgroundRole(QPalette::Base);
    connect(&Zoom::instance(), &Zoom::changed, this, &MatrixView::rebuild);
    connect(&ThemeNotifier::instance(), &ThemeNotifier::changed, viewport(),
            qOverload<>(&QWidget::update));
}

QColor MatrixView::rowNoteColor(int) const {
    return theme().text2;
}

void MatrixView::setAxisTitles(const QString& rowTitle, const QString& columnTitle) {
    m_rows.title = rowTitle;
    m_columns.title = columnTitle;
}

void MatrixView::setGroupBreaks(std::vector<int> rowBreaks, std::vector<int> columnBreaks,
                                int rowGap) {
    m_rows.breaks = std::move(rowBreaks);
    m_rows.gap = std::max(rowGap, kBreakGap);
    m_columns.breaks = std::move(columnBreaks);
    m_columns.gap = kBreakGap;
}

void MatrixView::rebuild() {
    updateMetrics();
    m_hovered = {-1, -1};
    updateScrollRanges();
    updateAccessibleDescription();
    viewport()->update();
}

void MatrixView::updateMetrics() {
    const QFontMetrics body(fontForRole(FontRole::BodyStrong));
    const QFontMetrics small(fontForRole(FontRole::Small));
    int name = small.horizontalAdvance(columnNoteTitle());
    int note = 0;
    for (int row = 0; row < std::min(rows(), kMeasuredNames); ++row) {
        name = std::max(name, body.horizontalAdvance(rowName(row).escaped()));
        note = std::max(note, small.horizontalAdvance(rowNote(row)));
    }
    int header = 0;
    for (int column = 0; column < std::min(columns(), kMeasuredNames); ++column) {
        header = std::max(header, body.horizontalAdvance(columnName(column).escaped()));
    }
    m_margins.notes = rowNoteTitle().isEmpty() ? 0 : std::max(note + 16, scaled(kNoteWidth));

    const auto fitPitch = [](int available, const Axis& axis, int count, int minimum, int maximum) {
        const int gaps = static_cast<int>(axis.breaks.size()) * axis.gap;
        return std::clamp((available - gaps) / std::max(count, 1), minimum,
                          std::max(minimum, maximum));
    };
    const QSize minimum{scaled(kMinCellSize.width()), scaled(kMinCellSize.height())};
    const QSize maximum{scaled(maxCellSize().width()), scaled(maxCellSize().height())};
    // The size without scroll bars, so that a scroll bar cannot change the margins that caused it.
    const QSize maxViewport = maximumViewportSize().shrunkBy({kMargin, kMargin, kMargin, kMargin});
    const int freeWidth =
        maxViewport.width() - m_margins.notes - columns() * scaled(kPreferredCellWidth);
    m_margins.names = std::min(
        name + 12, std::max(scaled(kBaseNameWidth), std::min(freeWidth, maxViewport.width() / 2)));
    const int availableWidth = viewport()->width() - gridOrigin().x() - kMargin - m_margins.notes;
    m_columns.pitch =
        fitPitch(availableWidth, m_columns, columns(), minimum.width(),
                 maximum.isEmpty() ? 0 : std::max(maximum.width(), header + kHeaderMargin));
    m_margins.upright = header + kHeaderMargin <= m_columns.pitch;
    m_margins.headers = body.height() + 2;
    if (!m_margins.upright) {
        m_rows.pitch = std::max(minimum.height(), maximum.height());
        const int freeHeight = maxViewport.height() - gridOrigin().y() - m_rows.offsetOf(rows());
        m_margins.headerLength = std::min(
            header + 1,
            std::max(scaled(kBaseHeaderWidth), std::min(freeHeight, maxViewport.height() / 2)));
        m_margins.headers +=
            static_cast<int>(m_margins.headerLength * std::sin(kHeaderAngle * M_PI / 180));
        m_columns.pitch = fitPitch(availableWidth - m_margins.overhang(), m_columns, columns(),
                                   minimum.width(), maximum.width());
    }
    const int availableHeight = viewport()->height() - gridOrigin().y() - kMargin;
    m_rows.pitch = fitPitch(availableHeight, m_rows, rows(), minimum.height(), maximum.height());
}

int MatrixView::Margins::overhang() const {
    return upright ? 0 : std::max(0, headers * 6 / 10 - notes);
}

QPoint MatrixView::gridOrigin() const {
    const int note = columnNoteTitle().isEmpty() ? 4 : scaled(kNoteHeight);
    return {kMargin + m_rows.titleHeight() + m_margins.names,
            kMargin + m_columns.titleHeight() + m_margins.headers + note};
}

QRect MatrixView::cellsArea() const {
    const QPoint start = gridOrigin();
    return {start.x() - 3, start.y() - 3, viewport()->width() - start.x() + 3 - m_margins.notes,
            viewport()->height() - start.y() + 3};
}

int MatrixView::Axis::titleHeight() const {
    return title.isEmpty() ? 0 : scaled(kAxisTitleHeight);
}

int MatrixView::Axis::offsetOf(int index) const {
    const auto before = std::upper_bound(breaks.begin(), breaks.end(), index) - breaks.begin();
    return index * pitch + static_cast<int>(before) * gap;
}

int MatrixView::Axis::indexAt(int offset, int count) const {
    if (offset < 0) {
        return -1;
    }
    int gaps = 0;
    for (const int at : breaks) {
        const int start = at * pitch + (gaps + 1) * gap;
        if (offset < start) {
            // An offset inside a gap maps to the last index before the gap.
            return std::min({offset - gaps * gap, at * pitch - 1}) / pitch;
        }
        ++gaps;
    }
    const int index = (offset - gaps * gap) / pitch;
    return index < count ? index : -1;
}

QRect MatrixView::cellRect(int row, int column) const {
    const QSize size = cellSize();
    return {QPoint(m_columns.offsetOf(column) - horizontalScrollBar()->value(),
                   m_rows.offsetOf(row) - verticalScrollBar()->value()) +
                gridOrigin(),
            size};
}

QPoint MatrixView::cellAt(const QPoint& pos) const {
    if (!cellsArea().contains(pos)) {
        return {-1, -1};
    }
    const QPoint inside =
        pos - gridOrigin() + QPoint(horizontalScrollBar()->value(), verticalScrollBar()->value());
    const int column = m_columns.indexAt(inside.x(), columns());
    const int row = m_rows.indexAt(inside.y(), rows());
    return row < 0 || column < 0 ? QPoint(-1, -1) : QPoint(column, row);
}

void MatrixView::updateScrollRanges() {
    const QSize size = cellSize();
    const int wide = m_columns.offsetOf(columns());
    const int high = m_rows.offsetOf(rows()) + kMargin;
    const QRect area = cellsArea();
    const int availableWidth = area.width() - 3;
    const int availableHeight = area.height() - 3;
    horizontalScrollBar()->setRange(0, std::max(0, wide + m_margins.overhang() - availableWidth));
    verticalScrollBar()->setRange(0, std::max(0, high - availableHeight));
    horizontalScrollBar()->setPageStep(availableWidth);
    verticalScrollBar()->setPageStep(availableHeight);
    horizontalScrollBar()->setSingleStep(size.width());
    verticalScrollBar()->setSingleStep(size.height());
}

void MatrixView::resizeEvent(QResizeEvent* event) {
    QAbstractScrollArea::resizeEvent(event);
    updateMetrics();
    updateScrollRanges();
}

QRect MatrixView::visibleCells() const {
    if (rows() == 0 || columns() == 0) {
        return {};
    }
    const QSize size = cellSize();
    const QRect area = cellsArea();
    const int left = std::max(0, m_columns.indexAt(horizontalScrollBar()->value(), columns()));
    const int top = std::max(0, m_rows.indexAt(verticalScrollBar()->value(), rows()));
    const int right = std::min(columns() - 1, left + area.width() / size.width() + 1);
    const int bottom = std::min(rows() - 1, top + area.height() / size.height() + 1);
    return {QPoint(left, top), QPoint(right, bottom)};
}

void MatrixView::paintEvent(QPaintEvent*) {
    QPainter painter(viewport());
    painter.fillRect(viewport()->rect(), theme().surface);
    if (rows() == 0 || columns() == 0) {
        return;
    }
    const QRect area = cellsArea();
    const QRect visible = visibleCells();
    paintHighlightBands(painter);
    painter.save();
    painter.setClipRect(area);
    for (int row = visible.top(); row <= visible.bottom(); ++row) {
        for (int column = visible.left(); column <= visible.right(); ++column) {
            paintCell(painter, cellRect(row, column), row, column);
        }
    }
    paintOverlay(painter);
    if (hasSelection()) {
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setBrush(Qt::NoBrush);
        painter.setPen(QPen(theme().focus, hasFocus() ? 2 : 1.5));
        painter.drawRoundedRect(QRectF(cellRect(selectedRow(), selectedColumn())), 3, 3);
    } else if (hasFocus()) {
        painter.setBrush(Qt::NoBrush);
        painter.setPen(QPen(theme().focus, 1, Qt::DotLine));
        painter.drawRect(cellRect(visible.top(), visible.left()).adjusted(0, 0, -1, -1));
    }
    painter.restore();
    paintRowNames(painter, visible.top(), visible.bottom());
    paintColumnHeaders(painter, visible.left(), visible.right());
    paintAxisTitles(painter);
}

void MatrixView::paintAxisTitles(QPainter& painter) const {
    const QRect cells = cellRect(0, 0).united(cellRect(rows() - 1, columns() - 1)) & cellsArea();
    constexpr int kFlags = Qt::AlignCenter | Qt::TextDontClip;
    painter.save();
    painter.setFont(fontForRole(FontRole::SmallStrong));
    painter.setPen(theme().text2);
    painter.drawText(QRect(cells.left(), kMargin / 2, cells.width(), m_columns.titleHeight()),
                     kFlags, m_columns.title);
    painter.translate(QPoint(kMargin / 2, cells.bottom()));
    painter.rotate(-90);
    painter.drawText(QRect(0, 0, cells.height(), m_rows.titleHeight()), kFlags, m_rows.title);
    painter.restore();
}

void MatrixView::paintHighlightBands(QPainter& painter) const {
    const QPoint at = m_hovered.x() >= 0 ? m_hovered : QPoint(selectedColumn(), selectedRow());
    if (at.x() < 0) {
        return;
    }
    const QRect cell = cellRect(at.y(), at.x());
    const QRect area = cellsArea();
    const QRect last = cellRect(rows() - 1, columns() - 1);
    const int right = std::min(last.right() + m_margins.notes, viewport()->width());
    if (cell.bottom() >= area.top()) {
        painter.fillRect(
            QRect(QPoint(kMargin / 2 + m_rows.titleHeight(), std::max(cell.top(), area.top())),
                  QPoint(right, cell.bottom())),
            theme().band);
    }
    if (cell.right() >= area.left() && cell.left() <= area.right()) {
        painter.fillRect(QRect(QPoint(std::max(cell.left(), area.left()), area.top() - kNoteHeight),
                               QPoint(cell.right(), std::min(last.bottom(), area.bottom()))),
                         theme().band);
    }
}

void MatrixView::paintRowNames(QPainter& painter, int first, int last) const {
    const QRect area = cellsArea();
    const QRect lastCell = cellRect(0, columns() - 1);
    const int nameLeft = kMargin + m_rows.titleHeight();
    const int noteLeft = std::min(lastCell.right() + 4, area.right());
    painter.save();
    painter.setClipRect(QRect(0, area.top(), viewport()->width(), area.height()));
    for (int row = first; row <= last; ++row) {
        const QRect cell = cellRect(row, 0);
        if (cell.top() > area.bottom()) {
            break;
        }
        const bool strong = row == selectedRow() || row == m_hovered.y();
        const QFont font = fontForRole(strong ? FontRole::BodyStrong : FontRole::Body);
        painter.setFont(font);
        painter.setPen(theme().text);
        painter.drawText(QRect(nameLeft, cell.top(), m_margins.names - 8, cell.height()),
                         Qt::AlignRight | Qt::AlignVCenter | Qt::TextSingleLine,
                         elideMiddle(rowName(row).escaped(), font, m_margins.names - 8));
        if (m_margins.notes > 0) {
            painter.setFont(fontForRole(FontRole::Small));
            painter.setPen(rowNoteColor(row));
            painter.drawText(QRect(noteLeft, cell.top(), m_margins.notes - 8, cell.height()),
                             Qt::AlignRight | Qt::AlignVCenter, rowNote(row));
        }
    }
    painter.restore();
    painter.setFont(fontForRole(FontRole::Small));
    painter.setPen(theme().text2);
    const int line = gridOrigin().y() - scaled(kNoteHeight) - 2;
    painter.drawText(QRect(nameLeft, line, m_margins.names - 8, scaled(kNoteHeight)),
                     Qt::AlignRight | Qt::AlignVCenter, columnNoteTitle());
    painter.drawText(QRect(noteLeft, line, m_margins.notes - 8, scaled(kNoteHeight)),
                     Qt::AlignRight | Qt::AlignVCenter, rowNoteTitle());
}

void MatrixView::paintColumnHeaders(QPainter& painter, int first, int last) const {
    const QRect area = cellsArea();
    const int note = columnNoteTitle().isEmpty() ? 0 : scaled(kNoteHeight);
    painter.save();
    painter.setClipRect(QRect(area.left(), 0, viewport()->width() - area.left(), gridOrigin().y()));
    painter.setRenderHint(QPainter::TextAntialiasing);
    for (int column = first; column <= last; ++column) {
        const QRect cell = cellRect(0, column);
        const bool strong = column == selectedColumn() || column == m_hovered.x();
        const QFont font = fontForRole(strong ? FontRole::BodyStrong : FontRole::Body);
        if (cell.center().x() > area.right()) {
            break;
        }
        if (note > 0) {
            painter.setFont(fontForRole(FontRole::Tiny));
            painter.setPen(theme().text2);
            painter.drawText(
                QRect(cell.left() - 4, gridOrigin().y() - note - 2, cell.width() + 8, note),
                Qt::AlignCenter, columnNote(column));
        }
        painter.setFont(font);
        painter.setPen(strong ? theme().text : theme().text2);
        if (m_margins.upright) {
            painter.drawText(QRect(cell.left(), kMargin + m_columns.titleHeight(), cell.width(),
                                   m_margins.headers),
                             Qt::AlignCenter | Qt::TextSingleLine, columnName(column).escaped());
            continue;
        }
        painter.save();
        painter.translate(cell.center().x() + 4, gridOrigin().y() - note - 5);
        painter.rotate(-kHeaderAngle);
        painter.drawText(0, 0,
                         elideMiddle(columnName(column).escaped(), font, m_margins.headerLength));
        painter.restore();
    }
    painter.restore();
}

/// Returns the full, unelided row or column name at `pos`, or an empty string if there is none.
QString MatrixView::nameAt(const QPoint& pos) const {
    const QRect area = cellsArea();
    const QPoint inCells = pos - cellRect(0, 0).topLeft();
    if (pos.x() < area.left() && pos.y() >= area.top()) {
        const int row = m_rows.indexAt(inCells.y(), rows());
        return row < 0 ? QString() : rowName(row).escaped();
    }
    if (pos.y() >= area.top()) {
        return {};
    }
    // A slanted header is offset horizontally from its column.
    const int footer = gridOrigin().y() - (columnNoteTitle().isEmpty() ? 0 : scaled(kNoteHeight));
    const double overhang =
        m_margins.upright ? 0 : (footer - pos.y()) / std::tan(kHeaderAngle * M_PI / 180);
    const int column = m_columns.indexAt(inCells.x() - static_cast<int>(overhang), columns());
    return column < 0 ? QString() : columnName(column).escaped();
}

QVariant MatrixView::inputMethodQuery(Qt::InputMethodQuery query) const {
    return query == Qt::ImCursorRectangle && hasSelection()
               ? cellRect(selectedRow(), selectedColumn())
               : QAbstractScrollArea::inputMethodQuery(query);
}

void MatrixView::moveSelection(int row, int column) {
    if (rows() > 0 && columns() > 0) {
        selectCell(
            m_cells.index(std::clamp(row, 0, rows() - 1), std::clamp(column, 0, columns() - 1)));
    }
}

void MatrixView::selectCell(const QModelIndex& cell) {
    if (!cell.isValid()) {
        return;
    }
    m_selection.setCurrentIndex(cell, QItemSelectionModel::NoUpdate);
    updateAccessibleDescription();
    viewport()->update();
    scrollToCell(selectedRow(), selectedColumn());
    if (QAccessible::isActive() && hasFocus()) {
        const QRect visible = visibleCells();
        QAccessibleEvent event(this, QAccessible::Focus);
        event.setChild((selectedRow() - visible.top()) * visible.width() + selectedColumn() -
                       visible.left());
        QAccessible::updateAccessibility(&event);
    }
    Q_EMIT cellSelected();
}

void MatrixView::scrollToCell(int row, int column) {
    const QRect cell = cellRect(row, column);
    const QRect area = cellsArea().adjusted(3, 3, 0, 0);
    const auto scrollIntoRange = [](QScrollBar* bar, int from, int to, int low, int high) {
        if (from < low) {
            bar->setValue(bar->value() - (low - from));
        } else if (to > high) {
            bar->setValue(bar->value() + (to - high));
        }
    };
    scrollIntoRange(horizontalScrollBar(), cell.left(), cell.right(), area.left(), area.right());
    scrollIntoRange(verticalScrollBar(), cell.top(), cell.bottom(), area.top(), area.bottom());
}

void MatrixView::mousePressEvent(QMouseEvent* event) {
    const QPoint at = cellAt(event->pos());
    selectCell(m_cells.index(at.y(), at.x()));
}

void MatrixView::mouseMoveEvent(QMouseEvent* event) {
    const QPoint at = cellAt(event->pos());
    if (at != m_hovered) {
        m_hovered = at;
        viewport()->update();
    }
}

void MatrixView::keyPressEvent(QKeyEvent* event) {
    const int row = std::max(0, selectedRow());
    const int column = std::max(0, selectedColumn());
    const int page = std::max(1, cellsArea().height() / cellSize().height() - 1);
    const bool none = !hasSelection();
    switch (event->key()) {
        case Qt::Key_Up:
            moveSelection(row - 1, column);
            return;
        case Qt::Key_Down:
            moveSelection(none ? 0 : row + 1, column);
            return;
        case Qt::Key_Left:
            moveSelection(row, column - 1);
            return;
        case Qt::Key_Right:
            moveSelection(row, none ? 0 : column + 1);
            return;
        case Qt::Key_Home:
            moveSelection(row, 0);
            return;
        case Qt::Key_End:
            moveSelection(row, columns() - 1);
            return;
        case Qt::Key_PageUp:
            moveSelection(row - page, column);
            return;
        case Qt::Key_PageDown:
            moveSelection(row + page, column);
            return;
        default:
            QAbstractScrollArea::keyPressEvent(event);
    }
}

bool MatrixView::viewportEvent(QEvent* event) {
    if (event->type() == QEvent::Leave) {
        m_hovered = {-1, -1};
        viewport()->update();
    } else if (event->type() == QEvent::ToolTip) {
        auto* help = static_cast<QHelpEvent*>(event);
        const QPoint at = cellAt(help->pos());
        QToolTip::showText(
            help->globalPos(),
            TextFormat::toolTip(at.x() >= 0 ? cellText(at.y(), at.x()) : nameAt(help->pos())),
            this);
        return true;
    }
    return QAbstractScrollArea::viewportEvent(event);
}

void MatrixView::updateAccessibleDescription() {
    const QString text = !hasSelection()
                             ? tr("%1 rows, %2 columns. Use the arrow keys to select a cell.")
                                   .arg(rows())
                                   .arg(columns())
                             : cellText(selectedRow(), selectedColumn());
    if (text == accessibleDescription()) {
        return;
    }
    setAccessibleDescription(text);
    if (hasFocus()) {
        QAccessibleEvent event(this, QAccessible::DescriptionChanged);
        QAccessible::updateAccessibility(&event);
    }
}

}  // namespace swimscope::gui

#include "moc_matrix_view.cpp"
