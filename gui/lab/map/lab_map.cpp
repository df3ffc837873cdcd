#include "gui/lab/map/lab_map.h"

#include <QAccessible>
#include <QMenu>
#include <QPaintEngine>
#include <QPainter>
#include <QResizeEvent>
#include <QToolTip>
#include <algorithm>
#include <cmath>
#include <utility>

#include "gui/lab/map/map_accessible.h"
#include "gui/lab/map/map_text.h"
#include "gui/lab/map/node_faults.h"
#include "gui/lab/map/painting/key_badges.h"
#include "gui/lab/map/painting/map_links.h"
#include "gui/lab/map/painting/map_messages.h"
#include "gui/lab/map/painting/map_overlay.h"
#include "gui/lab/panels/fault_menu.h"
#include "gui/models/common/text_format.h"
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
constexpr double kKeyZoom = 1.25;
/// Mouse movement up to this many pixels counts as a click, not a drag.
constexpr double kDragThreshold = 4;
constexpr double kLassoStep = 3;

}  // namespace

LabMap::LabMap(LabModel& model, QWidget* parent) : QWidget(parent), m_model(model), m_scene(model) {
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
    if (m_tipSerial != 0 && frame.inspection && frame.inspection->serial == m_tipSerial) {
        showToolTip(mapFromGlobal(m_tipAt), m_tipAt);
        m_tipSerial = 0;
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
    paintDrag(painter);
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

void LabMap::setPartitioning(bool on) {
    if (on != m_partitioning) {
        m_partitioning = on;
        setCursor(on ? Qt::CrossCursor : Qt::ArrowCursor);
        Q_EMIT partitioningChanged(on);
    }
}

bool LabMap::event(QEvent* event) {
    if (event->type() == QEvent::ToolTip) {
        const auto& help = static_cast<const QHelpEvent&>(*event);
        showToolTip(help.pos(), help.globalPos());
        return true;
    }
    if (event->type() == QEvent::Leave) {
        m_tipSerial = 0;
        setHoveredNode(-1);
    } else if (event->type() == QEvent::FocusOut) {
        m_spaceHeld = false;
    }
    return QWidget::event(event);
}

void LabMap::wheelEvent(QWheelEvent* event) {
    if (const double notches = event->angleDelta().y() / 120.0; notches != 0) {
        zoomBy(std::pow(1.2, notches), event->position());
    }
}

void LabMap::mouseDoubleClickEvent(QMouseEvent* event) {
    const int node = m_scene.nodeAt(event->position());
    if (event->button() == Qt::LeftButton && node >= 0) {
        selectNode(node, /*add=*/false);
    }
}

void LabMap::paintDrag(QPainter& painter) const {
    if (m_drag == Drag::Box) {
        paintRubberBand(painter, QRectF(m_pressPos, m_lastPos).normalized());
    } else if (m_drag == Drag::Lasso) {
        const auto inside = static_cast<int>(nodesInLasso().size());
        paintLasso(painter, m_lasso,
                   tr("Partition: %1 | %2").arg(inside).arg(m_scene.count() - inside));
    }
}

/// Dragging with Space held pans the map. Pressing Space alone pauses or resumes the run.
void LabMap::keyReleaseEvent(QKeyEvent* event) {
    if (event->key() != Qt::Key_Space || event->isAutoRepeat()) {
        QWidget::keyReleaseEvent(event);
    } else if (std::exchange(m_spaceHeld, false) && !m_spacePanned) {
        m_model.requestCommand(m_model.frame().running ? sim::LabCommand(sim::PausePlayback{})
                                                       : sim::LabCommand(sim::ResumePlayback{}));
    }
}

void LabMap::keyPressEvent(QKeyEvent* event) {
    if (event->modifiers() & (Qt::ControlModifier | Qt::AltModifier | Qt::MetaModifier)) {
        QWidget::keyPressEvent(event);
        return;
    }
    switch (event->key()) {
        case Qt::Key_Space:
            m_spacePanned = m_spacePanned && event->isAutoRepeat();
            m_spaceHeld = true;
            break;
        case Qt::Key_Left:
            moveSelection(MapLayout::Direction::Left);
            break;
        case Qt::Key_Right:
            moveSelection(MapLayout::Direction::Right);
            break;
        case Qt::Key_Up:
            moveSelection(MapLayout::Direction::Up);
            break;
        case Qt::Key_Down:
            moveSelection(MapLayout::Direction::Down);
            break;
        case Qt::Key_Return:
        case Qt::Key_Enter:
            if (m_scene.currentIndex() >= 0) {
                openFaultMenu(*this, m_model,
                              mapToGlobal(m_scene.nodeRect(m_scene.currentIndex()).center()));
            }
            break;
        case Qt::Key_Escape:
            setPartitioning(false);
            m_model.select({});
            break;
        case Qt::Key_Plus:
        case Qt::Key_Equal:
            zoomBy(kKeyZoom);
            break;
        case Qt::Key_Minus:
            zoomBy(1 / kKeyZoom);
            break;
        case Qt::Key_0:
        case Qt::Key_F:
            zoomToFit();
            break;
        case Qt::Key_K:
            NodeFaults(m_model).kill();
            break;
        case Qt::Key_P:
            NodeFaults(m_model).pauseOrResume();
            break;
        case Qt::Key_R:
            NodeFaults(m_model).restart();
            break;
        case Qt::Key_L:
            NodeFaults(m_model).leave();
            break;
        case Qt::Key_H:
            NodeFaults(m_model).heal();
            break;
        case Qt::Key_X:
            NodeFaults(m_model).cutLinksToViewpoint();
            break;
        default:
            QWidget::keyPressEvent(event);
    }
}

void LabMap::moveSelection(MapLayout::Direction direction) {
    if (m_scene.count() == 0) {
        return;
    }
    const int from = m_scene.currentIndex();
    const int start = std::max(0, m_scene.indexOf(m_model.frame().viewpoint));
    const int to = from < 0 ? start : m_scene.layout.neighbor(from, direction);
    m_model.select({m_scene.hostAt(to)});
    ensureVisible(to);
}

void LabMap::mousePressEvent(QMouseEvent* event) {
    m_pressPos = m_lastPos = event->position();
    if (event->button() == Qt::MiddleButton || (event->button() == Qt::LeftButton && m_spaceHeld)) {
        m_drag = Drag::Pan;
        m_spacePanned = m_spaceHeld;
        setCursor(Qt::ClosedHandCursor);
    } else if (event->button() == Qt::LeftButton) {
        beginDrag(event->position(), event->modifiers());
    }
}

void LabMap::beginDrag(const QPointF& pixel, Qt::KeyboardModifiers modifiers) {
    if (m_partitioning || (modifiers & Qt::ShiftModifier) != 0) {
        m_drag = Drag::Lasso;
        m_lasso = QPolygonF{{pixel}};
        return;
    }
    const bool add = (modifiers & Qt::ControlModifier) != 0;
    const int node = m_scene.nodeAt(pixel);
    if (node >= 0) {
        // Close the message details so that the side panel shows the node.
        if (m_model.frame().inspection != nullptr) {
            m_model.requestCommand(sim::InspectPacket{0});
        }
        selectNode(node, add);
        return;
    }
    if (const VisibleFlight* flight = flightAt(m_scene, m_flights.visible(), pixel)) {
        m_model.requestCommand(sim::InspectPacket{flight->message.serial});
        return;
    }
    m_drag = Drag::Ready;
}

void LabMap::mouseMoveEvent(QMouseEvent* event) {
    const QPointF pixel = event->position();
    switch (m_drag) {
        case Drag::Pan:
            pan(pixel - m_lastPos);
            break;
        case Drag::Lasso:
            if (QLineF(m_lasso.last(), pixel).length() >= kLassoStep) {
                m_lasso << pixel;
            }
            break;
        case Drag::Ready:
            m_drag = QLineF(m_pressPos, pixel).length() > kDragThreshold ? Drag::Box : Drag::Ready;
            break;
        case Drag::None:
            updateHover(pixel);
            break;
        case Drag::Box:
            break;
    }
    m_lastPos = pixel;
    if (m_drag != Drag::None) {
        update();
    }
}

void LabMap::mouseReleaseEvent(QMouseEvent* event) {
    m_lastPos = event->position();
    const Drag drag = std::exchange(m_drag, Drag::None);
    const bool add = (event->modifiers() & Qt::ControlModifier) != 0;
    switch (drag) {
        case Drag::Box: {
            QList<sim::HostId> hosts = add ? m_model.selection() : QList<sim::HostId>{};
            const QRectF box = m_scene.view.toLayout(QRectF(m_pressPos, m_lastPos).normalized());
            for (const int node : m_scene.layout.nodesInside(box)) {
                hosts.append(m_scene.hostAt(node));
            }
            m_model.select(hosts);
            break;
        }
        case Drag::Lasso:
            partitionByLasso();
            break;
        case Drag::Ready:
            m_model.select({});
            break;
        case Drag::Pan:
            setCursor(m_partitioning ? Qt::CrossCursor : Qt::ArrowCursor);
            break;
        case Drag::None:
            return;
    }
    update();
}

void LabMap::selectNode(int node, bool add) {
    const sim::HostId host = m_scene.hostAt(node);
    QList<sim::HostId> hosts = add ? m_model.selection() : QList<sim::HostId>{};
    if (!hosts.removeOne(host)) {
        hosts.append(host);
    }
    m_model.select(hosts);
}

std::vector<int> LabMap::nodesInLasso() const {
    QPolygonF inLayout;
    for (const QPointF& pixel : m_lasso) {
        inLayout << m_scene.view.toLayout(pixel);
    }
    return m_scene.layout.nodesInside(inLayout);
}

void LabMap::partitionByLasso() {
    const std::vector<int> nodes = nodesInLasso();
    m_lasso.clear();
    setPartitioning(false);
    if (nodes.empty() || static_cast<int>(nodes.size()) == m_scene.count()) {
        return;
    }
    std::vector<sim::HostId> group;
    for (const int node : nodes) {
        group.push_back(m_scene.hostAt(node));
    }
    m_model.requestFault(sim::Partition{{group}});
}

void LabMap::updateHover(const QPointF& pixel) {
    const int node = m_scene.nodeAt(pixel);
    const bool message = node < 0 && flightAt(m_scene, m_flights.visible(), pixel) != nullptr;
    if (!m_partitioning) {
        setCursor(node >= 0 || message ? Qt::PointingHandCursor : Qt::ArrowCursor);
    }
    setHoveredNode(node);
}

void LabMap::showToolTip(const QPoint& pos, const QPoint& global) {
    const int node = m_scene.nodeAt(pos);
    const VisibleFlight* flight = node < 0 ? flightAt(m_scene, m_flights.visible(), pos) : nullptr;
    if (flight == nullptr) {
        const QString text = node < 0 ? QString() : MapText::describeNode(m_scene, node);
        QToolTip::showText(global, TextFormat::toolTip(text), this);
        return;
    }
    // The simulator decodes the message asynchronously. onFrame() updates the tooltip when the
    // content arrives.
    const auto& inspection = m_model.frame().inspection;
    const std::uint64_t serial = flight->message.serial;
    if (serial != 0 && (inspection == nullptr || inspection->serial != serial)) {
        m_tipSerial = serial;
        m_tipAt = global;
        m_model.requestCommand(sim::InspectPacket{serial});
    }
    QToolTip::showText(
        global, TextFormat::toolTip(MapText::describeMessage(m_scene, flight->message)), this);
}

void LabMap::contextMenuEvent(QContextMenuEvent* event) {
    const int node = m_scene.nodeAt(event->pos());
    if (node >= 0 && !m_model.selection().contains(m_scene.hostAt(node))) {
        selectNode(node, /*add=*/false);
    }
    const VisibleFlight* flight =
        node < 0 ? flightAt(m_scene, m_flights.visible(), event->pos()) : nullptr;
    if (flight != nullptr) {
        openMessageMenu(flight->message.serial, event->globalPos());
    } else {
        // A right-click on the background clears the selection. With no node selected, the menu's
        // link faults apply to all links.
        if (node < 0 && event->reason() == QContextMenuEvent::Mouse) {
            m_model.select({});
        }
        openFaultMenu(*this, m_model, event->globalPos());
    }
}

void LabMap::openMessageMenu(std::uint64_t serial, const QPoint& global) {
    auto* menu = makeWidget<QMenu>(this, QStringLiteral("mapMessageMenu"));
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->setToolTipsVisible(true);
    const auto add = [&](const QString& text, const sim::LabCommand& command) {
        QAction* action = menu->addAction(text);
        action->setEnabled(serial != 0);
        action->setToolTip(serial != 0 ? QString()
                                       : tr("TCP segments cannot be dropped or delayed because TCP "
                                            "would retransmit them."));
        connect(action, &QAction::triggered, this,
                [this, command] { m_model.requestCommand(command); });
    };
    const auto delay = [&](std::chrono::milliseconds by) {
        return sim::ApplyAction{sim::DelayMessage{serial, by}};
    };
    add(tr("Drop message"), sim::ApplyAction{sim::DropMessage{serial}});
    add(tr("Delay by 100 ms"), delay(std::chrono::milliseconds(100)));
    add(tr("Delay by 1 s"), delay(std::chrono::seconds(1)));
    menu->addSeparator();
    add(tr("Inspect message"), sim::InspectPacket{serial});
    menu->popup(global);
}

}  // namespace swimscope::gui

#include "moc_lab_map.cpp"
