#pragma once

#include "engine/sim/timeline/lab_command.h"

namespace swimscope::gui {

class LabModel;

/// What keys and buttons about time ask a lab for. On real sockets, which know no virtual time,
/// each does nothing.
class TimeRequests {
public:
    using Unit = sim::StepPlayback::Unit;

    explicit TimeRequests(LabModel& model) : m_model(model) {}

    void toggleRunning();
    void stepForward(Unit unit);
    /// One event, or one unit of time.
    void stepBack(Unit unit);
    void seekToStart();
    /// Of what is known.
    void seekToEnd();
    void seek(base::Instant to);

    /// What a unit takes; nothing for an event.
    base::Duration unitDuration(Unit unit) const;

private:
    LabModel& m_model;
};

}  // namespace swimscope::gui
