#pragma once

#include <memory>
#include <string>
#include <vector>

#include "engine/sim/checks/invariant.h"
#include "engine/sim/checks/row_tracker.h"
#include "engine/sim/cluster/cluster.h"

namespace swimscope::sim {

/// Watches a run for whatever must never be: keeps the ledger of all rows and asks every invariant
/// about every event.
class InvariantChecker final : public RunChecker {
public:
    /// No invariants yet.
    InvariantChecker() = default;
    /// Every invariant there is, for nodes with these options.
    static std::unique_ptr<InvariantChecker> withAllInvariants(const swim::Options& node);

    void add(std::unique_ptr<Invariant> invariant) { m_invariants.push_back(std::move(invariant)); }

    void onNodeEvent(const GroundTruth& truth, HostId observer, base::Instant now,
                     const swim::Event& event) override;
    void onSample(const GroundTruth& truth, HostId observer, const NodeSample& sample) override;
    void onBoot(const GroundTruth& truth, HostId host, base::Instant now) override;
    void onFaultApplied(const GroundTruth& truth, base::Instant now, const Fault& fault) override;

    /// Compares the tables of all running nodes with what their events told.
    void audit(const Cluster& cluster);
    /// The run is over.
    void end(const Cluster& cluster);

    bool passed() const { return m_violations.count() == 0; }
    const Violations& violations() const { return m_violations; }
    /// "at 12.345 s n-0003: ... (legal changes)".
    static std::string describe(const GroundTruth& truth, const Violation& violation);

private:
    bool hasFullHistory(HostId observer) const;

    std::vector<std::unique_ptr<Invariant>> m_invariants;
    RowTracker m_rows;
    /// The life of each host since which all its events were seen; 0 for none.
    std::vector<std::uint32_t> m_trackedGeneration;
    Violations m_violations;
};

}  // namespace swimscope::sim
