#pragma once

#include <QString>
#include <vector>

#include "gui/models/common/axis.h"
#include "gui/models/history/history_model.h"

namespace swimscope::gui {

/// Returns true if the ranges share at least one instant.
inline bool overlaps(const recording::TimeRange& a, const recording::TimeRange& b) {
    return a.from <= b.until && b.from <= a.until;
}

/// Returns the periods between the `observed` ones, which must be sorted.
std::vector<recording::TimeRange> findGaps(const std::vector<recording::TimeRange>& observed);

inline double toEpochSeconds(recording::WallTime time) {
    return static_cast<double>(toEpochTime(time)) / 1000;
}

/// An Axis for recorded times, from the x coordinate `left` to `right`.
struct WallTimeScale {
    struct Tick {
        recording::WallTime time;
        QString label;
    };

    recording::TimeRange range;
    double left = 0;
    double right = 1;

    /// Returns the axis in seconds since the epoch.
    Axis axis() const {
        return {toEpochSeconds(range.from), toEpochSeconds(range.until), left, right};
    }
    /// Both conversions clamp their result to the scale.
    double toX(recording::WallTime time) const;
    recording::WallTime toTime(double x) const;
    /// Returns round local times that are at least `minDistance` pixels apart.
    std::vector<Tick> ticks(double minDistance) const;
};

}  // namespace swimscope::gui
