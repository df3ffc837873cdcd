#include "gui/lab/runs/run_chart.h"

#include <QHelpEvent>
#include <QKeyEvent>
#include <QLineF>
#include <QList>
#include <QLocale>
#include <QMouseEvent>
#include <QPainter>
#include <QToolTip>
#include <algorithm>
#include <cmath>

#include "gui/lab/runs/run_chart_accessible.h"
#include "gui/models/common/text_format.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/type_scale.h"
#include "gui/widgets/style/zoom.h"

namespace swimscope::gui {

namespace {

constexpr int kTopMargin = 40;
constexpr int kLeftMargin = 52;
constexpr int kRightMargin = 10;
constexpr int kBottomMargin = 18;
constexpr int kValueTicks = 4;
constexpr int kTimeTicks = 6;
constexpr int kSampleWidth = 26;

constexpr double kLineWidth = 1.6;
constexpr double kDashOn = 8;
constexpr double kDashOff = 5;

QColor lineColor(int index) {
    return index == 0 ? theme().s1 : theme().s5;
}

/// Splits line segments into dashes, which are then drawn as separate solid lines. Using a dashed
/// QPen, or joining the segments into one line, would be thirty times slower.
QList<QLineF> splitIntoDashes(const QList<QLineF>& lines) {
    QList<QLineF> pieces;
    double walked = 0;
    for (const QLineF& line : lines) {
        const double length = line.length();
        double done = 0;
        while (done < length) {
            const double phase = std::fmod(walked, kDashOn + kDashOff);
            const bool on = phase < kDashOn;
            const double rest = (on ? kDashOn : kDashOn + kDashOff) - phase;
            const double end = std::min(length, done + std::max(rest, 1e-3));
            if (on) {
                pieces.append({line.pointAt(done / length), line.pointAt(end / length)});
            }
            walked += end - done;
            done = end;
        }
    }
    return pieces;
}

/// Draws the segments of one chart line. The first chart line is solid and the others are dashed.
void drawSegments(QPainter& painter, const QList<QLineF>& lines, int index) {
    painter.setPen(QPen(lineColor(index), kLineWidth, Qt::SolidLine,
                        index == 0 ? Qt::SquareCap : Qt::FlatCap));
    painter.drawLines(index == 0 ? lines : splitIntoDashes(lines));
}

/// Paints a disc for the first line and a square for the second, so they can be distinguished
/// without color.
void paintEndMark(QPainter& painter, const QPointF& at, int index) {
    painter.setPen(QPen(theme().surface, 1));
    painter.setBrush(lineColor(index));
    if (index == 0) {
        painter.drawEllipse(at, 3.5, 3.5);
    } else {
        painter.drawRect(QRectF(at.x() - 3, at.y() - 3, 6, 6));
    }
}

/// Returns the smallest interval in the series 1, 2, 5, 10, ... that divides `span` into at most
/// `count` parts.
double tickInterval(double span, int count) {
    const double rough = std::max(span, 1e-6) / count;
    const double power = std::pow(10, std::floor(std::log10(rough)));
    for (const double step : {1.0, 2.0, 5.0}) {
        if (rough <= step * power * 1.0001) {
            return step * power;
        }
    }
    return 10 * power;
}

QString formatChartSeconds(double seconds) {
    const int decimals = seconds < 10 ? 2 : 1;
    return RunChart::tr("%1 s").arg(QLocale().toString(seconds, 'f', decimals));
}

}  // namespace

void paintLineSample(QPainter& painter, const QRectF& rect, int index) {
    const QPointF middle = rect.center();
    painter.setRenderHint(QPainter::Antialiasing);
    drawSegments(painter, {QLineF(rect.left(), middle.y(), rect.right(), middle.y())}, index);
    paintEndMark(painter, middle, index);
}

RunChart::RunChart(QWidget* parent) : QWidget(parent) {
    RunChartAccessible::install();
    m_format = [](double value) { return QLocale().toString(value, 'g', 4); };
    setFocusPolicy(Qt::TabFocus);
    setMouseTracking(true);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Preferred);
}

void RunChart::setTitle(const QString& title) {
    m_title = title;
    setAccessibleName(title);
    update();
}

void RunChart::setScale(Format format, double top, bool fixedTop) {
    m_format = std::move(format);
    m_minTop = top;
    m_fixedTop = fixedTop;
    update();
}

void RunChart::setLines(std::vector<Line> lines, double from, double to) {
    m_lines = std::move(lines);
    m_from = from;
    m_to = std::max(to, from + 0.1);
    update();
}

void RunChart::setPlayhead(std::optional<double> seconds) {
    if (m_playhead != seconds) {
        m_playhead = seconds;
        update();
    }
}

void RunChart::setCrosshair(std::optional<double> seconds) {
    if (m_crosshair != seconds) {
        m_crosshair = seconds;
        update();
    }
}

