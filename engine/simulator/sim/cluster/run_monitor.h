#pragma once

#include <vector>

#include "engine/simulator/sim/cluster/convergence_tracker.h"
#include "engine/simulator/sim/cluster/ground_truth.h"
#include "engine/simulator/sim/cluster/run_listener.h"
#include "engine/simulator/sim/cluster/statistics.h"
#include "engine/simulator/sim/cluster/trace_hash.h"

namespace swimscope::sim {

/// Distributes the events of a simulation to the trace hash, the statistics and the listeners.
class RunMonitor final : public MessageListener {
public:
    explicit RunMonitor(const GroundTruth& truth) : m_truth(truth) {}

    ConvergenceTracker& convergence() { return m_convergence; }
    const ConvergenceTracker& convergence() const { return m_convergence; }
    const Statistics& statistics() const { return m_statistics; }
    const TraceHash& trace() const { return m_trace; }

    /// Listeners must outlive the simulation or be removed first.
    void addListener(RunListener* listener) { m_listeners.push_back(listener); }
    void removeListener(RunListener* listener) { std::erase(m_listeners, listener); }

    void onMessageSent(const MessageView& message) override;
    void onMessageLost(const MessageView& message) override;
    void onFaultApplied(base::Instant now, const Fault& fault);
    /// Adds a node event to the hash and statistics of the run. This does not notify listeners. The
    /// caller does that with publishEvent(), except for results of commands that the simulation
    /// issued by itself.
    void recordEvent(base::Instant now, HostId host, const swim::Event& event);
    void publishEvent(base::Instant now, HostId host, swim::Event&& event);
    void onTimersExpired(HostId host);

private:
    const GroundTruth& m_truth;
    ConvergenceTracker m_convergence;
    Statistics m_statistics;
    TraceHash m_trace;
    std::vector<RunListener*> m_listeners;
};

}  // namespace swimscope::sim
