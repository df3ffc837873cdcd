#include "engine/monitor/recording/timeline/incident_bands.h"

#include <algorithm>
#include <utility>

namespace swimscope::recording {

std::vector<RecordedIncident> numberIncidents(std::vector<RecordedIncident> incidents) {
    std::ranges::stable_sort(incidents, std::greater(), [](const RecordedIncident& incident) {
        return std::pair(incident.severity, incident.extent.from);
    });
    incidents.resize(std::min(incidents.size(), kMaxNumberedIncidents));
    std::ranges::stable_sort(incidents, {}, [](const RecordedIncident& incident) {
        return std::pair(incident.severity == diagnosis::Severity::Info, incident.extent.from);
    });
    return incidents;
}

IncidentBands layOutIncidents(const Summary& summary, const WallTimeScale& scale, double minWidth,
                              std::size_t maxRows) {
    IncidentBands result;
    std::vector<double> rowEnds;
    for (RecordedIncident& incident : numberIncidents(listIncidents(summary, scale.range))) {
        if (incident.severity == diagnosis::Severity::Info) {
            break;
        }
        const double left = std::min(scale.toX(incident.extent.from), scale.right - minWidth);
        const double right = std::max(scale.toX(incident.extent.until), left + minWidth);
        auto row = std::ranges::find_if(rowEnds, [left](double end) { return end < left; });
        if (row == rowEnds.end() && rowEnds.size() < maxRows) {
            row = rowEnds.insert(row, right);
        } else if (row == rowEnds.end()) {
            row = std::ranges::min_element(rowEnds);
        }
        *row = std::max(*row, right);
        result.bands.push_back({std::move(incident), result.bands.size() + 1,
                                static_cast<int>(row - rowEnds.begin()), left, right});
    }
    result.rowCount = static_cast<int>(rowEnds.size());
    return result;
}

}  // namespace swimscope::recording
