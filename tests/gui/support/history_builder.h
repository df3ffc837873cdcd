#pragma once

#include <memory>
#include <vector>

#include "gui/models/history/history_model.h"

namespace swimscope::gui::test {

/// Returns the time `seconds` after an arbitrary origin.
inline base::WallTime recordedAt(int seconds) {
    return base::fromUnixMilliseconds(1'700'000'000'000) + std::chrono::seconds(seconds);
}

inline recording::TimeRange recordedRange(int from, int until) {
    return {recordedAt(from), recordedAt(until)};
}

/// Fills `history` with a recording that consists of the periods in `observed`.
inline void loadOutline(HistoryModel& history, const std::vector<recording::TimeRange>& observed,
                        const std::vector<recording::FindingSpan>& findings = {}) {
    recording::Summary outline;
    outline.range = {observed.front().from, observed.back().until};
    outline.observed = observed;
    outline.findings = findings;
    recording::RecordingInfo info;
    info.extent = outline.range;
    history.setInfo(info, std::make_shared<const recording::Summary>(outline));
}

}  // namespace swimscope::gui::test
