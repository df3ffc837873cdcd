#include "gui/widgets/charts/time_slider.h"

#include <QHelpEvent>
#include <QKeyEvent>
#include <QPainter>
#include <QSignalBlocker>
#include <QToolTip>
#include <algorithm>
#include <array>
#include <cmath>
#include <utility>

#include "gui/models/common/text_format.h"
#include "gui/widgets/charts/lane_paint.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/type_scale.h"
#include "gui/widgets/style/zoom.h"

namespace swimscope::gui {
namespace {

/// Sizes in pixels at normal zoom. The marks lie above kSliderMarkBottom.
constexpr int kSliderHeight = 42;
constexpr int kSliderHeightWithTicks = 52;
constexpr int kSliderMargin = 12;
constexpr int kSliderGrooveY = 25;
constexpr int kSliderMarkBottom = 16;
constexpr int kSliderMarkSize = 11;
constexpr int kSliderMarkSpacing = 14;
constexpr int kSliderTickSpacing = 64;
constexpr std::size_t kMaxToolTipMarks = 6;

auto markPriority(Glyph glyph) {
    using enum Glyph;
    constexpr std::array kAscending{Alive, Notice, Info, Warning, Left, Ok, Suspect, Dead, Error};
    return std::ranges::find(kAscending, glyph) - kAscending.begin();
}

}  // namespace

TimeSlider::TimeSlider(Format format, QWidget* parent)
    : QAbstractSlider(parent), m_format(std::move(format)) {
    setOrientation(Qt::Horizontal);
    setFocusPolicy(Qt::StrongFocus);
    setMouseTracking(true);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    setMinimumWidth(120);
    setWhatsThis(
        tr("Press Left or Right to step, with Shift to move by one second, Page Up or Page Down to "
           "move further, Home or End to go to the start or end, and Space to play or pause."));
    setScaledHeight(*this, kSliderHeight);
    connect(this, &QAbstractSlider::actionTriggered, this, &TimeSlider::forwardAction);
}

void TimeSlider::showValue(int value, int maximum) {
    if (!isSliderDown()) {
        const QSignalBlocker blocker(this);
        setMaximum(maximum);
        // Only the wheel and assistive technologies move by these steps.
        setSingleStep(maximum / 300);
        setPageStep(maximum / 10);
        setValue(value);
        setAccessibleDescription(m_format(value));
    }
}

void TimeSlider::setSpans(std::vector<Span> spans) {
    if (m_spans != spans) {
        m_spans = std::move(spans);
        update();
    }
}

void TimeSlider::setMarks(std::vector<Mark> marks, MarkText text) {
    m_marks = std::move(marks);
    m_markText = std::move(text);
    update();
}

void TimeSlider::setTickFormat(Format format) {
    m_tickFormat = std::move(format);
    setScaledHeight(*this, kSliderHeightWithTicks);
}

base::Axis TimeSlider::axis() const {
    return {static_cast<double>(minimum()), static_cast<double>(maximum()), scaledF(kSliderMargin),
            width() - scaledF(kSliderMargin)};
}

int TimeSlider::valueAt(double x) const {
    return qRound(axis().clamp(axis().toValue(x)));
}

void TimeSlider::forwardAction(int action) {
    if (action == SliderMove || action == SliderToMinimum) {
        return;
    }
    // Undo the move that QAbstractSlider has prepared.
    setSliderPosition(value());
    if (action == SliderToMaximum) {
        Q_EMIT endRequested();
    } else if (action == SliderSingleStepAdd || action == SliderSingleStepSub) {
        Q_EMIT stepRequested(Step::Single, action == SliderSingleStepAdd);
    } else {
        // Page Down moves forward in time, as it does in the event log.
        Q_EMIT stepRequested(Step::Page, action == SliderPageStepSub);
    }
}

std::vector<TimeSlider::MarkGroup> TimeSlider::groupMarks() const {
    const base::Axis mapping = axis();
    const int spacing = scaled(kSliderMarkSpacing);
    std::vector<MarkGroup> groups;
    for (std::size_t i = 0; i < m_marks.size(); ++i) {
        const double x = mapping.toPixel(m_marks[i].value);
        if (groups.empty() || x - groups.back().x >= spacing) {
            groups.push_back({x, i, 0, i});
        }
        MarkGroup& group = groups.back();
        ++group.count;
        if (markPriority(m_marks[i].glyph) > markPriority(m_marks[group.shown].glyph)) {
            group.shown = i;
        }
    }
    return groups;
}

std::optional<TimeSlider::MarkGroup> TimeSlider::findGroup(double x) const {
    for (const MarkGroup& group : groupMarks()) {
        if (std::abs(group.x - x) <= scaledF(kSliderMarkSpacing) / 2) {
            return group;
        }
    }
    return std::nullopt;
}

void TimeSlider::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setFont(fontForRole(FontRole::Tiny));
    const double y = scaled(kSliderGrooveY);
    paintGroove(painter, y);
    paintMarks(painter);
    if (m_preview && isEnabled()) {
        const double x = axis().toPixel(*m_preview);
        painter.fillRect(QRectF(std::round(x), y - scaled(10), 1, scaled(18)), theme().tooltip);
        paintTimeBadge(painter, {x, 0}, m_format(*m_preview), width());
    }
    const QPointF center(axis().toPixel(sliderPosition()), y);
    const double radius = scaledF(6.5);
    if (hasFocus()) {
        painter.setPen(QPen(theme().focus, 1.5));
        painter.setBrush(Qt::NoBrush);
        painter.drawEllipse(center, radius + 3.5, radius + 3.5);
    }
    painter.setPen(QPen(isEnabled() ? theme().accent : theme().disabled, 2.5));
    painter.setBrush(theme().surface);
    painter.drawEllipse(center, radius, radius);
}

