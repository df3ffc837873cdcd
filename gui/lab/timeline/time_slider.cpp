#include "gui/lab/timeline/time_slider.h"

#include <QFontMetrics>
#include <QHelpEvent>
#include <QKeyEvent>
#include <QLocale>
#include <QPainter>
#include <QStringList>
#include <QToolTip>
#include <algorithm>
#include <cmath>

#include "gui/lab/timeline/time_accessible.h"
#include "gui/lab/timeline/time_text.h"
#include "gui/models/common/text_format.h"
#include "gui/models/lab/lab_model.h"
#include "gui/widgets/charts/slider_paint.h"
#include "gui/widgets/style/state_glyph.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/type_scale.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {

namespace {

constexpr int kHeight = 52;
constexpr int kSliderMargin = 10;
constexpr double kRailY = 23;
constexpr double kMarkY = 10;
constexpr double kMarkSize = 10;
constexpr double kMarkSpacing = 14;
constexpr double kTickSpacing = 64;
constexpr std::size_t kMaxToolTipMarks = 6;

void paintMarkGlyph(QPainter& painter, const QRectF& rect, sim::TimelineMarkKind kind) {
    switch (kind) {
        case sim::TimelineMarkKind::Started:
            return paintGlyph(painter, rect, Glyph::Alive);
        case sim::TimelineMarkKind::Refuted:
            return paintGlyph(painter, rect, Glyph::Ok);
        case sim::TimelineMarkKind::Suspected:
            return paintGlyph(painter, rect, Glyph::Suspect);
        case sim::TimelineMarkKind::Killed:
        case sim::TimelineMarkKind::Died:
            return paintGlyph(painter, rect, Glyph::Dead);
        case sim::TimelineMarkKind::Leaving:
        case sim::TimelineMarkKind::Left:
            return paintGlyph(painter, rect, Glyph::Left);
        case sim::TimelineMarkKind::OtherFault:
            return paintGlyph(painter, rect, Glyph::Warning);
        case sim::TimelineMarkKind::Message:
            return paintGlyph(painter, rect, Glyph::Notice);
    }
}

}  // namespace

TimeSlider::TimeSlider(LabModel& model, QWidget* parent)
    : QWidget(parent), m_model(model), m_requests(model) {
    TimeAccessible::install();
    setObjectName(QStringLiteral("labTimeSlider"));
    setFocusPolicy(Qt::StrongFocus);
    setMouseTracking(true);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    setScaledHeight(*this, kHeight);
    connect(&model, &LabModel::frameChanged, this, &TimeSlider::onFrame);
    connect(&ThemeNotifier::instance(), &ThemeNotifier::changed, this,
            qOverload<>(&QWidget::update));
    updateScale();
    updateAccessibleText();
    onWidgetEvents(*this, {QEvent::EnabledChange, QEvent::FontChange}, [this] {
        updateScale();
        update();
    });
}

QSize TimeSlider::sizeHint() const {
    return {scaled(400), scaled(kHeight)};
}

QSize TimeSlider::minimumSizeHint() const {
    return {scaled(120), scaled(kHeight)};
}

bool TimeSlider::updateScale() {
    const sim::LabFrame& frame = m_model.frame();
    const base::Duration planned =
        frame.script != nullptr ? frame.script->duration : base::Duration(std::chrono::seconds(60));
    const TimeScale scale(TimeScale::computeSpan(planned, std::max(frame.end, frame.now)),
                          scaled(kSliderMargin), width() - 2 * scaled(kSliderMargin));
    if (scale == m_scale && frame.marks == m_marks) {
        return false;
    }
    m_scale = scale;
    m_marks = frame.marks;
    m_clusters.clear();
    if (m_marks != nullptr) {
        m_clusters = clusterMarks(*m_marks, m_scale, scaledF(kMarkSpacing));
    }
    return true;
}

void TimeSlider::onFrame() {
    const bool moved = updateScale();
    const double now = m_scale.timeToX(m_model.frame().now);
    const double end = m_scale.timeToX(m_model.frame().end);
    // Skip the repaint for movements under half a pixel, which are not visible.
    if (moved || std::abs(now - m_paintedNowX) >= 0.5 || std::abs(end - m_paintedEndX) >= 0.5) {
        m_paintedNowX = now;
        m_paintedEndX = end;
        update();
    }
}

double TimeSlider::handleX() const {
    return m_dragging && m_hoverX ? std::clamp(*m_hoverX, m_scale.left(), m_scale.right())
                                  : m_scale.timeToX(m_model.frame().now);
}

void TimeSlider::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setFont(fontForRole(FontRole::Tiny));
    paintTicks(painter);
    paintGroove(painter);
    paintMarks(painter);
    paintSliderHandle(painter, *this, {handleX(), scaledF(kRailY)});
    if (m_hoverX && isEnabled()) {
        const double x = std::clamp(*m_hoverX, m_scale.left(), m_scale.right());
        paintSliderPreview(painter, *this, {x, scaledF(kRailY)},
                           TimeText::formatTime(m_scale.xToTime(x)), m_dragging);
    }
}

void TimeSlider::paintGroove(QPainter& painter) const {
    const auto bar = [&](double to, const QColor& color) {
        paintSliderGroove(painter, m_scale.left(), to, scaledF(kRailY), color);
    };
    bar(m_scale.right(), theme().border);
    bar(m_scale.timeToX(m_model.frame().end), theme().borderStrong);
    bar(handleX(), isEnabled() ? theme().accent : theme().disabled);
}

