#pragma once

#include <cstddef>
#include <vector>

#include "engine/recording/timeline/wall_time_scale.h"

namespace swimscope::recording {

inline constexpr std::size_t kMaxNumberedFindings = 100;
inline constexpr std::size_t kMaxBandRows = 4;

/// Returns the findings that overlap `range`, so that a finding's number is its index plus 1. The
/// warnings and critical findings come first, oldest first, and then the info findings. Beyond
/// kMaxNumberedFindings, the most severe and then the newest are kept. They point into `summary`.
std::vector<const FindingSpan*> numberFindings(const Summary& summary, const TimeRange& range);

/// Returns the recorded periods in which the fault was present. Version 0.3.0 recorded none for a
/// finding that relapsed.
std::vector<TimeRange> listEpisodes(const FindingSpan& span);

/// A finding in a timeline. The positions are in the units of the scale.
struct FindingBand {
    const FindingSpan* span = nullptr;
    std::size_t number = 0;
    int row = 0;
    double left = 0;
    double right = 0;
};

struct FindingBands {
    /// Sorted by number.
    std::vector<FindingBand> bands;
    int rowCount = 0;
};

/// Arranges one band for each warning and critical finding of numberFindings(). A band is at least
/// `minWidth` wide, which must fit its number. Bands overlap only if `maxRows` rows are full.
FindingBands layOutFindings(const Summary& summary, const WallTimeScale& scale, double minWidth,
                            std::size_t maxRows = kMaxBandRows);

}  // namespace swimscope::recording
