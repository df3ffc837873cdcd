#pragma once

#include <map>
#include <optional>
#include <span>
#include <string>

#include "engine/cli/output/wall_time.h"
#include "engine/diagnosis/cluster_status.h"

/// Functions that format the cluster status as human-readable text. All text from peers is escaped.
namespace swimscope::cli {

/// RTT of the latest UDP ping by node name, or nullopt if that ping got no ack.
using PingResults = std::map<std::string, std::optional<base::Duration>, std::less<>>;

/// Returns "since 03:12:07", or "since before 03:12:07" if the condition may have begun earlier
/// than `since`.
std::string formatSinceTime(base::Instant since, bool isUpperBound, const WallAnchor& now);

/// Formats the member counts by verdict, a table of members with the most severe first, and the
/// states on which observers disagree. The table has an RTT column if `pings` is given.
std::string membersText(const diagnosis::ClusterStatus& status, const WallAnchor& now,
                        const PingResults* pings = nullptr);
/// Formats one line per finding, followed by its evidence and advice. Empty if there are no
/// findings.
std::string findingsText(std::span<const diagnosis::Finding> findings, const WallAnchor& now);

}  // namespace swimscope::cli
