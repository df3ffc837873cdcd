#include "gui/lab/map/map_pointer.h"

#include <QContextMenuEvent>
#include <QHelpEvent>
#include <QKeyEvent>
#include <QLineF>
#include <QMenu>
#include <QMouseEvent>
#include <QToolTip>
#include <QWheelEvent>
#include <algorithm>
#include <cmath>

#include "gui/lab/map/lab_map.h"
#include "gui/lab/map/map_messages.h"
#include "gui/lab/map/map_overlay.h"
#include "gui/lab/map/map_text.h"
#include "gui/lab/panels/fault_menu.h"
#include "gui/models/text_format.h"

namespace swimscope::gui {

namespace {

/// A hand trembles by so much without meaning a drag.
constexpr double kTremble = 4;
constexpr double kLassoStep = 3;

}  // namespace

MapPointer::MapPointer(LabMap& map, LabModel& model) : QObject(&map), m_map(map), m_model(model) {
    map.installEventFilter(this);
    connect(&model, &LabModel::frameChanged, this, &MapPointer::onFrame);
}

bool MapPointer::eventFilter(QObject*, QEvent* event) {
    switch (event->type()) {
        case QEvent::MouseButtonPress:
            press(static_cast<const QMouseEvent&>(*event));
            return true;
        case QEvent::MouseMove:
            move(static_cast<const QMouseEvent&>(*event).position());
            return true;
        case QEvent::MouseButtonRelease:
            m_at = static_cast<const QMouseEvent&>(*event).position();
            endDrag(static_cast<const QMouseEvent&>(*event).modifiers());
            return true;
        case QEvent::MouseButtonDblClick: {
            const auto& click = static_cast<const QMouseEvent&>(*event);
            const int node = m_map.nodeUnder(click.position());
            if (click.button() == Qt::LeftButton && node >= 0) {
                selectNode(node, /*add=*/false);
                Q_EMIT m_map.detailsRequested(m_map.scene().hostOf(node));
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
            m_map.hover(-1);
            return false;
        case QEvent::FocusOut:
            m_spaceHeld = false;
            return false;
        case QEvent::ToolTip: {
            const auto& help = static_cast<const QHelpEvent&>(*event);
            showTip(help.pos(), help.globalPos());
            return true;
        }
        case QEvent::ContextMenu:
            openMenu(static_cast<const QContextMenuEvent&>(*event));
            return true;
        case QEvent::KeyPress:
        case QEvent::KeyRelease: {
            const auto& key = static_cast<const QKeyEvent&>(*event);
            return key.key() == Qt::Key_Space && key.modifiers() == Qt::NoModifier &&
                   holdSpace(event->type() == QEvent::KeyPress, key.isAutoRepeat());
        }
        default:
            return false;
    }
}

void MapPointer::paint(QPainter& painter) const {
    if (m_drag == Drag::Box) {
        paintBand(painter, QRectF(m_pressed, m_at).normalized());
    } else if (m_drag == Drag::Lasso) {
        const auto inside = static_cast<int>(lassoed().size());
        paintLasso(painter, m_lasso,
                   tr("%1 | %2 apart").arg(inside).arg(m_map.scene().count() - inside));
    }
}

/// Space with a drag pans; alone it starts and stops.
bool MapPointer::holdSpace(bool held, bool isRepeat) {
    if (isRepeat) {
        return true;
    }
    if (held) {
        m_spacePanned = false;
    } else if (m_spaceHeld && !m_spacePanned) {
        m_model.request(m_model.frame().running ? sim::LabCommand(sim::Halt{})
                                                : sim::LabCommand(sim::GoOn{}));
    }
    m_spaceHeld = held;
    return true;
}

void MapPointer::press(const QMouseEvent& event) {
    m_pressed = m_at = event.position();
    if (event.button() == Qt::MiddleButton || (event.button() == Qt::LeftButton && m_spaceHeld)) {
        m_drag = Drag::Pan;
        m_spacePanned = m_spaceHeld;
        m_map.setCursor(Qt::ClosedHandCursor);
    } else if (event.button() == Qt::LeftButton) {
        beginDrag(event.position(), event.modifiers());
    }
}

void MapPointer::beginDrag(const QPointF& pixel, Qt::KeyboardModifiers modifiers) {
    if (m_map.partitioning() || (modifiers & Qt::ShiftModifier) != 0) {
        m_drag = Drag::Lasso;
        m_lasso = QPolygonF{{pixel}};
        return;
    }
    const bool add = (modifiers & Qt::ControlModifier) != 0;
    const int node = m_map.nodeUnder(pixel);
    if (node >= 0) {
        // What is said of a message gives way to what is said of a node.
        if (m_model.frame().inspection != nullptr) {
            m_model.request(sim::Inspect{0});
        }
        selectNode(node, add);
        return;
    }
    if (const ShownFlight* flight = flightAt(m_map.scene(), m_map.flights().shown(), pixel)) {
        m_model.request(sim::Inspect{flight->message.serial});
        Q_EMIT m_map.messageChosen(flight->message.serial);
        return;
    }
    m_drag = Drag::Ready;
}

void MapPointer::move(const QPointF& pixel) {
    switch (m_drag) {
        case Drag::Pan:
            m_map.pan(pixel - m_at);
            break;
        case Drag::Lasso:
            if (QLineF(m_lasso.last(), pixel).length() >= kLassoStep) {
                m_lasso << pixel;
            }
            break;
        case Drag::Ready:
            m_drag = QLineF(m_pressed, pixel).length() > kTremble ? Drag::Box : Drag::Ready;
            break;
        case Drag::None:
            hover(pixel);
            break;
        case Drag::Box:
            break;
    }
    m_at = pixel;
    if (m_drag != Drag::None) {
        m_map.update();
    }
}

void MapPointer::endDrag(Qt::KeyboardModifiers modifiers) {
    const Drag drag = std::exchange(m_drag, Drag::None);
    const bool add = (modifiers & Qt::ControlModifier) != 0;
    switch (drag) {
        case Drag::Box:
            selectInside(m_map.scene().layout.inside(
                             m_map.scene().view.toLayout(QRectF(m_pressed, m_at).normalized())),
                         add);
            break;
        case Drag::Lasso:
            partitionInside();
            break;
        case Drag::Ready:
            m_model.select({});
            break;
        case Drag::Pan:
            m_map.setCursor(m_map.partitioning() ? Qt::CrossCursor : Qt::ArrowCursor);
            break;
        case Drag::None:
            return;
    }
    m_map.update();
}

void MapPointer::selectNode(int node, bool add) {
    const sim::HostId host = m_map.scene().hostOf(node);
    QList<sim::HostId> hosts = add ? m_model.selection() : QList<sim::HostId>{};
    if (!hosts.removeOne(host)) {
        hosts.append(host);
    }
    m_model.select(hosts);
}

void MapPointer::selectInside(const std::vector<int>& nodes, bool add) {
    QList<sim::HostId> hosts = add ? m_model.selection() : QList<sim::HostId>{};
    for (const int node : nodes) {
        hosts.append(m_map.scene().hostOf(node));
    }
    m_model.select(hosts);
}

std::vector<int> MapPointer::lassoed() const {
    QPolygonF inLayout;
    for (const QPointF& pixel : m_lasso) {
        inLayout << m_map.scene().view.toLayout(pixel);
    }
    return m_map.scene().layout.inside(inLayout);
}

void MapPointer::partitionInside() {
    const std::vector<int> nodes = lassoed();
    m_lasso.clear();
    m_map.setPartitioning(false);
    if (nodes.empty() || static_cast<int>(nodes.size()) == m_map.scene().count()) {
        return;
    }
    std::vector<sim::HostId> group;
    for (const int node : nodes) {
        group.push_back(m_map.scene().hostOf(node));
    }
    m_model.requestIntervention(sim::Partition{{group}});
}

void MapPointer::hover(const QPointF& pixel) {
    const int node = m_map.nodeUnder(pixel);
    const bool message =
        node < 0 && flightAt(m_map.scene(), m_map.flights().shown(), pixel) != nullptr;
    if (!m_map.partitioning()) {
        m_map.setCursor(node >= 0 || message ? Qt::PointingHandCursor : Qt::ArrowCursor);
    }
    m_map.hover(node);
}

/// What a message carries is known a moment after it was asked for.
void MapPointer::onFrame() {
    const auto& inspection = m_model.frame().inspection;
    if (m_tipSerial != 0 && inspection && inspection->serial == m_tipSerial) {
        showTip(m_map.mapFromGlobal(m_tipAt), m_tipAt);
        m_tipSerial = 0;
    }
}

void MapPointer::showTip(const QPoint& place, const QPoint& global) {
    const int node = m_map.nodeUnder(place);
    const ShownFlight* flight =
        node < 0 ? flightAt(m_map.scene(), m_map.flights().shown(), place) : nullptr;
    if (flight == nullptr) {
        QToolTip::showText(global, TextFormat::toolTip(m_map.textOf(node)), &m_map);
        return;
    }
    // What it carries is known a moment later, when the engine has opened it.
    const auto& inspection = m_model.frame().inspection;
    const std::uint64_t serial = flight->message.serial;
    if (serial != 0 && (inspection == nullptr || inspection->serial != serial)) {
        m_tipSerial = serial;
        m_tipAt = global;
        m_model.request(sim::Inspect{serial});
    }
    QToolTip::showText(
        global, TextFormat::toolTip(MapText::message(m_map.scene(), flight->message)), &m_map);
}

void MapPointer::openMenu(const QContextMenuEvent& event) {
    const int node = m_map.nodeUnder(event.pos());
    if (node >= 0 && !m_model.selection().contains(m_map.scene().hostOf(node))) {
        selectNode(node, /*add=*/false);
    }
    const ShownFlight* flight =
        node < 0 ? flightAt(m_map.scene(), m_map.flights().shown(), event.pos()) : nullptr;
    if (flight != nullptr) {
        openMessageMenu(flight->message.serial, event.globalPos());
    } else {
        // On the ground what is said of links is meant for all of them.
        if (node < 0 && event.reason() == QContextMenuEvent::Mouse) {
            m_model.select({});
        }
        openFaultMenu(m_map, m_model, event.globalPos());
    }
}

void MapPointer::openMessageMenu(std::uint64_t serial, const QPoint& global) {
    auto* menu = new QMenu(&m_map);
    menu->setObjectName(QStringLiteral("mapMessageMenu"));
    menu->setAttribute(Qt::WA_DeleteOnClose);
    menu->setToolTipsVisible(true);
    const auto add = [&](const QString& words, const sim::LabCommand& command) {
        QAction* action = menu->addAction(words);
        action->setEnabled(serial != 0);
        action->setToolTip(serial != 0 ? QString()
                                       : tr("A piece of a stream: TCP would send it again."));
        connect(action, &QAction::triggered, this, [this, command] { m_model.request(command); });
    };
    const auto delay = [&](std::chrono::milliseconds by) {
        return sim::InterventionRun{sim::DelayMessage{serial, by}};
    };
    add(tr("Drop this message"), sim::InterventionRun{sim::DropMessage{serial}});
    add(tr("Delay by 100 ms"), delay(std::chrono::milliseconds(100)));
    add(tr("Delay by 1 s"), delay(std::chrono::seconds(1)));
    menu->addSeparator();
    add(tr("Show what it carries"), sim::Inspect{serial});
    menu->popup(global);
}

}  // namespace swimscope::gui

#include "moc_map_pointer.cpp"