void TimeSlider::paintGroove(QPainter& painter, double y) const {
    const base::Axis mapping = axis();
    const auto spanRect = [&](const Span& span, double height) {
        const double left = mapping.toPixel(span.from);
        return QRectF(left, y - height / 2, std::max(2.0, mapping.toPixel(span.to) - left), height);
    };
    painter.setPen(QPen(theme().control, 1.5, Qt::DotLine, Qt::FlatCap));
    painter.drawLine(QPointF(mapping.start, y), QPointF(mapping.end, y));
    painter.setPen(Qt::NoPen);
    painter.setBrush(theme().control);
    for (const Span& span : m_spans) {
        painter.drawRoundedRect(spanRect(span, scaled(4)), scaled(2), scaled(2));
    }
    if (m_tickFormat) {
        for (const double tick : mapping.ticks(mapping.tickStep(scaled(kSliderTickSpacing)))) {
            const double x = std::round(mapping.toPixel(tick));
            painter.fillRect(QRectF(x, y + scaled(6), 1, scaled(3)), theme().borderStrong);
            paintTickLabel(painter, {x, y + scaled(10)}, m_tickFormat(qRound(tick)), width());
        }
    }
}

void TimeSlider::paintMarks(QPainter& painter) const {
    const std::vector<MarkGroup> groups = groupMarks();
    const double size = scaledF(kSliderMarkSize);
    painter.setPen(theme().text2);
    for (std::size_t i = 0; i < groups.size(); ++i) {
        const QRectF box(groups[i].x - size / 2, scaled(kSliderMarkBottom) - size, size, size);
        paintGlyph(painter, box, m_marks[groups[i].shown].glyph);
        const double next = i + 1 < groups.size() ? groups[i + 1].x - size / 2 : width();
        const QString count = QString::number(groups[i].count);
        if (groups[i].count > 1 &&
            next - box.right() > painter.fontMetrics().horizontalAdvance(count) + scaled(3)) {
            painter.drawText(QPointF(box.right() + scaled(2), box.bottom() - 1), count);
        }
    }
}

bool TimeSlider::event(QEvent* event) {
    if (event->type() != QEvent::ToolTip || !isEnabled()) {
        return QAbstractSlider::event(event);
    }
    const auto& help = static_cast<QHelpEvent&>(*event);
    const MarkGroup group = findGroup(help.pos().x()).value_or(MarkGroup());
    const std::size_t listed = std::min(group.count, kMaxToolTipMarks);
    QStringList lines;
    for (std::size_t i = 0; i < listed; ++i) {
        lines << m_markText(group.first + i);
    }
    if (group.count > listed) {
        lines << tr("and %n more", nullptr, static_cast<int>(group.count - listed));
    }
    QToolTip::showText(help.globalPos(),
                       listed > 0 ? TextFormat::toolTip(lines.join(QLatin1Char('\n'))) : QString(),
                       this);
    return true;
}

void TimeSlider::mousePressEvent(QMouseEvent* event) {
    if (event->button() != Qt::LeftButton) {
        return;
    }
    const std::optional<MarkGroup> group = findGroup(event->position().x());
    if (group && event->position().y() < scaled(kSliderMarkBottom)) {
        Q_EMIT markClicked(group->shown);
        return;
    }
    m_valueBeforeDrag = value();
    setSliderDown(true);
    mouseMoveEvent(event);
}

void TimeSlider::mouseMoveEvent(QMouseEvent* event) {
    m_preview = valueAt(event->position().x());
    if (isSliderDown()) {
        setSliderPosition(*m_preview);
    } else if (event->position().y() < scaled(kSliderMarkBottom)) {
        // The preview would cover the marks.
        m_preview.reset();
    }
    update();
}

void TimeSlider::mouseReleaseEvent(QMouseEvent* event) {
    if (event->button() == Qt::LeftButton && isSliderDown()) {
        setSliderPosition(valueAt(event->position().x()));
        setSliderDown(false);
    }
}

void TimeSlider::leaveEvent(QEvent*) {
    m_preview.reset();
    update();
}

void TimeSlider::keyPressEvent(QKeyEvent* event) {
    const int key = event->key();
    if (key == Qt::Key_Escape && isSliderDown()) {
        setSliderPosition(m_valueBeforeDrag);
        setSliderDown(false);
    } else if (key == Qt::Key_Space) {
        Q_EMIT playRequested();
    } else if ((key == Qt::Key_Left || key == Qt::Key_Right) &&
               event->modifiers().testFlag(Qt::ShiftModifier)) {
        Q_EMIT stepRequested(Step::Second, key == Qt::Key_Right);
    } else {
        QAbstractSlider::keyPressEvent(event);
    }
}

}  // namespace swimscope::gui

#include "moc_time_slider.cpp"
