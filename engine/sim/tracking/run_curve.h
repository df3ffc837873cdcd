#pragma once

#include <cstdint>
#include <vector>

#include "engine/sim/cluster/cluster.h"
#include "engine/sim/frame/lab_comparison.h"

namespace swimscope::sim {

/// Samples the counters of a run over virtual time. When kMaxCurvePoints is reached, every second
/// point is dropped and the interval doubles. Also records how each killed node was detected.
class RunCurve final : public RunListener {
public:
    explicit RunCurve(Cluster& cluster);
    ~RunCurve() override;
    RunCurve(const RunCurve&) = delete;
    RunCurve& operator=(const RunCurve&) = delete;

    /// Adds a point if one is due. Call this after every simulation event.
    void update() {
        if (m_cluster.now() >= m_next) {
            addPoint();
        }
    }
    const Curve& points() const { return m_points; }
    /// Returns the counters at the current time, which may lie between two points.
    CurvePoint currentPoint() const;
    const std::vector<KillDetection>& detections() const { return m_detections; }

    void onEvent(const events::EventRecord& record) override;
    void onFaultApplied(base::Instant currentPoint, const Fault& fault) override;

private:
    void addPoint();
    void downsample();
    void handleRestart(HostId host);
    void handleKill(HostId host, base::Instant currentPoint);
    /// Returns the record of how peers are detecting the death of a killed host. Returns null if
    /// the host is running or has no such record.
    KillDetection* findOpenDetection(std::string_view name);

    Cluster& m_cluster;
    Curve m_points;
    base::Duration m_interval;
    base::Instant m_next{};
    std::vector<KillDetection> m_detections;
    /// Health score of each host; 0 until the host reports a change.
    std::vector<std::uint32_t> m_scores;
};

}  // namespace swimscope::sim
