#pragma once

#include <algorithm>
#include <span>
#include <string>

#include "engine/diagnosis/finding.h"

namespace swimscope::diagnosis {

/// Returns the nodes to present as faulty. A fault of this host has none: its first node is
/// arbitrary and serves only to track the finding.
inline std::span<const std::string> displayedCulprits(const Finding& finding) {
    if (finding.cause == CauseCode::ConnectionLost || finding.cause == CauseCode::LocalFirewall) {
        return {};
    }
    return std::span(finding.nodes).first(std::min(finding.culpritCount, finding.nodes.size()));
}

}  // namespace swimscope::diagnosis
