#pragma once

#include "engine/monitor/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

/// Adds what the polls have shown about the join addresses of the configured agent, which lists no
/// peer, and the advice that follows. `peer` is the address of a node that it should have joined.
void describeAgentJoin(const RuleContext& context, const base::Endpoint& peer,
                       FindingBuilder& finding);

}  // namespace swimscope::diagnosis
