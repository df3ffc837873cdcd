#pragma once

#include <vector>

namespace swimscope::base {

/// Linear mapping from the values `from` to `to` onto the pixels `start` to `end`, with round
/// ticks. `end` is less than `start` on a vertical axis. All charts, lanes and sliders use it.
struct Axis {
    double from = 0;
    double to = 1;
    double start = 0;
    double end = 1;

    /// Both conversions extrapolate beyond the axis. An axis without extent maps to its start.
    double toPixel(double value) const;
    double toValue(double pixel) const;
    /// Limits `value` to the range of the axis.
    double clamp(double value) const;

    /// Returns the smallest result of roundUp() that keeps ticks `minSpacing` pixels apart.
    double tickStep(double minSpacing) const;
    /// Like tickStep() for an axis in seconds, with steps that divide a minute, an hour or a day.
    double clockTickStep(double minSpacing) const;
    /// Returns the values on the axis that are a multiple of `step` away from `origin`.
    std::vector<double> ticks(double step, double origin = 0) const;

    /// Returns the smallest value of 1, 2 or 5 times a power of ten that is at least `value`, or 1
    /// if `value` is not positive.
    static double roundUp(double value);
};

}  // namespace swimscope::base
