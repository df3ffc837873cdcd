#pragma once

#include <memory>

#include "engine/sim/frame/lab_frame.h"

namespace swimscope::gui::test {

inline base::Instant labSecond(double seconds) {
    return base::Instant{
        std::chrono::duration_cast<base::Duration>(std::chrono::duration<double>(seconds))};
}

/// Builds the results of one of two compared runs. The run lasts `seconds`, and its false deaths
/// (running nodes declared dead) are evenly spaced.
inline sim::ComparisonSide labSide(int seconds, std::uint64_t falseDeaths) {
    auto curve = std::make_shared<sim::Curve>();
    for (int i = 0; i <= seconds; ++i) {
        sim::CurvePoint point;
        point.at = labSecond(i);
        point.falseDeaths =
            falseDeaths * static_cast<std::uint64_t>(i) / static_cast<std::uint64_t>(seconds);
        point.datagrams = 100u * static_cast<std::uint64_t>(i);
        point.bytes = 5000u * static_cast<std::uint64_t>(i);
        point.nodeSeconds = 10.0 * i;
        curve->push_back(point);
    }
    return {curve->back(), curve, {}};
}

/// Builds a 60 s comparison between a run with the default options and a run with Lifeguard
/// disabled. The arguments are the numbers of false deaths in the two runs.
inline std::shared_ptr<sim::LabComparison> labComparison(std::uint64_t baseline,
                                                         std::uint64_t variant) {
    static std::uint64_t number = 0;
    auto comparison = std::make_shared<sim::LabComparison>();
    comparison->revision = ++number;
    comparison->options = {
        {"awarenessMaxMultiplier", "1"}, {"buddySystem", "no"}, {"suspicionMaxTimeoutMult", "1"}};
    comparison->differences = {{"suspicionMaxTimeoutMult", "6", "1"}, {"buddySystem", "yes", "no"}};
    comparison->baseline = labSide(60, baseline);
    comparison->variant = labSide(60, variant);
    comparison->nodes = 10;
    return comparison;
}

inline sim::LabOptions labOptions() {
    return {{"probeInterval", "1s"},
            {"deadNodeReclaimTime", "0s"},
            {"suspicionMult", "4"},
            {"gossipNodes", "3"},
            {"buddySystem", "yes"}};
}

}  // namespace swimscope::gui::test
