#pragma once

#include <vector>

#include "engine/monitor/diagnosis/state/observation_store.h"
#include "engine/monitor/diagnosis/status/cluster_status.h"

namespace swimscope::diagnosis {

/// Returns the checks that apply to the cluster, in the order of Check::Kind, or none if no member
/// is known. Reads neither `status.checks` nor `status.headline`.
std::vector<Check> listChecks(const ClusterStatus& status, const ObservationStore& store,
                              const LinkCoverage& links, const std::vector<Check>& productChecks);

/// Returns the number of alive members whose last poll failed.
std::size_t countFailedPolls(const ClusterStatus& status, const ObservationStore& store);

}  // namespace swimscope::diagnosis
