#pragma once

#include <memory>
#include <utility>

#include "engine/monitor/diagnosis/status/cluster_status.h"
#include "engine/monitor/recording/entry.h"

namespace swimscope::test {

/// Returns the event that reports `status`.
inline events::SessionEvent makeStatusEvent(diagnosis::ClusterStatus status = {}) {
    return events::StatusEvaluated{
        std::make_shared<const diagnosis::ClusterStatus>(std::move(status))};
}

}  // namespace swimscope::test
