#pragma once

#include <memory>

namespace swimscope::diagnosis {

/// Defined in cluster_status.h. A header that only passes a status on includes this file instead,
/// so that a change of the definition recompiles only the sources that read a status.
struct ClusterStatus;
using ClusterStatusRef = std::shared_ptr<const ClusterStatus>;

}  // namespace swimscope::diagnosis
