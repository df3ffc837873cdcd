#pragma once

#include <QColor>
#include <QLineF>
#include <QRectF>

#include "engine/simulator/lab/picture/picture.h"

class QPainter;

/// Draws the shapes of lab::buildPicture() with the colors and glyphs of the cluster map.
namespace swimscope::gui {

inline QPointF toQt(lab::Point point) {
    return {point.x, point.y};
}
inline QSizeF toQt(lab::Size size) {
    return {size.width, size.height};
}
inline QLineF toQt(const lab::Segment& path) {
    return {toQt(path.from), toQt(path.to)};
}
inline QRectF toQt(const lab::Rect& rect) {
    return {rect.left, rect.top, rect.width, rect.height};
}
/// Uses the current theme.
QColor toQt(lab::Color color);

/// Returns options with the language and the font of the GUI.
lab::PictureOptions makePictureOptions(base::Instant now, lab::SceneSelection selection = {});

/// Changes the painter's pen, brush, font and render hints.
void paintShape(QPainter& painter, const lab::Shape& shape);

}  // namespace swimscope::gui
