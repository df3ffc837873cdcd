#include "gui/pages/history/history_slider.h"

#include <QHelpEvent>
#include <QKeyEvent>
#include <QPainter>
#include <QToolTip>
#include <algorithm>
#include <cmath>

#include "gui/models/common/engine_text.h"
#include "gui/models/common/text_format.h"
#include "gui/models/history/history_model.h"
#include "gui/models/status/findings_model.h"
#include "gui/widgets/accessible_items.h"
#include "gui/widgets/charts/slider_paint.h"
#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/zoom.h"
#include "gui/widgets/widget_kit.h"

namespace swimscope::gui {
namespace {

constexpr int kHistorySliderHeight = 42;
constexpr int kHistorySliderMargin = 12;
constexpr int kHistoryGrooveY = 26;
/// The finding marks lie above this y coordinate.
constexpr int kHistoryMarkBottom = 18;
constexpr int kHistoryMarkHeight = 9;
constexpr int kHistoryMarkReach = 5;

class HistorySliderAccessible final : public QAccessibleWidget {
public:
    explicit HistorySliderAccessible(HistorySlider* slider)
        : QAccessibleWidget(slider, QAccessible::Slider) {}

    QString text(QAccessible::Text what) const override {
        return what == QAccessible::Value ? static_cast<HistorySlider*>(widget())->valueText()
                                          : QAccessibleWidget::text(what);
    }
};

}  // namespace

HistorySlider::HistorySlider(HistoryModel& history, QWidget* parent)
    : QWidget(parent), m_history(history) {
    installAccessible<HistorySlider, HistorySliderAccessible>();
    setObjectName(QStringLiteral("historySlider"));
    setFocusPolicy(Qt::StrongFocus);
    setMouseTracking(true);
    setMinimumWidth(120);
    setScaledHeight(*this, kHistorySliderHeight);
    connect(&history, &HistoryModel::infoChanged, this, &HistorySlider::updateScale);
    connect(&history, &HistoryModel::selectionChanged, this, qOverload<>(&QWidget::update));
    connect(&history, &HistoryModel::cursorChanged, this, [this] {
        update();
        if (hasFocus()) {
            QAccessibleValueChangeEvent changed(this, valueText());
            QAccessible::updateAccessibility(&changed);
        }
    });
    setAccessibleName(tr("Recorded time"));
    setAccessibleDescription(
        tr("Press Left or Right to step by event, with Shift to move by one second, Page Up or "
           "Page Down to move by one minute, Home or End to go to the start or end, and Space "
           "to play or pause."));
    updateScale();
}

void HistorySlider::updateScale() {
    m_isDragging = m_isDragging && m_history.isAvailable();
    if (!m_isDragging) {
        m_scale = {m_history.info().extent.value_or(recording::TimeRange()),
                   m_history.outline()->observed};
    }
    setEnabled(m_history.isAvailable());
    update();
}

double HistorySlider::timeToX(recording::WallTime time) const {
    const double margin = scaled(kHistorySliderMargin);
    return std::lerp(margin, width() - margin, m_scale.toPosition(time));
}

double HistorySlider::xToPosition(double x) const {
    const double margin = scaled(kHistorySliderMargin);
    return (x - margin) / std::max(1.0, width() - 2 * margin);
}

QString HistorySlider::valueText() const {
    return m_history.cursor() ? TextFormat::dayAndTime(toEpochTime(*m_history.cursor()))
                              : tr("Live");
}

const recording::FindingSpan* HistorySlider::findingAt(double x) const {
    const recording::FindingSpan* nearest = nullptr;
    double reach = scaled(kHistoryMarkReach);
    for (const recording::FindingSpan& span : m_history.outline()->findings) {
        const double distance = std::abs(timeToX(span.time.from) - x);
        // A more severe mark covers the marks at about the same position.
        const double rank = distance - static_cast<int>(span.finding.severity);
        if (distance <= scaled(kHistoryMarkReach) && rank <= reach) {
            nearest = &span;
            reach = rank;
        }
    }
    return nearest;
}

void HistorySlider::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setFont(fontForRole(FontRole::Tiny));
    const double y = scaled(kHistoryGrooveY);
    const double left = scaled(kHistorySliderMargin);
    const double right = width() - left;
    const recording::TimeRange range = m_history.range();
    if (const double from = timeToX(range.from), to = timeToX(range.until);
        isEnabled() && to - from < right - left - 1) {
        painter.fillRect(QRectF(from - 1, y - scaled(8), to - from + 2, scaled(16)), theme().sel);
    }
    // Gaps are the parts of this line that no observed period covers.
    painter.setPen(QPen(theme().control, 1.5, Qt::DotLine, Qt::FlatCap));
    painter.drawLine(QPointF(left, y), QPointF(right, y));
    for (const recording::TimeRange& period : m_history.outline()->observed) {
        const double from = timeToX(period.from);
        paintSliderGroove(painter, from, std::max(from + 2, timeToX(period.until)), y,
                          theme().control);
    }
    paintMarks(painter);
    paintSliderHandle(painter, *this,
                      {m_history.cursor() ? timeToX(*m_history.cursor()) : right, y});
    if (m_hoverX && isEnabled()) {
        const qint64 time = toEpochTime(m_scale.toTime(xToPosition(*m_hoverX)));
        paintSliderPreview(painter, *this, {std::clamp(*m_hoverX, left, std::max(left, right)), y},
                           TextFormat::shortTime(time), m_isDragging);
    }
}

