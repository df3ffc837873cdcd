#pragma once

#include <cstddef>
#include <map>
#include <vector>

namespace swimscope::gui {

/// Divides round-trip times, in milliseconds, into six color levels with about the same number of
/// samples each.
class HeatScale {
public:
    void add(double rttMs);
    /// Removes a sample that was added earlier.
    void remove(double rttMs);
    /// Recomputes the thresholds. The cost does not depend on the number of samples.
    void updateThresholds();

    /// Returns the five boundaries between the levels, or none if there are no samples. The gaps
    /// between them are larger than measurement noise.
    const std::vector<double>& thresholds() const { return m_thresholds; }
    /// Returns the color level of a round-trip time, from 0 to 5.
    int level(double rttMs) const;

private:
    /// Number of samples by bucket.
    std::map<int, std::size_t> m_histogram;
    std::vector<double> m_thresholds;
};

}  // namespace swimscope::gui
