#include "gui/lab/space_time/space_time_chart.h"

#include <QHelpEvent>
#include <QKeyEvent>
#include <QMouseEvent>
#include <QPainter>
#include <QScrollBar>
#include <QToolTip>
#include <QWheelEvent>
#include <algorithm>
#include <cmath>

#include "gui/lab/map/painting/map_sprites.h"
#include "gui/lab/space_time/space_time_accessible.h"
#include "gui/lab/space_time/trace_text.h"
#include "gui/models/lab/lab_model.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/type_scale.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

namespace {

constexpr int kAxisHeight = 38;
constexpr int kFirstLane = 30;
constexpr int kBelowLanes = 40;
constexpr int kDiagramRightMargin = 14;
constexpr int kMaxLaneHeight = 46;
constexpr int kMinLaneHeight = 24;
constexpr int kMinNameColumnWidth = 56;
constexpr int kMaxNameColumnWidth = 150;
constexpr double kArrowHitRadius = 6;
constexpr double kChartKeyPan = 0.1;
constexpr double kChartKeyZoom = 1.4;

}  // namespace

SpaceTimeChart::SpaceTimeChart(LabModel& model, QWidget* parent)
    : QAbstractScrollArea(parent),
      m_model(model),
      m_trace(std::make_shared<const sim::MessageTrace>()) {
    installSpaceTimeAccessible();
    setObjectName(QStringLiteral("spaceTimeChart"));
    setFrameShape(QFrame::NoFrame);
    setFocusPolicy(Qt::StrongFocus);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setMinimumSize(scaled(240), scaled(160));
    viewport()->setMouseTracking(true);
    connect(&ThemeNotifier::instance(), &ThemeNotifier::changed, this,
            &SpaceTimeChart::invalidateCache);
    connect(&model, &LabModel::frameChanged, viewport(), qOverload<>(&QWidget::update));
    updateAccessibleText();
    onWidgetEvents(*this, {QEvent::LanguageChange, QEvent::FontChange}, [this] {
        updateAccessibleText();
        updateScrollBar();
        invalidateCache();
    });
}

void SpaceTimeChart::setTrace(std::shared_ptr<const sim::MessageTrace> trace) {
    m_trace = std::move(trace);
    rebuildTraceLayout();
}

void SpaceTimeChart::setLaneFilter(LaneFilter choice) {
    m_laneFilter = choice;
    rebuildTraceLayout();
}

void SpaceTimeChart::rebuildTraceLayout() {
    const sim::HostId host = m_lane >= 0 && m_lane < static_cast<int>(m_traceLayout.lanes.size())
                                 ? m_traceLayout.lanes[static_cast<std::size_t>(m_lane)].host
                                 : sim::kNoHost;
    m_traceLayout = layoutTrace(*m_trace, m_laneFilter);
    const auto found = std::find_if(m_traceLayout.lanes.begin(), m_traceLayout.lanes.end(),
                                    [host](const TraceLane& lane) { return lane.host == host; });
    m_lane = found == m_traceLayout.lanes.end()
                 ? -1
                 : static_cast<int>(found - m_traceLayout.lanes.begin());
    m_arrow = -1;
    updateScrollBar();
    updateAccessibleText();
    invalidateCache();
    Q_EMIT traceLayoutChanged();
}

void SpaceTimeChart::setMessageStyleVisible(MessageStyle style, bool state) {
    if (state) {
        m_hidden.erase(style);
    } else {
        m_hidden.insert(style);
    }
    m_arrow = -1;
    invalidateCache();
}

void SpaceTimeChart::setWindow(base::Instant from, base::Duration width) {
    m_windowStart = std::max(base::Instant{}, from);
    m_windowDuration = std::clamp(width, kMinWindow, kMaxWindow);
    invalidateCache();
}

double SpaceTimeChart::nameColumnWidth() const {
    const QFontMetricsF metrics(fontForRole(FontRole::SmallStrong));
    double space = scaled(kMinNameColumnWidth);
    for (const TraceLane& lane : m_traceLayout.lanes) {
        space = std::max(space, metrics.horizontalAdvance(m_model.nodeName(lane.host)) + 26);
    }
    return std::min(space, double(scaled(kMaxNameColumnWidth)));
}

