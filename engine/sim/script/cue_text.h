#pragma once

#include <optional>

#include "engine/sim/script/cue.h"
#include "engine/sim/script/script_line.h"

namespace swimscope::sim {

/// Parses a cue (a command that controls the GUI, such as "select") after "at TIME" in a script.
/// Returns nullopt if the line is not a cue. Errors are stored in `reader`.
std::optional<Cue> readCue(TokenReader& reader);
/// Parses a trigger such as "n-0003 suspect".
CueTrigger readTrigger(TokenReader& reader);

}  // namespace swimscope::sim
