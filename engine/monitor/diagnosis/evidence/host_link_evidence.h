#pragma once

#include "engine/monitor/diagnosis/evidence/evidence.h"

namespace swimscope::diagnosis {

/// Returns a responding node of the cluster that runs on this host, or null.
const NodeEvidence* findNodeOnThisHost(const ClusterSnapshot& snapshot, const Evidence& evidence);

}  // namespace swimscope::diagnosis
