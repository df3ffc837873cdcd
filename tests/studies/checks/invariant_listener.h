#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "engine/simulator/sim/cluster/cluster.h"
#include "engine/simulator/sim/cluster/run_listener.h"
#include "tests/studies/checks/invariant_checker.h"

namespace swimscope::sim {

/// Checks all invariants on a cluster for the lifetime of the listener. The cluster must outlive
/// the listener.
class InvariantListener final : private RunListener {
public:
    explicit InvariantListener(Cluster& cluster);
    ~InvariantListener() override;
    InvariantListener(const InvariantListener&) = delete;
    InvariantListener& operator=(const InvariantListener&) = delete;

    /// Runs the final checks and returns descriptions of the first 100 violations of the run.
    std::vector<std::string> finish();

private:
    void onEvent(const HostEvent& record) override;
    void onMessageSent(const MessageView& message) override { m_checker.onMessage(message); }
    void onMessageLost(const MessageView& message) override { m_checker.onMessage(message); }
    void onFaultApplied(base::Instant now, const Fault& fault) override;
    void onTimersExpired(HostId id) override;

    Cluster& m_cluster;
    InvariantChecker m_checker;
    /// Generation (start count) of each host when checking began.
    std::vector<std::uint32_t> m_initialGenerations;
};

}  // namespace swimscope::sim
