#pragma once

#include <string>
#include <vector>

#include "engine/events/event_record.h"

namespace swimscope::cli {

/// One thing that is counted, under memberlist's name of it where there is one.
struct NamedMetric {
    std::string name;
    double value = 0;
    /// Written with three decimals; counts are whole.
    bool fractional = false;
};

/// Everything that a traffic report counts, in a fixed order. Times are in milliseconds.
std::vector<NamedMetric> listMetrics(const events::NodeMetrics& metrics);

}  // namespace swimscope::cli
