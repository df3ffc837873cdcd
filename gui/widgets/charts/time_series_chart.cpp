#include "gui/widgets/charts/time_series_chart.h"

#include <QAccessibleWidget>
#include <QHelpEvent>
#include <QKeyEvent>
#include <QLocale>
#include <QPainter>
#include <QToolTip>
#include <algorithm>
#include <cmath>
#include <ranges>
#include <utility>

#include "gui/models/common/text_format.h"
#include "gui/widgets/accessible_items.h"
#include "gui/widgets/charts/lane_paint.h"
#include "gui/widgets/style/type_scale.h"
#include "gui/widgets/style/zoom.h"

namespace swimscope::gui {
namespace {

/// Sizes in pixels at normal zoom.
constexpr int kChartHeaderHeight = 40;
constexpr int kChartFooterHeight = 18;
constexpr int kChartMargin = 8;
constexpr int kChartTickSpacing = 64;
constexpr int kChartSampleWidth = 26;

class ChartAccessible final : public QAccessibleWidget {
public:
    explicit ChartAccessible(TimeSeriesChart* chart)
        : QAccessibleWidget(chart, QAccessible::Chart) {}

    QString text(QAccessible::Text what) const override {
        return what == QAccessible::Value
                   ? static_cast<TimeSeriesChart*>(widget())->accessibleValue()
                   : QAccessibleWidget::text(what);
    }
};

void paintFailureMarks(QPainter& painter, const TimeSeries& series, const base::Axis& time,
                       double y) {
    painter.setPen(QPen(theme().error, 1.3));
    for (const TimeSeries::Point& point : series.points) {
        if (!point.value) {
            const double x = time.toPixel(point.seconds);
            painter.drawLine(QPointF(x - 2.5, y - 2.5), QPointF(x + 2.5, y + 2.5));
            painter.drawLine(QPointF(x - 2.5, y + 2.5), QPointF(x + 2.5, y - 2.5));
        }
    }
}

}  // namespace

TimeSeriesChart::TimeSeriesChart(QWidget* parent)
    : QWidget(parent), m_format([](double value) { return QLocale().toString(value, 'g', 6); }) {
    installAccessible<TimeSeriesChart, ChartAccessible>();
    setFocusPolicy(Qt::TabFocus);
    setMouseTracking(true);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Preferred);
}

void TimeSeriesChart::setTitle(const QString& title) {
    m_title = title;
    setAccessibleName(title);
    update();
}

void TimeSeriesChart::setValueAxis(ValueFormat format, double minTop) {
    m_format = std::move(format);
    m_minTop = minTop;
    update();
}

void TimeSeriesChart::setSeries(std::vector<TimeSeries> series, double from, double to) {
    m_series = std::move(series);
    m_from = from;
    m_to = std::max(to, from + 0.001);
    m_wallScale.reset();
    update();
}

void TimeSeriesChart::setSeries(std::vector<TimeSeries> series, recording::TimeRange range,
                                std::vector<recording::TimeRange> gaps) {
    setSeries(std::move(series), recording::toEpochSeconds(range.from),
              recording::toEpochSeconds(range.until));
    m_wallScale.emplace(range, m_from, m_to, gaps);
    for (TimeSeries& line : m_series) {
        for (TimeSeries::Point& point : line.points) {
            point.seconds =
                m_wallScale->toX(base::fromUnixMilliseconds(std::llround(1000 * point.seconds)));
        }
    }
    m_gaps = std::move(gaps);
}

void TimeSeriesChart::setPlayhead(std::optional<double> seconds) {
    const bool isInRange = seconds && *seconds > m_from && *seconds < m_to;
    if (m_wallScale && isInRange) {
        seconds = m_wallScale->toX(base::fromUnixMilliseconds(std::llround(1000 * *seconds)));
    }
    if (m_playhead != seconds) {
        m_playhead = seconds;
        update();
    }
}

void TimeSeriesChart::moveCrosshair(std::optional<double> seconds) {
    if (seconds) {
        seconds = std::clamp(*seconds, m_from, m_to);
    }
    m_crosshair = seconds;
    update();
    QAccessibleValueChangeEvent changed(this, accessibleValue());
    QAccessible::updateAccessibility(&changed);
}

