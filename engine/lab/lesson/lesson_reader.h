#pragma once

#include <string_view>

#include "engine/base/result.h"
#include "engine/lab/lesson/lesson.h"

namespace swimscope::lab {

/// Parses a lesson or a plain script. The scenes of the steps stay empty until stageLesson().
/// Error messages start with "line N: ".
base::Result<Lesson> readLesson(std::string_view text, const sim::ScriptOverrides& overrides = {});

}  // namespace swimscope::lab
