#pragma once

#include <memory>
#include <vector>

#include "engine/base/random.h"
#include "engine/sim/cluster/host.h"
#include "engine/sim/cluster/run_monitor.h"
#include "engine/sim/cluster/virtual_clock.h"
#include "engine/sim/network/virtual_transport.h"

namespace swimscope::sim {

/// Who hears what the nodes of a simulation say.
class NodeListener {
public:
    virtual ~NodeListener() = default;
    virtual void onNodeEvent(Host& host, swim::Event& event) = 0;
};

/// Lets the nodes of hosts run: hands them what arrives, at once or when their process gets to it,
/// lets out what they do and say, and keeps their deadlines.
class NodeRunner {
public:
    /// All of them outlive it.
    NodeRunner(VirtualClock& clock, VirtualTransport& transport, RunMonitor& monitor,
               base::Random& random, swim::SharedPools& pools, NodeListener& listener)
        : m_clock(clock),
          m_transport(transport),
          m_monitor(monitor),
          m_random(random),
          m_pools(pools),
          m_listener(listener) {}

    /// A datagram has come to the host's address.
    void handleArrival(Host& host, InFlightPacket packet);
    void deliver(Host& host, Input input);
    /// Whatever waits for a process that may go on.
    void processInbox(Host& host);
    /// The moment of that sequence number has come.
    void handleDeadline(Host& host, std::uint64_t sequence);
    /// Lets the node look at its timers.
    void expire(Host& host);
    /// What the node did and said: after everything that spoke to it.
    void drain(Host& host);

private:
    void scheduleDeadline(Host& host);

    VirtualClock& m_clock;
    VirtualTransport& m_transport;
    RunMonitor& m_monitor;
    base::Random& m_random;
    swim::SharedPools& m_pools;
    NodeListener& m_listener;
    std::vector<io::Action> m_actions;
    std::vector<swim::Event> m_events;
};

}  // namespace swimscope::sim
