#include "engine/sim/cluster/run_monitor.h"

#include <utility>

namespace swimscope::sim {

void RunMonitor::onBoot(base::Instant now, HostId host) {
    if (m_checker != nullptr) {
        m_checker->onBoot(m_truth, host, now);
    }
}

void RunMonitor::onFaultApplied(base::Instant now, const Fault& fault) {
    if (m_checker != nullptr) {
        m_checker->onFaultApplied(m_truth, now, fault);
    }
    for (RunListener* listener : m_listeners) {
        listener->onFaultApplied(now, fault);
    }
}

void RunMonitor::recordEvent(base::Instant now, HostId host, const swim::Event& event) {
    m_trace.add(now, host, event);
    m_convergence.handleEvent(host, now, event);
    m_statistics.handleEvent(m_truth, host, now, event);
    if (m_checker != nullptr) {
        m_checker->onNodeEvent(m_truth, host, now, event);
    }
}

void RunMonitor::publishEvent(base::Instant now, HostId host, swim::Event&& event) {
    if (m_listeners.empty()) {
        return;
    }
    events::EventRecord record;
    record.observer = host;
    record.instant = now;
    record.event = std::move(event);
    for (RunListener* listener : m_listeners) {
        listener->onEvent(record);
    }
}

void RunMonitor::onTimersExpired(base::Instant now, std::uint64_t steps, const Host& host) {
    if (m_checker == nullptr) {
        return;
    }
    // Measuring the queue length costs more than the rest of an idle node's step, so measure it
    // only occasionally.
    constexpr std::uint64_t kSampleInterval = 64;
    const std::uint64_t queued = steps % kSampleInterval == 0 ? host.node().counters().queued : 0;
    m_checker->onSample(m_truth, host.id(), {now, /*expired=*/true, host.nextDeadline, queued});
}

}  // namespace swimscope::sim