QRectF SpaceTimeChart::plotRect() const {
    const double left = nameColumnWidth();
    return {left, double(scaled(kAxisHeight)), viewport()->width() - left - kDiagramRightMargin,
            viewport()->height() - double(scaled(kAxisHeight)) - 8};
}

double SpaceTimeChart::laneHeight() const {
    const auto lanes = static_cast<int>(m_traceLayout.lanes.size());
    const double space = plotRect().height() - scaled(kFirstLane) - scaled(kBelowLanes);
    return std::clamp(space / std::max(1, lanes - 1), double(scaled(kMinLaneHeight)),
                      double(scaled(kMaxLaneHeight)));
}

SpaceTimeScale SpaceTimeChart::scale() const {
    const QRectF box = plotRect();
    return {m_windowStart,
            m_windowDuration,
            box.left(),
            box.right(),
            box.top() + scaled(kFirstLane) - verticalScrollBar()->value(),
            laneHeight()};
}

void SpaceTimeChart::updateScrollBar() {
    const double contentHeight =
        scaled(kFirstLane) + scaled(kBelowLanes) +
        laneHeight() * (static_cast<double>(m_traceLayout.lanes.size()) - 1);
    const double space = plotRect().height();
    verticalScrollBar()->setRange(0,
                                  std::max(0, static_cast<int>(std::ceil(contentHeight - space))));
    verticalScrollBar()->setPageStep(static_cast<int>(space));
    verticalScrollBar()->setSingleStep(scaled(kMinLaneHeight));
}

SpaceTimeScene SpaceTimeChart::scene() const {
    return {m_model, *m_trace, m_traceLayout, scale(), m_hidden, m_lane, m_arrow, hasFocus()};
}

void SpaceTimeChart::invalidateCache() {
    m_cache = QPixmap();
    viewport()->update();
}

void SpaceTimeChart::renderStaticLayerCache() {
    m_cache = QPixmap(viewport()->size() * devicePixelRatioF());
    m_cache.setDevicePixelRatio(devicePixelRatioF());
    QPainter painter(&m_cache);
    paintStaticLayer(painter);
}

void SpaceTimeChart::paintStaticLayer(QPainter& painter) const {
    painter.fillRect(viewport()->rect(), theme().surface);
    painter.setRenderHint(QPainter::Antialiasing);
    const QRectF box = plotRect();
    const SpaceTimeScene state = scene();
    SpaceTimePainter paint(painter, state, box);
    paint.paintAxis(scaled(8));
    painter.setClipRect(QRectF(0, box.top(), box.right() + 1, box.height()));
    paint.paintProbeBand();
    paint.paintLanes();
    painter.setClipRect(box.adjusted(-3, 0, 3, 0), Qt::IntersectClip);
    paint.paintArrows();
    paint.paintAnnotations();
}

void SpaceTimeChart::paintEvent(QPaintEvent*) {
    QPainter painter(viewport());
    if (isVectorPainter(painter)) {
        paintStaticLayer(painter);
        painter.setClipping(false);
    } else {
        if (m_cache.isNull()) {
            renderStaticLayerCache();
        }
        painter.drawPixmap(0, 0, m_cache);
    }
    painter.setRenderHint(QPainter::Antialiasing);
    const QRectF box = plotRect();
    const SpaceTimeScene state = scene();
    SpaceTimePainter paint(painter, state, box);
    painter.setClipRect(box.adjusted(-3, 0, 3, 0));
    paint.paintCurrentArrow();
    painter.setClipping(false);
    paint.paintPlayhead(scaled(8), m_model.frame().now);
}

void SpaceTimeChart::scrollContentsBy(int, int) {
    invalidateCache();
}

void SpaceTimeChart::focusInEvent(QFocusEvent* event) {
    QAbstractScrollArea::focusInEvent(event);
    invalidateCache();
}

void SpaceTimeChart::focusOutEvent(QFocusEvent* event) {
    QAbstractScrollArea::focusOutEvent(event);
    invalidateCache();
}

