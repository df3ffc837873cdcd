#pragma once

#include <memory>

#include "engine/session/lab.h"
#include "engine/sim/timeline/run_text.h"

namespace swimscope::session {

/// Lab settings after parsing and validation.
struct LabConfig {
    LabSettings settings;
    /// The run to start. If the lab was loaded from a saved run, this includes the recorded user
    /// actions and the expected trace hash.
    sim::SavedRun run;
    std::shared_ptr<const sim::Script> script;
};
/// Parses and validates lab settings. An error in a script or saved run includes the line number.
base::Result<LabConfig> parseLabConfig(LabSettings settings);

}  // namespace swimscope::session
