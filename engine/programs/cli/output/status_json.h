#pragma once

#include <string>

#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/programs/cli/output/json_line.h"
#include "engine/programs/cli/output/wall_time.h"

/// Functions that format the cluster status as JSON lines. Every line has at least "event" and
/// "at".
namespace swimscope::cli {

JsonLine verdictJson(const diagnosis::ClusterStatus& status, const diagnosis::MemberStatus& member,
                     const WallAnchor& now);
/// Returns a "verdict" line for each member that was updated since `previous`. `now` is the time of
/// output.
std::string verdictsJson(const diagnosis::ClusterStatus& status, const WallAnchor& now,
                         const diagnosis::MemberStatuses& previous = {});
/// Returns the elements of a "candidates" array.
std::vector<JsonLine> candidatesJson(const std::vector<diagnosis::Candidate>& candidates);
JsonLine findingJson(const diagnosis::Finding& finding, const std::string& incidentId,
                     const WallAnchor& now);
/// Adds the headline, the active incidents, the checks and the pools.
void addStatusFields(JsonLine& json, const diagnosis::ClusterStatus& status);
JsonLine statusJson(const diagnosis::ClusterStatus& status, base::WallTime time);

}  // namespace swimscope::cli
