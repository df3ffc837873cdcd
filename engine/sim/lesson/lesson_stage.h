#pragma once

#include "engine/base/result.h"
#include "engine/sim/script/script.h"

namespace swimscope::sim {

/// Runs `script` and records the scene of each of its steps. Does nothing if it has no steps.
/// Fails if the moment of a step does not occur, an assertion fails, or the lesson is too large, so
/// a lesson that opens shows what its author has checked. Errors start with "line N: ".
base::Status stageLesson(Script& script);

}  // namespace swimscope::sim
