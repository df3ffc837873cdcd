#include "gui/lab/map/lab_map.h"

#include <QAccessible>
#include <QPaintEngine>
#include <QPainter>
#include <QResizeEvent>
#include <algorithm>

#include "gui/lab/map/map_accessible.h"
#include "gui/lab/map/map_text.h"
#include "gui/lab/map/painting/key_badges.h"
#include "gui/lab/map/painting/map_links.h"
#include "gui/lab/map/painting/map_messages.h"
#include "gui/lab/map/painting/map_overlay.h"
#include "gui/widgets/style/motion_settings.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/type_scale.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

namespace {

constexpr int kAnimationIntervalMs = 16;
/// An animation tick is skipped if the map was painted less than this long ago.
constexpr qint64 kMinRepaintIntervalMs = 25;
constexpr int kMeasuredNames = 60;
constexpr int kHeaderHeight = 36;
constexpr int kFooterHeight = 26;
constexpr double kMinLabelWidth = 84;

}  // namespace

LabMap::LabMap(LabModel& model, QWidget* parent)
    : QWidget(parent),
      m_model(model),
      m_scene(model),
      m_pointer(*this, model),
      m_keys(*this, model) {
    installMapAccessible();
    setObjectName(QStringLiteral("labMap"));
    setFocusPolicy(Qt::StrongFocus);
    setMouseTracking(true);
    setAttribute(Qt::WA_OpaquePaintEvent);
    m_wallClock.start();
    m_animationTimer.setTimerType(Qt::PreciseTimer);
    m_animationTimer.setInterval(kAnimationIntervalMs);
    connect(&m_animationTimer, &QTimer::timeout, this, &LabMap::onAnimationTick);
    connect(&model, &LabModel::nodesChanged, this, &LabMap::onNodesChanged);
    connect(&model, &LabModel::frameChanged, this, &LabMap::onFrame);
    connect(&model, &LabModel::selectionChanged, this, &LabMap::onSelectionChanged);
    connect(&ThemeNotifier::instance(), &ThemeNotifier::changed, this, &LabMap::invalidateCache);
    connect(&Zoom::instance(), &Zoom::changed, this, &LabMap::onNodesChanged);
    connect(&MotionSettings::instance(), &MotionSettings::changed, this, [this] { onFrame(); });
    setAccessibleName(tr("Lab map"));
    announceCurrentNode();
    onNodesChanged();
    onFrame();
    onWidgetEvents(*this, {QEvent::FontChange}, [this] { onNodesChanged(); });
}

void LabMap::setShape(std::optional<MapShape> shape) {
    const int count = static_cast<int>(m_model.frame().nodes.size());
    if (shape && !MapLayout::canFit(*shape, count)) {
        return;
    }
    m_requestedShape = shape;
    m_fitted = true;
    layOutNodes();
}

void LabMap::setShowActualState(bool enabled) {
    m_scene.showActualState = enabled;
    update();
}

void LabMap::setFooterText(const QString& note) {
    m_footerText = note;
    update();
}

void LabMap::zoomBy(double factor, std::optional<QPointF> around) {
    m_fitted = false;
    m_scene.view.zoomAt(around.value_or(QPointF(width() / 2.0, height() / 2.0)), factor);
    update();
}

void LabMap::pan(const QPointF& by) {
    m_fitted = false;
    m_scene.view.pan(by);
    update();
}

void LabMap::ensureVisible(int node) {
    constexpr double kEdge = 30;
    const QPointF at = m_scene.position(node);
    const QPointF inside(std::clamp(at.x(), kEdge, std::max(kEdge, width() - kEdge)),
                         std::clamp(at.y(), kEdge, std::max(kEdge, height() - kEdge)));
    if (!m_fitted && inside != at) {
        pan(inside - at);
    }
}

void LabMap::setHoveredNode(int node) {
    if (node != m_scene.hovered) {
        m_scene.hovered = node;
        update();
    }
}

void LabMap::zoomToFit() {
    m_fitted = true;
    layOutNodes();
}

void LabMap::layOutNodes() {
    const auto& nodes = m_model.frame().nodes;
    const auto count = static_cast<int>(nodes.size());
    const bool fits = m_requestedShape && MapLayout::canFit(*m_requestedShape, count);
    const MapShape shape = fits ? *m_requestedShape : MapLayout::defaultShape(count);
    std::vector<QString> names;
    double widest = scaled(static_cast<int>(kMinLabelWidth));
    const QFontMetricsF metrics(fontForRole(FontRole::SmallStrong));
    const int measured = shape == MapShape::Ring ? std::min(count, kMeasuredNames) : 0;
    for (int i = 0; i < (shape == MapShape::Zones ? count : measured); ++i) {
        names.push_back(m_model.nodeName(nodes[static_cast<std::size_t>(i)].id));
        widest = std::max(widest, i < measured ? metrics.horizontalAdvance(names.back()) : 0);
    }
    // The map shows status text in its corners. A grid of nodes needs extra space above and below
    // for that text. A ring leaves the corners free.
    const double head = shape == MapShape::Ring ? 0 : scaled(kHeaderHeight);
    const double foot = shape == MapShape::Ring ? 0 : scaled(kFooterHeight);
    const QSizeF area(width(), std::max(60.0, height() - head - foot));
    switch (shape) {
        case MapShape::Ring:
            m_scene.layout.arrangeRing(count, area, std::min(widest, 150.0));
            break;
        case MapShape::Zones:
            m_scene.layout.arrangeZones(MapLayout::groupIntoZones(names), area, scaled(18));
            break;
        case MapShape::Matrix:
            m_scene.layout.arrangeMatrix(count, area);
            break;
    }
    if (m_fitted) {
        m_scene.view.fit(m_scene.layout.bounds(), area);
        m_scene.view.pan(QPointF(0, head));
    }
    m_nodes.invalidate();
    Q_EMIT shapeChanged();
    update();
}

