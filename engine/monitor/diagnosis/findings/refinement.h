#pragma once

#include "engine/monitor/diagnosis/findings/node_conditions.h"
#include "engine/monitor/diagnosis/status/finding.h"

/// A finding *refines* an earlier one if it describes the same condition with better evidence. For
/// example, lost pings turn out to be packet loss, or a silent node turns out to be isolated.
/// FindingTracker gives the refinement the earlier start, and groupIncidents() joins the two.
namespace swimscope::diagnosis {

/// Returns true for the causes of a node that does not respond at all.
bool isSilence(CauseCode cause);

/// Returns true for the faults that only a series of probes confirms, such as packet loss. Until
/// then, they appear as a symptom or as a dead or hung node.
bool isMeasuredFault(CauseCode cause);

/// Returns true if `symptom` can end as explained by `other`. That requires a cause, with two
/// exceptions. Any other symptom of the same nodes explains failed polls, and a joint failure
/// explains the suspicion of one of its nodes.
bool canExplain(const Finding& other, const Finding& symptom);

/// Returns true if `later`, which is about to fire, refines `earlier`, which is an active or a
/// recently resolved finding. `isEarlierPresent` is true if `earlier` still has a match.
///
/// The exit of a process is an event with a time of its own, so no refinement spans it.
bool isRefinement(const Finding& later, const Finding& earlier, bool isEarlierPresent,
                  const NodeConditions& conditions);

/// Returns true for a partition, whether or not a node bridges it.
bool isSeparation(CauseCode cause);

/// Returns true if two findings describe one fault. They have different causes, and `later` does
/// not begin first. Both are separations, or both are about the same single node.
bool isContinuation(const Finding& earlier, const Finding& later);

}  // namespace swimscope::diagnosis
