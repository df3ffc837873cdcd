#pragma once

#include <chrono>
#include <functional>
#include <string>

#include "engine/cli/output/wall_time.h"
#include "engine/diagnosis/cluster_status.h"

/// What is concluded about a cluster as JSON lines, each with at least "event" and "at".
namespace swimscope::cli {

/// A "verdict" for every member. `now` is the moment of saying it.
std::string verdictsJson(const diagnosis::ClusterStatus& status, const WallAnchor& now);
/// The same of those of whom something was heard since `told`, one line after the other.
void printVerdicts(const diagnosis::MemberStatuses& previous,
                   const diagnosis::ClusterStatus& status, const WallAnchor& now,
                   const std::function<void(const std::string&)>& print);
/// One "finding"; when it is over it has "until", and a "findingOver" follows.
std::string findingJson(const diagnosis::Finding& finding, const WallAnchor& now);
/// One "change", with the time at which it happened; of many newcomers one for each.
std::string changeJson(const diagnosis::Change& change, const WallAnchor& now);

}  // namespace swimscope::cli
