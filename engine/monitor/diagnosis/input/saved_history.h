#pragma once

#include "engine/common/base/time.h"
#include "engine/monitor/diagnosis/input/input.h"
#include "engine/monitor/diagnosis/status/cluster_status_ref.h"

namespace swimscope::diagnosis {

/// Returns the members and unresolved findings of `status`, for an analyzer that continues from it.
/// `wallTime` corresponds to ClusterStatus::at. See saveMember() for the nodes of Swimscope.
HistoryRestored saveHistory(const ClusterStatus& status, base::WallTime wallTime);

/// Converts the times of `history` to a clock that is ahead by `lead`.
void shiftHistory(HistoryRestored& history, base::Duration lead);

}  // namespace swimscope::diagnosis
