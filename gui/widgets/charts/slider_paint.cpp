#include "gui/widgets/charts/slider_paint.h"

#include <QPainter>
#include <QWidget>
#include <algorithm>

#include "gui/widgets/style/theme.h"
#include "gui/widgets/style/zoom.h"

namespace swimscope::gui {

void paintSliderGroove(QPainter& painter, double from, double to, double y, const QColor& color) {
    const double height = scaled(4);
    painter.setPen(Qt::NoPen);
    painter.setBrush(color);
    painter.drawRoundedRect(QRectF(from, y - height / 2, std::max(0.0, to - from), height),
                            height / 2, height / 2);
}

void paintSliderHandle(QPainter& painter, const QWidget& slider, QPointF center) {
    const double radius = scaledF(6.5);
    if (slider.hasFocus()) {
        painter.setPen(QPen(theme().focus, 1.5));
        painter.setBrush(Qt::NoBrush);
        painter.drawEllipse(center, radius + 3.5, radius + 3.5);
    }
    painter.setPen(QPen(slider.isEnabled() ? theme().accent : theme().disabled, 2.5));
    painter.setBrush(theme().surface);
    painter.drawEllipse(center, radius, radius);
}

void paintSliderPreview(QPainter& painter, const QWidget& slider, QPointF point,
                        const QString& text, bool isDragging) {
    const double width = painter.fontMetrics().horizontalAdvance(text) + scaled(10);
    const QRectF label(
        std::clamp(point.x() - width / 2, 0.0, std::max(0.0, slider.width() - width)), 0, width,
        scaled(16));
    const QColor color = isDragging ? theme().accent : theme().tooltip;
    painter.setPen(QPen(color, 1));
    painter.drawLine(QPointF(point.x(), label.bottom()), point + QPointF(0, scaled(8)));
    painter.setPen(Qt::NoPen);
    painter.setBrush(color);
    painter.drawRoundedRect(label, 4, 4);
    painter.setPen(isDragging ? theme().onAccent : theme().tooltipText);
    painter.drawText(label, Qt::AlignCenter, text);
}

}  // namespace swimscope::gui
