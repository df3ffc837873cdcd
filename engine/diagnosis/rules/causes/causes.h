#pragma once

#include "engine/diagnosis/rules/rule_context.h"
#include "engine/diagnosis/rules/solver.h"

/// The catalogue's rooms. Each looks for its causes, proposes those that nothing excludes, and says
/// in one sentence who is to blame, what it rests on and what to do. What a cause explains stands
/// in likelihood.cpp.
namespace swimscope::diagnosis {

/// We ourselves: our own firewall, our own network.
void proposeLocalCauses(const RuleContext& context, Hypotheses& out);
/// No datagram passes between us and any member; then none of them is to blame.
bool isLocalUdpBlocked(const RuleContext& context);
/// Groups, or one member, that the network keeps apart.
void proposePartitions(const RuleContext& context, Hypotheses& out);
/// One side of a split holds it dead, and it was not asked itself yet: it may live on the other.
bool mayBeAcrossPartition(const RuleContext& context, std::size_t member);
/// Members that are dead.
void proposeDead(const RuleContext& context, Hypotheses& out);
/// Members that live and do not answer in every way: hung, without file handles, stuck, or with
/// one of the two transports blocked.
void proposeUnresponsive(const RuleContext& context, Hypotheses& out);
/// One member that doubts many who live.
void proposeFalseSuspicions(const RuleContext& context, Hypotheses& out);
/// Members that doubt each other in turn while all of them live: no single one of them is to blame.
/// False when it is not so.
bool proposeMutualSuspicions(const RuleContext& context, Hypotheses& out);
/// Members that some hold alive and that are gone, and members that live and are dead for some.
void proposeStaleMembers(const RuleContext& context, Hypotheses& out);

/// Processes that end and start, and members that are doubted again and again.
void proposeRestarts(const RuleContext& context, Hypotheses& out);
/// Names, addresses and IDs that are not one member's alone.
void proposeIdentityConflicts(const RuleContext& context, Hypotheses& out);

/// Every room, in the order of the catalogue.
void proposeAll(const RuleContext& context, Hypotheses& out);

/// What nothing explains, said plainly as what it is.
std::vector<Finding> reportUnexplained(const ClusterSnapshot& snapshot,
                                       std::vector<Symptom> symptoms);

}  // namespace swimscope::diagnosis
