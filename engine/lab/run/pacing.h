#pragma once

#include "engine/lab/run/run.h"

/// Advances a run so that a person can follow the packets that concern one node. With kNoHost, all
/// packets are followed. Each call processes a bounded number of instants and stops at kMaxRunTime.
namespace swimscope::lab {

/// Returns true if the packet is from, to or about `host`, or carries application data.
bool concernsNode(const Packet& packet, HostId host);

/// Advances by `elapsed` of real time. Virtual time slows down while a followed packet is in
/// flight, and passes quickly in between.
void advanceInSlowMotion(Run& run, HostId host, base::Duration elapsed);

/// Advances until the next followed packet is halfway, or a node makes a decision that is not
/// routine.
void advanceOneStep(Run& run, HostId host);

}  // namespace swimscope::lab
