#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "engine/base/result.h"
#include "engine/sim/frame/lab_comparison.h"
#include "engine/sim/timeline/execution.h"
#include "engine/sim/timeline/timeline.h"

namespace swimscope::sim {

/// Option values in script syntax, keyed by script option name or "timing".
using OptionMap = std::map<std::string, std::string>;

/// Parses the script with `options` applied to every node, including nodes with per-host overrides.
base::Result<std::shared_ptr<const Script>> parseScriptWithOptions(std::string_view script,
                                                                   const ScriptOverrides& overrides,
                                                                   const OptionMap& options);

/// Runs a variant of a timeline's current run with the same script and seed but different options.
/// The same actions are applied at the same virtual times. The variant follows the current run
/// incrementally and restarts if that run is rewound. Single-threaded; uses no system clock.
class Comparison {
public:
    Comparison(std::shared_ptr<const Script> variant, const OptionMap& options,
               const Timeline& timeline);

    /// Updates the target position and actions from the timeline's current run.
    void syncWithTimeline(const Timeline& timeline);
    /// Advances the variant within the event budget. Returns true once it has caught up.
    bool advance(std::uint64_t budget);
    /// Returns true if any option differs from the current run.
    bool hasDifferences() const { return !m_snapshot.differences.empty(); }
    /// Returns the current state of both runs.
    std::shared_ptr<const LabComparison> snapshot(const Timeline& timeline);

private:
    bool isConsistentWith(const Timeline& timeline) const;
    void restart();
    void applyToVariant(const LabAction& action);

    std::shared_ptr<const Script> m_script;
    LabComparison m_snapshot;
    std::unique_ptr<Execution> m_variant;
    /// The user's actions in the displayed run, and how many of them have been repeated in the
    /// comparison run with different options.
    std::vector<RecordedAction> m_actions;
    std::size_t m_appliedCount = 0;
    BranchId m_branch = kNoBranch;
    base::Instant m_goal{};
};

}  // namespace swimscope::sim
