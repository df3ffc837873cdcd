#pragma once

#include <cstdint>
#include <string_view>

namespace swimscope::lab {

enum class ExperimentKind : std::uint8_t { SpreadTime, FalsePositives, DetectionTime };
inline constexpr ExperimentKind kExperimentKinds[] = {
    ExperimentKind::SpreadTime, ExperimentKind::FalsePositives, ExperimentKind::DetectionTime};
/// The names in lesson files, indexed by ExperimentKind.
inline constexpr std::string_view kExperimentKeywords[] = {"spread-time", "false-positives",
                                                           "detection-time"};

}  // namespace swimscope::lab
