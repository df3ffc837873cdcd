#pragma once

#include "gui/lab/map/map_scene.h"

class QPainter;

namespace swimscope::gui {

/// These functions paint network faults: partition groups as colored discs behind the nodes of a
/// ring, and cut links as dashed lines with a cross.
void paintPartitionGroups(QPainter& painter, const MapScene& scene);
void paintCutLinks(QPainter& painter, const MapScene& scene);

}  // namespace swimscope::gui
