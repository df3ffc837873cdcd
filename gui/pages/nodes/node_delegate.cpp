#include "gui/pages/nodes/node_delegate.h"

#include <QFontMetrics>
#include <QPainter>
#include <algorithm>
#include <optional>
#include <vector>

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
constexpr int kSparkWidth = 52;
constexpr int kSparkHeight = 13;
constexpr std::size_t kSparkSamples = 40;
constexpr int kNumberWidth = 60;
constexpr int kChipHeight = 18;
constexpr int kChipPadding = 4;
constexpr int kChipGap = 4;
constexpr int kNodeBarWidth = 26;
constexpr int kBarHeight = 4;
/// Minimum width of the agreement bar in pixels. A shorter bar would be unreadable.
constexpr int kMinBarWidth = 10;
constexpr double kStaleRowOpacity = 0.75;

constexpr int kTagSampleRows = 200;

using Record = const NodeRecord&;

const NodeRecord* recordOfCell(const QModelIndex& index) {
    return static_cast<const NodeRecord*>(
        index.data(NodeTableModel::RecordRole).value<const void*>());
}

bool containsTag(const app_protocols::Tags& tags, const app_protocols::Tags::value_type& tag) {
    const auto found = tags.find(tag.first);
    return found != tags.end() && found->second == tag.second;
}

bool isFaded(Record record) {
    return record.reapedAt || record.status.isAcknowledged() || record.state() == MemberState::Left;
}

QColor bodyTextColor(Record record) {
    return isFaded(record) ? theme().text3 : theme().text;
}

void paintState(QPainter& painter, const QRect& content, Record record, const QString& text,
                bool stale) {
    const QRect glyph(content.left(), content.center().y() - kGlyphSize / 2 + 1, kGlyphSize,
                      kGlyphSize);
    paintGlyph(painter, QRectF(glyph), severityGlyph(record.state()), stale || record.reapedAt);
    const QRect rest = content.adjusted(kGlyphSize + kGlyphGap, 0, 0, 0);
    paintRuns(painter, rest,
              {{text, stateColors(record.state()).text, fontForRole(FontRole::Body)}});
}

void paintName(QPainter& painter, const QRect& content, Record record) {
    const QFont font = fontForRole(FontRole::BodyStrong);
    std::optional<Glyph> mark;
    if (record.findingSeverity != diagnosis::Severity::Info) {
        mark = severityGlyph(record.findingSeverity);
    } else if (record.isLocal) {
        mark = Glyph::Self;
    }
    const int markWidth = mark ? kGlyphSize + kGlyphGap : 0;
    const QString text = elideMiddle(record.name().escaped(), font, content.width() - markWidth);
    paintRuns(painter, content, {{text, bodyTextColor(record), font}});
    if (mark) {
        const int left = content.left() + QFontMetrics(font).horizontalAdvance(text) + kGlyphGap;
        paintGlyph(painter,
                   QRectF(left, content.center().y() - kGlyphSize / 2.0, kGlyphSize, kGlyphSize),
                   *mark);
    }
}

