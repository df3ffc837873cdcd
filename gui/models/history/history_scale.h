#pragma once

#include <vector>

#include "engine/recording/summary.h"

namespace swimscope::gui {

/// Maps the times of a recording to positions from 0 to 1. Long gaps are shortened, so that a short
/// session remains usable after days without observation.
class HistoryScale {
public:
    HistoryScale() = default;
    /// `observed` is sorted by time.
    HistoryScale(recording::TimeRange extent, const std::vector<recording::TimeRange>& observed);

    /// Both functions clamp their argument to the recording.
    double toPosition(recording::WallTime time) const;
    recording::WallTime toTime(double position) const;

private:
    /// A point of the piecewise linear mapping.
    struct Point {
        recording::WallTime time{};
        double position = 0;
    };
    std::vector<Point> m_points{Point{{}, 1}};
};

}  // namespace swimscope::gui
