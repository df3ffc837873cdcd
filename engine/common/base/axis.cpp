#include "engine/common/base/axis.h"

#include <algorithm>
#include <cmath>

namespace swimscope::base {
namespace {

/// Relative error that the rounding ignores, so that 0.1 + 0.1 does not round up to 0.5.
constexpr double kAxisTolerance = 1e-6;

double spacingToValue(const Axis& axis, double pixels) {
    return (axis.to - axis.from) * pixels / std::max(std::abs(axis.end - axis.start), 1.0);
}

}  // namespace

double Axis::toPixel(double value) const {
    return to == from ? start : std::lerp(start, end, (value - from) / (to - from));
}

double Axis::toValue(double pixel) const {
    return end == start ? from : std::lerp(from, to, (pixel - start) / (end - start));
}

double Axis::clamp(double value) const {
    return std::max(from, std::min(value, to));
}

double Axis::tickStep(double minSpacing) const {
    return roundUp(spacingToValue(*this, minSpacing));
}

double Axis::clockTickStep(double minSpacing) const {
    constexpr double kDay = 86400;
    const double minimum = spacingToValue(*this, minSpacing);
    for (const int step :
         {1, 2, 5, 10, 15, 30, 60, 120, 300, 600, 900, 1800, 3600, 7200, 10800, 21600, 43200}) {
        if (step >= minimum) {
            return step;
        }
    }
    return std::ceil(minimum / kDay) * kDay;
}

std::vector<double> Axis::ticks(double step, double origin) const {
    std::vector<double> values;
    const double first = std::ceil((from - origin) / step - kAxisTolerance);
    const double last = (to - origin) / step + kAxisTolerance;
    for (int i = 0; i <= last - first; ++i) {
        values.push_back(origin + (first + i) * step);
    }
    return values;
}

double Axis::roundUp(double value) {
    if (value <= 0) {
        return 1;
    }
    const double power = std::pow(10, std::floor(std::log10(value)));
    for (const double factor : {1.0, 2.0, 5.0}) {
        if (value <= factor * power * (1 + kAxisTolerance)) {
            return factor * power;
        }
    }
    return 10 * power;
}

}  // namespace swimscope::base
