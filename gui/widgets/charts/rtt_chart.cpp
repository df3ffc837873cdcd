#include "gui/widgets/charts/rtt_chart.h"

#include <QLocale>
#include <QMouseEvent>
#include <QPainter>
#include <QPainterPath>
#include <algorithm>
#include <cmath>

#include "gui/models/common/text_format.h"
#include "gui/widgets/charts/lane_paint.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/type_scale.h"
#include "gui/widgets/style/zoom.h"

namespace swimscope::gui {
namespace {

constexpr qint64 kMinSpan = 60000;
constexpr qint64 kMaxSpan = 600000;
constexpr int kLeftMargin = 30;
constexpr int kAxisGap = 6;
constexpr int kBottomMargin = 16;
constexpr int kGridLines = 2;

/// Formats short spans in seconds, which read better than "1 min 00 s".
QString formatTimeSpan(qint64 span) {
    return span < 2 * kMinSpan ? RttChart::tr("%1 s").arg(span / 1000) : TextFormat::duration(span);
}

/// Formats an axis label in milliseconds. Round trips take at most a few seconds, so six
/// significant digits are enough to avoid scientific notation.
QString formatAxisLabel(double milliseconds) {
    constexpr int kDigits = 6;
    return QLocale().toString(milliseconds, 'g', kDigits);
}

double maxRtt(const std::vector<RttSample>& samples) {
    double maximum = 0;
    for (const RttSample& sample : samples) {
        maximum = std::max(maximum, sample.rttMs);
    }
    return maximum;
}

}  // namespace

RttChart::RttChart(QWidget* parent) : QWidget(parent) {
    setObjectName(QStringLiteral("rttChart"));
    setMouseTracking(true);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    setScaledHeight(*this, sizeHint().height());
    updateAccessibleText();
}

double RttChart::roundUpAxisMax(double value) {
    if (value <= 0) {
        return 1;
    }
    const double power = std::pow(10, std::floor(std::log10(value)));
    for (const double step : {1.0, 2.0, 3.0, 5.0, 10.0}) {
        if (value <= step * power * 1.0001) {
            return step * power;
        }
    }
    return 10 * power;
}

void RttChart::setSamples(const std::vector<RttSample>& samples, qint64 now) {
    m_now = now;
    m_span = samples.empty() ? kMinSpan : std::clamp(now - samples.front().at, kMinSpan, kMaxSpan);
    const auto first = std::find_if(samples.begin(), samples.end(), [&](const RttSample& sample) {
        return sample.at >= m_now - m_span;
    });
    m_samples.assign(first, samples.end());
    m_recording.reset();
    updateAxis();
}

void RttChart::setRecording(const NodeHistory& history) {
    m_now = toEpochTime(history.range.until);
    m_span = history.range.length().count();
    m_samples = history.rtt;
    m_recording = history;
    updateAxis();
}

void RttChart::updateAxis() {
    m_axisMax = roundUpAxisMax(maxRtt(m_samples));
    const QFontMetrics metrics(fontForRole(FontRole::Tiny));
    m_axisWidth = std::max(
        {scaled(kLeftMargin) - kAxisGap, 1 + metrics.horizontalAdvance(formatAxisLabel(m_axisMax)),
         1 + metrics.horizontalAdvance(formatAxisLabel(m_axisMax / kGridLines))});
    updateAccessibleText();
    update();
}

void RttChart::updateAccessibleText() {
    setAccessibleName(tr("Round-trip time chart"));
    setAccessibleDescription(m_samples.empty() ? tr("No RTT samples yet") : accessibleSummary());
}

QString RttChart::accessibleSummary() const {
    NodeRecord record;
    record.rtt = m_samples;
    const RttSummary summary = record.rttSummary();
    const RttSample& last = m_samples.back();
    const QString value = last.rttMs < 0 ? tr("no response") : TextFormat::rtt(last.rttMs);
    const QString first =
        tr("%n sample(s) in %1. Latest: %3 (%2 ago).", nullptr, static_cast<int>(m_samples.size()))
            .arg(formatTimeSpan(m_span), TextFormat::duration(m_now - last.at), value);
    return record.lastRtt()
               ? first + QLatin1Char('\n') +
                     tr("Min %1, median %2, p99 %3.")
                         .arg(TextFormat::rtt(summary.min), TextFormat::rtt(summary.median),
                              TextFormat::rtt(summary.p99))
               : first;
}

QRectF RttChart::plotRect() const {
    return QRectF(rect()).adjusted(m_axisWidth + kAxisGap, 6, -4, -scaled(kBottomMargin) - 2);
}

double RttChart::timeToX(qint64 at) const {
    const double share = 1.0 - static_cast<double>(m_now - at) / static_cast<double>(m_span);
    return plotRect().left() + share * plotRect().width();
}

double RttChart::rttToY(double milliseconds) const {
    return plotRect().bottom() - std::min(1.0, milliseconds / m_axisMax) * plotRect().height();
}

void RttChart::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    painter.setFont(fontForRole(FontRole::Tiny));
    if (m_samples.empty()) {
        painter.setPen(theme().text3);
        painter.drawText(rect(), Qt::AlignLeft | Qt::AlignBottom,
                         tr("No samples yet. Click “Ping now”."));
        return;
    }
    paintAxes(painter);
    paintLine(painter);
    if (m_recording) {
        const QRectF area = plotRect();
        const WallTimeScale scale{m_recording->range, area.left(), area.right()};
        paintGaps(painter, scale, area.top(), area.height(), m_recording->gaps);
        paintCursorLine(painter, scale, area.top(), area.height(), m_recording->cursor);
    }
    paintCrosshair(painter);
}