void RunChart::moveCrosshair(std::optional<double> seconds) {
    if (seconds) {
        seconds = std::clamp(*seconds, m_from, m_to);
    }
    setCrosshair(seconds);
    QAccessibleValueChangeEvent changed(this, accessibleValue());
    QAccessible::updateAccessibility(&changed);
    Q_EMIT crosshairMoved(seconds);
}

std::optional<double> RunChart::valueAt(const Line& line, double seconds) {
    const auto next =
        std::upper_bound(line.points.begin(), line.points.end(), seconds,
                         [](double at, const Point& point) { return at < point.seconds; });
    if (next == line.points.begin()) {
        return std::nullopt;
    }
    const Point& before = *(next - 1);
    if (line.steps || next == line.points.end() || next->seconds <= before.seconds) {
        return before.high;
    }
    const double fraction = (seconds - before.seconds) / (next->seconds - before.seconds);
    return before.high + fraction * (next->high - before.high);
}

QString RunChart::valueText(const Line& line) const {
    if (line.points.empty()) {
        return tr("no data");
    }
    const auto value =
        m_crosshair ? valueAt(line, *m_crosshair) : std::optional(line.points.back().high);
    return value ? m_format(*value) : tr("no data");
}

QString RunChart::accessibleValue() const {
    QStringList parts;
    if (m_crosshair) {
        parts << formatChartSeconds(*m_crosshair);
    }
    for (const Line& line : m_lines) {
        parts << tr("%1: %2", "name of a line and its value").arg(line.name, valueText(line));
    }
    return TextFormat::joinList(parts);
}

QRectF RunChart::plotRect() const {
    return QRectF(rect()).adjusted(scaled(kLeftMargin), scaled(kTopMargin), -scaled(kRightMargin),
                                   -scaled(kBottomMargin));
}

double RunChart::timeToX(double seconds) const {
    return plotRect().left() + (seconds - m_from) / (m_to - m_from) * plotRect().width();
}

double RunChart::valueToY(double value, double maximum) const {
    return plotRect().bottom() - std::min(value / maximum, 1.0) * plotRect().height();
}

double RunChart::axisMaximum() const {
    double maximum = m_minTop;
    for (const Line& line : m_lines) {
        for (const Point& point : line.points) {
            maximum = m_fixedTop ? maximum : std::max(maximum, point.high);
        }
    }
    const double tick = tickInterval(maximum, kValueTicks);
    return m_fixedTop ? maximum : tick * std::ceil(maximum / tick - 1e-6);
}

/// Shows the full title and legend as a tooltip, because a narrow chart elides them.
bool RunChart::event(QEvent* event) {
    if (event->type() != QEvent::ToolTip) {
        return QWidget::event(event);
    }
    const auto* help = static_cast<QHelpEvent*>(event);
    if (help->pos().y() < scaled(kTopMargin)) {
        QToolTip::showText(help->globalPos(),
                           TextFormat::toolTip(m_title + QLatin1Char('\n') + accessibleValue()),
                           this);
    }
    return true;
}

void RunChart::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    paintHeader(painter);
    painter.setFont(fontForRole(FontRole::Tiny));
    paintAxes(painter);
    for (int i = static_cast<int>(m_lines.size()) - 1; i >= 0; --i) {
        paintLine(painter, i);
    }
    paintCrosshair(painter);
    if (hasFocus()) {
        painter.setBrush(Qt::NoBrush);
        painter.setPen(QPen(theme().focus, 2));
        painter.drawRoundedRect(QRectF(rect()).adjusted(1, 1, -1, -1), 4, 4);
    }
}

void RunChart::paintHeader(QPainter& painter) const {
    const int line = scaled(18);
    painter.setFont(fontForRole(FontRole::SmallStrong));
    painter.setPen(theme().text);
    const QRectF title(scaled(4), scaled(2), width() - scaled(8), line);
    painter.drawText(title, Qt::AlignLeft | Qt::AlignVCenter,
                     elideText(m_title, painter.font(), static_cast<int>(title.width())));
    painter.setFont(fontForRole(FontRole::Tiny));
    double left = scaled(4);
    const double fraction = (width() - scaled(8)) / std::max<double>(1, double(m_lines.size()));
    for (int i = 0; i < static_cast<int>(m_lines.size()); ++i) {
        const QRectF sample(left, scaled(20), scaled(kSampleWidth), line);
        paintLineSample(painter, sample, i);
        const Line& series = m_lines[static_cast<std::size_t>(i)];
        const QString value = valueText(series);
        const int space = static_cast<int>(fraction) - scaled(kSampleWidth) - scaled(14) -
                          painter.fontMetrics().horizontalAdvance(value);
        const QString name = elideText(series.name, painter.font(), std::max(space, 0));
        QRectF textRect(sample.right() + scaled(5), scaled(20), fraction, line);
        painter.setPen(theme().text2);
        painter.drawText(textRect, Qt::AlignLeft | Qt::AlignVCenter, name);
        textRect.setLeft(textRect.left() + painter.fontMetrics().horizontalAdvance(name) +
                         scaled(5));
        painter.setPen(theme().text);
        painter.drawText(textRect, Qt::AlignLeft | Qt::AlignVCenter, value);
        left += fraction;
    }
}

