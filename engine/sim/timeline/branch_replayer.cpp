#include "engine/sim/timeline/branch_replayer.h"

#include <algorithm>

namespace swimscope::sim {

void BranchReplayer::restart(const Timeline& timeline) {
    const Branch& branch = timeline.branch();
    m_branch = branch.id;
    m_actions = branch.actions;
    m_knownEnd = branch.end;
    m_appliedCount = 0;
    m_position = {};
    m_run = std::make_unique<Execution>(timeline.script(), m_actions);
}

/// Returns true if the replay so far is also a valid start of `branch`, that is, the branch has
/// exactly the same user actions up to the current position. An action at exactly that position may
/// still be pending.
bool BranchReplayer::isConsistentWith(const Branch& branch) const {
    const auto& branchActions = branch.actions;
    const auto done = static_cast<std::ptrdiff_t>(m_appliedCount);
    return m_position <= branch.end && branchActions.size() >= m_appliedCount &&
           std::equal(branchActions.begin(), branchActions.begin() + done, m_actions.begin(),
                      isSameAction) &&
           (branchActions.size() == m_appliedCount ||
            !(branchActions[m_appliedCount].position < m_position));
}

bool BranchReplayer::syncWithTimeline(const Timeline& timeline) {
    const Branch& branch = timeline.branch();
    if (branch.id != m_branch || branch.actions.size() != m_actions.size()) {
        if (!isConsistentWith(branch)) {
            return false;
        }
        m_branch = branch.id;
        m_actions = branch.actions;
        if (m_run != nullptr) {
            m_run->setActions(m_actions);
        }
    }
    m_knownEnd = branch.end;
    return true;
}

bool BranchReplayer::advance(const RunGoal& goal, std::uint64_t budget) {
    const bool reached = m_run->advance(goal, budget);
    m_position = m_run->position();
    m_appliedCount = m_run->appliedCount();
    return reached;
}

}  // namespace swimscope::sim
