#include "gui/pages/timeline/timeline_view.h"

#include <QApplication>
#include <QKeyEvent>
#include <QPainter>
#include <QScrollBar>
#include <QToolTip>
#include <algorithm>
#include <cmath>

#include "gui/models/common/text_format.h"
#include "gui/pages/timeline/timeline_painter.h"
#include "gui/widgets/accessible_items.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_events.h"

namespace swimscope::gui {
namespace {

constexpr double kRangeZoomStep = 1.5;
constexpr double kRangePanStep = 0.2;
constexpr double kWheelNotch = 120;

struct AccessibleTimelineItems {
    using Widget = TimelineView;
    using Key = int;
    static constexpr QAccessible::Role kRole = QAccessible::ListItem;

    static int count(const Widget& timeline) { return timeline.scene().itemCount(); }
    static int current(const Widget& timeline) { return timeline.currentItem(); }
    static int at(const Widget& timeline, const QPoint& position) {
        return timeline.scene().itemAt(position);
    }
    static bool contains(const Widget& timeline, int item) { return item < count(timeline); }
    static QString text(const Widget& timeline, int item) {
        return timeline.scene().describeItem(item);
    }
    static QRect rect(const Widget& timeline, int item) {
        return timeline.scene().itemRect(item).toRect().translated(timeline.mapToGlobal(QPoint()));
    }
    static void fillState(const Widget& timeline, int item, QAccessible::State& state) {
        const TimelineScene& scene = timeline.scene();
        state.selected = item == current(timeline);
        state.focused = state.selected && timeline.hasFocus();
        if (const recording::LaneRow* row = scene.row(item)) {
            state.offscreen = !scene.lanesArea.intersects(scene.itemRect(item));
            state.expandable = row->isExpandable();
            state.expanded = row->isExpanded;
            state.collapsed = state.expandable && !row->isExpanded;
        }
    }
};

}  // namespace

TimelineView::TimelineView(HistoryModel& history, QWidget* parent)
    : QWidget(parent), m_history(history), m_scrollBar(new QScrollBar(Qt::Vertical, this)) {
    installAccessible<TimelineView, AccessibleList<AccessibleTimelineItems>>();
    setObjectName(QStringLiteral("timelineView"));
    setFocusPolicy(Qt::StrongFocus);
    setMouseTracking(true);
    m_scrollBar->hide();
    connect(m_scrollBar, &QScrollBar::valueChanged, this, [this](int value) {
        m_scene.scroll = value;
        update();
    });
    connect(&history, &HistoryModel::summaryChanged, this, &TimelineView::refresh);
    connect(&history, &HistoryModel::selectionChanged, this, [this] {
        if (m_history.range() != m_scene.scale.range) {
            refresh();
        }
    });
    connect(&history, &HistoryModel::cursorChanged, this, qOverload<>(&QWidget::update));
    connect(&Zoom::instance(), &Zoom::changed, this, &TimelineView::refresh);
    onWidgetEvents(*this, {QEvent::Show, QEvent::Resize}, [this] { refresh(); });
    setAccessibleName(tr("Timeline"));
    setAccessibleDescription(
        tr("Up and Down select an incident or a node. Left and Right move the cursor to its "
           "changes, and Enter opens it. Plus and Minus zoom."));
    refresh();
}

void TimelineView::setArrangement(const std::string& groupTag, bool problemsFirst) {
    if (groupTag != m_options.groupTag || problemsFirst != m_options.problemsFirst) {
        m_options = {.range = {}, .groupTag = groupTag, .problemsFirst = problemsFirst};
        m_scrollBar->setValue(0);
        refresh();
    }
}

void TimelineView::setDomain(const SharedDomain& domain) {
    if (domain != m_domain) {
        m_domain = domain;
        refresh();
    }
}

void TimelineView::setSelectedFinding(const std::string& id) {
    if (id != m_selectedFinding) {
        m_selectedFinding = id;
        update();
    }
}

void TimelineView::clearNodeSelection() {
    m_selectedNode.reset();
    update();
}

void TimelineView::refresh() {
    if (!isVisible()) {
        return;
    }
    const QString currentKey = m_currentItem >= 0 ? m_scene.itemKey(m_currentItem) : QString();
    m_scene = TimelineScene::create(m_history, m_options, size(), m_domain);
    m_currentItem = m_scene.findItem(currentKey);
    const QRect lanes = m_scene.lanesArea.toRect();
    const int barWidth = m_scrollBar->sizeHint().width();
    m_scrollBar->setGeometry(width() - barWidth - 1, lanes.top(), barWidth, lanes.height());
    m_scrollBar->setRange(0, m_scene.maxScroll());
    m_scrollBar->setSingleStep(m_scene.rowHeight);
    m_scrollBar->setPageStep(lanes.height());
    m_scrollBar->setVisible(m_scene.maxScroll() > 0);
    m_scene.scroll = m_scrollBar->value();
    update();
    Q_EMIT sceneChanged();
}

bool TimelineView::event(QEvent* event) {
    if (event->type() == QEvent::ToolTip) {
        const auto* help = static_cast<QHelpEvent*>(event);
        QToolTip::showText(help->globalPos(),
                           TextFormat::toolTip(m_scene.describePosition(help->pos())), this);
        return true;
    }
    if (event->type() == QEvent::Leave || event->type() == QEvent::Hide) {
        m_pointer.reset();
        update();
    } else if (event->type() == QEvent::FocusIn) {
        const Qt::FocusReason reason = static_cast<QFocusEvent*>(event)->reason();
        m_showsFocus = reason == Qt::TabFocusReason || reason == Qt::BacktabFocusReason;
        if (m_showsFocus && m_currentItem < 0) {
            // The focus alone selects nothing.
            m_currentItem = std::min(0, m_scene.itemCount() - 1);
        }
    }
    return QWidget::event(event);
}

void TimelineView::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    if (m_scene.axisArea.isEmpty()) {
        painter.setPen(m_showsFocus && hasFocus() ? theme().focus : theme().text3);
        painter.drawText(rect().adjusted(kTimelineMargin, scaled(8), 0, 0), Qt::AlignTop,
                         tr("Nothing has been recorded yet."));
        return;
    }
    TimelinePainter::Highlights highlights{.currentItem = m_currentItem,
                                           .selectedBand = m_scene.findBand(m_selectedFinding),
                                           .selectedNode = m_selectedNode,
                                           .showsFocus = m_showsFocus && hasFocus(),
                                           .cursor = m_history.cursor(),
                                           .selection = m_drag ? m_drag->selection : std::nullopt};
    if (m_pointer) {
        highlights.hoveredItem = m_scene.itemAt(*m_pointer);
        if (m_pointer->x() >= m_scene.scale.left && m_pointer->y() >= m_scene.lanesArea.top()) {
            highlights.pointer = m_scene.scale.toTime(m_pointer->x());
        }
    }
    TimelinePainter(painter, m_scene, highlights).paint();
}

