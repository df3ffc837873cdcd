#pragma once

#include "engine/monitor/diagnosis/evidence/evidence.h"

namespace swimscope::diagnosis {

/// Returns true if a failed probe to or from the node is evidence about the network: the node is a
/// running member without a fault of its own. Needs the facts about the identities and the paths.
bool canTestLinks(const ClusterSnapshot& snapshot, const Evidence& evidence,
                  const std::string& name);

}  // namespace swimscope::diagnosis
