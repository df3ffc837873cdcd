#pragma once

#include <optional>

#include "engine/common/base/time.h"
#include "gui/models/filter/node_filter.h"
#include "gui/models/nodes/node_store.h"

namespace swimscope::gui {

/// Collects a bounded sample of node names, tags and tag values for filter completion.
FilterVocabulary collectFilterVocabulary(const NodeStore& store);

/// Returns the common scale of all sparklines, or nullopt if there are no samples.
/// The scale is the 99th percentile of recent round-trip times, but at least twice the median, so
/// that a stable node appears as a low, flat line.
std::optional<base::Duration> computeSparklineScale(const NodeStore& store);

}  // namespace swimscope::gui
