#pragma once

#include <optional>

#include "gui/models/map/map_layout.h"

namespace swimscope::gui {

/// Returns the layout with labeled squares or else with the largest ones, or nullopt if even the
/// smallest do not fit.
std::optional<MapLayout> layOutSquares(const MapSnapshot& map, const MapMetrics& metrics);
/// If not all groups fit, those with unhealthy nodes come first, and the last card has the rest.
MapLayout layOutSummary(const MapSnapshot& map, const MapMetrics& metrics);

}  // namespace swimscope::gui
