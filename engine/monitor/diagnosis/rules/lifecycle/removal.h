#pragma once

#include <string_view>

#include "engine/monitor/diagnosis/rules/rule.h"

namespace swimscope::diagnosis {

/// Returns true if advice may recommend force-leave for the node `name`. Every rule must call this
/// function first, so that no advice contradicts the no-quorum finding.
///
/// Returns false while any Consul or Nomad site lacks a quorum, is partitioned or has not been
/// polled completely. For a node that may be a server, also returns false unless the HTTP API
/// names a leader and the remaining servers respond.
bool canAdviseRemoval(const RuleContext& context, std::string_view name);

/// Returns the product whose commands apply to a node. Uses the product of a responding peer if the
/// node is a Swimscope node or its metadata names none.
const Product& findNodeProduct(const RuleContext& context, const MemberStatus& node);

/// Adds the start and the evidence for a node with Fact::RemovedServer, which has no symptoms.
void describeRemovedServer(const NodeEvidence& server, FindingBuilder& finding);

}  // namespace swimscope::diagnosis
