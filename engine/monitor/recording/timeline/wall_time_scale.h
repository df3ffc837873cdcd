#pragma once

#include <vector>

#include "engine/common/base/format.h"
#include "engine/monitor/recording/summary.h"

namespace swimscope::recording {

/// Returns true if the ranges share at least one instant.
inline bool overlaps(const TimeRange& a, const TimeRange& b) {
    return a.from <= b.until && b.from <= a.until;
}

/// Returns the periods between the `observed` ones, which must be sorted.
std::vector<TimeRange> findGaps(const std::vector<TimeRange>& observed);

/// Returns the sorted parts of `range` that none of the `periods` covers.
std::vector<TimeRange> subtractPeriods(TimeRange range, std::vector<TimeRange> periods);

/// The periods that do not count toward the duration of a finding, because its condition may have
/// ended and returned in them.
class ObservationGaps {
public:
    ObservationGaps() = default;
    /// `unrecorded` are the periods in which Swimscope was not polling. Among the `findings`, those
    /// about a lost connection are gaps too, except for the faults of this host's access.
    ObservationGaps(std::vector<TimeRange> unrecorded, const std::vector<FindingSpan>& findings);

    /// Returns how much of `time` was not observed for a finding with this cause. Returns zero for
    /// less than a second.
    base::Duration measureWithin(TimeRange time, diagnosis::CauseCode cause) const;

private:
    std::vector<TimeRange> m_unrecorded;
    std::vector<TimeRange> m_unrecordedOrLost;
};

/// Returns the length of `range` without the `gaps`.
base::Duration measureObservedTime(const TimeRange& range, const std::vector<TimeRange>& gaps);

inline double toEpochSeconds(base::WallTime time) {
    return static_cast<double>(base::toUnixMilliseconds(time)) / 1000;
}

/// Maps recorded times to the x coordinates from `left` to `right`. Long gaps are compressed, so
/// that a few observed minutes remain readable next to a night without observation.
class WallTimeScale {
public:
    struct Tick {
        base::WallTime time;
        /// A tick that starts another day shows the date.
        base::TimeStyle style;
    };

    /// `gaps` must be sorted.
    WallTimeScale(TimeRange times = {}, double leftX = 0, double rightX = 1,
                  const std::vector<TimeRange>& gaps = {});

    /// Both conversions clamp their result to the scale.
    double toX(base::WallTime time) const;
    base::WallTime toTime(double x) const;
    /// Returns round local times that are at least `minDistance` pixels apart. No tick is within a
    /// compressed gap.
    std::vector<Tick> ticks(double minDistance) const;

    TimeRange range;
    double left;
    double right;

private:
    /// A corner of the piecewise linear mapping.
    struct Point {
        base::WallTime time{};
        /// Milliseconds since the start of the range, after compression.
        double offset = 0;
    };
    /// The start of the range, both ends of each compressed gap, and the end of the range.
    std::vector<Point> m_points;
};

}  // namespace swimscope::recording
