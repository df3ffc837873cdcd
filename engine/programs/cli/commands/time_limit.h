#pragma once

#include <chrono>

#include "engine/monitor/diagnosis/status/cluster_status.h"

namespace swimscope::cli {

/// Time limits of a one-shot `status` while checks are pending, and while the cluster is converging
/// or a cause is undecided. Each is one second below the documented limit, to leave time for the
/// startup and the report.
inline constexpr base::Duration kCheckTimeLimit = std::chrono::seconds(14);
inline constexpr base::Duration kDiagnosisTimeLimit = std::chrono::seconds(34);

/// Returns the run time after which a one-shot `status` reports `status`. Zero means that further
/// polls and probes are not expected to change the result.
base::Duration oneShotTimeLimit(const diagnosis::ClusterStatus& status);

}  // namespace swimscope::cli
