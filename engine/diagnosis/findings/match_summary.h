#pragma once

#include <vector>

#include "engine/diagnosis/findings/node_conditions.h"
#include "engine/diagnosis/rules/match.h"

namespace swimscope::diagnosis {

/// Returns the match that best describes a fault: a cause before a symptom, then the most severe,
/// then the first in order of rule precedence. Returns null if all `matches` are tentative.
const Match* findLeadingMatch(const std::vector<const Match*>& matches);

/// Returns true if `symptom` is about nodes that are not verified yet, and `cause` is its most
/// likely candidate.
bool awaitsVerification(const Finding& symptom, CauseCode cause, const NodeConditions& conditions);

/// Describes the fault that produces `matches`, which include `lead`. Nodes with the same condition
/// as that of `lead` share the title, also before they are verified. The other matches become
/// evidence.
Match summarizeMatches(const Match& lead, const std::vector<const Match*>& matches,
                       const NodeConditions& conditions);

/// Returns true if a large part of the cluster has a mix of the conditions that overload or an
/// unreliable network produces, so that no single node is at fault.
bool isTroubleWidespread(const std::vector<Match>& matches, const NodeConditions& conditions);
/// Replaces the matches of those conditions with one match that has counts and the worst nodes.
void combineWidespreadMatches(std::vector<Match>& matches, const NodeConditions& conditions);
/// Returns true if combineWidespreadMatches() has produced the description.
bool isClusterWide(const Finding& finding);

}  // namespace swimscope::diagnosis
