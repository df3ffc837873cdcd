#pragma once

#include <cstddef>
#include <vector>

#include "engine/base/time.h"
#include "engine/sim/frame/lab_frame.h"

namespace swimscope::gui {

/// Maps run times to x coordinates on the timeline, from 0 at `left` to `span` at `left` + `width`.
class TimeScale {
public:
    TimeScale() = default;
    TimeScale(base::Duration span, double left, double width);

    base::Duration span() const { return m_span; }
    double left() const { return m_left; }
    double right() const { return m_left + m_width; }
    /// Returns the x coordinate of a time, clamped to the timeline.
    double timeToX(base::Instant at) const;
    base::Instant xToTime(double x) const;
    /// Returns round tick times starting at 0, at least `minSpacing` pixels apart.
    std::vector<base::Instant> ticks(double minSpacing) const;

    /// Returns the duration that the timeline should cover. It is at least the planned run length
    /// `planned`, and includes `known`, the latest time simulated so far. The duration grows in
    /// steps so that the timeline does not rescale continuously.
    static base::Duration computeSpan(base::Duration planned, base::Instant known);

    bool operator==(const TimeScale&) const = default;

private:
    base::Duration m_span = std::chrono::seconds(60);
    double m_left = 0;
    double m_width = 1;
};

/// A group of timeline marks that are too close together to draw separately.
struct MarkCluster {
    double x = 0;
    /// The highest-priority mark, which represents the group.
    sim::TimelineMark mark;
    /// Range of the group within the time-sorted list of marks.
    std::size_t first = 0;
    std::size_t count = 0;
};

/// Groups marks that are less than `minSpacing` pixels apart. `marks` must be sorted by time.
std::vector<MarkCluster> clusterMarks(const std::vector<sim::TimelineMark>& marks,
                                      const TimeScale& scale, double minSpacing);

}  // namespace swimscope::gui
