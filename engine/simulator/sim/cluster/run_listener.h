#pragma once

#include "engine/common/base/time.h"
#include "engine/node/swim/event.h"
#include "engine/simulator/sim/cluster/fault.h"
#include "engine/simulator/sim/ids.h"
#include "engine/simulator/sim/network/message_view.h"

namespace swimscope::sim {

/// An event of a simulated node.
struct HostEvent {
    /// The host whose node emitted the event.
    HostId observer = kNoHost;
    base::Instant instant{};
    swim::Event event;
};

/// Receives the events and messages of a running cluster. Callbacks run in the middle of a
/// simulation step and must not modify the cluster.
class RunListener : public MessageListener {
public:
    virtual void onEvent(const HostEvent&) {}
    virtual void onFaultApplied(base::Instant, const Fault&) {}
    /// Called after the node of a host has run its expired timers.
    virtual void onTimersExpired(HostId) {}
};

}  // namespace swimscope::sim
