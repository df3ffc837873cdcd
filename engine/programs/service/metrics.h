#pragma once

#include <span>
#include <string>

#include "engine/programs/service/cluster_state.h"

namespace swimscope::service {

/// The data behind the metrics that belong to no cluster.
struct ServiceState {
    bool isLastReloadSuccessful = true;
    /// Time at which the configuration in effect was loaded.
    base::WallTime configTime;
};

inline constexpr const char* kMetricsContentType = "text/plain; version=0.0.4; charset=utf-8";

/// Returns all metrics in the Prometheus text format, with at most kMaxSeriesPerCluster series per
/// cluster. metrics.md lists the metrics.
std::string formatMetrics(const ServiceState& service, std::span<const ClusterState> clusters);

}  // namespace swimscope::service
