#pragma once

#include "engine/monitor/diagnosis/status/member_status.h"

namespace swimscope::diagnosis {

/// Returns true if the node's verdict is dead, but its host has never refused a connection since it
/// fell silent. Such a node may be running behind a partition, so texts do not call it dead.
inline bool isOnlyUnreachable(const MemberStatus& node) {
    const std::optional<Absence>& absence = node.history()->currentAbsence;
    if (node.verdict() != Verdict::Dead || !absence || absence->refused) {
        return false;
    }
    return !node.isGoneUnobserved() && !node.isDeadWithoutAddress() && !node.isVisitor();
}

}  // namespace swimscope::diagnosis
