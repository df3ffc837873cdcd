#pragma once

#include <cstdint>
#include <vector>

#include "engine/sim/cluster/cluster.h"
#include "engine/sim/frame/lab_comparison.h"

namespace swimscope::sim {

/// Watches one run and keeps its counts over virtual time, at most kMaxCurvePoints of them: when
/// they are full, every second one goes and the rest lie twice as far apart. Keeps too how each
/// kill was found out.
class RunCurve final : public RunListener {
public:
    explicit RunCurve(Cluster& cluster);
    ~RunCurve() override;
    RunCurve(const RunCurve&) = delete;
    RunCurve& operator=(const RunCurve&) = delete;

    /// After every event.
    void update() {
        if (m_cluster.now() >= m_next) {
            addPoint();
        }
    }
    const Curve& points() const { return m_points; }
    /// As it stands now, between two points.
    CurvePoint currentPoint() const;
    const std::vector<KillDetection>& detections() const { return m_detections; }

    void onEvent(const events::EventRecord& record) override;
    void onFaultApplied(base::Instant currentPoint, const Fault& fault) override;

private:
    void addPoint();
    void downsample();
    void handleRestart(HostId host);
    void handleKill(HostId host, base::Instant currentPoint);
    /// Of a host that does not run, if anything is to be found out about it.
    KillDetection* findOpenDetection(std::string_view name);

    Cluster& m_cluster;
    Curve m_points;
    base::Duration m_interval;
    base::Instant m_next{};
    std::vector<KillDetection> m_detections;
    /// Health scores by host, 0 until it says otherwise.
    std::vector<std::uint32_t> m_scores;
};

}  // namespace swimscope::sim
