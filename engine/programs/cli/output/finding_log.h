#pragma once

#include <map>
#include <string>
#include <utility>
#include <vector>

#include "engine/programs/cli/output/status_text.h"

namespace swimscope::cli {

/// Formats the finding events of a continuous run.
///
/// JSON has every event. Text is rate limited, because a failed rack has one finding per node. In a
/// burst, only the first three findings of each cause and state are printed, and only the first one
/// has details. The heading of the incident summarizes the rest after each poll round.
class FindingLog {
public:
    FindingLog(bool json, FindingStyle style) : m_json(json), m_style(std::move(style)) {}

    std::string format(const events::StatusUpdate& update, const WallAnchor& at);
    /// Returns the headings of the incidents that changed since the last call, unless a heading
    /// only repeats a printed title. Empty for JSON.
    std::string summarize(const diagnosis::ClusterStatus& status, const WallAnchor& now);

private:
    /// The events of one incident, until the first summary that is kGroupingWindow after `start`.
    struct Burst {
        base::Instant start{};
        /// The IDs of the printed findings.
        std::map<std::pair<diagnosis::CauseCode, diagnosis::FindingState>, std::vector<std::string>>
            printed = {};
    };

    std::string formatText(const diagnosis::Finding& finding, const std::string& incidentId,
                           const WallAnchor& at);

    const bool m_json;
    const FindingStyle m_style;
    /// Both maps are keyed by incident ID.
    std::map<std::string, Burst> m_bursts;
    /// The number of omitted events of each incident that changed since the last summary.
    std::map<std::string, std::size_t> m_omitted;
};

}  // namespace swimscope::cli
