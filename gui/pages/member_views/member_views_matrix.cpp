#include "gui/pages/member_views/member_views_matrix.h"

#include <QPainter>
#include <algorithm>

#include "gui/models/common/saturating.h"
#include "gui/models/common/text_format.h"
#include "gui/models/member_views/member_views_text.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/type_scale.h"
#include "gui/widgets/style/zoom.h"

namespace swimscope::gui {
namespace {

/// The sizes of the marks, relative to the height of a cell. They grow up to kMaxMarkedHeight.
constexpr double kCellGlyphShare = 0.6;
constexpr double kAliveRadiusShare = 0.15;
constexpr double kSelfRadiusShare = 0.29;
constexpr int kMaxMarkedHeight = 32;

/// Minimum cell width, at 100% zoom, for showing the incarnation next to the state mark.
constexpr int kWideCellWidth = 44;
constexpr int kMarkShift = 11;
constexpr int kGroupTitleHeight = 22;
constexpr double kPastColumnOpacity = 0.45;

/// Returns the cell background for a state. Alive cells are neutral, so that other states stand
/// out.
QColor stateTint(wire::NodeState reported) {
    return reported == wire::NodeState::Alive ? theme().sunken
                                              : stateColors(toMemberState(reported)).tint;
}

QString incarnationText(std::uint32_t incarnation) {
    return incarnation > 999 ? QStringLiteral("999+") : QString::number(incarnation);
}

void fillTint(QPainter& painter, const QRect& cell, const QColor& tint) {
    painter.fillRect(cell.adjusted(1, 1, -1, -1), tint);
}

}  // namespace

MemberViewsMatrix::MemberViewsMatrix(MemberViewsModel& model, QWidget* parent)
    : MatrixView(model, parent), m_model(model) {
    setObjectName(QStringLiteral("memberViewsMatrix"));
    setAxisTitles(tr("Node"), tr("Reported by"));
    connect(&ThemeNotifier::instance(), &ThemeNotifier::changed, this,
            [this] { m_stateIconCache.clear(); });
}

void MemberViewsMatrix::setMode(Mode mode) {
    m_mode = mode;
    viewport()->update();
}

void MemberViewsMatrix::tick(base::WallTime now) {
    m_now = now;
    viewport()->update();
}

void MemberViewsMatrix::syncWithModel() {
    std::vector<int> rowBreaks;
    std::vector<int> columnBreaks;
    for (const PartitionBlock& group : m_model.snapshot().groups) {
        if (group.rows > 0) {
            // Insert a gap above every partition group, including the first, because the group's
            // title is drawn in that gap.
            rowBreaks.push_back(group.firstRow);
            rowBreaks.push_back(group.firstRow + group.rows);
        }
        if (group.columns > 0) {
            columnBreaks.push_back(group.firstColumn);
            columnBreaks.push_back(group.firstColumn + group.columns);
        }
    }
    rowBreaks.push_back(m_model.snapshot().disputedRowCount);
    const bool titled = !m_model.snapshot().groups.empty();
    const auto normalize = [](std::vector<int>& breaks, int minimum, int count) {
        std::sort(breaks.begin(), breaks.end());
        breaks.erase(std::unique(breaks.begin(), breaks.end()), breaks.end());
        std::erase_if(breaks, [minimum, count](int at) { return at < minimum || at >= count; });
    };
    normalize(rowBreaks, titled ? 0 : 1, rows());
    normalize(columnBreaks, 1, columns());
    setGroupBreaks(std::move(rowBreaks), std::move(columnBreaks),
                   titled ? scaled(kGroupTitleHeight) : 0);
    rebuild();
}

QString MemberViewsMatrix::cellText(int row, int column) const {
    QString text = tr("%2 as reported by %1: %3")
                       .arg(m_model.snapshot().columnName(column).escaped(),
                            m_model.snapshot().rowName(row).escaped(),
                            MemberViewsText::describeCell(m_model.snapshot().cell(row, column)));
    if (m_model.snapshot().isStale(column)) {
        text += QLatin1Char('\n') +
                MemberViewsText::describeOldView(m_model.snapshot().responseTime(column));
    }
    if (m_model.snapshot().hasEntryChanged(row, column)) {
        text += QLatin1Char('\n') + tr("Changed since the previous response");
    }
    if (const auto reason = m_model.snapshot().partialResponseReason(column)) {
        text += QLatin1Char('\n') + tr("Partial response: %1").arg(*reason);
    }
    return text;
}

const QPixmap& MemberViewsMatrix::cachedStateIcon(wire::NodeState reported, bool self) {
    QPixmap& pixmap = m_stateIconCache[{static_cast<int>(reported), self}];
    const QSize size = cellSize();
    if (pixmap.deviceIndependentSize().toSize() == size) {
        return pixmap;
    }
    pixmap = QPixmap(size * devicePixelRatioF());
    pixmap.setDevicePixelRatio(devicePixelRatioF());
    pixmap.fill(Qt::transparent);
    QPainter painter(&pixmap);
    painter.setRenderHint(QPainter::Antialiasing);
    const QPointF center(size.width() / 2.0, size.height() / 2.0);
    const int height = std::min(size.height(), scaled(kMaxMarkedHeight));
    if (reported == wire::NodeState::Alive) {
        painter.setPen(Qt::NoPen);
        painter.setBrush(theme().aliveFill);
        painter.drawEllipse(center, height * kAliveRadiusShare, height * kAliveRadiusShare);
    } else {
        const double edge = height * kCellGlyphShare;
        paintGlyph(painter, QRectF(center.x() - edge / 2, center.y() - edge / 2, edge, edge),
                   severityGlyph(toMemberState(reported)));
    }
    if (self) {
        painter.setPen(
            QPen(reported == wire::NodeState::Alive ? theme().aliveOutline : theme().text, 1.2));
        painter.setBrush(Qt::NoBrush);
        painter.drawEllipse(center, height * kSelfRadiusShare, height * kSelfRadiusShare);
    }
    return pixmap;
}

void MemberViewsMatrix::paintState(QPainter& painter, const QRect& cell,
                                   const poller::ViewRow& reported, bool self, bool changed) {
    fillTint(painter, cell, stateTint(reported.state));
    if (cell.width() < scaled(kWideCellWidth)) {
        painter.drawPixmap(cell.topLeft(), cachedStateIcon(reported.state, self));
    } else {
        const int shift = scaled(kMarkShift);
        painter.drawPixmap(cell.topLeft() - QPoint(shift, 0),
                           cachedStateIcon(reported.state, self));
        painter.setFont(fontForRole(FontRole::Small));
        painter.setPen(stateColors(toMemberState(reported.state)).text);
        painter.drawText(cell.adjusted(cell.width() / 2 + scaled(4), 0, 0, 0),
                         Qt::AlignLeft | Qt::AlignVCenter, incarnationText(reported.incarnation));
    }
    if (changed) {
        painter.fillRect(QRect(cell.right() - 4, cell.top() + 2, 3, 3), theme().accent);
    }
}

void MemberViewsMatrix::paintMetadata(QPainter& painter, const QRect& cell, bool differs) {
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    const QRectF box(QPointF(cell.center()) - QPointF(4.5, 4.5), QSizeF(10, 10));
    if (differs) {
        fillTint(painter, cell, theme().disputedTint);
        painter.setPen(QPen(theme().disputedOutline, 1.2));
        painter.setBrush(Qt::NoBrush);
        painter.drawEllipse(box);
        painter.setBrush(theme().disputedFill);
        painter.drawPie(box, 90 * 16, 180 * 16);
    } else {
        painter.setPen(Qt::NoPen);
        painter.setBrush(theme().text3);
        painter.drawEllipse(box.center(), 1.8, 1.8);
    }
    painter.restore();
}

void MemberViewsMatrix::paintCell(QPainter& painter, const QRect& cell, int row, int column) {
    painter.setOpacity(m_model.snapshot().isStale(column) ? kPastColumnOpacity : 1);
    paintEntry(painter, cell, row, column);
    painter.setOpacity(1);
}

void MemberViewsMatrix::paintEntry(QPainter& painter, const QRect& cell, int row, int column) {
    const poller::ViewRow* reported = m_model.snapshot().entry(row, column);
    if (reported == nullptr) {
        painter.setPen(theme().text3);
        if (m_model.snapshot().isPartialResponse(column)) {
            // Draw a question mark. The observer's response was incomplete, so the node may be in
            // its member list even though the response omitted it.
            painter.setFont(fontForRole(FontRole::Tiny));
            painter.drawText(cell, Qt::AlignCenter, QStringLiteral("?"));
            return;
        }
        painter.drawLine(cell.center() - QPoint(3, 0), cell.center() + QPoint(3, 0));
        return;
    }
    if (m_mode == Metadata) {
        paintMetadata(painter, cell, m_model.snapshot().cell(row, column).hasMinorityMeta);
        return;
    }
    if (m_mode == Incarnation) {
        fillTint(painter, cell, stateTint(reported->state));
        painter.setFont(
            fontForRole(cell.width() < scaled(kWideCellWidth) ? FontRole::Tiny : FontRole::Body));
        painter.setPen(reported->state == wire::NodeState::Alive ? theme().text2 : theme().text);
        painter.drawText(cell, Qt::AlignCenter, incarnationText(reported->incarnation));
        return;
    }
    paintState(painter, cell, *reported, m_model.snapshot().isSelf(row, column),
               m_model.snapshot().hasEntryChanged(row, column));
}

QString MemberViewsMatrix::rowNote(int row) const {
    const diagnosis::MemberStatus& member = m_model.snapshot().memberStatus(row);
    if (member.isOnlyInHistory()) {
        return tr("history", "source of a node's state");
    }
    return tr("%1 %2/%3", "verdict, agreeing observers, total observers")
        .arg(TextFormat::stateLabel(member.nodeVerdict().state()))
        .arg(member.agreeingObserverCount())
        .arg(member.observerCount());
}

QColor MemberViewsMatrix::rowNoteColor(int row) const {
    return stateColors(m_model.snapshot().memberStatus(row).nodeVerdict().state()).text;
}

QString MemberViewsMatrix::columnNote(int column) const {
    const QString age = MemberViewsText::formatShortAge(
        timeBetween(m_model.snapshot().responseTime(column), m_now));
    return m_model.snapshot().isPartialResponse(column) ? age + QLatin1Char('*') : age;
}

void MemberViewsMatrix::paintOverlay(QPainter& painter) {
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setBrush(Qt::NoBrush);
    painter.setFont(fontForRole(FontRole::SmallStrong));
    int number = 0;
    for (const PartitionBlock& group : m_model.snapshot().groups) {
        ++number;
        if (group.rows == 0 || group.columns == 0) {
            continue;
        }
        const QRect first = cellRect(group.firstRow, group.firstColumn);
        const QRect last =
            cellRect(group.firstRow + group.rows - 1, group.firstColumn + group.columns - 1);
        painter.setPen(QPen(theme().text, 2));
        painter.drawRoundedRect(QRectF(first.united(last)).adjusted(-2, -2, 2, 2), 4, 4);
        const int title = scaled(kGroupTitleHeight);
        const QString text = tr("Group %1: %n node(s)", nullptr, group.columns).arg(number);
        // The title of a narrow group extends to the left, so that it stays above the cells.
        const int width = painter.fontMetrics().horizontalAdvance(text);
        const int left =
            std::max(cellRect(0, 0).left(), std::min(first.left(), last.right() - width));
        painter.drawText(QRect(left, first.top() - title, viewport()->width(), title - 4),
                         Qt::AlignLeft | Qt::AlignVCenter, text);
    }
    painter.restore();
}

}  // namespace swimscope::gui

#include "moc_member_views_matrix.cpp"