void RunChart::paintAxes(QPainter& painter) const {
    const QRectF area = plotRect();
    const double end = axisMaximum();
    const double step = tickInterval(end, kValueTicks);
    for (double value = 0; value <= end * 1.0001; value += step) {
        const double y = std::round(valueToY(value, end)) + 0.5;
        painter.setPen(QPen(theme().grid, 0));
        painter.drawLine(QPointF(area.left(), y), QPointF(area.right(), y));
        painter.setPen(theme().axis);
        painter.drawText(QRectF(0, y - scaled(8), area.left() - scaled(6), scaled(16)),
                         Qt::AlignRight | Qt::AlignVCenter, m_format(value));
    }
    const double tick = tickInterval(m_to - m_from, kTimeTicks);
    for (double at = std::ceil(m_from / tick) * tick; at <= m_to + tick / 100; at += tick) {
        const QRectF foot(timeToX(at) - scaled(30), area.bottom() + 2, scaled(60),
                          scaled(kBottomMargin));
        const QString text = QLocale().toString(at, 'g', 4);
        const bool last = at + tick > m_to + tick / 100;
        const QRectF clamped = foot.translated(std::min(0.0, width() - 2 - foot.right()), 0);
        const Qt::Alignment alignment =
            (last && clamped != foot ? Qt::AlignRight : Qt::AlignHCenter) | Qt::AlignTop;
        painter.drawText(last ? clamped : foot, static_cast<int>(alignment),
                         last ? tr("%1 s").arg(text) : text);
    }
}

void RunChart::paintLine(QPainter& painter, int index) const {
    const Line& line = m_lines[static_cast<std::size_t>(index)];
    if (line.points.empty()) {
        return;
    }
    const double maximum = axisMaximum();
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setClipRect(plotRect().adjusted(-4, -4, 4, 4));
    QList<QLineF> pieces;
    QList<QLineF> spans;
    QPointF before;
    for (std::size_t i = 0; i < line.points.size(); ++i) {
        const Point& point = line.points[i];
        const QPointF at(timeToX(point.seconds), valueToY(point.high, maximum));
        if (i > 0 && line.steps) {
            pieces.append({before, QPointF(at.x(), before.y())});
            pieces.append({QPointF(at.x(), before.y()), at});
        } else if (i > 0) {
            pieces.append({before, at});
        }
        if (valueToY(point.low, maximum) - at.y() > 1) {
            spans.append({at, QPointF(at.x(), valueToY(point.low, maximum))});
        }
        before = at;
    }
    drawSegments(painter, pieces, index);
    painter.setPen(QPen(lineColor(index), 1));
    painter.drawLines(spans);
    paintEndMark(painter, before, index);
    painter.restore();
}

void RunChart::paintCrosshair(QPainter& painter) const {
    const QRectF area = plotRect();
    if (m_playhead && *m_playhead >= m_from && *m_playhead <= m_to) {
        painter.setPen(QPen(theme().accent, 0));
        painter.drawLine(QPointF(timeToX(*m_playhead), area.top()),
                         QPointF(timeToX(*m_playhead), area.bottom()));
    }
    if (!m_crosshair) {
        return;
    }
    const double x = timeToX(*m_crosshair);
    painter.setPen(QPen(theme().accent, 1, Qt::DotLine));
    painter.drawLine(QPointF(x, area.top()), QPointF(x, area.bottom()));
    const QString text = formatChartSeconds(*m_crosshair);
    const double space = painter.fontMetrics().horizontalAdvance(text) + scaled(12);
    const QRectF pill(std::clamp(x - space / 2, area.left(), area.right() - space),
                      area.bottom() + 1, space, scaled(16));
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(theme().tooltip);
    painter.drawRoundedRect(pill, 8, 8);
    painter.setPen(theme().tooltipText);
    painter.drawText(pill, Qt::AlignCenter, text);
}

void RunChart::mouseMoveEvent(QMouseEvent* event) {
    const QRectF area = plotRect();
    const double x = event->position().x();
    if (area.width() > 0) {
        moveCrosshair(m_from + (x - area.left()) / area.width() * (m_to - m_from));
    }
}

void RunChart::leaveEvent(QEvent*) {
    moveCrosshair(std::nullopt);
}

void RunChart::keyPressEvent(QKeyEvent* event) {
    constexpr double kSteps = 100;
    const double step = (m_to - m_from) / kSteps;
    const double at = m_crosshair.value_or(m_to);
    switch (event->key()) {
        case Qt::Key_Left:
            return moveCrosshair(at - step);
        case Qt::Key_Right:
            return moveCrosshair(at + step);
        case Qt::Key_Home:
            return moveCrosshair(m_from);
        case Qt::Key_End:
            return moveCrosshair(m_to);
        case Qt::Key_Escape:
            if (m_crosshair) {
                return moveCrosshair(std::nullopt);
            }
            break;
        default:
            break;
    }
    QWidget::keyPressEvent(event);
}

}  // namespace swimscope::gui

#include "moc_run_chart.cpp"
