#pragma once

#include <cstddef>
#include <cstdint>

#include "engine/common/base/time.h"

/// Limits of the lab.
namespace swimscope::lab {

/// Maximum number of nodes that the picture can show.
inline constexpr std::size_t kMaxNodes = 100;
/// Maximum virtual duration of a run. Rewinding repeats a run from its start.
inline constexpr base::Duration kMaxRunTime = std::chrono::hours(1);
/// Maximum number of user actions in a run.
inline constexpr std::size_t kMaxActions = 10'000;
/// Maximum size of a lesson or a saved run in bytes.
inline constexpr std::size_t kMaxFileBytes = 4u << 20;

/// These limits keep a picture legible and let a lesson open within about a second.
inline constexpr std::size_t kMaxLessonNodes = 40;
inline constexpr std::size_t kMaxLessonSteps = 100;
inline constexpr std::uint64_t kMaxLessonEvents = 100'000;

/// Maximum number of decisions per node, and of the successful probes and push/pulls among them.
inline constexpr std::size_t kMaxDecisions = 100;
inline constexpr std::size_t kMaxRoutineDecisions = 3;
/// Number of moments after which the narration of one action ends.
inline constexpr std::size_t kMaxStoryMoments = 40;

}  // namespace swimscope::lab
