#include "gui/lab/space_time/space_time_input.h"

#include <QMouseEvent>
#include <QToolTip>
#include <algorithm>
#include <cmath>
#include <utility>

#include "gui/lab/space_time/space_time_chart.h"
#include "gui/lab/space_time/trace_text.h"
#include "gui/models/lab/lab_model.h"

namespace swimscope::gui {

namespace {

constexpr double kChartKeyPan = 0.1;
constexpr double kChartKeyZoom = 1.4;

}  // namespace

SpaceTimeInput::SpaceTimeInput(SpaceTimeChart& chart, LabModel& model)
    : QObject(&chart), m_chart(chart), m_model(model) {
    chart.installEventFilter(this);
    chart.viewport()->installEventFilter(this);
}

bool SpaceTimeInput::eventFilter(QObject* watched, QEvent* event) {
    if (watched == &m_chart) {
        return event->type() == QEvent::KeyPress &&
               handleKey(static_cast<QKeyEvent*>(event)->key());
    }
    switch (event->type()) {
        case QEvent::MouseButtonPress:
        case QEvent::MouseButtonDblClick:
            if (const auto* press = static_cast<QMouseEvent*>(event);
                press->button() == Qt::LeftButton) {
                m_press = Press{press->position(), m_chart.windowStart()};
            }
            return true;
        case QEvent::MouseMove:
            handleMove(static_cast<QMouseEvent*>(event)->position());
            return true;
        case QEvent::MouseButtonRelease:
            handleRelease(static_cast<QMouseEvent*>(event)->position());
            return true;
        case QEvent::Wheel:
            handleWheel(*static_cast<QWheelEvent*>(event));
            return true;
        case QEvent::ToolTip:
            showToolTip(*static_cast<QHelpEvent*>(event));
            return true;
        case QEvent::Leave:
            m_chart.setCurrentArrow(-1);
            return false;
        default:
            return false;
    }
}

bool SpaceTimeInput::handleKey(int key) {
    const std::vector<TraceLane>& lanes = m_chart.traceLayout().lanes;
    const int lane = m_chart.scene().currentLane;
    switch (key) {
        case Qt::Key_Left:
            pan(m_chart.windowStart(), -kChartKeyPan);
            return true;
        case Qt::Key_Right:
            pan(m_chart.windowStart(), kChartKeyPan);
            return true;
        case Qt::Key_Plus:
        case Qt::Key_Equal:
            zoomAround(m_chart.plotRect().center().x(), 1 / kChartKeyZoom);
            return true;
        case Qt::Key_Minus:
            zoomAround(m_chart.plotRect().center().x(), kChartKeyZoom);
            return true;
        case Qt::Key_Home:
            Q_EMIT goToCurrentTimeRequested();
            return true;
        case Qt::Key_Up:
            m_chart.setCurrentLane(std::max(0, lane - 1));
            return true;
        case Qt::Key_Down:
            m_chart.setCurrentLane(std::min(static_cast<int>(lanes.size()) - 1, lane + 1));
            return true;
        case Qt::Key_Return:
        case Qt::Key_Enter:
            if (lane >= 0) {
                m_model.select({lanes[static_cast<std::size_t>(lane)].host});
            }
            return true;
        default:
            return false;
    }
}

void SpaceTimeInput::handleMove(const QPointF& point) {
    if (m_press && !isOnAxis(m_press->position)) {
        return pan(m_press->windowStart,
                   (m_press->position.x() - point.x()) / std::max(m_chart.plotRect().width(), 1.0));
    }
    const bool onAxis = isOnAxis(point);
    m_chart.setCurrentArrow(onAxis ? -1 : m_chart.scene().arrowAt(point));
    m_chart.viewport()->setCursor(onAxis ? Qt::PointingHandCursor : Qt::ArrowCursor);
}

void SpaceTimeInput::handleRelease(const QPointF& point) {
    const std::optional<Press> press = std::exchange(m_press, std::nullopt);
    const bool isClick = press && (point - press->position).manhattanLength() < 4;
    if (isClick && isOnAxis(press->position)) {
        m_model.requestCommand(sim::SeekTime{m_chart.scale().xToTime(point.x())});
    } else if (isClick) {
        m_chart.setCurrentLane(
            m_chart.scale().laneAt(point.y(), int(m_chart.traceLayout().lanes.size())));
    }
}

void SpaceTimeInput::handleWheel(const QWheelEvent& event) {
    const QPoint turn = event.angleDelta();
    if (turn.x() != 0 || event.modifiers().testFlag(Qt::ShiftModifier)) {
        pan(m_chart.windowStart(), -(turn.x() != 0 ? turn.x() : turn.y()) / 1200.0);
    } else if (turn.y() != 0) {
        zoomAround(event.position().x(), std::pow(1.0015, -turn.y()));
    }
}

void SpaceTimeInput::showToolTip(const QHelpEvent& event) {
    const SpaceTimeScene scene = m_chart.scene();
    const int index = isOnAxis(event.pos()) ? -1 : scene.arrowAt(event.pos());
    if (index < 0) {
        return QToolTip::hideText();
    }
    const TraceArrow& arrow = scene.traceLayout.arrows[static_cast<std::size_t>(index)];
    QToolTip::showText(event.globalPos(),
                       TraceText::formatToolTip(m_model, scene.trace.window.subject,
                                                scene.trace.messages[arrow.message]),
                       m_chart.viewport());
}

bool SpaceTimeInput::isOnAxis(const QPointF& point) const {
    return point.y() < m_chart.plotRect().top();
}

void SpaceTimeInput::pan(base::Instant from, double fraction) {
    const base::Duration width = m_chart.windowDuration();
    requestTimeRange(from + scaleDuration(width, fraction), width);
}

void SpaceTimeInput::zoomAround(double x, double factor) {
    const base::Duration width = std::clamp(scaleDuration(m_chart.windowDuration(), factor),
                                            SpaceTimeChart::kMinWindow, SpaceTimeChart::kMaxWindow);
    const QRectF plot = m_chart.plotRect();
    const double fraction = (x - plot.left()) / std::max(plot.width(), 1.0);
    requestTimeRange(m_chart.scale().xToTime(x) - scaleDuration(width, fraction), width);
}

void SpaceTimeInput::requestTimeRange(base::Instant from, base::Duration width) {
    // The chart clamps the window, so report the values that it accepted.
    m_chart.setWindow(from, width);
    Q_EMIT windowRequested(m_chart.windowStart(), m_chart.windowDuration());
}

}  // namespace swimscope::gui

#include "moc_space_time_input.cpp"
