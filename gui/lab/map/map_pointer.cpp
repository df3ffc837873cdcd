#include "gui/lab/map/map_pointer.h"

#include <QContextMenuEvent>
#include <QHelpEvent>
#include <QKeyEvent>
#include <QLineF>
#include <QMenu>
#include <QMouseEvent>
#include <QToolTip>
#include <QWheelEvent>
#include <cmath>

#include "gui/lab/map/lab_map.h"
#include "gui/lab/map/map_text.h"
#include "gui/lab/map/painting/map_messages.h"
#include "gui/lab/map/painting/map_overlay.h"
#include "gui/lab/panels/fault_menu.h"
#include "gui/models/common/text_format.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

namespace {

/// Mouse movement up to this many pixels counts as a click, not a drag.
constexpr double kDragThreshold = 4;
constexpr double kLassoStep = 3;

}  // namespace

MapPointer::MapPointer(LabMap& map, LabModel& model) : QObject(&map), m_map(map), m_model(model) {
    map.installEventFilter(this);
    connect(&model, &LabModel::frameChanged, this, &MapPointer::onFrame);
}

void MapPointer::setPartitioning(bool on) {
    if (on != m_partitioning) {
        m_partitioning = on;
        m_map.setCursor(on ? Qt::CrossCursor : Qt::ArrowCursor);
        Q_EMIT partitioningChanged(on);
    }
}

bool MapPointer::eventFilter(QObject*, QEvent* event) {
    switch (event->type()) {
        case QEvent::MouseButtonPress:
            handlePress(static_cast<const QMouseEvent&>(*event));
            return true;
        case QEvent::MouseMove:
            handleMove(static_cast<const QMouseEvent&>(*event).position());
            return true;
        case QEvent::MouseButtonRelease:
            m_lastPos = static_cast<const QMouseEvent&>(*event).position();
            endDrag(static_cast<const QMouseEvent&>(*event).modifiers());
            return true;
        case QEvent::MouseButtonDblClick: {
            const auto& click = static_cast<const QMouseEvent&>(*event);
            const int node = m_map.scene().nodeAt(click.position());
            if (click.button() == Qt::LeftButton && node >= 0) {
                selectNode(node, /*add=*/false);
            }
            return true;
        }
        case QEvent::Wheel: {
            const auto& wheel = static_cast<const QWheelEvent&>(*event);
            const double notches = wheel.angleDelta().y() / 120.0;
            if (notches != 0) {
                m_map.zoomBy(std::pow(1.2, notches), wheel.position());
            }
            return true;
        }
        case QEvent::Leave:
            m_tipSerial = 0;
            m_map.setHoveredNode(-1);
            return false;
        case QEvent::FocusOut:
            m_spaceHeld = false;
            return false;
        case QEvent::ToolTip: {
            const auto& help = static_cast<const QHelpEvent&>(*event);
            showToolTip(help.pos(), help.globalPos());
            return true;
        }
        case QEvent::ContextMenu:
            openMenu(static_cast<const QContextMenuEvent&>(*event));
            return true;
        case QEvent::KeyPress:
        case QEvent::KeyRelease: {
            const auto& key = static_cast<const QKeyEvent&>(*event);
            return key.key() == Qt::Key_Space && key.modifiers() == Qt::NoModifier &&
                   handleSpaceKey(event->type() == QEvent::KeyPress, key.isAutoRepeat());
        }
        default:
            return false;
    }
}

void MapPointer::paint(QPainter& painter) const {
    if (m_drag == Drag::Box) {
        paintRubberBand(painter, QRectF(m_pressPos, m_lastPos).normalized());
    } else if (m_drag == Drag::Lasso) {
        const auto inside = static_cast<int>(nodesInLasso().size());
        paintLasso(painter, m_lasso,
                   tr("Partition: %1 | %2").arg(inside).arg(m_map.scene().count() - inside));
    }
}

/// Dragging with Space held pans the map. Pressing Space alone pauses or resumes the run.
bool MapPointer::handleSpaceKey(bool isDown, bool isRepeat) {
    if (isRepeat) {
        return true;
    }
    if (isDown) {
        m_spacePanned = false;
    } else if (m_spaceHeld && !m_spacePanned) {
        m_model.requestCommand(m_model.frame().running ? sim::LabCommand(sim::PausePlayback{})
                                                       : sim::LabCommand(sim::ResumePlayback{}));
    }
    m_spaceHeld = isDown;
    return true;
}

void MapPointer::handlePress(const QMouseEvent& event) {
    m_pressPos = m_lastPos = event.position();
    if (event.button() == Qt::MiddleButton || (event.button() == Qt::LeftButton && m_spaceHeld)) {
        m_drag = Drag::Pan;
        m_spacePanned = m_spaceHeld;
        m_map.setCursor(Qt::ClosedHandCursor);
    } else if (event.button() == Qt::LeftButton) {
        beginDrag(event.position(), event.modifiers());
    }
}