void SpaceTimeChart::resizeEvent(QResizeEvent*) {
    updateScrollBar();
    invalidateCache();
}

void SpaceTimeChart::requestWindow(base::Instant from, base::Duration width) {
    setWindow(from, width);
    Q_EMIT windowRequested(m_windowStart, m_windowDuration);
}

void SpaceTimeChart::pan(double fraction) {
    const base::Duration by = scaleDuration(m_windowDuration, fraction);
    requestWindow(by < base::Duration{} && m_windowStart.time_since_epoch() < -by
                      ? base::Instant{}
                      : m_windowStart + by,
                  m_windowDuration);
}

void SpaceTimeChart::zoomAround(double x, double factor) {
    const base::Instant fixed = scale().xToTime(x);
    const base::Duration width =
        std::clamp(scaleDuration(m_windowDuration, factor), kMinWindow, kMaxWindow);
    const double fraction = (x - plotRect().left()) / std::max(plotRect().width(), 1.0);
    const base::Duration before = scaleDuration(width, fraction);
    requestWindow(fixed.time_since_epoch() < before ? base::Instant{} : fixed - before, width);
}

int SpaceTimeChart::arrowAt(const QPointF& point) const {
    const SpaceTimeScale mapping = scale();
    const SpaceTimeScene state = scene();
    int best = -1;
    double nearest = kArrowHitRadius;
    for (std::size_t i = 0; i < m_traceLayout.arrows.size(); ++i) {
        const TraceArrow& arrow = m_traceLayout.arrows[i];
        if (!state.isVisible(arrow)) {
            continue;
        }
        const bool lost = m_trace->messages[arrow.message].lost;
        const double gap =
            distanceToLine(point, mapping.arrowStart(arrow), mapping.arrowEnd(arrow, lost));
        if (gap <= nearest) {
            nearest = gap;
            best = static_cast<int>(i);
        }
    }
    return best;
}

void SpaceTimeChart::setCurrentArrow(int arrow) {
    if (m_arrow != arrow) {
        m_arrow = arrow;
        viewport()->update();
    }
}

void SpaceTimeChart::updateHover(const QPointF& point) {
    const bool onAxis = point.y() < plotRect().top();
    setCurrentArrow(onAxis ? -1 : arrowAt(point));
    viewport()->setCursor(onAxis ? Qt::PointingHandCursor : Qt::ArrowCursor);
}

void SpaceTimeChart::mousePressEvent(QMouseEvent* event) {
    if (event->button() != Qt::LeftButton) {
        return;
    }
    m_onAxis = event->position().y() < plotRect().top();
    m_dragStart = event->position();
    m_dragStartTime = m_windowStart;
}

void SpaceTimeChart::mouseMoveEvent(QMouseEvent* event) {
    if (!m_dragStart || m_onAxis) {
        return updateHover(event->position());
    }
    const double fraction =
        (m_dragStart->x() - event->position().x()) / std::max(plotRect().width(), 1.0);
    const base::Duration by = scaleDuration(m_windowDuration, fraction);
    const base::Duration begin = m_dragStartTime.time_since_epoch() + by;
    requestWindow(base::Instant{std::max(begin, base::Duration{})}, m_windowDuration);
}

void SpaceTimeChart::mouseReleaseEvent(QMouseEvent* event) {
    const bool isClick = m_dragStart && (event->position() - *m_dragStart).manhattanLength() < 4;
    const bool onAxis = m_onAxis;
    m_dragStart.reset();
    m_onAxis = false;
    if (isClick && onAxis) {
        m_model.requestCommand(sim::SeekTime{scale().xToTime(event->position().x())});
    } else if (isClick) {
        setCurrentLane(scale().laneAt(event->position().y(), int(m_traceLayout.lanes.size())));
    }
}

void SpaceTimeChart::wheelEvent(QWheelEvent* event) {
    const QPoint turn = event->angleDelta();
    if (turn.x() != 0 || event->modifiers().testFlag(Qt::ShiftModifier)) {
        pan(-(turn.x() != 0 ? turn.x() : turn.y()) / 1200.0);
    } else if (turn.y() != 0) {
        zoomAround(event->position().x(), std::pow(1.0015, -turn.y()));
    }
    event->accept();
}

