#pragma once

#include <memory>

#include "engine/session/lab.h"
#include "engine/sim/timeline/run_text.h"

namespace swimscope::session {

/// What a person typed, read and found usable.
struct LabConfig {
    LabSettings settings;
    /// Of a saved run, its interventions and its hash too.
    sim::SavedRun run;
    std::shared_ptr<const sim::Script> script;
};
/// An error is one sentence; about a script or a saved run it names the line.
base::Result<LabConfig> parseLabConfig(LabSettings settings);

}  // namespace swimscope::session
