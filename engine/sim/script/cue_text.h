#pragma once

#include <optional>

#include "engine/sim/script/cue.h"
#include "engine/sim/script/script_line.h"

namespace swimscope::sim {

/// Reads what is shown from behind "at TIME" in a script; nothing when the words are about
/// something else. Errors stay with the words.
std::optional<Cue> readCue(TokenReader& reader);
/// "n-0003 suspect"
CueTrigger readTrigger(TokenReader& reader);

}  // namespace swimscope::sim
