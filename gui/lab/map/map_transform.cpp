#include "gui/lab/map/map_transform.h"

#include <algorithm>

namespace swimscope::gui {

QRectF MapTransform::toLayout(const QRectF& pixels) const {
    return QRectF(toLayout(pixels.topLeft()), toLayout(pixels.bottomRight()));
}

void MapTransform::zoomAt(const QPointF& pixel, double factor) {
    const QPointF pos = toLayout(pixel);
    m_scale = std::clamp(m_scale * factor, kMinScale, kMaxScale);
    m_offset = pixel - pos * m_scale;
}

void MapTransform::fit(const QRectF& bounds, const QSizeF& area) {
    const double scaleX = bounds.width() > 0 ? area.width() / bounds.width() : 1;
    const double scaleY = bounds.height() > 0 ? area.height() / bounds.height() : 1;
    m_scale = std::clamp(std::min({scaleX, scaleY, 1.0}), 0.1, 1.0);
    m_offset = QPointF(area.width() / 2, area.height() / 2) - bounds.center() * m_scale;
}

}  // namespace swimscope::gui
