#pragma once

#include <limits>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "engine/monitor/diagnosis/findings/incident.h"
#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/monitor/events/feed.h"
#include "engine/programs/cli/output/text_style.h"
#include "engine/programs/cli/output/wall_time.h"

/// Functions that format the cluster status as human-readable text. All text from peers is
/// escaped.
namespace swimscope::cli {

/// The result of the latest UDP ping by node name.
using PingResults = std::map<std::string, diagnosis::PingResult, std::less<>>;

inline constexpr std::size_t kNoLineLimit = std::numeric_limits<std::size_t>::max();

struct FindingStyle {
    TextStyle text = {};
    /// True to print every finding of an incident and all evidence.
    bool showAll = false;
    /// The arguments that a note about omitted lines recommends.
    const char* allOption = "status --all";
};

std::size_t countLines(std::string_view text);
/// Returns a line such as "3 more nodes not shown (use --all)". `noun` is singular.
std::string omissionText(std::size_t count, const std::string& noun, const char* option = "--all");
/// Returns the first `limit` lines, followed by a line with the number of omitted ones.
std::string limitLines(const std::string& text, std::size_t limit);

/// Formats the one-line summary of the cluster. Empty if there is none.
std::string headlineText(const diagnosis::Headline& headline, const TextStyle& style);
/// Formats the latest RTT of a node, "no ack", or "-" if the node is gone or was not pinged.
/// Marks an RTT as old if it is no longer updated.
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
/// Formats one line with the severity or "resolved", the code, the period and the title.
std::string findingTitleText(const diagnosis::Finding& finding, const WallAnchor& now,
                             const TextStyle& style);
/// Formats the evidence and, for an active finding, the candidates and advice as indented lines.
std::string findingDetailsText(const diagnosis::Finding& finding, const FindingStyle& style);
/// Formats one line with the severity or "resolved", the ID and the heading.
std::string incidentHeadingText(const diagnosis::Incident& incident, const TextStyle& style);
/// Formats the headline, which may be empty, and one paragraph per incident. The incident that the
/// headline names comes first. To fit into `maxLines` plus two lines for the omissions, later
/// incidents have only a heading or are only counted.
std::string incidentsText(const diagnosis::Headline& headline,
                          std::vector<diagnosis::Incident> incidents, const WallAnchor& now,
                          const FindingStyle& style = {}, std::size_t maxLines = kNoLineLimit);

}  // namespace swimscope::cli
