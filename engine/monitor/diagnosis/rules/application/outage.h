#pragma once

#include <string>
#include <vector>

#include "engine/monitor/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

/// Dates an outage of the service from the last failure among `failedNodes`, because the service
/// survived the earlier ones. Leaves the start unset if the last node to fail still responds.
void dateOutage(const ClusterSnapshot& snapshot, const std::vector<std::string>& failedNodes,
                FindingBuilder& finding);

}  // namespace swimscope::diagnosis
