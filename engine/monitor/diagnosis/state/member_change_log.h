#pragma once

#include <set>
#include <string_view>
#include <vector>

#include "engine/monitor/diagnosis/status/change.h"
#include "engine/monitor/diagnosis/status/finding.h"
#include "engine/monitor/diagnosis/status/member_status.h"

namespace swimscope::diagnosis {

/// Collects the changes between successive statuses of members.
class MemberChangeLog {
public:
    /// Adds the join of a new member, unless its verdict is left or unknown.
    void addJoin(base::Instant at, const MemberStatus& now);
    /// Adds the differences between two statuses of a member. `lastKnown` is its last evaluation
    /// with a known verdict, or null.
    void addChanges(base::Instant at, const MemberStatus& before,
                    const base::Ref<NodeEvaluation>& lastKnown, const MemberStatus& now);
    /// Adds the removal of a dead member that no node lists any longer.
    void addReap(base::Instant at, std::string_view node, bool isOnlyInHistory);
    /// Returns and clears the changes, oldest first. A mass join is returned as one change.
    std::vector<Change> take();

private:
    void addVerdictChange(Verdict before, const MemberStatus& now);
    void addIdentityChange(base::Instant at, const wire::Identity& before,
                           const wire::Identity& now);
    void add(Change::Kind kind, Severity severity, base::Instant at, std::string_view node,
             base::Phrase text);

    std::vector<Change> m_changes;
    /// The newcomers in m_changes that may have joined before they were first observed.
    std::set<std::string> m_unobservedJoins;
};

}  // namespace swimscope::diagnosis