void RttChart::paintAxes(QPainter& painter) const {
    const QRectF area = plotRect();
    for (int i = 0; i <= kGridLines; ++i) {
        const double value = m_axisMax * i / kGridLines;
        const double y = std::round(rttToY(value)) + 0.5;
        painter.setPen(QPen(theme().grid, 0));
        painter.drawLine(QPointF(area.left(), y), QPointF(area.right(), y));
        painter.setPen(theme().axis);
        painter.drawText(QRectF(0, y - scaled(8), m_axisWidth, scaled(16)),
                         Qt::AlignRight | Qt::AlignVCenter, formatAxisLabel(value));
    }
    const QRectF footer(area.left(), area.bottom() + 3, area.width(), scaled(kBottomMargin));
    painter.drawText(footer, Qt::AlignLeft | Qt::AlignTop,
                     m_recording ? TextFormat::shortTime(m_now - m_span)
                                 : tr("%1 ago").arg(formatTimeSpan(m_span)));
    painter.drawText(footer, Qt::AlignRight | Qt::AlignTop,
                     m_recording ? TextFormat::shortTime(m_now) : tr("now"));
}

void RttChart::paintLine(QPainter& painter) const {
    QPainterPath path;
    bool penDown = false;
    QPointF last;
    painter.setRenderHint(QPainter::Antialiasing);
    for (const RttSample& sample : m_samples) {
        const double x = timeToX(sample.at);
        if (sample.rttMs < 0) {
            penDown = false;
            painter.setPen(QPen(theme().deadT, 1.3));
            const double y = plotRect().bottom();
            painter.drawLine(QPointF(x - 2.5, y - 2.5), QPointF(x + 2.5, y + 2.5));
            painter.drawLine(QPointF(x - 2.5, y + 2.5), QPointF(x + 2.5, y - 2.5));
            continue;
        }
        last = QPointF(x, rttToY(sample.rttMs));
        penDown ? path.lineTo(last) : path.moveTo(last);
        penDown = true;
    }
    painter.setPen(QPen(theme().s1, 1.5, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    painter.setBrush(Qt::NoBrush);
    painter.drawPath(path);
    if (!last.isNull()) {
        painter.setPen(Qt::NoPen);
        painter.setBrush(theme().s1);
        painter.drawEllipse(last, 2.5, 2.5);
    }
}

void RttChart::paintCrosshair(QPainter& painter) const {
    if (m_hoverX < 0) {
        return;
    }
    const auto nearest = std::min_element(
        m_samples.begin(), m_samples.end(), [&](const RttSample& a, const RttSample& b) {
            return std::abs(timeToX(a.at) - m_hoverX) < std::abs(timeToX(b.at) - m_hoverX);
        });
    const double x = timeToX(nearest->at);
    painter.setPen(QPen(theme().accent, 0));
    painter.drawLine(QPointF(x, plotRect().top()), QPointF(x, plotRect().bottom()));
    const QString value = nearest->rttMs < 0 ? tr("no response") : TextFormat::rtt(nearest->rttMs);
    const QString text = TextFormat::timeOfDay(nearest->at) + QStringLiteral("  ") + value;
    const int width = painter.fontMetrics().horizontalAdvance(text) + 12;
    const double left =
        std::clamp(x - width / 2.0, 0.0, static_cast<double>(this->width() - width));
    const QRectF pill(left, 0, width, 17);
    painter.setPen(Qt::NoPen);
    painter.setBrush(theme().tooltip);
    painter.drawRoundedRect(pill, 8, 8);
    painter.setPen(theme().tooltipText);
    painter.drawText(pill, Qt::AlignCenter, text);
}

void RttChart::mouseMoveEvent(QMouseEvent* event) {
    m_hoverX = qRound(event->position().x());
    update();
}

void RttChart::leaveEvent(QEvent*) {
    m_hoverX = -1;
    update();
}

}  // namespace swimscope::gui

#include "moc_rtt_chart.cpp"
