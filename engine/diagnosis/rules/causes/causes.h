#pragma once

#include "engine/diagnosis/rules/rule_context.h"
#include "engine/diagnosis/rules/solver.h"

/// Diagnosis rules. Each function proposes the possible causes that the evidence does not rule out.
/// A proposal includes the node at fault (the culprit), the evidence and advice. likelihood.cpp
/// defines which symptoms each cause explains.
namespace swimscope::diagnosis {

/// Proposes causes on this host, such as its firewall or network.
void proposeLocalCauses(const RuleContext& context, Hypotheses& out);
/// Returns true if UDP is blocked between this host and all nodes, so no single node is at fault.
bool isLocalUdpBlocked(const RuleContext& context);
/// Proposes network partitions and isolated nodes.
void proposePartitions(const RuleContext& context, Hypotheses& out);
/// Returns true if one side of a partition reports `member` dead and the member has not been polled
/// yet. It may be alive on the other side.
bool mayBeAcrossPartition(const RuleContext& context, std::size_t member);
/// Proposes a finding for each dead node.
void proposeDead(const RuleContext& context, Hypotheses& out);
/// Proposes causes for running nodes that respond only in part: a hung process, file descriptor
/// exhaustion, stalled gossip, or blocked TCP or UDP.
void proposeUnresponsive(const RuleContext& context, Hypotheses& out);
/// Proposes nodes that suspect many live peers.
void proposeFalseSuspicions(const RuleContext& context, Hypotheses& out);
/// Proposes broken links when live nodes keep suspecting each other and no single node is at fault.
/// Returns false if that is not the case.
bool proposeMutualSuspicions(const RuleContext& context, Hypotheses& out);
/// Proposes stale entries: departed nodes that some peers list as alive, and live nodes that some
/// peers list as dead.
void proposeStaleMembers(const RuleContext& context, Hypotheses& out);

/// Proposes restarts, crash loops and flapping nodes.
void proposeRestarts(const RuleContext& context, Hypotheses& out);
/// Proposes conflicts over names, addresses and node IDs.
void proposeIdentityConflicts(const RuleContext& context, Hypotheses& out);

/// Runs all rules.
void proposeAll(const RuleContext& context, Hypotheses& out);

/// Converts the symptoms that no cause explains into generic findings.
std::vector<Finding> reportUnexplained(const ClusterSnapshot& snapshot,
                                       std::vector<Symptom> symptoms);

}  // namespace swimscope::diagnosis
