#pragma once

#include <limits>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "engine/cli/output/text_style.h"
#include "engine/cli/output/wall_time.h"
#include "engine/diagnosis/change.h"
#include "engine/diagnosis/cluster_status.h"
#include "engine/diagnosis/ping/ping_classifier.h"

/// Functions that format the cluster status as human-readable text. All text from peers is
/// escaped.
namespace swimscope::cli {

/// The result of the latest UDP ping by node name.
using PingResults = std::map<std::string, diagnosis::PingResult, std::less<>>;

inline constexpr std::size_t kNoLineLimit = std::numeric_limits<std::size_t>::max();

std::size_t countLines(std::string_view text);
/// Returns the first `limit` lines, followed by a line with the number of omitted ones.
std::string limitLines(const std::string& text, std::size_t limit);

/// Formats the one-line summary of the cluster. Empty if there is none.
std::string headlineText(const diagnosis::Headline& headline, const TextStyle& style);
/// Formats the latest RTT of a node, "no ack", or "-" if the node is gone or was not pinged.
std::string rttText(const diagnosis::MemberStatus& member, const PingResults& pings);
/// Formats the member counts by verdict, a table of members with the most severe first, and the
/// states on which observers disagree. The table has an RTT column if `pings` is given. Unless
/// `showAll` is set, the table has at most 40 rows, and a larger cluster's healthy nodes have none.
std::string membersText(const diagnosis::ClusterStatus& status, const WallAnchor& now,
                        const PingResults* pings = nullptr, const TextStyle& style = {},
                        bool showAll = false);
/// Formats one line per pool, with its application, datacenters, servers and leader.
std::string poolsText(std::span<const diagnosis::PoolSummary> pools);
/// Formats one line per check, starting with its state.
std::string checksText(std::span<const diagnosis::Check> checks, const TextStyle& style = {});
/// Formats the candidate causes in one indented line, or if verbose in one line each, with the
/// check that would decide.
std::string candidatesText(std::span<const diagnosis::Candidate> candidates,
                           const TextStyle& style);
/// Formats one line per finding, followed by its evidence, candidates and advice. Empty if there
/// are no findings. To fit into `maxLines`, later findings lose their details or are only counted.
std::string findingsText(std::span<const diagnosis::Finding> findings, const WallAnchor& now,
                         const TextStyle& style = {}, std::size_t maxLines = kNoLineLimit);
/// Formats the headline and the findings. If the headline contains the title of a finding, the
/// details of that finding follow directly, without a second title.
std::string headlineAndFindingsText(const diagnosis::Headline& headline,
                                    std::vector<diagnosis::Finding> findings, const WallAnchor& now,
                                    const TextStyle& style, std::size_t maxLines);
/// Formats the beginning, a new stage or the end of a finding, with the time. Empty for any other
/// revision.
std::string findingEventText(const diagnosis::FindingEvent& event, const WallAnchor& now,
                             const TextStyle& style = {});
/// Formats a change as a line with its time.
std::string changeText(const diagnosis::Change& change, const WallAnchor& now,
                       const TextStyle& style);

}  // namespace swimscope::cli
