#pragma once

#include <QPointF>
#include <QRectF>
#include <QSizeF>

namespace swimscope::gui {

/// Zoom and pan transform from layout coordinates to widget coordinates.
class MapTransform {
public:
    static constexpr double kMinScale = 0.5;
    static constexpr double kMaxScale = 24;

    double scale() const { return m_scale; }
    QPointF toView(const QPointF& pos) const { return pos * m_scale + m_offset; }
    QPointF toLayout(const QPointF& pixel) const { return (pixel - m_offset) / m_scale; }
    QRectF toLayout(const QRectF& pixels) const;
    /// Zooms by `factor`, keeping the point under `pixel` fixed.
    void zoomAt(const QPointF& pixel, double factor);
    void pan(const QPointF& by) { m_offset += by; }
    /// Scales and centers `bounds` to fit in `area`, never zooming in beyond 1.
    void fit(const QRectF& bounds, const QSizeF& area);
    bool operator==(const MapTransform&) const = default;

private:
    double m_scale = 1;
    QPointF m_offset;
};

}  // namespace swimscope::gui
