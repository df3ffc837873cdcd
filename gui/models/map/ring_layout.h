#pragma once

#include <optional>

#include "gui/models/map/map_layout.h"

namespace swimscope::gui {

/// Places the groups on an ellipse. The labels are outside it, where no link or packet crosses
/// them. Returns nullopt if they do not fit.
std::optional<MapLayout> layOutRing(const MapSnapshot& map, const MapMetrics& metrics);

}  // namespace swimscope::gui
