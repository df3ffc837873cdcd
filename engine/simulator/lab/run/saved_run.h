#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "engine/common/base/result.h"
#include "engine/simulator/lab/run/run.h"

namespace swimscope::lab {

/// The arguments of a Run, its end, and the trace hash that verifies a replay.
struct SavedRun {
    Lesson lesson;
    sim::Protocol protocol = sim::Protocol::Lifeguard;
    std::vector<Action> actions;
    base::Instant end{};
    std::uint64_t hash = 0;
};

/// Serializes a run up to its current time. "nodes" and "seed" override the script.
///
///     swimscope run 2
///     protocol swim
///     seed 7
///     action 12500ms kill n-0003
///     end 60s
///     hash 0123456789abcdef
///     script
///     nodes 5
///     ...
std::string writeRun(const Run& run);

/// Returns true if `text` starts like a saved run of any version.
bool isSavedRun(std::string_view text);
/// Parses the output of writeRun(). Errors, including those in the embedded script, start with
/// "line N: ".
base::Result<SavedRun> readRun(std::string_view text);

}  // namespace swimscope::lab
