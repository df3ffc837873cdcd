#pragma once

#include <optional>

#include "gui/models/map/map_layout.h"

namespace swimscope::gui {

/// Places the nodes on an ellipse, with the labels at its left and right. Returns nullopt if they
/// do not fit.
std::optional<MapLayout> layOutRing(const MapSnapshot& map, const MapMetrics& metrics);

}  // namespace swimscope::gui
