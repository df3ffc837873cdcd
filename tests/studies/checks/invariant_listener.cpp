#include "tests/studies/checks/invariant_listener.h"

#include <variant>

namespace swimscope::sim {

InvariantListener::InvariantListener(Cluster& cluster)
    : m_cluster(cluster), m_checker(InvariantChecker::withAllInvariants(cluster.options())) {
    for (HostId id = 1; id <= cluster.size(); ++id) {
        m_initialGenerations.push_back(cluster.truth().host(id).generation);
    }
    m_cluster.addListener(this);
}

InvariantListener::~InvariantListener() {
    m_cluster.removeListener(this);
}

std::vector<std::string> InvariantListener::finish() {
    m_checker.finish(m_cluster);
    std::vector<std::string> descriptions;
    for (const Violation& violation : m_checker.violations().stored()) {
        descriptions.push_back(InvariantChecker::describe(m_cluster.truth(), violation));
    }
    return descriptions;
}

void InvariantListener::onEvent(const HostEvent& record) {
    const GroundTruth& truth = m_cluster.truth();
    const HostId id = record.observer;
    // A process that started after checking began has a complete event history.
    if (indexOf(id) >= m_initialGenerations.size() ||
        truth.host(id).generation > m_initialGenerations[indexOf(id)]) {
        m_checker.onBoot(truth, id);
    }
    m_checker.onNodeEvent(truth, id, record.instant, record.event);
}

void InvariantListener::onFaultApplied(base::Instant now, const Fault& fault) {
    m_checker.onFaultApplied(m_cluster.truth(), now, fault);
}

void InvariantListener::onTimersExpired(HostId id) {
    // Measuring the queue length costs more than the rest of an idle node's step, so measure it
    // only occasionally.
    constexpr std::uint64_t kSampleInterval = 64;
    const Host& host = m_cluster.host(id);
    const std::uint64_t queued =
        m_cluster.stepCount() % kSampleInterval == 0 ? host.node().counters().queued : 0;
    m_checker.onSample(m_cluster.truth(), id,
                       {m_cluster.now(), /*expired=*/true, host.nextDeadline, queued});
}

}  // namespace swimscope::sim
