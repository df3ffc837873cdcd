#pragma once

#include <QColor>
#include <QRectF>
#include <vector>

#include "gui/models/nodes/node_record.h"

class QPainter;

namespace swimscope::gui {

/// Maximum number of recent samples in a sparkline.
inline constexpr std::size_t kSparklineSamples = 40;

/// Paints the most recent samples as a line, scaled from 0 to `scale` milliseconds. A missed ping
/// leaves a gap, and a dot marks the last successful one.
void paintSparkline(QPainter& painter, const QRectF& rect, const std::vector<RttSample>& samples,
                    double scale, const QColor& color);

}  // namespace swimscope::gui
