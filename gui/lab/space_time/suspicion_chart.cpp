#include "gui/lab/space_time/suspicion_chart.h"

#include <QLocale>
#include <QPainter>
#include <QPolygonF>
#include <algorithm>

#include "gui/lab/timeline/time_text.h"
#include "gui/widgets/style/state_glyph.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/type_scale.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

namespace {

constexpr int kSuspicionChartHeight = 92;
constexpr int kCountAxisWidth = 24;
constexpr int kTimeAxisHeight = 18;
constexpr int kMinAxisMaximum = 4;

int countForState(const SuspicionCount& count, swim::State state) {
    return state == swim::State::Suspect ? count.suspect : count.dead;
}

}  // namespace

SuspicionChart::SuspicionChart(QWidget* parent) : QWidget(parent) {
    setObjectName(QStringLiteral("suspicionChart"));
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    setScaledHeight(*this, kSuspicionChartHeight);
    connect(&ThemeNotifier::instance(), &ThemeNotifier::changed, this,
            qOverload<>(&QWidget::update));
    updateAccessibleText();
}

void SuspicionChart::setCounts(std::vector<SuspicionCount> counts, base::Instant from,
                               base::Instant to, base::Instant until) {
    m_counts = std::move(counts);
    m_from = from;
    m_to = to;
    m_until = until;
    updateAccessibleText();
    update();
}

void SuspicionChart::setCurrentTime(base::Instant now) {
    if (m_now != now) {
        m_now = now;
        update();
    }
}

int SuspicionChart::peakCount() const {
    int maximum = 0;
    for (const SuspicionCount& count : m_counts) {
        maximum = std::max({maximum, count.suspect, count.dead});
    }
    return maximum;
}

QRectF SuspicionChart::plotRect() const {
    return {double(scaled(kCountAxisWidth)), 6, width() - double(scaled(kCountAxisWidth)) - 4,
            height() - 6.0 - scaled(kTimeAxisHeight)};
}

double SuspicionChart::timeToX(base::Instant at) const {
    const double total = std::max(base::toSeconds(m_to - m_from), 1e-9);
    const double fraction = std::clamp(base::toSeconds(at - m_from) / total, 0.0, 1.0);
    return plotRect().left() + plotRect().width() * fraction;
}

void SuspicionChart::paintGrid(QPainter& painter, int top) const {
    const QRectF box = plotRect();
    painter.setFont(fontForRole(FontRole::Tiny));
    for (const int part : {0, 1, 2}) {
        const double y = box.bottom() - box.height() * part / 2;
        painter.setPen(QPen(theme().grid, 1));
        painter.drawLine(QPointF(box.left(), y), QPointF(box.right(), y));
        painter.setPen(theme().text2);
        painter.drawText(QRectF(0, y - 8, box.left() - 6, 16), Qt::AlignRight | Qt::AlignVCenter,
                         QLocale().toString(top * part / 2));
    }
    const QRectF foot(box.left(), box.bottom() + 3, box.width(), scaled(kTimeAxisHeight) - 3);
    painter.drawText(foot, Qt::AlignLeft | Qt::AlignTop,
                     TimeText::formatDuration(m_from.time_since_epoch()));
    painter.drawText(foot, Qt::AlignRight | Qt::AlignTop,
                     TimeText::formatDuration(m_to.time_since_epoch()));
}

void SuspicionChart::paintSteps(QPainter& painter, int top, swim::State state) const {
    const QRectF box = plotRect();
    const auto yOf = [&](int count) { return box.bottom() - box.height() * count / top; };
    QPolygonF line;
    for (const SuspicionCount& count : m_counts) {
        const double x = timeToX(count.at);
        if (!line.isEmpty()) {
            line << QPointF(x, line.last().y());
        }
        line << QPointF(x, yOf(countForState(count, state)));
    }
    line << QPointF(timeToX(m_until), line.last().y());
    QPolygonF fillArea = line;
    fillArea << QPointF(line.last().x(), box.bottom()) << QPointF(line.first().x(), box.bottom());
    painter.setPen(Qt::NoPen);
    painter.setBrush(stateColors(toMemberState(state)).tint);
    painter.drawPolygon(fillArea);
    QPen pen(stateColors(toMemberState(state)).fill, 2,
             state == swim::State::Dead ? Qt::DashLine : Qt::SolidLine);
    painter.setPen(pen);
    painter.drawPolyline(line);
}

void SuspicionChart::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    // Round up to an even number so that the middle grid line has an integer label.
    const int top = std::max(kMinAxisMaximum, (this->peakCount() + 1) / 2 * 2);
    paintGrid(painter, top);
    if (m_counts.empty()) {
        return;
    }
    const bool someDead = std::any_of(m_counts.begin(), m_counts.end(),
                                      [](const SuspicionCount& count) { return count.dead > 0; });
    if (someDead) {
        paintSteps(painter, top, swim::State::Dead);
    }
    paintSteps(painter, top, swim::State::Suspect);
    if (m_now >= m_from && m_now <= m_to) {
        painter.setPen(QPen(theme().accent, 1.5));
        painter.drawLine(QPointF(timeToX(m_now), plotRect().top()),
                         QPointF(timeToX(m_now), plotRect().bottom()));
    }
}

void SuspicionChart::updateAccessibleText() {
    setAccessibleName(tr("Suspicion chart"));
    setAccessibleDescription(tr("Peak: %n node(s)", nullptr, peakCount()));
}

}  // namespace swimscope::gui

#include "moc_suspicion_chart.cpp"
