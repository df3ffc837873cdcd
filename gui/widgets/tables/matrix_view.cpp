#include "gui/widgets/tables/matrix_view.h"

#include <QAccessible>
#include <QHelpEvent>
#include <QKeyEvent>
#include <QPainter>
#include <QRegularExpression>
#include <QScrollBar>
#include <QToolTip>
#include <algorithm>
#include <cmath>

#include "gui/models/common/text_format.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/type_scale.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/tables/matrix_accessible.h"
#include "gui/widgets/widget_events.h"

namespace swimscope::gui {
namespace {

constexpr QSize kMinCellSize{21, 20};
constexpr QSize kMaxCellSize{200, 112};
constexpr int kBreakGap = 8;
constexpr int kMargin = 16;
constexpr int kNamePadding = 14;
constexpr int kNoteWidth = 96;
constexpr int kAxisTitleHeight = 22;
constexpr double kHeaderAngle = 55;
constexpr int kHeaderPadding = 6;
constexpr int kMaxHeaderLines = 3;
/// Maximum number of row or column names whose width is measured to size the margins.
constexpr int kMeasuredNames = 400;

/// Returns the domain, with its leading dot, if all host names among `labels` have the same one.
QString findSharedDomain(const QStringList& labels) {
    static const QRegularExpression kHostName(QStringLiteral(R"(^[^.]+(\..+\.[a-z]+)$)"));
    QString shared;
    for (const QString& label : labels) {
        const QString domain = kHostName.match(label).captured(1);
        if (shared.isEmpty()) {
            shared = domain;
        } else if (!domain.isEmpty() && domain != shared) {
            return {};
        }
    }
    return shared;
}

/// Breaks a column header at its separators. Returns no lines if the header does not fit. The last
/// line is filled first, so that a trailing number stays with its word.
QStringList wrapMatrixHeader(const QString& label, int columnWidth) {
    static const QRegularExpression kBreak(QStringLiteral(R"((?<=[-_ ])|(?<=\.)(?=\D)|(?=:))"));
    const QFontMetrics metrics(fontForRole(FontRole::Small));
    const int width = columnWidth - kHeaderPadding;
    QStringList parts = label.split(kBreak);
    QStringList lines{QString()};
    while (!parts.isEmpty()) {
        const QString part = parts.takeLast();
        if (metrics.horizontalAdvance(part + lines.first()) <= width) {
            lines.first().prepend(part);
        } else if (lines.size() < kMaxHeaderLines && metrics.horizontalAdvance(part) <= width) {
            lines.prepend(part);
        } else {
            return {};
        }
    }
    return lines;
}

/// Sorts the breaks, and removes duplicates and those outside the range from `first` to `last`.
void normalizeBreaks(std::vector<int>& breaks, int first, int last) {
    std::ranges::sort(breaks);
    breaks.erase(std::unique(breaks.begin(), breaks.end()), breaks.end());
    std::erase_if(breaks, [first, last](int at) { return at < first || at > last; });
}

}  // namespace

MatrixView::MatrixView(const MatrixContent& content, QWidget* parent)
    : QAbstractScrollArea(parent), m_content(&content) {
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

void MatrixView::setContent(const MatrixContent& content) {
    if (hasSelection()) {
        m_selection =
            content.model().findCell(rowName(selectedRow()), columnName(selectedColumn()));
    }
    m_content = &content;
    rebuild();
    if (hasSelection()) {
        scrollToCell(selectedRow(), selectedColumn());
    }
}

void MatrixView::rebuild() {
    m_structure = m_content->structure();
    m_rows.breaks = m_structure.rowBreaks;
    m_columns.breaks = m_structure.columnBreaks;
    for (const auto& [cells, title] : std::as_const(m_structure.blocks)) {
        m_rows.breaks.insert(m_rows.breaks.end(), {cells.top(), cells.bottom() + 1});
        m_columns.breaks.insert(m_columns.breaks.end(), {cells.left(), cells.right() + 1});
    }
    // The title of a block is drawn in the gap above it.
    const bool hasTitles = !m_structure.blocks.isEmpty();
    normalizeBreaks(m_rows.breaks, hasTitles ? 0 : 1, rows() - 1);
    normalizeBreaks(m_columns.breaks, 1, columns() - 1);
    m_rows.gap = hasTitles ? scaled(kAxisTitleHeight) : kBreakGap;
    m_columns.gap = kBreakGap;

    QStringList labels;
    for (int column = 0; column < std::min(columns(), kMeasuredNames); ++column) {
        labels << m_content->label(columnName(column));
    }
    m_sharedDomain = findSharedDomain(labels);
    updateMetrics();
    updateScrollRanges();
    updateAccessibleDescription();
    viewport()->update();
}

QString MatrixView::shortLabel(const NodeName& name) const {
    const QString label = m_content->label(name);
    return label.endsWith(m_sharedDomain) ? label.chopped(m_sharedDomain.size()) : label;
}

void MatrixView::updateMetrics() {
    const QFontMetrics body(fontForRole(FontRole::Body));
    const QFontMetrics small(fontForRole(FontRole::Small));
    // The size without scroll bars, so that a scroll bar cannot change the margins that caused it.
    const QSize space = maximumViewportSize();
    int name = body.horizontalAdvance(m_structure.rowTitle);
    m_margins.notes = scaled(kNoteWidth);
    for (int row = 0; row < std::min(rows(), kMeasuredNames); ++row) {
        name = std::max(name, body.horizontalAdvance(shortLabel(rowName(row))));
        m_margins.notes =
            std::max(m_margins.notes, small.horizontalAdvance(m_content->rowNote(row).text) +
                                          kNamePadding + kHeaderPadding);
    }
    m_margins.names = std::min(name + 1, space.width() / 3) + kNamePadding;

    const auto fitPitch = [](int available, const Axis& axis, int count, int minimum, int maximum) {
        const int gaps = static_cast<int>(axis.breaks.size()) * axis.gap;
        return std::max(minimum, std::min((available - gaps) / std::max(count, 1), maximum));
    };
    const auto fitColumns = [&](int overhang) {
        m_columns.pitch = fitPitch(
            space.width() - gridOrigin().x() - kMargin - m_margins.notes - overhang, m_columns,
            columns(), scaled(kMinCellSize.width()), scaled(kMaxCellSize.width()));
    };
    fitColumns(0);
    int header = 0;
    qsizetype lineCount = 1;
    m_margins.upright = columns() <= kMeasuredNames;
    for (int column = 0; column < std::min(columns(), kMeasuredNames); ++column) {
        const QString label = shortLabel(columnName(column));
        header = std::max(header, small.horizontalAdvance(label));
        if (m_margins.upright) {
            const QStringList lines = wrapMatrixHeader(label, m_columns.pitch);
            m_margins.upright = !lines.isEmpty();
            lineCount = std::max(lineCount, lines.size());
        }
    }
    m_margins.headers = static_cast<int>(lineCount) * small.height();
    if (!m_margins.upright) {
        m_margins.headerLength = std::min(header + 1, space.height() / 2);
        m_margins.headers =
            small.height() / 2 +
            static_cast<int>(m_margins.headerLength * std::sin(kHeaderAngle * M_PI / 180));
        fitColumns(m_margins.overhang());
    }
    m_rows.pitch = fitPitch(viewport()->height() - gridOrigin().y() - kBreakGap, m_rows, rows(),
                            scaled(kMinCellSize.height()),
                            std::min(scaled(kMaxCellSize.height()), m_columns.pitch * 3 / 5));
}

int MatrixView::Margins::overhang() const {
    return upright
               ? 0
               : std::max(0, static_cast<int>(headerLength * std::cos(kHeaderAngle * M_PI / 180)) -
                                 notes);
}

QPoint MatrixView::gridOrigin() const {
    return {kMargin + m_margins.names,
            scaled(kAxisTitleHeight) + m_margins.headers + kHeaderPadding};
}

QRect MatrixView::cellsArea() const {
    const QPoint start = gridOrigin();
    return {start.x() - 3, start.y() - 3, viewport()->width() - start.x() + 3 - m_margins.notes,
            viewport()->height() - start.y() + 3};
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
    const int high = m_rows.offsetOf(rows()) + kBreakGap;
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
    const bool showsFocus = hasFocus() && window()->testAttribute(Qt::WA_KeyboardFocusChange);
    const auto paintFocus = [&painter](const QRect& rect) {
        painter.setBrush(Qt::NoBrush);
        painter.setPen(QPen(theme().focus, 1, Qt::DotLine));
        painter.drawRect(rect.adjusted(0, 0, -1, -1));
    };
    if (rows() == 0 || columns() == 0) {
        if (showsFocus) {
            paintFocus(viewport()->rect());
        }
        return;
    }
    const QRect area = cellsArea();
    const QRect visible = visibleCells();
    painter.save();
    painter.setClipRect(area);
    for (int row = visible.top(); row <= visible.bottom(); ++row) {
        for (int column = visible.left(); column <= visible.right(); ++column) {
            paintMatrixTile(painter, cellRect(row, column).adjusted(1, 1, -1, -1),
                            m_content->tile(row, column));
        }
    }
    paintBlocks(painter);
    if (hasSelection()) {
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setBrush(Qt::NoBrush);
        painter.setPen(QPen(theme().focus, hasFocus() ? 2 : 1.5));
        painter.drawRoundedRect(QRectF(cellRect(selectedRow(), selectedColumn())), 5, 5);
    } else if (showsFocus) {
        paintFocus(cellRect(visible.top(), visible.left()));
    }
    painter.restore();
    paintRowNames(painter, visible.top(), visible.bottom());
    paintColumnHeaders(painter, visible.left(), visible.right());
    paintAxisTitles(painter);
}

void MatrixView::paintAxisTitles(QPainter& painter) const {
    const QRect cells = cellRect(0, 0).united(cellRect(rows() - 1, columns() - 1)) & cellsArea();
    painter.setFont(fontForRole(FontRole::SmallStrong));
    painter.setPen(theme().text2);
    painter.drawText(QRect(cells.left(), 0, cells.width(), scaled(kAxisTitleHeight)),
                     Qt::AlignCenter | Qt::TextDontClip, m_structure.columnTitle);
    const int baseline = gridOrigin().y() - kHeaderPadding - painter.fontMetrics().descent();
    painter.drawText(kMargin, baseline, m_structure.rowTitle);
    painter.drawText(cells.right() + kNamePadding, baseline, m_structure.noteTitle);

    // The rules show that the title applies to all columns.
    const int rule =
        (cells.width() - painter.fontMetrics().horizontalAdvance(m_structure.columnTitle)) / 2 -
        kBreakGap;
    if (rule > 0) {
        const int y = scaled(kAxisTitleHeight) / 2;
        painter.fillRect(cells.left(), y, rule, 1, theme().border);
        painter.fillRect(cells.right() - rule, y, rule, 1, theme().border);
    }
}

void MatrixView::paintBlocks(QPainter& painter) const {
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setBrush(Qt::NoBrush);
    painter.setFont(fontForRole(FontRole::SmallStrong));
    painter.setPen(theme().text2);
    for (const auto& [cells, title] : m_structure.blocks) {
        const QRect box =
            cellRect(cells.top(), cells.left()) | cellRect(cells.bottom(), cells.right());
        painter.drawRoundedRect(QRectF(box).adjusted(-1.5, -1.5, 1.5, 1.5), 6, 6);
        // The title of a narrow block extends to the left, so that it stays above the cells.
        const int width = painter.fontMetrics().horizontalAdvance(title);
        const int left = std::max(cellRect(0, 0).left(), std::min(box.left(), box.right() - width));
        painter.drawText(left, box.top() - kHeaderPadding, title);
    }
    painter.restore();
}

void MatrixView::paintRowNames(QPainter& painter, int first, int last) const {
    const QRect area = cellsArea();
    const int nameWidth = m_margins.names - kNamePadding;
    const int noteLeft = std::min(cellRect(0, columns() - 1).right(), area.right()) + kNamePadding;
    painter.save();
    painter.setClipRect(QRect(0, area.top(), viewport()->width(), area.height()));
    for (int row = first; row <= last; ++row) {
        const QRect cell = cellRect(row, 0);
        if (cell.top() > area.bottom()) {
            break;
        }
        const bool isCurrent = row == selectedRow() || row == m_hovered.y();
        painter.setFont(fontForRole(FontRole::Body));
        painter.setPen(isCurrent ? theme().link : theme().text);
        painter.drawText(QRect(kMargin, cell.top(), nameWidth, cell.height()),
                         Qt::AlignVCenter | Qt::TextSingleLine,
                         elideMiddle(shortLabel(rowName(row)), painter.font(), nameWidth));
        const MatrixContent::Note note = m_content->rowNote(row);
        painter.setFont(fontForRole(FontRole::Small));
        painter.setPen(note.color);
        painter.drawText(QRect(noteLeft, cell.top(), m_margins.notes, cell.height()),
                         Qt::AlignVCenter, note.text);
    }
    painter.restore();
}

void MatrixView::paintColumnHeaders(QPainter& painter, int first, int last) const {
    const QRect area = cellsArea();
    const int bottom = gridOrigin().y() - kHeaderPadding;
    painter.setFont(fontForRole(FontRole::Small));
    for (int column = first; column <= last; ++column) {
        const QRect cell = cellRect(0, column);
        if (cell.center().x() < area.left() || cell.right() > area.right()) {
            continue;
        }
        const bool isCurrent = column == selectedColumn() || column == m_hovered.x();
        const QString label = shortLabel(columnName(column));
        painter.setPen(isCurrent ? theme().link : theme().text);
        if (m_margins.upright) {
            painter.drawText(QRect(cell.left(), 0, cell.width(), bottom),
                             Qt::AlignHCenter | Qt::AlignBottom,
                             wrapMatrixHeader(label, cell.width()).join(u'\n'));
            continue;
        }
        painter.save();
        painter.translate(cell.center().x() + 2, bottom);
        painter.rotate(-kHeaderAngle);
        painter.drawText(0, 0, elideMiddle(label, painter.font(), m_margins.headerLength));
        painter.restore();
    }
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
    const int footer = gridOrigin().y() - kHeaderPadding;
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
        selectCell(m_content->model().index(std::clamp(row, 0, rows() - 1),
                                            std::clamp(column, 0, columns() - 1)));
    }
}

void MatrixView::selectCell(const QModelIndex& cell) {
    if (!cell.isValid()) {
        return;
    }
    m_selection = cell;
    m_hovered = {-1, -1};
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

void MatrixView::clearSelection() {
    m_selection = QModelIndex();
    updateAccessibleDescription();
    viewport()->update();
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
    selectCell(m_content->model().index(at.y(), at.x()));
}

void MatrixView::mouseDoubleClickEvent(QMouseEvent* event) {
    mousePressEvent(event);
    if (cellAt(event->pos()).x() >= 0) {
        Q_EMIT cellActivated();
    }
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
        case Qt::Key_Return:
        case Qt::Key_Enter:
            if (hasSelection()) {
                Q_EMIT cellActivated();
            }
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
