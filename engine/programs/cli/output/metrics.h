#pragma once

#include <string>
#include <vector>

#include "engine/monitor/events/feed.h"

namespace swimscope::cli {

/// One metric, named as in memberlist where an equivalent exists.
struct NamedMetric {
    std::string name;
    double value = 0;
    /// If true, the value is printed with three decimals. Otherwise it is an integer count.
    bool fractional = false;
};

/// Returns all metrics of a node in a fixed order. Times are in milliseconds.
std::vector<NamedMetric> listMetrics(const events::NodeMetrics& metrics);

}  // namespace swimscope::cli