void MapPointer::beginDrag(const QPointF& pixel, Qt::KeyboardModifiers modifiers) {
    if (m_partitioning || (modifiers & Qt::ShiftModifier) != 0) {
        m_drag = Drag::Lasso;
        m_lasso = QPolygonF{{pixel}};
        return;
    }
    const bool add = (modifiers & Qt::ControlModifier) != 0;
    const int node = m_map.scene().nodeAt(pixel);
    if (node >= 0) {
        // Close the message details so that the side panel shows the node.
        if (m_model.frame().inspection != nullptr) {
            m_model.requestCommand(sim::InspectPacket{0});
        }
        selectNode(node, add);
        return;
    }
    if (const VisibleFlight* flight = flightAt(m_map.scene(), m_map.flights().visible(), pixel)) {
        m_model.requestCommand(sim::InspectPacket{flight->message.serial});
        return;
    }
    m_drag = Drag::Ready;
}

void MapPointer::handleMove(const QPointF& pixel) {
    switch (m_drag) {
        case Drag::Pan:
            m_map.pan(pixel - m_lastPos);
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
        m_map.update();
    }
}

void MapPointer::endDrag(Qt::KeyboardModifiers modifiers) {
    const Drag drag = std::exchange(m_drag, Drag::None);
    const bool add = (modifiers & Qt::ControlModifier) != 0;
    switch (drag) {
        case Drag::Box:
            selectNodes(m_map.scene().layout.nodesInside(m_map.scene().view.toLayout(
                            QRectF(m_pressPos, m_lastPos).normalized())),
                        add);
            break;
        case Drag::Lasso:
            partitionByLasso();
            break;
        case Drag::Ready:
            m_model.select({});
            break;
        case Drag::Pan:
            m_map.setCursor(m_partitioning ? Qt::CrossCursor : Qt::ArrowCursor);
            break;
        case Drag::None:
            return;
    }
    m_map.update();
}

void MapPointer::selectNode(int node, bool add) {
    const sim::HostId host = m_map.scene().hostAt(node);
    QList<sim::HostId> hosts = add ? m_model.selection() : QList<sim::HostId>{};
    if (!hosts.removeOne(host)) {
        hosts.append(host);
    }
    m_model.select(hosts);
}

void MapPointer::selectNodes(const std::vector<int>& nodes, bool add) {
    QList<sim::HostId> hosts = add ? m_model.selection() : QList<sim::HostId>{};
    for (const int node : nodes) {
        hosts.append(m_map.scene().hostAt(node));
    }
    m_model.select(hosts);
}

std::vector<int> MapPointer::nodesInLasso() const {
    QPolygonF inLayout;
    for (const QPointF& pixel : m_lasso) {
        inLayout << m_map.scene().view.toLayout(pixel);
    }
    return m_map.scene().layout.nodesInside(inLayout);
}

void MapPointer::partitionByLasso() {
    const std::vector<int> nodes = nodesInLasso();
    m_lasso.clear();
    setPartitioning(false);
    if (nodes.empty() || static_cast<int>(nodes.size()) == m_map.scene().count()) {
        return;
    }
    std::vector<sim::HostId> group;
    for (const int node : nodes) {
        group.push_back(m_map.scene().hostAt(node));
    }
    m_model.requestFault(sim::Partition{{group}});
}

void MapPointer::updateHover(const QPointF& pixel) {
    const int node = m_map.scene().nodeAt(pixel);
    const bool message =
        node < 0 && flightAt(m_map.scene(), m_map.flights().visible(), pixel) != nullptr;
    if (!m_partitioning) {
        m_map.setCursor(node >= 0 || message ? Qt::PointingHandCursor : Qt::ArrowCursor);
    }
    m_map.setHoveredNode(node);
}

/// Updates the tooltip of the hovered message once the simulator has delivered the decoded content.
void MapPointer::onFrame() {
    const auto& inspection = m_model.frame().inspection;
    if (m_tipSerial != 0 && inspection && inspection->serial == m_tipSerial) {
        showToolTip(m_map.mapFromGlobal(m_tipAt), m_tipAt);
        m_tipSerial = 0;
    }
}

void MapPointer::showToolTip(const QPoint& pos, const QPoint& global) {
    const int node = m_map.scene().nodeAt(pos);
    const VisibleFlight* flight =
        node < 0 ? flightAt(m_map.scene(), m_map.flights().visible(), pos) : nullptr;
    if (flight == nullptr) {
        const QString text = node < 0 ? QString() : MapText::describeNode(m_map.scene(), node);
        QToolTip::showText(global, TextFormat::toolTip(text), &m_map);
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
        global, TextFormat::toolTip(MapText::describeMessage(m_map.scene(), flight->message)),
        &m_map);
}

void MapPointer::openMenu(const QContextMenuEvent& event) {
    const int node = m_map.scene().nodeAt(event.pos());
    if (node >= 0 && !m_model.selection().contains(m_map.scene().hostAt(node))) {
        selectNode(node, /*add=*/false);
    }
    const VisibleFlight* flight =
        node < 0 ? flightAt(m_map.scene(), m_map.flights().visible(), event.pos()) : nullptr;
    if (flight != nullptr) {
        openMessageMenu(flight->message.serial, event.globalPos());
    } else {
        // A right-click on the background clears the selection. With no node selected, the menu's
        // link faults apply to all links.
        if (node < 0 && event.reason() == QContextMenuEvent::Mouse) {
            m_model.select({});
        }
        openFaultMenu(m_map, m_model, event.globalPos());
    }
}

void MapPointer::openMessageMenu(std::uint64_t serial, const QPoint& global) {
    auto* menu = makeWidget<QMenu>(&m_map, QStringLiteral("mapMessageMenu"));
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

#include "moc_map_pointer.cpp"