void HistorySlider::paintMarks(QPainter& painter) const {
    using diagnosis::Severity;
    for (const auto& [severity, color] :
         {std::pair(Severity::Info, theme().info), std::pair(Severity::Warning, theme().warnF),
          std::pair(Severity::Critical, theme().error)}) {
        // The height repeats the severity for users who cannot distinguish the colors.
        const int height = scaled(kHistoryMarkHeight + 3 * (static_cast<int>(severity) - 1));
        int previous = -1;
        for (const recording::FindingSpan& span : m_history.outline()->findings) {
            const int x = qRound(timeToX(span.time.from));
            if (span.finding.severity == severity && std::exchange(previous, x) != x) {
                painter.fillRect(x - 1, scaled(kHistoryMarkBottom) - height, 3, height, color);
            }
        }
    }
}

bool HistorySlider::event(QEvent* event) {
    if (event->type() != QEvent::ToolTip) {
        return QWidget::event(event);
    }
    const auto& help = static_cast<QHelpEvent&>(*event);
    const recording::FindingSpan* span = findingAt(help.pos().x());
    QToolTip::showText(
        help.globalPos(),
        span ? TextFormat::toolTip(tr("%1 at %2: %3", "severity, time, finding")
                                       .arg(FindingsModel::severityLabel(span->finding.severity),
                                            TextFormat::shortTime(toEpochTime(span->time.from)),
                                            translateCapitalized(span->finding.text)))
             : QString(),
        this);
    return true;
}

void HistorySlider::mousePressEvent(QMouseEvent* event) {
    if (event->button() != Qt::LeftButton) {
        return;
    }
    const recording::FindingSpan* span = findingAt(event->position().x());
    if (span != nullptr && event->position().y() < scaled(kHistoryMarkBottom)) {
        return m_history.seekToFinding(span->time.from, findingKey(span->finding));
    }
    m_isDragging = true;
    mouseMoveEvent(event);
}

void HistorySlider::mouseMoveEvent(QMouseEvent* event) {
    const double x = event->position().x();
    // The preview would cover the marks.
    const bool isOverGroove = event->position().y() >= scaled(kHistoryMarkBottom);
    m_hoverX = m_isDragging || isOverGroove ? std::optional(x) : std::nullopt;
    if (m_isDragging) {
        m_history.seek(m_scale.toTime(xToPosition(x)));
    }
    update();
}

void HistorySlider::mouseReleaseEvent(QMouseEvent* event) {
    if (event->button() == Qt::LeftButton && std::exchange(m_isDragging, false)) {
        if (xToPosition(event->position().x()) >= 1) {
            m_history.goLive();
        }
        updateScale();
    }
}

void HistorySlider::leaveEvent(QEvent*) {
    m_hoverX.reset();
    update();
}

void HistorySlider::keyPressEvent(QKeyEvent* event) {
    const auto moveBy = [this](std::chrono::seconds offset) {
        if (m_history.cursor() || offset.count() < 0) {
            m_history.seek(m_history.cursor().value_or(m_scale.toTime(1)) + offset);
        }
    };
    switch (event->key()) {
        case Qt::Key_Left:
        case Qt::Key_Right: {
            const bool forward = event->key() == Qt::Key_Right;
            return event->modifiers().testFlag(Qt::ShiftModifier)
                       ? moveBy(std::chrono::seconds(forward ? 1 : -1))
                       : Q_EMIT stepRequested(forward);
        }
        case Qt::Key_PageUp:
            return moveBy(-std::chrono::minutes(1));
        case Qt::Key_PageDown:
            return moveBy(std::chrono::minutes(1));
        case Qt::Key_Home:
            return m_history.seek(m_scale.toTime(0));
        case Qt::Key_End:
            return m_history.goLive();
        case Qt::Key_Space:
            Q_EMIT playRequested();
            return;
        default:
            QWidget::keyPressEvent(event);
    }
}

}  // namespace swimscope::gui

#include "moc_history_slider.cpp"
