#pragma once

#include <optional>

#include "engine/simulator/lab/scene/scene.h"
#include "engine/simulator/sim/cluster/cluster.h"

namespace swimscope::lab {

/// Returns nullopt if a host does not exist, or if `observer` is not running or does not list
/// `subject`.
std::optional<Entry> findEntry(const sim::Cluster& cluster, HostId observer, HostId subject);

}  // namespace swimscope::lab