void TimelineView::mousePressEvent(QMouseEvent* event) {
    if (event->button() == Qt::LeftButton) {
        m_showsFocus = false;
        m_drag = Drag{event->position(), m_scene.scale.toTime(event->position().x()),
                      m_scene.axisArea.contains(event->position())};
    }
}

void TimelineView::mouseMoveEvent(QMouseEvent* event) {
    const QPointF position = event->position();
    m_pointer = position;
    const double distance = m_drag ? m_drag->origin.x() - position.x() : 0;
    if (m_drag && m_drag->isOnAxis) {
        m_history.seek(m_scene.scale.toTime(position.x()));
    } else if (m_drag &&
               (m_drag->selection || std::abs(distance) >= QApplication::startDragDistance())) {
        const base::WallTime time = m_scene.scale.toTime(position.x());
        m_drag->selection = {std::min(m_drag->start, time), std::max(m_drag->start, time)};
        setCursor(Qt::SizeHorCursor);
    } else {
        const int item = m_scene.itemAt(position);
        const bool isLink =
            m_scene.band(item) != nullptr || (item >= 0 && position.x() < m_scene.scale.left);
        setCursor(isLink ? Qt::PointingHandCursor : Qt::ArrowCursor);
    }
    update();
}

void TimelineView::mouseReleaseEvent(QMouseEvent* event) {
    if (event->button() != Qt::LeftButton) {
        return;
    }
    const std::optional<Drag> drag = std::exchange(m_drag, std::nullopt);
    unsetCursor();
    if (drag && drag->isOnAxis) {
        m_history.seek(m_scene.scale.toTime(event->position().x()));
    } else if (drag && !drag->selection) {
        click(event->position());
    } else if (drag && drag->selection->length().count() > 0) {
        m_history.setRange(*drag->selection);
    }
    update();
}

