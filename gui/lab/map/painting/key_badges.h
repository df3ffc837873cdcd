#pragma once

#include <QPainter>

#include "gui/lab/map/map_scene.h"

namespace swimscope::gui {

/// Returns true if any node has an encryption key other than the cluster's initial key.
bool hasMultipleKeys(const sim::LabFrame& frame);
/// Paints a numbered badge beside each node for every key in its keyring, with the primary key
/// filled. If space is short, paints only the primary key or nothing.
void paintKeyBadges(QPainter& painter, const MapScene& scene);
/// Paints the legend for key badges starting at `corner`. Returns the y coordinate of the next free
/// line.
double paintKeyLegend(QPainter& painter, const MapScene& scene, const QPointF& corner);

}  // namespace swimscope::gui
