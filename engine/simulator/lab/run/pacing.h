#pragma once

#include "engine/simulator/lab/run/run.h"

/// Advances a run so that a person can follow the packets that concern one node. With kNoHost, all
/// packets are followed. Each call stops at kMaxRunTime.
namespace swimscope::lab {

/// Advances by `elapsed` of real time. Virtual time slows down while a followed packet is in
/// flight, and equals real time in between. Stops early at a moment of the narration.
void advanceInSlowMotion(Run& run, HostId host, base::Duration elapsed);

/// Advances until the next followed packet is halfway, a node makes a decision that is not
/// routine, or the narration has a moment.
void advanceOneStep(Run& run, HostId host);

/// Advances to the next moment of the narration. Does nothing unless its story is open.
void advanceToNextMoment(Run& run);

}  // namespace swimscope::lab