void TimelineView::mouseDoubleClickEvent(QMouseEvent* event) {
    const int item = m_scene.itemAt(event->position());
    const recording::LaneRow* row = m_scene.row(item);
    if (row != nullptr && event->position().x() >= m_scene.scale.left) {
        m_history.seek(m_scene.scale.toTime(event->position().x()));
    } else if (row == nullptr || row->kind == recording::LaneRow::Kind::Node) {
        // The first click has already expanded or collapsed any other row.
        activate(item);
    }
}

void TimelineView::click(const QPointF& position) {
    const int item = m_scene.itemAt(position);
    const bool isOnLabel = position.x() < m_scene.scale.left;
    if (item >= 0) {
        setCurrentItem(item);
    } else if (!isOnLabel && m_scene.rttArea.contains(position)) {
        m_history.seek(m_scene.scale.toTime(position.x()));
    }
    const recording::LaneRow* row = m_scene.row(item);
    if (isOnLabel && row != nullptr && row->isExpandable()) {
        activate(item);
    }
}

void TimelineView::wheelEvent(QWheelEvent* event) {
    const QPointF notches = QPointF(event->angleDelta()) / kWheelNotch;
    if (event->modifiers() & Qt::ControlModifier) {
        zoom(std::pow(kRangeZoomStep, -notches.y()), m_scene.scale.toTime(event->position().x()));
    } else if (event->modifiers() & Qt::ShiftModifier ||
               std::abs(notches.x()) > std::abs(notches.y())) {
        pan(m_history.range(), -(notches.x() + notches.y()) * kRangePanStep);
    } else {
        m_scrollBar->setValue(m_scrollBar->value() - qRound(notches.y() * m_scene.rowHeight *
                                                            QApplication::wheelScrollLines()));
    }
}

void TimelineView::keyPressEvent(QKeyEvent* event) {
    if (event->modifiers() & (Qt::ControlModifier | Qt::AltModifier)) {
        QWidget::keyPressEvent(event);
        return;
    }
    const recording::TimeRange range = m_history.range();
    const base::WallTime anchor =
        std::clamp(m_history.cursor().value_or(range.until), range.from, range.until);
    const int page = m_scrollBar->pageStep() / m_scene.rowHeight;
    const int key = event->key();
    switch (key) {
        case Qt::Key_Up:
        case Qt::Key_Down:
            setCurrentItem(m_currentItem + (key == Qt::Key_Down ? 1 : -1));
            break;
        case Qt::Key_PageUp:
        case Qt::Key_PageDown:
            setCurrentItem(m_currentItem + (key == Qt::Key_PageDown ? page : -page));
            break;
        case Qt::Key_Home:
        case Qt::Key_End:
            setCurrentItem(key == Qt::Key_End ? m_scene.itemCount() : 0);
            break;
        case Qt::Key_Left:
        case Qt::Key_Right:
            if (event->modifiers() & Qt::ShiftModifier) {
                pan(range, key == Qt::Key_Right ? kRangePanStep : -kRangePanStep);
            } else {
                seekToChange(key == Qt::Key_Right);
            }
            break;
        case Qt::Key_Plus:
        case Qt::Key_Equal:
        case Qt::Key_Minus:
            zoom(key == Qt::Key_Minus ? kRangeZoomStep : 1 / kRangeZoomStep, anchor);
            break;
        case Qt::Key_Return:
        case Qt::Key_Enter:
        case Qt::Key_Space:
            activate(m_currentItem);
            break;
        default:
            QWidget::keyPressEvent(event);
            return;
    }
    m_showsFocus = true;
    update();
}

