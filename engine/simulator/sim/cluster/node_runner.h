#pragma once

#include <memory>
#include <vector>

#include "engine/common/base/random.h"
#include "engine/simulator/sim/cluster/host.h"
#include "engine/simulator/sim/cluster/run_monitor.h"
#include "engine/simulator/sim/cluster/virtual_clock.h"
#include "engine/simulator/sim/network/virtual_transport.h"

namespace swimscope::sim {

/// Receives the events that simulated nodes emit.
class NodeListener {
public:
    virtual ~NodeListener() = default;
    virtual void onNodeEvent(Host& host, swim::Event& event) = 0;
};

/// Drives the nodes of a simulation. It delivers input immediately or when the process is ready,
/// performs the nodes' actions, forwards their events and schedules their deadlines.
class NodeRunner {
public:
    /// All arguments must outlive the runner.
    NodeRunner(VirtualClock& clock, VirtualTransport& transport, RunMonitor& monitor,
               base::Random& random, NodeListener& listener)
        : m_clock(clock),
          m_transport(transport),
          m_monitor(monitor),
          m_random(random),
          m_listener(listener) {}

    /// Handles a UDP packet that arrived at the host's address.
    void handleArrival(Host& host, InFlightPacket packet);
    void deliver(Host& host, Input input);
    /// Delivers all queued input that is ready.
    void processInbox(Host& host);
    /// Runs the node's expired timers. Scheduled events cannot be canceled, so the call is ignored
    /// unless `sequence` identifies the node's most recently scheduled deadline.
    void handleDeadline(Host& host, std::uint64_t sequence);
    /// Runs the node's expired timers.
    void runExpiredTimers(Host& host);
    /// Processes the node's pending actions and events. Call this after every call into the node.
    void drainOutput(Host& host);

private:
    void scheduleDeadline(Host& host);

    VirtualClock& m_clock;
    VirtualTransport& m_transport;
    RunMonitor& m_monitor;
    base::Random& m_random;
    NodeListener& m_listener;
    std::vector<io::Action> m_actions;
    std::vector<swim::Event> m_events;
};

}  // namespace swimscope::sim