void LabMap::onNodesChanged() {
    m_sprites.clear();
    m_scene.hovered = -1;
    m_flights.clear();
    m_ripples.clear();
    layOutNodes();
    if (QAccessible::isActive()) {
        QAccessibleEvent event(this, QAccessible::ObjectReorder);
        QAccessible::updateAccessibility(&event);
    }
}

void LabMap::onFrame() {
    const sim::LabFrame& frame = m_model.frame();
    m_scene.tally.update(frame, m_model.currentHost());
    m_flights.setPreferredHosts(m_model.currentHost(), frame.viewpoint);
    m_flights.update(frame, static_cast<double>(m_wallClock.elapsed()), isMotionReduced());
    if (frame.running && isVisible()) {
        startAnimation();
    }
    update();
}

/// Starts the timer only if it is idle, because restarting it would keep postponing the next tick.
void LabMap::startAnimation() {
    if (!m_animationTimer.isActive()) {
        m_animationTimer.start();
    }
}

void LabMap::onAnimationTick() {
    if (!isVisible() || (!m_model.frame().running && m_ripples.empty())) {
        m_animationTimer.stop();
    }
    if (m_wallClock.elapsed() - m_paintedAt > kMinRepaintIntervalMs) {
        m_flights.advanceTo(static_cast<double>(m_wallClock.elapsed()));
        update();
    }
}

void LabMap::onSelectionChanged() {
    m_scene.tally.update(m_model.frame(), m_model.currentHost());
    m_flights.setPreferredHosts(m_model.currentHost(), m_model.frame().viewpoint);
    announceCurrentNode();
    update();
}

void LabMap::invalidateCache() {
    m_sprites.clear();
    m_nodes.invalidate();
    update();
}

void LabMap::announceCurrentNode() {
    const int node = m_scene.currentIndex();
    setAccessibleDescription(node >= 0 ? MapText::describeNode(m_scene, node)
                                       : MapText::summary(m_scene));
    if (node >= 0 && hasFocus() && QAccessible::isActive()) {
        QAccessibleEvent event(this, QAccessible::Focus);
        event.setChild(node);
        QAccessible::updateAccessibility(&event);
    }
}

void LabMap::paintEvent(QPaintEvent*) {
    m_paintedAt = m_wallClock.elapsed();
    QPainter painter(this);
    m_scene.size = size();
    m_scene.devicePixelRatio = painter.paintEngine()->paintDevice()->devicePixelRatioF();
    if (m_scene.count() == 0) {
        paintEmptyMap(painter, m_scene);
        return;
    }
    m_scene.focused = hasFocus();
    m_flights.advanceTo(static_cast<double>(m_paintedAt));
    m_nodes.sync(m_scene, m_sprites);
    if (isVectorPainter(painter)) {
        painter.fillRect(rect(), theme().surface);
        m_nodes.paint(painter, m_scene, m_sprites);
    } else {
        painter.drawPixmap(QPoint(0, 0), m_nodes.pixmap());
    }
    paintCutLinks(painter, m_scene);
    paintRipples(painter);
    paintMessages(painter, m_scene, m_sprites, m_flights.visible());
    paintTimers(painter, m_scene, m_sprites);
    paintGossipRecipients(painter, m_scene);
    paintKeyBadges(painter, m_scene);
    m_nodes.labels().paintDynamic(painter, m_scene);
    paintSelection(painter, m_scene, m_nodes.labels());
    paintCornerCaptions(painter, m_scene, m_flights.omittedCount(), m_footerText);
    m_pointer.paint(painter);
    if (hasFocus() && m_scene.currentIndex() < 0) {
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setBrush(Qt::NoBrush);
        painter.setPen(QPen(theme().focus, 2));
        painter.drawRect(QRectF(rect()).adjusted(1, 1, -1, -1));
    }
}

/// Paints a ripple (an expanding ring) around each node that changed state. Nodes also change their
/// appearance when the user switches to another node's member list or to the actual states. Those
/// changes must not cause ripples.
void LabMap::paintRipples(QPainter& painter) {
    const bool sameView =
        m_ripples.setViewpoint(m_scene.showActualState, m_model.frame().viewpoint);
    if (isMotionReduced() || !sameView) {
        m_ripples.clear();
        return;
    }
    m_ripples.add(m_nodes.changedNodes(), static_cast<double>(m_paintedAt));
    m_ripples.paint(painter, m_scene, static_cast<double>(m_paintedAt));
    if (!m_ripples.empty()) {
        startAnimation();
    }
}

void LabMap::resizeEvent(QResizeEvent*) {
    layOutNodes();
}

void LabMap::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    onFrame();
}

void LabMap::focusInEvent(QFocusEvent* event) {
    QWidget::focusInEvent(event);
    announceCurrentNode();
}

}  // namespace swimscope::gui

#include "moc_lab_map.cpp"