void SpaceTimeChart::setCurrentLane(int lane) {
    m_lane = lane >= 0 && lane < static_cast<int>(m_traceLayout.lanes.size()) ? lane : -1;
    if (m_lane >= 0) {
        const QRectF box =
            plotRect().adjusted(0, scaled(kMinLaneHeight), 0, -scaled(kMinLaneHeight));
        const double y = scale().laneToY(m_lane);
        const double hidden = y < box.top()      ? y - box.top()
                              : y > box.bottom() ? y - box.bottom()
                                                 : 0;
        verticalScrollBar()->setValue(verticalScrollBar()->value() + static_cast<int>(hidden));
    }
    updateAccessibleText();
    invalidateCache();
}

void SpaceTimeChart::keyPressEvent(QKeyEvent* event) {
    if (!handleKey(event->key())) {
        QAbstractScrollArea::keyPressEvent(event);
    }
}

bool SpaceTimeChart::handleKey(int key) {
    const int last = static_cast<int>(m_traceLayout.lanes.size()) - 1;
    switch (key) {
        case Qt::Key_Left:
            pan(-kChartKeyPan);
            return true;
        case Qt::Key_Right:
            pan(kChartKeyPan);
            return true;
        case Qt::Key_Plus:
        case Qt::Key_Equal:
            zoomAround(plotRect().center().x(), 1 / kChartKeyZoom);
            return true;
        case Qt::Key_Minus:
            zoomAround(plotRect().center().x(), kChartKeyZoom);
            return true;
        case Qt::Key_Home:
            Q_EMIT goToCurrentTimeRequested();
            return true;
        case Qt::Key_Up:
            setCurrentLane(std::max(0, m_lane - 1));
            return true;
        case Qt::Key_Down:
            setCurrentLane(std::min(last, m_lane + 1));
            return true;
        case Qt::Key_Return:
        case Qt::Key_Enter:
            if (m_lane >= 0) {
                m_model.select({m_traceLayout.lanes[static_cast<std::size_t>(m_lane)].host});
            }
            return true;
        default:
            return false;
    }
}

bool SpaceTimeChart::viewportEvent(QEvent* event) {
    if (event->type() == QEvent::ToolTip) {
        const auto* help = static_cast<QHelpEvent*>(event);
        const int arrow = arrowAt(help->pos());
        if (arrow < 0 || help->pos().y() < plotRect().top()) {
            QToolTip::hideText();
        } else {
            const auto& at = m_traceLayout.arrows[static_cast<std::size_t>(arrow)];
            QToolTip::showText(help->globalPos(),
                               TraceText::formatToolTip(m_model, m_trace->window.subject,
                                                        m_trace->messages[at.message]),
                               viewport());
        }
        return true;
    }
    if (event->type() == QEvent::Leave) {
        setCurrentArrow(-1);
    }
    return QAbstractScrollArea::viewportEvent(event);
}

QString SpaceTimeChart::laneDescription(int lane) const {
    return lane < 0 || lane >= static_cast<int>(m_traceLayout.lanes.size())
               ? QString()
               : TraceText::formatLane(m_model,
                                       m_traceLayout.lanes[static_cast<std::size_t>(lane)]);
}

QRect SpaceTimeChart::laneRect(int lane) const {
    const SpaceTimeScale mapping = scale();
    return QRectF(0, mapping.laneToY(lane) - mapping.laneHeight / 2, viewport()->width(),
                  mapping.laneHeight)
        .toRect();
}

void SpaceTimeChart::updateAccessibleText() {
    setAccessibleName(tr("Space-time diagram"));
    const QString summary = m_traceLayout.lanes.empty()
                                ? QString()
                                : TraceText::formatSummary(m_model, *m_trace, m_traceLayout);
    setAccessibleDescription(m_lane < 0 ? summary : laneDescription(m_lane));
}

}  // namespace swimscope::gui

#include "moc_space_time_chart.cpp"
