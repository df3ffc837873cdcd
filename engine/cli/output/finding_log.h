#pragma once

#include <map>
#include <string>
#include <utility>
#include <vector>

#include "engine/cli/output/status_text.h"

namespace swimscope::cli {

/// Formats the finding events of a continuous run. An event is printed with the status that follows
/// it, because only that status determines its incident.
///
/// JSON has every event. Text is rate limited, because a failed rack has one finding per node. In a
/// burst, only the first three findings of each cause and state are printed, and only the first one
/// has details. The heading of the incident summarizes the rest after each poll round.
class FindingLog {
public:
    FindingLog(bool json, FindingStyle style) : m_json(json), m_style(style) {}

    void add(const diagnosis::FindingEvent& event, const WallAnchor& at);
    /// Returns the lines of the events that were added since the last call.
    std::string flush(const diagnosis::ClusterStatus& status);
    /// Returns the headings of the incidents that changed since the last call, unless a heading
    /// only repeats a printed title. Empty for JSON.
    std::string summarize(const diagnosis::ClusterStatus& status, const WallAnchor& now);

private:
    struct Entry {
        base::Shared<diagnosis::Finding> finding;
        WallAnchor at;
    };
    /// The events of one incident, until the first summary that is kGroupingWindow after `start`.
    struct Burst {
        base::Instant start{};
        /// The IDs of the printed findings.
        std::map<std::pair<diagnosis::CauseCode, diagnosis::FindingState>, std::vector<std::string>>
            printed = {};
    };

    std::string formatText(const Entry& entry, const std::string& incidentId);

    const bool m_json;
    const FindingStyle m_style;
    std::vector<Entry> m_entries;
    /// Both maps are keyed by incident ID.
    std::map<std::string, Burst> m_bursts;
    /// The number of omitted events of each incident that changed since the last summary.
    std::map<std::string, std::size_t> m_omitted;
};

}  // namespace swimscope::cli
