#include "gui/widgets/charts/state_history_bar.h"

#include <QKeyEvent>
#include <QMouseEvent>
#include <QPainter>
#include <QToolTip>
#include <QWheelEvent>
#include <algorithm>

#include "gui/models/common/text_format.h"
#include "gui/models/timeline/timeline_text.h"
#include "gui/widgets/charts/lane_paint.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/type_scale.h"
#include "gui/widgets/style/zoom.h"

namespace swimscope::gui {
namespace {

constexpr std::chrono::milliseconds kMinHistorySpan = std::chrono::seconds(10);
constexpr int kHistoryLaneHeight = 15;
constexpr double kMaxTimeZoom = 64;
/// Screen readers get only this many recent spans instead of the whole history.
constexpr std::size_t kMaxDescribedSpans = 10;

diagnosis::MemberState toLaneState(MemberState state) {
    switch (state) {
        case MemberState::Alive:
            return diagnosis::MemberState::Alive;
        case MemberState::Suspect:
            return diagnosis::MemberState::Suspect;
        case MemberState::Dead:
            return diagnosis::MemberState::Dead;
        case MemberState::Left:
            return diagnosis::MemberState::Left;
        case MemberState::Disputed:
            return diagnosis::MemberState::Disputed;
        case MemberState::Unknown:
            break;
    }
    return diagnosis::MemberState::Unknown;
}

}  // namespace

StateHistoryBar::StateHistoryBar(QWidget* parent) : QWidget(parent) {
    setObjectName(QStringLiteral("stateStrip"));
    setAccessibleName(tr("State history"));
    setFocusPolicy(Qt::TabFocus);
    setMouseTracking(true);
    setScaledHeight(*this, sizeHint().height());
}

void StateHistoryBar::setHistory(const std::vector<StateSpan>& history, base::WallTime now) {
    m_history = {{history.empty() ? now : history.front().at, now}};
    m_incarnations.clear();
    m_isRecording = false;
    for (std::size_t i = 0; i < history.size(); ++i) {
        const base::WallTime end = i + 1 < history.size() ? history[i + 1].at : now;
        m_history.intervals.push_back({{history[i].at, end}, toLaneState(history[i].state())});
        m_incarnations.push_back(history[i].incarnation);
    }
    setAccessibleDescription(accessibleSummary());
    update();
}

void StateHistoryBar::setRecording(const NodeHistory& history) {
    m_history = history;
    m_isRecording = true;
    setAccessibleDescription(accessibleSummary());
    update();
}

QString StateHistoryBar::describeInterval(std::size_t i) const {
    const recording::StateInterval& interval = m_history.intervals[i];
    if (m_isRecording || m_incarnations[i] == 0) {
        return TimelineText::describeState(m_history.intervals, interval);
    }
    return tr("%1 for %3 starting at %2, incarnation %4")
        .arg(TextFormat::stateLabel(interval.state), TextFormat::timeOfDay(interval.time.from),
             TextFormat::duration(interval.time.length()))
        .arg(m_incarnations[i]);
}

QString StateHistoryBar::accessibleSummary() const {
    QStringList parts;
    if (suspicionCount() > 0) {
        parts << tr("%n suspicion(s)", nullptr, suspicionCount());
    }
    const std::size_t count = m_history.intervals.size();
    for (std::size_t i = count; i-- > count - std::min(count, kMaxDescribedSpans);) {
        parts << describeInterval(i);
    }
    parts.removeDuplicates();
    return parts.join(QStringLiteral("; "));
}

int StateHistoryBar::suspicionCount() const {
    return m_isRecording ? static_cast<int>(m_history.suspicions.size())
                         : static_cast<int>(std::ranges::count(m_history.intervals,
                                                               diagnosis::MemberState::Suspect,
                                                               &recording::StateInterval::state));
}

recording::WallTimeScale StateHistoryBar::scale() const {
    recording::TimeRange range = m_history.range;
    if (!m_isRecording) {
        const auto zoomed = std::chrono::round<std::chrono::milliseconds>(range.length() / m_zoom);
        range.from = range.until - std::max(zoomed, kMinHistorySpan);
    }
    return {range, 0, width() - 3.0, m_history.gaps};
}

void StateHistoryBar::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    const recording::WallTimeScale mapping = scale();
    const int laneHeight = scaled(kHistoryLaneHeight);
    paintGaps(painter, mapping, 2, laneHeight, m_history.gaps);
    paintLane(painter, mapping, 2, laneHeight, m_history.intervals, m_history.suspicions);
    paintCursorLine(painter, mapping, 0, laneHeight + 4, m_history.cursor);
    painter.setFont(fontForRole(FontRole::Tiny));
    painter.setPen(theme().axis);
    const QRect footer(0, height() - scaled(15), width(), scaled(15));
    const recording::TimeRange& range = mapping.range;
    painter.drawText(footer, Qt::AlignLeft | Qt::AlignBottom,
                     m_isRecording ? TextFormat::shortTime(range.from)
                                   : tr("%1 ago").arg(TextFormat::duration(range.length())));
    painter.drawText(footer, Qt::AlignRight | Qt::AlignBottom,
                     m_isRecording ? TextFormat::shortTime(range.until) : tr("now"));
    if (hasFocus()) {
        painter.setRenderHint(QPainter::Antialiasing);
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
    event->setAccepted(!m_isRecording);
    if (!m_isRecording) {
        zoom(event->angleDelta().y() > 0 ? 1.25 : 0.8);
    }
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
    const base::WallTime time = scale().toTime(event->position().x());
    QString text;
    for (std::size_t i = 0; i < m_history.intervals.size(); ++i) {
        if (m_history.intervals[i].time.contains(time)) {
            text = describeInterval(i);
        }
    }
    QToolTip::showText(event->globalPosition().toPoint(), text, this);
}

}  // namespace swimscope::gui

#include "moc_state_history_bar.cpp"
