#pragma once

#include <QPainter>

#include "gui/lab/map/map_scene.h"

namespace swimscope::gui {

/// There are keys to tell apart: a node has another one than the cluster began with.
bool hasMultipleKeys(const sim::LabFrame& frame);
/// Beside each node the numbers of the keys that it reads, the one that it writes with filled.
/// Where they have no room, that one alone; where it has none, nothing.
void paintKeyBadges(QPainter& painter, const MapScene& scene);
/// What the marks mean, from `corner` down; returns where the next line has room.
double paintKeyLegend(QPainter& painter, const MapScene& scene, const QPointF& corner);

}  // namespace swimscope::gui
