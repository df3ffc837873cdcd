#include "gui/pages/timeline/timeline_painter.h"

#include <QLocale>
#include <QPainter>
#include <algorithm>
#include <cmath>
#include <map>

#include "gui/models/common/text_format.h"
#include "gui/models/timeline/timeline_text.h"
#include "gui/widgets/charts/lane_paint.h"
#include "gui/widgets/charts/time_series.h"
#include "gui/widgets/style/severity_glyph.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/type_scale.h"
#include "gui/widgets/style/zoom.h"

namespace swimscope::gui {
namespace {

constexpr int kMinTickDistance = 96;
/// Half the width of a marker's time label, with spacing.
constexpr int kTimeMarkerReach = 38;
constexpr double kLaneBarShare = 0.8;
constexpr int kMaxLaneBarHeight = 20;
constexpr int kMinLeaderLabelWidth = 28;
constexpr int kBandRadius = 4;
/// Buckets that are further apart are not connected.
constexpr std::chrono::seconds kMaxRttPause{15};

/// Returns the medians with their p99, interrupted where no ping was answered. The times are
/// x coordinates, because the scale is not linear.
TimeSeries makeRttSeries(const recording::Summary& summary, const recording::WallTimeScale& scale) {
    TimeSeries series;
    std::optional<base::WallTime> previousEnd;
    for (const recording::RttRollup& rollup : summary.rtt) {
        if (rollup.answered == 0 || !overlaps(rollup.time, scale.range)) {
            continue;
        }
        if (previousEnd && rollup.time.from - *previousEnd > kMaxRttPause) {
            series.points.push_back({scale.toX(*previousEnd)});
        }
        previousEnd = rollup.time.until;
        series.points.push_back({scale.toX(rollup.time.from + rollup.time.length() / 2),
                                 base::toMilliseconds(rollup.p50),
                                 base::toMilliseconds(rollup.p99)});
    }
    return series;
}

/// Returns the axis maximum. Rare spikes are cut off, so that they do not flatten the rest.
double chooseRttAxisMax(const TimeSeries& series) {
    std::vector<double> peaks;
    for (const TimeSeries::Point& point : series.points) {
        peaks.push_back(point.bound.value_or(0));
    }
    std::ranges::sort(peaks);
    return peaks.empty() ? 0 : std::min(peaks.back(), 4 * peaks[(peaks.size() - 1) * 9 / 10]);
}

/// Paints a ring for a restart and a diamond for a tag change.
void paintChangeMark(QPainter& painter, const QPointF& center, diagnosis::Change::Kind kind) {
    const double r = scaledF(4);
    painter.setRenderHint(QPainter::Antialiasing);
    if (kind == diagnosis::Change::Kind::Restarted) {
        painter.setPen(QPen(theme().text, 1.6));
        painter.setBrush(theme().surface);
        painter.drawEllipse(center, r, r);
        return;
    }
    painter.setPen(QPen(theme().surface, 1));
    painter.setBrush(theme().accent);
    const double tip = 1.5 * r;
    painter.drawPolygon(QPolygonF{{-tip, 0}, {0, -tip}, {tip, 0}, {0, tip}}.translated(center));
}

/// An active incident is filled with the color of its severity. A resolved one has its tint.
StateColors bandColors(const recording::RecordedIncident& incident) {
    StateColors colors = severityColors(incident.severity);
    if (incident.isResolved()) {
        colors.fill = colors.tint;
    } else if (incident.severity == diagnosis::Severity::Critical) {
        colors.text = theme().onAccent;
    } else {
        // The warning fill is light in both themes.
        colors.text = Theme::light().text;
    }
    return colors;
}

}  // namespace

void paintBandNumber(QPainter& painter, const QRectF& box, const recording::IncidentBand& band) {
    const StateColors colors = bandColors(band.incident);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(colors.fill);
    painter.drawRoundedRect(box, kBandRadius, kBandRadius);
    painter.setPen(colors.text);
    painter.setFont(fontForRole(FontRole::TinyStrong));
    painter.drawText(box, Qt::AlignCenter, QString::number(band.number));
}

void TimelinePainter::paint() {
    paintTimeAxis();
    const QRectF& lanes = m_scene.lanesArea;
    paintGaps(m_painter, m_scene.scale, lanes.top(), lanes.height(), m_scene.gaps);
    paintIncidents();
    paintRows();
    paintGapLabels();
    paintLegend();
    paintRtt();
    if (const std::optional<recording::TimeRange>& selection = m_highlights.selection) {
        QColor shade = theme().accent;
        shade.setAlphaF(0.18F);
        m_painter.fillRect(
            QRectF(QPointF(m_scene.scale.toX(selection->from), 0),
                   QPointF(m_scene.scale.toX(selection->until), m_scene.axisArea.top())),
            shade);
    }
    if (m_highlights.pointer) {
        paintTimeMarker(*m_highlights.pointer, theme().control, theme().surface);
    }
    if (m_highlights.cursor && m_scene.scale.range.contains(*m_highlights.cursor)) {
        paintTimeMarker(*m_highlights.cursor, theme().accent, theme().onAccent);
    }
}

void TimelinePainter::paintTimeAxis() {
    const QRectF& area = m_scene.axisArea;
    const QFont font = fontForRole(FontRole::Tiny);
    const QFontMetrics metrics(font);
    const QString date = TextFormat::time(m_scene.scale.range.from, base::TimeStyle::Date);
    paintText(gutter(area.top(), area.height()), date, font, theme().axis);
    for (const recording::WallTimeScale::Tick& tick :
         m_scene.scale.ticks(scaled(kMinTickDistance))) {
        const double x = std::round(m_scene.scale.toX(tick.time));
        m_painter.fillRect(QRectF(x, m_scene.lanesArea.top(), 1, m_scene.lanesArea.height()),
                           theme().grid);
        m_painter.fillRect(QRectF(x, m_scene.rttArea.top(), 1, m_scene.rttArea.height() + 3),
                           theme().grid);
        const QString label = TextFormat::time(tick.time, tick.style);
        const double width = metrics.horizontalAdvance(label) + 2;
        const auto isCoveredBy = [&](std::optional<base::WallTime> marker) {
            return marker && m_scene.scale.range.contains(*marker) &&
                   std::abs(m_scene.scale.toX(*marker) - x) < width / 2 + scaled(kTimeMarkerReach);
        };
        if (x + width / 2 <= area.right() && !isCoveredBy(m_highlights.cursor) &&
            !isCoveredBy(m_highlights.pointer)) {
            paintText({x - width / 2, area.top(), width, area.height()}, label, font, theme().axis,
                      Qt::AlignHCenter);
        }
    }
}

void TimelinePainter::paintIncidents() {
    const int count = static_cast<int>(m_scene.incidents.bands.size());
    if (count > 0) {
        paintText(gutter(m_scene.incidentsArea.top(), scaled(20)), tr("Incidents"),
                  fontForRole(FontRole::Small), theme().text2);
    }
    for (int item = 0; item < count; ++item) {
        paintBand(item);
    }
}

void TimelinePainter::paintBand(int item) {
    const recording::IncidentBand& band = *m_scene.band(item);
    const StateColors colors = bandColors(band.incident);
    const QRectF area = m_scene.itemRect(item);
    const QRectF box = area.toRect().adjusted(0, 2, 0, -2);
    const bool isSelected = item == m_highlights.selectedBand;
    QColor shade = theme().accent;
    shade.setAlphaF(0.09F);
    QColor edge = severityColors(band.incident.severity).fill;
    edge.setAlphaF(0.6F);
    // A line connects the periods of a repeated incident.
    m_painter.fillRect(QRectF(box.left(), box.center().y(), box.width(), 1), edge);
    m_painter.setRenderHint(QPainter::Antialiasing);
    m_painter.setPen(edge);
    m_painter.setBrush(colors.fill);
    for (const recording::TimeRange& period : band.incident.listPeriods()) {
        const double left = std::round(m_scene.scale.toX(period.from));
        const double width = std::max(std::round(m_scene.scale.toX(period.until)) - left, 2.0);
        m_painter.drawRoundedRect(QRectF(left - 0.5, box.top() - 0.5, width + 1, box.height() + 1),
                                  kBandRadius, kBandRadius);
        if (isSelected) {
            m_painter.fillRect(
                QRectF(left, area.bottom(), width, m_scene.axisArea.top() - area.bottom()), shade);
        }
    }
    paintBandNumber(m_painter, {box.topLeft(), QSizeF(scaled(kBandNumberWidth), box.height())},
                    band);
    if (isSelected || item == m_highlights.hoveredItem) {
        m_painter.setPen(isSelected ? QPen(theme().accent, 2) : QPen(colors.outline, 1));
        m_painter.setBrush(Qt::NoBrush);
        m_painter.drawRoundedRect(box, kBandRadius, kBandRadius);
    }
    paintFocus(item, area);
}

void TimelinePainter::paintRows() {
    const QRectF& area = m_scene.lanesArea;
    const int first =
        static_cast<int>(m_scene.incidents.bands.size()) + m_scene.scroll / m_scene.rowHeight;
    const int barHeight =
        std::min(qRound(m_scene.rowHeight * kLaneBarShare), scaled(kMaxLaneBarHeight));
    m_painter.save();
    m_painter.setClipRect(area, Qt::IntersectClip);
    for (int item = first;
         item < m_scene.itemCount() && m_scene.itemRect(item).top() < area.bottom(); ++item) {
        const recording::LaneRow& row = *m_scene.row(item);
        const QRectF box = m_scene.itemRect(item);
        const QRectF label = gutter(box.top(), box.height());
        const bool isSelected =
            row.name == m_highlights.selectedNode && row.kind == recording::LaneRow::Kind::Node;
        if (isSelected || item == m_highlights.hoveredItem) {
            m_painter.setRenderHint(QPainter::Antialiasing);
            m_painter.setPen(Qt::NoPen);
            m_painter.setBrush(isSelected ? theme().selection : theme().hover);
            m_painter.drawRoundedRect(label.adjusted(-4, 0, 2, 0), 4, 4);
        }
        paintRowLabel(row, label);
        if (!row.intervals.empty()) {
            // Leads from the label to a lane that starts later.
            const double length =
                m_scene.scale.toX(row.intervals.front().time.from) - m_scene.scale.left;
            m_painter.fillRect(
                QRectF(m_scene.scale.left, std::floor(box.center().y()), std::floor(length), 1),
                theme().grid);
        }
        const int margin = (m_scene.rowHeight - barHeight) / 2;
        paintLaneShares(m_painter, m_scene.scale, box.top() + margin, barHeight, row.shares);
        paintLane(m_painter, m_scene.scale, box.top() + margin, barHeight, row.intervals,
                  row.suspicions);
        paintLeaders(row, box.top() + margin, barHeight);
        for (const recording::FindingSpan* span : row.findings) {
            const double left = m_scene.scale.toX(span->time.from);
            const double width = std::max(m_scene.scale.toX(span->time.until) - left, 3.0);
            m_painter.fillRect(QRectF(left, box.top() + margin + barHeight, width, 2),
                               severityColors(span->finding.severity).text);
        }
        std::map<diagnosis::Change::Kind, double> nextX;
        for (const recording::SummaryEvent* mark : row.marks) {
            if (const double x = m_scene.scale.toX(mark->at); x >= nextX[mark->kind]) {
                paintChangeMark(m_painter, {x, box.center().y()}, mark->kind);
                nextX[mark->kind] = x + scaled(6);
            }
        }
        paintFocus(item, {QPointF(label.left() - 4, box.top()),
                          QPointF(m_scene.scale.right + 3, box.bottom())});
    }
    m_painter.restore();
}

void TimelinePainter::paintLeaders(const recording::LaneRow& row, double top, double height) {
    const QFont font = fontForRole(FontRole::Tiny);
    const StateColors neutral = severityColors(diagnosis::Severity::Info);
    // Outages come last, so that the next leader does not cover a short one.
    for (const bool isOutage : {false, true}) {
        for (const recording::LeaderInterval& interval : row.leaders) {
            if (interval.isOutage != isOutage) {
                continue;
            }
            const double left = std::round(m_scene.scale.toX(interval.time.from));
            // The last pixel stays free, which separates two leaders.
            const double right = std::round(m_scene.scale.toX(interval.time.until)) - 1;
            const QRectF bar(left, top, std::max(right - left, 3.0), height);
            if (!isOutage && interval.leader.empty()) {
                paintLaneState(m_painter, bar, diagnosis::MemberState::Unknown);
                continue;
            }
            m_painter.setRenderHint(QPainter::Antialiasing);
            m_painter.setPen(isOutage ? theme().deadFill : neutral.outline);
            m_painter.setBrush(isOutage ? theme().deadFill : neutral.tint);
            m_painter.drawRoundedRect(bar.adjusted(0.5, 0.5, -0.5, -0.5), 2.5, 2.5);
            const QRectF box = bar.adjusted(scaled(5), 0, -scaled(3), 0);
            const QString label = isOutage ? TimelineText::leaderLabel(interval)
                                           : m_scene.domain.shorten(NodeName(interval.leader));
            // The end of a name identifies a server, but a part of "No leader" means nothing.
            const int minWidth = isOutage ? QFontMetrics(font).horizontalAdvance(label) + 1
                                          : scaled(kMinLeaderLabelWidth);
            if (box.width() >= minWidth) {
                paintText(box,
                          QFontMetrics(font).elidedText(label, Qt::ElideLeft, qRound(box.width())),
                          font, isOutage ? theme().onAccent : neutral.text);
            }
        }
    }
}

void TimelinePainter::paintRowLabel(const recording::LaneRow& row, const QRectF& box) {
    const bool isGroup = row.kind == recording::LaneRow::Kind::Group;
    const QColor color =
        isGroup || (row.kind == recording::LaneRow::Kind::Node && row.problemCount > 0)
            ? theme().text
            : theme().text2;
    if (row.isExpandable()) {
        const double r = scaled(7) / 2.0;
        const QPointF center(box.left() + r + 1, box.center().y());
        const QPolygonF arrow = row.isExpanded ? QPolygonF{{-r, -r / 2}, {r, -r / 2}, {0, r * 0.8}}
                                               : QPolygonF{{-r / 2, -r}, {-r / 2, r}, {r * 0.8, 0}};
        m_painter.setRenderHint(QPainter::Antialiasing);
        m_painter.setPen(Qt::NoPen);
        m_painter.setBrush(color);
        m_painter.drawPolygon(arrow.translated(center));
    }
    diagnosis::Severity severity = diagnosis::Severity::Info;
    for (const recording::FindingSpan* span : row.findings) {
        const bool isActive = m_highlights.cursor ? span->time.contains(*m_highlights.cursor)
                                                  : !span->isResolved && span->finding.isAlarm();
        if (isActive) {
            severity = std::max(severity, span->finding.severity);
        }
    }
    if (severity != diagnosis::Severity::Info) {
        const double size = scaled(12);
        paintGlyph(m_painter, {box.left(), box.center().y() - size / 2, size, size},
                   severityGlyph(severity));
    }
    QFont font = fontForRole(FontRole::Small);
    font.setWeight(isGroup ? QFont::DemiBold : QFont::Normal);
    const QRectF text = box.adjusted(scaled(kLaneLabelIndent), 0, 0, 0);
    paintText(text, elideMiddle(m_scene.labelRow(row), font, qRound(text.width())), font, color);
}

void TimelinePainter::paintGapLabels() {
    const QFont font = fontForRole(FontRole::Tiny);
    const QFontMetrics metrics(font);
    for (const recording::TimeRange& gap : m_scene.gaps) {
        const double left = m_scene.scale.toX(gap.from);
        const double right = m_scene.scale.toX(gap.until);
        if (right - left < scaled(24)) {
            continue;
        }
        QString text = tr("Not observed") + QLatin1Char('\n') + TextFormat::duration(gap.length());
        if (metrics.size(0, text).width() + 8 > right - left) {
            text = TextFormat::duration(gap.length(), base::DurationStyle::OneUnit);
        }
        QRectF box({}, metrics.size(0, text) + QSize(8, 6));
        if (box.width() <= right - left && box.height() <= m_scene.lanesArea.height()) {
            box.moveCenter({(left + right) / 2, m_scene.lanesArea.center().y()});
            m_painter.fillRect(box.toRect(), theme().sunken);
            paintText(box, text, font, theme().text2, Qt::AlignHCenter);
        }
    }
}

void TimelinePainter::paintLegend() {
    const std::size_t stateCount = m_scene.states.size();
    const std::size_t marksEnd = stateCount + m_scene.markKinds.size();
    for (std::size_t i = 0; i < m_scene.legend.size(); ++i) {
        const QRectF box = m_scene.legend[i].second.translated(0, m_scene.legendArea.top());
        const QRectF swatch(box.left(), std::round(box.center().y()) - scaled(6), scaled(14),
                            scaled(12));
        if (i < stateCount) {
            paintLaneState(m_painter, swatch, m_scene.states[i]);
        } else if (i < marksEnd) {
            paintChangeMark(m_painter, swatch.center(), m_scene.markKinds[i - stateCount]);
        } else if (i == marksEnd) {
            paintSuspicionTick(m_painter, swatch.right() - 3, swatch.top(), swatch.height());
        } else if (i == marksEnd + 1) {
            paintGap(m_painter, swatch);
        } else {
            paintGlyph(m_painter, swatch, Glyph::Warning);
        }
        paintText(box.adjusted(scaled(kLegendSwatchWidth), 0, 0, 0), m_scene.legend[i].first,
                  fontForRole(FontRole::Tiny), theme().text2);
    }
}

void TimelinePainter::paintRtt() {
    const recording::WallTimeScale& scale = m_scene.scale;
    const QRectF& area = m_scene.rttArea;
    if (area.isEmpty()) {
        return;
    }
    const TimeSeries series = makeRttSeries(*m_scene.summary, scale);
    const base::Axis time{scale.left, scale.right, scale.left, scale.right};
    const base::Axis values =
        makeValueAxis(chooseRttAxisMax(series), area.bottom() - 1, area.top() + scaled(12));
    const QFont font = fontForRole(FontRole::Tiny);
    const int line = scaled(15);
    const QRectF title = gutter(area.top() + scaled(10), line);
    paintText(title, tr("RTT (ms)"), fontForRole(FontRole::Small), theme().text2);
    const QRectF p50 = title.translated(0, line + 1);
    const QRectF p99 = p50.translated(scaled(44), 0);
    m_painter.fillRect(QRectF(p99.left(), p99.center().y() - 4, scaled(12), 8),
                       seriesRangeColor(series));
    m_painter.fillRect(QRectF(p50.left(), p50.center().y() - 1, scaled(12), 2), theme().series1);
    paintText(p99.adjusted(scaled(17), 0, 0, 0), tr("p99"), font, theme().text2);
    paintText(p50.adjusted(scaled(17), 0, 0, 0), tr("p50"), font, theme().text2);
    paintValueGrid(m_painter, time, values,
                   [](double value) { return QLocale().toString(value, 'g', 6); });
    paintSeries(m_painter, series, time, values);
    paintPendingRtt(values);
    paintGaps(m_painter, scale, values.end, values.start - values.end + 1, m_scene.gaps);
    paintRttPeaks(series, values);
}

void TimelinePainter::paintPendingRtt(const base::Axis& values) {
    const recording::Summary& summary = *m_scene.summary;
    if (summary.rtt.empty() || summary.observed.empty()) {
        return;
    }
    const recording::WallTimeScale& scale = m_scene.scale;
    const recording::RttRollup& last = summary.rtt.back();
    const base::WallTime from = last.time.from + last.time.length() / 2;
    const base::WallTime until = std::min(summary.observed.back().until, scale.range.until);
    const bool arePingsMissing = last.answered == 0 || until - last.time.until > kMaxRttPause;
    if (arePingsMissing || from >= until || !scale.range.contains(from)) {
        return;
    }
    const double y = values.toPixel(values.clamp(base::toMilliseconds(last.p50)));
    m_painter.save();
    m_painter.setPen(QPen(theme().series1, 1, Qt::DashLine));
    m_painter.drawLine(QPointF(scale.toX(from), y), QPointF(scale.toX(until), y));
    m_painter.restore();
}

void TimelinePainter::paintRttPeaks(const TimeSeries& series, const base::Axis& values) {
    const TimeSeries::Point* highest = nullptr;
    const double r = scaledF(4);
    m_painter.setRenderHint(QPainter::Antialiasing);
    m_painter.setPen(Qt::NoPen);
    m_painter.setBrush(theme().text);
    for (const TimeSeries::Point& point : series.points) {
        if (point.bound > values.to) {
            m_painter.drawPolygon(
                QPolygonF{{-r, r}, {0, -r}, {r, r}}.translated(point.seconds, values.end));
            if (highest == nullptr || point.bound > highest->bound) {
                highest = &point;
            }
        }
    }
    if (highest != nullptr) {
        // The limit keeps a damaged recording from overflowing the conversion.
        const double limit = base::toMilliseconds(base::Duration::max() / 2);
        const std::chrono::duration<double, std::milli> peak(
            std::clamp(*highest->bound, 0.0, limit));
        const QString text = TextFormat::rtt(std::chrono::round<base::Duration>(peak));
        const QFont font = fontForRole(FontRole::TinyStrong);
        QRectF label({}, QFontMetrics(font).size(0, text) + QSize(4, 0));
        const bool isOnLeft = 2 * highest->seconds < m_scene.scale.left + m_scene.scale.right;
        label.moveCenter(
            {highest->seconds + (isOnLeft ? 1 : -1) * (r + 2 + label.width() / 2), values.end + 2});
        m_painter.fillRect(label, theme().surface);
        paintText(label, text, font, theme().text, Qt::AlignHCenter);
    }
}

void TimelinePainter::paintTimeMarker(base::WallTime time, const QColor& color,
                                      const QColor& textColor) {
    const QRectF& axis = m_scene.axisArea;
    const double x = std::round(m_scene.scale.toX(time));
    m_painter.fillRect(QRectF(x, 0, 1, axis.center().y()), color);
    const QFont font = fontForRole(FontRole::Tiny);
    const QString text = TextFormat::timeOfDay(time);
    const double width = QFontMetrics(font).horizontalAdvance(text) + scaled(14);
    const QRectF pill(std::min(x - width / 2, axis.right() - width - 2), axis.top() + 2, width,
                      axis.height() - 4);
    m_painter.setRenderHint(QPainter::Antialiasing);
    m_painter.setPen(Qt::NoPen);
    m_painter.setBrush(color);
    m_painter.drawRoundedRect(pill, pill.height() / 2, pill.height() / 2);
    paintText(pill, text, font, textColor, Qt::AlignHCenter);
}

void TimelinePainter::paintFocus(int item, const QRectF& box) {
    if (m_highlights.showsFocus && item == m_highlights.currentItem) {
        m_painter.setRenderHint(QPainter::Antialiasing);
        m_painter.setPen(QPen(theme().focus, 2));
        m_painter.setBrush(Qt::NoBrush);
        m_painter.drawRoundedRect(box.adjusted(0, 1, 0, -1), 4, 4);
    }
}

void TimelinePainter::paintText(const QRectF& box, const QString& text, const QFont& font,
                                const QColor& color, Qt::Alignment alignment) {
    m_painter.setFont(font);
    m_painter.setPen(color);
    m_painter.drawText(box, static_cast<int>(alignment | Qt::AlignVCenter) | Qt::TextDontClip,
                       text);
}

QRectF TimelinePainter::gutter(double top, double height) const {
    return {kTimelineMargin, top, m_scene.scale.left - kTimelineMargin - scaled(8), height};
}

}  // namespace swimscope::gui
