#pragma once

#include <vector>

#include "engine/monitor/diagnosis/findings/finding_context.h"
#include "engine/monitor/diagnosis/rules/match.h"

namespace swimscope::diagnosis {

/// Prepares the matches of one evaluation for FindingTracker. The function has no state.
///
///  1. While this host is cut off, it drops the matches about nodes.
///  2. It lowers the matches that may still be routine operation; see Match::routineTime.
///  3. It combines widespread trouble, and the failure of many nodes, into one match. That match is
///     critical if more than a third of the nodes are affected.
///  4. It refers the advice of an outage to the faults that other matches have identified.
std::vector<Match> filterMatches(const FindingContext& context, std::vector<Match> matches);

}  // namespace swimscope::diagnosis
