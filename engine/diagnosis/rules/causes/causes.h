#pragma once

#include "engine/diagnosis/rules/rule_context.h"
#include "engine/diagnosis/rules/solver.h"

/// Diagnosis rules. Each rule adds a hypothesis for every possible cause that the evidence does not
/// rule out. A hypothesis includes the node at fault (the culprit), the evidence and advice.
/// likelihood.cpp defines which symptoms each cause explains.
namespace swimscope::diagnosis {

/// Detects problems on this host, such as a blocking firewall or a network outage.
void detectLocalHostProblems(const RuleContext& context, Hypotheses& out);
/// Returns true if UDP is blocked between this host and all nodes, so no single node is at fault.
bool isLocalUdpBlocked(const RuleContext& context);
/// Detects network partitions and isolated nodes.
void detectPartitions(const RuleContext& context, Hypotheses& out);
/// Returns true if one side of a partition reports `member` dead and the member has not been polled
/// yet. It may be alive on the other side.
bool isPossiblyPartitioned(const RuleContext& context, std::size_t member);
/// Adds a hypothesis for each dead node.
void detectDeadNodes(const RuleContext& context, Hypotheses& out);
/// Detects running nodes that answer only some kinds of request. Possible causes are a hung
/// process, file descriptor exhaustion, stalled gossip, and blocked TCP or UDP.
void detectUnresponsiveNodes(const RuleContext& context, Hypotheses& out);
/// Detects nodes that suspect many live peers.
void detectFalseSuspicions(const RuleContext& context, Hypotheses& out);
/// Detects live nodes that keep suspecting each other while no single node is at fault, which
/// indicates broken links. Returns true if a hypothesis was added.
bool detectMutualSuspicions(const RuleContext& context, Hypotheses& out);
/// Detects stale entries: departed nodes that some peers list as alive, and live nodes that some
/// peers list as dead.
void detectStaleMembers(const RuleContext& context, Hypotheses& out);

/// Detects restarts, crash loops and flapping nodes.
void detectRestarts(const RuleContext& context, Hypotheses& out);
/// Detects conflicts over names, addresses and node IDs.
void detectIdentityConflicts(const RuleContext& context, Hypotheses& out);

/// Runs all rules.
void runAllRules(const RuleContext& context, Hypotheses& out);

/// Converts the symptoms that no cause explains into generic findings.
std::vector<Finding> reportUnexplainedSymptoms(const ClusterSnapshot& snapshot,
                                               std::vector<Symptom> symptoms);

}  // namespace swimscope::diagnosis
