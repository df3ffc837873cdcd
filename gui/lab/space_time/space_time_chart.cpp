#include "gui/lab/space_time/space_time_chart.h"

#include <QPainter>
#include <QScrollBar>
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

}  // namespace

SpaceTimeChart::SpaceTimeChart(LabModel& model, QWidget* parent)
    : QAbstractScrollArea(parent),
      m_model(model),
      m_trace(std::make_shared<const sim::MessageTrace>()),
      m_input(*this, model) {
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
    connect(verticalScrollBar(), &QScrollBar::valueChanged, this, &SpaceTimeChart::invalidateCache);
    onWidgetEvents(*this, {QEvent::FocusIn, QEvent::FocusOut}, [this] { invalidateCache(); });
    updateAccessibleText();
    onWidgetEvents(*this, {QEvent::FontChange}, [this] {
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

QRectF SpaceTimeChart::plotRect() const {
    const QFontMetricsF metrics(fontForRole(FontRole::SmallStrong));
    double widest = scaled(kMinNameColumnWidth);
    for (const TraceLane& lane : m_traceLayout.lanes) {
        widest = std::max(widest, metrics.horizontalAdvance(m_model.nodeName(lane.host)) + 26);
    }
    const double left = std::min(widest, double(scaled(kMaxNameColumnWidth)));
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
            m_cache = QPixmap(viewport()->size() * devicePixelRatioF());
            m_cache.setDevicePixelRatio(devicePixelRatioF());
            QPainter cachePainter(&m_cache);
            paintStaticLayer(cachePainter);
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

void SpaceTimeChart::resizeEvent(QResizeEvent*) {
    updateScrollBar();
    invalidateCache();
}

void SpaceTimeChart::setCurrentArrow(int arrow) {
    if (m_arrow != arrow) {
        m_arrow = arrow;
        viewport()->update();
    }
}

void SpaceTimeChart::setCurrentLane(int lane) {
    m_lane = lane >= 0 && lane < static_cast<int>(m_traceLayout.lanes.size()) ? lane : -1;
    if (m_lane >= 0) {
        const QRectF box =
            plotRect().adjusted(0, scaled(kMinLaneHeight), 0, -scaled(kMinLaneHeight));
        const double y = scale().laneToY(m_lane);
        double hidden = 0;
        if (y < box.top()) {
            hidden = y - box.top();
        } else if (y > box.bottom()) {
            hidden = y - box.bottom();
        }
        verticalScrollBar()->setValue(verticalScrollBar()->value() + static_cast<int>(hidden));
    }
    updateAccessibleText();
    invalidateCache();
}

void SpaceTimeChart::updateAccessibleText() {
    setAccessibleName(tr("Space-time diagram"));
    const QString summary = m_traceLayout.lanes.empty()
                                ? QString()
                                : TraceText::formatSummary(m_model, *m_trace, m_traceLayout);
    setAccessibleDescription(
        m_lane < 0 ? summary
                   : TraceText::formatLane(m_model,
                                           m_traceLayout.lanes[static_cast<std::size_t>(m_lane)]));
}

}  // namespace swimscope::gui

#include "moc_space_time_chart.cpp"
