#pragma once

#include "engine/common/base/phrase.h"
#include "engine/monitor/recording/summary.h"

/// The presentation of the leader series, which the Timeline and the report share.
namespace swimscope::recording {

/// Returns true if the leader was unknown for as long as `leader-unknown` waits. A shorter period
/// accompanies most elections and is not displayed.
bool isProlongedUnknown(const LeaderInterval& interval);

/// Returns the escaped name of the leader, "No leader" or "Leader unknown".
base::Phrase formatLeaderLabel(const LeaderInterval& interval);

/// Returns "about 20 s". Rounds to the nearest positive multiple of the query interval.
base::Phrase formatPolledDuration(const LeaderInterval& interval);

}  // namespace swimscope::recording