void TimelineView::setCurrentItem(int item) {
    m_currentItem = std::min(std::max(item, 0), m_scene.itemCount() - 1);
    if (m_currentItem < 0) {
        return;
    }
    QAccessibleEvent focus(this, QAccessible::Focus);
    focus.setChild(m_currentItem);
    QAccessible::updateAccessibility(&focus);
    update();
    if (const recording::LaneRow* row = m_scene.row(m_currentItem)) {
        const QRectF box = m_scene.itemRect(m_currentItem);
        const double above = std::min(box.top() - m_scene.lanesArea.top(), 0.0);
        const double below = std::max(box.bottom() - m_scene.lanesArea.bottom(), 0.0);
        m_scrollBar->setValue(m_scene.scroll + qRound(above + below));
        if (row->kind == recording::LaneRow::Kind::Node) {
            m_selectedNode = row->name;
            Q_EMIT nodeSelected(NodeName(row->name));
        }
    } else {
        Q_EMIT findingSelected(
            TextFormat::escapeName(m_scene.band(m_currentItem)->incident.lead->finding.id));
    }
}

void TimelineView::activate(int item) {
    // The signals can rebuild the scene, so their arguments are copies.
    if (const recording::IncidentBand* band = m_scene.band(item)) {
        Q_EMIT findingActivated(TextFormat::escapeName(band->incident.lead->finding.id));
    } else if (const recording::LaneRow* row = m_scene.row(item);
               row && row->kind == recording::LaneRow::Kind::Node) {
        m_selectedNode = row->name;
        Q_EMIT nodeActivated(NodeName(row->name));
    } else if (row != nullptr && row->isExpandable()) {
        m_options.expanded[row->key] = !row->isExpanded;
        refresh();
    }
}

void TimelineView::seekToChange(bool forward) {
    const recording::TimeRange range = m_scene.scale.range;
    std::vector<base::WallTime> changes;
    if (const recording::IncidentBand* band = m_scene.band(m_currentItem)) {
        for (const recording::FindingSpan* span : band->incident.spans) {
            changes.push_back(span->time.from);
            changes.push_back(span->time.until);
        }
    } else if (const recording::LaneRow* row = m_scene.row(m_currentItem)) {
        changes = row->suspicions;
        for (const recording::SummaryEvent* mark : row->marks) {
            changes.push_back(mark->at);
        }
        for (const recording::StateShares& shares : row->shares) {
            changes.push_back(shares.time.from);
        }
        for (const recording::StateInterval& interval : row->intervals) {
            changes.push_back(interval.time.from);
        }
        for (const recording::LeaderInterval& interval : row->leaders) {
            changes.push_back(interval.time.from);
        }
    }
    const base::WallTime now = m_history.cursor().value_or(range.until);
    std::erase_if(changes, [&](base::WallTime time) {
        return !range.contains(time) || (forward ? time <= now : time >= now);
    });
    if (!changes.empty()) {
        m_history.seek(forward ? std::ranges::min(changes) : std::ranges::max(changes));
    }
}

void TimelineView::zoom(double factor, base::WallTime anchor) {
    using std::chrono::milliseconds;
    const recording::TimeRange range = m_history.range();
    const base::Duration longest = std::max<base::Duration>(
        m_history.info().extent.value_or(range).length(), std::chrono::hours(24));
    factor = std::clamp(factor, HistoryModel::kMinRangeLength / (1.0 * range.length()),
                        longest / (1.0 * range.length()));
    // Zooming in follows the compressed axis. Zooming out is linear, so that it crosses a long gap.
    const recording::WallTimeScale scale(range, 0, 1, m_history.gaps());
    const auto move = [&](base::WallTime edge) {
        return factor < 1 ? scale.toTime(std::lerp(scale.toX(anchor), scale.toX(edge), factor))
                          : anchor + std::chrono::round<milliseconds>((edge - anchor) * factor);
    };
    m_history.setRange({move(range.from), move(range.until)});
}

void TimelineView::pan(const recording::TimeRange& range, double share) {
    // A longer shift has the same effect, and could overflow.
    const auto limit = 1.0 * m_history.info().extent.value_or(range).length();
    const auto shift = std::chrono::round<std::chrono::milliseconds>(
        std::clamp(range.length() * share, -limit, limit));
    m_history.setRange({range.from + shift, range.until + shift});
}

}  // namespace swimscope::gui

#include "moc_timeline_view.cpp"
