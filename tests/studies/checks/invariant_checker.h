#pragma once

#include <memory>
#include <string>
#include <vector>

#include "engine/simulator/sim/cluster/cluster.h"
#include "tests/studies/checks/invariant.h"
#include "tests/studies/checks/row_tracker.h"

namespace swimscope::sim {

/// Checks a run for invariant violations. Tracks every node's member list entries and passes each
/// event to every invariant.
class InvariantChecker {
public:
    /// Creates a checker with no invariants.
    InvariantChecker() = default;
    /// Creates a checker with all invariants that apply to a cluster with the given options.
    static InvariantChecker withAllInvariants(const ClusterOptions& options);

    void add(std::unique_ptr<Invariant> invariant) { m_invariants.push_back(std::move(invariant)); }

    void onNodeEvent(const GroundTruth& truth, HostId observer, base::Instant now,
                     const swim::Event& event);
    void onSample(const GroundTruth& truth, HostId observer, const NodeSample& sample);
    void onMessage(const MessageView& message);
    /// Records that the checker receives every event of the current process of `host`.
    void onBoot(const GroundTruth& truth, HostId host);
    void onFaultApplied(const GroundTruth& truth, base::Instant now, const Fault& fault);

    /// Compares the member list of each running node with the entries reconstructed from its
    /// events.
    void auditMemberList(const Cluster& cluster);
    /// Runs the final checks at the end of the run.
    void finish(const Cluster& cluster);

    bool passed() const { return m_violations.count() == 0; }
    const Violations& violations() const { return m_violations; }
    /// Formats a violation, for example "at 12.345 s n-0003: ... (legal changes)".
    static std::string describe(const GroundTruth& truth, const Violation& violation);

private:
    bool hasFullHistory(HostId observer) const;

    std::vector<std::unique_ptr<Invariant>> m_invariants;
    RowTracker m_rows;
    /// For each host, the generation (start count) of the process whose events the checker has
    /// received from the very first one. The value is 0 if checking began after the process
    /// started.
    std::vector<std::uint32_t> m_trackedGeneration;
    Violations m_violations;
};

}  // namespace swimscope::sim
