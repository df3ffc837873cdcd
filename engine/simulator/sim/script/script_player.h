#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "engine/simulator/sim/cluster/cluster.h"
#include "engine/simulator/sim/script/assertion_checker.h"
#include "engine/simulator/sim/script/script.h"

namespace swimscope::sim {

/// Runs a script on a cluster created from the script's options. Schedules its faults and checks
/// its assertions. The player must exist for as long as the cluster runs.
class ScriptPlayer {
public:
    ScriptPlayer(Cluster& cluster, const Script& script);
    ~ScriptPlayer();
    ScriptPlayer(const ScriptPlayer&) = delete;
    ScriptPlayer& operator=(const ScriptPlayer&) = delete;

    /// Checks the final assertions. Call this when the run has ended.
    void finish();

    /// Returns the assertions that failed and the faults that could not be applied, each as "line
    /// 12: ...".
    const std::vector<base::Phrase>& failures() const { return m_failures; }

private:
    /// Returns true if any assertion refers to the past. History is recorded only in that case
    /// because it is expensive.
    bool usesHistory() const;
    void execute(const ScriptEntry& entry);
    void check(std::size_t line, const ScriptAssertion& assertion);

    Cluster& m_cluster;
    const Script& m_script;
    AssertionHistory m_history;
    std::vector<base::Phrase> m_failures;
};

}  // namespace swimscope::sim
