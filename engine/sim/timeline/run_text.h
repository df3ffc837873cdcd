#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "engine/base/result.h"
#include "engine/sim/script/script.h"
#include "engine/sim/timeline/execution.h"
#include "engine/sim/timeline/lab_action.h"

namespace swimscope::sim {

/// A simulation run in exportable form: its script, the user's actions, its end position, and a
/// hash of all events up to that position, which verifies that a replay is identical.
struct SavedRun {
    /// Branch name; must be a single line.
    std::string name = "main";
    /// Values that override those in the script.
    ScriptOverrides overrides;
    /// The original script text, which defines the initial configuration.
    std::string script;
    std::vector<RecordedAction> actions;
    RunPosition end;
    std::uint64_t hash = 0;
    /// The options of the compared run, by name. Empty if there is no comparison.
    std::map<std::string, std::string> comparison = {};
};

/// Serializes a run as readable text:
///
///     swimscope run 1
///     name kill n-0003 at 12.500 s
///     seed 7
///     compare indirectChecks 0
///     action 5123 12.5s kill n-0003
///     end 9871 60s
///     hash 0123456789abcdef
///     script
///     nodes 50
///     ...
///
/// The "action" and "end" lines give the event count and the virtual time.
std::string writeRun(const SavedRun& run);

/// Parses the output of writeRun(). Errors, including those in the embedded script, start with
/// "line N: ".
base::Result<SavedRun> readRun(std::string_view text);

/// Parses the script of a saved run with its overrides applied.
base::Result<std::shared_ptr<const Script>> parseSavedScript(const SavedRun& run);

/// Formats a hash as 16 hexadecimal digits.
std::string formatHash(std::uint64_t hash);

/// Captures `run` up to its current position.
SavedRun makeSavedRun(const Execution& run, std::string name, std::string script,
                      const ScriptOverrides& overrides);

}  // namespace swimscope::sim
