#pragma once

#include <cstdint>

#include "engine/common/base/random.h"
#include "engine/common/base/time.h"

namespace swimscope::sim {

/// A latency distribution: constant, uniform, or lognormal (mostly near the median with a long
/// tail, as in real networks). Sampling uses only integer arithmetic, because log and exp differ in
/// their last bits between standard libraries and a seed must give the same run on every platform.
class Latency {
public:
    enum class Shape : std::uint8_t { Constant, Uniform, Lognormal };

    /// Creates a zero latency.
    Latency() = default;
    static Latency constant(base::Duration value);
    /// Both bounds are inclusive and may be given in either order.
    static Latency uniform(base::Duration from, base::Duration to);
    /// `sigmaPercent` is the standard deviation of the logarithm, in hundredths (0 to 300).
    static Latency lognormal(base::Duration median, std::uint32_t sigmaPercent);

    Shape shape() const { return m_shape; }
    /// Returns the constant value, the lower bound or the median, depending on the shape.
    base::Duration low() const { return m_low; }
    /// Returns the upper bound of a uniform latency.
    base::Duration high() const { return m_high; }
    std::uint32_t sigmaPercent() const { return m_sigmaPercent; }

    base::Duration draw(base::Random& random) const;

    bool operator==(const Latency&) const = default;

private:
    Shape m_shape = Shape::Constant;
    base::Duration m_low{};
    base::Duration m_high{};
    std::uint32_t m_sigmaPercent = 0;
};

/// Returns an approximately standard normal sample between -6 and 6, in units of 1/65536. It is the
/// sum of twelve uniform samples.
std::int64_t drawNormal(base::Random& random);

/// Returns 2 to the power of `exponent` / 65536, in units of 1/65536. The real exponent is clamped
/// to the range -16 to 16.
std::uint64_t fixedPointExp2(std::int64_t exponent);

}  // namespace swimscope::sim
