#pragma once

#include <vector>

#include "engine/sim/frame/lab_frame.h"

namespace swimscope::gui {

/// A script entry and the time at which it takes effect. The time is kNotTriggered until the
/// entry's trigger event occurs.
struct LessonStep {
    base::Instant at{};
    const sim::ScriptEntry* entry = nullptr;
};
inline constexpr base::Instant kNotTriggered = base::Instant::max();

/// Computes the time of each lesson step and sorts the steps by time. A step that is triggered by
/// an event gets its time from `marks`, the run's recorded events.
void resolveStepTimes(std::vector<LessonStep>& steps, const std::vector<sim::TimelineMark>* marks);

}  // namespace swimscope::gui
