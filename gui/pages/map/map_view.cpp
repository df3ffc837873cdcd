#include "gui/pages/map/map_view.h"

#include <QHelpEvent>
#include <QKeyEvent>
#include <QMouseEvent>
#include <QPaintEngine>
#include <QPainter>
#include <QToolTip>
#include <algorithm>
#include <chrono>
#include <cmath>
#include <utility>

#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/widgets/style/motion_settings.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/type_scale.h"
#include "gui/widgets/style/zoom.h"

namespace swimscope::gui {
namespace {

constexpr std::chrono::milliseconds kMapFrameInterval{33};
/// Dots are always moving, so their frames determine the CPU usage of an idle window.
constexpr std::chrono::milliseconds kMapDotInterval{50};
/// With reduced motion, packets only appear and disappear.
constexpr std::chrono::milliseconds kMapStillInterval{300};
constexpr int kMapTransitionMs = 450;

base::Instant readSteadyClock() {
    return base::Instant(std::chrono::steady_clock::now().time_since_epoch());
}

/// Follows the application font, and enlarges a small cluster in a large pane.
double findMapScale(const QSizeF& size, qsizetype nodeCount) {
    constexpr double kBodyPixels = 13;
    constexpr int kMaxEnlargedNodes = 10;
    constexpr double kMaxEnlargement = 1.25;
    constexpr QSizeF kRoomySize(800, 400);
    const double scale = QFontInfo(fontForRole(FontRole::Body)).pixelSize() / kBodyPixels;
    if (nodeCount > kMaxEnlargedNodes) {
        return scale;
    }
    const double fit =
        std::min(size.width() / kRoomySize.width(), size.height() / kRoomySize.height());
    return std::clamp(fit, scale, scale * kMaxEnlargement);
}

/// Returns the nearest target above (`sign` is -1) or below (1) the current one.
qsizetype findVerticalNeighbor(const QList<PlacedNode>& targets, qsizetype current, int sign) {
    qsizetype nearest = current;
    double shortest = qInf();
    for (qsizetype i = 0; i < targets.size(); ++i) {
        const QPointF offset = targets[i].body.center() - targets[current].body.center();
        if (offset.y() * sign > 1 && offset.manhattanLength() < shortest) {
            nearest = i;
            shortest = offset.manhattanLength();
        }
    }
    return nearest;
}

/// Returns the target that `key` selects. `current` is the size of `targets` if none is selected.
std::optional<qsizetype> findKeyTarget(const QList<PlacedNode>& targets, qsizetype current,
                                       int key) {
    const qsizetype count = targets.size();
    if (count == 0) {
        return std::nullopt;
    }
    switch (key) {
        case Qt::Key_Home:
            return 0;
        case Qt::Key_End:
            return count - 1;
        case Qt::Key_Left:
            return (current + count - 1) % count;
        case Qt::Key_Right:
            return current + 1 < count ? current + 1 : 0;
        case Qt::Key_Up:
            return current < count ? findVerticalNeighbor(targets, current, -1) : 0;
        case Qt::Key_Down:
            return current < count ? findVerticalNeighbor(targets, current, 1) : 0;
        default:
            return std::nullopt;
    }
}

}  // namespace

MapView::MapView(QWidget* parent) : QAbstractScrollArea(parent), m_clock(readSteadyClock) {
    setObjectName(QStringLiteral("mapView"));
    setAccessibleName(MapText::tr("Cluster map"));
    setFrameShape(QFrame::NoFrame);
    setFocusPolicy(Qt::StrongFocus);
    viewport()->setAttribute(Qt::WA_OpaquePaintEvent);
    m_transition.setStartValue(0.0);
    m_transition.setEndValue(1.0);
    m_transition.setDuration(kMapTransitionMs);
    m_transition.setEasingCurve(QEasingCurve::InOutCubic);
    connect(&m_transition, &QVariantAnimation::valueChanged, this, &MapView::invalidate);
    connect(&m_frameTimer, &QTimer::timeout, this, &MapView::advanceFrame);
    connect(&ThemeNotifier::instance(), &ThemeNotifier::changed, this, &MapView::invalidate);
    connect(&Zoom::instance(), &Zoom::changed, this, &MapView::updateLayout);
}

void MapView::setSnapshot(MapSnapshot map, MapHost host) {
    if (m_scene.map == map && m_scene.host == host) {
        return;
    }
    if (m_scene.map.groups != map.groups) {
        startTransition();
    }
    m_scene.map = std::move(map);
    m_scene.host = std::move(host);
    updateLayout();
}

void MapView::setSelection(QSet<NodeName> selection, std::optional<NodeName> current) {
    if (m_current != current) {
        m_current = std::move(current);
        setAccessibleDescription(m_current ? describeNode(*m_current) : QString());
    }
    if (m_scene.selection != selection) {
        m_scene.selection = std::move(selection);
        invalidate();
    }
}

void MapView::setMessage(const events::MessageRef& message) {
    if (m_scene.message != message) {
        m_scene.message = message;
        invalidate();
    }
}

void MapView::setPacketNote(const QString& note, bool hasPackets) {
    if (m_scene.packetNote != note || m_scene.hasPackets != hasPackets) {
        m_scene.hasPackets = hasPackets;
        m_scene.packetNote = note;
        invalidate();
    }
}

void MapView::updateLayout() {
    const MapLayout::Form before = m_scene.layout.form;
    const QSizeF size = viewport()->size();
    m_scale = findMapScale(size, m_scene.map.nodes.size());
    m_scene.layout = layOutMap(m_scene.map, makeMapMetrics(size / m_scale, m_scene.host));
    invalidate();
    if (m_isStill) {
        advanceFrame();
    }
    if (m_scene.layout.form != before) {
        m_transition.stop();
        Q_EMIT formChanged();
    }
}

void MapView::invalidate() {
    m_cache = {};
    viewport()->update();
}

void MapView::startTransition() {
    const bool hasRing =
        m_scene.layout.form == MapLayout::Form::Ring && !m_scene.layout.nodes.isEmpty();
    if (!hasRing || isMotionReduced()) {
        return;
    }
    const MapScene shown = interpolateScene();
    m_origins.clear();
    for (const PlacedNode& placed : shown.layout.nodes) {
        m_origins.insert(shown.map.nodes[placed.node].name, placed.body.center());
    }
    m_transition.stop();
    m_transition.start();
}

MapScene MapView::interpolateScene() const {
    MapScene shown = m_scene;
    if (m_transition.state() == QAbstractAnimation::Running) {
        const double progress = m_transition.currentValue().toDouble();
        shown.groupOpacity = progress;
        for (PlacedNode& placed : shown.layout.nodes) {
            const QPointF target = placed.body.center();
            const QPointF origin = m_origins.value(m_scene.map.nodes[placed.node].name, target);
            // A straight path could lead through the center.
            const QLineF from(shown.layout.orbit.center(), origin);
            const QLineF to(from.p1(), target);
            const double turn = std::remainder(from.angleTo(to), 360);
            const QLineF between = QLineF::fromPolar(
                std::lerp(from.length(), to.length(), progress), from.angle() + turn * progress);
            const QPointF offset = from.p1() + between.p2() - target;
            placed.body.translate(offset);
            placed.label.translate(offset);
        }
    }
    return shown;
}

std::optional<QLineF> MapView::findRoute(const MapPacket& packet) const {
    const MapSnapshot& map = m_scene.map;
    const auto findEnd = [&map](const std::optional<NodeName>& name) {
        return name ? map.find(*name) : map.localNode;
    };
    const auto isShownPeer = [&map](std::optional<int> node) {
        return node && node != map.localNode && !map.nodes[*node].isFilteredOut;
    };
    const std::optional<int> from = findEnd(packet.from);
    const std::optional<int> to = findEnd(packet.to);
    const bool isSourceOmitted = packet.from && !from;
    const bool isTargetOmitted = packet.to && !to;
    const bool hasShownPeer = isShownPeer(from) || isShownPeer(to);
    if (isSourceOmitted || isTargetOmitted || !hasShownPeer) {
        return std::nullopt;
    }
    return m_scene.layout.findRoute(from, to);
}

std::vector<PacketFlight> MapView::flights() const {
    return m_schedule.listFlights(m_clock());
}

void MapView::addPacket(const MapPacket& packet) {
    if (!findRoute(packet)) {
        return;
    }
    m_schedule.add(packet, m_clock());
    if (!m_frameTimer.isActive()) {
        advanceFrame();
    }
}

void MapView::clearPackets() {
    m_schedule = {};
    advanceFrame();
}

void MapView::setAnimationClock(std::function<base::Instant()> clock) {
    m_clock = std::move(clock);
}

void MapView::setStill(bool isStill) {
    if (m_isStill != isStill) {
        m_isStill = isStill;
        advanceFrame();
    }
}

void MapView::advanceFrame() {
    const auto repaintSprites = [this] {
        for (const PacketSprite& sprite : m_sprites) {
            viewport()->update(toViewport(sprite.bounds()));
        }
    };
    const base::Instant now = m_clock();
    const bool areNodesMoving = m_transition.state() == QAbstractAnimation::Running;
    const std::vector<PacketFlight> scheduled = m_schedule.listFlights(now);
    repaintSprites();
    m_sprites.clear();
    m_spriteSummaries.clear();
    std::chrono::milliseconds interval = kMapDotInterval;
    for (const PacketFlight& flight : scheduled) {
        if (!flight.packet.isDot()) {
            interval = kMapFrameInterval;
        }
        const std::optional<QLineF> route = findRoute(flight.packet);
        if (route && flight.departure <= now && !areNodesMoving) {
            PacketSprite sprite(flight.packet, *route,
                                isMotionReduced() ? 0.5 : flight.progress(now));
            sprite.avoidLabels(m_sprites);
            // A newer packet is painted first, so that its trail covers no older label.
            m_sprites.insert(m_sprites.begin(), sprite);
            m_spriteSummaries.emplace_back(sprite.bounds(), flight.packet.summary);
        }
    }
    repaintSprites();
    if (scheduled.empty() || (m_isStill && !areNodesMoving)) {
        m_frameTimer.stop();
    } else {
        m_frameTimer.start(isMotionReduced() ? kMapStillInterval : interval);
    }
}

void MapView::renderScene() {
    m_cache = QPixmap(viewport()->size() * devicePixelRatioF());
    m_cache.setDevicePixelRatio(devicePixelRatioF());
    m_cache.fill(theme().surface);
    QPainter painter(&m_cache);
    if (hasFocus() &&
        (m_focusReason == Qt::TabFocusReason || m_focusReason == Qt::BacktabFocusReason)) {
        painter.setPen(QPen(theme().focus, 2));
        painter.drawRect(viewport()->rect());
    }
    painter.scale(m_scale, m_scale);
    paintMap(painter, interpolateScene());
}

void MapView::paintEvent(QPaintEvent*) {
    if (m_cache.isNull() || m_cache.devicePixelRatio() != devicePixelRatioF()) {
        renderScene();
    }
    QPainter painter(viewport());
    // An exported image has a higher resolution than the cache.
    if (painter.paintEngine()->paintDevice()->devicePixelRatioF() > m_cache.devicePixelRatio()) {
        painter.fillRect(viewport()->rect(), theme().surface);
        painter.save();
        painter.scale(m_scale, m_scale);
        paintMap(painter, interpolateScene());
        painter.restore();
    } else {
        painter.drawPixmap(0, 0, m_cache);
    }
    painter.setRenderHint(QPainter::Antialiasing);
    painter.scale(m_scale, m_scale);
    for (const PacketSprite& sprite : m_sprites) {
        sprite.paint(painter);
    }
}

void MapView::focusInEvent(QFocusEvent* event) {
    m_focusReason = event->reason();
    invalidate();
}

void MapView::resizeEvent(QResizeEvent*) {
    updateLayout();
}

QRect MapView::toViewport(const QRectF& rect) const {
    return QTransform::fromScale(m_scale, m_scale).mapRect(rect).toAlignedRect();
}

QRect MapView::findNodeRect(const NodeName& name) const {
    for (const PlacedNode& target : m_scene.layout.nodes) {
        if (m_scene.map.nodes[target.node].name == name) {
            return toViewport(target.body);
        }
    }
    return {};
}

std::optional<NodeName> MapView::findNodeAt(const QPoint& position) const {
    const QPointF point = QPointF(position) / m_scale;
    for (const PlacedNode& target : m_scene.layout.nodes) {
        if (target.body.adjusted(-1, -1, 1, 1).contains(point) || target.label.contains(point)) {
            return m_scene.map.nodes[target.node].name;
        }
    }
    return std::nullopt;
}

QString MapView::describePosition(const QPoint& position) const {
    if (const std::optional<NodeName> name = findNodeAt(position)) {
        return describeNode(*name);
    }
    QStringList lines;
    for (const auto& [bounds, summary] : m_spriteSummaries) {
        // A moving packet would be gone before its tooltip has been read.
        if (m_isStill && toViewport(bounds).contains(position)) {
            lines << translatePhrase(summary);
        }
    }
    return lines.join(u'\n');
}

QVariant MapView::inputMethodQuery(Qt::InputMethodQuery query) const {
    if (query == Qt::ImCursorRectangle && m_current) {
        return findNodeRect(*m_current);
    }
    return QAbstractScrollArea::inputMethodQuery(query);
}

void MapView::mousePressEvent(QMouseEvent* event) {
    const std::optional<NodeName> name = findNodeAt(event->position().toPoint());
    if (!name) {
        return;
    }
    const bool opensMenuOfSelection =
        event->button() == Qt::RightButton && m_scene.selection.contains(*name);
    if (!opensMenuOfSelection) {
        selectNode(*name, event->modifiers().testFlag(Qt::ControlModifier));
    }
}

void MapView::mouseDoubleClickEvent(QMouseEvent* event) {
    const std::optional<NodeName> name = findNodeAt(event->position().toPoint());
    if (name && event->button() == Qt::LeftButton) {
        Q_EMIT nodeActivated(*name);
    }
}

void MapView::keyPressEvent(QKeyEvent* event) {
    const bool isEnter = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter;
    if (isEnter && m_current) {
        Q_EMIT nodeActivated(NodeName(*m_current));
        return;
    }
    // A copy, because a slot can replace the scene.
    const QList<MapNode> nodes = m_scene.map.nodes;
    QList<PlacedNode> targets = m_scene.layout.nodes;
    targets.removeIf([&](const PlacedNode& target) { return nodes[target.node].isFilteredOut; });
    const auto current = std::ranges::find_if(
        targets, [&](const PlacedNode& target) { return nodes[target.node].name == m_current; });
    if (const auto next = findKeyTarget(targets, current - targets.begin(), event->key())) {
        selectNode(nodes[targets[*next].node].name, /*isToggle=*/false);
    } else {
        event->ignore();
    }
}

bool MapView::viewportEvent(QEvent* event) {
    if (event->type() != QEvent::ToolTip) {
        return QAbstractScrollArea::viewportEvent(event);
    }
    const auto* help = static_cast<QHelpEvent*>(event);
    const QString text = describePosition(help->pos());
    QToolTip::showText(help->globalPos(), text.isEmpty() ? text : TextFormat::toolTip(text),
                       viewport());
    return true;
}

}  // namespace swimscope::gui

#include "moc_map_view.cpp"
