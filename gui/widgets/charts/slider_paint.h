#pragma once

#include <QColor>
#include <QPointF>
#include <QString>

class QPainter;
class QWidget;

/// Painting of the parts that all time sliders share. Coordinates are those of the slider.
namespace swimscope::gui {

/// Paints the part of the groove between the x coordinates `from` and `to`, centered on `y`.
void paintSliderGroove(QPainter& painter, double from, double to, double y, const QColor& color);
void paintSliderHandle(QPainter& painter, const QWidget& slider, QPointF center);
/// Paints `text` in a label at the top of the slider, with a line down to the groove at `point`.
void paintSliderPreview(QPainter& painter, const QWidget& slider, QPointF point,
                        const QString& text, bool isDragging);

}  // namespace swimscope::gui
