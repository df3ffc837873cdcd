#pragma once

#include <string>
#include <string_view>

#include "engine/common/base/result.h"
#include "engine/simulator/lab/lesson/lesson.h"

namespace swimscope::lab {

/// Parses a lesson or a plain script. The scenes of the steps stay empty until stageLesson().
/// Lines end with LF, CRLF or CR. Fails for text without a statement. Error messages start with
/// "line N: ".
base::Result<Lesson> readLesson(std::string_view text, const sim::ScriptOverrides& overrides = {});

/// Like readLesson(), for the script that a saved run contains. The run must replay as it was
/// recorded, and up to version 0.8.0 a script could be empty, and a CR alone ended no line.
base::Result<Lesson> readRecordedLesson(std::string_view text,
                                        const sim::ScriptOverrides& overrides);

/// Returns `text` with a line feed for each carriage return that none follows.
std::string convertLoneCarriageReturns(std::string_view text);

}  // namespace swimscope::lab
