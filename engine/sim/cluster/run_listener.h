#pragma once

#include "engine/events/event_record.h"
#include "engine/sim/cluster/fault.h"
#include "engine/sim/ids.h"
#include "engine/sim/network/message_view.h"

namespace swimscope::sim {

/// Receives the events and messages of a running cluster. Callbacks run in the middle of a
/// simulation step and must not modify the cluster.
class RunListener : public MessageListener {
public:
    virtual void onEvent(const events::EventRecord&) {}
    virtual void onFaultApplied(base::Instant, const Fault&) {}
    /// Called after the node of a host has run its expired timers.
    virtual void onTimersExpired(HostId) {}
};

}  // namespace swimscope::sim
