#pragma once

#include "engine/cli/simulation/study_options.h"

namespace swimscope::cli {

/// Runs a study to completion, prints its tables and returns the exit code. Results go to the
/// `output` descriptor, and progress and failures to `errors`.
int runStudy(const StudyCommand& command, int output, int errors);

}  // namespace swimscope::cli