QString TimeSeriesChart::formatTime(double seconds) const {
    if (m_wallScale) {
        return TextFormat::shortTime(m_wallScale->toTime(seconds));
    }
    return tr("%1 s").arg(QLocale().toString(seconds, 'f', std::abs(seconds) < 10 ? 2 : 1));
}

QString TimeSeriesChart::valueText(const TimeSeries& series) const {
    const auto point = series.pointAt(m_crosshair.value_or(m_to));
    if (!point) {
        return tr("no data");
    }
    if (!point->value) {
        return tr("no response");
    }
    const double bound = point->bound.value_or(*point->value);
    const QString low = m_format(std::min(*point->value, bound));
    const QString high = m_format(std::max(*point->value, bound));
    return low == high ? low : QStringLiteral("%1–%2").arg(low, high);
}

QString TimeSeriesChart::accessibleValue() const {
    QStringList parts;
    if (m_crosshair) {
        parts << formatTime(*m_crosshair);
    }
    for (const TimeSeries& series : m_series) {
        parts << tr("%1: %2", "name of a line and its value").arg(series.name, valueText(series));
    }
    return TextFormat::joinList(parts);
}

base::Axis TimeSeriesChart::valueAxis() const {
    double minimum = 0;
    double maximum = m_minTop;
    for (const TimeSeries& series : m_series) {
        for (const TimeSeries::Point& point : series.points) {
            minimum = std::min({minimum, point.value.value_or(0), point.bound.value_or(0)});
            maximum = std::max({maximum, point.value.value_or(0), point.bound.value_or(0)});
        }
    }
    return makeValueAxis(maximum, height() - scaled(kChartFooterHeight + 2),
                         scaled(kChartMargin + (m_title.isEmpty() ? 0 : kChartHeaderHeight)),
                         minimum);
}

base::Axis TimeSeriesChart::timeAxis() const {
    // The extra digit leaves room for a label below the top one that has a decimal more.
    const QFontMetricsF metrics(fontForRole(FontRole::Tiny));
    const base::Axis values = valueAxis();
    const double labelWidth =
        std::max(metrics.horizontalAdvance(m_format(values.to) + QStringLiteral(".0")),
                 metrics.horizontalAdvance(m_format(values.from) + QStringLiteral(".0")));
    return {m_from, m_to, labelWidth + scaled(kChartMargin), width() - scaledF(kChartMargin)};
}

/// Shows the full title and legend as a tooltip, because a narrow chart elides them.
bool TimeSeriesChart::event(QEvent* event) {
    if (event->type() != QEvent::ToolTip || m_title.isEmpty()) {
        return QWidget::event(event);
    }
    const auto* help = static_cast<QHelpEvent*>(event);
    if (help->pos().y() < scaled(kChartHeaderHeight)) {
        QToolTip::showText(help->globalPos(),
                           TextFormat::toolTip(m_title + QLatin1Char('\n') + accessibleValue()),
                           this);
    }
    return true;
}

void TimeSeriesChart::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    const base::Axis time = timeAxis();
    const base::Axis values = valueAxis();
    const double plotHeight = values.start - values.end;
    if (!m_title.isEmpty()) {
        paintHeader(painter);
    }
    paintValueGrid(painter, time, values, m_format);
    paintTimeLabels(painter, time, values.start + 3);
    painter.setRenderHint(QPainter::Antialiasing);
    // So many points overlap anyway, and Qt draws plain hairlines about ten times as fast.
    constexpr std::size_t kMaxSmoothPoints = 4000;
    std::size_t points = 0;
    for (const TimeSeries& series : m_series) {
        points += series.points.size();
    }
    const bool isDense = points > kMaxSmoothPoints;
    for (const auto& series : std::views::reverse(m_series)) {
        if (isDense) {
            paintSeries(painter, series, time, values, /*lineWidth=*/0);
        } else {
            paintSeries(painter, series, time, values);
        }
        paintFailureMarks(painter, series, time, values.start);
    }
    if (m_wallScale) {
        paintGaps(painter, {m_wallScale->range, time.start, time.end, m_gaps}, values.end,
                  plotHeight, m_gaps);
    }
    if (m_playhead && *m_playhead >= m_from && *m_playhead <= m_to) {
        painter.fillRect(QRectF(std::round(time.toPixel(*m_playhead)), values.end, 1, plotHeight),
                         theme().accent);
    }
    painter.setRenderHint(QPainter::Antialiasing);
    if (m_crosshair) {
        paintCrosshair(painter, time, values);
    }
    if (hasFocus()) {
        painter.setBrush(Qt::NoBrush);
        painter.setPen(QPen(theme().focus, 2));
        painter.drawRoundedRect(QRectF(rect()).adjusted(1, 1, -1, -1), 4, 4);
    }
}

