#pragma once

#include "engine/common/base/result.h"
#include "engine/simulator/lab/lesson/lesson.h"

namespace swimscope::lab {

/// Runs a lesson and records the scene of each of its steps. Does nothing if it has no steps.
/// Fails if the moment of a step does not occur, an assertion fails, or the lesson is too large, so
/// a lesson that opens shows what its author has checked. Errors start with "line N: ".
base::Status stageLesson(Lesson& lesson);

}  // namespace swimscope::lab
