#pragma once

#include <cstddef>
#include <vector>

#include "engine/monitor/recording/timeline/recorded_incident.h"
#include "engine/monitor/recording/timeline/wall_time_scale.h"

namespace swimscope::recording {

inline constexpr std::size_t kMaxNumberedIncidents = 100;
inline constexpr std::size_t kMaxBandRows = 4;

/// Sorts `incidents` so that an incident's number is its index plus 1. The warnings and critical
/// incidents come first, oldest first, and then the infos. Beyond kMaxNumberedIncidents, the most
/// severe and then the newest are kept.
std::vector<RecordedIncident> numberIncidents(std::vector<RecordedIncident> incidents);

/// The space for an incident in a timeline, in the units of the scale. Fill only the periods of the
/// incident.
struct IncidentBand {
    RecordedIncident incident;
    std::size_t number = 0;
    int row = 0;
    double left = 0;
    double right = 0;
};

struct IncidentBands {
    /// Sorted by number.
    std::vector<IncidentBand> bands;
    int rowCount = 0;
};

/// Arranges one band for each warning and critical incident in the range. A band is at least
/// `minWidth` wide, which must fit its number. Bands overlap only if `maxRows` rows are full.
IncidentBands layOutIncidents(const Summary& summary, const WallTimeScale& scale, double minWidth,
                              std::size_t maxRows = kMaxBandRows);

}  // namespace swimscope::recording
