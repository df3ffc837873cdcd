#pragma once

#include "engine/sim/timeline/lab_command.h"

namespace swimscope::gui {

class LabModel;

/// Translates playback controls into lab commands. All methods do nothing in a live lab, which has
/// no virtual time.
class TimeRequests {
public:
    using Unit = sim::StepPlayback::Unit;

    explicit TimeRequests(LabModel& model) : m_model(model) {}

    void toggleRunning();
    void stepForward(Unit unit);
    /// Steps back by one event or one unit of time.
    void stepBack(Unit unit);
    /// Seeks to the latest time simulated so far.
    void seekToEnd();
    void seek(base::Instant to);

    /// Returns the duration of one step unit, or zero for Unit::Event.
    base::Duration unitDuration(Unit unit) const;

private:
    LabModel& m_model;
};

}  // namespace swimscope::gui
