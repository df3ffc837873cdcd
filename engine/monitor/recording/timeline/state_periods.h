#pragma once

#include <span>
#include <vector>

#include "engine/common/base/phrase.h"
#include "engine/monitor/recording/summary.h"

/// The durations of a node's states, which the Timeline and the report share.
namespace swimscope::recording {

/// The time for which a node had one state. Only another known state ends it, so it continues
/// across a restart of Swimscope and across a lost connection.
struct StatePeriod {
    /// From the first to the last observation of the state.
    TimeRange time;
    MemberState state = MemberState::Alive;
    /// The part of `time` in which the state was observed.
    base::Duration observed{};
    /// True if the node was not observed for a part of the period, or directly after it.
    bool isInterrupted = false;

    bool operator==(const StatePeriod&) const = default;
};

/// Returns the periods of the known states in the sorted `intervals` of one node.
std::vector<StatePeriod> listStatePeriods(std::span<const StateInterval> intervals);

/// Returns the observed duration, such as "54 s", or "at least 54 s" if the period is interrupted.
base::Phrase formatObservedDuration(const StatePeriod& period);

}  // namespace swimscope::recording
