#pragma once

#include "engine/diagnosis/rules/rule_context.h"
#include "engine/diagnosis/rules/solver.h"

/// Diagnosis rules. Each function proposes the possible causes that the evidence does not rule out.
/// A proposal includes the node at fault (the culprit), the evidence and advice. likelihood.cpp
/// defines which symptoms each cause explains.
namespace swimscope::diagnosis {

/// Proposes causes on this host, such as its firewall or network.
void detectLocalHostProblems(const RuleContext& context, Hypotheses& out);
/// Returns true if UDP is blocked between this host and all nodes, so no single node is at fault.
bool isLocalUdpBlocked(const RuleContext& context);
/// Proposes network partitions and isolated nodes.
void detectPartitions(const RuleContext& context, Hypotheses& out);
/// Returns true if one side of a partition reports `member` dead and the member has not been polled
/// yet. It may be alive on the other side.
bool isPossiblyPartitioned(const RuleContext& context, std::size_t member);
/// Proposes a finding for each dead node.
void detectDeadNodes(const RuleContext& context, Hypotheses& out);
/// Proposes causes for running nodes that respond only in part: a hung process, file descriptor
/// exhaustion, stalled gossip, or blocked TCP or UDP.
void detectUnresponsiveNodes(const RuleContext& context, Hypotheses& out);
/// Proposes nodes that suspect many live peers.
void detectFalseSuspicions(const RuleContext& context, Hypotheses& out);
/// Proposes broken links when live nodes keep suspecting each other and no single node is at fault.
/// Returns false if that is not the case.
bool detectMutualSuspicions(const RuleContext& context, Hypotheses& out);
/// Proposes stale entries: departed nodes that some peers list as alive, and live nodes that some
/// peers list as dead.
void detectStaleMembers(const RuleContext& context, Hypotheses& out);

/// Proposes restarts, crash loops and flapping nodes.
void detectRestarts(const RuleContext& context, Hypotheses& out);
/// Proposes conflicts over names, addresses and node IDs.
void detectIdentityConflicts(const RuleContext& context, Hypotheses& out);

/// Runs all rules.
void runAllRules(const RuleContext& context, Hypotheses& out);

/// Converts the symptoms that no cause explains into generic findings.
std::vector<Finding> reportUnexplainedSymptoms(const ClusterSnapshot& snapshot,
                                               std::vector<Symptom> symptoms);

}  // namespace swimscope::diagnosis
