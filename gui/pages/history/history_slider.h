#pragma once

#include <functional>

#include "gui/widgets/charts/time_slider.h"

namespace swimscope::gui {

class HistoryModel;

/// Creates the slider over the history's range, with the time axis of the Timeline. It shows the
/// observed periods, the incidents and the cursor. Dragging moves the cursor continuously, and the
/// end of the recording goes live. `stepToEvent` moves to the next or the previous event.
TimeSlider* makeHistorySlider(HistoryModel& history, std::function<void(bool forward)> stepToEvent,
                              QWidget* parent);

}  // namespace swimscope::gui