void TimeSeriesChart::paintHeader(QPainter& painter) const {
    const int line = scaled(18);
    painter.setFont(fontForRole(FontRole::SmallStrong));
    painter.setPen(theme().text);
    const QRectF title(scaled(4), scaled(2), width() - scaled(8), line);
    painter.drawText(title, Qt::AlignLeft | Qt::AlignVCenter,
                     elideText(m_title, painter.font(), static_cast<int>(title.width())));
    painter.setFont(fontForRole(FontRole::Tiny));
    double left = scaled(4);
    for (const TimeSeries& series : m_series) {
        const double share = title.width() / static_cast<double>(m_series.size());
        const QRectF sample(left, scaled(20), scaled(kChartSampleWidth), line);
        paintSeriesSample(painter, sample, series);
        const QString value = valueText(series);
        const int space = static_cast<int>(share) - scaled(kChartSampleWidth + 14) -
                          painter.fontMetrics().horizontalAdvance(value);
        const QString name = elideText(series.name, painter.font(), std::max(space, 0));
        QRectF textRect(sample.right() + scaled(5), scaled(20), share, line);
        painter.setPen(theme().text2);
        painter.drawText(textRect, Qt::AlignLeft | Qt::AlignVCenter, name);
        textRect.translate(painter.fontMetrics().horizontalAdvance(name) + scaled(5), 0);
        painter.setPen(theme().text);
        painter.drawText(textRect, Qt::AlignLeft | Qt::AlignVCenter, value);
        left += share;
    }
}

void TimeSeriesChart::paintTimeLabels(QPainter& painter, const base::Axis& time, double top) const {
    const auto paintLabel = [&](double seconds, const QString& text) {
        paintTickLabel(painter, {time.toPixel(seconds), top}, text, width());
    };
    const double spacing = scaled(kChartTickSpacing);
    if (m_wallScale) {
        const recording::WallTimeScale scale{m_wallScale->range, time.start, time.end, m_gaps};
        for (const recording::WallTimeScale::Tick& tick : scale.ticks(1.2 * spacing)) {
            paintLabel(m_wallScale->toX(tick.time), TextFormat::time(tick.time, tick.style));
        }
        return;
    }
    for (const double seconds : time.ticks(time.tickStep(spacing))) {
        paintLabel(seconds, tr("%1 s").arg(QLocale().toString(seconds, 'g', 7)));
    }
}

void TimeSeriesChart::paintCrosshair(QPainter& painter, const base::Axis& time,
                                     const base::Axis& values) const {
    const double x = time.toPixel(time.clamp(*m_crosshair));
    painter.setPen(QPen(theme().accent, 1, Qt::DotLine));
    painter.drawLine(QPointF(x, values.end), QPointF(x, values.start));
    // A header already shows the values in its legend.
    paintTimeBadge(painter, {x, values.start + 1},
                   m_title.isEmpty() ? accessibleValue() : formatTime(*m_crosshair), width());
}

void TimeSeriesChart::mouseMoveEvent(QMouseEvent* event) {
    moveCrosshair(timeAxis().toValue(event->position().x()));
}

void TimeSeriesChart::leaveEvent(QEvent*) {
    moveCrosshair(std::nullopt);
}

void TimeSeriesChart::keyPressEvent(QKeyEvent* event) {
    const double step = (m_to - m_from) / 100;
    const int key = event->key();
    if (key == Qt::Key_Left || key == Qt::Key_Right) {
        moveCrosshair(m_crosshair.value_or(m_to) + (key == Qt::Key_Left ? -step : step));
    } else if (key == Qt::Key_Home || key == Qt::Key_End) {
        moveCrosshair(key == Qt::Key_Home ? m_from : m_to);
    } else if (key == Qt::Key_Escape && m_crosshair) {
        moveCrosshair(std::nullopt);
    } else {
        QWidget::keyPressEvent(event);
    }
}

}  // namespace swimscope::gui

#include "moc_time_series_chart.cpp"
