#pragma once

#include "engine/monitor/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

/// Returns true if the node is gone while not observed, and no process runs at its address.
bool isGoneNode(const MemberStatus& status, const Facts& facts);

/// Reports all nodes with isGoneNode() in one finding. Gossip no longer shows whether they left or
/// failed, so the finding is a warning only if their absence matters in both cases.
void reportGoneNodes(const RuleContext& context, Reporter& out);

}  // namespace swimscope::diagnosis
