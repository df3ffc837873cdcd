#include "engine/simulator/sim/cluster/run_monitor.h"

#include <utility>

namespace swimscope::sim {

void RunMonitor::onMessageSent(const MessageView& message) {
    for (RunListener* listener : m_listeners) {
        listener->onMessageSent(message);
    }
}

void RunMonitor::onMessageLost(const MessageView& message) {
    for (RunListener* listener : m_listeners) {
        listener->onMessageLost(message);
    }
}

void RunMonitor::onFaultApplied(base::Instant now, const Fault& fault) {
    for (RunListener* listener : m_listeners) {
        listener->onFaultApplied(now, fault);
    }
}

void RunMonitor::recordEvent(base::Instant now, HostId host, const swim::Event& event) {
    m_trace.add(now, host, event);
    m_convergence.handleEvent(host, now, event);
    m_statistics.handleEvent(m_truth, now, event);
}

void RunMonitor::publishEvent(base::Instant now, HostId host, swim::Event&& event) {
    if (m_listeners.empty()) {
        return;
    }
    const HostEvent record{host, now, std::move(event)};
    for (RunListener* listener : m_listeners) {
        listener->onEvent(record);
    }
}

void RunMonitor::onTimersExpired(HostId host) {
    for (RunListener* listener : m_listeners) {
        listener->onTimersExpired(host);
    }
}

}  // namespace swimscope::sim
