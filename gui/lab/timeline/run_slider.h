#pragma once

#include <functional>

#include "gui/lab/timeline/time_requests.h"
#include "gui/widgets/charts/time_slider.h"

namespace swimscope::gui {

/// Creates the slider over a lab's run, whose values are virtual milliseconds. It seeks when a drag
/// ends, because each seek simulates the run again. `stepUnit` returns the step of the arrow keys.
TimeSlider* makeRunSlider(LabModel& model, std::function<TimeRequests::Unit()> stepUnit,
                          QWidget* parent);

}  // namespace swimscope::gui
