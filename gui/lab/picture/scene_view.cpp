#include "gui/lab/picture/scene_view.h"

#include <QKeyEvent>
#include <QPainter>
#include <QToolTip>
#include <algorithm>

#include "gui/lab/picture/scene_labels.h"
#include "gui/models/common/text_format.h"
#include "gui/widgets/accessible_items.h"
#include "gui/widgets/style/theme.h"

namespace swimscope::gui {

namespace {

struct AccessibleSceneItems {
    using Widget = SceneView;
    using Key = int;
    static constexpr QAccessible::Role kRole = QAccessible::ListItem;

    static int count(const SceneView& view) { return view.itemCount(); }
    static int current(const SceneView& view) { return view.currentItem(); }
    static int at(const SceneView& view, const QPoint& position) { return view.itemAt(position); }
    static bool contains(const SceneView& view, int index) { return index < view.itemCount(); }
    static QString text(const SceneView& view, int index) { return view.itemText(index); }
    static QRect rect(const SceneView& view, int index) {
        return view.itemRect(index).translated(view.mapToGlobal(QPoint()));
    }
    static void fillState(const SceneView& view, int index, QAccessible::State& state) {
        state.selected = view.currentItem() == index;
        state.focused = state.selected && view.hasFocus();
    }
};

lab::Size toLabSize(const QSizeF& size) {
    return {size.width(), size.height()};
}

}  // namespace

SceneView::SceneView(QWidget* parent) : QWidget(parent) {
    installAccessible<SceneView, AccessibleList<AccessibleSceneItems>>();
    setObjectName(QStringLiteral("sceneView"));
    setAccessibleName(tr("Cluster"));
}

void SceneView::setInteractive(bool isOn) {
    setFocusPolicy(isOn ? Qt::StrongFocus : Qt::NoFocus);
}

void SceneView::showFrame(const lab::Frame& frame) {
    if (frame.scene.nodes.size() != m_scene.nodes.size()) {
        m_layout = lab::SceneLayout(m_layout.canvas(), frame.scene.nodes.size());
    }
    m_scene = frame.scene;
    m_display = frame.display;
    m_now = frame.now;
    const lab::PictureLabels labels(m_scene, m_display, translateToUtf8);
    const QString description = isInteractive()
                                    ? tr("Press the arrow keys to select a node or a packet.")
                                    : QString::fromStdString(labels.summarizePicture());
    if (description != accessibleDescription()) {
        setAccessibleDescription(description);
    }
    const bool isNewSelection = frame.selection != m_selection;
    m_selection = frame.selection;
    if (isNewSelection && hasFocus() && currentItem() >= 0) {
        QAccessibleEvent event(this, QAccessible::Focus);
        event.setChild(currentItem());
        QAccessible::updateAccessibility(&event);
    }
    update();
}

QTransform SceneView::canvasTransform() const {
    const QSizeF canvas = toQt(m_layout.size());
    const double scale = lab::findCanvasScale(m_layout.canvas(), toLabSize(size()));
    return QTransform::fromTranslate(width() / 2.0, height() / 2.0)
        .scale(scale, scale)
        .translate(-canvas.width() / 2, -canvas.height() / 2);
}

void SceneView::resizeEvent(QResizeEvent*) {
    m_layout = lab::SceneLayout(lab::chooseCanvas(toLabSize(size())), scene().nodes.size());
}

void SceneView::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    painter.fillRect(rect(), theme().surface);
    if (hasFocus() && window()->testAttribute(Qt::WA_KeyboardFocusChange)) {
        painter.setPen(QPen(theme().focus, 2));
        painter.drawRect(rect().adjusted(1, 1, -1, -1));
    }
    painter.setTransform(canvasTransform(), /*combine=*/true);
    m_painted =
        lab::buildPicture(m_layout, m_scene, m_display, makePictureOptions(m_now, m_selection));
    for (const lab::Shape& shape : m_painted.shapes) {
        paintShape(painter, shape);
    }
}

int SceneView::itemCount() const {
    return static_cast<int>(scene().nodes.size() + scene().focus.size());
}

/// The packets are in the order of their IDs, because the order of the focus follows the selection.
lab::SceneSelection SceneView::selectionOf(int index) const {
    const auto nodeCount = static_cast<int>(scene().nodes.size());
    if (index < nodeCount) {
        return {static_cast<lab::HostId>(index + 1)};
    }
    std::vector<std::uint64_t> packets = scene().focus;
    std::ranges::sort(packets);
    return {m_selection.node, packets[static_cast<std::size_t>(index - nodeCount)]};
}