void paintAddress(QPainter& painter, const QRect& content, Record record) {
    const QString address = record.addressText();
    const auto colon = address.lastIndexOf(QLatin1Char(':'));
    const QFont font = fontForRole(FontRole::Body);
    const QColor host = bodyTextColor(record);
    if (colon < 0) {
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
void paintSparkline(QPainter& painter, const QRectF& rect, Record record, double scale) {
    TimeSeries series{.color = record.state() == MemberState::Suspect ? &Theme::suspectOutline
                                                                      : &Theme::series6};
    const std::size_t count = record.rtt.size();
    for (std::size_t i = count - std::min(count, kSparkSamples); i < count; ++i) {
        const std::optional<base::Duration> rtt = record.rtt[i].rtt;
        series.points.push_back({-static_cast<double>(count - i),
                                 rtt ? std::optional(base::toMilliseconds(*rtt)) : std::nullopt});
    }
    // A short history also fills the width.
    const double span = std::max(2.0, static_cast<double>(series.points.size()));
    paintSeries(painter, series, {-span, -1, rect.left(), rect.right()},
                {0, scale, rect.bottom(), rect.top()}, /*lineWidth=*/1);
}

void paintRtt(QPainter& painter, const QRect& content, Record record, const QString& text,
              double scale) {
    const auto blank = text.lastIndexOf(QLatin1Char(' '));
    if (!displayedRtt(record) || blank < 0) {
        paintRunsRightAligned(painter, content,
                              {{text, theme().text2, fontForRole(FontRole::Body)}});
        return;
    }
    const int sparkLeft = content.right() - scaled(kNumberWidth) - kSparkWidth;
    // A long number takes space from the sparkline.
    const int numberLeft =
        content.right() - QFontMetrics(fontForRole(FontRole::Body)).horizontalAdvance(text);
    const QRectF spark(sparkLeft, content.center().y() - kSparkHeight / 2.0,
                       std::min(kSparkWidth, numberLeft - kGlyphGap - sparkLeft), kSparkHeight);
    if (spark.left() >= content.left() && spark.isValid()) {
        paintSparkline(painter, spark, record, scale);
    }
    paintRunsRightAligned(painter, content,
                          {{text.left(blank), theme().text, fontForRole(FontRole::Body)},
                           {text.mid(blank), theme().text3, fontForRole(FontRole::Tiny)}});
}

void paintNumber(QPainter& painter, const QRect& content, const QModelIndex& index,
                 const QColor& color) {
    paintRunsRightAligned(
        painter, content,
        {{index.data(Qt::DisplayRole).toString(), color, fontForRole(FontRole::Body)}});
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

int chipWidth(const QString& key, const QString& value) {
    const QFontMetrics metrics(fontForRole(FontRole::Tiny));
    return metrics.horizontalAdvance(key + value) + 2 * kChipPadding;
}

int tagOverflowWidth() {
    return QFontMetrics(fontForRole(FontRole::Tiny)).horizontalAdvance(QStringLiteral("+99"));
}

void paintChip(QPainter& painter, const QRect& chip, const QString& key, const QString& value) {
    painter.setPen(QPen(theme().borderStrong, 0));
    painter.setBrush(theme().surface);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.drawRoundedRect(QRectF(chip).adjusted(0.5, 0.5, -0.5, -0.5), 3, 3);
    painter.setRenderHint(QPainter::Antialiasing, false);
    paintRuns(painter, chip.adjusted(kChipPadding, 0, -kChipPadding + 2, 0),
              {{key, theme().text2, fontForRole(FontRole::Tiny)},
               {value, theme().text, fontForRole(FontRole::Tiny)}});
}

struct TagChip {
    QString key;
    QString value;
};

TagChip toTagChip(const app_protocols::Tags::value_type& tag) {
    return {TextFormat::escapeForDisplay(tag.first) + QLatin1Char(' '),
            TextFormat::escapeForDisplay(tag.second)};
}

/// Returns true for a value such as a UUID, which would displace all other tags.
bool isLongTagValue(const std::string& value) {
    constexpr std::size_t kMinLength = 28;
    return value.size() >= kMinLength;
}

/// Returns the width that shows all tags with their keys.
int measureTagChips(const app_protocols::Tags& tags) {
    int width = 0;
    for (const auto& tag : tags) {
        const TagChip chip = toTagChip(tag);
        width += chipWidth(chip.key, chip.value) + kChipGap;
    }
    return width;
}

/// Returns the chips of a node, with the `common` and then the long tags last.
std::vector<TagChip> makeTagChips(Record record, const app_protocols::Tags& common) {
    std::vector<TagChip> chips;
    std::vector<TagChip> commonChips;
    std::vector<TagChip> longChips;
    for (const auto& tag : record.tags) {
        const TagChip chip = toTagChip(tag);
        if (isLongTagValue(tag.second)) {
            longChips.push_back(chip);
        } else if (containsTag(common, tag)) {
            commonChips.push_back(chip);
        } else {
            chips.push_back(chip);
        }
    }
    chips.insert(chips.end(), commonChips.begin(), commonChips.end());
    chips.insert(chips.end(), longChips.begin(), longChips.end());
    return chips;
}

/// Paints the tag chips that fit, followed by the count of the rest. If the first chip does not
/// fit, only its value is shown.
void paintTags(QPainter& painter, const QRect& content, Record record,
               const app_protocols::Tags& common) {
    int left = content.left();
    std::size_t paintedCount = 0;
    for (TagChip& chip : makeTagChips(record, common)) {
        const bool isLast = paintedCount + 1 == record.tags.size();
        const int overflowWidth = isLast ? 0 : tagOverflowWidth();
        const auto fits = [&] {
            return left + chipWidth(chip.key, chip.value) + overflowWidth <= content.right();
        };
        if (paintedCount == 0 && !fits()) {
            chip.key.clear();
        }
        if (!fits()) {
            // A later tag would appear below another tag of the other rows.
            break;
        }
        const int width = chipWidth(chip.key, chip.value);
        paintChip(painter,
                  QRect(left, content.center().y() - scaled(kChipHeight) / 2 + 1, width,
                        scaled(kChipHeight)),
                  chip.key, chip.value);
        left += width + kChipGap;
        ++paintedCount;
    }
    if (paintedCount < record.tags.size()) {
        paintRuns(painter, content.adjusted(left - content.left(), 0, 0, 0),
                  {{QStringLiteral("+%1").arg(record.tags.size() - paintedCount), theme().text2,
                    fontForRole(FontRole::Tiny)}});
    }
}

void paintMeta(QPainter& painter, const QRect& content, Record record,
               const app_protocols::Tags& common) {
    if (!record.tags.empty()) {
        paintTags(painter, content, record, common);
        return;
    }
    paintRuns(painter, content, {{tagsText(record), theme().text2, fontForRole(FontRole::Small)}});
}

}  // namespace

void NodeDelegate::updateCommonTags(const NodeTableModel& model) {
    std::optional<app_protocols::Tags> common;
    const int step = model.rowCount() / kTagSampleRows + 1;
    for (int row = 0; row < model.rowCount(); row += step) {
        Record record = *recordOfCell(model.index(row, 0));
        if (record.isLocal || record.tags.empty()) {
            continue;
        }
        if (!common) {
            common = record.tags;
        }
        std::erase_if(*common,
                      [&record](const auto& tag) { return !containsTag(record.tags, tag); });
    }
    m_commonTags = common.value_or(app_protocols::Tags());
}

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
    const bool stale = isStale(index);
    painter.setOpacity(stale ? kStaleRowOpacity : 1);
    switch (index.column()) {
        case NodeTableModel::StateColumn:
            paintState(painter, content, *record, index.data(Qt::DisplayRole).toString(), stale);
            return;
        case NodeTableModel::Name:
            paintName(painter, content, *record);
            return;
        case NodeTableModel::Address:
            paintAddress(painter, content, *record);
            return;
        case NodeTableModel::Rtt:
            paintRtt(painter, content, *record, index.data(Qt::DisplayRole).toString(),
                     sparklineScale(index));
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
        case NodeTableModel::Tags:
            paintMeta(painter, content, *record, m_commonTags);
            return;
        default:
            if (index.column() < NodeTableModel::ColumnCount &&
                nodeColumn(index.column()).isNumber) {
                paintNumber(painter, content, index, theme().text2);
            } else {
                RowDelegate::paintContent(painter, content, index);
            }
            return;
    }
}

QSize NodeDelegate::sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const {
    QSize size = RowDelegate::sizeHint(option, index);
    if (index.column() == NodeTableModel::Name) {
        size = textCellSize(index.data().toString(), fontForRole(FontRole::BodyStrong));
    }
    if (index.column() == NodeTableModel::Tags && !recordOfCell(index)->tags.empty()) {
        size.setWidth(measureTagChips(recordOfCell(index)->tags) + 2 * kCellPadding);
    }
    // A name can get a mark at any time.
    if (index.column() == NodeTableModel::StateColumn || index.column() == NodeTableModel::Name) {
        size.rwidth() += kGlyphSize + kGlyphGap;
    }
    if (index.column() == NodeTableModel::Rtt) {
        size.setWidth(
            std::max(size.width(), kSparkWidth + scaled(kNumberWidth) + 2 * kCellPadding + 1));
    }
    return size;
}

}  // namespace swimscope::gui

#include "moc_node_delegate.cpp"
