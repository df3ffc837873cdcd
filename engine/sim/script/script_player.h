#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "engine/sim/cluster/cluster.h"
#include "engine/sim/script/assertion.h"
#include "engine/sim/script/script.h"

namespace swimscope::sim {

/// Carries a script out on a cluster that was made from its options: plans all its faults and
/// checks its claims. Lives as long as the cluster runs.
class ScriptPlayer {
public:
    ScriptPlayer(Cluster& cluster, const Script& script);
    ~ScriptPlayer();
    ScriptPlayer(const ScriptPlayer&) = delete;
    ScriptPlayer& operator=(const ScriptPlayer&) = delete;

    /// The run is over: checks the claims about its end.
    void finish();

    /// Claims that did not hold and faults that could not be done: "line 12: ...".
    const std::vector<base::Phrase>& failures() const { return m_failures; }
    std::size_t checkedCount() const { return m_checked; }
    /// The run has come to its end, and what its task asks for has been brought about since.
    bool isTaskDone() const;

private:
    /// Remembering costs; only claims about the past need it.
    bool usesHistory() const;
    void execute(const ScriptEntry& entry);
    void check(std::size_t line, const ScriptAssertion& assertion);
    /// The run must bear out the right choice, and none of the others.
    void checkPrediction(const Prediction& question);

    Cluster& m_cluster;
    const Script& m_script;
    AssertionHistory m_history;
    /// Of what happens since the task was set.
    AssertionHistory m_taskHistory;
    std::vector<base::Phrase> m_failures;
    std::size_t m_checked = 0;
};

}  // namespace swimscope::sim