lab::SceneSelection SceneView::selectionAt(const QPoint& position) const {
    const QPointF point = canvasTransform().inverted().map(QPointF(position));
    for (lab::HostId host = 1; host <= scene().nodes.size(); ++host) {
        if (QLineF(point, toQt(m_layout.position(host))).length() <= m_layout.radius() + 2) {
            return {host};
        }
    }
    for (const auto& [id, packet] : m_painted.packets) {
        if (toQt(packet.rect).contains(point) && scene().findPacket(id)) {
            return {m_selection.node, id};
        }
    }
    // In a large cluster, the glyph beside a node is about as large as the node.
    for (lab::HostId host = 1; host <= scene().nodes.size(); ++host) {
        const QRectF center(toQt(m_layout.position(host)), QSizeF(1, 1));
        if (toQt(m_layout.placeGlyph(host)).united(center).contains(point)) {
            return {host};
        }
    }
    return {};
}

int SceneView::currentItem() const {
    for (int index = 0; index < itemCount(); ++index) {
        if (selectionOf(index) == m_selection) {
            return index;
        }
    }
    return -1;
}

int SceneView::itemAt(const QPoint& position) const {
    for (int index = 0; index < itemCount(); ++index) {
        if (itemRect(index).contains(position)) {
            return index;
        }
    }
    return -1;
}

QString SceneView::itemText(int index) const {
    const lab::PictureLabels labels(m_scene, m_display, translateToUtf8);
    const lab::SceneSelection item = selectionOf(index);
    return QString::fromStdString(item.packet == 0
                                      ? labels.summarizeNode(item.node)
                                      : labels.summarizePacket(*scene().findPacket(item.packet)));
}

QRect SceneView::itemRect(int index) const {
    const lab::SceneSelection item = selectionOf(index);
    QRectF rect;
    if (item.packet == 0) {
        rect.setSize(2 * m_layout.radius() * QSizeF(1, 1));
        rect.moveCenter(toQt(m_layout.position(item.node)));
    } else if (const auto painted = m_painted.packets.find(item.packet);
               painted != m_painted.packets.end()) {
        rect = toQt(painted->second.rect);
    }
    return canvasTransform().mapRect(rect).toRect();
}

bool SceneView::event(QEvent* event) {
    if (event->type() != QEvent::ToolTip) {
        return QWidget::event(event);
    }
    const auto* help = static_cast<QHelpEvent*>(event);
    const int index = itemAt(help->pos());
    QToolTip::showText(help->globalPos(),
                       index < 0 ? QString() : TextFormat::toolTip(itemText(index)), this);
    return true;
}

void SceneView::mousePressEvent(QMouseEvent* event) {
    if (isInteractive()) {
        Q_EMIT selectionRequested(selectionAt(event->pos()));
    }
}

QPoint SceneView::menuPosition() const {
    const int current = currentItem();
    return mapToGlobal(current < 0 ? rect().center() : itemRect(current).center());
}

void SceneView::contextMenuEvent(QContextMenuEvent* event) {
    if (isInteractive()) {
        Q_EMIT menuRequested(event->reason() == QContextMenuEvent::Mouse ? event->globalPos()
                                                                         : menuPosition());
    }
}

/// Wraps around at both ends.
void SceneView::selectItem(int index) {
    if (itemCount() > 0) {
        Q_EMIT selectionRequested(selectionOf((index + itemCount()) % itemCount()));
    }
}

void SceneView::keyPressEvent(QKeyEvent* event) {
    switch (event->key()) {
        case Qt::Key_Right:
        case Qt::Key_Down:
            selectItem(currentItem() + 1);
            return;
        case Qt::Key_Left:
        case Qt::Key_Up:
            selectItem(std::max(currentItem(), 0) - 1);
            return;
        case Qt::Key_Return:
        case Qt::Key_Enter:
            Q_EMIT menuRequested(menuPosition());
            return;
        case Qt::Key_Space:
            Q_EMIT playRequested();
            return;
        default:
            QWidget::keyPressEvent(event);
    }
}

}  // namespace swimscope::gui

#include "moc_scene_view.cpp"
