#pragma once

#include <cstdint>
#include <vector>

#include "engine/sim/cluster/agreement.h"
#include "engine/sim/cluster/ground_truth.h"
#include "engine/sim/cluster/host.h"
#include "engine/sim/cluster/run_listener.h"
#include "engine/sim/cluster/statistics.h"
#include "engine/sim/cluster/trace_hash.h"

namespace swimscope::sim {

/// Everybody who hears what happens in a simulation: its fingerprint, its figures, a judge if there
/// is one, and watchers.
class RunMonitor {
public:
    explicit RunMonitor(const GroundTruth& truth) : m_truth(truth) {}

    Agreement& agreement() { return m_agreement; }
    const Agreement& agreement() const { return m_agreement; }
    const Statistics& statistics() const { return m_statistics; }
    const TraceHash& trace() const { return m_trace; }

    /// They outlive the simulation or are taken off before.
    const std::vector<RunListener*>& listeners() const { return m_listeners; }
    void addListener(RunListener* listener) { m_listeners.push_back(listener); }
    void removeListener(RunListener* listener) { std::erase(m_listeners, listener); }
    void setChecker(RunChecker* checker) { m_checker = checker; }

    void onBoot(base::Instant now, HostId host);
    void onFaultApplied(base::Instant now, const Fault& fault);
    /// A node said it. Watchers hear of it by report(), unless it is nobody's business.
    void recordEvent(base::Instant now, HostId host, const swim::Event& event);
    void publishEvent(base::Instant now, HostId host, swim::Event&& event);
    /// A node has looked at its timers, after so many events.
    void onTimersExpired(base::Instant now, std::uint64_t steps, const Host& host);

private:
    const GroundTruth& m_truth;
    Agreement m_agreement;
    Statistics m_statistics;
    TraceHash m_trace;
    std::vector<RunListener*> m_listeners;
    RunChecker* m_checker = nullptr;
};

}  // namespace swimscope::sim
