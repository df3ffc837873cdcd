#pragma once

#include <string>

#include "engine/cli/output/json_line.h"
#include "engine/cli/output/wall_time.h"
#include "engine/diagnosis/change.h"
#include "engine/diagnosis/cluster_status.h"

/// Functions that format the cluster status as JSON lines. Every line has at least "event" and
/// "at".
namespace swimscope::cli {

/// Returns a "verdict" line for each member that was updated since `previous`. `now` is the time of
/// output.
std::string verdictsJson(const diagnosis::ClusterStatus& status, const WallAnchor& now,
                         const diagnosis::MemberStatuses& previous = {});
/// Returns the elements of a "candidates" array.
std::vector<JsonLine> candidatesJson(const std::vector<diagnosis::Candidate>& candidates);
/// Returns a "finding" line. A resolved finding has "until" and is followed by a "findingResolved"
/// line.
std::string findingJson(const diagnosis::Finding& finding, const std::string& incidentId,
                        const WallAnchor& now);
/// Returns a "status" line with the headline, the active incidents, the checks and the pools.
std::string statusJson(const diagnosis::ClusterStatus& status, const WallAnchor& now);
/// Returns a "change" line with the time of the change. A batch of joins yields one line per node.
std::string changeJson(const diagnosis::Change& change, const WallAnchor& now);

}  // namespace swimscope::cli
