#include "gui/pages/nodes/node_delegate.h"

#include <QAbstractItemView>
#include <QFontMetrics>
#include <QPainter>
#include <algorithm>
#include <optional>
#include <vector>

#include "gui/models/common/node_label.h"
#include "gui/models/common/text_format.h"
#include "gui/models/nodes/node_columns.h"
#include "gui/models/nodes/node_text.h"
#include "gui/widgets/charts/time_series.h"
#include "gui/widgets/style/severity_glyph.h"
#include "gui/widgets/style/state_glyph.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/type_scale.h"
#include "gui/widgets/style/zoom.h"

namespace swimscope::gui {
namespace {

constexpr int kGlyphSize = 14;
constexpr int kGlyphGap = 6;
/// Aligns the first column with the bars above and below the table.
constexpr int kStateIndent = 4;
constexpr int kSparkWidth = 56;
constexpr int kSparkHeight = 13;
constexpr int kChipPadding = 5;
constexpr int kChipGap = 4;
/// Fits a UUID.
constexpr int kMaxTagColumnWidth = 320;
constexpr int kNodeBarWidth = 26;
constexpr int kBarHeight = 4;
/// Minimum width of the agreement bar in pixels. A shorter bar would be unreadable.
constexpr int kMinBarWidth = 10;
constexpr double kStaleRowOpacity = 0.75;

using Record = const NodeRecord&;

const NodeRecord* recordOfCell(const QModelIndex& index) {
    return static_cast<const NodeRecord*>(
        index.data(NodeTableModel::RecordRole).value<const void*>());
}

bool isFaded(Record record) {
    if (record.findingSeverity != diagnosis::Severity::Info) {
        return false;
    }
    return record.reapedAt || record.status.isAcknowledged() || record.state() == MemberState::Left;
}

QColor bodyTextColor(Record record) {
    return isFaded(record) ? theme().text3 : theme().text;
}

void paintState(QPainter& painter, const QRect& content, Record record, const QString& text,
                bool stale) {
    const QRect glyph(content.left(), content.center().y() - kGlyphSize / 2 + 1, kGlyphSize,
                      kGlyphSize);
    paintGlyph(painter, QRectF(glyph), severityGlyph(record.state()),
               stale || (record.reapedAt && isFaded(record)));
    const QRect rest = content.adjusted(kGlyphSize + kGlyphGap, 0, 0, 0);
    paintRuns(painter, rest,
              {{text, stateColors(record.state()).text, fontForRole(FontRole::Body)}});
}

QString localNodeSuffix() {
    return QStringLiteral("  ") + NodeDelegate::tr("local", "marks the local node");
}

/// Returns the mark of the local node, the end of a generated name, or the mark of a fault in the
/// demo. Its text can be empty.
TextRun makeNameSuffix(const QModelIndex& index) {
    const QFont font = fontForRole(FontRole::Small);
    Record record = *recordOfCell(index);
    if (record.isLocal) {
        return {localNodeSuffix(), theme().link, font};
    }
    if (isLabeledByAddress(record.name(), record.status.address())) {
        // A restarted node has a new name at the same address. The end of a ULID is random.
        constexpr int kNameEndChars = 6;
        return {QStringLiteral("  …") + record.name().escaped().right(kNameEndChars), theme().text3,
                font};
    }
    const QString fault = index.data(NodeTableModel::InjectedFaultRole).toString();
    return {fault.isEmpty() ? fault : QStringLiteral("  ") + fault, theme().error, font};
}

int measureNameSuffix(const QModelIndex& index) {
    const TextRun suffix = makeNameSuffix(index);
    return QFontMetrics(suffix.font).horizontalAdvance(suffix.text);
}

void paintName(QPainter& painter, const QRect& content, const QModelIndex& index) {
    Record record = *recordOfCell(index);
    const QFont font = fontForRole(FontRole::Heading);
    // The state of any other node already shows that it has a problem.
    const bool hasMark =
        record.findingSeverity != diagnosis::Severity::Info && record.state() == MemberState::Alive;
    const int suffixWidth = measureNameSuffix(index);
    const int markWidth = hasMark ? kGlyphSize + kGlyphGap : 0;
    const QString text = elideMiddle(index.data(NodeTableModel::ShortNameRole).toString(), font,
                                     content.width() - suffixWidth - markWidth);
    const QVector<TextRun> runs{{text, bodyTextColor(record), font}, makeNameSuffix(index)};
    paintRuns(painter, content, runs);
    if (hasMark) {
        const int left =
            content.left() + QFontMetrics(font).horizontalAdvance(text) + suffixWidth + kGlyphGap;
        paintGlyph(
            painter,
            QRectF(left, content.center().y() - kGlyphSize / 2.0 + 1, kGlyphSize, kGlyphSize),
            severityGlyph(record.findingSeverity));
    }
}

void paintAddress(QPainter& painter, const QRect& content, Record record) {
    const QString address = record.addressText();
    const auto colon = address.lastIndexOf(QLatin1Char(':'));
    const QFont font = fontForRole(FontRole::Body);
    const QColor host = bodyTextColor(record);
    if (colon < 0 || QFontMetrics(font).horizontalAdvance(address) > content.width()) {
        paintRuns(painter, content, {{address, host, font}});
        return;
    }
    paintRuns(painter, content,
              {{address.left(colon), host, font}, {address.mid(colon), theme().text3, font}});
}

double sparklineScale(const QModelIndex& index) {
    const auto* model = qobject_cast<const NodeTableModel*>(index.model());
    return model != nullptr ? base::toMilliseconds(model->sparklineScale()) : 1.0;
}

/// Returns whether the connection is lost, in which case the row may be out of date.
bool isStale(const QModelIndex& index) {
    const auto* model = qobject_cast<const NodeTableModel*>(index.model());
    return model != nullptr && model->connectionLostSince();
}

/// Paints the most recent samples at equal distances, scaled from 0 to `scale` milliseconds.
void paintSparkline(QPainter& painter, const QRect& content, Record record, double scale) {
    const QRectF rect(content.left(), content.center().y() - kSparkHeight / 2.0,
                      std::min(content.width() - kGlyphGap, scaled(kSparkWidth)), kSparkHeight);
    TimeSeries series{.color = record.state() == MemberState::Suspect ? &Theme::suspectOutline
                                                                      : &Theme::series6};
    const std::span<const RttSample> samples = trendSamples(record);
    const std::size_t count = samples.size();
    if (count < 2) {
        return;
    }
    for (std::size_t i = 0; i < count; ++i) {
        const std::optional<base::Duration> rtt = samples[i].rtt;
        series.points.push_back({-static_cast<double>(count - i),
                                 rtt ? std::optional(base::toMilliseconds(*rtt)) : std::nullopt});
    }
    // A short history also fills the width.
    const auto span = static_cast<double>(count);
    paintSeries(painter, series, {-span, -1, rect.left(), rect.right()},
                {0, scale, rect.bottom(), rect.top()}, /*lineWidth=*/1);
}

void paintNumber(QPainter& painter, const QRect& content, const QModelIndex& index,
                 const QColor& color) {
    paintRunsRightAligned(
        painter, content,
        {{index.data(Qt::DisplayRole).toString(), color, fontForRole(FontRole::Body)}});
}

/// Returns the part of `content` that is inside the viewport of the delegate's view.
QRect clipToViewport(const QRect& content, const NodeDelegate& delegate) {
    const auto* view = qobject_cast<const QAbstractItemView*>(delegate.parent());
    if (view == nullptr) {
        return content;
    }
    QRect visible = content;
    visible.setLeft(std::max(content.left(), 0));
    visible.setRight(std::min(content.right(), view->viewport()->width() - 1));
    return visible;
}

/// Returns true if the cell has a number that would be cut by the column or by the viewport.
bool hasClippedNumber(const QModelIndex& index, const QRect& content, const QRect& visible) {
    if (index.column() >= NodeTableModel::ColumnCount || !nodeColumn(index.column()).isNumber) {
        return false;
    }
    const QSize cell = textCellSize(index.data().toString(), fontForRole(FontRole::Body));
    const int textWidth = cell.width() - 2 * kCellPadding;
    return visible.right() < content.right() || visible.width() < textWidth;
}

QColor lossColor(Record record) {
    if (displayedLoss(record).value_or(0) > 0) {
        return record.state() == MemberState::Dead ? theme().deadText : theme().suspectText;
    }
    return theme().text2;
}

/// Paints the number of agreeing observers, plus a bar if some disagree.
void paintAgreement(QPainter& painter, const QRect& content, Record record, const QString& text) {
    const bool differs = record.hasDisagreement();
    paintRunsRightAligned(
        painter, content,
        {{text, differs ? theme().suspectText : theme().text2, fontForRole(FontRole::Body)}});
    const int available = content.width() -
                          QFontMetrics(fontForRole(FontRole::Body)).horizontalAdvance(text) -
                          kChipGap;
    const int width = std::min(kNodeBarWidth, available);
    if (!differs || width < kMinBarWidth) {
        return;
    }
    const QRectF bar(content.left() + available - width,
                     content.center().y() - kBarHeight / 2.0 + 1, width, kBarHeight);
    painter.setPen(Qt::NoPen);
    painter.setBrush(theme().borderStrong);
    painter.drawRect(bar);
    painter.setBrush(theme().suspectFill);
    painter.drawRect(
        QRectF(bar.topLeft(),
               QSizeF(bar.width() * record.agreeingCount() / record.observerCount(), kBarHeight)));
}

/// Paints the names of the nodes that suspect this node, as many as fit, followed by the count of
/// the rest. A name is bold if the suspicion was received directly from that node.
void paintSuspectedBy(QPainter& painter, const QRect& content, Record record) {
    QVector<TextRun> runs;
    int left = content.width();
    int paintedCount = 0;
    for (const Suspecter& suspecter : record.suspectedBy) {
        const bool firstHand = suspecter.source == Suspecter::Source::Direct;
        const QFont font = fontForRole(firstHand ? FontRole::BodyStrong : FontRole::Body);
        const QString text =
            (paintedCount > 0 ? QStringLiteral(", ") : QString()) + suspecter.name.escaped();
        const QFontMetrics metrics(font);
        const int more = paintedCount + 1 < record.suspecterCount
                             ? metrics.horizontalAdvance(QStringLiteral(" +99"))
                             : 0;
        if (paintedCount > 0 && metrics.horizontalAdvance(text) + more > left) {
            break;
        }
        // Elide the first name instead of omitting it.
        const QString fits = paintedCount > 0 ? text : elideMiddle(text, font, left - more);
        runs.append({fits, firstHand ? theme().text : theme().text2, font});
        left -= metrics.horizontalAdvance(fits);
        ++paintedCount;
    }
    if (paintedCount < record.suspecterCount) {
        runs.append({QStringLiteral(" +%1").arg(record.suspecterCount - paintedCount),
                     theme().text2, fontForRole(FontRole::Tiny)});
    }
    paintRuns(painter, content, runs);
}

void paintException(QPainter& painter, const QRect& content, const QString& text) {
    const QFont font = fontForRole(FontRole::Heading);
    QRect chip = content;
    chip.setWidth(std::min(content.width(), QFontMetrics(font).horizontalAdvance(text)));
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(theme().warningTint);
    painter.drawRoundedRect(chip.adjusted(-kChipPadding, 3, kChipPadding, -2), 4, 4);
    paintRuns(painter, content, {{text, theme().text, font}});
}

}  // namespace

bool NodeDelegate::isRecentlyChanged(const QModelIndex& index) const {
    return index.data(NodeTableModel::HighlightRole).toBool();
}

void NodeDelegate::paintContent(QPainter& painter, const QRect& content,
                                const QModelIndex& index) const {
    const NodeRecord* record = recordOfCell(index);
    if (record == nullptr) {
        RowDelegate::paintContent(painter, content, index);
        return;
    }
    const QRect visible = clipToViewport(content, *this);
    // A part of a number reads as another number.
    if (hasClippedNumber(index, content, visible)) {
        return;
    }
    const bool stale = isStale(index);
    painter.setOpacity(stale ? kStaleRowOpacity : 1);
    switch (index.column()) {
        case NodeTableModel::StateColumn:
            paintState(painter, content.adjusted(kStateIndent, 0, kStateIndent, 0), *record,
                       index.data(Qt::DisplayRole).toString(), stale);
            return;
        case NodeTableModel::Name:
            paintName(painter, content, index);
            return;
        case NodeTableModel::Address:
            // The ellipsis shows that the edge of the viewport has cut the address or the port.
            paintAddress(painter, QRect(content.topLeft(), visible.bottomRight()), *record);
            return;
        case NodeTableModel::Rtt:
            paintNumber(painter, content, index,
                        displayedRtt(*record) ? theme().text : theme().text3);
            return;
        case NodeTableModel::RttTrend:
            paintSparkline(painter, content, *record, sparklineScale(index));
            return;
        case NodeTableModel::Loss:
            paintNumber(painter, content, index, lossColor(*record));
            return;
        case NodeTableModel::Agreement:
            paintAgreement(painter, content, *record, index.data(Qt::DisplayRole).toString());
            return;
        case NodeTableModel::SuspectedBy:
            paintSuspectedBy(painter, content, *record);
            return;
        case NodeTableModel::Flaps:
            paintNumber(painter, content, index,
                        record->status.flapCount() > 0 ? theme().suspectText : theme().text3);
            return;
        default:
            if (index.column() < NodeTableModel::ColumnCount &&
                nodeColumn(index.column()).isNumber) {
                paintNumber(painter, content, index, theme().text2);
            } else if (index.data(NodeTableModel::ExceptionRole).toBool()) {
                paintException(painter, content, index.data().toString());
            } else {
                paintRuns(painter, content,
                          {{index.data().toString(), bodyTextColor(*record),
                            fontForRole(FontRole::Body)}});
            }
            return;
    }
}

QSize NodeDelegate::sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const {
    // The widths include what a fault adds, so that the columns stay in place.
    const QSize glyph(kGlyphSize + kGlyphGap, 0);
    const auto sizeForAtLeast = [&](const QString& text) {
        return RowDelegate::sizeHint(option, index)
            .expandedTo(textCellSize(text, fontForRole(FontRole::Body)));
    };
    switch (index.column()) {
        case NodeTableModel::StateColumn:
            return sizeForAtLeast(tr("unreachable")) + glyph;
        case NodeTableModel::Name:
            return textCellSize(index.data(NodeTableModel::ShortNameRole).toString(),
                                fontForRole(FontRole::Heading)) +
                   glyph + QSize(measureNameSuffix(index), 0);
        case NodeTableModel::Rtt:
            return sizeForAtLeast(TextFormat::rtt(base::Duration(std::chrono::milliseconds(88))));
        case NodeTableModel::RttTrend:
            return {scaled(kSparkWidth) + 2 * kCellPadding, scaled(kRowHeight)};
        default:
            break;
    }
    const bool isException = index.data(NodeTableModel::ExceptionRole).toBool();
    QSize size = textCellSize(index.data().toString(),
                              fontForRole(isException ? FontRole::Heading : FontRole::Body));
    if (index.column() >= NodeTableModel::ColumnCount) {
        size.setWidth(std::min(size.width(), scaled(kMaxTagColumnWidth)));
    }
    return size;
}

}  // namespace swimscope::gui

#include "moc_node_delegate.cpp"
