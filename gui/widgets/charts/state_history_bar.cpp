#include "gui/widgets/charts/state_history_bar.h"

#include <QKeyEvent>
#include <QMouseEvent>
#include <QPainter>
#include <QToolTip>
#include <QWheelEvent>
#include <algorithm>

#include "gui/models/common/text_format.h"
#include "gui/widgets/style/state_glyph.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/type_scale.h"
#include "gui/widgets/style/zoom.h"

namespace swimscope::gui {
namespace {

constexpr qint64 kMinHistorySpan = 10000;
constexpr double kMiddle = 9;
constexpr double kThinHeight = 6;
constexpr double kThickHeight = 12;
constexpr double kMinSpanWidth = 3;
constexpr double kMaxTimeZoom = 64;
/// Screen readers get only this many recent spans instead of the whole history.
constexpr std::size_t kMaxDescribedSpans = 10;

}  // namespace

StateHistoryBar::StateHistoryBar(QWidget* parent) : QWidget(parent) {
    setObjectName(QStringLiteral("stateStrip"));
    setAccessibleName(tr("State history"));
    setFocusPolicy(Qt::TabFocus);
    setMouseTracking(true);
    setScaledHeight(*this, sizeHint().height());
}

void StateHistoryBar::setHistory(const std::vector<StateSpan>& history, qint64 now) {
    m_history = history;
    m_now = now;
    setAccessibleDescription(accessibleSummary());
    update();
}

QString StateHistoryBar::describeSpan(std::size_t i) const {
    const StateSpan& span = m_history[i];
    const qint64 end = i + 1 < m_history.size() ? m_history[i + 1].at : m_now;
    return tr("%1 for %3 starting at %2, incarnation %4")
        .arg(TextFormat::stateLabel(span.state()), TextFormat::timeOfDay(span.at),
             TextFormat::duration(end - span.at))
        .arg(span.incarnation);
}

QString StateHistoryBar::accessibleSummary() const {
    QStringList parts;
    if (suspicionCount() > 0) {
        parts << tr("%n suspicion(s)", nullptr, suspicionCount());
    }
    const std::size_t first =
        m_history.size() > kMaxDescribedSpans ? m_history.size() - kMaxDescribedSpans : 0;
    for (std::size_t i = m_history.size(); i-- > first;) {
        parts << describeSpan(i);
    }
    return parts.join(QStringLiteral("; "));
}

int StateHistoryBar::suspicionCount() const {
    return static_cast<int>(
        std::count_if(m_history.begin(), m_history.end(),
                      [](const StateSpan& span) { return span.state() == MemberState::Suspect; }));
}

qint64 StateHistoryBar::startTime() const {
    const qint64 full = m_history.empty() ? kMinHistorySpan : m_now - m_history.front().at;
    return m_now - std::max<qint64>(kMinHistorySpan, static_cast<qint64>(double(full) / m_zoom));
}

double StateHistoryBar::timeToX(qint64 at) const {
    const double share =
        double(at - startTime()) / double(std::max<qint64>(1, m_now - startTime()));
    return std::clamp(share, 0.0, 1.0) * (width() - 1);
}

void StateHistoryBar::paintSpan(QPainter& painter, const StateSpan& span, qint64 end) const {
    const double left = timeToX(span.at);
    const double right = std::max(timeToX(end), left + kMinSpanWidth);
    const MemberState state = span.state();
    const bool thin = state == MemberState::Alive || state == MemberState::Left;
    const StateColors colors = stateColors(state);
    const double tall = thin ? kThinHeight : kThickHeight;
    const QRectF box(left + 0.5, kMiddle - tall / 2, right - left - 1, tall);
    painter.setPen(QPen(colors.outline, 1));
    painter.setBrush(colors.fill);
    painter.drawRoundedRect(box, thin ? 1.5 : 3, thin ? 1.5 : 3);
    if (state == MemberState::Dead) {
        paintGlyph(painter, QRectF(left, kMiddle - 7, 14, 14), Glyph::Dead);
    }
}

void StateHistoryBar::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    for (std::size_t i = 0; i < m_history.size(); ++i) {
        const qint64 end = i + 1 < m_history.size() ? m_history[i + 1].at : m_now;
        if (end >= startTime()) {
            paintSpan(painter, m_history[i], end);
        }
    }
    painter.setFont(fontForRole(FontRole::Tiny));
    painter.setPen(theme().axis);
    const QRect footer(0, height() - scaled(15), width(), scaled(15));
    painter.drawText(footer, Qt::AlignLeft | Qt::AlignBottom,
                     tr("%1 ago").arg(TextFormat::duration(m_now - startTime())));
    painter.drawText(footer, Qt::AlignRight | Qt::AlignBottom, tr("now"));
    if (hasFocus()) {
        painter.setPen(QPen(theme().focus, 2));
        painter.setBrush(Qt::NoBrush);
        painter.drawRoundedRect(QRectF(rect()).adjusted(1, 1, -1, -1), 4, 4);
    }
}

void StateHistoryBar::zoom(double factor) {
    m_zoom = std::clamp(m_zoom * factor, 1.0, kMaxTimeZoom);
    update();
}

void StateHistoryBar::wheelEvent(QWheelEvent* event) {
    zoom(event->angleDelta().y() > 0 ? 1.25 : 0.8);
    event->accept();
}

void StateHistoryBar::keyPressEvent(QKeyEvent* event) {
    if (event->key() == Qt::Key_Plus || event->key() == Qt::Key_Equal) {
        zoom(1.5);
    } else if (event->key() == Qt::Key_Minus) {
        zoom(1 / 1.5);
    } else {
        QWidget::keyPressEvent(event);
    }
}

void StateHistoryBar::mouseMoveEvent(QMouseEvent* event) {
    for (std::size_t i = m_history.size(); i-- > 0;) {
        if (timeToX(m_history[i].at) <= event->position().x()) {
            QToolTip::showText(event->globalPosition().toPoint(), describeSpan(i), this);
            return;
        }
    }
}

}  // namespace swimscope::gui

#include "moc_state_history_bar.cpp"
