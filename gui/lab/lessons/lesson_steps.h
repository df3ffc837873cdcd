#pragma once

#include <vector>

#include "engine/sim/frame/lab_frame.h"

namespace swimscope::gui {

/// Something that a script tells or shows, and when it comes: kNotTriggered as long as the event
/// that it waits for has not happened.
struct LessonStep {
    base::Instant at{};
    const sim::ScriptEntry* entry = nullptr;
};
inline constexpr base::Instant kNotTriggered = base::Instant::max();

/// Gives each step its time, by the marks of the run, and puts them in its order.
void resolveStepTimes(std::vector<LessonStep>& steps, const std::vector<sim::Mark>* marks);

}  // namespace swimscope::gui
