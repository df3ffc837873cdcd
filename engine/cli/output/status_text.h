#pragma once

#include <span>
#include <string>

#include "engine/cli/output/wall_time.h"
#include "engine/diagnosis/cluster_status.h"

/// What is concluded about a cluster as text for people. Everything that a peer said is made
/// printable.
namespace swimscope::cli {

/// "since 03:12:07", or "since before 03:12:07".
std::string sinceText(base::Instant since, bool isUpperBound, const WallAnchor& now);

/// How many members there are by verdict, then each with how many agree, the gravest first; then
/// what is said of those whom not everybody sees alike.
std::string membersText(const diagnosis::ClusterStatus& status, const WallAnchor& now);
/// Nothing for no findings; else a line each, with evidence and advice below it.
std::string findingsText(std::span<const diagnosis::Finding> findings, const WallAnchor& now);

}  // namespace swimscope::cli
