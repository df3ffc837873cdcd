#pragma once

#include <string_view>

#include "engine/base/result.h"
#include "engine/lab/lesson/lesson.h"

namespace swimscope::lab {

/// Parses a lesson or a plain script. The scenes of the steps stay empty until stageLesson().
/// Error messages start with "line N: ".
base::Result<Lesson> readLesson(std::string_view text, const sim::ScriptOverrides& overrides = {});

/// Returns `text` without the UTF-8 byte order mark that Windows editors add to a file.
std::string_view skipByteOrderMark(std::string_view text);

}  // namespace swimscope::lab