void TimeSlider::paintTicks(QPainter& painter) const {
    const std::vector<base::Instant> ticks = m_scale.ticks(scaledF(kTickSpacing));
    const double top = scaledF(kRailY + 6);
    for (std::size_t i = 0; i < ticks.size(); ++i) {
        const double x = std::round(m_scale.timeToX(ticks[i])) + 0.5;
        painter.setPen(QPen(theme().borderStrong, 1));
        painter.drawLine(QPointF(x, top), QPointF(x, top + scaled(3)));
        const double seconds = base::toSeconds(ticks[i].time_since_epoch());
        const QString number = QLocale().toString(seconds, 'g', 6);
        const QString text = i + 1 == ticks.size() ? tr("%1 s").arg(number) : number;
        const double half = scaledF(kTickSpacing) / 2;
        QRectF box(x - half, top + scaled(4), 2 * half, scaled(16));
        Qt::Alignment alignment = Qt::AlignHCenter;
        if (i == 0) {
            box.moveLeft(0);
            alignment = Qt::AlignLeft;
            box.setLeft(std::max(0.0, m_scale.left() - scaled(3)));
        } else if (box.right() > width()) {
            box.moveRight(width());
            alignment = Qt::AlignRight;
        }
        painter.setPen(theme().text3);
        painter.drawText(box, static_cast<int>(alignment | Qt::AlignVCenter), text);
    }
}

void TimeSlider::paintMarks(QPainter& painter) const {
    const double size = scaledF(kMarkSize);
    for (std::size_t i = 0; i < m_clusters.size(); ++i) {
        const MarkCluster& cluster = m_clusters[i];
        const QRectF box(cluster.x - size / 2, scaledF(kMarkY) - size / 2, size, size);
        paintMarkGlyph(painter, box, cluster.mark.kind);
        const double next = i + 1 < m_clusters.size() ? m_clusters[i + 1].x - size / 2
                                                      : static_cast<double>(width());
        const QString count = QStringLiteral("%1").arg(cluster.count);
        const double textWidth = painter.fontMetrics().horizontalAdvance(count) + scaled(3);
        if (cluster.count > 1 && next - box.right() > textWidth) {
            painter.setPen(theme().text2);
            painter.drawText(
                QRectF(box.right() + scaled(2), box.top() - scaled(3), textWidth, size + scaled(6)),
                Qt::AlignLeft | Qt::AlignVCenter, count);
        }
    }
}

QString TimeSlider::toolTipAt(double x) const {
    const auto near = std::min_element(m_clusters.begin(), m_clusters.end(),
                                       [x](const MarkCluster& a, const MarkCluster& b) {
                                           return std::abs(a.x - x) < std::abs(b.x - x);
                                       });
    if (near == m_clusters.end() || std::abs(near->x - x) > scaledF(kMarkSpacing) / 2) {
        return {};
    }
    QStringList lines;
    const std::size_t listed = std::min(near->count, kMaxToolTipMarks);
    for (std::size_t i = near->first; i < near->first + listed; ++i) {
        const sim::TimelineMark& mark = (*m_marks)[i];
        lines << tr("%1  %2").arg(TimeText::formatTime(mark.at),
                                  TimeText::formatMark(m_model, mark));
    }
    if (near->count > listed) {
        lines << tr("and %n more", nullptr, static_cast<int>(near->count - listed));
    }
    return TextFormat::toolTip(lines.join(QLatin1Char('\n')));
}

bool TimeSlider::event(QEvent* event) {
    if (event->type() == QEvent::ToolTip && isEnabled()) {
        const auto& help = static_cast<QHelpEvent&>(*event);
        QToolTip::showText(help.globalPos(), toolTipAt(help.pos().x()), this);
        return true;
    }
    return QWidget::event(event);
}

void TimeSlider::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    updateScale();
}

void TimeSlider::mousePressEvent(QMouseEvent* event) {
    if (event->button() == Qt::LeftButton) {
        m_dragging = true;
        m_hoverX = event->position().x();
        update();
    }
}

void TimeSlider::mouseMoveEvent(QMouseEvent* event) {
    m_hoverX = event->position().x();
    update();
}

void TimeSlider::mouseReleaseEvent(QMouseEvent* event) {
    if (event->button() == Qt::LeftButton && m_dragging) {
        m_dragging = false;
        m_requests.seek(m_scale.xToTime(event->position().x()));
        update();
    }
}

void TimeSlider::leaveEvent(QEvent*) {
    m_hoverX.reset();
    update();
}

void TimeSlider::keyPressEvent(QKeyEvent* event) {
    switch (event->key()) {
        case Qt::Key_Left:
            return m_requests.stepBack(m_unit);
        case Qt::Key_Right:
            return m_requests.stepForward(m_unit);
        case Qt::Key_PageUp:
            return m_requests.stepBack(TimeRequests::Unit::ProbePeriod);
        case Qt::Key_PageDown:
            return m_requests.stepForward(TimeRequests::Unit::ProbePeriod);
        case Qt::Key_Home:
            return m_requests.seekToStart();
        case Qt::Key_End:
            return m_requests.seekToEnd();
        case Qt::Key_Space:
            return m_requests.toggleRunning();
        case Qt::Key_Escape:
            if (m_dragging) {
                m_dragging = false;
                return update();
            }
            break;
        default:
            break;
    }
    QWidget::keyPressEvent(event);
}

void TimeSlider::updateAccessibleText() {
    setAccessibleName(tr("Timeline"));
    setAccessibleDescription(
        tr("Press Left or Right to step, Page Up or Page Down to move by one probe interval, Home "
           "or End to go to the start or end of the simulated range, and Space to run or pause."));
    update();
}

}  // namespace swimscope::gui

#include "moc_time_slider.cpp"
